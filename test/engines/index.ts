import { cassandra } from './cassandra/descriptor';
import { clickhouse } from './clickhouse/descriptor';
import { elasticsearch } from './elasticsearch/descriptor';
import { etcd } from './etcd/descriptor';
import { kafka } from './kafka/descriptor';
import { mariadb } from './mariadb/descriptor';
import { mongodb } from './mongodb/descriptor';
import { mysql } from './mysql/descriptor';
import { nats } from './nats/descriptor';
import { opensearch } from './opensearch/descriptor';
import { postgresql } from './postgresql/descriptor';
import { rabbitmq } from './rabbitmq/descriptor';
import { Descriptor } from './shared/descriptor';
import { valkey } from './valkey/descriptor';
import { zookeeper } from './zookeeper/descriptor';

/** All engines but `custom`, and `redis`, which is Valkey with another image. */
export const ENGINES: readonly Descriptor[] = [
  cassandra,
  clickhouse,
  elasticsearch,
  etcd,
  kafka,
  mariadb,
  mongodb,
  mysql,
  nats,
  opensearch,
  postgresql,
  rabbitmq,
  valkey,
  zookeeper,
];
