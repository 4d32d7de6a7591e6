/** Goal: the dumps that people have, and a server without a superuser, end up as the owner's tables, or not at all. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Declared, FROM_SERVER, fromFile, importing, obstaclesIn } from './program';
import { Entries, loopbackAddress, Sandbox } from './sandbox';
import { Engine, InitialData } from '../../src';
import { snippet } from '../docs/manual';
import { authority } from '../engines/shared/authority';
import { installed } from '../engines/shared/servers';
import {
  BEGINS_AGAIN,
  CANNOT_SELECT,
  IMAGE_LACKS_EXTENSION,
  INITIAL_DATA_IGNORED,
  NEEDS_SUPERUSER,
  OBSTACLE_COUNT,
  pattern,
  PSQL_TOO_OLD,
  RESTORED_ALREADY,
  ROW_SECURITY_LOST,
  ROWS_HIDDEN,
  SETTING_LEFT_OUT,
  SOURCE_RELEASE,
  SOURCE_WITHOUT_TABLES,
  USER_OF_URL,
} from '../messages';

const [SOURCE, TARGET] = [loopbackAddress(), loopbackAddress()];
const PROGRAMS = join(installed('postgresql-with-maps'), 'programs/bin');
const sandbox = new Sandbox([PROGRAMS], '/', {
  PGUSER: 'postgres',
  PGPASSWORD: 'secret',
  PGCLIENTENCODING: 'UTF8',
});
const CERTIFICATE = authority(`IP:${SOURCE}`);
const SHOP: Declared = { shop: { user: 'app', extensions: ['cube', 'earthdistance', 'maps'] } };
const URL = `postgres://legacy:p%40ss%2Fw%3Frd%25@${SOURCE}/old-shop`;
const DUMP = `pg_dump -h ${SOURCE} old-shop`;

const ask = (host: string, database: string, sql: string): Promise<string> =>
  sandbox.run(`PGDATABASE=${database} psql -XAtq -v ON_ERROR_STOP=1 -h ${host} << 'END'\n${sql}\nEND`);

const startServer = (host: string, options = '', programs = PROGRAMS): Promise<void> =>
  sandbox.start(
    `PATH=${programs}:$PATH; initdb -D ${host} -U postgres -E UTF8 --no-sync --auth=scram-sha-256 --pwfile=<(echo secret)
    echo 'host all all all scram-sha-256' >> ${host}/pg_hba.conf; install -m 600 tls.* ${host}
    exec postgres -D ${host} -h ${host} -k '' -c fsync=off -c dynamic_shared_memory_type=mmap ${options}`,
    `pg_isready -h ${host}`,
  );

const runImport = (initialData: InitialData, declared = SHOP, entries: Entries = {}, variables = {}): Promise<string> =>
  sandbox.runJob(importing(Engine.postgresql({ version: '17' }), initialData, declared), 'restore', {
    entries,
    variables: { PGHOST: TARGET, ...variables },
  });

async function importOutput(command: string, declared = SHOP): Promise<string> {
  await sandbox.run(`mkdir -p backups; ${command} > backups/dump`);
  return runImport(fromFile('dump'), declared);
}

const CONTENT = `SELECT md5(string_agg(orders::text, '' ORDER BY id)) FROM orders;
  SELECT to_json(line) FROM "Audit".lines; TABLE total; SELECT lo_get(4711), two(), last_value FROM orders_id_seq;
  SELECT md5(prosrc), obj_description('orders'::regclass) FROM pg_proc WHERE proname = 'secret';
  SELECT indexdef FROM pg_indexes WHERE tablename = 'orders' ORDER BY 1; SELECT roles, qual FROM pg_policies;
  SELECT extname, extnamespace::regnamespace FROM pg_extension ORDER BY 1;
  TABLE projections; SELECT has_function_privilege('public', 'secret()', 'EXECUTE');`;

const OWNERS = `SELECT DISTINCT owner::regrole FROM (SELECT oid, relowner FROM pg_class UNION SELECT oid, proowner FROM pg_proc
  UNION SELECT oid, nspowner FROM pg_namespace UNION SELECT 16384, lomowner FROM pg_largeobject_metadata) AS o (id, owner)
  WHERE id >= 16384 AND NOT EXISTS (SELECT FROM pg_depend WHERE objid = id AND deptype IN ('e', 'i'))`;

const describeTarget = (): Promise<string> =>
  ask(
    TARGET,
    'postgres',
    `SELECT datname FROM pg_database WHERE oid >= 16384 AND datname !~ '^(postgres|template1)$' ORDER BY 1;
    SELECT 'login ' || rolname FROM pg_roles WHERE oid >= 16384 AND rolcanlogin;
    SELECT d FROM pg_database, shobj_description(oid, 'pg_database') AS d WHERE datname = 'postgres' AND d ~ '^restor'`,
  );

async function expectImported(log: string): Promise<void> {
  expect(log).toMatch(/^0: .*shop has 2 tables/s);
  expect(log).toMatch(pattern`${ROW_SECURITY_LOST} app\b[^\n]*\n  public\.orders\n`);
  expect(log).not.toMatch(/hunter2|p@ss|p%40ss/);
  expect(await ask(TARGET, 'shop', CONTENT)).toBe(await ask(SOURCE, 'old-shop', CONTENT));
  expect(await ask(TARGET, 'shop', `${OWNERS}; SELECT has_table_privilege('app', 'projections', 'INSERT')`)).toBe(
    'app\nf',
  );
  expect(await describeTarget()).toMatch(/^shop\nrestored from \S+$/);
}

beforeAll(async () => {
  for (const [name, text] of Object.entries(CERTIFICATE)) sandbox.write(name, text);
  await startServer(SOURCE, '-c ssl=on -c ssl_cert_file=tls.crt -c ssl_key_file=tls.key -c wal_level=logical');
  await startServer(TARGET);
  await ask(SOURCE, 'postgres', readFileSync(join(__dirname, 'postgresql-source.sql'), 'utf8'));
});
afterEach(() =>
  ask(
    TARGET,
    'postgres',
    `SELECT format('DROP DATABASE %I (FORCE)', datname) FROM pg_database WHERE datname !~ '^(postgres|template.)$' \\gexec
    SELECT format('DROP ROLE %I', rolname) FROM pg_roles WHERE oid >= 16384 \\gexec
    COMMENT ON DATABASE postgres IS NULL;`,
  ),
);
afterAll(() => sandbox.end());

test.each(['C.utf8', 'de-DE'])('the database gets the declared locale %s', async (locale) => {
  expect(await importOutput(DUMP, { shop: { ...SHOP.shop, locale } })).toMatch(/^0: /);
  const query = "SELECT coalesce(datlocale, datcollate) FROM pg_database WHERE datname = 'shop'";
  expect(await ask(TARGET, 'shop', query)).toBe(locale);
});

test.each([
  ['plain', DUMP],
  ['gzipped, with -C', `${DUMP} -C | gzip`],
  ['custom', `${DUMP} -Fc`],
  ['tar, gzipped', `${DUMP} -Ft | gzip`],
  ['with --clean and --inserts', `${DUMP} --clean --inserts --use-set-session-authorization`],
  ['from Windows', `{ printf '\\357\\273\\277'; ${DUMP} | sed 's/$/\\r/'; }`],
  ['pg_dumpall of one database', `pg_dumpall -h ${SOURCE} --clean --exclude-database=billing`],
])('a dump: %s', async (_, command) => expectImported(await importOutput(command)));

test('pg_dumpall of two databases needs both declared, or a choice', async () => {
  const refusal = await importOutput(`pg_dumpall -h ${SOURCE} | gzip`);
  expect(refusal).toMatch(/^1: .*import-databases-differ.* billing, old-shop, .* targets shop\./s);
  expect(await runImport(fromFile('dump', { databases: { shop: 'shop' } }))).toContain('import-databases-differ');
  expect(await describeTarget()).toBe('');
  const log = await runImport(fromFile('dump', { databases: { shop: 'old-shop' } }));
  await expectImported(log);
  expect(log).toContain(`${SETTING_LEFT_OUT} app.token`);
  expect(log).toContain('Left out: CREATE EVENT TRIGGER watching');
});

test('row-level security: the log names the tables that the owner sees whole, and both remedies hide rows', async () => {
  await ask(
    SOURCE,
    'postgres',
    `CREATE DATABASE tenants; \\connect tenants
    CREATE TABLE plain (); CREATE TABLE "Open" AS SELECT generate_series(1, 10) AS tenant; CREATE TABLE forced AS TABLE "Open";
    CREATE POLICY own ON "Open" USING (tenant = 3); ALTER TABLE "Open" ENABLE ROW LEVEL SECURITY;
    CREATE POLICY own ON forced USING (tenant = 3); ALTER TABLE forced ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY;`,
  );
  const log = await importOutput(`{ pg_dump -h ${SOURCE} tenants; dropdb -h ${SOURCE} tenants; }`, {
    shop: { user: 'app' },
  });
  expect(log).toMatch(/^0: /);
  expect(log.match(/(?<=^  )public\..*/gm)).toEqual(['public."Open"']);
  const rowsOf = (role: string) =>
    ask(TARGET, 'shop', `SET ROLE ${role}; SELECT count(*) FROM "Open"; SELECT count(*) FROM forced`);
  expect(await rowsOf('app')).toBe('10\n1');
  await ask(TARGET, 'shop', 'CREATE ROLE web; GRANT SELECT ON "Open", forced TO web');
  expect(await rowsOf('web')).toBe('1\n1');
  const statement = snippet('how-to/move-in-and-out', 'ALTER TABLE NAME');
  expect(log).toContain(statement);
  await ask(TARGET, 'shop', `SET ROLE app; ${statement.replace('NAME', 'public."Open"')}`);
  expect(await rowsOf('app')).toBe('1\n1');
});

