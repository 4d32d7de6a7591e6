/** Each property of a database with values to add, change and remove. edits.test.ts fails for a property that is missing here. */
import { Cron, Duration, Size, Testing } from 'cdk8s';
import {
  AntiAffinity,
  Backups,
  Bucket,
  Claim,
  ClaimRetention,
  Credentials,
  DatabaseEngine,
  Defaults,
  DisruptionBudget,
  GoverningService,
  InitialData,
  KubernetesVersion,
  StatefulDatabaseProps,
  UpdateStrategy,
  WhenUnsatisfiable,
  Zones,
} from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { type Descriptor, hasDatabasesOption, hasLogins } from '../engines/shared/descriptor';
import { backupClaim } from '../engines/shared/synthesized';

export interface Row {
  /** The first is added and removed. The second, if there is one, replaces the first. A function gets the engine. */
  readonly values: readonly [unknown, unknown?];
  /** A property that is always there can only change. */
  readonly isRequired?: true;
  /** Properties and options of the engine that both sides need. */
  readonly props?: Partial<StatefulDatabaseProps>;
  readonly options?: object;
  /** Properties that go with the values, and not with their absence. */
  readonly along?: Partial<StatefulDatabaseProps>;
}

const gibibytes = Size.gibibytes;
const memory = (size: number) => ({ memory: { request: gibibytes(size), limit: gibibytes(size) } });
const account = (name: string) => kplus.ServiceAccount.fromServiceAccountName(Testing.chart(), name, name);
const spread = (whenUnsatisfiable: WhenUnsatisfiable) => [{ topology: kplus.Topology.ZONE, whenUnsatisfiable }];
const block = (cidr: string) => [kplus.NetworkPolicyIpBlock.ipv4(Testing.chart(), 'office', cidr)];
const fromFile = (file: string) => InitialData.fromBackupsInClaim(backupClaim(), { file });
const keys = (prefix: string) =>
  Object.fromEntries(['tls.crt', 'tls.key', 'ca.crt'].map((file) => [file, prefix + file]));

/** `engine` has the rows of its options. */
export const PROPERTIES: {
  readonly [Name in Exclude<keyof StatefulDatabaseProps, 'engine' | 'follows' | 'takeover'>]-?: Row;
} = {
  name: { values: ['db', 'other'], isRequired: true },
  // Without the property, there are three: so servers are added, and removed.
  replicas: { values: [5] },
  storage: { values: [gibibytes(10), gibibytes(20)], isRequired: true },
  defaults: { values: [Defaults.V1_7] },
  mayStartEmpty: { values: [true] },
  initialStorage: { values: [gibibytes(10), gibibytes(5)], along: { storage: gibibytes(20) } },
  maxStorage: { values: [gibibytes(100), gibibytes(200)] },
  storageClassName: { values: ['fast', 'slow'] },
  claim: { values: [Claim.template({ labels: { backup: 'daily' } }), Claim.none()] },
  claimName: { values: ['files', 'volume'] },
  matchLabels: { values: [{ app: 'a' }, { app: 'b' }] },
  service: { values: [GoverningService.create({ name: 'a' }), GoverningService.create({ name: 'b' })] },
  labels: { values: [{ team: 'a' }, { team: 'b' }] },
  image: { values: ['mirror.example.com/IMAGE', 'other.example.com/IMAGE'] },
  imagePullSecretNames: { values: [['a'], ['b']] },
  resources: { values: [memory(2), memory(4)] },
  securityContext: {
    values: [
      { user: 2000, group: 2000, fsGroup: 2000 },
      { user: 3000, group: 3000, fsGroup: 3000 },
    ],
  },
  serviceAccount: { values: [account('a'), account('b')] },
  credentials: {
    values: [Credentials.fromSecretName('passwords'), Credentials.generated()],
    isRequired: true,
    props: { credentials: undefined },
  },
  accounts: {
    values: [{ image: 'a/curl:1' }, { image: 'b/curl:1' }],
    props: { tlsSecretName: undefined },
  },
  tls: { values: [false], props: { tlsSecretName: undefined } },
  tlsSecretName: { values: ['certificate', 'other'], props: { tlsSecretName: undefined } },
  tlsSecretKeys: { values: [keys('a-'), keys('b-')], props: { tlsSecretName: 'certificate' } },
  clients: { values: [block('10.1.0.0/16'), block('10.2.0.0/16')] },
  defaultDeny: { values: [true] },
  clientServices: { values: [{ annotations: { a: '1' } }, { type: kplus.ServiceType.LOAD_BALANCER }] },
  clientServicesByName: {
    values: [(engine: DatabaseEngine) => ({ [engine.clientServices({} as any)[0].name]: { annotations: { a: '1' } } })],
  },
  guards: { values: [{ order: true, deletionProtection: true, installedPolicies: true }] },
  evictableJobs: { values: [true], props: { backups: Backups.toClaim(backupClaim()) } },
  metrics: { values: [true] },
  metricsClients: {
    values: [block('10.0.0.0/8'), block('192.168.0.0/16')],
    props: { metrics: true, clients: [] },
  },
  backups: { values: [Backups.toClaim(backupClaim()), Backups.toClaim(backupClaim(), { schedule: Cron.weekly() })] },
  initialData: { values: [fromFile('a.gz'), fromFile('b.gz')] },
  probeTimeout: { values: [Duration.seconds(41), Duration.seconds(42)] },
  startupTimeout: { values: [Duration.hours(2), Duration.hours(3)] },
  terminationGracePeriod: { values: [Duration.minutes(11), Duration.minutes(12)] },
  persistentVolumeClaimRetentionPolicy: {
    values: [{ whenScaled: ClaimRetention.DELETE }, { whenDeleted: ClaimRetention.DELETE }],
  },
  podManagementPolicy: {
    values: [kplus.PodManagementPolicy.ORDERED_READY, kplus.PodManagementPolicy.PARALLEL],
    isRequired: true,
  },
  updateStrategy: { values: [UpdateStrategy.onDelete(), UpdateStrategy.rollingUpdate({ partition: 1 })] },
  disruptionBudget: { values: [DisruptionBudget.none()] },
  antiAffinity: { values: [AntiAffinity.NONE, AntiAffinity.PREFERRED] },
  topologySpreadConstraints: {
    // The second value is the default.
    values: [spread(WhenUnsatisfiable.DO_NOT_SCHEDULE), spread(WhenUnsatisfiable.SCHEDULE_ANYWAY)],
  },
  zones: { values: [Zones.fromNode()] },
  priorityClassName: { values: ['high', 'higher'] },
  kubernetes: { values: [KubernetesVersion.of('1.33'), KubernetesVersion.of('1.34')] },
};

