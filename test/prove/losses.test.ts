/** Goal: the table of losses agrees with the pages of the engines, each advice helps, and its evidence exists. */
import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { Chart, Cron, Size, Testing } from 'cdk8s';
import { chooseSpeed } from '../engines/shared/speed';
import { releasedLibrary } from '../disasters/released-library';
import {
  AntiAffinity,
  Claim,
  Engine,
  ReadinessModel,
  StatefulDatabase,
  StatefulDatabaseProps,
  Zones,
  Backups,
  Bucket,
} from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { losses } from '../../src/jest';
import { readProvable } from '../../src/library/charts';
import { plan } from '../../src/plan';
import { prove } from '../../src/prove';
import {
  committedMeasurements,
  FAILOVER_LOSS_EVENTS,
  isEvent,
  LOSS_EVENTS,
  OUTAGE_EVENTS,
} from '../../projenrc/results/measurements';
import { DRILLED, RECORDED, SEARCHED } from '../../src/prove/losses/evidence';
import { LOSSES } from '../../src/prove/loss-table';
import { proveView } from '../../src/report/html/prove-view';
import { json } from '../../src/report/json';
import { planText } from '../../src/report/plan/text';
import { text } from '../../src/report/prove/text';
import { ENGINES } from '../engines';
import { engineOf, secretsOf } from '../engines/shared/descriptor';
import { backupClaim } from '../engines/shared/synthesized';

type Props = Partial<StatefulDatabaseProps>;

function database(name: string, options: object = {}, props: Props = {}): Chart {
  const chart = Testing.chart();
  const descriptor = ENGINES.find((each) => each.name === name)!;
  const engine = engineOf(descriptor, options);
  new StatefulDatabase(chart, 'db', {
    engine,
    replicas: 3,
    storage: Size.gibibytes(10),
    ...secretsOf(descriptor),
    ...props,
  });
  return chart;
}

const WORDS = { 'kept': 'kept', 'latest lost': 'latest', 'lost since backup': 'backup', 'all lost': 'all' };

/** A word for pod, node, volume, zone and cluster, with `!` where the user acts. */
function summarize(chart: Chart, profile?: string): string {
  const cluster = profile === undefined ? undefined : { path: 'cluster.yaml', bytes: Buffer.from(profile) };
  const table = losses(chart, 'db', { cluster });
  return LOSSES.map((loss) => WORDS[table[loss].writes] + (table[loss].acts === 'you' ? '!' : '')).join(' ');
}

const backups = Backups.toClaim(backupClaim());
const UPLOADED = {
  backups: Backups.toBucket(Bucket.s3({ name: 'bucket', region: 'eu-central-1', secretName: 'store' })),
};
const SPREAD = { topologySpreadConstraints: [{ topology: kplus.Topology.ZONE }] };
const SHARED = { antiAffinity: AntiAffinity.PREFERRED };
const EVICTS = { 'maxmemory-policy': 'allkeys-lru' };
const standalone = true;

type Row = [engine: string, options: object, props: Props, table: string];

