/** Rare situations, each with a database of its own. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Size } from 'cdk8s';
import { ask, CREDENTIALS } from './sql';
import { POSTGRESQL } from './target';
import { ONE_SERVER, STANDALONE, TWO_SERVERS } from './variants';
import { untilAnswer, untilLogged } from './waits';
import * as kplus from '../../../src/constructs/kplus';
import { awaitJob } from '../../drill/jobs';
import { Fixture, FixtureProps } from '../../fixture/fixture';
import { ownSecrets, ENCRYPTED } from '../../fixture/program';
import { Cluster } from '../../nodes/cluster';
import { Image } from '../../nodes/image';
import { recordingArguments } from '../shared/arguments';
import { backupsIn } from '../shared/drill';
import { backedUp, fromFile } from '../shared/synthesized';
import { INIT_FILES_IGNORED, pattern } from '../../messages';

let database: Fixture;
let cluster: Cluster;
afterEach(() => database?.end());

/** @param change of the servers' image */
function create(props: FixtureProps, change = (image: Image) => image): Fixture {
  const imageOf = (name: string) =>
    name.startsWith('postgres:') ? change(POSTGRESQL.imageOf(name)) : POSTGRESQL.imageOf(name);
  database = new Fixture({ ...POSTGRESQL, imageOf }, props);
  cluster = database.cluster;
  return database;
}

const sql = (statement: string) => ask(cluster, database.pods[0], statement, 'shop');

test.each([
  ['with', TWO_SERVERS],
  ['without', STANDALONE],
])('%s failover, the settings follow the limits, and 40 busy clients crash and restart nothing', async (_, edit) => {
  const resources = { cpu: { limit: kplus.Cpu.millis(250) }, memory: { limit: Size.gibibytes(1) } };
  await create(edit).start({ props: { resources } });
  expect(await sql('SHOW shared_buffers; SHOW effective_cache_size')).toBe('256MB\n768MB');
  const { runs } = database;
  const query = 'SELECT count(*) FROM generate_series(1, 30000) AS n WHERE md5(n::text) > $$8$$';
  // A crash of any backend would end all sessions.
  const result = await database.asApplication(`echo '${query}' | pgbench -n -c 40 -T 75 -f -`, 240);
  expect(result).toMatchObject({ status: 0, stderr: '', stdout: expect.stringContaining('failed transactions: 0') });
  expect(database.runs).toEqual(runs);
  const events = cluster.kubectl(['get', 'events', '--field-selector=reason=Unhealthy,involvedObject.name=shop-0']);
  expect(events).not.toMatch(/(Liveness|Readiness).*timed out/);
});

test('parallel maintenance gets the shared memory that it needs', async () => {
  const parameters = { maintenance_work_mem: '256MB', min_parallel_index_scan_size: '0' };
  const resources = { memory: { limit: Size.gibibytes(1) } };
  // From 17 on, vacuum needs much less.
  await create(ONE_SERVER).start({ options: { version: '15', parameters }, props: { resources } });
  await sql(`CREATE TABLE t AS SELECT i, i AS j FROM generate_series(1, 2000000) i;
    CREATE INDEX ON t (i); CREATE INDEX ON t (j); DELETE FROM t WHERE i % 2 = 0`);
  await sql('VACUUM (PARALLEL 2) t');
});

test('the write-ahead log stays small on a small claim', async () => {
  await create(ONE_SERVER).start({ props: { storage: Size.mebibytes(400) } });
  for (let round = 0; round < 8; round++) {
    await sql('CREATE TABLE t AS SELECT repeat(md5(i::text), 50) FROM generate_series(1, 40000) i; DROP TABLE t');
  }
  expect(Number(await sql('CHECKPOINT; SELECT sum(size) / 2 ^ 20 FROM pg_ls_waldir()'))).toBeLessThan(200);
});

test('files for the entry point of the image are reported, because they would not be run', async () => {
  create(ONE_SERVER, (image) => ({ ...image, build: `${image.build}; touch /docker-entrypoint-initdb.d/tables.sql` }));
  database.apply();
  await untilLogged(database, 'shop-0', 'prepare', pattern`${INIT_FILES_IGNORED}`);
});

