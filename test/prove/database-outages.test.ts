/** Goal: what a StatefulDatabase states about outages follows from its replication, its pooler and its backups. */
import { Duration } from 'cdk8s';
import { read } from './manifests';
import { answerIn } from './outage-manifests';
import { verified } from './stating';
import { Guarantee, Outage } from '../../src';
import { affectedBy } from '../../src/plan/report';
import { prove } from '../../src/prove';
import { longestPause } from '../../src/prove/losses/schedule';
import { text } from '../../src/report/prove/text';
import { temporaryFolder } from '../cli/fake';
import { snippet, textOf as pageText } from '../docs/manual';
import { synthesized } from '../docs/program';
import { textOf } from '../guards/program';
import { planOf } from '../plan/manifests';

const folder = temporaryFolder();
const BUCKET = "Bucket.s3({ name: 'backups', path: 'shop', region: 'eu-central-1', secretName: 'store' })";
const SPREAD = 'topologySpreadConstraints: [{ topology: Topology.ZONE }]';
const postgresql = (parameters = '') => `engine: Engine.postgresql({ version: '17', parameters: { ${parameters} } })`;
const VALKEY = "engine: Engine.valkey({ version: '9.1', sentinel: true })";
const MYSQL = "engine: Engine.mysql({ version: '8.4' })";
const kafka = (name: string, value: string) =>
  `engine: Engine.kafka({ version: '4.3.1', configuration: { '${name}': '${value}' } })`;
const inCluster = (endpoint: string) =>
  `backups: Backups.toBucket(Bucket.s3({ name: 'backups', endpoint: '${endpoint}', secretName: 'store' }))`;
const CONTINUOUS = `backups: Backups.toBucket(${BUCKET})`;
const dumps = (cron: string) => `backups: Backups.toBucket(${BUCKET}, { schedule: Cron.${cron}() })`;

const database = (props: string[], statements = ''): any[] =>
  synthesized(`const db = new StatefulDatabase(chart, 'db', {
    ...{ replicas: 3, storage: Size.gibibytes(10) }, ${props.join(', ')} }); ${statements}`);

const loses = (time: string, outage: string) => `losesAtMost(Duration.${time}, Outage.${outage})`;
const FIVE_MINUTES = loses('minutes(5)', 'CLUSTER');
const [NODE, ZONE] = ['survives(Outage.NODE)', 'survives(Outage.ZONE)'];