test.each<Row>([
  ['postgresql', {}, {}, 'kept kept kept all! all!'],
  ['postgresql', {}, { backups }, 'kept kept kept all! all!'],
  ['postgresql', {}, UPLOADED, 'kept kept kept latest! latest!'],
  ['postgresql', {}, SPREAD, 'kept kept kept kept all!'],
  ['postgresql', {}, { ...SPREAD, replicas: 4 }, 'kept kept kept latest! all!'],
  ['postgresql', { parameters: { synchronous_commit: 'off' } }, {}, 'latest latest latest all! all!'],
  ['postgresql', { standalone }, { replicas: 1 }, 'kept kept! all! all! all!'],
  ['postgresql', { standalone, parameters: { fsync: 'off' } }, { replicas: 1 }, 'kept all! all! all! all!'],
  ['postgresql', { standalone }, { replicas: 1, backups }, 'kept kept! backup! all! all!'],
  ['postgresql', { standalone }, { replicas: 1, ...UPLOADED }, 'kept kept! backup! backup! backup!'],
  ['postgresql', { standalone }, { replicas: 1, claim: Claim.none() }, 'all! all! all! all! all!'],
  ['valkey', {}, {}, 'latest latest latest all! all!'],
  ['valkey', { sentinel: false }, {}, 'kept kept! latest! all! all!'],
  ['valkey', { sentinel: false, ...chooseSpeed('valkey') }, {}, 'kept latest! latest! all! all!'],
  ['valkey', { sentinel: false, configurationLines: ['appendfsync everysec'] }, {}, 'kept latest! latest! all! all!'],
  [
    'valkey',
    { sentinel: false, configurationLines: ['"appendfsync" "everysec"'] },
    {},
    'kept latest! latest! all! all!',
  ],
  ['valkey', { standalone }, { replicas: 1 }, 'kept kept! all! all! all!'],
  ['valkey', { standalone, configuration: EVICTS }, { replicas: 1 }, 'kept latest! all! all! all!'],
  ['valkey', { sentinel: false, configurationLines: ['appendonly no'] }, {}, 'latest latest! latest! all! all!'],
  [
    'valkey',
    { standalone: true, configuration: { appendonly: 'no', save: '' } },
    { replicas: 1 },
    'all! all! all! all! all!',
  ],
  ['mysql', { asynchronous: true }, {}, 'kept kept! latest! all! all!'],
  ['mariadb', { configuration: { innodb_flush_log_at_trx_commit: '2' } }, SHARED, 'kept latest! kept all! all!'],
  ['etcd', {}, { ...SPREAD, replicas: 5 }, 'kept kept kept kept all!'],
  ['kafka', {}, SHARED, 'kept kept! kept all! all!'],
  ['kafka', chooseSpeed('kafka'), SHARED, 'kept latest! kept all! all!'],
  ['kafka', { configuration: { 'default.replication.factor': '2' } }, SPREAD, 'kept kept! kept kept! all!'],
  ['kafka', { configuration: { 'min.insync.replicas': '${COPIES}' } }, {}, 'latest latest latest all! all!'],
  ['postgresql', { parameters: { synchronous_commit: '${COMMIT}' } }, {}, 'latest latest latest all! all!'],
  ['postgresql', { parameters: { synchronous_commit: 'remote_write' } }, SHARED, 'kept latest! kept all! all!'],
  ['valkey', { sentinel: false, configuration: { appendonly: '${LOG}' } }, {}, 'latest latest! latest! all! all!'],
  ['clickhouse', {}, {}, 'kept kept kept! all! all!'],
  ['kafka', { configuration: { 'default.replication.factor': '${COPIES}' } }, {}, 'latest latest! all! all! all!'],
  ['kafka', { configuration: { 'offsets.topic.replication.factor': '1' } }, {}, 'latest latest! latest all! all!'],
  ['clickhouse', {}, SHARED, 'kept kept! kept! all! all!'],
  ...[
    { 'merge_tree.fsync_after_insert': '0' },
    { 'merge_tree.fsync_part_directory': 'false' },
    { 'replicated_merge_tree.fsync_after_insert': '0' },
    { 'merge_tree.fsync_after_insert.@from_env': 'SYNC' },
    { 'merge_tree.@remove': '1' },
    { 'keeper_server.coordination_settings.force_sync': 'false' },
    { 'merge_tree.@replace': '1', 'merge_tree.parts_to_throw_insert': '600' },
  ].map((configuration): Row => ['clickhouse', { configuration }, SHARED, 'kept latest! kept! all! all!']),
  [
    'clickhouse',
    { configuration: { 'merge_tree.parts_to_throw_insert': '600' } },
    SHARED,
    'kept kept! kept! all! all!',
  ],
  ['clickhouse', { configuration: { 'profiles.fast.insert_quorum': '0' } }, {}, 'latest latest latest! all! all!'],
  ['clickhouse', { configuration: { 'profiles.slow.max_threads': '1' } }, {}, 'kept kept kept! all! all!'],
  ['clickhouse', chooseSpeed('clickhouse'), {}, 'latest latest latest! all! all!'],
  [
    'clickhouse',
    { configuration: { 'profiles.default.wait_for_async_insert': '0' } },
    {},
    'latest latest latest! all! all!',
  ],
  ['cassandra', {}, { ...SPREAD, replicas: 9 }, 'kept kept kept! all! all!'],
  ['cassandra', {}, { ...SPREAD, replicas: 9, zones: Zones.fromPodLabel() }, 'kept kept kept! kept! all!'],
  ['rabbitmq', {}, UPLOADED, 'kept kept kept all! all!'],
])('%#: %s', (name, options, props, expected) => {
  expect(summarize(database(name, options, props))).toBe(expected);
});

