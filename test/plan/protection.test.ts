/** Goal: a change that takes away a database, or something that keeps its data, fails until it is accepted. */
import { planOf } from './manifests';
import { answer, API, client, cronJob, database, program, server, service } from './stage';
import { chooseSpeed } from '../engines/shared/speed';
import { resource, yaml } from '../input/merge/repository';

const BUCKET = 'backups: Backups.toBucket(bucket)';
const ENCRYPTED = "backups: Backups.toBucket(bucket, { encryptionSecretName: 'passphrase' })";
const MYSQL = "engine: Engine.mysql({ version: '8.4' })";
const UNSYNCED = "engine: Engine.postgresql({ version: '17', parameters: { fsync: 'off' } })";
const valkey = (settings: string): string =>
  `engine: Engine.valkey({ version: '8.1', configuration: { ${settings} } })`;
const engine = (name: string, version: string, options?: object): string =>
  `engine: Engine.${name}(${JSON.stringify({ version, ...options })})`;
const CACHE = valkey("'maxmemory-policy': 'allkeys-lru'");

describe('a StatefulDatabase', () => {
  test.each([
    ['its backups', BUCKET, '', 'db/protection'],
    ['the encryption of its backups', ENCRYPTED, BUCKET, 'db/protection'],
    ['the encryption of its backups', `${MYSQL}, ${ENCRYPTED}`, `${MYSQL}, ${BUCKET}`, 'db/protection'],
    ['TLS', '', 'tls: false', 'db/protection'],
    ['its demand for TLS', "tlsSecretName: 'tls'", '', 'db/protection'],
    ['1 standby', '', 'replicas: 2', 'db/protection'],
    ['all servers', '', 'replicas: 0', 'db/protection'],
    ['its bootstrap marker', '', 'mayStartEmpty: true', 'db/protection'],
    ['fsync', '', UNSYNCED, 'db/parameters'],
    ['durability', valkey(''), valkey("appendonly: 'no'"), 'db/parameters'],
    ['durability', valkey(''), CACHE, 'db/parameters'],
    ['durability', engine('valkey', '9.1'), engine('valkey', '9.1', chooseSpeed('valkey')), 'db/parameters'],
    ['durability', engine('kafka', '4.3.1'), engine('kafka', '4.3.1', chooseSpeed('kafka')), 'db/parameters'],
    [
      'writes kept -> latest lost',
      engine('clickhouse', '25.8'),
      engine('clickhouse', '25.8', chooseSpeed('clickhouse')),
      'db/losses',
    ],
    [
      'its backups',
      `${MYSQL}, ${BUCKET}`,
      `${MYSQL}, backups: Backups.toBucket(bucket, { schedule: Cron.schedule({ minute: '0', hour: '0', day: '31', month: '2' }) })`,
      'db/protection',
    ],
  ])('fails for the loss of %s', (words, old, written, id) => {
    const versions = [old, written].map((props) => program(database('db', props))) as [string, string];
    const { failing, text } = answer(...versions);
    expect(failing).toContain(id);
    expect(text).toContain(words);
    expect(planOf(...versions, { accept: failing.map((each) => ({ id: each, reason: 'meant' })) }).exitCode).toBe(0);
  });

  test.each([
    ['backups', '', BUCKET],
    ['encryption', BUCKET, ENCRYPTED],
    ['two more servers', '', 'replicas: 5'],
    ['fsync again', UNSYNCED, ''],
    ['a sync of each record', engine('kafka', '4.3.1', chooseSpeed('kafka')), engine('kafka', '4.3.1')],
  ])('passes if it gets %s', (_, old, written) => {
    expect(answer(program(database('db', old)), program(database('db', written))).failing).toEqual([]);
  });

  test.each([
    [
      'the test of its backups',
      database('db', 'backups: Backups.toBucket(bucket, { verify: { schedule: Cron.weekly() } })'),
    ],
    ['its alerts', `${database('db', BUCKET)} db.addMonitor();`],
  ])('gets a warning for the loss of %s', (words, old) => {
    const { failing, warnings, text } = answer(program(old), program(database('db', BUCKET)));
    expect([failing, warnings.includes('db/protection')]).toEqual([[], true]);
    expect(text).toContain(`loses ${words}`);
  });

  test('fails for its removal, and names backups only if it has some', () => {
    const [plain, backedUp] = ['', BUCKET].map((props) => answer(program(API, database('db', props)), program(API)));
    expect([plain.failing, backedUp.failing]).toEqual([['db/protection'], ['db/protection']]);
    expect([plain.text.includes('earlier backups'), backedUp.text.includes('earlier backups')]).toEqual([false, true]);
  });

  test('only warns for a cache', () => {
    const { exitCode, warnings } = answer(program(API, database('db', CACHE)), program(API));
    expect([exitCode, warnings]).toEqual([0, ['db/protection']]);
  });
});

