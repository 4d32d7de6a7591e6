#!/bin/bash
# Imports a dump or a server into an empty PostgreSQL. The superuser only creates the databases and their declared
# extensions. Foreign SQL runs in the session of a temporary login that acts as the owner, and psql runs none of its
# backslash commands.
#
# Variables: EXCLUDED_SCHEMAS with one in each line, and those of steps.sh and libpq.

#include ../postgresql/dumps/attempt.sh
#include ../postgresql/dumps/lock-logins.sh
#include steps.sh
#include postgresql-check.sh
importer=cdk8s_stateful_import

filter=$(cat << 'AWK'
#include postgresql.awk
AWK
)

# at_source PROGRAM... The variables for this database must not reach the source. Options in the URL take precedence over
# variables. Some certificates lack the host name, such as those of Cloud SQL, so the URL may ask for verify-ca.
at_source() (
  unset "${!PG@}"
  export PGUSER=$url_user PGPASSWORD=$url_password PGDATABASE=$source_database PGCONNECT_TIMEOUT=30
  if [[ "&$url_options&" = *'&sslmode=verify-ca&'* ]]; then mode=verify-ca; else mode=verify-full; fi
  if [ -n "$authority" ]; then url_options="${url_options:+$url_options&}sslmode=$mode&sslrootcert=$authority"; fi
  "$@" "--dbname=postgresql://$url_hosts?$url_options"
)

# After the check, only tables of extensions that are left out can be unreadable.
dump_server() {
  local excluded
  mapfile -t excluded < <(
    sed '/^$/d; s/"/""/g; s/.*/--exclude-schema="&"/' <<< "${EXCLUDED_SCHEMAS:-}"
    cut -f 1 "$work/unreadable" | sed -n '/[.]/s/^/--exclude-table=/p'
  )
  at_source pg_dump -w --create --no-subscriptions --lock-wait-timeout=5min ${IS_TRIAL:+--schema-only} "${excluded[@]}"
}

filter_sql() {
  local name=${database:-}
  WANTED=$1 WORK=${work:-/dev/null} TARGET="\"${name//\"/\"\"}\"" LC_ALL=C awk "$filter"
}

# print_sql DATABASE. The signatures are those of the formats custom and tar.
print_sql() {
  case $INITIAL_DATA,${signature:-} in
    server,*) dump_server | filter_sql '*' ;;
    *,5047444d | *,746f632e) print_file | { pg_restore --create ${IS_TRIAL:+--schema-only} -f - && cat > /dev/null; } | filter_sql "$1" ;;
    *) print_file | filter_sql "$1" ;;
  esac
}
list_dumped() { print_sql ''; }

in_database() { PGDATABASE=$database query -v owner="$owner" "$@"; }
as_owner() {
  { printf '\\restrict %s\n' "$(new_password)"; cat; } |
    PGDATABASE=$database PGUSER=$importer PGPASSWORD=$importer_password PGAPPNAME=import query -f - "$@" > /dev/null
}

# roles.sql gives it a login, if it is declared. The setting tells it from a role that has lost its privileges.
create_role() {
  query -d postgres -v role="$1" <<'SQL'
SELECT format('CREATE ROLE %1$I; ALTER ROLE %1$I SET cdk8s_stateful.created = on', :'role')
WHERE :'role' NOT IN (SELECT rolname FROM pg_roles) \gexec
SQL
}

create_database() {
  create_role "$owner"
  locale=$(targets locale | DATABASE=$database awk -F '\t' '$1 == ENVIRON["DATABASE"] { print $2, $3 }')
  IMPORTER_PASSWORD=$importer_password query -d postgres -v name="$database" -v owner="$owner" -v importer=$importer -v locale="$locale" <<'SQL'
\set password `printenv IMPORTER_PASSWORD`
SELECT concat(format('CREATE DATABASE %I OWNER %I', :'name', :'owner'), ' TEMPLATE template0 ' ||
  CASE locale[1] WHEN 'icu' THEN 'LOCALE_PROVIDER icu ICU_LOCALE ' ELSE 'LOCALE ' END || quote_literal(locale[2]))
FROM string_to_array(:'locale', ' ') AS locale \gexec
CREATE ROLE :importer LOGIN PASSWORD :'password' IN ROLE :"owner";
ALTER ROLE :importer SET role = :'owner';
ALTER ROLE :importer SET lc_messages = 'C';
ALTER ROLE :importer SET temp_file_limit = -1;
SQL
}
drop_importer() { query -d postgres -c "DROP ROLE IF EXISTS $importer"; }