test.each<[string, object, object, string]>([
  ['kafka', { version: '4.3.1' }, SHARED, 'kept latest! kept all! all!'],
  ['valkey', { version: '9.1', sentinel: false }, {}, 'kept latest! latest! all! all!'],
  ['clickhouse', { version: '25.8' }, {}, 'latest latest latest! all! all!'],
])('%s of release 1.7.0 acknowledges writes earlier', (name, options, props, expected) => {
  const released: any = releasedLibrary('1.7.0');
  const chart = Testing.chart();
  const engine = released.Engine[name](options);
  const common = { defaults: released.Defaults.V1_7, replicas: 3, storage: Size.gibibytes(1) };
  new released.StatefulDatabase(chart, 'db', { ...common, engine, ...props });
  expect(summarize(chart)).toBe(expected);
});

describe('a PostgreSQL of release 1.7.0 with a fixed primary', () => {
  const released: any = releasedLibrary('1.7.0');
  const backup = { schedule: Cron.daily(), claim: backupClaim() };
  const uploaded = { backup: { ...backup, objectStore: { path: 'bucket', secretName: 'store' } } };
  const archive = kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'archive', 'archive');
  const synchronous = { synchronous_standby_names: 'ANY 1 (*)' };

  test.each<[object, object, string]>([
    [{}, {}, 'kept kept! latest! all! all!'],
    [{}, uploaded, 'kept kept! latest! backup! backup!'],
    [{}, SPREAD, 'kept kept! latest! latest! all!'],
    [{ parameters: synchronous }, SPREAD, 'kept kept! kept! kept! all!'],
    [{ parameters: { ...synchronous, synchronous_commit: 'local' } }, {}, 'kept kept! latest! all! all!'],
    [{ parameters: { fsync: 'off' } }, {}, 'kept latest! latest! all! all!'],
    [{ archive }, uploaded, 'kept kept! latest! latest! latest!'],
    [{ archive }, { replicas: 1, backup }, 'kept kept! latest! all! all!'],
  ])('%#', (options, props, expected) => {
    const chart = Testing.chart();
    new released.StatefulDatabase(chart, 'db', {
      defaults: released.Defaults.V1_3,
      engine: released.Engine.postgresql({ version: '17', ...options }),
      replicas: 3,
      storage: Size.gibibytes(10),
      credentials: released.Credentials.generated(),
      ...props,
    });
    expect(summarize(chart)).toBe(expected);
  });
});

test('described nodes and local volumes count', () => {
  const nodes = (...zones: string[]) => JSON.stringify({ nodes: zones.map((zone, at) => ({ name: `n${at}`, zone })) });
  expect(summarize(database('etcd'), nodes('a', 'b', 'c'))).toBe('kept kept kept kept all!');
  expect(summarize(database('etcd', {}, SPREAD), nodes('a', 'a', 'b'))).toBe('kept kept kept latest! all!');
  const local = 'storageClasses: [{ name: local, default: true, provisioner: rancher.io/local-path }]';
  expect(summarize(database('etcd', {}, SHARED), local)).toBe('kept all! kept all! all!');
  expect(summarize(database('mysql', { asynchronous: true }), local)).toBe('kept latest! latest! all! all!');
});

