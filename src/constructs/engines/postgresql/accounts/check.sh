#!/bin/sh
# Tries each declared login, and whether the servers have applied the other declarations.
# An old version of a password that still works counts as a failure, too. It reads the servers' records, because an
# administrator may have revoked privileges since.
# The column with the locale of ICU differs between releases, so it is read from JSON.
#
# Variables: the variables of libpq, IS_FOLLOWER, and IS_READ_ONLY (set if the program's own parameters make transactions read-only).

set -eu
#include ../../../toolkit/logins/check-logins.sh
#include ../server/own-session.sh
export PGOPTIONS="$own_session"

log_in() {
  lacks=$(PGUSER=$user PGDATABASE=$database PGPASSWORD=$password psql -X -A -t -q -w -v ON_ERROR_STOP=1 <<'SQL'
\set lines `cat /accounts/declared`
WITH lines AS (SELECT string_to_array(line, E'\t') AS f FROM regexp_split_to_table(:'lines', E'\n') AS line)
SELECT 'The extension ' || f[3] || ' is missing.' FROM lines
WHERE f[1:2] = ARRAY['extension', current_database()::text] AND f[3] NOT IN (SELECT extname FROM pg_extension)
UNION ALL SELECT 'The extension ' || f[3] || ' is not updated.'
FROM lines JOIN pg_extension ON f[1:3] = ARRAY['version', current_database()::text, extname::text]
WHERE extversion <> f[4] AND NOT EXISTS (
  SELECT FROM pg_extension_update_paths(extname) WHERE (source, target) = (f[4], extversion) AND path IS NOT NULL)
UNION ALL SELECT 'The publication ' || f[3] || ' is missing.' FROM lines
WHERE f[1:2] = ARRAY['publication', current_database()::text] AND f[3] NOT IN (SELECT pubname FROM pg_publication)
UNION ALL SELECT format('The database has the locale %s, and cannot change to %s. Declare the former, or none.', actual, f[4])
FROM lines, pg_database AS base, to_jsonb(base) AS fields,
  coalesce(fields ->> 'datlocale', fields ->> 'daticulocale', fields ->> 'datcollate') AS actual
WHERE f[1:2] = ARRAY['locale', datname::text] AND datname = current_database()
AND translate(actual, 'UTF-', 'utf') <> translate(f[4], 'UTF-', 'utf')
AND f[4] IS DISTINCT FROM current_setting('cdk8s_stateful.locale', true)
UNION ALL SELECT rolname || ' lacks ' || f[3] || '.'
FROM lines JOIN pg_roles ON f[1:2] = ARRAY['attribute', rolname::text]
WHERE NOT EXISTS (SELECT FROM pg_options_to_table(rolconfig)
  WHERE option_name = 'cdk8s_stateful.attributes' AND strpos(option_value, f[3]) > 0)
UNION ALL SELECT 'The owner ' || f[3] || ' is not applied.' FROM lines, pg_database
WHERE f[1:2] = ARRAY['database', datname::text] AND datname = current_database()
AND f[3] NOT IN (pg_get_userbyid(datdba), coalesce(current_setting('cdk8s_stateful.owner', true), ''))
UNION ALL SELECT 'The access is not ' || given.f[4] || '.'
FROM lines AS given, lines AS base, lines AS login
WHERE given.f[1:3] = ARRAY['grant', session_user::text, current_database()::text]
AND base.f[1:2] = ARRAY['database', current_database()::text] AND login.f[1:2] = ARRAY['login', session_user::text]
AND NOT EXISTS (SELECT FROM pg_db_role_setting JOIN pg_database ON oid = setdatabase
  WHERE datname = current_database() AND pg_get_userbyid(setrole) = login.f[3]
  AND format('cdk8s_stateful.access=%s of %s', given.f[4], base.f[3]) = ANY (setconfig))
UNION ALL SELECT rolname || ' is not revoked.' FROM lines, pg_roles
WHERE f = ARRAY['revoked', rolname::text] AND rolcanlogin;
SQL
  ) || return 1
  echo "$lacks"
  [ -z "$lacks" ]
}

# The limit of a role is for its application, which may well use all of it.
log_in_again() {
  answer=$(PGUSER=$user PGDATABASE=$database PGPASSWORD=$password timeout 20 psql -X -q -w -c '' 2>&1) && return
  echo "${answer:-no answer}"
  case $answer in *'too many connections for role'*) ;; *) return 1 ;; esac
}

# A real write would make an idle database archive WAL. A login sees the waits of its own sessions.
try_writing() {
  if [ -n "${IS_FOLLOWER:-}" ]; then return 0; fi
  role=$(declared login | while IFS=$tab read -r name its_role _; do if [ "$name" = "$user" ]; then echo "$its_role"; fi; done)
  obstacle=$(PGOPTIONS='-c statement_timeout=10s -c search_path=pg_catalog -c role=none -c default_transaction_isolation=read\ committed' \
    PGUSER=$user PGDATABASE=$database PGPASSWORD=$password timeout 20 psql -X -A -t -q -w \
    -v role="$role" -v declared="${IS_READ_ONLY:-}" 2> /dev/null <<'SQL'
SELECT 'The server is a standby.' WHERE pg_is_in_recovery()
UNION ALL SELECT format('Its transactions are read-only. This ends that: ALTER %s RESET %s%s', CASE source
  WHEN 'database' THEN format('DATABASE %I', current_database()) WHEN 'user' THEN format('ROLE %I', :'role')
  WHEN 'database user' THEN format('ROLE %I IN DATABASE %I', :'role', current_database())
  WHEN 'global' THEN 'ROLE ALL' ELSE 'SYSTEM' END, name, CASE source WHEN 'configuration file' THEN '; SELECT pg_reload_conf()' END)
FROM pg_settings WHERE name = 'default_transaction_read_only' AND setting = 'on' AND :'declared' = ''
UNION ALL SELECT 'Its commits wait for a synchronous standby that does not answer.'
WHERE EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'SyncRep' AND query_start < now() - interval '10s');
SQL
  ) || true
  echo "$obstacle"
  [ -z "$obstacle" ]
}
check_logins
