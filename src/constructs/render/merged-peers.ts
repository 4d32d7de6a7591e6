/** Writes the rules of a NetworkPolicy in fewer bytes. They admit the same connections. */
import { unique } from '../../manifest/grouped';

/** The label in which the peers differ most. */
function mostVariedLabel(peers: readonly any[]): string | undefined {
  const labels = peers.flatMap(({ podSelector }) => Object.entries(podSelector?.matchLabels ?? {}));
  const counts = [...Map.groupBy(labels, ([key]) => key)].map(
    ([key, own]) => [key, new Set(own.map(([, value]) => value)).size] as const,
  );
  return counts.sort((a, b) => b[1] - a[1]).at(0)?.[0];
}

/** Peers that differ in the value of one label become one peer with the operator `In`. */
function mergePeers(peers: readonly any[]): any[] {
  const key = mostVariedLabel(peers);
  const parts = peers.map((peer) => {
    const { [key ?? '']: value, ...others } = peer.podSelector?.matchLabels ?? {};
    const rest = value === undefined ? peer : { ...peer, podSelector: { ...peer.podSelector, matchLabels: others } };
    return { peer, value, rest };
  });
  const groups = Map.groupBy(parts, ({ value, rest }) => JSON.stringify([value === undefined, rest]));
  return [...groups.values()].map((group) => {
    const [{ peer, value, rest }] = group;
    if (value === undefined || group.length === 1) return peer;
    const choice = { key, operator: 'In', values: unique(group.map((each) => each.value)) };
    const matchExpressions = [...(rest.podSelector.matchExpressions ?? []), choice];
    return { ...rest, podSelector: { ...rest.podSelector, matchExpressions } };
  });
}

/** A rule without peers admits everybody, so it joins no rule that has some. */
function mergeRules(rules: readonly any[], side: 'from' | 'to'): any[] {
  const groups = Map.groupBy(rules, (rule) => JSON.stringify([rule.ports, !rule[side]?.length]));
  return [...groups.values()].map(([first, ...others]) =>
    first[side]?.length ? { ...first, [side]: mergePeers([first, ...others].flatMap((rule) => rule[side])) } : first,
  );
}

/** Changes the spec in place. */
export function mergePolicy(spec: any): void {
  if (spec?.ingress) spec.ingress = mergeRules(spec.ingress, 'from');
  if (spec?.egress) spec.egress = mergeRules(spec.egress, 'to');
}
