/** Goal: `prove`, `plan` and `diagnose` know the backups of volumes, and say no more than the manifests show. */
import { COMMAND, find, notes, OWN, podOf, SAME, search, UPLOADS, yaml } from './programs';
import { nothingToProve } from '../../src/input';
import { prove } from '../../src/prove';
import { planText } from '../../src/report/plan/text';
import { text } from '../../src/report/prove/text';
import { diagnosisOf, expectValid, NOW } from '../diagnose/live';
import { synthesized } from '../docs/program';
import { CLAIM, DEPLOYMENT, planOf, SET } from '../plan/manifests';
import { read } from '../prove/manifests';

const flat = (words: string): string => words.replace(/\s+/g, ' ');
const stating = (time = 'hours(25)', outage = 'CLUSTER'): string =>
  `set.require(Guarantee.losesAtMost(Duration.${time}, Outage.${outage}));`;
const SECOND = "server.mount('/index', set.addClaim('index', { storage: Size.gibibytes(1) }));";
const declare = (key: string, value: string): string =>
  `set.metadata.addAnnotation('cdk8s-stateful/${key}', '${value}');`;
const without = (objects: any[], kind: string, name: string): any[] =>
  objects.filter((each) => each !== find(objects, kind, name));

function edited(objects: any[], kind: string, name: string, edit: (object: any) => unknown): any[] {
  edit(find(objects, kind, name));
  return objects;
}

const patched = (kind: string, edit: (pod: any) => unknown) => () =>
  edited(notes(), kind, kind === 'CronJob' ? 'notes-backup' : 'notes', ({ spec }) =>
    edit((spec.jobTemplate?.spec ?? spec).template.spec),
  );

const policy = (spec: object) => ({
  apiVersion: 'networking.k8s.io/v1',
  kind: 'NetworkPolicy',
  metadata: { name: 'closed', namespace: 'shop' },
  spec: { podSelector: {}, ...spec },
});