test('row-level security: a database without it gets no warning', async () =>
  expect(await importOutput(`pg_dump -h ${SOURCE} billing`, { billing: {} })).toMatch(/^0: (?!.*Row-level)/s));

test('each database goes to its own owner', async () => {
  const declared = { 'old-shop': SHOP.shop, 'billing': {}, 'new': {} };
  expect(await importOutput(`pg_dumpall -h ${SOURCE}`, declared)).toMatch(/^0: /);
  expect(await ask(TARGET, 'billing', `TABLE invoices; ${OWNERS}`)).toBe('7\nbilling');
  expect(await ask(TARGET, 'old-shop', OWNERS)).toBe('app');
});

test.each([
  ['it is truncated', `${DUMP} > whole; head -n -60 whole`],
  ['it is truncated', `${DUMP} | gzip > whole; head -c -4 whole`],
  ['it is truncated', `${DUMP} -Fc > whole; head -c $(($(wc -c < whole) / 2)) whole`],
  ['it is truncated', `pg_dumpall -h ${SOURCE} > whole; sed '/dump complete/q' whole`],
  ['it is truncated or damaged, or is no dump', 'echo "CREATE TABLE a ();"'],
  ['it is in UTF-16', `${DUMP} | iconv -f UTF-8 -t UTF-16`],
  ['it is compressed, and not with gzip', `${DUMP} | zstd`],
  ['it is empty', 'true'],
  ['it has no tables', `pg_dumpall -h ${SOURCE} --globals-only`],
])('a file is refused because %s: %s', async (reason, command) => {
  expect(await importOutput(command)).toMatch(new RegExp(`^1: .*import-file-unusable.*because ${reason}`, 's'));
  expect(await describeTarget()).toBe('');
});

