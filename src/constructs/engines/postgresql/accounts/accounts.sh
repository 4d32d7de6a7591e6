#!/bin/sh
# Sets the passwords of the servers, and applies the declared databases and roles, if this server is the primary.
# `accounts.sh once` does that now. `accounts.sh watch [COMMAND]` does it whenever something changes, and first runs
# the command, which hands the variable replication_password to this server.
#
# It logs in at the socket, where the system user is the superuser, so it needs no old password.
#
# Variables: FURTHER_STATE (optional SQL expressions, whose values also count as something that changes).
# Values: files (patterns of further files, which the server loads again when they change), and those of the
# included files.

set -u
on_change=${2:-true}
#include ../../../toolkit/logins/accounts.sh
#include ../server/own-session.sh
#include ../server/lift-limits.sh
export PGHOST="${ACCOUNTS_SOCKET:-/var/run/postgresql}" PGUSER=postgres PGDATABASE=postgres PGAPPNAME=accounts
# On Debian, the psql that comes first on the PATH is a Perl script, which takes five times the processor time.
PATH=$(dirname "$(command -v postgres)"):$PATH
# Wait for no standby, keep passwords out of the log, and run no function of a database's owner as the superuser.
export PGOPTIONS="$own_session -c synchronous_commit=local -c log_statement=none -c log_min_duration_statement=-1
  -c role=none -c log_min_error_statement=panic -c pg_stat_statements.track_utility=off -c lock_timeout=2s
  -c temp_file_limit=-1" PGCLIENTENCODING=UTF8
sql() { psql -X -A -t -q -w "$@"; }
#include ../dumps/restore-state.sh
#include ../server/slot-limit.sh
#include ../server/watch-slots.sh

# restore.sh creates the databases again, and marks its start and its end with a comment. The settings of databases
# record their owners. Logins follow the settings and attributes of their roles.
state() {
  cat $files
  # The lines of ALTER SYSTEM that override one of these files, for accept-parameters.sh.
  sed -n 's/ = .*/ = /p' $files | grep -iFf - "${PGDATA:-}/postgresql.auto.conf"
  sql -c "SELECT pg_is_in_recovery()::text, pg_postmaster_start_time(), ARRAY(SELECT oid FROM pg_database ORDER BY 1),
    (SELECT sum(hashtext(setconfig::text)) FROM pg_db_role_setting), ${FURTHER_STATE:-0},
    (SELECT sum(hashtext(concat(oid, rolreplication, rolconnlimit, rolcanlogin, rolvaliduntil))) FROM pg_roles),
    shobj_description(oid, 'pg_database') FROM pg_database WHERE datname = 'postgres'"
}

# Prints only errors. `replicator` needs pg_monitor to check whether the primary still has the log that a standby needs.
# `exporter` has no password: it logs in by peer authentication. `backup` is a role that reads everything, and exists
# once pg_hba.conf names it or shuts the superuser out. It needs two of the reserved connections for itself.
# pg_rewind and the exporter do not get PGOPTIONS from us, so their roles have the settings that they need.
apply_on_server() {
  # Rules for certificates that this pod does not have yet would lock all clients out.
  sql -c 'SELECT pg_reload_conf() FROM pg_hba_file_rules HAVING count(error) = 0' > /dev/null 2>&1
  # The rest is for the primary, and waits for the end of a restore.
  case $(state 2> /dev/null) in *'|restoring'*) return ;; *'false|'*) ;; *) return ;; esac
  lift_limits
  # With a rule for SCRAM, a password that is stored as MD5 never works.
  PGOPTIONS="$PGOPTIONS $(sql -c "SELECT DISTINCT '-c password_encryption=' || auth_method FROM pg_hba_file_rules
    WHERE auth_method = 'scram-sha-256'")"
  sql <<'SQL'
\set password `printf '%s\n' "$superuser_password"`
\set replication `printf '%s\n' "$replication_password"`
SELECT 'CREATE ROLE ' || n || ' LOGIN' FROM unnest(ARRAY['replicator', 'exporter']) n WHERE to_regrole(n) IS NULL \gexec
ALTER ROLE postgres PASSWORD :'password';
ALTER ROLE replicator REPLICATION LOGIN PASSWORD :'replication';
SELECT format('ALTER ROLE %I VALID UNTIL ''infinity''', rolname) FROM pg_roles
WHERE rolname IN ('postgres', 'replicator') AND rolvaliduntil < 'infinity' \gexec
GRANT pg_monitor TO replicator, exporter;
SELECT format('ALTER ROLE %I SET %I FROM CURRENT', rolname, name) FROM pg_roles, pg_settings
WHERE rolname IN ('replicator', 'exporter') AND name NOT IN (SELECT option_name FROM pg_options_to_table(rolconfig))
AND name IN ('default_transaction_isolation', 'statement_timeout', 'idle_session_timeout') \gexec
SELECT 'GRANT pg_use_reserved_connections TO replicator, exporter' FROM pg_settings
WHERE name = 'reserved_connections' AND setting::int > 2 \gexec
SELECT EXISTS (SELECT FROM pg_hba_file_rules WHERE auth_method = 'reject' OR user_name = '{backup}') OR EXISTS (
  SELECT FROM pg_roles WHERE rolname = 'backup' AND 'lo_compat_privileges=on' = ANY (rolconfig)) AS backup \gset
\if :backup
SELECT 'CREATE ROLE backup' WHERE to_regrole('backup') IS NULL \gexec
ALTER ROLE backup LOGIN BYPASSRLS PASSWORD :'password';
ALTER ROLE backup SET default_transaction_read_only = on; ALTER ROLE backup SET lo_compat_privileges = on;
GRANT pg_read_all_data TO backup; GRANT SELECT ON pg_authid TO backup;
SELECT 'GRANT pg_use_reserved_connections TO backup' FROM pg_roles
WHERE rolname = 'pg_use_reserved_connections' \gexec
SELECT format('GRANT CONNECT ON DATABASE %I TO backup', datname) FROM pg_database WHERE datallowconn \gexec
\endif
SQL
  sql -v "locked=$(locked_users)" <<'SQL'
SELECT format('ALTER ROLE %I NOLOGIN PASSWORD NULL', rolname) FROM pg_roles
WHERE rolcanlogin AND rolname = ANY (string_to_array(:'locked', E'\n')) \gexec
SQL
  if [ ! -e /accounts/roles.sql ]; then return; fi
  if [ -n "$(declared restore)" ]; then
    case $(restore_state) in data | restored*) ;; *) echo 'The declared roles wait for the restore.'; return ;; esac
  fi
  sql -f /accounts/roles.sql
  declared database | while IFS=$tab read -r name _; do PGDATABASE=$name sql -f /accounts/grants.sql; done
}

apply() {
  # Strip the trailing newline that Secrets made from files often have, as initdb and psql do.
  superuser_password=$(password_of admin/password | tr -d '\r')
  replication_password=$(password_of admin/replication-password)
  export superuser_password replication_password
  errors=$({ $on_change; apply_on_server; } 2>&1)
  if [ -n "$errors" ]; then printf 'Not all accounts are as declared. Trying again:\n%s\n' "$errors" >&2; return 1; fi
}

if [ "$1" = once ]; then apply || true; else limit_slots & watch_slots & watch_accounts state apply; fi
