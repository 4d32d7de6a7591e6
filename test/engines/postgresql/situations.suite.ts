import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { Size } from 'cdk8s';
import { Database } from './cluster';
import { frozenObjects } from '../../released/frozen';
import { recordingArguments } from '../shared/arguments';
import { authority } from '../shared/authority';
import { metrics } from '../shared/exporter';
import { RELEASES } from '../shared/releases';

/** Tests rare situations, with the steps in the documentation for running a database. */
let database: Database;
const start = (release: string, change = (image: any) => image): Database => (database = new Database(release, change));
afterEach(() => database.cluster.end());

const ALONE = { replicas: 1 };

test('with a synchronous standby, writes wait for the standby, even while another one is being copied', async () => {
  start('15');
  await database.deploy({ parameters: { synchronous_standby_names: 'ANY 1 (*)' } }, { replicas: 2 });
  expect((await database.client('CREATE TABLE t (id int)')).status).toBe(0);
  database.cluster.pod('orders-1').container('postgresql').signalAll('SIGSTOP');
  await database.ask(0, 'SELECT pg_terminate_backend(pid) FROM pg_stat_replication');
  const copy = [
    'sh',
    '-c',
    'exec pg_basebackup -d "$PRIMARY_CONNECTION" -D /tmp/copy --wal-method=stream --checkpoint=fast --max-rate=1M',
  ];
  const copying = database.cluster.exec('orders-0', 'postgresql', copy);
  await database.answers(
    0,
    "SELECT count(*) > 0 FROM pg_stat_replication WHERE application_name = 'pg_basebackup' AND state = 'streaming'",
    't',
  );
  await database.ask(
    0,
    "SELECT pg_terminate_backend(pid) FROM pg_stat_replication WHERE application_name = 'orders-1'",
  );
  // The write is not acknowledged: `timeout` ends it with status 124.
  expect(
    (await database.cluster.exec('client', 'client', ['timeout', '5', 'psql', '-c', 'INSERT INTO t VALUES (1)']))
      .status,
  ).toBe(124);
  database.cluster.pod('orders-1').container('postgresql').signalAll('SIGCONT');
  await database.ask(
    0,
    "SELECT pg_terminate_backend(pid) FROM pg_stat_replication WHERE application_name = 'pg_basebackup'",
  );
  await copying;
});

test('parallel maintenance gets the shared memory that it needs', async () => {
  start('15');
  await database.deploy({ parameters: { maintenance_work_mem: '256MB', min_parallel_index_scan_size: '0' } }, ALONE);
  await database.ask(
    0,
    'CREATE TABLE t AS SELECT i, i AS j FROM generate_series(1, 2000000) i; CREATE INDEX ON t (i); CREATE INDEX ON t (j); DELETE FROM t WHERE i % 2 = 0',
  );
  expect(await database.execute(0, 'VACUUM (PARALLEL 2) t')).toMatchObject({ status: 0 });
});

test('the write-ahead log stays small on a small claim', async () => {
  start('15');
  await database.deploy({}, { ...ALONE, storage: Size.mebibytes(400) });
  for (let round = 0; round < 8; round++)
    await database.ask(
      0,
      'CREATE TABLE t AS SELECT repeat(md5(i::text), 50) FROM generate_series(1, 40000) i; DROP TABLE t',
    );
  await database.ask(0, 'CHECKPOINT');
  const log = join(database.cluster.claim('data-orders-0'), 'pgdata/pg_wal');
  const megabytes = readdirSync(log).reduce((sum, name) => sum + statSync(join(log, name)).size, 0) / 2 ** 20;
  expect(megabytes).toBeLessThan(200);
});

test('a standby that waits for the primary ends on SIGTERM', async () => {
  start('15');
  await database.deploy({}, { replicas: 2 });
  const { cluster } = database;
  // The stopped primary accepts connections, but does not answer.
  cluster.pod('orders-0').container('postgresql').signalAll('SIGSTOP');
  await cluster.delete('orders-1');
  cluster.loseClaim('data-orders-1');
  await cluster.until(
    'the standby waits',
    () => cluster.pods.get('orders-1')?.log('prepare').includes('Waiting for') ?? false,
  );
  const begin = Date.now();
  await cluster.delete('orders-1');
  // Much less than the grace period of five minutes.
  expect(Date.now() - begin).toBeLessThan(30_000);
});

