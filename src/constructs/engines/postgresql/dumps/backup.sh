#!/bin/sh
# Writes all databases and roles to a new file, and deletes the oldest backups. It needs a shell, gzip and the programs
# of PostgreSQL.
#
# Variables: NAME (prefix of file names), KEEP (number of files to keep), FOLDER, and those of libpq.

set -eu
umask 077

# Strip the trailing newline that Secrets made from files often have.
PGPASSWORD=$(printf %s "$PGPASSWORD" | tr -d '\r')

#include ../../../toolkit/dumps/backup-files.sh
#include ../../../toolkit/dumps/backup-after-restore.sh
#include ../../../scripts/library/await-server.sh
#include ../../../toolkit/dumps/await-migrations.sh
#include offered-tls.sh
#include await-connection.sh
#include restore-state.sh
#include yield-to-migrations.sh
#include ../server/own-session.sh
#include ../server/lift-limits.sh
export PGOPTIONS="$own_session -c default_transaction_read_only=on ${PGOPTIONS:-}"

await_server pg_isready
lift_limits -d postgres
state=$(restore_state)
require_restored "$state"
identifier=$(query -d postgres -c 'SELECT system_identifier FROM pg_control_system()')
# PostgreSQL prints it without a sign elsewhere.
identifier=$(printf %u "$identifier")
upgraded_from=$(query -d postgres \
  -c "SELECT substring(current_setting('cdk8s_stateful.upgraded_from', true), '^[0-9]+')")
history="$identifier $upgraded_from"
# The upper half of an identifier is the time of initdb.
began=$(query -d postgres -c "SELECT to_char(to_timestamp(div(${upgraded_from:-$identifier}, 4294967296))
  AT TIME ZONE 'UTC', 'YYYYMMDDHH24MISS')")

# sh has no pipefail, so a file records the success of pg_dumpall.
dump_all() { { PGAPPNAME=$dump_name pg_dumpall -w --lock-wait-timeout=5min && touch "$new.done"; } | gzip > "$new"; }

try_dump() {
  yield_to_migrations "$new.yielded" > /dev/null 2>&1 &
  await_connection dump_all
  kill "$!"
}

await_migrations
begin_backup .sql.gz
try_dump
while [ ! -e "$new.done" ] && await_turn "$new.yielded"; do try_dump; done
rm -f "$new.yielded"
if ! rm "$new.done" 2> /dev/null; then
  echo "The backup broke off. Those that are there stay." >&2
  exit 1
fi
finish_backup
