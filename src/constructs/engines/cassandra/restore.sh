#!/bin/bash
# Restores a file of backup.sh into a cluster without tables.
#
# Variables: those of tasks.py, FOLDER and FILE. Values: scripts_folder.

set -eu
#include ../../toolkit/dumps/require-backup.sh
require_backup
status=0
python3 "$scripts_folder/tasks.py" restore "$FOLDER/$FILE" "$named_file" || status=$?
case $status in
  3) refuse backup-damaged ;;
  4) refuse restore-target-has-data ;;
esac
[ "$status" = 0 ]