test('files for the entry point of the image are reported, because they would not be run', async () => {
  start('15', (image) => ({ ...image, build: `${image.build}; touch /docker-entrypoint-initdb.d/tables.sql` }));
  database.apply({}, ALONE);
  await database.cluster.until(
    'the log mentions them',
    () => database.cluster.pods.get('orders-0')?.log('prepare').includes('which nobody would run') ?? false,
  );
});

test('PostgreSQL starts, replicates and makes backups with the tools of the Alpine image', async () => {
  start('15', (image) => ({
    ...image,
    packages: [...image.packages, 'busybox'],
    users: { postgres: 70 },
    environment: { ...image.environment, PATH: '/busybox:/usr/lib/postgresql/15/bin' },
    build: `${image.build}; mkdir -p /busybox; /usr/bin/busybox --install -s /busybox; rm -f /busybox/env`,
  }));
  await database.deploy({ version: '15-alpine' }, { replicas: 2 });
  await database.streams(1);
  expect(await database.cluster.run('orders-backup')).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/^Wrote orders-/),
  });
});

test.each([
  ['15', '17'],
  ['17', '18'],
  ['18', '18'],
])('a backup of %s can be restored to a new database of %s', async (from, to) => {
  start(from);
  await database.deploy({}, ALONE);
  const { cluster } = database;
  await database.write(
    "CREATE TABLE notes (text text); INSERT INTO notes VALUES ('CREATE ROLE postgres;'), (E'two\\nlines'); SELECT lo_from_bytea(4711, 'large')",
  );
  for (const sql of [
    "CREATE ROLE other LOGIN PASSWORD 'of another'",
    'CREATE DATABASE other OWNER other',
    'REVOKE CONNECT ON DATABASE other FROM PUBLIC',
  ]) {
    await database.ask(0, sql);
  }
  await cluster.until(
    'the role for backups has access to the new database',
    async () => (await database.ask(0, "SELECT has_database_privilege('backup', 'other', 'CONNECT')")) === 't',
  );
  const result = await cluster.run('orders-backup');
  expect(result).toMatchObject({ status: 0 });
  const file = /^Wrote (.*)\.$/m.exec(result.stdout)![1];
  expect(readdirSync(cluster.claim('backups'))).toContain(file);

  await database.deploy({ version: to }, { name: 'again', replicas: 2, restore: { claim: database.backups(), file } });
  expect(await cluster.run('again-restore')).toMatchObject({
    status: 0,
    stdout: expect.stringContaining(`Restored ${file}.`),
  });
  expect(
    (
      await cluster.exec('client', 'client', [
        'psql',
        '-h',
        'again-read-write',
        '-Atc',
        'SELECT * FROM notes; SELECT lo_get(4711)',
      ])
    ).stdout,
  ).toBe('CREATE ROLE postgres;\ntwo\nlines\n\\x6c61726765\n');
  expect(
    (
      await database.client('SELECT 1', {
        PGHOST: 'again-read-write',
        PGUSER: 'other',
        PGDATABASE: 'other',
        PGPASSWORD: 'of another',
      })
    ).stdout,
  ).toBe('1\n');
  expect(await cluster.run('again-restore')).toMatchObject({
    status: 0,
    stdout: expect.stringContaining('is restored already'),
  });
  expect(await cluster.run('again-restore', undefined, { FILE: 'none.sql.gz' })).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('There is no backup none.sql.gz'),
  });
});

test.each(RELEASES)(
  'a database of release %s of this library can be upgraded in place, even if a pod is recreated before its turn',
  async (release) => {
    start('15');
    const { cluster } = database;
    cluster.apply(frozenObjects(join(__dirname, `testdata/released-${release}.yaml.gz`)));
    await cluster.settled('orders');
    await database.ask(0, 'CREATE TABLE t AS SELECT 42 AS answer');
    // Before its turn, a recreated pod has the old template, but already the new files.
    cluster.apply(database.objects().filter(({ kind }) => kind === 'ConfigMap'));
    for (const pod of ['orders-0', 'orders-2']) {
      await cluster.delete(pod);
      await cluster.settled('orders');
    }
    await database.deploy();
    await database.streams(2);
    expect(await database.ask(2, 'SELECT * FROM t')).toBe('42');
    expect((await database.client('SELECT 1')).stdout).toBe('1\n');
  },
);

