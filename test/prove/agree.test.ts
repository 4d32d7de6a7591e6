import { SHORT_OF_NODES, compared } from './agree';
import { read, web } from './manifests';
import { replay } from '../../src/prove';

test.each([
  ['volumes on local disks', ['node-deleted', 'node-out-of-service']],
  ['anti-affinity, and fewer nodes than pods', ['bootstrap', 'pod-deleted']],
  ['anti-affinity, and exactly one node per pod', ['scale-up']],
] as const)('%s: a scenario whose replay ends stuck is not proved', (name, scenarios) => {
  expect(compared(SHORT_OF_NODES[name], scenarios)).toEqual({ stuck: scenarios, proved: [] });
});

test('a replay schedules a pod to the node whose disk has its volume', () => {
  const local =
    '---\napiVersion: storage.k8s.io/v1\nkind: StorageClass\nmetadata: {name: standard}\nprovisioner: rancher.io/local-path\nvolumeBindingMode: WaitForFirstConsumer\n';
  const { start, steps } = replay(read(web('', { replicas: 2 }) + local), { scenario: 'drain-each-node' });
  const nodes = ({ pods }: typeof start) => pods.map(({ name, node }) => `${name} on ${node}`);
  expect(nodes(steps.at(-1)!.after)).toEqual(nodes(start));
});
