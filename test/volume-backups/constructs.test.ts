/** Goal: backups of volumes say what makes them consistent, need no right, and restart the pods only when they must. */
import { COMMAND, find, notes, OWN, podOf, SAME, search, UPLOADS, variablesOf } from './programs';
import { refusals } from '../constructs/support';
import { synthesized } from '../docs/program';

const namesOf = (containers: any[]): string[] => containers.map(({ name }) => name);
const RESTORE = 'initialData: InitialData.fromBackups(bucket)';
const API =
  "const api = new Deployment(chart, 'api', { metadata: { name: 'api' }, containers: [{ image: 'example.com/api:1' }] });";

test('the API server accepts the objects, and none of them is a right', () => {
  for (const objects of [notes(), search(SAME, RESTORE), search(`${SAME}, snapshotStorage: Size.gibibytes(5)`)]) {
    expect(
      refusals(
        '1.34',
        objects.filter(({ kind }) => kind !== 'PrometheusRule'),
      ),
    ).toEqual([]);
    expect(objects.filter(({ kind }) => /Role|ServiceAccount/.test(kind))).toEqual([]);
  }
});

test('the restore comes before the init containers of the program, and only the command gets the logins of the server', () => {
  const objects = search(
    SAME,
    RESTORE,
    `set.addInitContainer({ name: 'convert', image: 'example.com/search:1.0' });
    new StatefulDatabase(chart, 'db', { engine: Engine.postgresql({ version: '17' }), replicas: 3, storage: Size.gibibytes(1) })
      .addDatabase('shop').connect(set);`,
  );
  const { containers, initContainers } = podOf(find(objects, 'StatefulSet', 'search'));
  expect(namesOf(initContainers)).toEqual(['volume-restore', 'convert', 'volume-snapshot-shell']);
  expect(namesOf(containers.filter((each: any) => 'PGPASSWORD' in variablesOf(each)))).toEqual([
    'search',
    'volume-snapshot',
  ]);
  const withKey = containers.filter(({ volumeMounts }: any) =>
    volumeMounts.some(({ name }: any) => name.endsWith('-key')),
  );
  expect(namesOf(withKey)).toEqual(['volume-backup']);
});

test('the schedule, the retention, the verification and the replicas restart no pod', () => {
  const template = (objects: any[]) => find(objects, 'StatefulSet', 'search').spec.template;
  const other = `${OWN}, schedule: Cron.hourly(), retention: Duration.days(3), verify: { schedule: Cron.weekly() }`;
  expect(template(search(other, `${RESTORE}, replicas: 5`))).toEqual(template(search(OWN, RESTORE)));
});

test.each([
  [
    "Bucket.s3({ name: 'b', path: 'p/q', region: 'eu-west-1' })",
    's3:https://s3.eu-west-1.amazonaws.com/b/p/q/search.restic',
  ],
  ["Bucket.s3({ name: 'b', endpoint: 'http://minio:9000' })", 's3:http://minio:9000/b/search.restic'],
  ["Bucket.gcs({ name: 'b', path: 'p' })", 'gs:b:/p/search.restic'],
  ["Bucket.azure({ name: 'b', account: 'shop' })", 'azure:b:/search.restic'],
])('%s is the repository %s', (bucket, repository) => {
  const objects = search('none', `backups: Backups.toBucket(${bucket}, { ${OWN} })`);
  const containers = [find(objects, 'StatefulSet', 'search'), find(objects, 'CronJob', 'search-backup')].map((each) =>
    podOf(each).containers.at(-1),
  );
  expect(containers.map((each) => variablesOf(each).RESTIC_REPOSITORY)).toEqual([repository, repository]);
});

const SECOND = "server.mount('/index', set.addClaim('index', { storage: Size.gibibytes(1) }));";
const LIMITED =
  "set.addContainer({ name: 'b', image: 'b:1', resources: { ephemeralStorage: { limit: Size.gibibytes(1) } } });";

test.each<[string, Parameters<typeof search>, Parameters<typeof search>]>([
  ['does not say what makes a copy consistent', ['members: MemberData.SAME'], [SAME]],
  ['does not say which data each member has', ["immutablePaths: ['/data']"], [OWN]],
  [
    'does not say which data each member has',
    ["immutablePaths: ['/data']", 'replicas: 2'],
    ["immutablePaths: ['/data']", 'replicas: 1'],
  ],
  ['the StatefulSet has no replicas', [OWN, 'replicas: undefined'], [SAME, 'replicas: undefined']],
  ['are empty or no list', [`${SAME}, command: 'snapshot /backup'`], [SAME]],
  ['absolute path without wildcards', [`${OWN}, immutablePaths: ['/data/*.jpg']`], [OWN]],
  ['The PVCs are at /data', [`${OWN}, immutablePaths: ['/date']`], [`${OWN}, immutablePaths: ['/data/']`]],
  ['where the snapshot belongs', [SAME, '', SECOND], [`${SAME}, dataPath: '/data'`, '', SECOND]],
  [
    'its data are within immutablePaths',
    [`${SAME}, immutablePaths: ['/data']`],
    [`${SAME}, immutablePaths: ['/data/files']`],
  ],
  [
    'names no user',
    [SAME, 'securityContext: { ensureNonRoot: true }'],
    [SAME, 'securityContext: { ensureNonRoot: false }'],
  ],
  ['would evict the server', [SAME, '', LIMITED], [`${SAME}, snapshotStorage: Size.gibibytes(1)`, '', LIMITED]],
  ['has a mount at /backup', [SAME, '', "server.mount('/backup', Volume.fromEmptyDir(chart, 'v', 'v'));"], [SAME]],
  ['only to a bucket', ['none', 'backups: Backups.toClaim(backups)'], [SAME]],
  ['only from their backups', [SAME, "initialData: InitialData.fromDump(bucket, 'a.sql')"], [SAME, RESTORE]],
  ['backups expire by whole days', [`${SAME}, retention: Duration.hours(3)`], [`${SAME}, retention: Duration.days(1)`]],
  ['already', [SAME, '', `new VolumeBackups(chart, 'again', { workload: set, ${RESTORE} });`], [SAME, RESTORE]],
])('synthesis says "%s", and its remedy works', (message, wrong, right) => {
  expect(() => search(...wrong)).toThrow(message);
  expect(find(search(...right), 'CronJob', 'search-backup')).toBeDefined();
});

