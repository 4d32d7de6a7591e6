#!/bin/sh
# Creates the data folder of a server, if there is none: a new database on the primary, a copy of the primary on a
# standby. On the primary, it also creates the declared databases and roles, and sets the passwords of the Secrets.
#
# Variables: VOLUME (mount path of the claim), POSTGRES_PASSWORD, REPLICATION_PASSWORD. Arguments:
# the command of the server. Values: replicas_file.

. "$(dirname "$0")/library.sh"
trap stop TERM INT

sh "$here/passfile.sh"

# The entry point of the image does not run, so refuse files that rely on it.
if [ -n "$(ls -A /docker-entrypoint-initdb.d 2> /dev/null)" ] && [ ! -s "$PGDATA/PG_VERSION" ]; then
  echo "There are files in /docker-entrypoint-initdb.d, which nobody would run. Declare roles and databases with 'databases', and make tables as their owner." >&2
  exit 1
fi

# Applies roles and databases on a temporary server, before clients can connect.
apply_secrets() {
  "$@" -c listen_addresses= -c unix_socket_directories="$memory" & child=$!
  until is_accepting -h "$memory"; do kill -0 "$child"; sleep 0.1; done
  ACCOUNTS_SOCKET=$memory sh "$here/accounts.sh" once
  # SIGTERM is a smart shutdown: it waits for open sessions.
  kill -TERM "$child"
  wait "$child"
  child=
}

use_copy

if [ -s "$PGDATA/PG_VERSION" ]; then
  echo "There is a database in $PGDATA."
  # fsGroup makes the folder group-writable, which PostgreSQL refuses.
  chmod 700 "$PGDATA"
  # The pod template of release 0.0.0 runs this script without the command of the server.
  if [ "$#" = 0 ]; then exit 0; fi
  #include include-sizes.sh
  if [ "$POD_NAME" = "$PRIMARY" ]; then
    if [ ! -e "$PGDATA/recovery.signal" ]; then apply_secrets "$@"; fi
    exit 0
  fi
  # A standby with another system identifier would never receive WAL, and would keep serving stale data.
  primary=$(identify_system "$PRIMARY_HOST" 5432 | cut -d ' ' -f 1) || true
  if [ -n "$primary" ] && [ "$primary" != "$(system_identifier)" ]; then
    echo "It is not a copy of the database of $PRIMARY_HOST. If that one is right, delete the claim of this pod and the pod: it then copies it anew. If this one is right, copy its data before anything else." >&2
    exit 1
  fi
  if [ -z "$primary" ] || [ ! -e "$PGDATA.outdated" ]; then exit 0; fi
  echo "It cannot catch up with $PRIMARY_HOST."
  rm -rf "$PGDATA"
fi

#include refuse-other-data.sh

# Build in $PGDATA.new and rename at the end, so that an interrupted start leaves no partial database.
new="$PGDATA.new"
rm -rf "$new"
mkdir -p "$(dirname "$PGDATA")"

if [ "$POD_NAME" = "$PRIMARY" ]; then
  echo "Making a new database."
  run_interruptible initdb -D "$new" -U postgres --auth-host=reject --auth-local=peer --data-checksums > /dev/null
  (export PGDATA="$new"; apply_secrets "$@")
  # Only the standbys can show whether this is a first start or a lost volume, so stay closed until one has copied it.
  if [ "$(cat "$replicas_file")" -gt 1 ]; then touch "$PGDATA.closed"; fi
else
  echo "Waiting for $PRIMARY_HOST."
  port=5432
  until is_accepting -h "$PRIMARY_HOST" -p "$port"; do
    if [ "$port" = 5432 ]; then port=$closed_port; else port=5432; run_interruptible sleep 2; fi
  done
  echo "Copying $PRIMARY_HOST."
  # The slot `witness` shows a closed primary that this standby has no data either.
  if [ "$port" = 5432 ]; then witness=; else witness='--create-slot --slot=witness'; fi
  run_interruptible pg_basebackup -d "$PRIMARY_CONNECTION port=$port" -w -D "$new" --wal-method=stream --checkpoint=fast $witness
  touch "$new/standby.signal"
  rm -f "$PGDATA.outdated"
fi

sync -f "$new"
mv "$new" "$PGDATA"
