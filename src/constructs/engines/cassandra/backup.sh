#!/bin/bash
# Writes the snapshots of all servers to a new file, and deletes the oldest backups.
#
# Variables: those of tasks.py, NAME, FOLDER and KEEP. Values: scripts_folder.

set -eu
umask 077
#include ../../toolkit/dumps/backup-files.sh
#include ../../toolkit/dumps/backup-after-restore.sh

answer=$(python3 "$scripts_folder/tasks.py" history)
read -r state history <<< "$answer"
require_restored "$state"
begin_backup .tar
python3 "$scripts_folder/tasks.py" backup "$new"
if [ ! -e "$new" ]; then
  echo "$NAME has no tables yet."
  exit 0
fi
finish_backup
