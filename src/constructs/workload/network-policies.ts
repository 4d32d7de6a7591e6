import { ApiObject } from 'cdk8s';
import { openForAdmitted } from '../pod-parts/admitted';
import { admit } from '../pod-parts/peer';
import * as kplus from '../kplus';
import { metadataFor } from '../render/plain-object';

/**
 * Blocks all traffic except what `connections` allows. The same as `connections.isolate()` of cdk8s-plus, except that
 * the name does not depend on the place in the tree.
 */
export function isolated(workload: kplus.Workload): void {
  const deny = { default: kplus.NetworkPolicyTrafficDefault.DENY };
  const policy = new kplus.NetworkPolicy(workload, 'Isolation', {
    metadata: metadataFor(workload, `${workload.name}-isolation`),
    selector: workload,
    ingress: deny,
    egress: deny,
  });
  openForAdmitted(ApiObject.of(policy), ApiObject.of(workload));
}

/** Lets only the clients and the replicas themselves connect: members of a cluster have to reach each other. */
export function closedTo(workload: kplus.Workload, clients: readonly kplus.INetworkPolicyPeer[]): void {
  const policy = new kplus.NetworkPolicy(workload, 'Clients', {
    metadata: metadataFor(workload, `${workload.name}-clients`),
    selector: workload,
  });
  for (const client of [workload, ...clients]) admit(policy, client);
  openForAdmitted(ApiObject.of(policy), ApiObject.of(workload));
}