describe('the recovery point', () => {
  const POSTGRES = {
    'registry.example.com/notes:3.1.0': 'postgres:17',
    ".mount('/data'": ".mount('/var/lib/postgresql/data'",
  };
  test.each<[string, () => any[], number, string]>([
    ['of daily backups', () => search(SAME, '', stating()), 0, 'each ready member has all data'],
    ['behind clients', () => search(OWN, 'clients: []', stating()), 0, 'the files in /data never change'],
    ['shorter than the schedule', () => search(SAME, '', stating('hours(24)')), 1, 'leaves up to 1 day'],
    ['of nothing', () => search(SAME, '', stating('seconds(0)')), 1, 'restored from their backups'],
    [
      'for a node, which the volume may outlive',
      () => search(SAME, '', stating('hours(1)', 'NODE')),
      3,
      'shorten the schedule',
    ],
    ['without backups', () => search('none', '', stating()), 3, 'write backups'],
    ['with a second PVC', () => search(OWN, '', stating() + SECOND), 1, 'no backup covers the PVCs index-search-*'],
    [
      'with a disposable one',
      () => search(OWN, '', stating() + SECOND + declare('disposable', 'index')),
      0,
      'nobody needs',
    ],
    [
      'with one of another tool',
      () => search(OWN, '', stating() + SECOND + declare('backed-up-elsewhere', 'index')),
      3,
      'another tool',
    ],
    ['with a part of a PVC', () => search(`${OWN}, immutablePaths: ['/data/files']`, '', stating()), 3, 'only a part'],
    [
      'without the CronJob',
      () => without(search(SAME, '', stating()), 'CronJob', 'search-backup'),
      3,
      'no CronJob asks',
    ],
    [
      'without the Service',
      () => without(search(SAME, '', stating()), 'Service', 'search-backup'),
      3,
      'no such Service',
    ],
    [
      'while suspended',
      () => edited(search(SAME, '', stating()), 'CronJob', 'search-backup', ({ spec }) => (spec.suspend = true)),
      1,
      'is suspended',
    ],
    [
      'after a patch of replicas',
      () => edited(search(OWN, '', stating()), 'StatefulSet', 'search', ({ spec }) => (spec.replicas = 5)),
      1,
      'only 3 of 5 members',
    ],
    ['with a snapshot of a part', () => notes({ [UPLOADS]: "dataPath: '/data/db'," }), 3, 'only a part'],
    [
      'with an autoscaler',
      () => [
        ...search(OWN, '', stating()),
        {
          apiVersion: 'autoscaling/v2',
          kind: 'HorizontalPodAutoscaler',
          metadata: { name: 'search', namespace: 'shop' },
          spec: {
            scaleTargetRef: { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'search' },
            minReplicas: 3,
            maxReplicas: 5,
          },
        },
      ],
      1,
      'only 3 of 5 members',
    ],
    ['without the shell', patched('Deployment', (pod) => delete pod.initContainers), 3, 'lack the init container'],
    [
      'with a subPath of the server',
      patched('Deployment', (pod) => (pod.containers[0].volumeMounts[0].subPath = 'x')),
      3,
      'not mount the same directory at /data',
    ],
    [
      'with a read-only mount',
      patched('Deployment', (pod) => (pod.containers[2].volumeMounts[0].readOnly = true)),
      3,
      'cannot write the history',
    ],
    [
      'without the key',
      patched('Deployment', (pod) => pod.containers[2].volumeMounts.pop()),
      3,
      'has no volume at /etc/bucket-',
    ],
    ['with the DNS of the node', patched('CronJob', (pod) => (pod.dnsPolicy = 'Default')), 3, 'DNS of the cluster'],
    ['with a deadline', patched('CronJob', (pod) => (pod.activeDeadlineSeconds = 1)), 3, 'stopped within a minute'],
    [
      'with other ordinals',
      () => edited(search(OWN, '', stating()), 'StatefulSet', 'search', ({ spec }) => (spec.ordinals = { start: 5 })),
      3,
      'the ordinals begin at 5',
    ],
    [
      'behind a policy that keeps the pods in the cluster',
      () => [...notes(), policy({ policyTypes: ['Egress'], egress: [{ to: [{ namespaceSelector: {} }] }] })],
      1,
      'from the bucket',
    ],
    ['of a Deployment', () => notes(), 0, 'Deployment notes loses at most 2 hours'],
    [
      'of a Deployment with daily backups',
      () => notes({ 'Cron.hourly()': 'Cron.daily()' }),
      1,
      'Deployment notes breaks its guarantee',
    ],
    ['of a Deployment without its snapshot', () => notes({ [COMMAND]: '' }), 3, 'only a part of the PVC notes'],
    [
      'after a patch has removed the command',
      () => edited(notes(), 'Deployment', 'notes', (each) => podOf(each).containers.splice(1, 1)),
      3,
      'only a part',
    ],
    ['behind a policy for ingress', () => [...notes(), policy({})], 1, 'keeps CronJob notes-backup from the pods'],
    [
      'behind a policy for egress',
      () => [...notes(), policy({ policyTypes: ['Egress'], egress: [{ to: [{ podSelector: {} }] }] })],
      1,
      'from DNS',
    ],
    [
      'in a bucket of the cluster',
      () => notes({ 'toBucket(bucket': "toBucket(Bucket.s3({ name: 'b', endpoint: 'http://minio:9000' })" }),
      3,
      'may be lost too',
    ],
    [
      'of the files of PostgreSQL',
      () => notes({ ...POSTGRES, [COMMAND]: '', "'/data/uploads'": "'/var/lib/postgresql/data'" }),
      3,
      'can change its files',
    ],
    [
      'of cp beside PostgreSQL',
      () => notes({ ...POSTGRES, [COMMAND]: "command: ['cp', '-r', '.', '/backup'],", [UPLOADS]: '' }),
      3,
      'cp copies the files',
    ],
  ])('%s', (_, objects, exitCode, words) => {
    const report = prove(read(yaml(objects())));
    expect(flat(text(report))).toContain(words);
    expect(report.exitCode).toBe(exitCode);
  });
});

test('the containers of the backups bring no finding', () => {
  const findings = (objects: any[]) => prove(read(yaml(objects))).sets[0].diagnostics.map(({ message }) => message);
  expect(findings(search(SAME, 'initialData: InitialData.fromBackups(bucket)'))).toEqual(findings(search('none')));
});