const image = (name: string, more: Omit<Row, 'values'> = {}): Row => ({
  values: [`a/${name}:1`, `b/${name}:1`],
  ...more,
});
const setting = (name: string, from: string, to: string): Row => ({ values: [{ [name]: from }, { [name]: to }] });
/** Within one major version. */
const version = (from: string, to: string): Row => ({ values: [from, to], isRequired: true });
const shop = { name: 'shop', credentialsSecretName: 'shop' };
/** The change is another name. */
const databases: Row = { values: [[shop], [{ ...shop, name: 'store' }]] };
const exporterImage = image('exporter', { props: { metrics: true } });
const backedUp = { props: { backups: Backups.toClaim(backupClaim()) } };
const search = {
  databases,
  exporterImage,
  isFormed: { values: [true] },
  configuration: setting('node.attr.a', '1', '2'),
  shellImage: image('busybox', backedUp),
} as const;

/** The options of each engine, and the interface that declares them. */
export const OPTIONS: {
  readonly [Name in Descriptor['name']]?: readonly [type: string, rows: { readonly [option: string]: Row }];
} = {
  postgresql: [
    'PostgresqlOptions',
    {
      version: version('17.9-trixie', '17.10-trixie'),
      upgradeFrom: { values: [{ version: '16' }] },
      superuserAccess: { values: [false, true] },
      failover: { values: [{ image: 'a/patroni:17' }, { image: 'b/patroni:17' }] },
      standalone: { values: [true], props: { replicas: 1 } },
      parameters: setting('work_mem', '5MB', '6MB'),
      exporterImage,
    },
  ],
  mysql: [
    'MysqlOptions',
    {
      version: version('8.4.5', '8.4.6'),
      asynchronous: { values: [true] },
      configuration: setting('max_connections', '200', '300'),
      proxyImage: image('haproxy'),
      exporterImage,
    },
  ],
  mariadb: [
    'MariadbOptions',
    {
      version: version('11.8.2', '11.8.3'),
      asynchronous: { values: [true] },
      configuration: setting('max_connections', '200', '300'),
      exporterImage,
    },
  ],
  mongodb: [
    'MongodbOptions',
    {
      version: version('8.0.10', '8.0.11'),
      configuration: setting('storage.oplogMinRetentionHours', '1', '2'),
      exporterImage,
    },
  ],
  valkey: [
    'ValkeyOptions',
    {
      version: version('9.0', '9.1'),
      configuration: setting('maxmemory-policy', 'allkeys-lru', 'allkeys-lfu'),
      configurationLines: { values: [['timeout 1'], ['timeout 2']] },
      cacheMemory: { values: [gibibytes(1), gibibytes(2)], options: { standalone: true }, props: { replicas: 1 } },
      sentinel: { values: [false] },
      standalone: { values: [true], props: { replicas: 1 } },
      primaryName: { values: ['a', 'b'] },
      domain: { values: ['a.svc', 'b.svc'] },
      authentication: { values: [false], options: { sentinel: false }, along: { credentials: undefined } },
      proxyImage: image('haproxy'),
      exporterImage,
    },
  ],
  etcd: [
    'EtcdOptions',
    {
      version: version('3.6.6', '3.6.7'),
      isFormed: { values: [true] },
      configuration: setting('snapshot-count', '1000', '2000'),
      rootSecretName: { values: ['a', 'b'], ...backedUp },
      shellImage: image('busybox'),
    },
  ],
  kafka: [
    'KafkaOptions',
    {
      version: version('4.3.0', '4.3.1'),
      authentication: { values: [false], along: { credentials: undefined } },
      configuration: setting('log.retention.hours', '1', '2'),
      exporterImage,
    },
  ],
  nats: [
    'NatsOptions',
    {
      version: version('2.14.1', '2.14.2'),
      configuration: setting('max_payload', '2MB', '4MB'),
      exporterImage,
      shellImage: image('busybox'),
      backupImage: image('nats-box', backedUp),
    },
  ],
  rabbitmq: [
    'RabbitmqOptions',
    {
      version: version('4.3.0', '4.3.1'),
      configuration: setting('consumer_timeout', '100000', '200000'),
      backupImage: image('curl', backedUp),
    },
  ],
  zookeeper: [
    'ZookeeperOptions',
    {
      version: version('3.9.3', '3.9.4'),
      logStorage: { values: [gibibytes(1), gibibytes(2)] },
      configuration: setting('maxSessionTimeout', '50000', '60000'),
    },
  ],
  cassandra: [
    'CassandraOptions',
    {
      version: version('5.0.4', '5.0.5'),
      databases,
      configuration: setting('concurrent_writes', '48', '64'),
      repair: { values: [false] },
      repairSchedule: { values: [Cron.daily(), Cron.weekly()] },
      exporterImage,
    },
  ],
  clickhouse: [
    'ClickhouseOptions',
    { version: version('25.8.1', '25.8.2'), databases, configuration: setting('max_connections', '200', '300') },
  ],
  elasticsearch: ['SearchOptions', { version: version('9.2.2', '9.2.3'), ...search }],
  opensearch: ['SearchOptions', { version: version('3.3.0', '3.4.0'), ...search }],
};

