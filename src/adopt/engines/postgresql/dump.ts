/** The scripts that take the data of Bitnami's PostgreSQL to the official image as a dump, and back. */
import { BLOCK, FAIL, IN_EACH, mark, oldConnection, type OldServer } from './steps';
import { shellWord } from '../../../advice/kubectl';

/** initdb writes these into postgresql.conf. Bitnami's image has another file, mostly with the built-in defaults. */
const OF_INITDB = [
  'DateStyle',
  'TimeZone',
  'default_text_search_config',
  'lc_monetary',
  'lc_numeric',
  'lc_time',
  'log_timezone',
]
  .map((name) => `'${name}'`)
  .join(', ');

/**
 * `describe` prints the settings and the rights, and `count_rows` the exact number of rows of each table. MAINTAIN is
 * new in release 17, and the objects of an extension change with its version.
 */
const FACTS = String.raw`${IN_EACH}
own="!~ '^(pg_|information_schema$)'"
describe() {
  ask -d template1 -c "SELECT 'setting', name, setting FROM pg_settings WHERE name IN (${OF_INITDB})" \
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
count_rows() {
  in_each -c "SELECT format('%s %s %s', current_database(), name,
    (xpath('//n/text()', query_to_xml('SELECT count(*) AS n FROM ONLY ' || name, false, true, '')))[1])
    FROM (SELECT format('%I.%I', schemaname, tablename) AS name
      FROM pg_tables WHERE schemaname $own) AS tables ORDER BY name COLLATE \"C\""
}`;

/**
 * `record NAME` writes what pg_dumpall leaves out. It takes the schema public of the new server for that of the old
 * one, but from release 15 on, only the owner of a database may create tables there.
 */
const record = (old: OldServer): string => String.raw`${oldConnection(old)}
${FACTS}
record() {
  ask -d template1 -c "SELECT format('%s = %L', name, setting)
    FROM pg_settings WHERE name IN (${OF_INITDB})" > "$1.conf"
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
umask 077
cd ${shellWord(old.volume)}`;

/** Dumps all but the rows onto the claim, while clients go on. */
export const describeScript = (old: OldServer): string => `${record(old)}
pg_dumpall -w --schema-only -f trial.sql < /dev/null
record trial
`;

/** Shuts out all clients until the container ends, then dumps the databases and counts their rows onto the claim. */
export const dumpScript = (old: OldServer): string => String.raw`[ -d ${shellWord(old.data)} ] || exit 0
${record(old)}
rm -f dump.rows trial.sql trial.conf trial.initdb trial.public trial.facts
echo 'host all postgres 127.0.0.1/32 md5' > "$(ask -d postgres -c 'SHOW hba_file')"
ask -d postgres -c 'SELECT pg_reload_conf()' -c 'SELECT pg_sleep(1)' > /dev/null
others="FROM pg_stat_activity WHERE client_port IS NOT NULL AND pid <> pg_backend_pid()"
while true; do
  count=$(ask -d postgres -c "SELECT count(pg_terminate_backend(pid)) $others")
  if [ "$count" = 0 ]; then break; fi
  sleep 1
done
pg_dumpall -w -f dump.sql < /dev/null
record dump
count_rows > dump.rows.new
sync
mv dump.rows.new dump.rows
`;

/** `restore FOLDER NAME OLD_FOLDER` leaves a server running. It fails if settings or rights differ. */
const restore = (user: number): string => String.raw`user=${user}
as_server() { setpriv --reuid "$user" --regid "$user" --clear-groups "$@"; }
ask() { psql -X -A -t -q -w -v ON_ERROR_STOP=1 -U postgres -h /tmp "$@" < /dev/null; }
${FACTS}
restore() {
  [ -s "$2.sql" ] || fail "There is no $2.sql. $remedy"
  install -d -m 700 -o ${user} -g ${user} "$1"
  as_server initdb -D "$1" -U postgres --auth=trust --data-checksums $(cat "$2.initdb") > /dev/null
  cat "$2.conf" >> "$1/postgresql.conf"
  if [ -e "$3/postgresql.auto.conf" ]; then cat "$3/postgresql.auto.conf" > "$1/postgresql.auto.conf"; fi
  as_server pg_ctl start -D "$1" -w -s -l /tmp/log -o '-c listen_addresses= -c unix_socket_directories=/tmp' \
    -o '-c port=5432 -c synchronous_standby_names= -c archive_mode=off -c ssl=off' ||
    { cat /tmp/log >&2; fail "The new server does not start with the settings of ALTER SYSTEM. $remedy"; }
  sed '0,/^CREATE ROLE postgres;$/{//d}' "$2.sql" |
    psql -X -q -v ON_ERROR_STOP=1 -U postgres -h /tmp -d postgres > /dev/null ||
    fail "The new server cannot restore the dump. $remedy"
  in_each -f "$2.public" > /dev/null
  describe > /tmp/facts
  LC_ALL=C sort "$2.facts" > /tmp/recorded
  LC_ALL=C sort /tmp/facts | diff /tmp/recorded - || fail "The settings or rights above differ. $remedy"
}
cd /tmp`;

/** Restores the schema into a folder of the pod. */
export const trialRestoreScript = (user: number): string => `${restore(user)}
remedy='Correct that in the old database, and type the last step and this one again.'
restore /tmp/trial /volume/trial "$DATA"
as_server pg_ctl stop -D /tmp/trial -w -s -m immediate
echo "The new server restores the schema, with $(wc -l < /tmp/facts) settings and rights as they are."`;

/** The old folder is only put aside, for the rollback. The new one gets its name when the rows are counted. */
export const restoreScript = (folder: string, user: number): string => String.raw`${FAIL}
new=/volume/${folder} remedy='Roll back.'
[ -s "$new/PG_VERSION" ] && [ ! -d "$DATA" ] && { echo 'The dump is restored already.'; exit 0; }
[ -e /volume/dump.rows ] || fail "There is no complete dump. $remedy"
[ ! -e "$new" ] || fail "Both $DATA and $new exist. Nothing was changed."
if [ -d "$DATA" ]; then mkdir -p /volume/before-adopt; mv -T "$DATA" /volume/before-adopt/data; fi
${BLOCK}
rm -rf "$new.new"
install -d -m 700 -o ${user} -g ${user} "$(dirname "$new")/"
chmod 755 /volume
${restore(user)}
restore "$new.new" /volume/dump /volume/before-adopt/data
count_rows > /tmp/rows
diff /volume/dump.rows /tmp/rows || fail "The tables above have other numbers of rows. $remedy"
vacuumdb -q --all --analyze-only -U postgres -h /tmp
as_server pg_ctl stop -D "$new.new" -w -s -t 3600
${mark('"$new.new"')}
mv "$new.new" "$new"
echo "Each of $(wc -l < /tmp/rows) tables has as many rows as before, and the settings and rights are the same."`;

/**
 * Keeps the new folder, because it has the writes that the old one lacks. While the old one is in its place, a folder
 * with the new name is not that of this database.
 */
export const unrestoreScript = (folder: string, owner: string): string => String.raw`${FAIL}
new=/volume/${folder}
rm -f /volume/dump.rows
if [ ! -d "$DATA" ]; then
  [ -d /volume/before-adopt/data ] || fail "There is no database in $DATA or before-adopt. Nothing was changed."
  if [ -e "$new" ]; then mv "$new" "$(mktemp -d /volume/given-up-XXXXXX)/data"; fi
  rm -f "$DATA"
  mv -T /volume/before-adopt/data "$DATA"
fi
chown -R ${owner} "$DATA"
chown ${owner} /volume`;
