// StatefulDatabase, with its databases and roles
export { DatabaseRole } from './constructs/accounts/database-role';
export * from './constructs/accounts/logical-database';
export * from './constructs/database/stateful-database';

// Its properties and options
export * from './constructs/model/options/accounts-options';
export * from './constructs/model/options/add-on-options';
export type { PrometheusOptions } from './constructs/alerts/prometheus-rule';
export * from './constructs/bucket/backups';
export { Bucket } from './constructs/bucket/bucket';
export type { AzureBucketOptions, BucketOptions, S3BucketOptions } from './constructs/bucket/bucket';
export * from './constructs/model/options/claim';
export * from './constructs/model/options/connect-options';
export * from './constructs/model/options/migration-options';
export * from './constructs/model/options/pooler-options';
export { Credentials } from './constructs/model/options/credentials';
export type { ExternalSecretOptions } from './constructs/model/options/credentials';
export { Defaults } from './constructs/model/options/defaults';
export { InitialData } from './constructs/bucket/initial-data';
export type {
  BackupChoiceOptions,
  FromArchiveOptions,
  FromBackupsOptions,
  FromDumpOptions,
  FromServerOptions,
  ImportOptions,
  InitialDataOptions,
} from './constructs/bucket/initial-data';
export * from './constructs/model/options/source';
export * from './constructs/model/options/zones';
export * from './constructs/model/stateful-database-props';

// The engines, and the contract for an engine of your own
export type { CassandraOptions } from './constructs/engines/cassandra/cassandra';
export type { ClickhouseOptions } from './constructs/engines/clickhouse/clickhouse';
export type { CustomEngineOptions } from './constructs/engines/custom';
export * from './constructs/engines/engine';
export type { EtcdOptions } from './constructs/engines/etcd/etcd';
export type { KafkaOptions } from './constructs/engines/kafka/kafka';
export type { MongodbOptions } from './constructs/engines/mongodb/mongodb';
export type { MariadbOptions } from './constructs/engines/mysql/mariadb-options';
export type { MysqlOptions } from './constructs/engines/mysql/mysql';
export type { NatsOptions } from './constructs/engines/nats/nats';
export type { PostgresqlFailover, PostgresqlOptions, PostgresqlUpgrade } from './constructs/engines/postgresql/options';
export type { RabbitmqOptions } from './constructs/engines/rabbitmq/rabbitmq';
export type { SearchOptions } from './constructs/engines/search/search';
export type { ValkeyOptions } from './constructs/engines/valkey/valkey';
export type { ZookeeperOptions } from './constructs/engines/zookeeper/zookeeper';
export type { ApplicationDatabase } from './constructs/model/contract/account-support';
export { DatabaseEngine } from './constructs/model/contract/database-engine';
export * from './constructs/model/contract/request-and-tasks';

// StatefulWorkload, and its storage
export * from './constructs/storage/claim-data-source';
export * from './constructs/storage/claim-retention';
export * from './constructs/storage/volume-claim-template';
export * from './constructs/workload/any-release';
export * from './constructs/workload/grpc-probe';
export * from './constructs/workload/any-stateful-set';
export * from './constructs/workload/guard-policies';
export * from './constructs/workload/options/anti-affinity';
export * from './constructs/workload/options/client-service';
export * from './constructs/workload/options/disruption-budget';
export * from './constructs/workload/options/failover';
export * from './constructs/workload/options/governing-service';
export * from './constructs/workload/options/guarantee';
export * from './constructs/workload/options/guards';
export * from './constructs/workload/options/kubernetes-version';
export * from './constructs/workload/options/readiness-model';
export * from './constructs/workload/options/stateful-workload-props';
export * from './constructs/workload/options/topology-spread';
export * from './constructs/workload/options/update-strategy';
export { Peer } from './constructs/pod-parts/peer';
export * from './constructs/workload/options/workload-connect-options';
export * from './constructs/workload/stateful-workload';
export * from './constructs/workload/volume-backups';

// Proofs in tests and at synthesis
export * from './constructs/proof/assertions';
export { Proof } from './constructs/proof/proof';
export * from './constructs/proof/proof-options';
