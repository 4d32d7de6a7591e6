import { env, one, saidBy, withFile } from './server';

const said = saidBy('hygiene/member-id');
const three = (image: string, container: string, more = {}) => said(image, { replicas: 3, container, ...more });
const SERVERS = { ZOO_SERVERS: 'server.1=db-0.db:2888:3888' };
const POD = '{name: POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}';

it.each([
  ['apache/kafka:4.1.0', env({ KAFKA_NODE_ID: '1' }), 'error', 'KAFKA_NODE_ID is 1'],
  ['bitnamilegacy/kafka:3.9', env({ KAFKA_CFG_BROKER_ID: '0' }), 'error', 'KAFKA_CFG_BROKER_ID is 0'],
  ['zookeeper:3.9', env({ ...SERVERS, ZOO_MY_ID: '1' }), 'error', 'ZOO_MY_ID is 1'],
  ['zookeeper:3.9', env(SERVERS), 'warning', 'ZOO_MY_ID is 1 by default'],
  ['quay.io/coreos/etcd:v3.6.4', 'command: [etcd, --name=db, --initial-cluster=a]', 'error', '--name is db'],
  ['mysql:8.4', 'args: [--server-id=1, --log-bin]', 'error', 'server_id is 1'],
  [
    'apache/kafka:4.1.0',
    `${env({ KAFKA_NODE_ID: '1' })}, command: [sh, -c, exec /etc/kafka/docker/run]`,
    'warning',
    'is 1',
  ],
])('reports %s with %s', (image, container, severity, words) =>
  expect(three(image, container)).toEqual(one(severity, words)),
);

it.each([
  [
    'apache/kafka:4.1.0',
    'env: [{name: KAFKA_NODE_ID, valueFrom: {fieldRef: {fieldPath: "metadata.labels[\'apps.kubernetes.io/pod-index\']"}}}]',
  ],
  [
    'apache/kafka:4.1.0',
    `${env({ KAFKA_NODE_ID: '1' })}, command: [sh, -c, "KAFKA_NODE_ID=\${HOSTNAME##*-} /etc/kafka/docker/run"]`,
  ],
  ['confluentinc/cp-kafka:7.8.0', env({ KAFKA_BROKER_ID: '-1' })],
  ['quay.io/coreos/etcd:v3.6.4', `env: [${POD}], command: [etcd, "--name=$(POD)", --initial-cluster=a]`],
  ['zookeeper:3.9', `${env(SERVERS)}, command: [/start.sh]`],
  // Separate servers.
  ['mysql:8.4', 'args: [--server-id=1]'],
])('accepts %s with %s', (image, container) => expect(three(image, container)).toEqual([]));

it('accepts a single member, and a file that a script may edit', () => {
  expect(said('apache/kafka:4.1.0', { container: env({ KAFKA_NODE_ID: '1' }) })).toEqual([]);
  const file = withFile('/mnt/shared/config', 'server.properties', 'node.id=1');
  expect(three('apache/kafka:4.1.0', '', file)).toHaveLength(1);
  expect(three('apache/kafka:4.1.0', 'command: [sh, -c, start]', file)).toEqual([]);
});
