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
import { PostgresqlOptions } from './postgresql/options';
import { StandalonePostgresql } from './postgresql/standalone/standalone';
import { UpgradingPatroni } from './postgresql/upgrade/upgrade';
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
   * PostgreSQL with streaming replication: one server is the primary, and the others are standbys. A standby replaces
   * a lost primary, unless the server is `standalone`.
   *
   * `addDatabase` gives an application a database and a role of its own. The Service `<name>-read-write` leads to the
   * primary, and `<name>-read-only` to any ready server, whose data may be stale.
   *
   * A Secret of your own has the keys `password`, for the superuser `postgres`, and `replication-password`.
   *
   * Synthesis fails if the version is older than 14, or if there are more servers than `max_wal_senders`.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/postgresql.md
   */
  public static postgresql(options: PostgresqlOptions): DatabaseEngine {
    return madeBy('postgresql', options, createPostgresql(options));
  }

  /**
   * Valkey with Sentinel: one primary and its replicas. Each pod also runs a Sentinel; together they replace a primary
   * that is lost. With `sentinel: false`, ordinal 0 is always the primary. For a cache, write `cacheMemory`.
   *
   * `addDatabase` gives an application a user of its own, and `connect` gives it the address. Clients that only read,
   * and accept stale data, can use the Service `<name>-read-only`.
   *
   * A Secret of your own has the key `password`, for the servers and for Sentinel.
   *
   * The primary acknowledges a write before its replicas have it. The command `WAIT` makes the loss of a write less
   * likely, but does not rule it out.
   *
   * Synthesis fails if the version is older than 7.2, or if there are Sentinels and the number of servers is even.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/valkey.md
   */
  public static valkey(options: ValkeyOptions): DatabaseEngine {
    return madeBy('valkey', options, new Valkey(options));
  }

  /**
   * Redis, from its official image. Everything else is as for `Engine.valkey`.
   *
   * Synthesis fails if the version is older than 6.2, or if there are Sentinels and the number of servers is even.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/valkey.md
   */
  public static redis(options: ValkeyOptions): DatabaseEngine {
    return madeBy('redis', options, new Valkey(options, 'redis'));
  }

  /**
   * ZooKeeper: an ensemble of servers that elect a leader. Clients connect to the Service `<name>-client`, at port
   * 2181, or at 2281 with TLS. A certificate of your own needs a private key in PKCS#8 format, which cert-manager
   * writes with `privateKey.encoding: PKCS8`.
   *
   * Choose the number of servers at the start: an ensemble cannot grow, and can shrink by at most two at a time.
   *
   * Synthesis fails if the number of servers is even, or if a setting contains white space.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/zookeeper.md
   */
  public static zookeeper(options: ZookeeperOptions = {}): DatabaseEngine {
    return madeBy('zookeeper', options, new Zookeeper(options));
  }

  /**
   * etcd: a cluster that elects a leader, for locks, configuration and other small data that clients have to agree on.
   * Clients connect to the Service `<name>-client`, at port 2379. Set `isFormed` once the cluster runs.
   *
   * There are no passwords. Restrict access with `clients`, or with TLS: clients then need a certificate from the same
   * CA.
   *
   * Synthesis fails if the version is older than 3.6, if the number of servers is even, or if there are `credentials`.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/etcd.md
   */
  public static etcd(options: EtcdOptions): DatabaseEngine {
    return madeBy('etcd', options, new Etcd(options));
  }

  /**
   * Kafka in KRaft mode. All servers are brokers, and the first three are also the controllers, so a cluster cannot
   * scale between one server and three. Clients bootstrap from the Service `<name>-client`, at port 9092, and then
   * connect to the brokers, by names that resolve only in the same namespace.
   *
   * Without `credentials`, everybody who can reach the cluster can read and write, and passwords cannot be added later.
   * With them, clients have to log in, and `addDatabase` gives an application a user and a prefix for its topics.
   *
   * A Secret of your own has the key `password`, for the user `admin`.
   *
   * Synthesis fails if the version is older than 4.0, or if there are credentials and no certificate.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/kafka.md
   */
  public static kafka(options: KafkaOptions): DatabaseEngine {
    return madeBy('kafka', options, new Kafka(options));
  }

  /**
   * NATS with JetStream: servers that deliver messages, and store the messages of streams. Clients connect to the
   * Service `<name>-client`, at port 4222. `addDatabase` gives an application an account of its own.
   *
   * A Secret of your own has the keys `password`, for the user `application`, and `system-password`, for the
   * administrator `system`. Neither may contain a single quote.
   *
   * Run at least three servers: a single server never becomes ready. Create streams with three replicas: a stream with
   * one replica is lost with its server.
   *
   * Synthesis fails if the version is older than 2.11, or if the number of servers is even.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/nats.md
   */
  public static nats(options: NatsOptions): DatabaseEngine {
    return madeBy('nats', options, new Nats(options));
  }

  /**
   * RabbitMQ: a cluster whose queues are quorum queues by default. Clients connect to the Service `<name>-client`, at
   * port 5672, or at 5671 with TLS. The management UI is at `<name>-management`, at port 15672. `addDatabase` gives an
   * application a virtual host and a user of its own.
   *
   * A Secret of your own has the keys `password`, for the user `admin`, and `erlang-cookie`, the password between
   * servers, of letters and digits.
   *
   * Synthesis fails if the version is older than 4.0, or if the number of servers is even.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/rabbitmq.md
   */
  public static rabbitmq(options: RabbitmqOptions): DatabaseEngine {
    return madeBy('rabbitmq', options, new Rabbitmq(options));
  }

  /**
   * MariaDB with Galera: every server has all data and accepts writes. A transaction is acknowledged after all servers
   * have agreed on it. Clients connect to the Service `<name>-client`, at port 3306. If two servers change the same row
   * at the same time, one transaction fails with a deadlock error, and the client has to retry it. With `asynchronous`,
   * MariaDB runs without Galera.
   *
   * `addDatabase` gives an application a database and a user of its own.
   *
   * A Secret of your own has the key `password`, for the user `root`.
   *
   * With Galera, synthesis fails if the version is older than 10.11, or if the number of servers is even.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/mariadb.md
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
   * and learn the addresses of all servers there. `addDatabase` gives an application a database and a user of its own.
   *
   * A Secret of your own has the keys `password`, for the user `root`, and `keyfile`, the password between servers: 6
   * to 1024 characters of Base64. With metrics, it also needs `exporter-password`.
   *
   * Synthesis fails if the version is older than 7.0, or if the number of servers is even or above 7.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/mongodb.md
   */
  public static mongodb(options: MongodbOptions): DatabaseEngine {
    return madeBy('mongodb', options, new Mongodb(options));
  }

  /**
   * ClickHouse with Keeper, which coordinates replication and runs inside the first three servers. Clients connect to
   * the Service `<name>-client`, at port 9000, or to `<name>-http`, at port 8123, as `default`, or as the users of
   * `databases`. With TLS, the ports are 9440 and 8443. To have a copy of a table on every server, create it with
   * `ON CLUSTER <name>` and `ENGINE = ReplicatedMergeTree`.
   *
   * A Secret of your own has the keys `password` and `interserver-password`, the password between servers. Neither may
   * contain `<` or `&`, which some releases read as XML.
   *
   * Experimental: it has never been run against a server, and prints a warning at synthesis.
   *
   * Synthesis fails if the version is older than 25.3.
   *
   * @stability experimental
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/clickhouse.md
   */
  public static clickhouse(options: ClickhouseOptions): DatabaseEngine {
    return madeBy('clickhouse', options, new Clickhouse(options));
  }

  /**
   * MySQL with group replication: one primary takes all writes, and the servers elect another one if it is lost. A
   * transaction is acknowledged after a majority has received it. Clients connect to the Service `<name>-read-write`,
   * at port 3306, which always leads to the current primary. Clients that only read, and accept stale data, can use
   * `<name>-read-only`, at port 3307. With `asynchronous`, MySQL runs without a group.
   *
   * `addDatabase` gives an application a database and a user of its own.
   *
   * A Secret of your own has the keys `password`, for the user `root`, and `replication-password`, of at most 32 bytes.
   *
   * With a group, synthesis fails if the version is older than 8.4, if the number of servers is even or above 9, or if
   * a memory limit is less than 1 GiB.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/mysql.md
   */
  public static mysql(options: MysqlOptions): DatabaseEngine {
    return madeBy(
      'mysql',
      options,
      options.asynchronous ? new AsynchronousMysql('mysql', options) : new Mysql(options),
    );
  }

  /**
   * Cassandra: a cluster without a primary, by default with three replicas of each row. Clients connect to the Service
   * `<name>-client`, at port 9042, and then to the addresses of individual servers, which only pods can reach. The data
   * centre is `dc1`. The option `databases` gives an application a keyspace and a role of its own.
   *
   * A Secret of your own has the key `password`, for the user `cassandra`.
   *
   * Write and read with the consistency level `LOCAL_QUORUM`. With a lower one, a write that only one server has is
   * lost with that server.
   *
   * Synthesis fails if the version is older than 4.1.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/cassandra.md
   */
  public static cassandra(options: CassandraOptions): DatabaseEngine {
    return madeBy('cassandra', options, new Cassandra(options));
  }

  /**
   * OpenSearch: a cluster that indexes documents, with two copies of each. Clients connect to the Service
   * `<name>-client`, at port 9200, as `admin`, or as the users of `databases`. Set `isFormed` once the cluster runs.
   *
   * It needs a certificate and credentials. A Secret of your own has the key `password`. To give everybody who can
   * reach it full access instead, write `configuration: { 'plugins.security.disabled': 'true' }`.
   *
   * Synthesis fails if the version is older than 2.12.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/opensearch.md
   */
  public static opensearch(options: SearchOptions): DatabaseEngine {
    return madeBy('opensearch', options, new Search(OPENSEARCH, options));
  }

  /**
   * Elasticsearch: a cluster that indexes documents, with two copies of each. Clients connect to the Service
   * `<name>-client`, at port 9200, as `elastic`, or as the users of `databases`. Set `isFormed` once the cluster runs.
   *
   * It needs a certificate and credentials. A Secret of your own has the key `password`. To give everybody who can
   * reach it full access instead, write `configuration: { 'xpack.security.enabled': 'false' }`.
   *
   * Synthesis fails if the version is older than 8.0.
   *
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/engines/opensearch.md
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
   * Synthesis fails if `clientPort`, or with metrics `metricsPort`, is not one of the `ports`.
   */
  public static custom(options: CustomEngineOptions): DatabaseEngine {
    return new CustomEngine(options);
  }

  private constructor() {}
}

function createPostgresql(options: PostgresqlOptions): DatabaseEngine {
  if (options.upgradeFrom) return new UpgradingPatroni(options);
  return options.standalone ? new StandalonePostgresql(options) : new Patroni(options);
}
