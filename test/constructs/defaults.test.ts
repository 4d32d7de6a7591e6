/** Goal: the shortest program with `Defaults.V1_4` is the safe one, and earlier programs only get a reminder. */
import { App, Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { Construct } from 'constructs';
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
} from '../../src';

type Props = Partial<StatefulDatabaseProps>;

const postgresql = (options: Partial<PostgresqlOptions> = {}) => Engine.postgresql({ version: '17', ...options });

function create(props: Props = {}, scope: Construct = Testing.chart(), id = 'orders'): StatefulDatabase {
  const usual = { defaults: Defaults.V1_4, engine: postgresql(), replicas: 3, storage: Size.gibibytes(10) };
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

test('an engine that two databases share has failover only in the one with these defaults', () => {
  const engine = postgresql();
  expect(hasPatroni(connected({ engine }))).toBe(true);
  const earlier = connected({ engine, defaults: Defaults.V1_3, credentials: Credentials.generated() });
  expect(hasPatroni(earlier)).toBe(false);
  expect(find(earlier, 'NetworkPolicy')).toBeUndefined();
  expect(() => create({ engine, defaults: Defaults.V1_3 })).toThrow('PostgreSQL has no credentials');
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

  test('is upgraded under defaults that add no failover', () => {
    const upgrade = { version: '18', upgradeFrom: { version: '17' } };
    expect(() => create({ engine: postgresql({ ...upgrade, ...standalone }), replicas: 1 })).toThrow(
      'leave standalone out, and write defaults: Defaults.V1_3 with credentials and clients',
    );
    const advised = { defaults: Defaults.V1_3, credentials: Credentials.generated(), clients: [] };
    expect(hasPatroni(connected({ engine: postgresql(upgrade), replicas: 1, ...advised }))).toBe(false);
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
  const databases = [{ name: 'shop', credentialsSecretName: 'shop' }];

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
    ['Kafka with users', Engine.kafka({ version: '4.3.1', databases }), TLS],
  ])('are generated for %s', (_, engine, props = {}) => {
    const database = create({ engine, ...props });
    expect(database.credentialsSecretName).toBe('orders-credentials');
    expect(objectsOf(database)).toEqual(objectsOf(create({ engine, ...props, credentials: Credentials.generated() })));
  });

  test.each<[string, DatabaseEngine, Props?]>([
    ['etcd', Engine.etcd({ version: '3.7.1' })],
    ['ZooKeeper', Engine.zookeeper()],
    ['Kafka', Engine.kafka({ version: '4.3.1' }), TLS],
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

  test.each<Props>([{ credentials: Credentials.fromSecretName('own') }, { credentialsSecretName: 'own' }])(
    'of the user stay',
    (props) => expect(create(props).credentialsSecretName).toBe('own'),
  );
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

test.each([
  [undefined, [expect.stringMatching(/^shop\/a: defaults is not set: [^\n]*Defaults.V1_7[^\n]*$/)]],
  [Defaults.V1_2, []],
  [Defaults.V1_3, []],
])('with the defaults %s, an app with two databases prints %j', (defaults, lines) => {
  const emit = jest.spyOn(process, 'emitWarning').mockImplementation();
  const chart = new Chart(new App(), 'shop');
  for (const id of ['a', 'b']) create({ defaults, credentials: Credentials.generated() }, chart, id);
  chart.toJson();
  expect(emit.mock.calls.map(([message]) => message)).toEqual(lines);
  emit.mockRestore();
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
