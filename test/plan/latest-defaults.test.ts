/** Goal: `plan` names what the switch to `Defaults.V1_4` takes away, and passes the edits that it makes easy. */
import { Chart, Size, Testing } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { planOf } from './manifests';
import { Credentials, DatabaseEngine, Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import { affectedBy } from '../../src/plan/report';
import { reports, yamlOf } from '../prove/rules/database';

type Props = Partial<StatefulDatabaseProps>;

const EARLIER = { credentials: Credentials.generated() };
const FAILOVER = { engine: Engine.postgresql({ version: '17', failover: {} }) };
const STANDALONE = { engine: Engine.postgresql({ version: '17', standalone: true }), replicas: 1 };

function program(props: Props = {}, isConnected = true): string {
  const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
  const engine = Engine.postgresql({ version: '17' });
  const usual = { engine, replicas: 3, storage: Size.gibibytes(10) };
  const database = new StatefulDatabase(chart, 'db', { ...usual, ...props });
  const api = new kplus.Deployment(chart, 'api', { metadata: { name: 'api' }, containers: [{ image: 'shop:42' }] });
  if (isConnected) database.addDatabase('shop').connect(api);
  return yamlOf(Testing.synth(chart));
}

function planned(before: string, after: string): { exitCode: number; lines: string[] } {
  const plan = planOf(before, after);
  const consequences = affectedBy(plan).flatMap((each) => each.consequences);
  const lines = consequences.flatMap(({ rule, details }) =>
    details.map((each) => `${rule} ${each.label}: ${each.lines.join(' ')}`),
  );
  return { exitCode: plan.exitCode, lines };
}

const switched = (props: Props, others = '', isConnected = true) =>
  planned(program({ ...EARLIER, ...props }, isConnected) + others, program(props, isConnected) + others);

test.each([
  [1, 3],
  [3, 1],
])('from %i to %i servers is one merge that restarts none', (from, to) => {
  const { exitCode, lines } = planned(program({ replicas: from }), program({ replicas: to }));
  expect(exitCode).toBe(0);
  expect(lines.filter((line) => /^(rollout|failover|rejected) /.test(line))).toEqual([]);
});

test.each<[string, Props]>([
  ['failover', FAILOVER],
  ['a standalone server', STANDALONE],
  ['Valkey', { engine: Engine.valkey({ version: '9.1' }) }],
])('%s takes the defaults by a rolling update', (_, props) => expect(switched(props).exitCode).toBe(0));

test('a fixed primary gets the steps, and the way to stay as it is', () => {
  const { exitCode, lines } = switched({});
  expect(exitCode).toBe(1);
  expect(lines).toContainEqual(expect.stringMatching(/^failover stops: all servers have to stop/));
  expect(lines).toContainEqual(expect.stringMatching(/^failover keep: .*Defaults.V1_3/));
});

test('earlier defaults need the option failover', () => {
  const { exitCode, lines } = planned(program(), program(EARLIER));
  expect(exitCode).toBe(1);
  expect(lines).toContainEqual(expect.stringMatching(/^failover keep: .*failover: \{\}/));
  expect(planned(program(), program({ ...EARLIER, ...FAILOVER })).exitCode).toBe(0);
});

describe('clients', () => {
  const shutOut = (lines: string[]) => lines.filter((line) => line.startsWith('defaults shuts out: '));

  test('one that names the Service fails the plan', () => {
    const { exitCode, lines } = switched(FAILOVER, reports('db-read-write.shop', 'finance'));
    expect(exitCode).toBe(1);
    expect(lines).toContainEqual(expect.stringMatching(/^network-policy client: Deployment reports/));
  });

  test('one that only reads a login is named, until it is in clients', () => {
    const reader = reports('').replace('"env":', '"envFrom":[{"secretRef":{"name":"db-login-shop"}}],$&');
    expect(shutOut(switched(FAILOVER, reader).lines)).toEqual([
      'defaults shuts out: Deployment reports, which reads the Secret db-login-shop',
      expect.stringContaining('every other pod'),
    ]);
    const clients = [kplus.Pods.select(Testing.chart(), 'reports', { labels: { app: 'reports' } })];
    const { lines } = planned(program({ ...EARLIER, ...FAILOVER }) + reader, program({ clients }) + reader);
    expect(shutOut(lines)).toEqual([expect.stringContaining('every other pod')]);
  });

  test('those of a load balancer are named', () => {
    const { lines } = switched({ ...FAILOVER, clientServices: { type: kplus.ServiceType.LOAD_BALANCER } });
    expect(lines).toContain('defaults shuts out: outside clients of the Service db-read-write');
  });

  test('none is named if the database was closed before', () => {
    expect(shutOut(switched({ ...FAILOVER, clients: [] }).lines)).toEqual([]);
  });
});

const limited = (gibibytes: number): Props => ({ resources: { memory: { limit: Size.gibibytes(gibibytes) } } });

test.each<[DatabaseEngine, Props, string]>([
  [Engine.valkey({ version: '9.1' }), limited(1), 'maxmemory: 768mb -> 409mb'],
  [Engine.mysql({ version: '9.7' }), limited(1), 'group_replication_transaction_size_limit: 150000000 -> 67108864'],
  [Engine.mariadb({ version: '11.8' }), {}, "max_user_connections: the server's default -> 151"],
  [Engine.mongodb({ version: '8.0' }), limited(4), 'storage.wiredTiger.engineConfig.cacheSizeGB: 2 -> 1.5'],
  [Engine.cassandra({ version: '5.0' }), {}, "MAX_HEAP_SIZE: the server's default -> 768M"],
  [Engine.kafka({ version: '4.3.1' }), { tlsSecretName: 'tls' }, "KAFKA_HEAP_OPTS: the server's default -> -Xms1024m"],
  [Engine.elasticsearch({ version: '9.2.3' }), { tlsSecretName: 'tls' }, 'ES_JAVA_OPTS: '],
  [Engine.opensearch({ version: '3.4.0' }), { tlsSecretName: 'tls' }, 'OPENSEARCH_JAVA_OPTS: '],
])('limit %# is named with its values', (engine, props, limit) => {
  const { lines } = switched({ engine, credentials: Credentials.generated(), ...props }, '', false);
  expect(lines).toContainEqual(expect.stringContaining(`defaults limit: ${limit}`));
  expect(lines.join()).not.toContain('Patroni');
});

test('a new database beside one of the same name has its namespace', () => {
  const production = program({}, false);
  const staging = production.replaceAll('"namespace":"shop"', '"namespace":"staging"');
  expect(planned(production, production + staging).lines).toContain('created namespace: staging');
  expect(planned(reports('other'), reports('other') + staging).lines).not.toContain('created namespace: staging');
});

test('the loss of all readers of the metrics is a warning, which the advised line ends', () => {
  const metricsClients = [kplus.Namespaces.select(Testing.chart(), 'prometheus', { names: ['monitoring'] })];
  const everybody = [kplus.Namespaces.all(Testing.chart(), 'all')];
  const linesOf = (props: Props) =>
    planned(program({ metrics: true, metricsClients: everybody }), program({ metrics: true, ...props })).lines.join(
      '\n',
    );
  expect(linesOf({})).toContain('metrics shuts out: every reader of the metrics of db');
  expect(linesOf({ metricsClients })).not.toContain('metrics shuts out');
});
