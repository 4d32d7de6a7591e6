import { Pod } from '../render/workloads';

/** Lets a pod run where the servers may run, unless it names nodes of its own. */
export function followServers({ spec }: Pod, servers: Pod): void {
  const { affinity, nodeSelector, securityContext, tolerations } = servers.spec;
  spec.securityContext ??= securityContext;
  spec.tolerations ??= tolerations;
  if (spec.nodeSelector ?? spec.affinity?.nodeAffinity) return;
  spec.nodeSelector = nodeSelector;
  if (affinity?.nodeAffinity) spec.affinity = { ...spec.affinity, nodeAffinity: affinity.nodeAffinity };
}
