/** Goal: the privileges of a role change only with its declaration. The synthesized SQL runs on a server of this machine. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { chmodSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Size, Testing } from 'cdk8s';
import * as present from '../../../src';
import { releasedLibrary } from '../../disasters/released-library';
import { installed } from '../shared/servers';
import { ACCESS_WAITS } from '../../messages';

const { READ_ONLY, READ_WRITE, OWNER } = present.Access;
const LIBRARIES = { present, '1.2.0': releasedLibrary('1.2.0'), '1.3.0': releasedLibrary('1.3.0') };
const NOBODY = 65534;
const folder = mkdtempSync(join(tmpdir(), 'grants-'));
const env = {
  PATH: `${join(installed('postgresql-on-host'), 'programs/bin')}:${process.env.PATH}`,
  PGDATA: join(folder, 'data'),
  PGHOST: folder,
  PGUSER: 'postgres',
};

interface Program {
  readonly roles?: { readonly [name: string]: present.Access | undefined };
  readonly user?: string;
  readonly passwordVersion?: number;
  readonly library?: typeof present;
}

function asServer(command: string): void {
  const user = process.getuid!() === 0 ? { uid: NOBODY, gid: NOBODY } : {};
  execFileSync('sh', ['-ec', command], { env, cwd: folder, ...user });
}

function sql(input: string, database = 'shop'): string {
  const args = ['-XAtq', '-v', 'ON_ERROR_STOP=1', database];
  return execFileSync('psql', args, { env, input, encoding: 'utf8', stdio: 'pipe' }).trim();
}

/** Runs the files as accounts.sh does, and returns their errors. */
function tryApply({ roles, user, passwordVersion, library = present }: Program): string {
  const chart = Testing.chart();
  const shop = new library.StatefulDatabase(chart, 'db', {
    engine: library.Engine.postgresql({ version: '17' }),
    replicas: 1,
    storage: Size.gibibytes(1),
    credentials: library.Credentials.generated(),
  }).addDatabase('shop', { user });
  for (const [name, access] of Object.entries({ bi: READ_ONLY, clerk: READ_WRITE, admin: OWNER, ...roles })) {
    if (access) shop.addRole(name, { access, passwordVersion });
  }
  const { data } = Testing.synth(chart).find((object) => object.data?.declared);
  writeFileSync(join(folder, 'declared'), data.declared);
  const run = (file: string, database: string): string =>
    spawnSync('psql', ['-XAtq', database], {
      env: { ...env, PGOPTIONS: '-c search_path=pg_catalog -c client_min_messages=warning' },
      input: data[file].replaceAll('/accounts/', `${folder}/`),
      encoding: 'utf8',
    }).stderr;
  return run('roles.sql', 'postgres') + run('grants.sql', 'shop');
}

const apply = (program: Program = {}): void => expect(tryApply(program)).toBe('');

function begin(program: Program = {}): void {
  apply(program);
  sql(`REVOKE CONNECT ON DATABASE shop FROM PUBLIC; GRANT CONNECT ON DATABASE shop TO bi, clerk;
    SET ROLE shop; CREATE SCHEMA hr; CREATE TABLE cards (id serial); CREATE TABLE items (id serial)`);
}

/** The tables on which a role has a privilege. */
const tables = (role: string, privilege = 'SELECT'): string =>
  sql(`SELECT string_agg(relname, ' ' ORDER BY relname) FROM pg_stat_user_tables
    WHERE has_table_privilege($$${role}$$, relid, '${privilege}')`);

beforeAll(() => {
  chmodSync(folder, 0o777);
  asServer(`initdb -N -U postgres -A trust -E UTF8; pg_ctl start -l log -o "-F -h '' -k ${folder}"`);
});
afterEach(() => {
  const drop = "SELECT format('DROP ROLE %I', rolname) FROM pg_roles WHERE oid >= 16384 \\gexec";
  sql(`DROP DATABASE shop (FORCE); ${drop}`, 'postgres');
});
afterAll(() => {
  asServer('pg_ctl stop -m immediate');
  rmSync(folder, { recursive: true });
});

