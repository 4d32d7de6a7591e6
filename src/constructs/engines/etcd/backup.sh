#!/bin/sh
# Writes a snapshot, and deletes the oldest backups. Variables: NAME, FOLDER, KEEP, ENDPOINT, and those of etcdctl.
#
# Values: shell_folder.

set -eu
#include busybox.sh
umask 077
#include ../../toolkit/dumps/backup-files.sh
#include ../../toolkit/dumps/new-mark.sh
#include ../../scripts/library/await-server.sh

await_server etcdctl --endpoints="$ENDPOINT" endpoint status
# A new cluster with the same members has the same id, so the first backup writes a mark. It is the name of a role
# without rights, which changes no key and no revision.
read_mark() { etcdctl --endpoints="$ENDPOINT" role list | grep '^history_' | xargs; }
if [ -z "$(read_mark)" ]; then etcdctl --endpoints="$ENDPOINT" role add "$(new_mark)" > /dev/null || true; fi
history=$(read_mark)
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
