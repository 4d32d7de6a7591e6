#!/bin/sh
# Tries each declared login, and whether the servers have applied the other declarations.
# An old version of a password that still works counts as a failure, too. It reads the servers' records, because an
# administrator may have revoked privileges since.
# The column with the locale of ICU differs between releases, so it is read from JSON.
#
# Variables: those of libpq.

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
check_logins
