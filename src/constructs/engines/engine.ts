import { Cassandra, CassandraOptions } from './cassandra/cassandra';
import { Clickhouse, ClickhouseOptions } from './clickhouse/clickhouse';
import { CustomEngine, CustomEngineOptions } from './custom';
import { Etcd, EtcdOptions } from './etcd/etcd';
import { Kafka, KafkaOptions } from './kafka/kafka';
import { Mariadb } from './mariadb/mariadb';
import { Mongodb, MongodbOptions } from './mongodb/mongodb';
import { AsynchronousMysql } from './mysql/asynchronous';
import { MariadbOptions } from './mysql/mariadb-options';
import { Mysql, MysqlOptions } from './mysql/mysql';
import { Nats, NatsOptions } from './nats/nats';
import { Patroni } from './postgresql/failover/patroni';
import { FixedPrimaryPostgresql } from './postgresql/fixed-primary/fixed-primary';
import { PostgresqlOptions } from './postgresql/options';
import { StandalonePostgresql } from './postgresql/standalone/standalone';
import { UpgradingPatroni, UpgradingPostgresql } from './postgresql/upgrade/upgrade';
import { Rabbitmq, RabbitmqOptions } from './rabbitmq/rabbitmq';
import { ELASTICSEARCH } from './search/elasticsearch';
import { OPENSEARCH } from './search/opensearch';
import { Search, SearchOptions } from './search/search';
import { Valkey, ValkeyOptions } from './valkey/valkey';
import { Zookeeper, ZookeeperOptions } from './zookeeper/zookeeper';
import { DatabaseEngine } from '../model/contract/database-engine';
import { madeBy } from '../validation/factory-call';

/** The database engines that come with this library, and `custom` for any other server. */
export class Engine {
  /**
   * PostgreSQL with streaming replication: one server is the primary, at first ordinal 0, and the others are standbys.
   *
   * A Secret of your own has the keys `password` (of the superuser `postgres`) and `replication-password`. Clients
   * write through the Service `<name>-read-write`. The Service `<name>-read-only` leads to any server that is ready, which
   * may have stale data. With certificates, unencrypted connections are refused. `addDatabase` gives
   * applications databases and roles of their own.
   *
   * With `Defaults.V1_4` or `failover`, a standby takes over when the primary is lost. Otherwise nobody can write while
   * the primary is away, and if the primary loses its volume, it accepts no connections until somebody runs
   * the command that its log names, which copies the data of a standby.
   *
   * A backup is an SQL file with all databases and roles, written by `pg_dumpall`. Later releases can restore it, too.
   * Only an `archive` also keeps what is written between two backups.
   *
   * @throws if the version is older than 14, or if there are more servers than the primary has connections for
   */
  public static postgresql(options: PostgresqlOptions): DatabaseEngine {
    const engine = createPostgresql(options);
    if (!options.failover && !options.standalone) engine._withFailover = createPostgresql({ ...options, failover: {} });
    return madeBy('postgresql', options, engine);
  }

  /**
   * Valkey with Sentinel: one primary and its replicas. Each pod also runs a Sentinel; together they replace a primary
   * that is lost. With `sentinel: false`, ordinal 0 is always the primary, behind the Service `<name>-read-write`.
   *
   * A Secret of your own has the key `password`, for the servers and for Sentinel. Clients have to support Sentinel: they
   * ask the Service `<name>-sentinel`, at port 26379, for the primary of `<name>`, and ask again when they lose the
   * connection. Clients that only read, and accept stale data, can use `<name>-read-only`. `addDatabase` gives
   * applications users with keys and channels of their own.
   *
   * The primary acknowledges a write before its replicas have it. Use the command `WAIT` for writes that must survive
   * the loss of the primary.
   *
   * @throws if the number of servers is even, or if the version is older than 7.2
   */
  public static valkey(options: ValkeyOptions): DatabaseEngine {
    return madeBy('valkey', options, new Valkey(options));
  }

  /**
   * Redis, from its official image. Everything else is as for `Engine.valkey`.
   *
   * @throws if there are Sentinels and the number of servers is even, or if the version is older than 6.2
   */
  public static redis(options: ValkeyOptions): DatabaseEngine {
    return madeBy('redis', options, new Valkey(options, 'redis'));
  }

  /**
   * ZooKeeper: an ensemble of servers that elect a leader. Clients connect to the Service `<name>-client`, at port
   * 2181, or at 2281 with certificates. The key of the certificate has to be in PKCS#8 format, which cert-manager
   * writes with `privateKey.encoding: PKCS8`.
   *
   * Choose the number of servers at the start. Every server has a list of all members, so adding one restarts them one
   * by one, and meanwhile two parts of the ensemble could each find a majority. Servers therefore refuse to start with
   * a longer list than before. Removing servers is safe if you remove at most two at a time.
   *
   * @throws if the number of servers is even, or if a setting contains white space
   */
  public static zookeeper(options: ZookeeperOptions = {}): DatabaseEngine {
    return madeBy('zookeeper', options, new Zookeeper(options));
  }