test('a standalone server starts and makes backups with the tools of the Alpine image', async () => {
  create(STANDALONE, (image) => ({
    ...image,
    packages: [...image.packages!, 'busybox'],
    users: { postgres: 70 },
    environment: { ...image.environment, PATH: '/busybox:/usr/lib/postgresql/15/bin' },
    build: `${image.build}; mkdir -p /busybox; /usr/bin/busybox --install -s /busybox; rm -f /busybox/env`,
  }));
  await database.start({ options: { version: '15-alpine' }, props: backedUp() });
  expect(await cluster.run('shop-backup')).toMatchObject({ status: 0, stdout: expect.stringMatching(/^Wrote shop-/) });
});

test.each([
  ['15', '17'],
  ['17', '18'],
  ['18', '18'],
])('a backup of %s can be restored to a new database of %s', async (from, to) => {
  await create(ONE_SERVER).start({ options: { version: from }, props: backedUp() });
  await sql(`CREATE ROLE other LOGIN PASSWORD 'of another'; SET ROLE shop; SELECT lo_from_bytea(4711, 'large');
    CREATE TABLE notes AS VALUES ('CREATE ROLE postgres;'), (E'two\\nlines')`);
  await sql('CREATE DATABASE other OWNER other');
  await sql('REVOKE CONNECT ON DATABASE other FROM PUBLIC');
  await untilAnswer(database, 'shop-0', "SELECT has_database_privilege('backup', 'other', 'CONNECT')", 't');
  expect(await cluster.run('shop-backup')).toMatchObject({ status: 0 });

  const initialData = fromFile(backupsIn(cluster)[0]);
  const again = new Fixture(POSTGRESQL, { cluster, options: { version: to }, props: { name: 'again', initialData } });
  await again.start(ONE_SERVER);
  await awaitJob(again, 'restore');
  const { stdout } = await again.asApplication("psql -Atc 'TABLE notes; SELECT lo_get(4711)'");
  expect(stdout).toBe('CREATE ROLE postgres;\ntwo\nlines\n\\x6c61726765\n');
  expect(await again.asApplication("PGPASSWORD='of another' psql -U other -d other -c ''")).toMatchObject({
    status: 0,
  });
  const missing = await cluster.run('again-restore', undefined, { FILE: 'none.sql.gz' });
  expect(missing).toMatchObject({
    status: 1,
    stderr: expect.stringMatching(/Refused \(backup-missing\).*none\.sql\.gz/),
  });
});

test('a changed script does not reach a running server, and the number of servers does', async () => {
  await create(ONE_SERVER).start();
  const configuration = database.synthesize().find(({ metadata }) => metadata.name === 'shop-configuration');
  cluster.apply([{ ...configuration, data: { ...configuration.data, 'ready.sh': 'exit 1' } }]);
  await database.ask(0, 'grep -x 3 /etc/postgresql-configuration/replicas');
  expect(await database.run(0, 'sh /etc/postgresql-configuration/ready.sh')).toMatchObject({ status: 1 });
  expect(await database.run(0, 'sh /pinned-scripts/ready.sh')).toMatchObject({ status: 0 });
});

test('with certificates, connections must be encrypted', async () => {
  await create(TWO_SERVERS).start(ENCRYPTED);
  await untilAnswer(database, 'shop-0', 'SELECT ssl FROM pg_stat_ssl JOIN pg_stat_replication USING (pid)', 't');
  expect((await database.asApplication("PGSSLMODE=disable psql -c ''")).stderr).toContain('no encryption');
});

test('odd passwords in the Secrets of the user work, and are in no arguments of psql', async () => {
  const secrets = { credentials: CREDENTIALS, application: { password: 'shop\'s "word"\n' } };
  create({ ...ownSecrets(POSTGRESQL), secrets }, (image) => {
    const recording = recordingArguments(image, 'psql', '/var/lib/postgresql/data/arguments');
    // The scripts take the psql that is beside the server.
    return { ...recording, build: `${recording.build}\nln -s /usr/lib/postgresql/17/bin/postgres /recording` };
  });
  await database.start(TWO_SERVERS);
  await cluster.untilSucceeds('the application logs in', () => database.asApplication("psql -c ''"));
  const calls = readFileSync(join(cluster.claim('data-shop-0'), 'arguments'), 'utf8');
  expect(calls).toContain('/accounts/grants.sql');
  expect(calls).not.toMatch(/super user|it's a|"word"/);
});
