import { ApiObject, Chart, Duration, JsonPatch, Size, Testing, Yaml } from 'cdk8s';
import { Construct } from 'constructs';
import {
  AntiAffinity,
  Backups,
  ClaimRetention,
  Credentials,
  DisruptionBudget,
  Engine,
  InitialData,
  StatefulDatabase,
  StatefulDatabaseProps,
  UpdateStrategy,
} from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { withoutProperties, withoutPath } from './support';

const zookeeper = { engine: Engine.zookeeper(), replicas: 3, storage: Size.gibibytes(10) };
const postgresql = {
  engine: Engine.postgresql({ version: '17' }),
  replicas: 3,
  storage: Size.gibibytes(10),
  credentials: Credentials.fromSecretName('db-credentials'),
};

function database(props: StatefulDatabaseProps): any[] {
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'db', props);
  return Testing.synth(chart);
}

function setOf(objects: any[]): any {
  return objects.find((object) => object.kind === 'StatefulSet');
}

const backups = kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'claim', 'backups');
/** A database with all the options that add objects. */
const complete = {
  ...postgresql,
  tlsSecretName: 'certificate',
  metrics: true,
  backups: Backups.toClaim(backups),
  initialData: InitialData.fromBackupsInClaim(backups, { file: 'db-20260102T030000Z.sql.gz' }),
  clients: [kplus.Pods.select(Testing.chart(), 'shop', { labels: { app: 'shop' } })],
};
const DATABASES: [string, StatefulDatabaseProps][] = [
  ['postgresql', postgresql],
  ['zookeeper', zookeeper],
  ['complete', complete],
];

/** The identity of each object: its name, its labels, and the fields that select pods or cannot change. */
function identities(objects: any[]): unknown[] {
  return objects.map(({ apiVersion, kind, metadata, spec }) => ({
    apiVersion,
    kind,
    name: metadata.name,
    labels: metadata.labels,
    selector: spec?.selector,
    service: spec?.serviceName,
    claims: spec?.volumeClaimTemplates,
  }));
}

test.each(DATABASES)('%s: a database synthesizes the same objects after a move to another chart', (_, props) => {
  const there = new Chart(Testing.app(), 'other-chart');
  new StatefulDatabase(new Construct(there, 'deep'), 'db', props);
  expect(withoutPath(Testing.synth(there))).toEqual(withoutPath(database(props)));
});

test.each(DATABASES)('%s: a database with a new id synthesizes the same objects if its name is given', (_, props) => {
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'Renamed', { ...props, name: 'db' });
  expect(withoutPath(Testing.synth(chart))).toEqual(withoutPath(database(props)));
});

test.each(DATABASES)('%s: adding options later keeps all names, selectors and claims', (_, props) => {
  const before = identities(database(props));
  const more = { resources: { memory: { limit: Size.gibibytes(2) } }, antiAffinity: AntiAffinity.NONE, replicas: 5 };
  const after = identities(
    database({ ...props, ...more, metrics: true, clients: [kplus.Pods.all(Testing.chart(), 'all')] }),
  );
  const jobs = (object: any) => object.kind === 'Job';
  expect(after).toEqual(expect.arrayContaining(before.filter((object) => !jobs(object))));
});

test.each(DATABASES)('%s: synthesizing twice gives the same bytes', (_, props) => {
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'db', props);
  const first = Yaml.stringify(...Testing.synth(chart));
  expect(Yaml.stringify(...Testing.synth(chart))).toBe(first);
});

test.each(DATABASES)('%s: no two objects of a kind share a name', (_, props) => {
  const objects = database(props);

  expect(new Set(objects.map((object) => `${object.kind} ${object.metadata.name}`)).size).toBe(objects.length);
});

