/** Goal: the shortest program is the safe one. */
import { Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
import { ENGINES } from '../engines';
import { backupClaim } from '../engines/shared/synthesized';
import { Descriptor, engineOf, hasDatabasesOption, hasLogins } from '../engines/shared/descriptor';
import { refusals, withoutProperties } from './support';
import { warningsOf } from './warnings';
import {
  Claim,
  ClaimRetention,
  Credentials,
  DatabaseEngine,
  Defaults,
  Engine,
  PostgresqlOptions,
  StatefulDatabase,
  StatefulDatabaseProps,
  Backups,
  Bucket,
  InitialData,
} from '../../src';

type Props = Partial<StatefulDatabaseProps>;

const BUCKET = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'key' });
const postgresql = (options: Partial<PostgresqlOptions> = {}) => Engine.postgresql({ version: '17', ...options });

function create(props: Props = {}, scope: Construct = Testing.chart(), id = 'orders'): StatefulDatabase {
  const usual = { engine: postgresql(), replicas: 3, storage: Size.gibibytes(10) };
  return new StatefulDatabase(scope, id, { ...usual, ...props });
}

const objectsOf = (database: StatefulDatabase): any[] => withoutProperties(Testing.synth(Chart.of(database)));

function connected(props: Props = {}): any[] {
  const orders = create(props);
  const podMetadata = { labels: { app: 'api' } };
  const api = new kplus.Deployment(Chart.of(orders), 'api', { podMetadata, containers: [{ image: 'shop:42' }] });
  orders.addDatabase('shop').connect(api, { url: 'DATABASE_URL' });
  return objectsOf(orders);
}

const find = (objects: any[], kind: string): any => objects.find((object) => object.kind === kind);
const hasPatroni = (objects: any[]): boolean => JSON.stringify(find(objects, 'StatefulSet')).includes('patroni');

test.each([1, 3])('with %i servers, the short program equals the one that writes everything', (replicas) => {
  const written = { engine: postgresql({ failover: {} }), credentials: Credentials.generated(), clients: [] };
  const objects = connected({ replicas });
  expect(objects).toEqual(connected({ replicas, ...written }));
  expect(hasPatroni(objects)).toBe(true);
  expect(refusals('1.34', objects)).toEqual([]);
});

test('only the servers, the application and the accounts are admitted', () => {
  const objects = connected();
  const api = objects.find(({ kind, metadata }) => kind === 'Deployment' && metadata.name.includes('api'));
  const peers = find(objects, 'NetworkPolicy').spec.ingress.flatMap(({ from }: any) => from);
  expect(peers.map(({ podSelector }: any) => podSelector.matchLabels)).toEqual([
    { 'app.kubernetes.io/name': 'postgresql', 'app.kubernetes.io/instance': 'orders' },
    api.spec.selector.matchLabels,
    expect.objectContaining({ 'app.kubernetes.io/instance': 'orders-accounts' }),
  ]);
});

test('an upgrade keeps the failover', () => {
  const upgrade = { version: '18', upgradeFrom: { version: '17' } };
  expect(connected({ engine: postgresql(upgrade) })).toEqual(
    connected({ engine: postgresql({ ...upgrade, failover: {} }) }),
  );
});

describe('standalone', () => {
  const standalone = { standalone: true };

  test('is one plain server', () => {
    const objects = connected({ engine: postgresql(standalone), replicas: 1 });
    expect(hasPatroni(objects)).toBe(false);
    expect(find(objects, 'StatefulSet').spec.template.spec.initContainers).toBeUndefined();
  });

  test('says that more servers bring failover', () => {
    expect(() => create({ engine: postgresql(standalone) })).toThrow('Leave standalone out, which adds failover');
  });

  test('is the advice for one server without a claim', () => {
    const props = { claim: Claim.none(), replicas: 1 };
    expect(() => create(props)).toThrow(/failover and Claim.none\(\).*standalone: true/);
    expect(warningsOf(() => connected({ ...props, engine: postgresql(standalone) }))).toBe('');
  });

  test.each<Props>([
    { mayStartEmpty: true },
    { persistentVolumeClaimRetentionPolicy: { whenDeleted: ClaimRetention.DELETE } },
  ])('is the advice for %j', (props) => {
    expect(warningsOf(() => connected(props))).toMatch(/may start empty, and has failover.*standalone: true/);
    expect(warningsOf(() => connected({ ...props, replicas: 1, engine: postgresql(standalone) }))).toBe('');
  });
});

