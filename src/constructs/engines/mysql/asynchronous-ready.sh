#!/bin/sh
# A replica is ready unless an error has stopped its replication. It stays ready while the primary is away.
#
# Values: admin, client, replica; pinned, the folder of replica.sh.

export MYSQL_HOME=/tmp/local
memory=/tmp/local
#include ../../scripts/library/refuse.sh
#include ../../toolkit/bootstrap/closed-probe.sh
#include ../../toolkit/server/full-volume.sh
#include ../../toolkit/server/require-answering-volume.sh
if [ -e "$DATA/closed" ]; then probe_closed; fi
if [ -e "$memory/witness" ]; then exit 0; fi
require_space "$DATA"
case $POD_NAME in *-0) exec "$admin" ping ;; esac
status=$("$client" -E -e "SHOW $replica STATUS")
if [ "$(echo "$status" | grep -cE '_Running: (Yes|Connecting|Preparing)')" = 2 ]; then clear_refusal; exit 0; fi
# The controller starts the next replica only after this one is ready, and a closed primary waits for all of them.
if [ -n "$status" ] && bash "$pinned/replica.sh" blocks; then exit 0; fi
# The primary's log lacks the position of this replica.
case $status in *'fatal error 1236'*) refuse other-history ;; esac
exit 1