test('every default of the engine can be overridden', () => {
  const objects = database({
    ...zookeeper,
    name: 'locks',
    storageClassName: 'fast-ssd',
    resources: { memory: { request: Size.gibibytes(1), limit: Size.gibibytes(1) } },
    persistentVolumeClaimRetentionPolicy: { whenDeleted: ClaimRetention.DELETE },
    podManagementPolicy: kplus.PodManagementPolicy.PARALLEL,
    updateStrategy: UpdateStrategy.onDelete(),
    disruptionBudget: DisruptionBudget.minAvailable(kplus.PercentOrAbsolute.absolute(2)),
    antiAffinity: AntiAffinity.PREFERRED,
    terminationGracePeriod: Duration.minutes(2),
    securityContext: { user: 1001, fsGroup: 1001 },
    image: 'example.com/zookeeper:3.9-hardened',
    labels: { team: 'till' },
  });
  const { metadata, spec } = setOf(objects);
  const pod = spec.template.spec;

  expect(metadata.name).toBe('locks');
  expect(spec.podManagementPolicy).toBe('Parallel');
  expect(spec.updateStrategy).toEqual({ type: 'OnDelete' });
  expect(objects.find((object) => object.kind === 'PodDisruptionBudget').spec.minAvailable).toBe(2);
  expect(spec.persistentVolumeClaimRetentionPolicy).toEqual({ whenDeleted: 'Delete' });
  expect(spec.volumeClaimTemplates.map((claim: any) => claim.spec.storageClassName)).toEqual(['fast-ssd', 'fast-ssd']);
  expect(pod.affinity.podAntiAffinity.preferredDuringSchedulingIgnoredDuringExecution).toHaveLength(1);
  expect(pod.terminationGracePeriodSeconds).toBe(120);
  expect(pod.securityContext).toMatchObject({ runAsUser: 1001, fsGroup: 1001 });
  expect(pod.containers[0]).toMatchObject({
    image: 'example.com/zookeeper:3.9-hardened',
    resources: { requests: { memory: '1024Mi' }, limits: { memory: '1024Mi' } },
  });
  const instance = expect.stringMatching(/^locks(-accounts)?$/);
  for (const object of objects)
    expect(object.metadata.labels).toMatchObject({ 'team': 'till', 'app.kubernetes.io/instance': instance });
  expect(spec.template.metadata.labels.team).toBe('till');
  expect(spec.selector.matchLabels.team).toBeUndefined();
});

test('patches, additional containers and accepted findings reach the StatefulSet', () => {
  const chart = Testing.chart();
  const db = new StatefulDatabase(chart, 'db', zookeeper);
  ApiObject.of(db).addJsonPatch(
    JsonPatch.replace('/spec/volumeClaimTemplates/0/spec/resources/requests/storage', '9Gi'),
  );
  db.workload.addContainer({ name: 'exporter', image: 'exporter:1.0' });
  db.accept('availability/quorum', 'the test cluster has one node');

  const set = setOf(Testing.synth(chart));
  expect(set.spec.volumeClaimTemplates[0].spec.resources.requests.storage).toBe('9Gi');
  expect(set.spec.template.spec.containers.map((container: any) => container.name)).toEqual(['zookeeper', 'exporter']);
  expect(withoutProperties(set.metadata.annotations)).toEqual({
    'cdk8s-stateful/engine': 'zookeeper',
    'cdk8s-stateful/construct': 'test/db',
    'cdk8s-stateful/default-guards': 'order deletionProtection',
    'cdk8s-stateful/defaults': '1.7',
    'cdk8s-stateful/start': expect.any(String),
    'cdk8s-stateful/issuance': 'full-stop',
    'cdk8s-stateful/readiness': 'self',
    'cdk8s-stateful/quorum': 'majority',
    'cdk8s-stateful/accept': 'availability/quorum: the test cluster has one node',
  });
});

test('a database with 0 replicas still has its StatefulSet', () => {
  expect(setOf(database({ ...zookeeper, replicas: 0 })).spec.replicas).toBe(0);
});

test('names of additional objects are within the limits of the API server, or the database is refused', () => {
  const name = 'x'.repeat(52);
  const lengths = database({ ...postgresql, metrics: true, name }).map((object) => object.metadata.name.length);
  expect(Math.max(...lengths.slice(0, -1))).toBeLessThanOrEqual(name.length + '-deletion-protection'.length);
  expect(() => database({ ...complete, name })).toThrow(
    `test/db/Workload/backup: the backup would be called '${name}-backup', which has 59 characters: the API server accepts at most 52, because the name of the Job is also a label of its pods. ` +
      'Give the database a name that is 7 characters shorter.',
  );
  expect(() => database({ ...complete, backups: undefined, name })).toThrow(
    'which has 69 characters: the API server accepts at most 63',
  );
});