test.each<[guarantee: string, props: string[], answer: RegExp, calls?: string]>([
  [NODE, [postgresql()], /^holds: in any cluster/],
  [
    NODE,
    [postgresql(), 'antiAffinity: AntiAffinity.PREFERRED'],
    /^breaks: .*AntiAffinity.REQUIRED. With that, it is proved/,
  ],
  [NODE, [postgresql("synchronous_commit: 'local'")], /^breaks: acknowledged writes can be lost/],
  [NODE, [VALKEY], /^breaks: .*asynchronous/],
  [NODE, ["engine: Engine.mongodb({ version: '8.0' })"], /^holds: .*clients write with the write concern majority/],
  [ZONE, [postgresql()], /^breaks: .*Topology.ZONE, minDomains: 3 }]. With that, it is proved/],
  [ZONE, [postgresql(), SPREAD], /^holds: assuming that each of 3 zones has a node for the pods/],
  [ZONE, [postgresql(), SPREAD], /^holds/, 'db.addPooler();'],
  [NODE, [postgresql()], /^holds/, 'db.addPooler();'],
  [ZONE, [postgresql(), SPREAD], /^breaks: .*all pods of Deployment \S+-pooler/, 'db.addPooler({ replicas: 1 });'],
  [
    FIVE_MINUTES,
    [postgresql(), CONTINUOUS],
    /^holds: .*the bucket can be reached and each WAL segment is there within 4 minutes/,
  ],
  [loses('minutes(1)', 'CLUSTER'), [postgresql(), CONTINUOUS], /^breaks: .*up to 1 minute/],
  [FIVE_MINUTES, [postgresql("archive_timeout: '10min'"), CONTINUOUS], /^breaks: .*up to 10 minutes/],
  [FIVE_MINUTES, [postgresql("archive_timeout: '0'"), CONTINUOUS], /^breaks: .*until it is full/],
  [FIVE_MINUTES, [postgresql("fsync: 'off'"), CONTINUOUS], /^breaks: fsync is off/],
  [FIVE_MINUTES, [postgresql()], /^breaks: all writes can be lost, because there is no backup/],
  [FIVE_MINUTES, [MYSQL, dumps('daily')], /^breaks: .*up to 1 day between two backups/],
  [loses('hours(24)', 'CLUSTER'), [MYSQL, dumps('daily')], /^breaks/],
  [loses('hours(2)', 'CLUSTER'), [MYSQL, dumps('hourly')], /^holds: .*each backup is there within 1 hour/],
  [
    loses('days(30)', 'CLUSTER'),
    [MYSQL, "backups: Backups.toClaim(PersistentVolumeClaim.fromClaimName(chart, 'backups', 'backups'))"],
    /^breaks: .*only in a PVC/,
  ],
  [NODE, [kafka('log.retention.hours', '1')], /^holds: .*acks=all/],
  [NODE, [kafka('min.insync.replicas', '3')], /^breaks: writes are refused.*not above min.insync.replicas/],
  [NODE, [kafka('default.replication.factor', '2')], /^breaks: writes are refused/],
  [NODE, [kafka('default.replication.factor', '1')], /^breaks/],
  [NODE, [kafka('offsets.topic.replication.factor', '1')], /^breaks: .*offsets.topic/],
  [NODE, [kafka('unclean.leader.election.enable', 'true')], /^breaks: acknowledged writes can be lost/],
  [ZONE, [postgresql()], /^breaks: .*Topology.ZONE, minDomains: 3 }]. With that, it is proved/, 'db.addPooler();'],
  [
    NODE,
    [postgresql(), 'antiAffinity: AntiAffinity.PREFERRED'],
    /^breaks: .*REQUIRED. With that, it is proved/,
    'db.addPooler();',
  ],
  [FIVE_MINUTES, [postgresql(), inCluster('https://minio.storage.svc.cluster.local:9000')], /^undecided: .*Service/],
  [FIVE_MINUTES, [postgresql(), inCluster('https://s3.example.com')], /^holds/],
  [FIVE_MINUTES, [postgresql(), inCluster('https://minio.minio:9000')], /^undecided: .*Service/],
  [FIVE_MINUTES, [postgresql(), inCluster('https://gateway.rook-ceph')], /^undecided: .*Service/],
  [FIVE_MINUTES, [postgresql(), inCluster('https://minio.default')], /^undecided: .*Service/],
  [FIVE_MINUTES, [postgresql(), inCluster('https://example.com')], /^holds/],
  [loses('days(2)', 'CLUSTER'), [MYSQL, inCluster('http://minio:9000')], /^undecided: .*Service/],
  [loses('days(2)', 'CLUSTER'), [MYSQL, inCluster('https://s3.example.com')], /^holds/],
  [
    loses('seconds(0)', 'NODE'),
    [postgresql(), 'replicas: 1', "storageClassName: 'disk'"],
    /^holds: .*class disk outlive their node/,
  ],
  ['nodeUpgradesFinish()', [postgresql()], /^holds: .*default storage class outlive/, 'db.addPooler();'],
  [loses('seconds(0)', 'VOLUME'), [postgresql()], /^holds/],
  [loses('seconds(0)', 'ZONE'), [postgresql(), CONTINUOUS], /^breaks/],
  [loses('seconds(0)', 'NODE'), [VALKEY], /^breaks: the latest writes can be lost/],
  [loses('minutes(5)', 'NODE'), [VALKEY], /^undecided: .*asynchronous/],
  [loses('hours(2)', 'NODE'), [VALKEY, dumps('hourly')], /^holds/],
])('%s of %j', (...[guarantee, props, answer, calls = '']) =>
  expect(answerIn(textOf(database(props, `${calls} db.require(Guarantee.${guarantee});`)))).toMatch(answer),
);

