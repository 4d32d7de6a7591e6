import { env, one, saidBy } from './server';

const said = saidBy('hygiene/server-defaults');
const BROKER = { KAFKA_PROCESS_ROLES: 'broker,controller' };
const RUOK = 'livenessProbe: {exec: {command: [sh, -c, "echo ruok | nc localhost 2181 | grep imok"]}}';
const ADVERTISED = '--advertise-client-urls=http://db:2379';
const NODE = { RABBITMQ_NODENAME: 'rabbit@db-0.db' };

it.each([
  [
    'apache/kafka:3.9.0',
    env(BROKER),
    env({ ...BROKER, KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: '1' }),
    'warning',
    'is 3 by default',
  ],
  [
    'bitnamilegacy/kafka:3.9.0',
    env({ KAFKA_CFG_MIN_INSYNC_REPLICAS: '2' }),
    env({ KAFKA_CFG_MIN_INSYNC_REPLICAS: '1' }),
    'warning',
    'min.insync.replicas is 2',
  ],
  ['zookeeper:3.9.3', RUOK, `${RUOK}, ${env({ ZOO_4LW_COMMANDS_WHITELIST: 'srvr, ruok' })}`, 'error', 'asks ruok'],
  [
    'quay.io/coreos/etcd:v3.6.4',
    `command: [etcd, "${ADVERTISED}"]`,
    `command: [etcd, "${ADVERTISED}", "--listen-client-urls=http://0.0.0.0:2379"]`,
    'warning',
    'localhost only',
  ],
  ['mongo:7.0', 'command: [mongod]', 'command: [mongod, --bind_ip_all]', 'warning', 'localhost only'],
  ['rabbitmq:4.1', env(NODE), env({ ...NODE, RABBITMQ_USE_LONGNAME: 'true' }), 'warning', 'node name'],
])('%s, before and after the advice', (image, broken, advised, severity, words) => {
  expect(said(image, { container: broken })).toEqual(one(severity, words));
  expect(said(image, { container: advised })).toEqual([]);
});

it.each([
  ['three brokers', 'apache/kafka:3.9.0', { replicas: 3, container: env(BROKER) }],
  ['a release without a whitelist', 'zookeeper:3.4.9', { container: RUOK }],
  ['variables that the files lack', 'zookeeper:3.9.3', { container: `${RUOK}, envFrom: [{secretRef: {name: a}}]` }],
  ['the entry point', 'mongo:7.0', { container: 'args: [mongod]' }],
])('accepts %s', (_, image, parts) => expect(said(image, parts)).toEqual([]));

it('doubts the probe behind a script that only runs the entry point', () => {
  const script = (first: string) => ({
    container: `${RUOK}, command: [sh, -c, "${first}; exec /docker-entrypoint.sh zkServer.sh start-foreground"]`,
  });
  expect(said('zookeeper:3.9.3', script('export ZOO_MY_ID=1'))).toEqual(one('warning', 'asks ruok'));
  expect(said('zookeeper:3.9.3', script('cp /custom/* /conf/zoo.cfg'))).toEqual([]);
});
