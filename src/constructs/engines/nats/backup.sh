#!/bin/sh
# Writes the streams of all accounts, with their consumers, to a new file, and deletes the oldest backups. Another
# variable: KEEP. It does not use `nats account backup`, which leaves out streams that are offline, and succeeds.

#include accounts.sh
#include ../shared/await-server.sh

log_in 0
await_server nats stream ls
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
#include ../shared/backup-files.sh

begin_backup .tar
tar -cf "$new" -C "$work" .
finish_backup
