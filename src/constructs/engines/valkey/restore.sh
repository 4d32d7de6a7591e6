#!/bin/sh
# Restores a file of backup.sh into an empty database: a server in this pod loads the file, and migrates each key to the
# primary.
#
# Variables: FILE, and those of connection.sh and scratch.sh.

#include connection.sh
#include scratch.sh
#include ../../toolkit/dumps/restore-steps.sh

# patiently COMMAND... repeats a write for five minutes while the primary lacks replicas. A new primary has none yet, and
# a large key can keep them busy for longer than it allows.
patiently() {
  for _ in $(seq 300); do
    if answer=$("$@" 2>&1); then return 0; fi
    case $answer in *NOREPLICAS*) sleep 1 ;; *) break ;; esac
  done
  echo "$answer" >&2
  return 1
}

# The same file replaces its own keys, which also works where FLUSHALL is disabled.
begin_attempt() {
  record=$(send_command -h "$host" get restored-from)
  if [ "$state" = unfinished ] && [ "$record" != "unfinished $FILE" ]; then
    patiently send_command -h "$host" flushall
  fi
  # A former primary is read-only until the Sentinels have confirmed it.
  await_server send_command -h "$host" set restored-from "unfinished $FILE"
  patiently send_command -h "$host" set restored-from "unfinished $FILE"
}

# move_keys DATABASE. Each key that has arrived leaves the scratch server, so a second call goes on with the others.
move_keys() {
  # With -x, the last argument comes from the input, and is in no process list.
  printf %s "$password" | local_command -n "$1" -x eval '
    local cursor = "0"
    repeat
      local page = redis.call("scan", cursor, "count", 100)
      cursor = page[1]
      if #page[2] > 0 then
        redis.call("migrate", ARGV[1], 6379, "", ARGV[2], 60000, "replace", "auth", ARGV[3], "keys", unpack(page[2]))
      end
    until cursor == "0"' 0 "$host" "$1"
}

# The client adds a newline.
copy_functions() { local_command function dump | head -c -1 | send_command -h "$host" -X dump function restore dump replace; }

load_backup() {
  prepare_keys
  for database in $(echo "$keyspace" | sed -n 's/^db\([0-9]*\):.*/\1/p'); do patiently move_keys "$database"; done
  if local_command function list 2> /dev/null | grep -q library_name; then patiently copy_functions; fi
}

finish_attempt() {
  record=$(send_command -h "$host" get restored-from)
  # A full server may have evicted the record.
  case $record in '' | "unfinished $FILE") patiently send_command -h "$host" set restored-from "$FILE" ;; esac
}

# A backup has no users. Each server opens the declared ones: see restore-gate.sh.
open_logins() { true; }

echo "Waiting for the primary of $NAME."
until host=$(find_primary); do sleep 1; done
exit_if_restored
restore_backup