test.each([[[postgresql(), CONTINUOUS]], [[MYSQL, dumps('hourly')]]])('a suspended backup refutes: %j', (props) => {
  const objects = database(props, `db.require(Guarantee.${loses('hours(2)', 'CLUSTER')});`);
  for (const { spec } of objects.filter(({ kind }) => kind === 'CronJob')) spec.suspend = true;
  expect(answerIn(textOf(objects))).toMatch(/^breaks: CronJob \S+ is suspended/);
});

test('a schedule without a day refutes continuous backups too', () => {
  const objects = database([postgresql(), CONTINUOUS], `db.require(Guarantee.${FIVE_MINUTES});`);
  for (const { spec } of objects.filter(({ kind }) => kind === 'CronJob')) spec.schedule = '0 0 30 2 *';
  expect(answerIn(textOf(objects))).toMatch(/^breaks: .*"0 0 30 2 \*" has no day/);
});

test('a bucket behind a Service of another namespace among the files may be lost with the cluster', () => {
  const objects = database([postgresql(), inCluster('https://s3.storage')], `db.require(Guarantee.${FIVE_MINUTES});`);
  const metadata = { name: 's3', namespace: 'storage' };
  const service = { apiVersion: 'v1', kind: 'Service', metadata, spec: { ports: [{ port: 443 }] } };
  expect(answerIn(textOf(objects))).toMatch(/^holds/);
  expect(answerIn(textOf([...objects, service]))).toMatch(/^undecided: .*Service/);
});

test.each([
  ['https://example.dev', /^undecided: .*looks like a Service/],
  ['https://s3.example.dev', /^holds/],
])('%s beside the namespace dev, whose Services may be in other files', (address, answer) => {
  const objects = database([postgresql(), inCluster(address)], `db.require(Guarantee.${FIVE_MINUTES});`);
  const other = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'other', namespace: 'dev' } };
  expect(answerIn(textOf([...objects, other]))).toMatch(answer);
});

test('plan warns of a broken guarantee that an annotation accepts, with the reason', () => {
  const stated = `db.require(Guarantee.${ZONE});`;
  const accepted = `${stated} db.workload.accept('stated/survives', 'one zone is cheaper');`;
  const statedIn = (before: any[], after: any[]) =>
    affectedBy(planOf(textOf(before), textOf(after)))
      .flatMap((each) => each.consequences)
      .filter(({ rule }) => rule === 'stated');
  const broken = database([postgresql()], accepted);
  for (const earlier of [stated, accepted]) {
    const [consequence] = statedIn(database([postgresql(), SPREAD], earlier), broken);
    expect(consequence).toMatchObject({ headline: 'WARNING', fails: false });
    expect(JSON.stringify(consequence)).toMatch(/does not keep .*survives the loss of a zone.*one zone is cheaper/);
  }
  // The next change is not warned of it again.
  expect(statedIn(broken, database([postgresql("work_mem: '8MB'")], accepted))).toEqual([]);
});

test('a budget of the pooler that allows no eviction refutes node upgrades', () => {
  const objects = database([postgresql()], 'db.addPooler(); db.require(Guarantee.nodeUpgradesFinish());');
  const budgets = objects.filter(({ kind }) => kind === 'PodDisruptionBudget');
  budgets.find(({ metadata }) => metadata.name.endsWith('-pooler')).spec.maxUnavailable = 0;
  expect(answerIn(textOf(objects))).toMatch(/^breaks: no pod of Deployment \S+-pooler can be evicted/);
});

