# The steps of toolkit/dumps/restore-steps.sh that begin and end an attempt. It ends when the primary answers. The including
# script defines list_new_owners, which prints an array of the databases whose owner the backup does not know.
#
# Variables: FILE, and those of libpq.
# Also uses the variables PGHOST and state.

set -eu
PGPASSWORD=$(printf %s "$PGPASSWORD" | tr -d '\r')
#include ../server/own-session.sh
#include ../server/lift-limits.sh
# The dump brings the settings of roles and databases, which must neither limit the restore, nor make the superuser run
# a function of their owner.
export PGAPPNAME=restore PGOPTIONS="$own_session -c password_encryption=scram-sha-256"
#include restore-state.sh
attempt="restoring in $(uname -n)"

# A database with a subscription cannot be dropped. The slot at the publisher stays.
drop_subscriptions() {
  query <<'SQL'
SET default_transaction_read_only = off;
SELECT format('ALTER SUBSCRIPTION %I DISABLE', subname),
  format('ALTER SUBSCRIPTION %I SET (slot_name = NONE)', subname), format('DROP SUBSCRIPTION %I', subname)
FROM pg_subscription JOIN pg_database ON subdbid = pg_database.oid WHERE datname = current_database() \gexec
SQL
}

# renew_database NAME OTHER. The dump fills `postgres` and `template1` without creating them. They are swapped for empty
# ones in a transaction, so the record of the attempt is never missing.
renew_database() {
  query -d "$2" -v name="$1" > /dev/null <<'SQL'
SELECT datistemplate::text, coalesce(shobj_description(oid, 'pg_database'), '') AS comment
FROM pg_database WHERE datname = :'name' \gset
CREATE DATABASE restore_new TEMPLATE template0 IS_TEMPLATE :'datistemplate';
COMMENT ON DATABASE restore_new IS :'comment';
SELECT 'REVOKE TEMPORARY ON DATABASE restore_new FROM PUBLIC' WHERE :'datistemplate' \gexec
BEGIN;
SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE datname = :'name';
ALTER DATABASE :"name" RENAME TO restore_old;
ALTER DATABASE restore_new RENAME TO :"name";
ALTER DATABASE restore_old IS_TEMPLATE false;
COMMIT;
DROP DATABASE restore_old (FORCE);
SQL
}

drop_databases() {
  for_databases drop_subscriptions
  query -d postgres <<'SQL'
SELECT CASE WHEN datistemplate THEN format('ALTER DATABASE %I IS_TEMPLATE false', datname) END,
  format('DROP DATABASE %I (FORCE)', datname)
FROM pg_database WHERE datallowconn AND datname NOT IN ('postgres', 'template1') \gexec
SQL
}

begin_attempt() {
  # With this comment, accounts.sh creates no database or role until the end.
  query -d postgres -v attempt="$attempt" > /dev/null <<'SQL'
COMMENT ON DATABASE postgres IS :'attempt';
SELECT pg_terminate_backend(pid) FROM pg_stat_activity WHERE application_name = 'restore' AND pid <> pg_backend_pid();
SQL
  applying=1
  while [ "$applying" != 0 ]; do
    sleep 3
    applying=$(query -d postgres -c "SELECT count(*) FROM pg_stat_activity WHERE application_name = 'accounts'")
  done
  with_new_owner=$(list_new_owners)
  drop_databases
  if [ "$state" != unfinished ]; then return 0; fi
  renew_database template1 postgres
  renew_database postgres template1
}

# end_attempt COMMENT. The logins open in the same transaction.
end_attempt() {
  query -d postgres -v names="$with_new_owner" -v attempt="$attempt" -v comment="$1" <<'SQL'
BEGIN;
SELECT shobj_description(oid, 'pg_database') = :'attempt' AS is_own FROM pg_database WHERE datname = 'postgres' \gset
\if :is_own
SELECT format('ALTER DATABASE %I SET cdk8s_stateful.owner = %L', datname, pg_get_userbyid(datdba))
FROM pg_database WHERE datname = ANY (:'names') AND NOT EXISTS (SELECT FROM pg_db_role_setting
  WHERE setdatabase = pg_database.oid AND setconfig::text ~ 'cdk8s_stateful.owner=') \gexec
SELECT format('ALTER ROLE %1$I LOGIN; ALTER ROLE %1$I RESET cdk8s_stateful.locked', rolname)
FROM pg_roles WHERE 'cdk8s_stateful.locked=on' = ANY (rolconfig) \gexec
COMMENT ON DATABASE postgres IS :'comment';
\endif
COMMIT;
SQL
}
finish_attempt() { end_attempt "restored from $FILE"; }
open_logins() { true; }

echo "Waiting for $PGHOST."
until pg_isready -q; do sleep 2; done
lift_limits -d postgres
