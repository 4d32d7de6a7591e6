#!/bin/sh
# Functions for the other scripts, which need only a shell and the programs of PostgreSQL.
#
# Variables: PGDATA, POD_NAME, PRIMARY (name of the primary's pod), PRIMARY_HOST, PRIMARY_CONNECTION (connection string
# for standbys), SERVICE, PASSFILE.
#
# Files and folders named like PGDATA, with a suffix: `.closed` exists while a new database waits for its first standby;
# `.copy` is a standby's data that will replace PGDATA; `.outdated` exists if a standby can no longer follow the
# primary. The file `behind` beside PASSFILE exists while such a standby copies the primary by itself. Values:
# replicas_file.

set -eu
umask 077
#include any-user.sh
here=${0%/*}
memory=${PASSFILE%/*}
# On Debian, the clients that come first on the PATH are a Perl script, which takes five times the processor time.
server=$(command -v postgres)
PATH=${server%/*}:$PATH
socket=/var/run/postgresql
# A new database is served at this port until it is open to clients.
closed_port=5433

# PID 1 ignores SIGTERM unless it has a handler, and a shell runs the handler only during `wait`.
child=
stop() {
  trap - TERM INT
  if [ -n "$child" ]; then kill -INT "$child" 2> /dev/null || true; kill -TERM "$child" 2> /dev/null || true; wait "$child" || true; fi
  exit 143
}
run_interruptible() { "$@" & child=$!; wait "$child"; child=; }

# Connect as a role that exists, or the server would log a refused login.
is_accepting() { pg_isready -q -U replicator "$@"; }

sql() { psql -X -A -t -q -w -v ON_ERROR_STOP=1 "$@"; }

# The system identifier, equal in a primary and all its copies.
system_identifier() { LC_ALL=C pg_controldata -D "$PGDATA" | sed -n 's/^Database system identifier: *//p'; }

identify_system() { sql -F ' ' -d "$PRIMARY_CONNECTION host=$1 port=$2 replication=true connect_timeout=2" -c IDENTIFY_SYSTEM 2> /dev/null; }

# Prints IDENTIFIER TIMELINE LSN POD for each standby that is reachable.
list_standbys() {
  ordinal=1
  while [ "$ordinal" -lt "$(cat "$replicas_file")" ]; do
    pod="$(printf %s "$PRIMARY" | sed 's/0$//')$ordinal"
    if answer=$(identify_system "$pod.$SERVICE" 5432); then echo "$(echo "$answer" | cut -d ' ' -f 1-3) $pod"; fi
    ordinal=$((ordinal + 1))
  done
}

# Prints NAME VALUE from pg_control for each setting that a standby must not have lower than its primary.
required_settings() {
  LC_ALL=C pg_controldata -D "$PGDATA" | sed -n 's/^\(max_[a-z_]*\) setting: */\1 /p' | sed 's/prepared_xacts/prepared_transactions/; s/per_xact/per_transaction/'
}

# finish_copy FOLDER offers it to `use_copy`, once all its files are on the disk.
finish_copy() { sync -f "$1"; mv "$1" "$PGDATA.copy"; }

# Replaces PGDATA by a finished copy, if there is one.
use_copy() {
  if [ ! -d "$PGDATA.copy" ]; then return; fi
  rm -rf "$PGDATA"
  mv "$PGDATA.copy" "$PGDATA"
  rm -f "$PGDATA.closed"
}
