#!/bin/sh
# Restores the last history of this namespace in a scratch server, replays all of its WAL, and reads all rows.
# Arguments: options of the server.
#
# Variables: POD_NAMESPACE, SCRATCH (an empty folder). Values: those of repository.sh.

set -eu
umask 077
#include ../../../scripts/library/refuse.sh
#include repository.sh
#include histories.sh
#include recover.sh
#include ../dumps/count-rows.sh
POINT_IN_TIME=latest

use_bucket backups
read_histories
history=$(echo "$histories" | grep " ${POD_NAMESPACE}_" | head -n 1 | with_backups | cut -d ' ' -f 3)
if [ -z "$history" ]; then refuse_missing_backup; fi
restore_files
replay_history "$@"
trap refuse_failed_restore EXIT
summary=$(summarize_rows)
trap - EXIT
echo "Verified the history $history: $summary."
