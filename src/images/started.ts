// Made from test/measurements.json by `npm run generate -- started`.

/** The servers that have run from the manifests of a StatefulDatabase on real nodes, in stand-ins for their images. */
export const STARTED: readonly string[] = [
  'Cassandra 5.0.8',
  'Elasticsearch 9.1.0',
  'Elasticsearch 9.5.2',
  'Kafka 4.3.1',
  'MariaDB 11.8',
  'MariaDB 11.8, asynchronous',
  'MongoDB 8.0.23',
  'MySQL 8.4, asynchronous',
  'MySQL 9.7.4',
  'NATS 2.14.2',
  'NATS 2.14.7',
  'OpenSearch 3.4.0',
  'PostgreSQL 15.18',
  'PostgreSQL 17.10',
  'PostgreSQL 17.12',
  'PostgreSQL 18.6',
  'RabbitMQ 4.3.6',
  'Valkey 9.1.2',
  'ZooKeeper 3.9.3',
  'etcd 3.7.1',
];

/** By engine and change: how long three servers took no write, while one was down. */
export const PAUSES: ReadonlyMap<string, string> = new Map([
  ['etcd update', 'for 36 s'],
  ['etcd scale-down', 'until the pod was back'],
  ['mariadb update', 'for 2 s'],
  ['mariadb scale-down', 'for 11 s'],
  ['mongodb update', 'for 59 s'],
  ['mongodb scale-down', 'until the pod was back'],
  ['mysql update', 'for 8 s'],
  ['mysql scale-down', 'for 8 s'],
  ['postgresql update', 'for 3 s'],
  ['postgresql scale-down', 'for 4 s'],
  ['rabbitmq update', 'for 72 s'],
  ['rabbitmq scale-down', 'until the pod was back'],
  ['valkey update', 'for 15 s'],
  ['valkey scale-down', 'until the pod was back'],
]);
