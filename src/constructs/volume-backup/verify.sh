#!/bin/sh
# Name: volumes/verify.sh
# Reads each file of the newest backup of each member. restic checks all that it reads against its hash.
#
# Variables: NAMESPACE, MEMBERS as in request-backups.sh, and the variables of repository.sh. Values: work_folder.

set -eu
#include ../scripts/library/refuse.sh
#include repository.sh
#include snapshots.sh

verify() {
  open_repository
  list_backups
  if [ "$MEMBERS" = all ]; then MEMBERS=1; fi
  for ordinal in $(seq 0 "$((MEMBERS - 1))"); do
    id=$(query 'whole | map(select(.namespace == $namespace and .ordinal == $ordinal)) | last.id // empty' \
      --arg namespace "$NAMESPACE" --arg ordinal "$ordinal")
    if [ -z "$id" ]; then refuse volume-backup-not-found; exit 1; fi
    echo "Reading the backup $id of the member $ordinal."
    # With a cache, restic would not read the directories from the bucket again.
    run_restic --no-lock --no-cache dump --target=/dev/null "$id" / || refuse_status "$?"
  done
  echo 'Each file of the newest backups can be read.'
}

until_stopped verify
