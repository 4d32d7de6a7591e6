#!/bin/bash
# Imports a dump or a server into an empty PostgreSQL. The superuser only creates the databases and their declared
# extensions. Foreign SQL runs in the session of a temporary login that acts as the owner, and psql runs none of its
# backslash commands.
#
# Variables: those of steps.sh and libpq.

#include ../postgresql/dumps/attempt.sh
#include ../postgresql/dumps/lock-logins.sh
#include steps.sh
importer=cdk8s_stateful_import
POLICIES=$(mktemp)
export POLICIES

filter=$(cat << 'AWK'
#include postgresql.awk
AWK
)

# The variables for this database must not reach the source. Options in the URL take precedence over variables.
dump_server() (
  unset "${!PG@}"
  export PGUSER=$url_user PGPASSWORD=$url_password PGDATABASE=$source_database PGCONNECT_TIMEOUT=30
  if [ -n "$authority" ]; then url_options="${url_options:+$url_options&}sslmode=verify-full&sslrootcert=$authority"; fi
  pg_dump -w --create --no-subscriptions --lock-wait-timeout=5min "--dbname=postgresql://$url_hosts?$url_options"
)

# print_sql DATABASE. The signatures are those of the formats custom and tar.
print_sql() {
  case $INITIAL_DATA,${signature:-} in
    server,*) dump_server | WANTED='*' LC_ALL=C awk "$filter" ;;
    *,5047444d | *,746f632e) print_file | { pg_restore --create -f - && cat > /dev/null; } | WANTED=$1 LC_ALL=C awk "$filter" ;;
    *) print_file | WANTED=$1 LC_ALL=C awk "$filter" ;;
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
SQL
}
drop_importer() { query -d postgres -c "DROP ROLE IF EXISTS $importer"; }

# In the schemas that they have in the dump. No foreign statement has run yet that their scripts could call.
create_extensions() {
  declared=$(targets extension | DATABASE=$database awk -F '\t' '$1 == ENVIRON["DATABASE"] { print $2 }')
  if [ -z "$declared" ]; then return 0; fi
  dumped=$(print_sql "$source_database" 2> /dev/null | sed -n '/^CREATE TABLE /q; /^CREATE EXTENSION /p') || true
  in_database -v declared="$declared" -v dumped="$dumped" <<'SQL'
SELECT CASE WHEN schema <> 'pg_catalog' THEN format('CREATE SCHEMA IF NOT EXISTS %I AUTHORIZATION %I', schema, :'owner') END,
  format('CREATE EXTENSION IF NOT EXISTS %I SCHEMA %I CASCADE', name, schema)
FROM regexp_matches(:'dumped', '^CREATE EXTENSION IF NOT EXISTS (\S+) WITH SCHEMA (.+);$', 'gn') AS found,
  unnest(parse_ident(found[1]), parse_ident(found[2])) AS parsed (name, schema)
WHERE name = ANY (string_to_array(:'declared', chr(10))) \gexec
SQL
}

# change_extension_tables FORMAT. A dump has rows for some tables of extensions, such as spatial_ref_sys of PostGIS.
change_extension_tables() {
  in_database -v form="$1" <<'SQL'
SELECT format(:'form', CASE relkind WHEN 'S' THEN 'UPDATE' ELSE 'INSERT' END, pg_class.oid::regclass, :'owner')
FROM pg_extension JOIN pg_class ON pg_class.oid = ANY (extconfig) \gexec
SQL
}

# A policy needs its roles.
load_policies() {
  until errors=$(as_owner --single-transaction < "$POLICIES" 2>&1); do
    role=$(sed -n 's/.*ERROR:  role "\(.*\)" does not exist$/\1/p' <<< "$errors")
    if [ -z "$role" ]; then echo "$errors"; return 1; fi
    create_role "$role"
    echo "A policy names the role $role, which is created without a login."
  done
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
  importer_password=$(new_password)
  create_database
  create_extensions
  change_extension_tables 'GRANT %s ON %s TO %I'
  true > "$POLICIES"
  print_sql "$source_database" | as_owner
  load_policies
  warn_of_row_security
  as_owner <<< 'SET client_min_messages = error; ANALYZE;'
  change_extension_tables 'REVOKE %s ON %s FROM %I'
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
