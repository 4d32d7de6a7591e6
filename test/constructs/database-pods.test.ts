/** Goal: with the defaults of 1.3, each pod that a database brings can run where its servers run. */
import { ApiObject, Chart, JsonPatch, Size, Testing } from 'cdk8s';
import { Cpu, Node, NodeLabelQuery, NodeTaintQuery } from 'cdk8s-plus-28';
import {
  Credentials,
  Engine,
  InitialData,
  KubernetesVersion,
  StatefulDatabase,
  StatefulDatabaseProps,
  Zones,
  Bucket,
  Backups,
} from '../../src';
import { deployment, named, podSpecOf } from '../connections/clients';
import { ENGINES } from '../engines';
import { engineOf, secretsOf } from '../engines/shared/descriptor';
import { backupClaim } from '../engines/shared/synthesized';

type Props = Partial<StatefulDatabaseProps>;

const claim = backupClaim();
const bucket = Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' });
const LIMITS = { cpu: { limit: Cpu.units(2) }, memory: { limit: Size.gibibytes(4) } };

function synthesize(props: Props = {}, more?: (orders: StatefulDatabase, chart: Chart) => unknown): any[] {
  const chart = new Chart(Testing.app(), 'chart', { namespace: 'shop' });
  const { engine = Engine.postgresql({ version: '17', standalone: true }) } = props;
  const orders = new StatefulDatabase(chart, 'orders', {
    engine,
    replicas: props.engine ? 3 : 1,
    storage: Size.gibibytes(1),
    credentials: Credentials.generated(),
    metrics: true,
    backups: Backups.toBucket(bucket, { scratchClaim: engine.applicationName.endsWith('search') ? claim : undefined }),
    initialData: InitialData.fromBackupsInClaim(claim, { file: 'orders-20260102T030000Z' }),
    ...props,
  });
  if (engine.applicationName === 'postgresql') {
    orders.addDatabase('shop').addMigration({ image: 'shop:42' });
    orders.addPooler();
  }
  more?.(orders, chart);
  return Testing.synth(chart);
}

const templatesOf = (objects: any[]): any[] =>
  objects.flatMap(({ spec }) => (spec?.jobTemplate?.spec ?? spec)?.template ?? []);
const containersOf = (objects: any[]): any[] =>
  templatesOf(objects).flatMap(({ spec }) => [...(spec.initContainers ?? []), ...spec.containers]);

function place({ workload }: StatefulDatabase): void {
  workload.scheduling.tolerate(Node.tainted(NodeTaintQuery.is('dedicated', 'databases')));
  workload.scheduling.attract(Node.labeled(NodeLabelQuery.is('pool', 'databases')));
  workload.podMetadata.addAnnotation('linkerd.io/inject', 'enabled');
  ApiObject.of(workload).addJsonPatch(
    JsonPatch.add('/spec/template/spec/nodeSelector', { disk: 'ssd' }),
    JsonPatch.add('/spec/template/spec/imagePullSecrets', [{ name: 'mirror' }]),
  );
}

test('all seven kinds of pod have the nodes, the pull secrets and the mesh of the servers', () => {
  const nodeSelectorTerms = [{ matchExpressions: [{ key: 'pool', operator: 'In', values: ['databases'] }] }];
  expect(templatesOf(synthesize({}, place))).toMatchObject(
    Array(7).fill({
      metadata: {
        annotations: {
          'linkerd.io/inject': 'enabled',
          'sidecar.istio.io/nativeSidecar': 'true',
          'config.alpha.linkerd.io/proxy-enable-native-sidecar': 'true',
        },
      },
      spec: {
        tolerations: [{ key: 'dedicated', value: 'databases' }],
        nodeSelector: { disk: 'ssd' },
        affinity: { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } },
        imagePullSecrets: [{ name: 'mirror' }],
      },
    }),
  );
});

