#!/bin/sh
# Restores a file of backup.sh into an empty database: a server in this pod loads the file, and migrates each key to the
# primary.
#
# Variables: FILE, and those of connection.sh and scratch.sh.

#include connection.sh
#include scratch.sh
#include ../../toolkit/dumps/restore-steps.sh

# The same file replaces its own keys, which also works where FLUSHALL is disabled.
begin_attempt() {
  record=$(send_command -h "$host" get restored-from)
  if [ "$state" = unfinished ] && [ "$record" != "unfinished $FILE" ]; then
    send_command -h "$host" flushall > /dev/null
  fi
  # A new primary refuses writes until a replica follows it.
  await_server send_command -h "$host" set restored-from "unfinished $FILE"
  send_command -h "$host" set restored-from "unfinished $FILE" > /dev/null
}

load_backup() {
  prepare_keys
  for database in $(echo "$keyspace" | sed -n 's/^db\([0-9]*\):.*/\1/p'); do
    # With -x, the last argument comes from the input, and is in no process list.
    printf %s "$password" | local_command -n "$database" -x eval '
      local cursor = "0"
      repeat
        local page = redis.call("scan", cursor, "count", 100)
        cursor = page[1]
        if #page[2] > 0 then
          redis.call("migrate", ARGV[1], 6379, "", ARGV[2], 60000, "copy", "replace", "auth", ARGV[3],
            "keys", unpack(page[2]))
        end
      until cursor == "0"' 0 "$host" "$database" > /dev/null
  done
  if local_command function list 2> /dev/null | grep -q library_name; then
    # The client adds a newline.
    local_command function dump | head -c -1 | send_command -h "$host" -X dump function restore dump replace > /dev/null
  fi
}

finish_attempt() {
  record=$(send_command -h "$host" get restored-from)
  # A full server may have evicted the record.
  case $record in '' | "unfinished $FILE") send_command -h "$host" set restored-from "$FILE" > /dev/null ;; esac
}

# A backup has no users. Each server opens the declared ones: see restore-gate.sh.
open_logins() { true; }

echo "Waiting for the primary of $NAME."
until host=$(find_primary); do sleep 1; done
exit_if_restored
restore_backup