  /**
   * etcd: a cluster that elects a leader, for locks, configuration and other small data that clients have to agree on.
   * Clients connect to the Service `<name>-client`, at port 2379. With certificates, clients need one from the same
   * authority.
   *
   * There are no passwords: everybody who can reach the cluster can write, unless you use certificates or restrict
   * `clients`.
   *
   * @throws if the number of servers is even, or if the version is older than 3.6
   */
  public static etcd(options: EtcdOptions): DatabaseEngine {
    return madeBy('etcd', options, new Etcd(options));
  }

  /**
   * Kafka without ZooKeeper. All servers store records, and you can add more at any time; the first three are also the
   * controllers, which vote on the state of the cluster. Each record has three copies. Clients start at the Service
   * `<name>-client`, at port 9092, and then connect to single servers, by names that resolve only in the same
   * namespace.
   *
   * With a Secret that has the key `password`, clients have to log in: as `admin`, or as users that `admin` creates.
   * That also requires certificates. Their key has to be in PKCS#8 format, which cert-manager writes with
   * `privateKey.encoding: PKCS8`. Without a password, everybody who can reach the cluster can read and write, unless
   * you restrict `clients`. With `credentials` and `addCertificate`, `addDatabase` gives applications users and topics of
   * their own.
   *
   * @throws if the version is older than 4.0, or if there is a password and no certificate
   */
  public static kafka(options: KafkaOptions): DatabaseEngine {
    return madeBy('kafka', options, new Kafka(options));
  }

  /**
   * NATS with JetStream: servers that deliver messages, and store those of streams. Clients connect to the Service
   * `<name>-client`, at port 4222. `addDatabase` gives applications accounts of their own.
   *
   * A Secret of your own has the keys `password`, for `application`, and `system-password`, for the administrators of the
   * cluster. Passwords must not contain a single quote.
   *
   * Each stream chooses its number of copies. Create streams with three: a stream with one copy is lost with its
   * server.
   *
   * @throws if the number of servers is even, or if the version is older than 2.11
   */
  public static nats(options: NatsOptions): DatabaseEngine {
    return madeBy('nats', options, new Nats(options));
  }

  /**
   * RabbitMQ: a cluster whose queues have three copies. Clients connect to the Service `<name>-client`, at port 5672,
   * or at 5671 with certificates. The management page is at `<name>-management`, at port 15672. Both accept the user
   * `admin`. `addDatabase` gives applications virtual hosts and users of their own.
   *
   * A Secret of your own has the keys `password` and `erlang-cookie`. The cookie is the password between servers: letters
   * and digits.
   *
   * @throws if the number of servers is even, or if the version is older than 4.0
   */
  public static rabbitmq(options: RabbitmqOptions): DatabaseEngine {
    return madeBy('rabbitmq', options, new Rabbitmq(options));
  }

  /**
   * MariaDB with Galera: every server has all data and accepts writes. A transaction is acknowledged after all servers
   * have agreed on it. Clients connect to the Service `<name>-client`, at port 3306, as `root`, or as the roles of
   * `databases`. If two servers change the same row at the same time, one transaction fails like a deadlock, and the
   * client has to retry it.
   *
   * A Secret of your own has the key `password`.
   *
   * @throws if the number of servers is even, or if the version is older than 10.11
   */
  public static mariadb(options: MariadbOptions): DatabaseEngine {
    return madeBy(
      'mariadb',
      options,
      options.asynchronous ? new AsynchronousMysql('mariadb', options) : new Mariadb(options),
    );
  }

  /**
   * MongoDB: a replica set, which elects its primary. Clients connect to `mongodb://<name>-client/?replicaSet=<name>`,
   * and learn the addresses of all servers there.
   *
   * A Secret of your own has the keys `password`, for the user `root`, and `keyfile`, the password between servers: 6 to
   * 1024 characters of Base64.
   *
   * @throws if the number of servers is even or above 7, or if the version is older than 7.0
   */
  public static mongodb(options: MongodbOptions): DatabaseEngine {
    return madeBy('mongodb', options, new Mongodb(options));
  }

  /**
   * ClickHouse with Keeper, which coordinates the copies and runs inside the first three servers. Clients connect to
   * the Service `<name>-client`, at port 9000, or to `<name>-http`, at port 8123, as `default`, or as the users of
   * `databases`. To have a copy of a table on every server, create it with `ON CLUSTER <name>` and `ENGINE =
   * ReplicatedMergeTree`.
   *
   * A Secret of your own has the keys `password` and `interserver-password`, the password between servers. Neither may
   * contain `<` or `&`, which some releases read as XML.
   *
   * Experimental: it has never been run against a server, and prints a warning at synthesis.
   *
   * @stability experimental
   * @throws if the version is older than 25.3
   */
  public static clickhouse(options: ClickhouseOptions): DatabaseEngine {
    return madeBy('clickhouse', options, new Clickhouse(options));
  }