test('VolumeBackups takes only workloads that keep running, and only recovery points', () => {
  expect(() => notes({ 'new Deployment': 'new Job' })).toThrow('a pod that keeps running');
  expect(() => notes({}, 'volumes.require(Guarantee.keepsVolumes());')).toThrow('only recovery points');
  expect(() => notes({ [COMMAND]: '', [UPLOADS]: '' })).toThrow('what makes a copy consistent');
});

describe('a custom engine', () => {
  const ENGINE = `Engine.custom({ name: 'search', image: 'example.com/search:1.0', ports: { http: 7700 }, clientPort: 'http', dataPath: '/data',
    readiness: Probe.fromTcpSocket({ port: 7700 }), readinessModel: ReadinessModel.INDEPENDENT, securityContext: { user: 1000, fsGroup: 1000 } })`;
  const database = (engine: string, more = ''): any[] =>
    synthesized(`new StatefulDatabase(chart, 'db', { engine: ${engine}, replicas: 3, storage: Size.gibibytes(1), clients: [],
      backups: Backups.toBucket(bucket, { ${SAME}, retention: Duration.days(7) }), ${more} }).addAlerts();`);

  test('gets the backups, the restore, the alert and the way through its NetworkPolicies', () => {
    const objects = database(ENGINE, `${RESTORE}, defaultDeny: true`);
    expect(namesOf(podOf(find(objects, 'StatefulSet', 'db')).initContainers)).toContain('volume-restore');
    const label = { 'cdk8s-stateful/backups-of': 'db' };
    expect(find(objects, 'NetworkPolicy', 'db').spec.ingress.at(-1)).toEqual({
      from: [{ podSelector: { matchLabels: label } }],
      ports: [{ port: 21770, protocol: 'TCP' }],
    });
    expect(find(objects, 'NetworkPolicy', 'db-egress-backup').spec.podSelector.matchLabels).toEqual(label);
    expect(JSON.stringify(find(objects, 'PrometheusRule', 'db'))).toContain('DatabaseBackupMissing');
  });

  test('is the only engine with these options', () => {
    expect(() => database("Engine.mariadb({ version: '11.8' })")).toThrow('is not backed up by a copy of its volumes');
  });
});

describe('connect', () => {
  test('sets the address, and admits the client at its port', () => {
    const objects = search(
      'none',
      'clients: []',
      `${API} set.connect(api, { url: 'URL', variables: { host: 'HOST', port: 'PORT' } });`,
    );
    const api = find(objects, 'Deployment', 'api');
    expect(variablesOf(podOf(api).containers[0])).toEqual({
      URL: 'http://search-client:7700',
      HOST: 'search-client',
      PORT: '7700',
    });
    expect(find(objects, 'Service', 'search-client').spec.ports).toEqual([{ port: 7700 }]);
    const { from, ports } = find(objects, 'NetworkPolicy', 'search-clients').spec.ingress.at(-1);
    expect([from[0].podSelector, ports]).toEqual([api.spec.selector, [{ port: 7700, protocol: 'TCP' }]]);
  });

  test('gives a client in another namespace the long name', () => {
    const statements = `${API.replace("name: 'api'", "name: 'api', namespace: 'web'")} set.connect(api, { url: 'URL', urlScheme: 'grpc' });`;
    expect(variablesOf(podOf(find(search('none', '', statements), 'Deployment', 'api')).containers[0]).URL).toBe(
      'grpc://search-client.shop.svc:7700',
    );
  });

  test('a program without it gets no further Service', () => {
    expect(find(search('none'), 'Service', 'search-client')).toBeUndefined();
  });

  test.each([
    ['{}', 'connect has no variable'],
    ["{ url: 'http://search' }", 'Write names of letters'],
    ["{ variables: { password: 'P' } }", 'the URL, host, port or address'],
    ["{ url: 'URL', portNumber: 80 }", 'Write portNumber with one of 7700'],
    ["{ url: 'URL', containers: ['web'] }", "it has no container 'web'"],
  ])('with %s is refused', (options, message) => {
    expect(() => search('none', '', `${API} set.connect(api, ${options});`)).toThrow(message);
  });
});
