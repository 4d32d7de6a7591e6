/** Goal: heaps, logs and probes of the engines without `addDatabase` fit a busy server. */
import { Size } from 'cdk8s';
import { synthesized } from './shared/synthesized';
import { type DatabaseEngine, Engine, type StatefulDatabaseProps } from '../../src';

type Props = Partial<StatefulDatabaseProps>;

const CASSANDRA = Engine.cassandra({ version: '5.0' });
const CLICKHOUSE = Engine.clickhouse({ version: '25.8' });
const ETCD = Engine.etcd({ version: '3.6.7' });

function objectsOf(engine: DatabaseEngine, props: Props = {}): any[] {
  const secrets = { tlsSecretName: 'certificate' };
  return synthesized({ name: 'db', engine, replicas: 3, storage: Size.gibibytes(100), ...secrets, ...props });
}

const textOf = (engine: DatabaseEngine, props?: Props): string => JSON.stringify(objectsOf(engine, props));

const serverOf = (engine: DatabaseEngine, props?: Props): any =>
  objectsOf(engine, props).find(({ kind }) => kind === 'StatefulSet').spec.template.spec.containers[0];

const variable = (name: string, engine: DatabaseEngine, props: Props): string =>
  serverOf(engine, props).env.find((each: any) => each.name === name)?.value ?? '';

const memory = (request: number, limit?: number): Props => ({
  resources: {
    memory: { request: Size.gibibytes(request), limit: limit === undefined ? undefined : Size.gibibytes(limit) },
  },
});

test.each([
  ['ES_JAVA_OPTS', Engine.elasticsearch({ version: '9.2.3' }), '-Xmx1024m', '-Xmx4096m'],
  ['OPENSEARCH_JAVA_OPTS', Engine.opensearch({ version: '3.4.0' }), '-Xmx1024m', '-Xmx4096m'],
  ['KAFKA_HEAP_OPTS', Engine.kafka({ version: '4.1.0' }), '-Xmx1024m', '-Xmx4096m'],
  ['MAX_HEAP_SIZE', CASSANDRA, '768M', '3072M'],
])('without a limit, %s follows the request', (name, engine, smallest, of8GiB) => {
  expect(variable(name, engine, {})).toContain(smallest);
  expect(variable(name, engine, memory(1))).toContain(smallest);
  expect(variable(name, engine, memory(8))).toContain(of8GiB);
  expect(variable(name, engine, memory(4, 8))).toContain(of8GiB);
});

test('Cassandra 5 gets both heap sizes, without which nodetool exits', () => {
  expect(variable('HEAP_NEWSIZE', CASSANDRA, memory(8, 8))).toBe('768M');
});

test.each([
  ['max_hints_size_per_host: 10240MiB', CASSANDRA],
  ['"ZOO_AUTOPURGE_PURGEINTERVAL","value":"1"', Engine.zookeeper()],
  ['<text_log><ttl>event_date + INTERVAL 7 DAY DELETE</ttl></text_log>', CLICKHOUSE],
])('a log is bounded by %s', (setting, engine) => {
  expect(textOf(engine)).toContain(setting);
});

test('a log table of ClickHouse that the user configures gets no TTL, which would conflict with an engine', () => {
  const engine = Engine.clickhouse({ version: '25.8', configuration: { 'text_log.engine': 'ENGINE = Null' } });
  expect(textOf(engine)).toContain('<text_log><engine>ENGINE = Null</engine></text_log>');
});

test.each([
  [1, 192],
  [8, 512],
])("with a limit of %d GiB, RabbitMQ's write-ahead log has %d MiB", (limit, size) => {
  const text = textOf(Engine.rabbitmq({ version: '4.2' }), memory(limit, limit));
  expect(/wal_max_size_bytes = (\d+)/.exec(text)![1]).toBe(String(size * 2 ** 20));
});

const allowedSeconds = ({ failureThreshold, periodSeconds = 10 }: any): number => failureThreshold * periodSeconds;

test('etcd outlives the defragmentation of its runbook, which may take five minutes', () => {
  expect(allowedSeconds(serverOf(ETCD).livenessProbe)).toBeGreaterThan(300);
});

test('NATS and ClickHouse can read 500 GB at 10 MB a second while they start', () => {
  for (const engine of [Engine.nats({ version: '2.14.2' }), CLICKHOUSE]) {
    expect(allowedSeconds(serverOf(engine).startupProbe)).toBeGreaterThan(500e9 / 10e6);
  }
});

test('etcd and ClickHouse stay ready if an answer takes more than a second', () => {
  for (const engine of [ETCD, CLICKHOUSE]) expect(serverOf(engine).readinessProbe.timeoutSeconds).toBeGreaterThan(1);
});
