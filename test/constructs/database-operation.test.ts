import { ApiObject, Chart, Cron, Duration, JsonPatch, Size, Testing } from 'cdk8s';
import {
  Backups,
  Credentials,
  Defaults,
  Engine,
  InitialData,
  StatefulDatabase,
  StatefulDatabaseProps,
} from '../../src';
import * as kplus from '../../src/constructs/kplus';

/** Tests the properties that fit a database into a cluster: registries, accounts, nodes, Services, probes and firewall. */
const POSTGRESQL = Engine.postgresql({ version: '17', databases: [{ name: 'shop', credentialsSecretName: 'shop' }] });
const claim = kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'backups', 'backups');
const TASKS = {
  backups: Backups.toClaim(claim),
  initialData: InitialData.fromBackupsInClaim(claim, { file: 'db.sql.gz' }),
};

type Props = Partial<StatefulDatabaseProps>;

function synthesize(props: Props, more?: (database: StatefulDatabase, chart: Chart) => void): any[] {
  const chart = Testing.chart();
  const database = new StatefulDatabase(chart, 'db', {
    engine: POSTGRESQL,
    replicas: 3,
    storage: Size.gibibytes(1),
    credentials: Credentials.fromSecretName('db'),
    ...props,
  });
  more?.(database, chart);
  // Rendering twice must not add anything.
  Testing.synth(chart);
  return Testing.synth(chart);
}

const specOf = (objects: any[], wanted: string): any => objects.find(({ kind }) => kind === wanted)?.spec;
const podOf = (objects: any[], kind: string): any =>
  (specOf(objects, kind).jobTemplate?.spec ?? specOf(objects, kind)).template.spec;

test.each(['StatefulSet', 'CronJob', 'Job'])(
  'pull secrets and the service account reach the pods of the %s',
  (kind) => {
    const serviceAccount = kplus.ServiceAccount.fromServiceAccountName(Testing.chart(), 'account', 'databases');
    expect(podOf(synthesize({ ...TASKS, serviceAccount, imagePullSecretNames: ['hub', 'quay'] }), kind)).toMatchObject({
      imagePullSecrets: [{ name: 'hub' }, { name: 'quay' }],
      serviceAccountName: 'databases',
      automountServiceAccountToken: false,
    });
  },
);

test('a backup and a restore have nodes of their own, and a Job gets a new name if they change', () => {
  const scheduling = {
    attract: kplus.Node.labeled(kplus.NodeLabelQuery.is('pool', 'batch')),
    tolerate: kplus.Node.tainted(kplus.NodeTaintQuery.exists('batch')),
  };
  const objects = synthesize({ backup: { ...TASKS.backup, scheduling }, restore: { ...TASKS.restore, scheduling } });
  for (const kind of ['CronJob', 'Job']) {
    const { affinity, tolerations } = podOf(objects, kind);
    expect(affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms).toEqual([
      { matchExpressions: [{ key: 'pool', operator: 'In', values: ['batch'] }] },
    ]);
    expect(tolerations).toEqual([{ key: 'batch', operator: 'Exists' }]);
  }
  expect(podOf(objects, 'StatefulSet').tolerations).toBeUndefined();
  const jobOf = (all: any[]): string => all.find(({ kind }) => kind === 'Job').metadata.name;
  expect(jobOf(objects)).not.toBe(jobOf(synthesize(TASKS)));
});

test('a failed upload is repeated without another backup, and only rclone gets the Secret of the store', () => {
  const objectStore = { path: 'bucket/folder/', secretName: 'store' };
  const objects = synthesize({ backup: { ...TASKS.backup, objectStore }, restore: { ...TASKS.restore, objectStore } });
  const envFrom = [{ prefix: 'RCLONE_CONFIG_STORE_', secretRef: { name: 'store' } }];
  const [backup, restore] = [podOf(objects, 'CronJob'), podOf(objects, 'Job')];
  expect(backup).toMatchObject({
    restartPolicy: 'OnFailure',
    initContainers: [{ name: 'backup' }],
    containers: [{ name: 'upload', envFrom }],
  });
  expect(restore).toMatchObject({ initContainers: [{ name: 'download', envFrom }], containers: [{ name: 'restore' }] });
  expect(restore.initContainers[0].env).toEqual(
    expect.arrayContaining([
      { name: 'STORE', value: 'bucket/folder' },
      { name: 'FILE', value: 'db.sql.gz' },
    ]),
  );
  expect([backup.initContainers[0].envFrom, restore.containers[0].envFrom]).toEqual([undefined, undefined]);
});