describe.each(Object.entries(LIBRARIES))('after the release %s has granted', (_, library) => {
  test.each([
    ['REVOKE ALL ON cards FROM bi', "has_table_privilege('bi_v2', 'cards', 'SELECT')"],
    ['REVOKE ALL ON cards_id_seq FROM clerk', "has_sequence_privilege('clerk', 'cards_id_seq', 'USAGE')"],
    ['REVOKE USAGE ON SCHEMA hr FROM bi', "has_schema_privilege('bi', 'hr', 'USAGE')"],
    ['REVOKE CONNECT ON DATABASE shop FROM bi', "has_database_privilege('bi', 'shop', 'CONNECT')"],
    ['REVOKE shop FROM admin', "has_table_privilege('admin', 'cards', 'SELECT')"],
    ['REVOKE bi FROM bi_v2', "pg_has_role('bi_v2', 'bi', 'MEMBER')"],
    ['DROP OWNED BY bi', "has_table_privilege('bi', 'cards', 'SELECT')"],
    ['GRANT INSERT ON items TO bi', "NOT has_table_privilege('bi', 'items', 'INSERT')"],
    [
      'ALTER DEFAULT PRIVILEGES FOR ROLE shop REVOKE ALL ON TABLES FROM clerk',
      "EXISTS (SELECT FROM pg_default_acl WHERE defaclobjtype = 'r' AND defaclacl::text ~ 'clerk')",
    ],
  ])('%s outlasts another role, a rotation and another owner', (statement, isAsDeclared) => {
    begin({ library, passwordVersion: 2 });
    expect(sql(`SELECT ${isAsDeclared}; ${statement}; SELECT ${isAsDeclared}`)).toBe('t\nf');
    apply({ passwordVersion: 2, roles: { other: READ_ONLY } });
    expect([sql(`SELECT ${isAsDeclared}`), tables('other')]).toEqual(['f', 'cards items']);
    apply({ passwordVersion: 3, user: 'keeper' });
    expect(sql(`SELECT ${isAsDeclared}`)).toBe('f');
  });

  test('a higher access is granted in full, and a lower one only revokes', () => {
    begin({ library });
    sql('REVOKE ALL ON cards FROM bi, clerk');
    apply({ roles: { bi: READ_WRITE, clerk: READ_ONLY, admin: READ_ONLY } });
    sql('SET ROLE shop; CREATE TABLE later ()');
    expect(['bi', 'clerk', 'admin'].map((role) => [tables(role), tables(role, 'INSERT')])).toEqual([
      ['cards items later', 'cards items later'],
      ['items later', ''],
      ['cards items later', ''],
    ]);
  });
});

test('roles get the later tables of a new owner, and the former one can become a reader', () => {
  const user = 'it\'s "one" of %s';
  begin();
  apply({ user, roles: { shop: READ_ONLY } });
  sql(`SET ROLE $$${user}$$; CREATE TABLE later ()`);
  const granted = [tables('bi'), tables('clerk', 'INSERT'), tables('admin', 'TRUNCATE'), tables('shop')];
  expect(granted).toEqual(Array(4).fill('cards items later'));
  expect(tables('shop', 'INSERT')).toBe('');
});

test('roles get the tables that are handed to the owner with the database', () => {
  begin();
  sql(`REVOKE ALL ON cards FROM bi; CREATE ROLE migrator; ALTER DATABASE shop OWNER TO migrator;
    ALTER DATABASE shop SET cdk8s_stateful.owner = 'migrator'; SET ROLE migrator; CREATE TABLE notes ()`);
  apply();
  expect([tables('bi'), tables('bi', 'INSERT')]).toEqual(['items notes', '']);
});

test.each<[string, () => unknown]>([
  ['is declared again', () => apply({ roles: { bi: undefined } })],
  ['was dropped', () => sql('DROP OWNED BY bi; DROP ROLE bi')],
  ['was made by hand', () => sql('DROP OWNED BY bi; DROP ROLE bi; CREATE ROLE bi')],
  ['has lost its record', () => sql('ALTER ROLE bi IN DATABASE shop RESET cdk8s_stateful.access')],
])('a role that %s gets all of its access', (_, act) => {
  begin();
  sql('REVOKE ALL ON cards FROM bi');
  act();
  apply();
  expect(tables('bi')).toBe('cards items');
});

test('a role that resets its own settings gets nothing back', () => {
  begin();
  sql('REVOKE ALL ON cards FROM bi; SET SESSION AUTHORIZATION bi; ALTER ROLE bi IN DATABASE shop RESET ALL');
  apply();
  expect(tables('bi')).toBe('items');
});

test.each([
  [READ_WRITE, 'cards items later'],
  [READ_ONLY, ''],
])('after an interrupted change to read-write, the next run leads to %s', (access, writable) => {
  begin();
  sql(`CREATE FUNCTION stop() RETURNS event_trigger LANGUAGE plpgsql
      AS 'BEGIN PERFORM pg_terminate_backend(pg_backend_pid()); END';
    CREATE EVENT TRIGGER stop ON ddl_command_end WHEN TAG IN ('GRANT') EXECUTE FUNCTION stop()`);
  expect(tryApply({ roles: { bi: READ_WRITE } })).toContain('terminating connection');
  sql('DROP EVENT TRIGGER stop; SET ROLE shop; CREATE TABLE later ()');
  apply({ roles: { bi: access } });
  expect(tables('bi', 'INSERT')).toBe(writable);
});

test('a new role gets the table of a migration that is under way', async () => {
  begin();
  const migration = spawn('psql', ['-XAtq', 'shop'], { env });
  migration.stdin.write('SET ROLE shop; BEGIN; CREATE TABLE later (); SELECT 1;\n');
  await once(migration.stdout, 'data');
  const errors = tryApply({ roles: { other: READ_ONLY } });
  migration.stdin.end('COMMIT;\n');
  await once(migration, 'exit');
  expect(errors).toContain(ACCESS_WAITS);
  apply({ roles: { other: READ_ONLY } });
  expect(tables('other')).toBe('cards items later');
});
