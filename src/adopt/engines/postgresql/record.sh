#include connect-old.sh
#include facts.sh

# record NAME writes the facts that pg_dumpall leaves out. That program takes the schema public of the new server for
# that of the old one, but from release 15 on, only the owner of a database may create tables there.
record() {
  ask -d template1 -c "SELECT format('%s = %L', name, setting)
    FROM pg_settings WHERE name IN ($initdb_settings)" > "$1.conf"
  ask -d postgres -c "SELECT unnest(ARRAY['--encoding=' || pg_encoding_to_char(encoding),
    '--lc-collate=' || datcollate, '--lc-ctype=' || datctype])
    FROM pg_database WHERE datname = 'postgres'" > "$1.initdb"
  in_each -c "SELECT format('SELECT %L WHERE current_database() = %L \\gexec', statement, current_database()) FROM (
    SELECT 1, format('ALTER SCHEMA public OWNER TO %s', nspowner::regrole) FROM pg_namespace WHERE nspname = 'public'
    UNION SELECT 2, 'REVOKE ALL ON SCHEMA public FROM PUBLIC, postgres'
    UNION SELECT 3, format('GRANT %s ON SCHEMA public TO %s', privilege_type,
      CASE grantee WHEN 0 THEN 'PUBLIC' ELSE grantee::regrole::text END)
      FROM pg_namespace, aclexplode(coalesce(nspacl, acldefault('n', nspowner))) WHERE nspname = 'public'
    UNION SELECT 4, 'DROP SCHEMA public' WHERE to_regnamespace('public') IS NULL
    ) AS statements (place, statement) ORDER BY place" > "$1.public"
  describe > "$1.facts"
}