describe.each([
  ['CronJob', '/spec/jobTemplate/spec/template/spec', 'containers'],
  ['Job', '/spec/template/spec', 'initContainers'],
])('a patch of the variables of rclone in the %s', (kind, pod, list) => {
  const objectStore = { path: 'bucket/folder', secretName: 'store' };
  const props = { backup: { ...TASKS.backup, objectStore }, restore: { ...TASKS.restore, objectStore } };
  const path = `${pod}/${list}/0/env`;
  const proxy = { name: 'HTTPS_PROXY', value: 'http://proxy:3128' };

  function variablesAfter(...patches: JsonPatch[]): object[] {
    const objects = synthesize(props, (database) => {
      const all = database.node.findAll().filter(ApiObject.isApiObject);
      all.find((object) => object.kind === kind)!.addJsonPatch(...patches);
    });
    return podOf(objects, kind)[list][0].env;
  }

  test('may create the list, which 1.2.0 did not have', () => {
    expect(variablesAfter(JsonPatch.add(path, [proxy]))).toEqual([proxy, ...variablesAfter()]);
  });

  test('may append to the list', () => {
    expect(variablesAfter(JsonPatch.add(`${path}/-`, proxy))).toEqual([...variablesAfter(), proxy]);
  });

  test('may replace the list with one that names the store', () => {
    const own = [{ name: 'STORE', value: 'other' }];
    expect(variablesAfter(JsonPatch.replace(path, own))).toEqual(own);
  });
});

test.each([
  [undefined, undefined, undefined],
  [undefined, Duration.days(3), 259_200],
  [Defaults.V1_3, undefined, 82_800],
])('the deadline of a backup with the defaults %s and the timeout %p is %s', (defaults, timeout, seconds) => {
  const objects = synthesize({ defaults, backups: Backups.toClaim(claim, { schedule: Cron.weekly(), timeout }) });
  expect(specOf(objects, 'CronJob').jobTemplate.spec.activeDeadlineSeconds).toBe(seconds);
});

test('type and annotations apply to the Services for clients only', () => {
  const clientServices = {
    type: kplus.ServiceType.LOAD_BALANCER,
    annotations: { internal: 'true' },
    loadBalancerSourceRanges: ['10.0.0.0/8'],
  };
  const services = synthesize({ clientServices, metrics: true }).filter(({ kind }) => kind === 'Service');
  expect(
    services.map(({ metadata, spec }) => [
      metadata.name,
      spec.type,
      metadata.annotations,
      spec.loadBalancerSourceRanges,
    ]),
  ).toEqual([
    ['db-headless', undefined, undefined, undefined],
    ['db-read-write', 'LoadBalancer', { internal: 'true' }, ['10.0.0.0/8']],
    ['db-read-only', 'LoadBalancer', { internal: 'true' }, ['10.0.0.0/8']],
    ['db-metrics', undefined, undefined, undefined],
  ]);
});

test.each<[Props, string]>([
  [{ clientServices: { type: kplus.ServiceType.EXTERNAL_NAME } }, 'Write CLUSTER_IP, NODE_PORT or LOAD_BALANCER'],
  [{ clientServices: { loadBalancerSourceRanges: ['10.0.0.0/8'] } }, 'only for a load balancer'],
  [
    { backup: { ...TASKS.backup, objectStore: { path: 's3://bucket', secretName: 'store' } } },
    "Write a path such as 'backups/production'",
  ],
  [{ probeTimeout: Duration.millis(500) }, 'probeTimeout, in seconds, is 0.5'],
  [{ startupTimeout: Duration.seconds(0) }, 'startupTimeout, in seconds, is 0'],
])('a value that the API server refuses or ignores is refused: %#', (props, message) => {
  expect(() => synthesize(props)).toThrow(message);
});

test('timeouts change the probes that the engine has, and a JSON patch of the user overrides them', () => {
  const patch = JsonPatch.replace('/spec/template/spec/containers/0/livenessProbe/timeoutSeconds', 7);
  const props = { probeTimeout: Duration.seconds(20), startupTimeout: Duration.hours(3), metrics: true };
  const [server, exporter] = podOf(
    synthesize(props, (database) => ApiObject.of(database).addJsonPatch(patch)),
    'StatefulSet',
  ).containers;
  expect(server).toMatchObject({
    startupProbe: { timeoutSeconds: 20, periodSeconds: 2, failureThreshold: 5400 },
    readinessProbe: { timeoutSeconds: 20 },
    livenessProbe: { timeoutSeconds: 7 },
  });
  expect(Object.keys(exporter).filter((field) => field.endsWith('Probe'))).toEqual([]);
});

