import { Api } from './api';

const ZONES = ['zone-a', 'zone-b', 'zone-c'];

/** Kubelets renew their leases this often. After 40 seconds without, the controller manager takes a node for lost. */
const RENEWAL_SECONDS = 10;

const LEASES = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';

/** Registers three nodes, each in a zone of its own, and keeps them ready. */
export async function registerNodes(api: Api, kubeletPort?: number): Promise<{ readonly end: () => void }> {
  const nodes = ZONES.map((zone, index) => ({ name: `node-${index}`, zone }));
  const kubelet = kubeletPort === undefined ? {}
    : { addresses: [{ type: 'InternalIP', address: '127.0.0.1' }], daemonEndpoints: { kubeletEndpoint: { Port: kubeletPort } } };
  await Promise.all(nodes.map(async ({ name, zone }) => {
    await api.create('/api/v1/nodes', {
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name, labels: { 'kubernetes.io/hostname': name, 'kubernetes.io/os': 'linux', 'topology.kubernetes.io/zone': zone } },
    });
    await api.create(LEASES, { apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata: { name, namespace: 'kube-node-lease' }, spec: lease(name) });
    const now = new Date().toISOString();
    const capacity = { 'cpu': '16', 'memory': '64Gi', 'pods': '110', 'ephemeral-storage': '100Gi' };
    await api.patch(`/api/v1/nodes/${name}/status`, {
      status: { capacity, allocatable: capacity, conditions: [{ type: 'Ready', status: 'True', lastHeartbeatTime: now, lastTransitionTime: now }], ...kubelet },
    });
  }));
  const renewal = setInterval(() => nodes.forEach(({ name }) => void api.patch(`${LEASES}/${name}`, { spec: lease(name) })), RENEWAL_SECONDS * 1000);
  return { end: () => clearInterval(renewal) };
}

const lease = (name: string): object => ({
  holderIdentity: name,
  leaseDurationSeconds: 4 * RENEWAL_SECONDS,
  // Leases have microseconds.
  renewTime: new Date().toISOString().replace('Z', '000Z'),
});
