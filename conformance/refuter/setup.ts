/** Creates everything of a case but its StatefulSet, and acts as its storage driver. */
import type { Client } from './client';
import { Draft, PROVISIONER, ZONE } from './draft';
import { volumeFor } from '../../test/cluster-bench/volumes';

/** The API server spends most of a write on managedFields, unless the object has none. */
const UNTRACKED = { metadata: { managedFields: [{}] } };
const OFTEN_WRITTEN = ['StatefulSet', 'PodDisruptionBudget'];

function pathOf({ apiVersion, kind, metadata: { namespace } }: any): string {
  const resource = `${kind.toLowerCase().replace(/s$/, 'se').replace(/y$/, 'ie')}s`;
  const group = apiVersion === 'v1' ? '/api/v1' : `/apis/${apiVersion}`;
  return namespace === undefined ? `${group}/${resource}` : `${group}/namespaces/${namespace}/${resource}`;
}

export async function createAll(client: Client, objects: readonly any[]): Promise<void> {
  for (const object of objects) {
    await client.ask((api) => api.create(pathOf(object), object));
    if (!OFTEN_WRITTEN.includes(object.kind)) continue;
    await client.ask((api) => api.patch(`${pathOf(object)}/${object.metadata.name}`, UNTRACKED));
  }
}

export function readyNode(node: any): object {
  const now = new Date().toISOString();
  const conditions = [{ type: 'Ready', status: 'True', lastHeartbeatTime: now, lastTransitionTime: now }];
  // The node controller would add this label, with two requests for each node.
  const labels = { ...node.metadata.labels, 'beta.kubernetes.io/arch': node.metadata.labels['kubernetes.io/arch'] };
  const status = { ...node.status, capacity: node.status.allocatable, conditions };
  return { ...node, metadata: { ...node.metadata, labels }, status };
}

export function setUp(client: Client, { name, nodes, storageClass, others }: Draft): Promise<void> {
  return createAll(client, [
    { apiVersion: 'v1', kind: 'Namespace', metadata: { name } },
    { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default', namespace: name } },
    ...nodes.map(readyNode),
    storageClass,
    ...others,
  ]);
}

/** The volume that a PVC waits for, in the zone of the node that the scheduler has selected. */
export function volumeToProvision({ nodes }: Draft, claim: any): object | undefined {
  const { annotations = {}, deletionTimestamp } = claim.metadata;
  const node = nodes.find(({ metadata }) => metadata.name === annotations['volume.kubernetes.io/selected-node']);
  const isAsked = annotations['volume.kubernetes.io/storage-provisioner'] === PROVISIONER;
  if (!isAsked || node === undefined || deletionTimestamp || claim.spec.volumeName) return undefined;
  const volume: any = volumeFor(claim);
  const matchExpressions = [{ key: ZONE, operator: 'In', values: [node.metadata.labels[ZONE]] }];
  volume.spec.nodeAffinity = { required: { nodeSelectorTerms: [{ matchExpressions }] } };
  return volume;
}
