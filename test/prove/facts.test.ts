/** Goal: a line about outages holds only with evidence for each fact, and says what to write if the evidence is missing. */
import { read } from './manifests';
import { answerIn, apart, HOSTNAME, sample, type Sample, spread, ZONE } from './outage-manifests';
import { PARALLEL, statedIn, verified } from './stating';
import { prove } from '../../src/prove';
import { verboseText } from '../../src/report/prove/verbose';
import { temporaryFolder } from '../cli/fake';
import { synthesized } from '../docs/program';
import { textOf } from '../guards/program';

const folder = temporaryFolder();
const [SURVIVES, UPGRADES] = ['survives the loss of a node', 'node upgrades finish'];
const TWO_IN_ZONES = 'at least 2 ready after the loss of a zone';
const metadata = (name: string) => ({ name, namespace: 'shop' });

const template = (labels: object, container: object = {}, pod: object = {}) => ({
  metadata: { labels },
  spec: { containers: [{ name: 'main', image: 'registry.example/web:2', ...container }], ...pod },
});
const deployment = (name: string, replicas: number, container: object = {}, pod: object = {}) => ({
  apiVersion: 'apps/v1',
  kind: 'Deployment',
  metadata: metadata(name),
  spec: { replicas, selector: { matchLabels: { app: name } }, template: template({ app: name }, container, pod) },
});
const budget = (name: string, spec: object) => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: metadata(name),
  spec: { selector: { matchLabels: { app: name } }, ...spec },
});
const storageClass = (provisioner: string, parameters: object = {}, volumeBindingMode = 'WaitForFirstConsumer') => ({
  apiVersion: 'storage.k8s.io/v1',
  kind: 'StorageClass',
  metadata: { name: 'disk', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
  provisioner,
  parameters,
  volumeBindingMode,
});
const scaled = (kind: string, name: string, spec: object) => ({
  apiVersion: 'keda.sh/v1alpha1',
  kind: 'ScaledObject',
  metadata: metadata(name),
  spec: { scaleTargetRef: { kind, name }, maxReplicaCount: 5, ...spec },
});

/** A known server on nodes of its own, without a declaration. */
const known = (image: string, mountPath: string, env: object, args: string[] = []): Sample => ({
  failover: '',
  pod: { ...apart(HOSTNAME), enableServiceLinks: false },
  spec: PARALLEL,
  server: {
    image,
    args,
    env: Object.entries(env).map(([name, value]) => ({ name, value })),
    volumeMounts: [{ name: 'data', mountPath }],
  },
});
const MEMBERS = [0, 1, 2].map((at) => `db-${at}=http://db-${at}.db:2380`).join();
const etcd = (env: object) => known('quay.io/coreos/etcd:v3.6.0', '/data', { ETCD_DATA_DIR: '/data/etcd', ...env });
const kafka = (env: object) =>
  known('apache/kafka:4.0.0', '/data', { KAFKA_LOG_DIRS: '/data/logs', KAFKA_ZOOKEEPER_CONNECT: 'zk:2181', ...env });
const SOUND_KAFKA = { KAFKA_DEFAULT_REPLICATION_FACTOR: '3', KAFKA_MIN_INSYNC_REPLICAS: '2' };
const patroni = (dcs: string) =>
  known('registry.example/patroni:4', '/data', { SPILO_CONFIGURATION: `bootstrap:\n  dcs:\n    ${dcs}` });
const DECLARED: Sample = { pod: apart(HOSTNAME) };

describe('survives', () => {
  const pinned = {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: metadata('writer'),
    spec: { selector: { 'app': 'db', 'apps.kubernetes.io/pod-index': '1' }, ports: [{ port: 7000 }] },
  };
  const proxy = (replicas: number, pod = {}) =>
    deployment('proxy', replicas, { image: 'proxysql/proxysql:3.0', env: [{ name: 'SERVER', value: 'db' }] }, pod);
  const proxiesApart = JSON.parse(JSON.stringify(apart(HOSTNAME)).replace('"db"', '"proxy"'));

  test.each<[string, Sample, RegExp]>([
    [
      'an unknown server',
      { ...DECLARED, failover: '' },
      /^undecided: nothing shows .*cdk8s-stateful\/failover: majority.*state "at least 2 ready after the loss of a node"/,
    ],
    ['the declaration that it advises', { ...DECLARED, failover: 'majority' }, /^holds: .*as the annotation declares/],
    ['two members that vote', { ...DECLARED, failover: 'majority', replicas: 2 }, /^breaks: .*no majority of 2/],
    ['a misspelt declaration', { ...DECLARED, failover: 'yes' }, /^undecided: .*write majority or any-member/],
    [
      'data in an emptyDir',
      { pod: { ...apart(HOSTNAME), volumes: [{ name: 'data', emptyDir: {} }] }, spec: { volumeClaimTemplates: [] } },
      /^undecided: the data are not on a volume/,
    ],
    ['members of etcd', etcd({ ETCD_INITIAL_CLUSTER: MEMBERS }), /^holds: .*the 3 pods have joined one cluster/],
    ['etcd without a list of members', etcd({}), /^undecided: nothing shows/],
    ['Kafka with two copies', kafka(SOUND_KAFKA), /^holds: .*the outage spares the controllers.*acks=all/],
    ['Kafka with its defaults', kafka({}), /^undecided: default.replication.factor is not set/],
    [
      'Kafka that needs all',
      kafka({ ...SOUND_KAFKA, KAFKA_CFG_MIN_INSYNC_REPLICAS: '3' }),
      /^breaks: writes are refused/,
    ],
    ['a placeholder', kafka({ ...SOUND_KAFKA, KAFKA_MIN_INSYNC_REPLICAS: '${ISR}' }), /^undecided: .*filled in later/],
    [
      'a declaration against a setting',
      { ...kafka({ KAFKA_MIN_INSYNC_REPLICAS: '1' }), failover: 'majority' },
      /^breaks: .*min.insync.replicas is 1/,
    ],
    ['a synchronous Patroni', patroni('synchronous_mode: true'), /^holds: .*the store in which Patroni/],
    ['an asynchronous Patroni', patroni('ttl: 30'), /^breaks: .*synchronous_mode is off/],
    [
      'a strict Patroni of two',
      { ...patroni('{ synchronous_mode: true, synchronous_mode_strict: true }'), replicas: 2 },
      /^breaks: a failover needs 3/,
    ],
    [
      'Patroni with local commits',
      patroni('{ synchronous_mode: on, postgresql: { parameters: { synchronous_commit: local } } }'),
      /^breaks: .*synchronous_commit is local/,
    ],
    [
      'more voters than pods',
      etcd({ ETCD_INITIAL_CLUSTER: `${MEMBERS},db-3=http://db-3.db:2380` }),
      /^undecided: .*4 voters for 3 pods/,
    ],
    [
      'one controller',
      kafka({ ...SOUND_KAFKA, KAFKA_CONTROLLER_QUORUM_VOTERS: '0@db-0.db:9093' }),
      /^undecided: .*1 voter for/,
    ],
    [
      'an observer',
      known('zookeeper:3.9', '/data', { ZOO_SERVERS: 'server.1=a:2888:3888:observer' }),
      /^undecided: .*vote or lead less/,
    ],
    [
      'a variable that a script overrides',
      {
        ...kafka(SOUND_KAFKA),
        server: {
          ...kafka(SOUND_KAFKA).server,
          command: ['sh', '-c', 'export KAFKA_MIN_INSYNC_REPLICAS=1; exec /etc/kafka/docker/run'],
        },
      },
      /^breaks: .*min.insync.replicas is 1/,
    ],
    [
      'Galera that is not switched on',
      known('mariadb:11.8', '/var/lib/mysql', { MARIADB_ROOT_PASSWORD: 'x' }, ['--wsrep-cluster-address=gcomm://db']),
      /^undecided: nothing shows/,
    ],
    [
      'volumes on one file server',
      { ...DECLARED, others: [storageClass('nfs.csi.k8s.io')] },
      /^holds: .*one node takes only the volumes of its own pods/,
    ],
    ['Redis without Sentinel', known('redis:8.0', '/data', {}, ['--replicaof', 'main', '6379']), /^breaks: .*promotes/],
    [
      'separate servers of PostgreSQL',
      known('postgres:17', '/var/lib/postgresql/data', {
        PGDATA: '/var/lib/postgresql/data/pg',
        POSTGRES_PASSWORD: 'x',
      }),
      /^breaks: nothing in the files sets up replication/,
    ],
    ['a Service for one pod', { ...DECLARED, others: [pinned] }, /^undecided: Service writer leads only to db-1/],
    [
      'a client that names one pod',
      { ...DECLARED, others: [deployment('api', 2, { env: [{ name: 'URL', value: 'db://db-0.db:7000' }] })] },
      /^undecided: Deployment api names only db-0/,
    ],
    ['one pod of a proxy', { ...DECLARED, others: [proxy(1)] }, /^breaks: .*all pods of Deployment proxy/],
    ['proxies on their own nodes', { ...DECLARED, others: [proxy(2, proxiesApart)] }, /^holds/],
    [
      'an autoscaler of the proxies',
      { ...DECLARED, others: [proxy(2, proxiesApart), scaled('Deployment', 'proxy', { minReplicaCount: 1 })] },
      /^breaks: .*all pods of Deployment proxy/,
    ],
    [
      'KEDA stops all pods',
      { ...DECLARED, others: [scaled('StatefulSet', 'db', { minReplicaCount: 3, idleReplicaCount: 0 })] },
      /^undecided: ScaledObject db .* can stop all pods/,
    ],
  ])('%s', (_, options, answer) => expect(answerIn(sample(SURVIVES, options))).toMatch(answer));
});

describe('node upgrades finish', () => {
  const web = deployment('web', 1);
  const slowStop = (seconds: number) => ({
    pod: { terminationGracePeriodSeconds: 3600 },
    server: { lifecycle: { preStop: { exec: { command: ['sh', '-c', `sleep ${seconds}`] } } } },
  });
  const kept = { metadata: { annotations: { 'karpenter.sh/do-not-disrupt': 'true' } } };

  test.each<[string, Sample, RegExp]>([
    ['a disk of a cloud', { others: [storageClass('pd.csi.storage.gke.io')] }, /^holds: (?!.*outlive)/],
    ['an unknown driver', { others: [storageClass('csi.example.com')] }, /^holds: .*class disk outlive their node/],
    [
      'storage in the cluster',
      { others: [storageClass('rook-ceph.rbd.csi.ceph.com')] },
      /^holds: .*outlive their node/,
    ],
    ['one copy of Longhorn', { others: [storageClass('driver.longhorn.io', { numberOfReplicas: '1' })] }, /^breaks/],
    [
      'a neighbour that cannot go',
      { others: [web, budget('web', { minAvailable: '50%' })] },
      /^breaks: .*Deployment web/,
    ],
    ['a neighbour that can go', { others: [web, budget('web', { maxUnavailable: 1 })] }, /^holds/],
    [
      'a neighbour on other nodes',
      {
        pod: { nodeSelector: { pool: 'data' } },
        others: [deployment('web', 1, {}, { nodeSelector: { pool: 'web' } }), budget('web', { minAvailable: 1 })],
      },
      /^holds/,
    ],
    [
      'a budget of pods elsewhere',
      { others: [budget('web', { maxUnavailable: 0 })] },
      /^undecided: .*not among the files/,
    ],
    ['a stop of 20 minutes', slowStop(1200), /^undecided: .*only 15 minutes/],
    ['a stop of one minute', slowStop(60), /^holds: .*within 15 minutes/],
    [
      'an autoscaler under Parallel',
      { pod: spread(ZONE), spec: PARALLEL, others: [scaled('StatefulSet', 'db', { minReplicaCount: 3 })] },
      /^breaks: a scale-down from 5/,
    ],
  ])('%s', (_, options, answer) => expect(answerIn(sample(UPGRADES, options))).toMatch(answer));

  test('a pod that Karpenter may not disrupt', () => {
    const yaml = sample(UPGRADES);
    const [set] = read(yaml).manifests.statefulSets.map(({ raw }): any => structuredClone(raw));
    Object.assign(set.spec.template.metadata, kept.metadata);
    expect(answerIn(textOf([set]))).toMatch(/^undecided: .*Karpenter/);
  });
});

test.each<[string, Sample, RegExp]>([
  ['a pool', { pod: { ...spread(ZONE), nodeSelector: { pool: 'data' } } }, /^holds: .*3 zones .* select by pool/],
  [
    'volumes that are bound at once',
    { others: [storageClass('ebs.csi.aws.com', {}, 'Immediate')] },
    /^breaks: .*minDomains: 3.*WaitForFirstConsumer.*it is proved/,
  ],
  [
    'one zone',
    { zones: 'aaa', pod: apart(HOSTNAME) },
    /add a node in another zone.*state "at least 2 ready after the loss of a node"/,
  ],
])('the zones with %s', (_, options, answer) => expect(answerIn(sample(TWO_IN_ZONES, options))).toMatch(answer));

const BUCKET = "Bucket.s3({ name: 'backups', endpoint: 'https://s3.shop.example', secretName: 'store' })";
const database = (engine: string, line: string, props = ''): any[] =>
  synthesized(`new StatefulDatabase(chart, 'db', { ...{ engine: Engine.${engine}, replicas: 3, storage: Size.gibibytes(1) }, ${props} })
    .require(Guarantee.${line});`);
const dumps = (hours: number, cron: string, more = '') =>
  database(
    "mariadb({ version: '11.8' })",
    `losesAtMost(Duration.hours(${hours}), Outage.CLUSTER)`,
    `backups: Backups.toBucket(${BUCKET}, { schedule: Cron.schedule({ ${cron} }), ${more} })`,
  );
const cronJobIn = (objects: any[]) => objects.find(({ kind }) => kind === 'CronJob').spec;

describe('a recovery point', () => {
  const single = (outage: string) =>
    database("postgresql({ version: '17' })", `losesAtMost(Duration.seconds(0), Outage.${outage})`, 'replicas: 1');

  test.each<[string, string, object[], RegExp]>([
    ['NODE', 'a local class', [storageClass('topolvm.io')], /^breaks: all writes can be lost/],
    ['NODE', 'static disks', [storageClass('kubernetes.io/no-provisioner')], /^breaks/],
    ['NODE', 'a disk of a cloud', [storageClass('disk.csi.azure.com')], /^holds: in any cluster/],
    ['ZONE', 'a zonal disk', [storageClass('disk.csi.azure.com')], /^breaks/],
    [
      'ZONE',
      'a redundant disk',
      [storageClass('disk.csi.azure.com', { skuName: 'Premium_ZRS' })],
      /^holds: .*second zone/,
    ],
  ])('one server after %s, with %s', (outage, _, others, answer) =>
    expect(answerIn(textOf([...single(outage), ...others]))).toMatch(answer),
  );

  const NIGHTLY = "minute: '30', hour: '2'";
  const route = {
    apiVersion: 'gateway.networking.k8s.io/v1',
    kind: 'HTTPRoute',
    metadata: { name: 'store', namespace: 'storage' },
    spec: { hostnames: ['*.shop.example'] },
  };

  test.each<[string, object, object[], RegExp]>([
    ['as written', {}, [], /^holds: .*s3.shop.example is outside of the cluster.*within 2 hours/],
    [
      'in an hour that spring skips',
      { timeZone: 'Europe/Paris' },
      [],
      /^breaks: .*47 hours.*state "loses at most 50 hours/,
    ],
    ['in a zone without summer time', { timeZone: 'Asia/Kolkata' }, [], /^holds/],
    ['with a deadline that the controller misses', { startingDeadlineSeconds: 5 }, [], /^undecided/],
    ['to a bucket behind a route', {}, [route], /^undecided: HTTPRoute store leads/],
  ])('a nightly dump %s', (_, fields, others, answer) => {
    const objects = dumps(26, NIGHTLY);
    Object.assign(cronJobIn(objects), fields);
    expect(answerIn(textOf([...objects, ...others]))).toMatch(answer);
  });

  test('a dump delays the next dump, so it may take only half of the time', () =>
    expect(answerIn(textOf(dumps(8, "minute: '0'")))).toMatch(/each backup is there within 4 hours/));

  test('the passphrase is lost with the cluster', () =>
    expect(answerIn(textOf(dumps(26, NIGHTLY, "encryptionSecretName: 'key'")))).toMatch(
      /Secret key has a copy outside/,
    ));

  test('plan advises one run by hand if a new schedule leaves a longer gap', () => {
    const at = (hour: number) => textOf(dumps(26, `minute: '0', hour: '${hour}'`));
    expect(JSON.stringify(statedIn(at(1), at(5)))).toMatch(/WARNING.*28 hours.*kubectl create job --from=cronjob/);
    expect(statedIn(at(1), at(2))).toEqual([]);
  });

  test('a certificate has each object that a fact is read from, and notices a new one', () => {
    const objects = dumps(26, NIGHTLY);
    const yaml = textOf(objects);
    expect(verified(folder(), yaml).exitCode).toBe(0);
    expect(verified(folder(), yaml, {}, textOf([...objects, route])).out).toMatch(
      /HTTPRoute \S+ is not in the certificate/,
    );
    cronJobIn(objects).suspend = true;
    expect(verified(folder(), yaml, {}, textOf(objects))).toMatchObject({
      exitCode: 1,
      out: expect.stringMatching(/CronJob \S+ has changed/),
    });
  });

  test('the advice for Valkey is the strongest line that holds', () =>
    expect(answerIn(textOf(database("valkey({ version: '9.1' })", 'survives(Outage.NODE)')))).toMatch(
      /^breaks: .*asynchronous(?!.*WAIT).*Guarantee.atLeastReadyAfter\(2, Outage.NODE\), which holds/,
    ));
});

describe('plan, with the old pods', () => {
  const LINE = 'at least 2 ready after the loss of a node';
  const wordsOf = (before: string, after: string): string => JSON.stringify(statedIn(before, after));
  const partitioned = { updateStrategy: { rollingUpdate: { partition: 2 } } };

  test.each<[string, object, RegExp]>([
    ['replaces each pod', {}, /CHANGES.*which is proved/],
    ['replaces no pod', { updateStrategy: { type: 'OnDelete' } }, /WARNING.*no update replaces them/],
    ['replaces one pod', partitioned, /WARNING.*allowed 2 pods in one node/],
  ])('new anti-affinity whose update %s', (_, spec, expected) =>
    expect(wordsOf(sample('', { spec }), sample(LINE, { spec, pod: apart(HOSTNAME) }))).toMatch(expected),
  );

  test('minDomains moves no pod', () => {
    const [before, after] = [{}, { minDomains: 3 }].map((more) => sample(TWO_IN_ZONES, { pod: spread(ZONE, more) }));
    expect(wordsOf(before, after)).toMatch(/WARNING.*only for new pods and volumes/);
  });

  test('a new spread can hold up node upgrades', () =>
    expect(wordsOf(sample(UPGRADES), sample(UPGRADES, { pod: spread(ZONE) }))).toMatch(/WARNING.*too uneven/));
});

test('the report has the evidence of each stated guarantee', () => {
  const report = prove(read(sample(`${SURVIVES}\nkeeps volumes`, { ...DECLARED, failover: '' })));
  const states = report.sets[0].evidence!.map(({ facts }) => facts.map(({ name, state }) => `${name} ${state}`));
  expect(states).toEqual([
    [
      'replicas read',
      'placement read',
      'failover unknown',
      'copies unknown',
      'volumes read',
      'settings read',
      'clients assumed',
    ],
    ['controller read'],
  ]);
  expect(verboseText(report)).toMatch(/replicas +read +the StatefulSet has at least 3 pods \(StatefulSet db\)/);
});

test('a StatefulWorkload gets advice that compiles and proves the line', () => {
  const workload = (call: string) =>
    textOf(
      synthesized(`const store = new StatefulWorkload(chart, 'store', { replicas: 3, antiAffinity: AntiAffinity.REQUIRED,
        containers: [{ image: 'registry.example/store:1', portNumber: 7000 }] });
      store.containers[0].mount('/data', store.addClaim('data', { storage: Size.gibibytes(1) }));
      store.require(Guarantee.survives(Outage.NODE)); ${call}`),
    );
  const [call] = /declareFailover\(.*?\)/.exec(answerIn(workload('')))!;
  expect(answerIn(workload(`store.${call};`))).toMatch(/^holds/);
  expect(() => workload("store.declareFailover('always')")).toThrow(/Write Failover.MAJORITY/);
});
