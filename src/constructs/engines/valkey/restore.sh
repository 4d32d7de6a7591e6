#!/bin/sh
# Restores a file of backup.sh into an empty database: a temporary server in this pod loads the file, and migrates each
# key to the primary. It may run again: the key `restored-from` records which file is restored.
#
# Variables: FILE, PRIMARY_NAME (the name of the primary for Sentinel, unset without Sentinel), MODULES (the
# `loadmodule` lines of the user), and those of connection.sh.

#include connection.sh
#include modules.sh

#include ../shared/require-backup.sh
echo "Waiting for the primary of $NAME."
briefly() { (cli_timeout=3 send_command "$@" 2> /dev/null); }
primary=$NAME-read-write
while true; do
  if [ -n "${PRIMARY_NAME:-}" ]; then
    primary=$(briefly -h "$NAME-sentinel" -p 26379 sentinel get-master-addr-by-name "$PRIMARY_NAME" | head -n 1)
  fi
  if [ -n "$primary" ] && briefly -h "$primary" ping > /dev/null; then break; fi
  sleep 1
done
state=$(send_command -h "$primary" get restored-from)
if [ "$state" = "$FILE" ]; then
  echo "$FILE is restored already."
  exit 0
fi
if [ "$state" != "$FILE, not all" ] && send_command -h "$primary" info keyspace | grep -q '^db'; then
  echo "$NAME has data. Restore $FILE to a new database: under another name, whose claims are empty." >&2
  exit 1
fi
until [ "$(send_command -h "$primary" set restored-from "$FILE, not all" 2> /dev/null)" = OK ]; do sleep 1; done

echo "Restoring $FILE."
server=$(command -v valkey-server || command -v redis-server)
socket=/tmp/restore
# The temporary server has no password. After a failed AUTH, the client would skip the SELECT of its database.
local_command() { env -u REDISCLI_AUTH -u VALKEYCLI_AUTH "$cli" -s "$socket" --raw "$@"; }
cp "$FOLDER/$FILE" /tmp/restore.rdb
{
  printf '%s\n' 'port 0' "unixsocket $socket" 'save ""' 'dir /tmp' 'dbfilename restore.rdb' 'loglevel warning'
  # Without its module, a key can be neither loaded nor sent.
  printf '%s\n' "${MODULES:-}"
  printf %s "${MODULES:-}" | image_modules
  if [ -n "$CERTIFICATES" ]; then printf '%s\n' 'tls-cluster yes' "tls-ca-cert-file $CERTIFICATES/ca.crt" "tls-cert-file $CERTIFICATES/tls.crt" "tls-key-file $CERTIFICATES/tls.key"; fi
} | "$server" - & server_id=$!
until [ "$(local_command ping 2> /dev/null)" = PONG ]; do kill -0 "$server_id"; sleep 1; done
for database in $(local_command info keyspace | sed -n 's/^db\([0-9]*\):.*/\1/p'); do
  # With -x, the last argument comes from the input, and is in no process list.
  printf %s "$password" | local_command -n "$database" -e -x eval '
    local cursor = "0"
    repeat
      local page = redis.call("scan", cursor, "count", 100)
      cursor = page[1]
      if #page[2] > 0 then
        redis.call("migrate", ARGV[1], 6379, "", ARGV[2], 60000, "copy", "replace", "auth", ARGV[3], "keys", unpack(page[2]))
      end
    until cursor == "0"' 0 "$primary" "$database" > /dev/null
done
# Record the end last, so that an interrupted restore does not count as complete.
send_command -h "$primary" set restored-from "$FILE" > /dev/null
kill "$server_id"
echo "Restored $FILE."
