#!/bin/sh
# Starts a server without standbys, whose command is in the arguments. It creates the database if there is none.
# `standalone.sh parameters` only checks the declared parameters, before accounts.sh reloads the server.
#
# Variables: PGDATA, VOLUME. Values: those of accept-parameters.sh.

set -eu
#include ../server/accept-parameters.sh
accept_parameters
if [ "$1" = parameters ]; then exit; fi
#include ../server/any-user.sh
#include ../server/create-cluster.sh
#include ../../../scripts/library/refuse.sh
#include ../../../toolkit/bootstrap/may-found.sh
#include ../../../toolkit/server/watch-volume.sh
if [ -e "$PGDATA/standby.signal" ] || [ -e "$PGDATA/recovery.signal" ] || [ -e "$PGDATA.closed" ]; then
  refuse postgresql-not-standalone
  exit 1
fi
if [ ! -s "$PGDATA/PG_VERSION" ]; then
  #include ../server/refuse-other-data.sh
  may_found || exit 1
  # Build in $PGDATA.new and rename at the end, so that an interrupted start leaves no partial database.
  rm -rf "$PGDATA.new"
  create_cluster "$PGDATA.new" --auth-host=reject --auth-local=peer --data-checksums
  mv "$PGDATA.new" "$PGDATA"
fi
# fsGroup makes the folder group-writable, which PostgreSQL refuses.
chmod 700 "$PGDATA"
#include ../server/include-sizes.sh
# A killed server leaves its lock files, and another process of this container may have the number that is in them.
rm -f "$PGDATA/postmaster.pid" "$PGDATA.unchecked" /var/run/postgresql/.s.PGSQL.*.lock
{ until pg_isready -q -U postgres; do sleep 0.2; done; exec sh "${0%/*}/accounts.sh" watch "sh $0 parameters"; } &
watch_volume "${PGDATA%/*}"
# As process 1, the server would take an orphan that ends for a crashed backend. The signal interrupts the first wait.
"$@" & trap 'kill -INT $!' INT TERM
wait $! || wait $!
