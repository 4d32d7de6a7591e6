#!/bin/bash
# Succeeds when the server listens.

#include ../../scripts/library/print-refusal.sh
: < /dev/tcp/127.0.0.1/27017 || { print_refusal; exit 1; }