test.each(['reference/guarantees/outages', 'how-to/run-a-database'])(
  'the program of %s keeps its three lines',
  (page) => {
    const yaml = textOf(synthesized(snippet(page, page.startsWith('how-to') ? 'const bucket' : 'const db')));
    const report = text(prove(read(yaml))).replace(/\s+/g, ' ');
    expect(report).toMatch(/✓ stated survives the loss of a zone [^(]/);
    expect(report).toContain('≈ stated loses at most 5 minutes after the loss of the cluster (assuming');
    expect(report).toContain('✓ stated node upgrades finish');
    const { exitCode, out } = verified(folder(), yaml);
    expect([exitCode, out.match(/verified PROVED stated\//g)?.length]).toEqual([0, 3]);
  },
);

test('the manual has the line of each guarantee', () => {
  const guarantees = [
    Guarantee.atLeastReadyAfter(2, Outage.NODE),
    Guarantee.survives(Outage.ZONE),
    Guarantee.losesAtMost(Duration.minutes(5), Outage.CLUSTER),
    Guarantee.losesAtMost(Duration.seconds(0), Outage.VOLUME),
    Guarantee.nodeUpgradesFinish(),
  ];
  const page = pageText('reference/guarantees/outages');
  for (const guarantee of guarantees) expect(page).toContain(`| \`${guarantee.text}\` |`);
});

test('plan fails for a row that gets worse, although nothing is stated', () => {
  const [before, after] = [[postgresql(), SPREAD], [postgresql()]].map((props) => textOf(database(props)));
  const consequences = affectedBy(planOf(before, after)).flatMap((each) => each.consequences);
  expect(consequences).toContainEqual(expect.objectContaining({ rule: 'losses', headline: 'BREAKS', fails: true }));
});

test.each<[schedule: string, hours: number, timeZone?: string]>([
  ['*/15 * * * *', 0.25],
  ['*/45 * * * *', 0.75],
  ['0 9-17 * * *', 16],
  ['0 3 * * mon-fri', 72],
  ['0 0 1 * *', 31 * 24],
  ['0 0 31 * *', 61 * 24],
  ['0 0 1 * 0', 7 * 24],
  ['0 0 30 2 *', Infinity],
  ['@weekly', 7 * 24],
  ['@every 1h30m', 1.5],
  ['0 3 * * *', 25, 'Europe/Berlin'],
  ['0 3 * * *', 24, 'Etc/UTC'],
  // robfig/cron 3.0.1 gives these, for the year 2027.
  ['30 2 * * *', 47, 'Europe/Berlin'],
  ['30 2 * * 0', 335, 'Europe/Berlin'],
  ['0 3 * * *', 24, 'Asia/Tokyo'],
  ['CRON_TZ=America/New_York 0 2 * * *', 47],
  ['0 3 * * *', Infinity, 'Mars/Olympus'],
])('the longest pause of "%s" is %d hours', (...[schedule, hours, timeZone]) =>
  expect(longestPause(schedule, timeZone)).toBe(hours * 3600),
);

test.each<[() => Guarantee, RegExp]>([
  [() => Guarantee.survives(Outage.CLUSTER), /Write Outage.NODE or Outage.ZONE. .*Guarantee.losesAtMost/],
  [() => Guarantee.atLeastReadyAfter(0, Outage.NODE), /whole number/],
  [() => Guarantee.losesAtMost(Duration.millis(1500), Outage.NODE), /whole seconds/],
  [() => Guarantee.losesAtMost(5 as any, Outage.NODE), /Duration.minutes\(5\)/],
  [() => Guarantee.losesAtMost(Duration.hours(1), 'region' as any), /Outage.VOLUME or/],
])('a guarantee that cannot be checked is refused (%#)', (make, message) => expect(make).toThrow(message));

test.each([
  [2, true],
  [3, false],
])('of %d PostgreSQL servers, the primary commits alone without a standby: %s', (replicas, isAssumed) => {
  const objects = database(
    [postgresql(), `replicas: ${replicas}`],
    `db.require(Guarantee.${loses('seconds(0)', 'VOLUME')});`,
  );
  expect(JSON.stringify(prove(read(textOf(objects)))).includes('commits alone without it')).toBe(isAssumed);
});