test('the network policy admits clients, backup tasks and metrics collectors on their ports, and the servers among themselves', () => {
  const metricsClients = [kplus.Pods.select(Testing.chart(), 'prometheus', { labels: { app: 'prometheus' } })];
  const policy = database({ ...complete, metricsClients }).find((object) => object.kind === 'NetworkPolicy');
  const servers = { matchLabels: { 'app.kubernetes.io/name': 'postgresql', 'app.kubernetes.io/instance': 'db' } };
  const task = (role: string) => ({
    matchLabels: {
      'app.kubernetes.io/name': role,
      'app.kubernetes.io/instance': `db-${role}`,
      'app.kubernetes.io/part-of': 'db',
    },
  });
  const ports = [{ port: 5432, protocol: 'TCP' }];
  expect(policy).toMatchObject({ metadata: { name: 'db' }, spec: { podSelector: servers, policyTypes: ['Ingress'] } });
  expect(policy.spec.egress).toBeUndefined();
  expect(policy.spec.ingress).toEqual([
    { from: [{ podSelector: servers }], ports: [] },
    { from: [{ podSelector: { matchLabels: { app: 'shop' } } }], ports },
    { from: [{ podSelector: task('backup') }], ports },
    { from: [{ podSelector: task('restore') }], ports },
    { from: [{ podSelector: { matchLabels: { app: 'prometheus' } } }], ports: [{ port: 9187, protocol: 'TCP' }] },
  ]);
});

test('the pods of backup and restore tasks are not selected by any Service, StatefulSet or disruption budget', () => {
  const objects = database(complete);
  const tasks = objects.flatMap(({ kind, spec }) =>
    kind === 'Job' ? [spec.template] : kind === 'CronJob' ? [spec.jobTemplate.spec.template] : [],
  );
  const selectors = objects.flatMap(({ kind, spec }) =>
    kind === 'Service'
      ? [spec.selector]
      : ['StatefulSet', 'PodDisruptionBudget'].includes(kind)
        ? [spec.selector.matchLabels]
        : [],
  );
  // With the Jobs that bind the PVC and write the bootstrap marker.
  expect(tasks).toHaveLength(4);
  expect(selectors).toHaveLength(6);
  for (const { metadata } of tasks)
    for (const selector of selectors) expect(metadata.labels).not.toMatchObject(selector);
});

test('backups are suspended at 0 replicas, so that the last ones are kept', () => {
  const suspended = (replicas: number) =>
    database({ ...complete, replicas }).find((object) => object.kind === 'CronJob').spec.suspend;
  expect([suspended(0), suspended(3)]).toEqual([true, undefined]);
});

test('certificateNames and clientHost return the names of the Services', () => {
  const db = new StatefulDatabase(Testing.chart(), 'db', complete);
  expect(db.certificateNames).toEqual(['*.db-headless', 'db-read-write', 'db-read-only']);
  expect(db.clientHost('read-write')).toBe('db-read-write');
  expect(() => db.clientHost('client')).toThrow(
    "test/db: the engine postgresql has no Service 'client': clients could not resolve the name. Write one of read-write, read-only, standbys.",
  );
});

const { maxUnavailable, minAvailable, none } = DisruptionBudget;
const { absolute, percent } = kplus.PercentOrAbsolute;

test.each([
  ['maxUnavailable 2 of 3', maxUnavailable(absolute(2)), 3, 1],
  ['maxUnavailable 50% of 3', maxUnavailable(percent(50)), 3, 1],
  ['minAvailable 2 of 5', minAvailable(absolute(2)), 5, 2],
  ['minAvailable 40% of 5', minAvailable(percent(40)), 5, 2],
])('a disruption budget that allows evicting the majority is refused: %s', (_, disruptionBudget, replicas, staying) => {
  expect(() => database({ ...zookeeper, replicas, disruptionBudget })).toThrow(
    `test/db: the PodDisruptionBudget leaves ${staying} of ${replicas} zookeeper servers: a majority is ${(replicas + 1) / 2}, so a drain may stop the database. ` +
      `Leave disruptionBudget out for one at a time, or let at most ${(replicas - 1) / 2} be unavailable.`,
  );
});

test.each([
  ['maxUnavailable 2 of 5', maxUnavailable(absolute(2)), 5],
  ['minAvailable 60% of 5', minAvailable(percent(60)), 5],
  ['DisruptionBudget.none()', none(), 3],
  ['a single server', maxUnavailable(absolute(1)), 1],
])('a disruption budget that keeps the majority is accepted: %s', (_, disruptionBudget, replicas) => {
  expect(database({ ...zookeeper, replicas, disruptionBudget })).toBeDefined();
});

test.each([
  [{ replicas: -1 }, 'test/db: replicas is -1'],
  [{ replicas: 1.5 }, 'test/db: replicas is 1.5'],
  [{ backups: Backups.toClaim(backups, { keep: 0 }) }, 'test/db: the keep of backups is 0'],
  [
    { initialData: InitialData.fromBackupsInClaim(backups, { file: '../secret' }) },
    "test/db: the file in initialData is '../secret'",
  ],
])('%j is refused', (props, message) => {
  expect(() => database({ ...postgresql, ...props })).toThrow(message);
});
