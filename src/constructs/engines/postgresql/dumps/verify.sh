#!/bin/sh
# Restores the newest backup into a scratch server, which builds each index and checks each constraint, and reads all
# rows. Arguments: options of the server.

set -eu
#include count-rows.sh
#include ../server/create-cluster.sh
#include load.sh
#include scratch.sh
#include ../../../toolkit/dumps/verify-steps.sh

restore_to_scratch() {
  create_cluster "$SCRATCH/data" --auth=reject --no-sync
  start_scratch "$@"
  load_backup
}

check_scratch() {
  count=$(count_tables)
  summary=$(summarize_rows)
}

verify_backup "$@"