  /**
   * MySQL with group replication: one primary takes all writes, and the servers elect another one if it is lost. A
   * transaction is acknowledged after a majority has received it. Clients connect to the Service `<name>-read-write`,
   * at port 3306, which always leads to the current primary. Clients that only read, and accept stale data, can use
   * `<name>-read-only`, at port 3307. Both accept `root` and the roles of `databases`.
   *
   * A Secret of your own has the keys `password` and `replication-password`, which has 32 characters at most.
   *
   * @throws if the number of servers is even or more than 9, if the version is older than 8.4, or if a memory limit is
   * less than 1 GiB
   */
  public static mysql(options: MysqlOptions): DatabaseEngine {
    return madeBy(
      'mysql',
      options,
      options.asynchronous ? new AsynchronousMysql('mysql', options) : new Mysql(options),
    );
  }

  /**
   * Cassandra: a cluster without a primary, with three copies of each row. Clients connect to the Service
   * `<name>-client`, at port 9042, as `cassandra`, and then to the addresses of single servers, which only pods can
   * reach. The data centre is `dc1`.
   *
   * A Secret of your own has the key `password`. With certificates, the key has to be in PKCS#8 format, which cert-manager
   * writes with `privateKey.encoding: PKCS8`.
   *
   * Write and read with the consistency level `LOCAL_QUORUM`. With a lower one, a write that only one server has is
   * lost with that server.
   *
   * @throws if the version is older than 4.1
   */
  public static cassandra(options: CassandraOptions): DatabaseEngine {
    return madeBy('cassandra', options, new Cassandra(options));
  }

  /**
   * OpenSearch: a cluster that indexes documents, with two copies of each. Clients connect to the Service
   * `<name>-client`, at port 9200, with encryption, as `admin`.
   *
   * Needs certificates and a Secret with the key `password`. The certificate needs a `commonName`, and its key has to
   * be in PKCS#8 format, which cert-manager writes with `privateKey.encoding: PKCS8`. To give everybody who can reach
   * it full access instead, write `configuration: { 'plugins.security.disabled': 'true' }`.
   *
   * @throws if the version is older than 2.12
   */
  public static opensearch(options: SearchOptions): DatabaseEngine {
    return madeBy('opensearch', options, new Search(OPENSEARCH, options));
  }

  /**
   * Elasticsearch: a cluster that indexes documents, with two copies of each. Clients connect to the Service
   * `<name>-client`, at port 9200, with encryption, as `elastic`.
   *
   * Needs certificates and a Secret with the key `password`. To give everybody who can reach it full access instead,
   * write `configuration: { 'xpack.security.enabled': 'false' }`.
   *
   * @throws if the version is older than 8.0
   */
  public static elasticsearch(options: SearchOptions): DatabaseEngine {
    return madeBy('elasticsearch', options, new Search(ELASTICSEARCH, options));
  }

  /**
   * Any other server that runs in one container with one PVC. Take care with `readinessModel`: it decides whether the
   * servers start together or one by one, and `prove` uses it to check that they can start.
   *
   * ```ts
   * Engine.custom({
   *   name: 'etcd',
   *   image: 'quay.io/coreos/etcd:v3.5.15',
   *   args: [
   *     'etcd', '--name=$(POD_NAME)', '--data-dir=/data/etcd', '--initial-cluster=$(MEMBERS)',
   *     '--listen-client-urls=http://0.0.0.0:2379', '--advertise-client-urls=http://$(POD_HOST):2379',
   *     '--listen-peer-urls=http://0.0.0.0:2380', '--initial-advertise-peer-urls=http://$(POD_HOST):2380',
   *     '--listen-metrics-urls=http://0.0.0.0:8080',
   *   ],
   *   member: '{pod}=http://{host}:2380',
   *   ports: { client: 2379, peer: 2380, metrics: 8080 },
   *   clientPort: 'client',
   *   dataPath: '/data',
   *   // The client port answers nothing until there is a majority.
   *   readiness: kplus.Probe.fromHttpGet('/readyz', { port: 8080 }),
   *   readinessModel: ReadinessModel.MAJORITY,
   *   needsMajority: true,
   *   securityContext: { user: 1001, group: 1001, fsGroup: 1001 },
   * })
   * ```
   *
   * If that is not enough, extend `DatabaseEngine`.
   *
   * @throws if `clientPort` or `metricsPort` is not one of the ports
   */
  public static custom(options: CustomEngineOptions): DatabaseEngine {
    return new CustomEngine(options);
  }

  private constructor() {}
}

function createPostgresql(options: PostgresqlOptions): DatabaseEngine {
  if (options.upgradeFrom) return options.failover ? new UpgradingPatroni(options) : new UpgradingPostgresql(options);
  if (options.standalone) return new StandalonePostgresql(options);
  return options.failover ? new Patroni(options) : new FixedPrimaryPostgresql(options);
}