test('an obstacle leaves the database empty, and succeeds with the advised extension', async () => {
  const log = await importOutput(DUMP, { shop: { user: 'app' } });
  expect(log).toMatch(
    pattern`^1: .*earthdistance, ${NEEDS_SUPERUSER}.*import-obstacles.*${OBSTACLE_COUNT} 1: .*public.orders`,
  );
  expect(await describeTarget()).toBe('');
  await expectImported(await runImport(fromFile('dump')));
});

test.each([
  ['backslash commands are restricted', '\\! touch /tmp/escaped'],
  ['backslash commands are restricted', '\\unrestrict key\nSELECT 1 \\g | touch /tmp/escaped'],
  ['permission denied to COPY', "COPY (SELECT 1) TO PROGRAM 'touch /tmp/escaped';"],
  ['permission denied to set role', 'SET ROLE postgres;'],
  ['permission denied to alter role', 'RESET ROLE; alter role app SUPERUSER;'],
])('a dump has only the privileges of the owner: %s', async (error, statement) => {
  sandbox.write('statement', `${statement}\n`);
  expect(await importOutput(`${DUMP} | cat - statement`)).toMatch(
    new RegExp(`^1: .*import-(failed|obstacles).*${error}`, 's'),
  );
  await sandbox.run('test ! -e escaped');
  expect(await describeTarget()).toBe('');
});