describe('passwords', () => {
  const TLS = { tlsSecretName: 'tls' };

  test.each<[string, DatabaseEngine, Props?]>([
    ['Valkey', Engine.valkey({ version: '9.1' })],
    ['MySQL', Engine.mysql({ version: '9.7' })],
    ['asynchronous MariaDB', Engine.mariadb({ version: '11.8', asynchronous: true })],
    ['MariaDB', Engine.mariadb({ version: '11.8' })],
    ['MongoDB', Engine.mongodb({ version: '8.0' })],
    ['NATS', Engine.nats({ version: '2.14.2' })],
    ['RabbitMQ', Engine.rabbitmq({ version: '4.1' })],
    ['Cassandra', Engine.cassandra({ version: '5.0' })],
    ['ClickHouse', Engine.clickhouse({ version: '25.8' })],
    ['OpenSearch', Engine.opensearch({ version: '3.4.0' }), TLS],
  ])('are generated for %s', (_, engine, props = {}) => {
    const database = create({ engine, ...props });
    expect(database.credentialsSecretName).toBe('orders-credentials');
    expect(objectsOf(database)).toEqual(objectsOf(create({ engine, ...props, credentials: Credentials.generated() })));
  });

  test.each<[string, DatabaseEngine, Props?]>([
    ['etcd', Engine.etcd({ version: '3.7.1' })],
    ['ZooKeeper', Engine.zookeeper()],
    ['an open Kafka', Engine.kafka({ version: '4.3.1', authentication: false }), TLS],
    ['an open Valkey', Engine.valkey({ version: '9.1', sentinel: false, authentication: false })],
    [
      'an open OpenSearch',
      Engine.opensearch({ version: '3.4.0', configuration: { 'plugins.security.disabled': 'true' } }),
    ],
  ])('are not forced on %s, whose clients may have none', (_, engine, props = {}) => {
    const database = create({ engine, ...props });
    expect(database.credentialsSecretName).toBeUndefined();
    expect(find(objectsOf(database), 'NetworkPolicy').spec.ingress.every(({ from }: any) => from)).toBe(true);
  });

  test('of the user stay', () => {
    expect(create({ credentials: Credentials.fromSecretName('own') }).credentialsSecretName).toBe('own');
  });
});

describe('a NetworkPolicy that the program does not mention', () => {
  test('is named if it admits no application', () => {
    expect(warningsOf(() => objectsOf(create()))).toMatch(/no pod of this app is connected.*Use connect, or select/);
    expect(warningsOf(() => connected())).toBe('');
    const clients = [kplus.Pods.select(Testing.chart(), 'Application', { labels: { app: 'shop' } })];
    expect(warningsOf(() => objectsOf(create({ clients })))).toBe('');
    expect(warningsOf(() => objectsOf(create({ clients: [] })))).toBe('');
  });
});

test('Defaults.V1_7 selects nothing', () => {
  const textOf = (props: Props): string =>
    Chart.of(create({ clients: [], ...props }))
      .toJson()
      .map((each) => JSON.stringify(each))
      .join();
  expect(textOf({ defaults: Defaults.V1_7 })).toBe(textOf({}));
  expect(find(objectsOf(create()), 'StatefulSet').metadata.annotations['cdk8s-stateful/defaults']).toBe('1.7');
});

describe('a program without types', () => {
  const claim = backupClaim();
  const databases = [{ name: 'shop', credentialsSecretName: 'shop' }];
  const objectStore = { path: 'backups', secretName: 'store' };
  const credentials = Credentials.fromSecretName('own');

  test.each<[string, object, string, Props]>([
    ['an earlier version', { defaults: '1.4' }, 'Leave it out, and run plan', {}],
    ['a member that the enum has lost', { defaults: Reflect.get(Defaults, 'V1_4') }, 'Leave it out, and run plan', {}],
    ['backup', { backup: { claim } }, 'Write backups: Backups.toClaim', { backups: Backups.toClaim(claim) }],
    ['restore', { restore: { claim } }, 'Write initialData', { initialData: InitialData.fromBackupsInClaim(claim) }],
    [
      'credentialsSecretName',
      { credentialsSecretName: 'own' },
      'Write credentials: Credentials.fromSecretName(name)',
      { credentials },
    ],
    [
      'credentialsSecretKeys',
      { credentials, credentialsSecretKeys: {} },
      'fromSecretName(name, keys)',
      { credentials },
    ],
    [
      'objectStore',
      { backups: Backups.toClaim(claim, { objectStore } as object) },
      'Write backups: Backups.toBucket',
      { backups: Backups.toBucket(BUCKET) },
    ],
    [
      'archive',
      { engine: postgresql({ archive: claim } as object) },
      'Write backups: Backups.toBucket',
      { backups: Backups.toBucket(BUCKET) },
    ],
  ])('is refused for %s', (_, removed, advice, advised) => {
    expect(() => create(removed)).toThrow(advice);
    expect(refusals('1.34', objectsOf(create(advised)))).toEqual([]);
  });

  test.each([...ENGINES.filter(hasLogins), { name: 'redis', version: '8.2' } as Descriptor])(
    'has the option databases only if $name has no addDatabase',
    (descriptor) => {
      const declare = () => create({ engine: engineOf(descriptor, { databases }) });
      if (hasDatabasesOption(descriptor)) expect(declare).not.toThrow();
      else
        expect(declare).toThrow(
          'the engine has databases, which no longer exists: it would have no effect. Write addDatabase(',
        );
    },
  );
});

test('two databases with the same id get one error each, until one has a name', () => {
  const synthesize = (name?: string) => {
    const chart = Testing.chart();
    for (const [id, props] of Object.entries({ a: {}, b: { name } })) {
      const database = create(props, new Construct(chart, id), 'Database');
      database.addCertificate();
      database.addPooler();
      database.addDatabase('shop');
    }
    return Testing.synth(chart);
  };
  expect(synthesize).toThrow(/^Validation failed.*(\n.*is a StatefulSet named 'database' as well.*){2}$/);
  expect(() => synthesize('other')).not.toThrow();
});

test('a migration without a claim gets a warning', () => {
  const migrate = (props: Props) => () =>
    create({ engine: postgresql({ standalone: true }), replicas: 1, ...props })
      .addDatabase('shop')
      .addMigration({ image: 'shop:42', args: ['migrate'] });
  expect(warningsOf(migrate({ claim: Claim.none() }))).toMatch(/the migration does not run again. Leave claim out/);
  expect(warningsOf(migrate({}))).toBe('');
});
