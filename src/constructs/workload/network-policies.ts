import { Peer } from './peer';
import * as kplus from '../kplus';

/**
 * Blocks all traffic except what `connections` allows. The same as `connections.isolate()` of cdk8s-plus, except that
 * the name does not depend on the place in the tree.
 */
export function isolated(workload: kplus.Workload): void {
  const deny = { default: kplus.NetworkPolicyTrafficDefault.DENY };
  new kplus.NetworkPolicy(workload, 'Isolation', {
    metadata: metadata(workload, 'isolation'),
    selector: workload,
    ingress: deny,
    egress: deny,
  });
}

/** Lets only the clients and the replicas themselves connect: members of a cluster have to reach each other. */
export function closedTo(workload: kplus.Workload, clients: readonly kplus.INetworkPolicyPeer[]): void {
  const rules = [workload, ...clients].map((client) => ({ peer: Peer.of(client) }));
  new kplus.NetworkPolicy(workload, 'Clients', {
    metadata: metadata(workload, 'clients'),
    selector: workload,
    ingress: { rules },
  });
}

function metadata(
  workload: kplus.Workload,
  suffix: string,
): { name: string; namespace?: string; labels: { [key: string]: string } } {
  return { name: `${workload.name}-${suffix}`, namespace: workload.metadata.namespace, labels: workload.matchLabels };
}
