import { App, Chart, Size, Testing } from 'cdk8s';
import { Engine, KubernetesVersion, StatefulDatabase, StatefulDatabaseProps, Zones } from '../../src';
import * as kplus from '../../src/constructs/kplus';

function synthesize(props: (chart: Chart) => Partial<StatefulDatabaseProps>, namespace?: string): any[] {
  const chart = new Chart(new App(), 'chart', { namespace });
  new StatefulDatabase(chart, 'events', {
    engine: Engine.kafka({ version: '4.3.1' }),
    replicas: 5,
    storage: Size.gibibytes(1),
    ...props(chart),
  });
  return Testing.synth(chart);
}

const find = (objects: any[], wanted: string): any => objects.find(({ kind }) => kind === wanted);
const podOf = (objects: any[]): any => find(objects, 'StatefulSet').spec.template.spec;

test('the label of the pod needs no rights, and the servers prefer different zones', () => {
  const objects = synthesize(() => ({ zones: Zones.fromPodLabel() }));
  expect(podOf(objects).containers[0].env).toContainEqual({
    name: 'ZONE',
    valueFrom: { fieldRef: { fieldPath: "metadata.labels['topology.kubernetes.io/zone']" } },
  });
  expect(podOf(objects).topologySpreadConstraints).toMatchObject([
    { topologyKey: 'topology.kubernetes.io/zone', whenUnsatisfiable: 'ScheduleAnyway' },
  ]);
  expect(find(objects, 'ClusterRole')).toBeUndefined();
});

test("the right to read nodes goes to the user's account, and its token only to the init container", () => {
  const objects = synthesize(
    (chart) => ({
      zones: Zones.fromNode({ image: 'curl:1' }),
      metrics: true,
      serviceAccount: kplus.ServiceAccount.fromServiceAccountName(chart, 'account', 'own'),
    }),
    'shop',
  );
  expect(objects.filter(({ kind }) => kind === 'ServiceAccount').map(({ metadata }) => metadata.name)).toEqual([
    'events-deletion-protection',
    'events-accounts',
    'events-record',
  ]);
  expect(find(objects, 'ClusterRoleBinding').subjects).toEqual([
    { kind: 'ServiceAccount', name: 'own', namespace: 'shop' },
  ]);
  const { initContainers, containers, automountServiceAccountToken } = podOf(objects);
  const withToken = [...initContainers, ...containers].filter(({ volumeMounts }) =>
    volumeMounts.some(({ name }: any) => name === 'token'),
  );
  expect([withToken.map(({ image }) => image), automountServiceAccountToken]).toEqual([['curl:1'], false]);
});

test.each<[string, Partial<StatefulDatabaseProps>]>([
  ['Write zones: Zones.fromNode()', { zones: Zones.fromPodLabel(), kubernetes: KubernetesVersion.of('1.34') }],
  ['Give the chart a namespace', { zones: Zones.fromNode() }],
  ['Leave zones out', { zones: Zones.fromPodLabel(), engine: Engine.zookeeper() }],
])('zones that cannot work are refused: %s', (remedy, props) => {
  expect(() => synthesize(() => props)).toThrow(remedy);
});
