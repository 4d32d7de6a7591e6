#!/bin/bash
# Succeeds if the server is the primary or an up-to-date secondary.

set -eu
#include hello.sh
#include ../../toolkit/server/require-answering-volume.sh
hello | grep -aqE '(isWritablePrimary|secondary) 1'
