#!/bin/sh
# Tries each declared login, and whether the servers have applied the declared owner, extensions and access.
# An old version of a password that still works counts as a failure, too.
#
# Variables: those of libpq.

set -eu
#include ../shared/check-logins.sh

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
UNION ALL SELECT rolname || ' lacks ' || f[3] || '.'
FROM lines JOIN pg_roles ON f[1:2] = ARRAY['attribute', rolname::text]
WHERE NOT (to_jsonb(pg_roles) ->> ('rol' || lower(f[3])))::boolean
UNION ALL SELECT 'The owner ' || f[3] || ' is not applied.' FROM lines, pg_database
WHERE f[1:2] = ARRAY['database', datname::text] AND datname = current_database()
AND f[3] NOT IN (pg_get_userbyid(datdba), coalesce(current_setting('cdk8s_stateful.owner', true), ''))
UNION ALL SELECT 'The access is not ' || given.f[4] || '.'
FROM lines AS given, lines AS base JOIN pg_roles AS owner ON rolname = base.f[3]
WHERE given.f[1:3] = ARRAY['grant', session_user::text, current_database()::text]
AND base.f[1:2] = ARRAY['database', current_database()::text] AND given.f[4] IS DISTINCT FROM (
  SELECT CASE WHEN pg_has_role(session_user, owner.oid, 'USAGE') THEN 'owner'
    WHEN bool_or(privilege_type = 'INSERT') THEN 'read-write' WHEN count(*) > 0 THEN 'read-only' END
  FROM pg_default_acl, aclexplode(defaclacl) WHERE defaclrole = owner.oid AND pg_get_userbyid(grantee) = current_user)
UNION ALL SELECT rolname || ' is not revoked.' FROM lines, pg_roles
WHERE f = ARRAY['revoked', rolname::text] AND rolcanlogin;
SQL
  ) || return 1
  echo "$lacks"
  [ -z "$lacks" ]
}
check_logins
