#!/bin/sh
# Writes a snapshot, and deletes the oldest backups. Variables: NAME, FOLDER, KEEP, ENDPOINT, and those of etcdctl.
#
# Values: shell_folder.

set -eu
#include busybox.sh
umask 077
#include ../shared/backup-files.sh
#include ../shared/await-server.sh

await_server etcdctl --endpoints="$ENDPOINT" endpoint status
begin_backup .db
etcdctl --endpoints="$ENDPOINT" --command-timeout=1h snapshot save "$new"
status=$(etcdutl snapshot status --write-out=json "$new")
# A cluster that has lost all volumes must not push the good backups out of the claim.
case $status in *'"revision":'[01],*)
  rm "$new"
  echo "$NAME has no keys yet."
  exit 0
esac
finish_backup