test('a changed script does not reach a running server, and the number of servers does', async () => {
  start('15');
  await database.deploy({}, ALONE);
  const configuration = database.objects().find(({ kind }) => kind === 'ConfigMap');
  database.cluster.apply([{ ...configuration, data: { ...configuration.data, 'ready.sh': 'exit 1' } }]);
  const run = (...command: string[]) => database.cluster.exec('orders-0', 'postgresql', command);
  await database.cluster.until(
    'the pod has the number',
    async () => (await run('cat', '/etc/postgresql-configuration/replicas')).stdout === '3',
  );
  expect(await run('sh', '/etc/postgresql-configuration/ready.sh')).toMatchObject({ status: 1 });
  expect(await run('sh', '/pinned-scripts/ready.sh')).toMatchObject({ status: 0 });
});

test('with certificates, connections must be encrypted, and standbys check the host name of the primary', async () => {
  start('15');
  const { cluster } = database;
  const tls = { replicas: 2, tlsSecretName: 'certificate' };
  cluster.setSecret('certificate', authority('DNS:*.orders-headless,DNS:orders-read-write'));
  await database.deploy({}, tls);
  expect(await database.ask(0, 'SELECT DISTINCT ssl FROM pg_stat_ssl JOIN pg_stat_replication USING (pid)')).toBe('t');
  expect((await database.client('SELECT ssl FROM pg_stat_ssl WHERE pid = pg_backend_pid()')).stdout).toBe('t\n');
  expect((await database.client('SELECT 1', { PGSSLMODE: 'disable' })).stderr).toContain('no encryption');
  expect(await cluster.run('orders-backup')).toMatchObject({ status: 0 });

  // The server uses a renewed certificate after it has reloaded its configuration.
  const shown = () =>
    cluster.exec('orders-0', 'postgresql', [
      'sh',
      '-c',
      'echo | openssl s_client -starttls postgres -connect 127.0.0.1:5432 2> /dev/null | openssl x509',
    ]);
  const before = (await shown()).stdout;
  cluster.setSecret('certificate', authority('DNS:somebody-else'));
  await cluster.until('the server shows the new certificate', async () => {
    await database.ask(0, 'SELECT pg_reload_conf()');
    return (await shown()).stdout !== before;
  });

  await cluster.delete('orders-0');
  await cluster.delete('orders-1');
  cluster.loseClaim('data-orders-1');
  await cluster.until(
    'the standby refuses the certificate',
    () => cluster.pods.get('orders-1')?.log('prepare').includes('does not match host name') ?? false,
  );
});

test('with an archive, a new database can start from any moment of an old one', async () => {
  start('17');
  const { cluster } = database;
  const archive = database.backups();
  await database.deploy({ archive }, ALONE);
  await database.write('CREATE TABLE t (id int); INSERT INTO t VALUES (1)');
  expect(await cluster.run('orders-backup')).toMatchObject({
    status: 0,
    stdout: expect.stringMatching(/Copied the files to base-/),
  });
  await database.write('INSERT INTO t VALUES (2)');
  const moment = await database.ask(0, 'SELECT pg_sleep(1); SELECT now()').then((answer) => answer.split('\n').at(-1)!);
  await database.write('DELETE FROM t');
  await database.ask(0, 'SELECT pg_sleep(1); SELECT pg_switch_wal()');
  await database.answers(0, 'SELECT archived_count > 2 FROM pg_stat_archiver', 't');

  await database.deploy({ archive }, { ...ALONE, name: 'again' });
  const recover = (name: string, time: string) =>
    cluster.exec('again-0', 'postgresql', ['sh', '/etc/postgresql-configuration/recover.sh', name, time]);
  expect(await recover('orders', '2001-01-01')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('There is no base backup of orders from before 2001-01-01'),
  });
  expect(await recover('orders', moment)).toMatchObject({
    stdout: expect.stringContaining(`recovers to ${moment}`),
    stderr: '',
  });
  await cluster.until(
    'the recovery has finished',
    async () => (await database.execute(0, 'SELECT pg_is_in_recovery()', 'shop', 'again')).stdout === 'f\n',
  );
  expect(await database.execute(0, 'SELECT * FROM t ORDER BY id', 'shop', 'again')).toMatchObject({
    status: 0,
    stdout: '1\n2\n',
  });
  expect(await recover('orders', moment)).toMatchObject({ status: 1, stderr: expect.stringContaining('has data') });
  await cluster.delete('again-0');
  await database.deploy({ archive }, { replicas: 2, name: 'again' });
  expect((await database.execute(1, 'SELECT count(*) FROM t', 'shop', 'again')).stdout).toBe('2\n');
});

