import { POD, found, podOf } from './pods';
import type { StaticRule } from './rule';

const id = 'hygiene/dns-policy';

/** Reported only if the pod uses a cluster name: other pods may use the node's DNS on purpose. */
export const dnsPolicy: StaticRule = {
  id,
  title: 'pods that look up names of the cluster use its DNS',
  check: (subject) => {
    const { name } = subject;
    const { notAsked } = subject.names;
    if (notAsked === undefined) return [];
    const isOnNode = podOf(subject).hostNetwork === true;
    return [
      found(id, subject, [...POD, isOnNode ? 'hostNetwork' : 'dnsPolicy'], {
        severity: 'error',
        message:
          `the pods of StatefulSet ${name} look up ${notAsked.written}, but ask the DNS of their node,` +
          ' which does not resolve names of the cluster',
        reason: isOnNode
          ? 'with hostNetwork, the default dnsPolicy ClusterFirst means the DNS of the node'
          : 'dnsPolicy Default means the DNS of the node; the policy of a pod that names none is ClusterFirst',
        advice: `write dnsPolicy: ${isOnNode ? 'ClusterFirstWithHostNet' : 'ClusterFirst'}`,
      }),
    ];
  },
};
