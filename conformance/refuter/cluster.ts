/** Plays cases side by side on a new control plane, whose kubelets and storage driver are scripted. */
import { Draft, PROVISIONER, ZONE } from './draft';
import { Play, Violation } from './play';
import { Stage } from './stage';
import { Change } from '../../test/cluster-bench/api';
import { Bench } from '../../test/cluster-bench/bench';
import { volumeFor } from '../../test/cluster-bench/volumes';
import { pause } from '../../test/nodes/processes';

/** Seconds until the policies are compiled, the quotas are counted, and the nodes have lost the taint `not-ready`. */
const WARM_UP = 8;

/** Creates the volume in the zone of the node that the scheduler has selected. */
async function provision(bench: Bench, { type, object: claim }: Change): Promise<void> {
  const { annotations = {} } = claim.metadata;
  const node = bench.nodes.find('Node', annotations['volume.kubernetes.io/selected-node']);
  const isAsked = annotations['volume.kubernetes.io/storage-provisioner'] === PROVISIONER;
  if (type === 'DELETED' || !isAsked || node === undefined || claim.spec.volumeName !== undefined) return;
  const volume: any = volumeFor(claim);
  const matchExpressions = [{ key: ZONE, operator: 'In', values: [node.metadata.labels[ZONE]] }];
  volume.spec.nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions }] } };
  await bench.api.create('/api/v1/persistentvolumes', volume);
}

async function prepare(bench: Bench, drafts: readonly Draft[], policies: string): Promise<void> {
  for (const { name } of drafts) {
    await bench.api.create('/api/v1/namespaces', { metadata: { name } });
    await bench.api.create(`/api/v1/namespaces/${name}/serviceaccounts`, { metadata: { name: 'default' } });
  }
  for (const { metadata, spec, status } of drafts.flatMap(({ nodes }) => nodes)) {
    await bench.nodes.add(metadata.name, metadata.labels, status.allocatable);
    if (spec.taints) await bench.api.patch(`/api/v1/nodes/${metadata.name}`, { spec });
  }
  await bench.apply(policies);
  const items = drafts.flatMap(({ storageClass, others }) => [storageClass, ...others]);
  await bench.type('kubectl create -f -', JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
  await pause(WARM_UP);
}

/** @param policies the admission policies of the guards, as YAML */
export async function playAll(drafts: readonly Draft[], policies: string): Promise<Violation[][]> {
  const stages = new Map<string | undefined, Stage>();
  const bench = await Bench.withoutNodes((pod) => stages.get(pod.metadata.namespace)!.conditionOf(pod));
  try {
    for (const draft of drafts) stages.set(draft.name, new Stage(bench, draft));
    bench.api.watch('/api/v1/pods', ({ type, object }) => stages.get(object.metadata.namespace)?.see(type, object));
    bench.api.watch('/api/v1/persistentvolumeclaims', (change) => {
      provision(bench, change).catch((error) => (bench.nodes.fault ??= error));
    });
    await prepare(bench, drafts, policies);
    return await Promise.all([...stages.values()].map((stage) => new Play(stage).run()));
  } finally {
    await bench.end();
  }
}