describe('plain manifests', () => {
  const DUMP = cronJob('nightly', 'pg_dump shop > /dumps/shop.sql');
  const cluster = (spec: object) =>
    resource('postgresql.cnpg.io/v1', 'Cluster', 'pg', { spec: { instances: 3, storage: { size: '1Gi' }, ...spec } });
  const SCHEDULE = resource('velero.io/v1', 'Schedule', 'daily', { spec: { schedule: '0 3 * * *' } });
  const redis = (...args: string[]) => server('db', { image: 'redis:7.4', args });
  const mysql = (...args: string[]) =>
    server('db', { image: 'mysql:8.4', args, volumeMounts: [{ name: 'data', mountPath: '/var/lib/mysql' }] });
  const TWO = ['db', 'db2'].flatMap((name) => [server(name), service(name)]);
  const dumpOf = (name: string) => cronJob(`${name}-dump`, `pg_dump -h ${name} shop`);
  const declared = (replicas: number) =>
    server(
      'db',
      { image: 'example.com/store:1' },
      { annotations: { 'cdk8s-stateful/failover': 'any-member' } },
      { replicas },
    );

  test.each<[string, object[], object[], string[]]>([
    ['a database goes', [server('db')], [], ['db/protection']],
    ['a server of another program goes', [server('db', { image: 'example.com/cache:1' })], [], []],
    ['a dump goes', [server('db'), DUMP], [server('db')], ['nightly/protection']],
    ['a dump is suspended', [DUMP], [{ ...DUMP, spec: { ...DUMP.spec, suspend: true } }], ['nightly/protection']],
    ['a dump gets another name', [DUMP], [cronJob('daily', 'pg_dump shop')], []],
    ['another CronJob goes', [cronJob('mail', 'send'), cronJob('backup-cleanup', 'rm -r /dumps/old')], [], []],
    ['a schedule of Velero goes', [SCHEDULE], [], ['daily/protection']],
    [
      "an operator's database loses its backups",
      [cluster({ backup: { target: 'primary' } })],
      [cluster({})],
      ['pg/protection'],
    ],
    ['fsync is switched off', [server('db')], [server('db', { args: ['-c', 'fsync=off'] })], ['db/parameters']],
    [
      'commits no longer wait',
      [server('db')],
      [server('db', { args: ['-c', 'synchronous_commit=off'] })],
      ['db/parameters'],
    ],
    ['MySQL no longer flushes', [mysql()], [mysql('--innodb-flush-log-at-trx-commit=0')], ['db/parameters']],
    ['Redis loses its append-only file', [redis('--appendonly', 'yes')], [redis()], ['db/parameters']],
    [
      'Redis syncs more often',
      [redis('--appendonly', 'yes')],
      [redis('--appendonly', 'yes', '--appendfsync', 'always')],
      [],
    ],
    ['a cache goes', [redis('--maxmemory-policy', 'allkeys-lru')], [], []],
    [
      'a dump of another database takes the place',
      [...TWO, dumpOf('db')],
      [...TWO, dumpOf('db2')],
      ['db-dump/protection'],
    ],
    ['one of three separate servers remains', [{ ...redis(), spec: { ...redis().spec, replicas: 3 } }], [redis()], []],
    ['one of three replicating servers remains', [declared(3)], [declared(1)], ['db/protection']],
  ])('%s', (_, old, written, failing) => {
    const other = [client('example.com'), service('other', 'api')];
    expect(answer(yaml(...other, ...old), yaml(...other, ...written)).failing).toEqual(failing);
  });
});

test('the closing sentence names its StatefulSets if another one loses a PVC', () => {
  const deletes = (replicas: number) =>
    server(
      'a',
      { image: 'example.com/a:1' },
      {},
      { replicas, persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } },
    );
  const [old, written] = ['1', '2'].map((cpu) => server('b', { resources: { requests: { cpu } } }));
  expect(answer(yaml(deletes(2), old), yaml(deletes(1), written)).text).toContain('every pod of b keeps its name');
  expect(answer(yaml(deletes(2)), yaml(deletes(1))).text).not.toContain('keeps its name');
  expect(answer(yaml(deletes(2), old), yaml(deletes(2), written)).text).toContain('every pod keeps its name');
});
