#!/bin/sh
# Functions for the other scripts, which need only a shell and the programs of PostgreSQL.
#
# Variables: PGDATA, POD_NAME, PRIMARY (name of the primary's pod), SERVICE, PASSFILE. Values: replicas_file.

set -eu
umask 077
#include any-user.sh
#include ../../../scripts/library/refuse.sh
#include ../../../toolkit/bootstrap/may-found.sh
#include other-releases.sh
#include own-session.sh
here=${0%/*}
memory=${PASSFILE%/*}
# On Debian, the clients that come first on the PATH are a Perl script, which takes five times the processor time.
server=$(command -v postgres)
PATH=${server%/*}:$PATH
socket=/var/run/postgresql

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

sql() { PGOPTIONS="$own_session ${PGOPTIONS:-}" psql -X -A -t -q -w -v ON_ERROR_STOP=1 "$@"; }

is_streaming() {
  [ "$(sql -d "host=$socket user=postgres dbname=postgres" -c "SELECT count(*) FROM pg_stat_wal_receiver WHERE status = 'streaming'")" = 1 ]
}

# Patroni keeps a copy of its shared settings on the volume.
is_follower() { grep -qs '"standby_cluster"' "$PGDATA/patroni.dynamic.json"; }

# The free space of the volume, and a query for what a base backup needs, with a fifth more for its WAL.
free_kib() { df -Pk "$PGDATA" | awk 'NR == 2 { print $4 }'; }
kib_of_copy='SELECT ceil(sum(pg_database_size(oid)) * 1.2 / 1024) FROM pg_database'

# The system identifier, equal in a primary and all its copies.
system_identifier() { LC_ALL=C pg_controldata -D "$PGDATA" | sed -n 's/^Database system identifier: *//p'; }