test('during an import no client gets in, and an interrupted one begins again', async () => {
  await ask(TARGET, 'postgres', "CREATE ROLE app LOGIN PASSWORD 'earlier'");
  const interrupted = importOutput(`{ ${DUMP}; echo 'SELECT pg_sleep(600);'; }`);
  const sleepers = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
  while ((await ask(TARGET, 'postgres', sleepers)) === '0') await sandbox.run('sleep 0.5');
  const logIn = `PGPASSWORD=earlier psql -XAt -h ${TARGET} -U app shop -c 'SELECT count(*) FROM orders'`;
  await expect(sandbox.run(logIn)).rejects.toThrow('not permitted to log in');
  sandbox.killLatest();
  await interrupted;
  expect(await importOutput(DUMP)).toMatch(pattern`^0: .*${BEGINS_AGAIN}`);
  expect(await sandbox.run(logIn)).toBe('1000');
});

test.each([
  ['with escapes', URL],
  [
    'as people save it',
    Buffer.from(`\ufeff"postgresql://legacy:p@ss/w?rd%@${SOURCE}:5432/old-shop?sslmode=require"\r\n`, 'utf16le'),
  ],
])('a server, by a URL %s', async (_, url) => {
  const dumpOfSource = () => sandbox.run(`pg_dumpall -h ${SOURCE} --restrict-key=a | md5sum`);
  const before = await dumpOfSource();
  await expectImported(await runImport(FROM_SERVER, SHOP, { old: { url } }));
  expect(await dumpOfSource()).toBe(before);
});

test('a server is verified against the named CA, whatever the URL says', async () => {
  const source = InitialData.fromServer({ urlSecretName: 'old', urlSecretKey: 'uri', caConfigMapName: 'ca' });
  const old = { uri: `${URL}?sslmode=disable` };
  expect(await runImport(source, SHOP, { old, ca: authority('DNS:other') })).toContain('certificate verify failed');
  await expectImported(await runImport(source, SHOP, { old, ca: CERTIFICATE }));
});

test('a certificate without the host name needs verify-ca in the URL, which still verifies the CA', async () => {
  const source = InitialData.fromServer({ urlSecretName: 'old', caConfigMapName: 'ca' });
  const url = `${URL.replace(SOURCE, 'other.test')}?hostaddr=${SOURCE}`;
  expect(await runImport(source, SHOP, { old: { url }, ca: CERTIFICATE })).toContain('does not match host name');
  const old = { url: `${url}&sslmode=verify-ca` };
  expect(await runImport(source, SHOP, { old, ca: authority('DNS:other') })).toContain('certificate verify failed');
  await expectImported(await runImport(source, SHOP, { old, ca: CERTIFICATE }));
});

test.each([
  [/entry-missing.*urlSecretName.* entry url /, ''],
  [/import-url-unusable/, `jdbc:${URL}`],
  [/import-url-unusable/, 'mysql://legacy:hunter2@host/shop'],
  [/import-url-unusable/, 'postgres://legacy:hunter2'],
  [/import-failed.*password authentication failed/s, `postgres://legacy:hunter2@${SOURCE}/old-shop`],
  [/import-failed.*no password supplied/s, `postgres://postgres@${SOURCE}/old-shop`],
  [pattern`import-failed.*postgres ${SOURCE_WITHOUT_TABLES}`, URL.replace('old-shop', 'postgres')],
])('%s for the URL %s', async (refusal, url) => {
  const log = await runImport(FROM_SERVER, SHOP, { old: { url } });
  expect(log).toMatch(refusal);
  expect(log).toMatch(/^1: (?!.*hunter2)/s);
  expect(await describeTarget()).toBe('');
});

test('a later run needs no source, and changes nothing', async () => {
  await expectImported(await runImport(FROM_SERVER, SHOP, { old: { url: URL } }));
  await ask(TARGET, 'shop', 'DELETE FROM orders WHERE id > 5');
  expect(await runImport(FROM_SERVER)).toMatch(pattern`^0: .*${RESTORED_ALREADY}`);
  expect(await runImport(fromFile('gone'))).toMatch(pattern`^0: .*${RESTORED_ALREADY}`);
  await ask(TARGET, 'postgres', 'COMMENT ON DATABASE postgres IS NULL');
  expect(await importOutput(DUMP)).toMatch(pattern`^0: .*db ${INITIAL_DATA_IGNORED}`);
  expect(await ask(TARGET, 'shop', 'SELECT count(*) FROM orders')).toBe('5');
});

