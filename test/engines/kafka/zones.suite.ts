import { Chart, Size, Testing } from 'cdk8s';
import { kafkaImage } from './images';
import { Engine, StatefulDatabase, Zones } from '../../../src';
import { Cluster } from '../../nodes/cluster';
import { withCluster } from '../shared/drill';

const ZONE = 'topology.kubernetes.io/zone';

/** Applies a Kafka of one server. Nodes without zones get theirs back with `label`, or at the end. */
function withKafka(
  zones: Zones,
  hasZones: boolean,
  check: (cluster: Cluster, label: () => void) => Promise<void>,
): Promise<void> {
  return withCluster({ imageOf: kafkaImage }, async (cluster) => {
    const chart = new Chart(Testing.app(), 'shop', { namespace: cluster.namespace });
    new StatefulDatabase(chart, 'events', {
      name: 'events',
      engine: Engine.kafka({ version: '4.3.1' }),
      replicas: 1,
      storage: Size.mebibytes(500),
      resources: { memory: { limit: Size.mebibytes(512) } },
      zones,
    });
    const label = hasZones ? () => undefined : cluster.withoutNodeLabel(ZONE);
    try {
      cluster.apply(Testing.synth(chart));
      await check(cluster, label);
    } finally {
      label();
    }
  });
}

/** Waits for a line in the log of a container of the server. */
async function logged(cluster: Cluster, container: string, line: RegExp): Promise<string> {
  const find = () => line.exec(cluster.pods.get('events-0')?.log(container) ?? '');
  await cluster.until(`the log of ${container} has ${line}`, () => find() !== null);
  return find()![1] ?? find()![0];
}

async function expectRackOfNode(cluster: Cluster): Promise<void> {
  const rack = await logged(cluster, 'kafka', /RegisterBrokerRecord\(.*rack='([^']*)'/);
  expect(await cluster.type(`kubectl get nodes -l ${ZONE}=${rack} -o name`)).toContain(
    `node/${cluster.pod('events-0').spec.nodeName}\n`,
  );
}

test('where the control plane copies the label, the rack of a broker is the zone of its node', () =>
  withKafka(Zones.fromPodLabel(), true, expectRackOfNode));

test('without that label, the server does not start, and names the other way', () =>
  withKafka(Zones.fromPodLabel(), false, async (cluster) => {
    expect(await logged(cluster, 'kafka', /Refused \(pod-without-zone\).*\n.*/)).toContain('Zones.fromNode()');
    expect(cluster.pod('events-0').ready).toBe(false);
  }));

test('an init container waits until its node has a zone, and the server has no token', () =>
  withKafka(Zones.fromNode(), false, async (cluster, label) => {
    await logged(cluster, 'zone', /Refused \(node-without-zone\).* topology.kubernetes.io\/zone/);
    label();
    await expectRackOfNode(cluster);
    const paths = cluster.pod('events-0').spec.containers[0].volumeMounts.map(({ mountPath }: any) => mountPath);
    expect(paths.filter((path: string) => !path.startsWith('/pinned-scripts/')).sort()).toEqual([
      '/var/lib/kafka/data',
      '/zone',
    ]);
  }));