test('a backup keeps its own nodes, and a migration those of its application', () => {
  const scheduling = { attract: Node.labeled(NodeLabelQuery.is('pool', 'backups')) };
  const objects = synthesize({ backups: Backups.toBucket(bucket, { scheduling }) }, (orders, chart) => {
    place(orders);
    orders.addDatabase('stock').addMigration({ image: 'api:1', before: [deployment(chart)] });
  });
  expect(JSON.stringify(podSpecOf(named(objects, 'orders-backup')).affinity)).toContain('"backups"');
  for (const name of ['orders-backup', 'orders-stock-migrate'])
    expect(podSpecOf(named(objects, name)).nodeSelector).toBeUndefined();
});

test.each(['orders-restore', 'orders-shop-migrate'])(
  'the Job %s gets another name with another placement, because it is immutable',
  (name) => {
    expect(named(synthesize({}, place), name).metadata.name).not.toBe(named(synthesize(), name).metadata.name);
  },
);

test('Kubernetes 1.28 has no native sidecars to ask for', () => {
  expect(JSON.stringify(synthesize({ kubernetes: KubernetesVersion.of('1.28') }))).not.toContain('nativeSidecar');
});

describe.each(ENGINES)('each container of $title', (descriptor) => {
  const props: Props = { ...secretsOf(descriptor), credentials: undefined, engine: engineOf(descriptor) };

  if (descriptor.hasBackups === false) Object.assign(props, { backups: undefined, initialData: undefined });
  const lacking = (objects: any[], kind: string) =>
    containersOf(objects)
      .filter(({ resources }) => !resources?.[kind]?.cpu || !resources[kind].memory)
      .map(({ name }) => name);

  test('has requests, and no CPU limit', () => {
    const objects = synthesize(props);
    expect(lacking(objects, 'requests')).toEqual([]);
    expect(containersOf(objects).filter(({ resources }) => resources.limits?.cpu)).toEqual([]);
  });

  test('has limits if the servers do, and no id if they have none', () => {
    const objects = synthesize({ ...props, resources: LIMITS, securityContext: {} });
    expect(lacking(objects, 'limits')).toEqual([]);
    expect(JSON.stringify(objects).match(/"(runAsUser|runAsGroup|fsGroup)":\d+/g)).toBeNull();
  });
});

test('a limit is never below the request', () => {
  const objects = synthesize({ resources: { cpu: { limit: Cpu.millis(50) } } });
  expect(podSpecOf(named(objects, 'orders-restore')).containers[0].resources).toEqual({
    limits: { cpu: '100m' },
    requests: { cpu: '100m', memory: '128Mi' },
  });
});

describe('defaultDeny', () => {
  const allowedTo = (objects: any[], port: number) =>
    objects
      .filter(({ spec }) => spec?.egress?.some(({ ports = [] }: any) => ports.some((each: any) => each.port === port)))
      .map(
        ({
          spec: {
            podSelector: { matchLabels },
          },
        }) => matchLabels.app ?? matchLabels['app.kubernetes.io/name'],
      )
      .sort();

  test('opens DNS to all pods, and the API server and the object store only to those that use them', () => {
    const objects = synthesize({ defaultDeny: true }, (orders, chart) =>
      orders.database('shop').connect(deployment(chart)),
    );
    expect(allowedTo(objects, 53)).toEqual([
      'accounts',
      'api',
      'backup',
      'migration',
      'pooler',
      'postgresql',
      'record',
      'restore',
    ]);
    expect(allowedTo(objects, 6443)).toEqual(['accounts', 'migration', 'pooler', 'record']);
    expect(allowedTo(objects, 443)).toEqual(['accounts', 'backup', 'migration', 'pooler', 'record']);
  });

  test.each<Props>([
    { engine: Engine.postgresql({ version: '17', failover: { image: 'patroni:17' } }) },
    { engine: Engine.cassandra({ version: '5.0' }), zones: Zones.fromNode() },
  ])('opens the API server to servers of $engine.applicationName that use it', (props) => {
    expect(allowedTo(synthesize({ ...props, defaultDeny: true }), 6443)).toContain(props.engine!.applicationName);
  });
});
