/** A pod, as a NetworkPolicy sees it. */
export interface Peer { readonly address: string; readonly metadata: any }

/** Whether the labels have all of `matchLabels`. */
export const hasLabels = (labels: any, matchLabels: object = {}): boolean =>
  Object.entries(matchLabels).every(([key, value]) => labels?.[key] === value);

/**
 * The rules of nftables with which a pod admits what the ingress rules of the policies allow:
 * https://kubernetes.io/docs/concepts/services-networking/network-policies/
 *
 * @param peers the pods of its namespace
 */
export function firewallOf(pod: Peer, policies: readonly any[], peers: readonly Peer[]): string {
  const own = policies.filter(({ spec }) => hasLabels(pod.metadata.labels, spec.podSelector.matchLabels));
  if (own.length === 0) return 'flush ruleset';
  const rules = own.flatMap(({ spec }) => spec.ingress ?? []).flatMap(({ from, ports }: any) =>
    sourcesOf(from, peers).flatMap(source => portsOf(ports).map(port => `${source} ${port} accept`)));
  // The probes of the kubelet come through the loopback interface.
  const always = ['iif lo accept', 'ct state established,related accept'];
  return ['flush ruleset', 'table ip pod { chain input { type filter hook input priority 0; policy drop', ...always, ...rules, '}', '}'].join('\n');
}

function sourcesOf(from: readonly any[] | undefined, peers: readonly Peer[]): string[] {
  if (!from?.length) return [''];
  return from.flatMap(({ podSelector = {}, ipBlock }) => {
    if (ipBlock || podSelector.matchExpressions?.length) throw new Error(`the harness does not know the peers ${JSON.stringify(from)}`);
    return peers.filter(({ metadata }) => hasLabels(metadata?.labels, podSelector.matchLabels)).map(({ address }) => `ip saddr ${address}`);
  });
}

function portsOf(ports: readonly any[] | undefined): string[] {
  if (!ports?.length) return [''];
  return ports.map(({ protocol = 'TCP', port = 1, endPort = port === 1 ? 65535 : port }) => `${protocol.toLowerCase()} dport ${port}-${endPort}`);
}
