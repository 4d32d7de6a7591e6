import { ApiObject, Chart, Cron, Duration, JsonPatch, Size, Testing } from 'cdk8s';
import { Backups, Credentials, Engine, InitialData, StatefulDatabase, StatefulDatabaseProps, Bucket } from '../../src';
import * as kplus from '../../src/constructs/kplus';

/** Tests the properties that fit a database into a cluster: registries, accounts, nodes, Services, probes and firewall. */
const POSTGRESQL = Engine.postgresql({ version: '17' });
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

const specOf = (objects: any[], wanted: string): any =>
  objects.find((object) => object.kind === wanted && !/-(bind|record)-/.test(object.metadata.name))?.spec;
const podOf = (objects: any[], kind: string): any =>
  (specOf(objects, kind).jobTemplate?.spec ?? specOf(objects, kind)).template.spec;

test.each(['StatefulSet', 'CronJob', 'Job'])(
  'pull secrets and the service account reach the pods of the %s',
  (kind) => {
    const serviceAccount = kplus.ServiceAccount.fromServiceAccountName(Testing.chart(), 'account', 'databases');
    expect(podOf(synthesize({ ...TASKS, serviceAccount, imagePullSecretNames: ['hub', 'quay'] }), kind)).toMatchObject({
      imagePullSecrets: [{ name: 'hub' }, { name: 'quay' }],
      serviceAccountName: 'databases',
      // Patroni needs the token.
      automountServiceAccountToken: kind === 'StatefulSet',
    });
  },
);

test('a backup and a restore have nodes of their own, and a Job gets a new name if they change', () => {
  const scheduling = {
    attract: kplus.Node.labeled(kplus.NodeLabelQuery.is('pool', 'batch')),
    tolerate: kplus.Node.tainted(kplus.NodeTaintQuery.exists('batch')),
  };
  const objects = synthesize({
    backups: Backups.toClaim(claim, { scheduling }),
    initialData: InitialData.fromBackupsInClaim(claim, { file: 'db.sql.gz', scheduling }),
  });
  for (const kind of ['CronJob', 'Job']) {
    const { affinity, tolerations } = podOf(objects, kind);
    expect(affinity.nodeAffinity.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms).toEqual([
      { matchExpressions: [{ key: 'pool', operator: 'In', values: ['batch'] }] },
    ]);
    expect(tolerations).toEqual([{ key: 'batch', operator: 'Exists' }]);
  }
  expect(podOf(objects, 'StatefulSet').tolerations).toBeUndefined();
  const jobOf = (all: any[]): string =>
    all.map(({ metadata }) => metadata.name).find((name) => name.startsWith('db-restore-'));
  expect(jobOf(objects)).not.toBe(jobOf(synthesize(TASKS)));
});

test('a failed upload is repeated without another backup', () => {
  const backups = Backups.toBucket(Bucket.s3({ name: 'bucket', region: 'eu-central-1', secretName: 'store' }));
  expect(podOf(synthesize({ engine: Engine.mongodb({ version: '8.0' }), backups }), 'CronJob')).toMatchObject({
    restartPolicy: 'OnFailure',
    initContainers: [{ name: 'backup' }],
    containers: [{ name: 'upload' }],
  });
});

test.each([
  [Duration.days(3), 259_200],
  [undefined, 82_800],
])('the deadline of a backup with the timeout %p is %s', (timeout, seconds) => {
  const objects = synthesize({ backups: Backups.toClaim(claim, { schedule: Cron.weekly(), timeout }) });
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
    startupProbe: { timeoutSeconds: 20, periodSeconds: 5, failureThreshold: 2160 },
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
  const application = (chart: Chart, id: string): kplus.Deployment =>
    new kplus.Deployment(chart, id, { containers: [{ image: 'shop' }] });

  test('has one rule for a client that is named and connected', () => {
    const chart = Testing.chart();
    const shop = application(chart, 'shop');
    const props = { engine: POSTGRESQL, replicas: 3, storage: Size.gibibytes(1), clients: [shop] };
    new StatefulDatabase(chart, 'db', props).addDatabase('shop').connect(shop);
    // With those of the servers and of the accounts.
    expect(specOf(Testing.synth(chart), 'NetworkPolicy').ingress).toHaveLength(3);
  });

  test.each([Engine.cassandra({ version: '5.0' }), Engine.clickhouse({ version: '25.8' })])(
    'closes the ports between the servers of $applicationName',
    (engine) => {
      const objects = synthesize({ engine });
      const { podSelector, ingress } = specOf(objects, 'NetworkPolicy');
      expect(podSelector).toEqual(specOf(objects, 'StatefulSet').selector);
      expect(
        ingress.filter(({ from }: any) => from[0].podSelector.matchLabels['app.kubernetes.io/name'] !== 'repair'),
      ).toEqual([{ from: [{ podSelector }], ports: [] }]);
    },
  );
});

test('ClickHouse warns that it is experimental', () => {
  const warn = jest.spyOn(process, 'emitWarning').mockImplementation();
  synthesize({ engine: Engine.clickhouse({ version: '25.8' }), clients: [] });
  expect(warn.mock.calls).toEqual([
    [
      expect.stringContaining('test/db/Workload: Engine.clickhouse is experimental'),
      expect.objectContaining({ type: 'ExperimentalWarning' }),
    ],
  ]);
  warn.mockRestore();
});
