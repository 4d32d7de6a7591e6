#!/bin/sh
# Writes the definitions to a new file, and deletes the oldest backups. Another variable: KEEP.

#include api.sh

#include ../../toolkit/dumps/backup-files.sh
#include ../../toolkit/dumps/backup-after-restore.sh

users=$(api users --retry 5 --retry-all-errors)
case $users in *'"unfinished-restore"'*) require_restored empty ;; esac
if [ -n "$(parameter restored)" ]; then origin=restored; fi
history=$(parameter internal_cluster_id)
begin_backup .json
api definitions --retry 5 --retry-all-errors --output "$new"
finish_backup
