import { CASSANDRA_PROFILE } from './cassandra/profile';
import { CLICKHOUSE_PROFILE } from './clickhouse/profile';
import { KAFKA_PROFILE } from './kafka/profile';
import { MONGODB_PROFILE } from './mongodb/profile';
import { MARIADB_PROFILE, MYSQL_PROFILE } from './mysql/profile';
import { POSTGRESQL_PROFILE } from './postgresql/base/profile';
import { RABBITMQ_PROFILE } from './rabbitmq/profile';
import { SEARCH_PROFILE } from './search/profile';
import { VALKEY_PROFILE } from './valkey/profile';
import { ZOOKEEPER_PROFILE } from './zookeeper/profile';
import { DatabaseEngine } from '../model/contract/database-engine';
import { EngineProfile } from '../model/contract/engine-profile';
import { isBuiltIn } from '../toolkit/base/built-in-engine';

/** Since 1.4.0 or earlier, a user's engine with one of these names has some of their facts. Add no name. */
const NAMESAKES = new Map(
  Object.entries({
    cassandra: CASSANDRA_PROFILE,
    clickhouse: CLICKHOUSE_PROFILE,
    elasticsearch: SEARCH_PROFILE,
    kafka: KAFKA_PROFILE,
    mariadb: MARIADB_PROFILE,
    mongodb: MONGODB_PROFILE,
    mysql: MYSQL_PROFILE,
    opensearch: SEARCH_PROFILE,
    postgresql: POSTGRESQL_PROFILE,
    rabbitmq: RABBITMQ_PROFILE,
    redis: VALKEY_PROFILE,
    valkey: VALKEY_PROFILE,
    zookeeper: ZOOKEEPER_PROFILE,
  }),
);

/** The profile of any engine, also of `Engine.custom` and of a user's subclass. */
export function profileOf(engine: DatabaseEngine): EngineProfile {
  if (isBuiltIn(engine)) return engine.profile;
  const { clients, exporter, restore, server } = NAMESAKES.get(engine.applicationName) ?? {};
  return {
    requiresCredentials: false,
    discoveryService: undefined,
    server: server ?? { memory: 256, awaitsLostData: false, restartsForCertificate: false },
    clients: clients ?? { drivers: [], hasPooler: false },
    backups: { method: 'dumps', locksTables: false },
    restore: { checksFirst: false, isInMemory: restore?.isInMemory ?? false, importer: undefined },
    exporter: { signals: (...input) => ({ failure: exporter?.signals(...input).failure }) },
  };
}