describe('the PVCs without a backup', () => {
  const listed = (manifests: string): string[] =>
    (prove(read(manifests)).uncoveredClaims ?? []).map(({ claim, size, workload }) =>
      [claim, size, workload].join(' ').trim(),
    );
  const NOTES = `${CLAIM}---\n${DEPLOYMENT}`;
  const LINE = ['notes 5Gi Deployment notes'];
  const annotated = (key: string, value: string): string =>
    NOTES.replace('kind: Deployment\nmetadata: {', `$& annotations: { cdk8s-stateful/${key}: "${value}" },`);
  const beside = (apiVersion: string, kind: string, spec: object): string =>
    `${NOTES}---\n${yaml([{ apiVersion, kind, metadata: { name: 'x' }, spec }])}`;
  const ofClaim = (manifests: string, metadata: string): string =>
    manifests.replace('kind: PersistentVolumeClaim\nmetadata: {', `$& ${metadata},`);
  const cronJob = (script: string, subPath?: string) => (): string => {
    const volumeMounts = [{ name: 'data', mountPath: '/data', subPath, readOnly: true }];
    const containers = [{ name: 'copy', image: 'restic/restic:0.20.0', command: ['sh', '-c', script], volumeMounts }];
    const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'notes' } }];
    const template = { spec: { restartPolicy: 'Never', containers, volumes } };
    return beside('batch/v1', 'CronJob', { schedule: '@daily', jobTemplate: { spec: { template } } });
  };
  const velero = (template: object): string => beside('velero.io/v1', 'Schedule', { template });
  const k8up = (more: object = {}): string =>
    beside('k8up.io/v1', 'Schedule', { backup: { schedule: '@daily', ...more } });
  const database = (more: string): string =>
    yaml(
      synthesized(
        `new StatefulDatabase(chart, 'db', { engine: Engine.mariadb({ version: '11.8' }), replicas: 1, storage: Size.gibibytes(2), ${more} });`,
      ),
    );

  test.each<[string, () => string, string[]]>([
    ['a StatefulSet', () => SET, ['data-db-0 to 2 10Gi StatefulSet db']],
    ['a Deployment', () => NOTES, LINE],
    ['a PVC alone', () => CLAIM, ['notes 5Gi']],
    ['a PVC that is not among the files', () => DEPLOYMENT, ['notes  Deployment notes']],
    ['disposable', () => annotated('disposable', 'true'), []],
    ['one volume elsewhere', () => annotated('backed-up-elsewhere', 'cache, files'), []],
    ['another volume elsewhere', () => annotated('backed-up-elsewhere', 'cache'), LINE],
    ['Velero', () => beside('velero.io/v1', 'Schedule', { template: {} }), []],
    [
      'Velero for another namespace',
      () => beside('velero.io/v1', 'Schedule', { template: { includedNamespaces: ['b'] } }),
      LINE,
    ],
    [
      'Velero without volumes',
      () => beside('velero.io/v1', 'Schedule', { template: { snapshotVolumes: false } }),
      LINE,
    ],
    ['excluded from Velero', () => ofClaim(velero({}), 'labels: { velero.io/exclude-from-backup: "true" }'), LINE],
    ['Velero with a pattern', () => velero({ excludedNamespaces: ['de*'] }), LINE],
    ['Velero with a filter', () => velero({ excludedNamespaceScopedResources: ['*'] }), LINE],
    ['K8up', k8up, []],
    ['excluded from K8up', () => ofClaim(k8up(), 'annotations: { k8up.io/backup: "false" }'), LINE],
    ['K8up with a selector', () => k8up({ labelSelectors: [{ matchLabels: { a: 'b' } }] }), LINE],
    ['restic', cronJob('restic unlock && restic backup /data'), []],
    ['restic for a subPath', cronJob('restic backup /data', 'logs'), LINE],
    ...[
      'restore latest --target /data',
      'backup --dry-run /data',
      'backup /data/config',
      '-r /data/repo backup /data',
      'check # restic backup /data',
    ].map((words): [string, () => string, string[]] => [`restic ${words}`, cronJob(`restic ${words}`), LINE]),
    [
      'not disposable after all',
      () => ofClaim(annotated('disposable', 'true'), 'annotations: { cdk8s-stateful/disposable: "false" }'),
      LINE,
    ],
    [
      'disposable for one of two workloads',
      () => `${annotated('disposable', 'true')}---\n${DEPLOYMENT.replace('{ name: notes', '{ name: web')}`,
      ['notes 5Gi Deployment web'],
    ],
    [
      'VolSync',
      () =>
        beside('volsync.backube/v1alpha1', 'ReplicationSource', {
          sourcePVC: 'notes',
          trigger: { schedule: '@daily' },
        }),
      [],
    ],
    ['backups', () => yaml(notes()), []],
    ['backups of a part', () => yaml(notes({ [COMMAND]: '' })), ['notes 500Gi Deployment notes']],
    ['a database', () => database(''), ['data-db-0 2Gi StatefulSet db']],
    ['a database with dumps', () => database('backups: Backups.toClaim(backups)'), []],
  ])('%s', (_, manifests, lines) => expect(listed(manifests())).toEqual(lines));

  test('fail no run, and have one line each', () => {
    const report = prove(read(`${SET}---\n${NOTES}`), { failOn: 'warning', scenarios: [] });
    expect(text(report)).toContain('  - notes, 5Gi, of Deployment notes\n');
    expect(report.diagnostics).toEqual([]);
  });
});

