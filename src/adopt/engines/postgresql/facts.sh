#include in-each.sh

# initdb writes these into postgresql.conf. Bitnami's image has another file, mostly with the built-in defaults.
initdb_settings="'DateStyle', 'TimeZone', 'default_text_search_config', 'lc_monetary', 'lc_numeric', 'lc_time',
  'log_timezone'"
own="!~ '^(pg_|information_schema$)'"

# Prints the settings and privileges. MAINTAIN is new in release 17, and the objects of an extension change with its
# version, so both are left out.
describe() {
  ask -d template1 -c "SELECT 'setting', name, setting FROM pg_settings WHERE name IN ($initdb_settings)" \
    -c "SELECT 'alter system', name, setting FROM pg_file_settings WHERE sourcefile LIKE '%.auto.conf'" \
    -c "SELECT 'alter', setrole::regrole, datname, unnest(setconfig)
      FROM pg_db_role_setting LEFT JOIN pg_database d ON d.oid = setdatabase" \
    -c "SELECT 'role', rolname, rolsuper, rolinherit, rolcreaterole, rolcreatedb, rolcanlogin,
      rolreplication, rolbypassrls, rolconnlimit FROM pg_roles WHERE rolname $own" \
    -c "SELECT DISTINCT 'member', member::regrole, roleid::regrole, admin_option
      FROM pg_auth_members WHERE member::regrole::text $own" \
    -c "SELECT DISTINCT 'database', datname, encoding, datcollate, datctype, grantee::regrole, privilege_type
      FROM pg_database, aclexplode(coalesce(datacl, acldefault('d', datdba))) WHERE NOT datistemplate" || exit 1
  in_each -c "SELECT DISTINCT 'schema', current_database(), nspname, grantee::regrole, privilege_type
      FROM pg_namespace, aclexplode(coalesce(nspacl, acldefault('n', nspowner))) WHERE nspname $own" \
    -c "SELECT DISTINCT 'table', current_database(), nspname, relname, grantee::regrole, privilege_type
      FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace,
      aclexplode(coalesce(relacl, acldefault('r', relowner)))
      WHERE nspname $own AND relkind IN ('r', 'p', 'v', 'm', 'f') AND privilege_type <> 'MAINTAIN'
      AND NOT EXISTS (SELECT FROM pg_depend WHERE classid = 'pg_class'::regclass AND objid = c.oid AND deptype = 'e')"
}

# Prints the exact number of rows of each table.
count_rows() {
  in_each -c "SELECT format('%s %s %s', current_database(), name,
    (xpath('//n/text()', query_to_xml('SELECT count(*) AS n FROM ONLY ' || name, false, true, '')))[1])
    FROM (SELECT format('%I.%I', schemaname, tablename) AS name
      FROM pg_tables WHERE schemaname $own) AS tables ORDER BY name COLLATE \"C\""
}