declared_extensions() { targets extension | DATABASE=$database awk -F '\t' '$1 == ENVIRON["DATABASE"] { print $2 }'; }

# In the schemas that they have in the dump. No foreign statement has run yet that their scripts could call.
create_extensions() {
  declared=$(declared_extensions)
  if [ -z "$declared" ]; then return 0; fi
  dumped=$(IS_TRIAL=yes NOTES=/dev/null print_sql "$source_database" 2> /dev/null | sed -n '/^CREATE TABLE /q; /^CREATE EXTENSION /p') || true
  in_database -v declared="$declared" -v dumped="$dumped" <<'SQL'
SELECT CASE WHEN schema <> 'pg_catalog' THEN format('CREATE SCHEMA IF NOT EXISTS %I AUTHORIZATION %I', schema, :'owner') END,
  format('CREATE EXTENSION IF NOT EXISTS %I SCHEMA %I CASCADE', name, schema)
FROM regexp_matches(:'dumped', '^CREATE EXTENSION IF NOT EXISTS (\S+) WITH SCHEMA (.+);$', 'gn') AS found,
  unnest(parse_ident(found[1]), parse_ident(found[2])) AS parsed (name, schema)
WHERE name = ANY (string_to_array(:'declared', chr(10))) AND name IN (SELECT name FROM pg_available_extensions) \gexec
SQL
}

prepare_database() {
  importer_password=$(new_password)
  create_database
  create_extensions
}

# change_extension_tables FORMAT. A dump has rows for some tables of extensions, such as spatial_ref_sys of PostGIS.
change_extension_tables() {
  in_database -v form="$1" <<'SQL'
SELECT format(:'form', CASE relkind WHEN 'S' THEN 'UPDATE' ELSE 'INSERT' END, pg_class.oid::regclass, :'owner')
FROM pg_extension JOIN pg_class ON pg_class.oid = ANY (extconfig) \gexec
SQL
}

# Neither a value nor its error reaches the log: applications keep secrets in settings.
load_settings() {
  as_owner -v ON_ERROR_STOP=0 < "$work/settings" 2> /dev/null
  query -d postgres -v database="$database" -v names="$(cat "$work/setting-names")" <<'SQL'
SELECT format(CASE WHEN lower(name) IN (
  SELECT lower(split_part(unnest(setconfig), '=', 1)) FROM pg_db_role_setting JOIN pg_database ON setdatabase = pg_database.oid
  WHERE datname = :'database' AND setrole = 0
) THEN 'Kept the setting %s.' ELSE 'Left out: the setting %s, which needs a superuser or is not valid here' END, name)
FROM unnest(string_to_array(:'names', chr(10))) AS name;
SQL
}

# Policies do not hold for the owner of a table. They are not forced here, because the application may have been the
# owner at the source too. The dump could have set the search path of the database.
warn_of_row_security() {
  tables=$(in_database <<'SQL'
SET search_path = pg_catalog;
SELECT '  ' || oid::regclass FROM pg_class WHERE relrowsecurity AND NOT relforcerowsecurity ORDER BY 1;
SQL
  )
  if [ -z "$tables" ]; then return 0; fi
  echo "WARNING: Row-level security does not apply to $owner, which now owns these tables of $database, and can read and change all of their rows:"
  echo "$tables"
  echo 'If the application relies on their policies, connect it as a role of addRole with Access.READ_WRITE, or run ALTER TABLE NAME FORCE ROW LEVEL SECURITY for each.'
}

import_database() {
  prepare_database
  change_extension_tables 'GRANT %s ON %s TO %I'
  print_sql "$source_database" | as_owner
  as_owner --single-transaction < "$work/policies"
  warn_of_row_security
  as_owner <<< 'SET client_min_messages = error; ANALYZE;'
  change_extension_tables 'REVOKE %s ON %s FROM %I'
  load_settings
  drop_importer
}

count_imported() {
  in_database -c "SELECT count(*) FROM pg_class WHERE oid >= 16384 AND relkind IN ('r', 'p')
    AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = pg_class.oid AND deptype = 'e')"
}

list_new_owners() { echo '{}'; }
begin_import() {
  begin_attempt
  drop_importer
  query -d postgres <<< "$lock_logins"
}

abandon_import() {
  comment=$(query -d postgres -c "SELECT shobj_description(oid, 'pg_database') FROM pg_database WHERE datname = 'postgres'")
  if [ "$comment" != "$attempt" ]; then return 0; fi
  drop_databases
  drop_importer
  end_attempt ''
}

import_data postgresql postgres
