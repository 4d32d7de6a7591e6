#!/bin/sh
# Succeeds if a server without replicas can write. On a full volume, it answers, and lets all writes wait.
#
# Values: admin.

#include ../../toolkit/server/full-volume.sh
#include ../../toolkit/server/require-answering-volume.sh
require_space "$DATA"
MYSQL_HOME=/tmp/local "$admin" ping