describe('plan', () => {
  const plain = (words: Record<string, string> = {}) => notes({ 'volumes.require': 'void ', ...words });
  const bare = (): any[] => {
    const objects = plain().filter(({ kind }) => ['Deployment', 'PersistentVolumeClaim'].includes(kind));
    return edited(objects, 'Deployment', 'notes', (each) => podOf(each).containers.splice(1));
  };
  const API =
    "const api = new Deployment(chart, 'api', { containers: [{ image: 'example.com/api:1' }] }); set.connect(api, { url: 'URL' });";

  test.each<[string, () => any[], () => any[], number, RegExp]>([
    ['the first backups', () => search('none'), () => search(SAME), 0, /they go to s3:/],
    ['their removal', () => search(SAME), () => search('none'), 1, /loses its backups/],
    ['their removal from a Deployment', plain, bare, 1, /loses its backups/],
    ['the removal of the CronJob', plain, () => without(plain(), 'CronJob', 'notes-backup'), 1, /no later write/],
    [
      'a suspension',
      plain,
      () => edited(plain(), 'CronJob', 'notes-backup', ({ spec }) => (spec.suspend = true)),
      1,
      /no later write/,
    ],
    [
      'the removal of the Service',
      plain,
      () => without(plain(), 'Service', 'notes-backup'),
      1,
      /finds the pods through/,
    ],
    [
      'a smaller dataPath',
      plain,
      () => plain({ [UPLOADS]: `${UPLOADS} dataPath: '/data/db',` }),
      1,
      /the backups of the volume/,
    ],
    ['a stop of the workload', plain, () => plain({ 'replicas: 1': 'replicas: 0' }), 0, /^(?!.*no later write)/],
    ['a dropped path', plain, () => plain({ [UPLOADS]: '' }), 1, /a path of immutablePaths/],
    ['a dropped command', plain, () => plain({ [COMMAND]: '' }), 1, /the backups of the volume/],
    ['the end of encryption', plain, () => plain({ "encryptionSecretName: 'passphrase',": '' }), 1, /the encryption/],
    ['one member for all', () => search(OWN), () => search(OWN.replace('OWN', 'SAME')), 1, /all members but one/],
    ['a lower retention', plain, () => plain({ 'days(14)': 'days(2)' }), 0, /WARNING.*deletes the backups/],
    [
      'the end of verify',
      plain,
      () => plain({ 'verify: { schedule: Cron.weekly() },': '' }),
      0,
      /WARNING.*goes unnoticed/,
    ],
    [
      'a schedule that breaks the line of a Deployment',
      notes,
      () => notes({ 'Cron.hourly()': 'Cron.daily()' }),
      1,
      /breaks its guarantee/,
    ],
    ['a policy that breaks it', notes, () => [...notes(), policy({})], 1, /NetworkPolicy keeps/],
    [
      'initialData for running pods',
      () => search(SAME),
      () => search(SAME, 'initialData: InitialData.fromBackups(bucket)'),
      0,
      /WARNING.*only into a PVC without files/,
    ],
    [
      'the removal of the Service of a client',
      () => search('none', '', API),
      () => without(search('none', '', API), 'Service', 'search-client'),
      1,
      /search-client/,
    ],
    [
      'a client that moves to an empty workload',
      () => search('none', '', API),
      () =>
        search(
          'none',
          '',
          API.replace(
            'set.connect',
            "const other = new StatefulWorkload(chart, 'other', { replicas: 1, securityContext: { user: 1 } }); other.addContainer({ image: 'example.com/search:1.0', portNumber: 7700 }).mount('/data', other.addClaim('data', { storage: Size.gibibytes(1) })); other.connect",
          ),
        ),
      1,
      /leaves search for other, which is empty/,
    ],
  ])('%s', (_, before, after, exitCode, words) => {
    const result = planOf(yaml(before()), yaml(after()));
    expect(flat(planText(result))).toMatch(words);
    expect(result.exitCode).toBe(exitCode);
  });
});

test('a Deployment with a guarantee is something to prove', () => {
  expect(nothingToProve(read(yaml(notes())))).toBeUndefined();
});

test('diagnose knows that the CronJob is gone', () => {
  const live = without(notes(), 'CronJob', 'notes-backup').map((each, index) => ({
    ...each,
    metadata: { ...each.metadata, uid: `u${index}`, creationTimestamp: NOW },
  }));
  expect(diagnosisOf(live).workloads.flatMap(({ promises = [] }) => promises)).toMatchObject([{ verdict: 'broken' }]);
});

test.each([
  [1, 'holds', 'is 60 minutes old'],
  [3, 'broken', 'is 3 hours old'],
])('diagnose knows a backup of a Deployment from %d hours ago', (hours, verdict, words) => {
  const time = new Date(Date.parse(NOW) - hours * 3_600_000).toISOString();
  const objects = edited(notes(), 'CronJob', 'notes-backup', (cronJob) => {
    cronJob.status = { lastScheduleTime: time, lastSuccessfulTime: time };
  });
  const live = objects.map((each, index) => ({
    ...each,
    metadata: { ...each.metadata, uid: `u${index}`, creationTimestamp: NOW },
  }));
  const diagnosis = diagnosisOf(live);
  expect(diagnosis.workloads.flatMap(({ promises = [] }) => promises)).toMatchObject([
    { verdict, why: expect.stringContaining(words) },
  ]);
  expectValid(diagnosis);
});
