/** The PVCs and the sidecar of a StatefulSet whose volumes grow, on real nodes. */
import { GROWTH_CONTAINER } from '../../src/manifest/growth';
import { Cluster } from '../nodes/cluster';

/** The class of the test nodes that grows a mounted volume. */
export const EXPANDING = { storageClassName: 'expanding' };

/** The capacities of all PVCs, in the order of their names. */
export const capacities = async (cluster: Cluster): Promise<string> =>
  cluster.type("kubectl get pvc --output=jsonpath='{.items[*].status.capacity.storage}'");

export const untilCapacities = (cluster: Cluster, wanted: string): Promise<void> =>
  cluster.until(`the PVCs have ${wanted}`, async () => (await capacities(cluster)) === wanted);

/** The kubelet's statistics of the sidecar, from which `kubectl top` also takes its figures. */
export function usageOfSidecar(cluster: Cluster, pod: string) {
  const path = `/api/v1/nodes/${cluster.pod(pod).spec.nodeName}/proxy/stats/summary?only_cpu_and_memory=true`;
  const { containers } = JSON.parse(cluster.kubectl(['get', '--raw', path])).pods.find(
    ({ podRef }: any) => podRef.name === pod && podRef.namespace === cluster.namespace,
  );
  const { cpu, memory } = containers.find(({ name }: any) => name === GROWTH_CONTAINER);
  return { time: Date.parse(cpu.time), nanoseconds: cpu.usageCoreNanoSeconds, bytes: memory.workingSetBytes };
}
