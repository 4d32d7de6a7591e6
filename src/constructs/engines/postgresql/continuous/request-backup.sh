#!/bin/sh
# Asks take-backups.sh on the primary for a backup, by the name of its session, and waits for the report of one that
# began later. `replicator` may read files of the data folder, for pg_rewind.
#
# Variables: NAME, and those of libpq. Values: report_file, request_name.

set -eu
#include ../../../scripts/library/refuse.sh
#include ../../../scripts/library/await-server.sh
#include ../dumps/offered-tls.sh
#include ../server/own-session.sh
#include ../server/lift-limits.sh
#include refuse-aborted-backup.sh
PGPASSWORD=$(printf %s "$PGPASSWORD")
export PGDATABASE=postgres PGOPTIONS="$own_session"

await_server pg_isready
lift_limits
export PGAPPNAME="$request_name"
echo "Asking the primary of $NAME for a backup."
read_report="convert_from(pg_read_binary_file('$report_file', 0, 1048576, true), 'SQL_ASCII')"
# Each round commits, so that the session holds back no vacuum. Keepalives notice a lost node.
report=$(psql -X -A -t -q -w -v ON_ERROR_STOP=1 -d 'keepalives_idle=10 keepalives_interval=5' << SQL
DO \$do\$ BEGIN
  WHILE to_timestamp(split_part(coalesce($read_report, '0'), ' ', 1)::float8)
    <= (SELECT backend_start FROM pg_stat_activity WHERE pid = pg_backend_pid())
  LOOP COMMIT; PERFORM pg_sleep(1); END LOOP;
END \$do\$;
SELECT $read_report;
SQL
)
printf '%s\n' "$report" | sed 1d
case $(printf '%s\n' "$report" | head -n 1) in
  *succeeded) exit 0 ;;
  *aborted) refuse_aborted_backup "$report" ;;
  *) refuse continuous-backup-fails ;;
esac
exit 1