/** The one row of a method. Its values are those of the option `databases`. */
export const ADD_DATABASE = 'addDatabase';

const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' });

/** The samples that differ for PostgreSQL, whose servers back up to a bucket by themselves. */
const OF_POSTGRESQL: { readonly [name: string]: Row } = {
  backups: { values: [Backups.toBucket(bucket), Backups.toBucket(bucket, { schedule: Cron.weekly() })] },
  initialData: { values: [InitialData.fromBackups(bucket), InitialData.fromBackups(bucket, { name: 'other' })] },
  zones: { values: [Zones.fromNode(), Zones.fromNode({ image: 'a/curl:1' })] },
};

/** The row of a property, of an option of the engine, or of `addDatabase`. */
export function rowOf(engine: Descriptor, name: string): Row {
  if (name === ADD_DATABASE) return databases;
  const own = engine.name === 'postgresql' ? OF_POSTGRESQL[name] : undefined;
  return own ?? PROPERTIES[name as keyof typeof PROPERTIES] ?? OPTIONS[engine.name]![1][name];
}

export const rowNames = (engine: Descriptor): string[] => [
  ...Object.keys(PROPERTIES),
  ...Object.keys(OPTIONS[engine.name]![1]),
  ...(hasLogins(engine) && !hasDatabasesOption(engine) ? [ADD_DATABASE] : []),
];
