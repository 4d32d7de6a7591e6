/** Goal: `diagnose` blames the volume of a pod without a node only if the volume keeps the pod from the nodes. */
import { answerTo } from './incidents';
import { claim, cluster, node, NOW, pod } from './live';

const ORDINALS = [0, 1, 2];
const ZONE = 'topology.kubernetes.io/zone';
const ON_EACH_NODE = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'Exists' }] };

/** The scheduler refuses each node for `db-1` with this reason. The affinity of the pod's volume matches each node. */
function answer(reason: string, volumeLabels: object, nodeSpec: object = {}): string {
  const pods: any[] = ORDINALS.map((ordinal) => pod(ordinal));
  const message = `0/3 nodes are available: 3 node(s) ${reason}.`;
  const scheduled = { type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message };
  delete pods[1].spec.nodeName;
  pods[1].status = { phase: 'Pending', conditions: [{ ...scheduled, lastTransitionTime: NOW }] };
  const nodes = ORDINALS.map((ordinal) => {
    const object: any = { ...node(ordinal), spec: nodeSpec };
    object.metadata.labels = { 'kubernetes.io/hostname': object.metadata.name, [ZONE]: `zone-${ordinal}` };
    return object;
  });
  const volume = {
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name: 'pv-1', labels: volumeLabels },
    spec: { nodeAffinity: { required: { nodeSelectorTerms: [ON_EACH_NODE] } } },
  };
  return answerTo([...cluster(pods, { claims: ORDINALS.map(claim), nodes }), volume]);
}

test.each([ZONE, 'failure-domain.beta.kubernetes.io/zone'])('the label %s of a volume names its zones', (label) => {
  const text = answer('had no available volume zone', { [label]: 'gone__lost' });
  expect(text).toMatch(/^STUCK db waits for db-1, whose volume is in a zone/);
  expect(text).toContain(`add a node that reaches the volume of data-db-1 (${ZONE}=gone,lost)`);
});

test('a volume that all nodes reach ties its pod to none of them', () => {
  const cordoned = { unschedulable: true };
  expect(answer('were unschedulable', {}, cordoned)).toContain('db-1, which needs node-0, a node that is cordoned');
  expect(answer('were unschedulable', { [ZONE]: 'zone-1' }, cordoned)).toContain('whose volume ties it to node-1');
});
