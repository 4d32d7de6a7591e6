/** Everything that a version of `Defaults` switches. The constructs, `plan` and the manual read this table. */

/** The values of `Defaults`, the oldest first. A database without `defaults` has the first. */
export const VERSIONS = ['1.2', '1.3', '1.4', '1.7'] as const;
export type DefaultsVersion = (typeof VERSIONS)[number];

/** The property that all advice recommends. */
export const NEWEST_DEFAULTS = 'defaults: Defaults.V1_7';

export interface Feature {
  readonly since: DefaultsVersion;
  /**
   * Its lines in a plan, each for these engines or for all. Empty if the line of another feature names it, or if it
   * changes nothing for a database that runs.
   */
  readonly plan: readonly (readonly [text: string, engines?: readonly string[]])[];
  /** Its rows in docs/how-to/earlier-defaults.md. */
  readonly manual: readonly (readonly [subject: string, before: string, after: string])[];
}

const POSTGRESQL = ['postgresql'];
const VALKEY = ['valkey', 'redis'];
const MYSQL = ['mysql', 'mariadb'];

export const FEATURES = {
  serverRequests: {
    since: '1.3',
    plan: [['requests of CPU and memory for each container without them']],
    manual: [
      [
        'requests of a server, unless `resources` has them',
        'none, so it starves on a busy node',
        '100m CPU and 256 MiB. MySQL, MariaDB, MongoDB and ZooKeeper get 512 MiB; Kafka and ClickHouse 1 GiB; Cassandra and the search engines 2 GiB',
      ],
    ],
  },
  podsFollowServers: {
    since: '1.3',
    plan: [["the servers' kinds of limits, nodes, pull secrets and ids for the database's other pods"]],
    manual: [
      [
        'other containers, if the servers have limits',
        'no CPU limit',
        "Jobs get the servers' limits. The others get 500m CPU, and 256 MiB unless they have a limit",
      ],
      [
        'nodes of accounts, pooler, backup and restore',
        'any without taints, or their `scheduling`',
        "the nodes of the servers, or their `scheduling`. Accounts and pooler also have the servers' priority",
      ],
      ['a migration without `before`', 'the user of its image, on any node', 'the user and the nodes of the servers'],
    ],
  },
  platformChoosesIds: {
    since: '1.3',
    plan: [],
    manual: [['`securityContext: {}`', 'exporter, migration and pooler keep their user ids', 'no pod names an id']],
  },
  backupTimeout: {
    since: '1.3',
    plan: [['a timeout of 23 hours for backups without backup.timeout']],
    manual: [
      [
        'a backup without `backup.timeout`',
        'has no timeout, so one that hangs blocks the next',
        'fails after 23 hours',
      ],
    ],
  },
  archiveUploads: {
    since: '1.3',
    plan: [['a CronJob that uploads the archive, if there is one and an object store', POSTGRESQL]],
    manual: [
      [
        "PostgreSQL's `archive` reaches `backup.objectStore`",
        'with each backup',
        'also every five minutes, by a CronJob',
      ],
    ],
  },
  watchedSecrets: {
    since: '1.3',
    plan: [['for the accounts Deployment, the right to watch the Secrets that it may read']],
    manual: [['the Deployment `<name>-accounts`', 'polls its Secrets every 15 seconds', 'may watch them']],
  },
  migrationGate: {
    since: '1.3',
    plan: [['for migrations, the right to read pods, with which they wait for their turn']],
    manual: [
      [
        'the Job of `addMigration`',
        'starts when the servers answer',
        '[waits for its turn](connect-an-application.md#run-migrations), and may read pods for that',
      ],
    ],
  },
  clientTimeouts: {
    since: '1.3',
    plan: [["a timeout for clients, no entry without a grant, and the owner's settings for migrations", POSTGRESQL]],
    manual: [
      [
        'clients of PostgreSQL',
        'have no timeout',
        "get one of 10 seconds for connecting. The pooler ignores a driver's `statement_timeout`, and does not refuse it",
      ],
    ],
  },
  ownerPrivileges: {
    since: '1.3',
    plan: [['time zones, and triggers and functions for owners', MYSQL]],
    manual: [
      [
        'roles of PostgreSQL',
        'can enter every database',
        "need a grant; existing roles that you have created by hand get one. A role with `Access.OWNER` has the owner's settings, and the owner owns the declared extensions",
      ],
      [
        'MySQL and MariaDB',
        'have no time zones. Owners cannot create or import triggers and functions',
        'load them. Owners can create triggers and functions',
      ],
    ],
  },
  valkeyProxy: {
    since: '1.3',
    plan: [['all keys for the database of addDatabase, and with Sentinel a proxy and a plain URL', VALKEY]],
    manual: [
      [
        'Valkey with Sentinel',
        'clients ask Sentinel',
        'each pod also runs HAProxy. The URL leads to `<name>-read-write`, which a certificate has to name',
      ],
    ],
  },
  wholeServer: {
    since: '1.3',
    plan: [],
    manual: [
      ['`addDatabase` of Valkey', 'gives a prefix of keys', 'gives all keys, unless you write `wholeServer: false`'],
    ],
  },
  nativeSidecars: {
    since: '1.3',
    plan: [['native sidecars under Istio and Linkerd']],
    manual: [
      [
        'Istio and Linkerd',
        'their default',
        "native sidecars. Other pods copy the servers' label or annotation for injection",
      ],
    ],
  },
  bootstrapMarker: {
    since: '1.3',
    plan: [
      [
        'a Job with a Role that writes the bootstrap marker, so that the database does not start empty (see mayStartEmpty)',
      ],
    ],
    manual: [
      [
        'all volumes are lost',
        'the database starts empty',
        'it [refuses to start empty](../reference/stateful-database.md#the-bootstrap-marker). That adds a Job with a Role',
      ],
    ],
  },
  jobLogsInStatus: {
    since: '1.3',
    plan: [],
    manual: [
      [
        'the last log lines of a failed Job',
        'are only in its log',
        "are also in the pod's status, where `diagnose` reads them",
      ],
    ],
  },
  defaultsAnnotation: {
    since: '1.3',
    plan: [],
    manual: [['the version of the defaults', 'is in no manifest', 'is an annotation of the StatefulSet']],
  },
  generatedCredentials: {
    since: '1.4',
    plan: [],
    manual: [
      [
        'without `credentials`',
        'an engine that needs passwords is refused',
        'it gets `Credentials.generated()`. Kafka runs without them unless it has `databases`; etcd and ZooKeeper have none',
      ],
    ],
  },
  closedNetwork: {
    since: '1.4',
    plan: [['without clients, a NetworkPolicy that admits only connected workloads']],
    manual: [
      [
        'without `clients`',
        'every pod may connect',
        '[only connected workloads](../reference/stateful-database.md#network-policies)',
      ],
    ],
  },
  scriptsConfigMap: {
    since: '1.4',
    plan: [['a ConfigMap with the scripts that were in the commands of containers']],
    manual: [
      [
        'scripts',
        'partly in the commands of containers, with split lines',
        '[whole, in ConfigMaps](../reference/stateful-database.md#scripts) that come last',
      ],
    ],
  },
  metricsLabel: {
    since: '1.4',
    plan: [['with metrics, a label of their Service by which the ServiceMonitor selects it']],
    manual: [
      [
        'the ServiceMonitor selects by',
        "`app.kubernetes.io/name` and `instance`, which Flux's `commonMetadata` can replace",
        '`cdk8s-stateful/metrics-of`',
      ],
    ],
  },
  protectedJobs: {
    since: '1.4',
    plan: [
      ['for the pods of Jobs, the labels of the database, and annotations that keep autoscalers from evicting them'],
    ],
    manual: [
      [
        'the pods of backups, restores and repairs',
        'lack `labels`',
        'have them. Like the pods of migrations, they are [protected from autoscalers](run-on-your-platform.md#autoscalers)',
      ],
    ],
  },
  boundBackupClaim: {
    since: '1.4',
    plan: [['with a PVC for backups, a Job that mounts it once, so that it is not Pending']],
    manual: [
      ['a PVC that only backups mount', 'can be Pending until the first backup', 'is bound by the Job `<name>-bind-*`'],
    ],
  },
  sharedCloudIdentity: {
    since: '1.4',
    plan: [['with defaultDeny and serviceAccount, a way to the identity agent for pods that use an object store']],
    manual: [
      [
        '`defaultDeny` with `serviceAccount` and an object store',
        "blocks the node's identity agent",
        '[allows it](run-on-your-platform.md#a-cloud-identity)',
      ],
    ],
  },
  failover: {
    since: '1.4',
    plan: [["failover unless the server is standalone, with Patroni's image and a Role for the servers", POSTGRESQL]],
    manual: [
      [
        'PostgreSQL without `failover` or `standalone`',
        'a fixed primary',
        '[failover](../reference/engines/postgresql.md#failover). **A fixed primary has to stop for that**: take the steps that `plan` prints, or stay on `Defaults.V1_3`',
      ],
    ],
  },
  fullVolumeReadiness: {
    since: '1.4',
    plan: [['for a standalone server, no clients while its volume is full', POSTGRESQL]],
    manual: [
      [
        'a `standalone` PostgreSQL whose volume is full',
        'ready until it crashes',
        'not ready, and `diagnose` names the volume',
      ],
    ],
  },
  valkeyForkMemory: {
    since: '1.4',
    plan: [
      ['a maxmemory of 40% of the memory limit instead of 75%: with more data, it evicts or refuses writes', VALKEY],
    ],
    manual: [
      [
        '`maxmemory` of Valkey',
        'three quarters of the memory limit, so a full server can be killed',
        '40%. **If the data is larger, raise the limit in the same merge**, or the server evicts keys or refuses writes',
      ],
    ],
  },
  valkeyReplication: {
    since: '1.4',
    plan: [['a replication buffer of an eighth of that limit, and for a cache writes without a replica', VALKEY]],
    manual: [
      [
        'replication of Valkey',
        'a buffer of at least 256 MiB; no writes without a replica',
        'buffer and backlog follow the memory limit; a cache writes without a replica',
      ],
    ],
  },
  standaloneReload: {
    since: '1.4',
    plan: [],
    manual: [['`parameters` of PostgreSQL without failover', 'restart the servers', 'are reloaded where possible']],
  },
  inMemoryRestore: {
    since: '1.4',
    plan: [],
    manual: [['the restore of Valkey', 'requests 128 MiB', 'has the resources of a server']],
  },
  boundedBinaryLogs: {
    since: '1.4',
    plan: [['with asynchronous, the purge of binary logs beyond a fifth of the storage', MYSQL]],
    manual: [['binary logs with `asynchronous`', '30 days', 'also at most a fifth of `storage`']],
  },
  boundedTransactions: {
    since: '1.4',
    plan: [
      [
        'in a group, the rejection of transactions beyond a sixteenth of the memory limit, also below 150 MB',
        ['mysql'],
      ],
    ],
    manual: [
      [
        'a transaction in a MySQL group',
        'up to a sixteenth of the memory limit, or 150 MB if that is more',
        'up to that sixteenth',
      ],
    ],
  },
  mysqlReservedConnections: {
    since: '1.4',
    plan: [['20 connections that no single account can take, and logs of a fiftieth of the storage', MYSQL]],
    manual: [['connections of MySQL and MariaDB', 'one account can take all', 'it leaves 20']],
  },
  postgresqlReservedConnections: {
    since: '1.4',
    plan: [['6 connections that only backups, migrations and metrics can take, and a larger max_wal_size', POSTGRESQL]],
    manual: [
      [
        'connections of PostgreSQL 16 and later',
        'the backup shares the three of the superuser',
        'six more are reserved, also for migrations and the exporter',
      ],
    ],
  },
  logsFollowStorage: {
    since: '1.4',
    plan: [],
    manual: [
      [
        "redo logs, Galera's cache, the oplog and MongoDB's checkpoints, `max_wal_size`",
        "the servers' defaults, and at most 1 GB of WAL",
        'follow `storage`',
      ],
    ],
  },
  migrationAwaitsBackup: {
    since: '1.4',
    plan: [
      ['for migrations, the right to list pods, with which they wait for a running backup', [...POSTGRESQL, ...MYSQL]],
    ],
    manual: [
      [
        'a migration during a dump',
        'the dump gives way, and begins again',
        'the migration waits, and may list pods for that',
      ],
    ],
  },
  mongodbCache: {
    since: '1.4',
    plan: [
      [
        'a cache of half of the memory beyond 1 GiB, and on new volumes an oplog of a tenth of the storage',
        ['mongodb'],
      ],
    ],
    manual: [
      ['the cache of MongoDB', 'half of the memory limit, or of the node', 'half of the limit or request beyond 1 GiB'],
    ],
  },
  heapFollowsRequest: {
    since: '1.4',
    plan: [
      [
        'without a memory limit, a heap that follows the request',
        ['cassandra', 'kafka', 'opensearch', 'elasticsearch'],
      ],
    ],
    manual: [
      [
        'heaps of Cassandra, Kafka and the search engines without a memory limit',
        "the image's default, up to half of the node",
        'follow the request, counted as at least 2 GiB',
      ],
    ],
  },
  boundedHints: {
    since: '1.4',
    plan: [['a limit for the hints of each peer, of a tenth of the storage', ['cassandra']]],
    manual: [["Cassandra's hints", 'three hours', 'also at most a tenth of `storage` for each peer']],
  },
  boundedLogTables: {
    since: '1.4',
    plan: [['a limit of seven days for the largest log tables', ['clickhouse']]],
    manual: [["ClickHouse's largest log tables", 'are kept forever', 'seven days']],
  },
  queueAccounts: {
    since: '1.4',
    plan: [
      ['without databases, a loop in each server that applies addDatabase', ['rabbitmq', 'nats']],
      ['without databases, the image with a shell', ['nats']],
      ['with credentials, an authorizer: a user that admin has created needs ACLs', ['kafka']],
    ],
    manual: [
      [
        'RabbitMQ, NATS and Kafka without `databases`',
        'have no logins for applications',
        'apply `addDatabase`. NATS runs its `alpine` image, and **a Kafka with `credentials` gets an authorizer, so a user that `admin` has created needs ACLs**',
      ],
    ],
  },
  hourlyPurge: {
    since: '1.4',
    plan: [['an hourly purge of the logs', ['zookeeper']]],
    manual: [["ZooKeeper's old logs", 'are purged each day', 'each hour']],
  },
  natsLoginBesideUrl: {
    since: '1.4',
    plan: [],
    manual: [['a Node client of NATS with `url`', 'gets only the URL', 'also gets `NATS_USER` and `NATS_PASSWORD`']],
  },
  natsRequiresPeers: {
    since: '1.4',
    plan: [],
    manual: [['NATS with one server', 'gets a warning', 'is refused']],
  },
  lateCertificate: {
    since: '1.4',
    plan: [],
    manual: [['an engine that needs TLS', 'needs `tlsSecretName`', 'also takes `addCertificate()` alone']],
  },
  presentVariableIndexes: {
    since: '1.4',
    plan: [],
    manual: [
      [
        'the index of a variable in a JSON patch',
        'may also be the index in release 1.3.0',
        'is the index in the manifest',
      ],
    ],
  },
  constructAnnotation: {
    since: '1.4',
    plan: [],
    manual: [['the path of the construct', 'is in no manifest', 'is an annotation of the StatefulSet']],
  },
  imageRegistries: {
    since: '1.7',
    plan: [['the registry in the name of each image that the library chooses']],
    manual: [
      [
        'the images that the library chooses',
        'short names such as `postgres`, which CRI-O can refuse',
        'full names such as `docker.io/library/postgres`. **Write those in `images` of Kustomize, and in rules for mirrors**',
      ],
    ],
  },
  zoneSpread: {
    since: '1.7',
    plan: [['without topologySpreadConstraints, a preference for different zones']],
    manual: [
      [
        'without `topologySpreadConstraints`',
        'servers prefer different zones only with `zones`',
        'they do, unless `antiAffinity` is `NONE`. A server with a zonal volume stays in its zone',
      ],
    ],
  },
  poolerKeptApart: {
    since: '1.7',
    plan: [['with a pooler, the required anti-affinity and zone spread of the servers for its pods too']],
    manual: [
      [
        'the pods of a pooler',
        'prefer different nodes',
        'follow the required anti-affinity and the required zone spread of the servers, if they are no more than the servers',
      ],
    ],
  },
  drainGoesFirst: {
    since: '1.7',
    plan: [['with the order guard, a minReadySeconds of 10, so that a waiting drain goes before an update']],
    manual: [
      [
        'with the order guard',
        'a drain and an update can stop two pods together',
        '`minReadySeconds: 10`, so a waiting drain goes first. Each step of an update takes that much longer',
      ],
    ],
  },
  lockTimeout: {
    since: '1.7',
    plan: [['for migrations, a timeout of five seconds for each wait for a lock', [...POSTGRESQL, ...MYSQL]]],
    manual: [
      [
        'a migration of PostgreSQL, MySQL or MariaDB that waits for a lock',
        'blocks the queries on its table for as long',
        '[gives up after five seconds, and tries again](connect-an-application.md#locks). **A tool that runs `CREATE INDEX CONCURRENTLY` has to lift that timeout**',
      ],
    ],
  },
  mongodbConnectTimeout: {
    since: '1.7',
    plan: [['a timeout for clients', ['mongodb']]],
    manual: [
      [
        'clients of MongoDB',
        "can wait 40 seconds for a lost primary, unless `urlParameters` has `connectTimeoutMS: '5000'`",
        'get that parameter in their URL. **Do not append it a second time**',
      ],
    ],
  },
  generatedPrimaryKeys: {
    since: '1.7',
    plan: [['in a group, an invisible primary key for each new table without a primary key', ['mysql']]],
    manual: [
      [
        'a new table without a primary key, in a MySQL group',
        'takes no writes',
        '[gets an invisible primary key](../reference/engines/mysql.md#primary-keys)',
      ],
    ],
  },
} satisfies Record<string, Feature>;

/** @param database the properties of a database, or the request to its engine */
export function isOn(database: { readonly defaults?: DefaultsVersion }, feature: keyof typeof FEATURES): boolean {
  return VERSIONS.indexOf(database.defaults ?? VERSIONS[0]) >= VERSIONS.indexOf(FEATURES[feature].since);
}

/** The features that `to` has and `from` lacks. None if a version is of a later release than this one. */
export function featuresBetween(from: string, to: string): Feature[] {
  const versions: readonly string[] = VERSIONS;
  if (!versions.includes(from)) return [];
  const added = versions.slice(versions.indexOf(from) + 1, versions.indexOf(to) + 1);
  return Object.values<Feature>(FEATURES).filter(({ since }) => added.includes(since));
}