describe('PostgreSQL 14 of a provider', () => {
  const PROVIDER = loopbackAddress();
  const OLD_PROGRAMS = join(installed('postgresql-of-provider'), 'programs/bin');
  const OLD_DUMP = `${OLD_PROGRAMS}/pg_dump -h ${PROVIDER} hosted`;
  const ENTRIES = { old: { url: `postgres://legacy:secret@${PROVIDER}/hosted` } };
  const PLAIN = { shop: { user: 'app' } };
  const excludeSchemas = ['Their Own'];
  const OF_SCHEMA = [
    'CREATE FUNCTION "Their Own".fast: permission denied for language internal',
    'CREATE TABLE "Their Own".runs: schema "jobs" does not exist',
    'CREATE VIEW "Their Own".slow: relation "public.pg_stat_statements" does not exist',
  ];

  async function expectMoved(log: string): Promise<void> {
    expect(log).toMatch(/^0: (?!.*hunter2).*shop has 1 tables/s);
    expect(log.match(/(?<=^Left out: )[^,\n]*/gm)!.sort()).toEqual([
      expect.stringMatching(/^CREATE SERVER "?reports/),
      expect.stringMatching(/^CREATE USER MAPPING FOR "?legacy/),
      'the extension pg_stat_statements',
      'the extension postgres_fdw',
      'the extension provider',
      'the rows of jobs.job',
      'the schemas Their Own',
      'the setting default_transaction_read_only',
      'the setting log_statement',
    ]);
    const next = `SET ROLE app; INSERT INTO "user" DEFAULT VALUES RETURNING id; SELECT name FROM "user" WHERE name = 'ADA';
      TABLE share; SHOW timezone; SELECT roles FROM pg_policies`;
    expect(await ask(TARGET, 'shop', next)).toBe('3\nAda\n50\nEurope/Zurich\n{web}');
  }

  beforeAll(async () => {
    await startServer(PROVIDER, '', OLD_PROGRAMS);
    await ask(PROVIDER, 'postgres', readFileSync(join(__dirname, 'postgresql-provider.sql'), 'utf8'));
  });

  test('a server: all obstacles are named at once, and the advice removes them', async () => {
    const log = await runImport(FROM_SERVER, { shop: { extensions: ['provider'] } }, ENTRIES, { STORAGE: '1' });
    expect(obstaclesIn(log)).toEqual([
      expect.stringContaining(`provider ${IMAGE_LACKS_EXTENSION}`),
      ...OF_SCHEMA,
      `"Their Own".secrets: ${USER_OF_URL} ${CANNOT_SELECT}`,
      `"Their Own".tenants: ${USER_OF_URL} ${ROWS_HIDDEN}`,
    ]);
    expect(log).toMatch(
      pattern`^1: (?!.*Importing).*WARNING: hosted has \d+ MiB.*import-obstacles.*${OBSTACLE_COUNT} 6`,
    );
    expect(await describeTarget()).toBe('');
    await expectMoved(
      await runImport(InitialData.fromServer({ urlSecretName: 'old', excludeSchemas }), PLAIN, ENTRIES),
    );
  });

  test.each(['-Fc', '-C --quote-all-identifiers --inserts'])('a dump with %s', async (options) => {
    const unquoted = (lines: string[]) => lines.map((line) => line.replaceAll('"', ''));
    expect(unquoted(obstaclesIn(await importOutput(`${OLD_DUMP} ${options}`, PLAIN)))).toEqual(unquoted(OF_SCHEMA));
    await expectMoved(await runImport(fromFile('dump', { excludeSchemas }), PLAIN));
  });

  test('its programs are too old for an import, and for a later source', async () => {
    const log = await runImport(FROM_SERVER, SHOP, { old: { url: URL } }, { PATH: `${OLD_PROGRAMS}:/usr/bin` });
    expect(obstaclesIn(log)).toEqual([
      expect.stringMatching(pattern`14\.5 ${PSQL_TOO_OLD}.*image: 'postgres:17'`),
      expect.stringMatching(pattern`${SOURCE_RELEASE} 17\b.*pg_dump 14\b`),
    ]);
  });
});
