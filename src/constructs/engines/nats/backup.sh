#!/bin/sh
# Writes the streams of all accounts, with their consumers, to a new file, and deletes the oldest backups. Another
# variable: KEEP. It does not use `nats account backup`, which leaves out streams that are offline, and succeeds.

#include accounts.sh
#include ../../toolkit/dumps/backup-files.sh
#include ../../toolkit/dumps/backup-after-restore.sh
#include ../../scripts/library/await-server.sh

log_in 0
await_server nats stream ls
case $(restore_record) in *', not all') require_restored empty ;; ?*) origin=restored ;; esac
# The marks are the times at which the streams were created.
for number in $numbers; do
  log_in "$number"
  found=$(streams)
  for stream in $found; do
    information=$(nats stream info --json -- "$stream")
    history="$history $(printf '%s\n' "$information" | sed -n 's/^  "created": "\([^."]*\).*/\1/p')"
  done
done

begin_backup .tar
trap 'abandon_backup; rm -rf "$work"' EXIT
mkdir "$work"
for number in $numbers; do
  log_in "$number"
  found=$(streams)
  for stream in $found; do
    information=$(nats stream info --json -- "$stream")
    case $information in
      *'"storage": "memory"'*) echo "The stream $stream of $account is in memory, and cannot be backed up." ;;
      *) mkdir -p "$work/$account"; nats stream backup --no-progress -- "$stream" "$work/$account/$stream" > /dev/null ;;
    esac
  done
done
if [ -z "$(ls "$work")" ]; then
  echo "$NAME has no streams yet."
  exit 0
fi
tar -cf "$new" -C "$work" .
finish_backup