test('a new server of MariaDB has a week to copy another one', () => {
  const [
    {
      startupProbe: { failureThreshold, periodSeconds = 10 },
    },
  ] = podOf(synthesize({ engine: Engine.mariadb({ version: '11.8' }) }), 'StatefulSet').containers;
  expect(failureThreshold * periodSeconds).toBe(Duration.days(7).toSeconds());
});

test('Reloader is asked to restart servers that cannot load a renewed certificate', () => {
  const annotationsOf = (props: Props): object =>
    synthesize(props).find(({ kind }) => kind === 'StatefulSet').metadata.annotations;
  const nats = { engine: Engine.nats({ version: '2.14.2' }), tlsSecretName: 'certificate' };
  const withoutShell = { ...nats, image: 'example.com/nats:2.14.2' };
  expect(annotationsOf(withoutShell)).toMatchObject({ 'secret.reloader.stakater.com/reload': 'certificate' });
  for (const props of [{}, { tlsSecretName: 'certificate' }, nats])
    expect(Object.keys(annotationsOf(props)).join()).not.toContain('reloader');
});

describe('the NetworkPolicy', () => {
  const application = (chart: Chart, id: string, envVariables = {}): kplus.Deployment =>
    new kplus.Deployment(chart, id, { containers: [{ image: 'shop', envVariables }] });

  test('lets in the pods that use clientEnvironment, also those of another chart, and no others', () => {
    const labels: object[] = [];
    const { ingress } = specOf(
      synthesize({ clients: [] }, (database, chart) => {
        const users = [
          application(chart, 'shop', database.clientEnvironment('shop')),
          application(new Chart(chart.node.root, 'other'), 'report', {
            HOST: database.clientEnvironment('shop').PGHOST,
          }),
        ];
        labels.push(...users.map(({ matchLabels }) => matchLabels));
        application(chart, 'unrelated');
      }),
      'NetworkPolicy',
    );
    expect(ingress.slice(1)).toEqual(
      labels.map((matchLabels) => ({
        from: [{ podSelector: { matchLabels } }],
        ports: [{ port: 5432, protocol: 'TCP' }],
      })),
    );
  });

  test('has one rule for a client that is named and uses clientEnvironment', () => {
    const chart = Testing.chart();
    const shop = application(chart, 'shop');
    const database = new StatefulDatabase(chart, 'db', {
      engine: POSTGRESQL,
      replicas: 3,
      storage: Size.gibibytes(1),
      credentials: Credentials.fromSecretName('db'),
      clients: [shop],
    });
    shop.containers[0].env.addVariable('PGHOST', database.clientEnvironment('shop').PGHOST);
    expect(specOf(Testing.synth(chart), 'NetworkPolicy').ingress).toHaveLength(2); // With that of the servers.
  });

  test.each([
    [
      'Cassandra',
      Engine.cassandra({ version: '5.0' }),
      [
        [1, 6999],
        [7001, 65535],
      ],
    ],
    [
      'ClickHouse',
      Engine.clickhouse({ version: '25.8' }),
      [
        [1, 9180],
        [9182, 9233],
        [9235, 65535],
      ],
    ],
  ])('closes the ports between the servers of %s, also without clients', (_, engine, open) => {
    const { podSelector, ingress } = specOf(synthesize({ engine }), 'NetworkPolicy');
    expect(podSelector).toEqual(specOf(synthesize({ engine }), 'StatefulSet').selector);
    expect(ingress).toEqual([
      { from: [{ podSelector }] },
      { ports: [...open.map(([port, endPort]) => ({ protocol: 'TCP', port, endPort })), { protocol: 'UDP' }] },
    ]);
    const rules = specOf(synthesize({ engine, clients: [] }), 'NetworkPolicy').ingress;
    expect(
      rules.filter(({ from }: any) => from[0].podSelector.matchLabels['app.kubernetes.io/name'] !== 'repair'),
    ).toEqual([{ from: [{ podSelector }], ports: [] }]);
  });

  test('does not exist without clients if the servers check their peers', () => {
    expect(specOf(synthesize({}), 'NetworkPolicy')).toBeUndefined();
  });
});

test('ClickHouse warns that it is experimental', () => {
  const warn = jest.spyOn(process, 'emitWarning').mockImplementation();
  synthesize({ engine: Engine.clickhouse({ version: '25.8' }) });
  expect(warn.mock.calls).toEqual([
    [
      expect.stringContaining('test/db/Workload: Engine.clickhouse is experimental'),
      expect.objectContaining({ type: 'ExperimentalWarning' }),
    ],
  ]);
  warn.mockRestore();
});
