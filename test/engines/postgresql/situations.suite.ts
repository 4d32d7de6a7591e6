/** Rare situations, each with a database of its own. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Size } from 'cdk8s';
import { ask, CREDENTIALS } from './sql';
import { POSTGRESQL } from './target';
import { FIXED_PRIMARY, ONE_SERVER, TWO_SERVERS } from './variants';
import { untilAnswer, untilLogged, untilStreaming } from './waits';
import * as kplus from '../../../src/constructs/kplus';
import { awaitJob } from '../../drill/jobs';
import { combine } from '../../fixture/example';
import { Fixture, FixtureProps } from '../../fixture/fixture';
import { earlierDefaults, ENCRYPTED } from '../../fixture/program';
import { Cluster } from '../../nodes/cluster';
import { Image } from '../../nodes/image';
import { frozenObjects } from '../../released/frozen';
import { recordingArguments } from '../shared/arguments';
import { authority } from '../shared/authority';
import { backupsIn } from '../shared/drill';
import { RELEASES } from '../shared/releases';
import { backedUp, backupClaim } from '../shared/synthesized';
import { INIT_FILES_IGNORED, pattern } from '../../messages';

const FIXED_PAIR = combine(FIXED_PRIMARY, TWO_SERVERS);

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
  ['without', FIXED_PAIR],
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

test('with a synchronous standby, writes wait for the standby, even while another one is being copied', async () => {
  await create(FIXED_PAIR).start({ options: { parameters: { synchronous_standby_names: 'ANY 1 (*)' } } });
  expect(await database.asApplication("psql -c 'CREATE TABLE t (id int)'")).toMatchObject({ status: 0 });
  const disconnect = () => sql('SELECT pg_terminate_backend(pid) FROM pg_stat_replication');
  cluster.pod('shop-1').setFrozen(true);
  await disconnect();
  const copying = database.run(0, 'pg_basebackup -d "$PRIMARY_CONNECTION" -D /tmp/copy -c fast --max-rate=1M');
  const streaming = "SELECT application_name FROM pg_stat_replication WHERE state = 'streaming'";
  await untilAnswer(database, 'shop-0', streaming, 'pg_basebackup');
  // The write is not acknowledged: `timeout` ends it with status 124.
  expect(await database.asApplication("timeout 5 psql -c 'INSERT INTO t VALUES (1)'")).toMatchObject({ status: 124 });
  await disconnect();
  await copying;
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

test('a standby that waits for the primary ends on SIGTERM', async () => {
  await create(FIXED_PAIR).start();
  cluster.pod('shop-0').setCutOff(true);
  await cluster.delete('shop-1');
  cluster.loseClaim('data-shop-1');
  await untilLogged(database, 'shop-1', 'prepare', /Waiting for/);
  // With a grace period of a day, nothing else ends it.
  await cluster.delete('shop-1', 86_400);
});

test('files for the entry point of the image are reported, because they would not be run', async () => {
  create(ONE_SERVER, (image) => ({ ...image, build: `${image.build}; touch /docker-entrypoint-initdb.d/tables.sql` }));
  database.apply();
  await untilLogged(database, 'shop-0', 'prepare', pattern`${INIT_FILES_IGNORED}`);
});

test('a fixed primary starts, replicates and makes backups with the tools of the Alpine image', async () => {
  create(FIXED_PAIR, (image) => ({
    ...image,
    packages: [...image.packages!, 'busybox'],
    users: { postgres: 70 },
    environment: { ...image.environment, PATH: '/busybox:/usr/lib/postgresql/15/bin' },
    build: `${image.build}; mkdir -p /busybox; /usr/bin/busybox --install -s /busybox; rm -f /busybox/env`,
  }));
  await database.start({ options: { version: '15-alpine' }, props: backedUp() });
  await untilStreaming(database);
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

  const restore = { claim: backupClaim(), file: backupsIn(cluster)[0] };
  const again = new Fixture(POSTGRESQL, { cluster, options: { version: to }, props: { name: 'again', restore } });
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

// test/updates recreates the pods of the releases between these two.
const OUTERMOST = [RELEASES[0], RELEASES.at(-1)!];

test.each(OUTERMOST)('the library is updated from %s, even if a pod is recreated before its turn', async (release) => {
  const sample = { options: { version: '15' }, props: { name: 'orders', storage: Size.gibibytes(1) } };
  create(combine(earlierDefaults(POSTGRESQL), sample));
  await database.deploy(frozenObjects(join(__dirname, `testdata/released-${release}.yaml.gz`)));
  await database.ask(0, "psql -U postgres -c 'CREATE TABLE t AS SELECT 42'");
  // Before its turn, a recreated pod has the old template, but already the new files.
  cluster.apply(database.synthesize().filter(({ kind }) => kind === 'ConfigMap'));
  for (const pod of ['orders-0', 'orders-2']) {
    await cluster.delete(pod);
    await database.settled();
  }
  await database.deploy();
  await untilStreaming(database);
  expect(await ask(cluster, 'orders-2', 'TABLE t')).toBe('42');
  await cluster.untilSucceeds('the application logs in', () => database.asApplication("psql -c ''"));
});

test('a changed script does not reach a running server, and the number of servers does', async () => {
  await create(FIXED_PRIMARY).start(ONE_SERVER);
  const configuration = database.synthesize().find(({ metadata }) => metadata.name === 'shop-configuration');
  cluster.apply([{ ...configuration, data: { ...configuration.data, 'ready.sh': 'exit 1' } }]);
  await database.ask(0, 'grep -x 3 /etc/postgresql-configuration/replicas');
  expect(await database.run(0, 'sh /etc/postgresql-configuration/ready.sh')).toMatchObject({ status: 1 });
  expect(await database.run(0, 'sh /pinned-scripts/ready.sh')).toMatchObject({ status: 0 });
});

test('with certificates, connections must be encrypted, and standbys check the host name of a fixed primary', async () => {
  await create(FIXED_PAIR).start(ENCRYPTED);
  await untilAnswer(database, 'shop-0', 'SELECT ssl FROM pg_stat_ssl JOIN pg_stat_replication USING (pid)', 't');
  expect((await database.asApplication("PGSSLMODE=disable psql -c ''")).stderr).toContain('no encryption');

  cluster.setSecret('certificate', authority('DNS:somebody-else'));
  await cluster.delete('shop-0');
  await cluster.delete('shop-1');
  cluster.loseClaim('data-shop-1');
  await untilLogged(database, 'shop-1', 'prepare', /does not match host name/);
});

test('a standby that is cut off leaves the Service for readers, and catches up from the archive', async () => {
  const parameters = { wal_keep_size: '0', max_wal_size: '32MB', wal_receiver_timeout: '5s', wal_sender_timeout: '5s' };
  await create(FIXED_PRIMARY).start({ options: { archive: backupClaim(), parameters }, props: backedUp() });
  await untilStreaming(database);
  cluster.pod('shop-2').setCutOff(true);
  await untilStreaming(database, 1);
  for (let round = 0; round < 6; round++) await sql(`CREATE TABLE t${round} (); SELECT pg_switch_wal(); CHECKPOINT`);
  await untilAnswer(database, 'shop-2', 'SELECT count(*) FROM t4', '0');
  await cluster.until('it is not ready', () => !cluster.areReady('shop-2'));
  cluster.pod('shop-2').setCutOff(false);
  await database.settled();
  await untilStreaming(database);
  expect(cluster.pod('shop-2').restarts).toBe(0);

  // If the primary is cut off instead, the standbys agree that it is down, and go on answering readers.
  cluster.pod('shop-0').setCutOff(true);
  const standbys = database.pods.slice(1);
  await untilAnswer(database, standbys, "SELECT count(*) FROM pg_stat_wal_receiver WHERE status = 'streaming'", '0');
  for (const pod of standbys)
    expect(await database.run(pod, 'sh /pinned-scripts/ready.sh')).toMatchObject({ status: 0 });
});

test('odd passwords in the Secrets of an earlier program work, and are in no arguments of psql', async () => {
  const secrets = { credentials: CREDENTIALS, application: { password: 'shop\'s "word"\n' } };
  create({ ...earlierDefaults(POSTGRESQL), secrets }, (image) => {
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