test.each(ENGINES)('$name has a table, and no test has lost its zone or its cluster', ({ name }) => {
  const { zone, cluster } = losses(database(name));
  expect([zone.basis.writes, cluster.basis.writes]).toEqual(['reasoning', 'reasoning']);
});

test('a custom engine has none, whatever its name', () => {
  const engine = Engine.custom({
    name: 'etcd',
    image: 'etcd:1',
    ports: { client: 1 },
    clientPort: 'client',
    dataPath: '/data',
    readiness: kplus.Probe.fromTcpSocket({ port: 1 }),
    readinessModel: ReadinessModel.MAJORITY,
    securityContext: { user: 1, group: 1, fsGroup: 1 },
  });
  expect(() => losses(database('etcd', {}, { engine }))).toThrow('are not known');
});

test.each(Object.entries(RECORDED))('the latest runs of %s have the results of the table', (form, recorded) => {
  const [name] = form.split(' ');
  const events: { [loss: string]: string } = form === name ? LOSS_EVENTS : FAILOVER_LOSS_EVENTS;
  const ofEngine = committedMeasurements().events.filter(({ server }) => server.toLowerCase().startsWith(`${name} `));
  const table = losses(database(name));
  for (const loss of recorded) {
    const { lost, hasFailed, isByHand } = ofEngine.filter(({ event }) => isEvent(event, events[loss])).at(-1)!;
    expect({ lost, hasFailed }).toEqual({ lost: 0 });
    expect(table[loss]).toMatchObject({ writes: 'kept', basis: { writes: 'record' } });
    if (table[loss].basis.acts === 'record') expect(table[loss].acts).toBe(isByHand ? 'you' : 'nobody');
  }
});

test.each(DRILLED)('the latest drill of %s has the results of the table', (form) => {
  const [name] = form.split(' ');
  const ofEngine = committedMeasurements().events.filter(({ server }) => server.toLowerCase().startsWith(`${name} `));
  const run = (event: string) => ofEngine.filter((each) => each.event === event).at(-1)!;
  const table = losses(database(name, {}, { ...SPREAD, ...UPLOADED }));

  const { lost, hasFailed, isByHand } = run(OUTAGE_EVENTS.zone);
  expect({ lost, hasFailed, isByHand }).toEqual({ lost: 0 });
  // The client of Valkey's drill waits for a replica, which the table does not assume.
  const zone = name === 'valkey' ? ['latest lost', 'reasoning'] : ['kept', 'record'];
  expect([table.zone.writes, table.zone.basis.writes]).toEqual(zone);

  expect(run(OUTAGE_EVENTS.dumps)).toMatchObject({ isByHand: true, recoveryPoint: expect.any(Number) });
  expect(run(OUTAGE_EVENTS.dumps).hasFailed).toBeUndefined();
  // A bucket gives PostgreSQL continuous backups.
  const writes = name === 'postgresql' ? 'latest lost' : 'lost since backup';
  expect(table.cluster).toMatchObject({ writes, basis: { writes: 'record', acts: 'record' } });

  const unprotected = losses(database(name));
  expect([unprotected.zone.basis.writes, unprotected.cluster.basis.writes]).toEqual(['reasoning', 'reasoning']);
});

test('continuous backups have been restored after the loss of the cluster', () => {
  const runs = committedMeasurements().events.filter(({ event }) => event === OUTAGE_EVENTS.continuous);
  expect(runs.map(({ hasFailed }) => hasFailed)).toEqual([undefined]);
});