test.each([
  ['without a moment', []],
  ['to a moment after the last commit', ['now']],
])('a recovery %s replays the whole archive', async (_, moment) => {
  start('17');
  const { cluster } = database;
  const archive = database.backups();
  await database.deploy({ archive }, ALONE);
  await database.write('CREATE TABLE t (id int); INSERT INTO t VALUES (1)');
  expect(await cluster.run('orders-backup')).toMatchObject({ status: 0 });
  await database.write('INSERT INTO t VALUES (2)');
  const segment = await database.ask(0, 'SELECT pg_walfile_name(pg_switch_wal())');
  await database.answers(0, `SELECT last_archived_wal >= '${segment}' FROM pg_stat_archiver`, 't');
  await cluster.powerOff('orders-0');

  await database.deploy({ archive }, { ...ALONE, name: 'again' });
  const { stdout } = await cluster.exec('again-0', 'postgresql', [
    'sh',
    '/etc/postgresql-configuration/recover.sh',
    'orders',
    ...moment,
  ]);
  expect(stdout).toMatch(/recovers to the end of the archive, whose last transaction ended at \d{4}-/);
  await cluster.until(
    'the recovery has finished',
    async () => (await database.execute(0, 'SELECT pg_is_in_recovery()', 'shop', 'again')).stdout === 'f\n',
  );
  expect(await database.execute(0, 'SELECT * FROM t ORDER BY id', 'shop', 'again')).toEqual({
    status: 0,
    stdout: '1\n2\n',
    stderr: '',
  });
});

test('a standby that is cut off leaves the Service for readers, and catches up from the archive', async () => {
  start('17');
  const { cluster } = database;
  const parameters = { wal_keep_size: '0', max_wal_size: '32MB', wal_receiver_timeout: '5s', wal_sender_timeout: '5s' };
  await database.deploy({ archive: database.backups(), parameters });
  await database.streams(2);
  cluster.pod('orders-2').setCutOff(true);
  await database.streams(1);
  for (let round = 0; round < 6; round++)
    await database.ask(0, `CREATE TABLE t${round} (); SELECT pg_switch_wal(); CHECKPOINT`);
  await database.answers(2, "SELECT count(*) FROM pg_tables WHERE tablename = 't4'", '1');
  await cluster.until('it is not ready', () => !cluster.areReady('orders-2'));
  cluster.pod('orders-2').setCutOff(false);
  await cluster.settled('orders');
  await database.streams(2);
  expect(cluster.pod('orders-2').restarts).toBe(0);

  // If the primary is cut off instead, the standbys agree that it is down, and go on answering readers.
  cluster.pod('orders-0').setCutOff(true);
  for (const ordinal of [1, 2])
    await database.answers(ordinal, "SELECT count(*) FROM pg_stat_wal_receiver WHERE status = 'streaming'", '0');
  for (const pod of ['orders-1', 'orders-2'])
    expect(await cluster.exec(pod, 'postgresql', ['sh', '/etc/postgresql-configuration/ready.sh'])).toMatchObject({
      status: 0,
    });
});

test('passwords are in no arguments of psql', async () => {
  start('17', (image) => {
    const recording = recordingArguments(image, 'psql', '/var/lib/postgresql/data/arguments');
    // The scripts take the psql that is beside the server.
    return { ...recording, build: `${recording.build}\nln -s /usr/lib/postgresql/17/bin/postgres /recording` };
  });
  await database.deploy({}, ALONE);
  const calls = readFileSync(join(database.cluster.claim('data-orders-0'), 'arguments'), 'utf8');
  expect(calls).toContain('/accounts/grants.sql');
  expect(calls).not.toMatch(/super user|it's a|"word"/);
  expect((await database.client('SELECT 1')).stdout).toBe('1\n');
});

test('the container of the exporter cannot log in as the superuser', async () => {
  start('17');
  await database.deploy({}, { ...ALONE, metrics: true });
  const pod = database.cluster.pod('orders-0');
  const [{ image }, { securityContext, volumeMounts }] = pod.spec.containers;
  const login = (user: string) =>
    pod.debug({
      name: 'client',
      image,
      securityContext,
      volumeMounts,
      command: ['psql', '-XAtw', '-h', '/var/run/postgresql', '-U', user, '-d', 'postgres', '-c', 'SELECT 1'],
    });
  expect(await login('exporter')).toMatchObject({ stdout: '1\n' });
  await database.cluster.until('the exporter answers', async () =>
    /^pg_stat_archiver_failed_count/m.test(
      (await pod.container('postgresql').exec(['sh', '-c', metrics(9187)])).stdout,
    ),
  );
  expect((await login('postgres')).stderr).toContain('Peer authentication failed');
});