/** The two dialects have one script. */
const SEARCHES: { [form: string]: string } = {
  'asynchronous mariadb': 'MYSQL_ASYNCHRONOUS',
  'asynchronous mysql': 'MYSQL_ASYNCHRONOUS',
  'mariadb': 'GALERA',
  'mysql': 'MYSQL_GROUP',
  'postgresql with failover': 'PATRONI',
  'valkey with sentinel': 'SENTINEL',
};

test('a suite searches each form that claims it, and only cells of three servers do', () => {
  const folder = join(__dirname, '../durability');
  const suites = readdirSync(folder).filter((name) => name.endsWith('.suite.ts'));
  const code = suites.map((name) => readFileSync(join(folder, name), 'utf8')).join();
  for (const form of SEARCHED) expect(code).toContain(`defineSearch(${SEARCHES[form] ?? form.toUpperCase()},`);
  expect(losses(database('valkey')).volume.basis.writes).toBe('search');
  expect(losses(database('valkey', {}, { replicas: 5 })).volume.basis.writes).toBe('reasoning');
});

test('each format has it, and the run passes', () => {
  const report = prove(readProvable(database('mysql', { asynchronous: true })).input, {
    guarantees: ['availability/drainable'],
  });
  expect(report.exitCode).toBe(0);
  expect(text(report)).toContain('Losing a zone or the cluster can cost all data: add backups to a bucket.');
  expect(text(report).replace(/\s+/g, ' ')).toContain(
    'db has no failover: it takes no writes until a drained db-0 runs again',
  );
  expect(text(report, { verbose: true })).toMatch(/a volume +writes +latest lost: replication is asynchronous/);
  expect(JSON.parse(json(report)).sets[0].losses.volume.writes).toBe('latest lost');
  expect(proveView(report).sections[0].table!.rows).toHaveLength(5);
});

test.each<[string, object]>([
  ['clickhouse', { configuration: { 'merge_tree.fsync_after_insert': '0' } }],
  ['clickhouse', { configuration: { 'profiles.fast.insert_quorum': '1' } }],
  ['kafka', { configuration: { 'default.replication.factor': '2' } }],
  ['postgresql', { parameters: { synchronous_commit: 'remote_write' } }],
  ['postgresql', { parameters: { synchronous_commit: '${COMMIT}' } }],
  ['valkey', { configuration: { 'min-replicas-to-write': '0' } }],
  ['valkey', { configuration: { 'min-replicas-max-lag': '0' } }],
  ['postgresql', { parameters: { fsync: '${SYNC}' } }],
  ['mysql', { configuration: { innodb_flush_log_at_trx_commit: '${SYNC}' } }],
  ['valkey', { configuration: { 'min-replicas-to-write': '${COPIES}' } }],
  ['valkey', { configuration: { 'min-replicas-max-lag': '3600' } }],
  ['valkey', { configuration: { 'replica-priority': '10' } }],
])('plan stops a running %s that gets %j, and passes the way back', (name, options) => {
  const [usual, weaker] = [{}, options].map((each) => readProvable(database(name, each)).input);
  expect([plan(usual, weaker).exitCode, plan(weaker, usual).exitCode]).toEqual([1, 0]);
});

test('a profile of ClickHouse needs no restart', () => {
  const [before, after] = [{}, chooseSpeed('clickhouse')].map(
    (each) => readProvable(database('clickhouse', each)).input,
  );
  expect(planText(plan(before, after))).not.toContain('rollout restart');
});

test('plan shows a removed backup and fails, and is silent about an added one', () => {
  const protectedInput = readProvable(database('valkey', {}, UPLOADED)).input;
  const plainInput = readProvable(database('valkey')).input;
  const removal = plan(protectedInput, plainInput);
  expect(removal.exitCode).toBe(1);
  expect(planText(removal)).toContain('if the cluster is lost: writes lost since backup -> all lost');
  expect(planText(plan(plainInput, protectedInput))).not.toContain('worse');
});
