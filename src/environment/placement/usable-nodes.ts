import { isSelected, mayRunOn } from './node-selection';
import { roomOn } from './room';
import { hardSpreads } from './topology';
import type { ClusterNode, Volume } from '..';
import { MAX_NODES, MAX_SPREADS } from '../../cluster/placement';
import type { PodSpec } from '../../manifest/api/types';
import { unique } from '../../manifest/grouped';
import { allStrings } from '../../manifest/json';
import { HOSTNAME, ZONE } from '../profile';

/**
 * At most MAX_NODES nodes, which stand for all of a large cluster: nodes that the pod can use, taken from each zone in
 * turn, and first those that a volume is tied to.
 */
export function usableNodes(
  pod: PodSpec,
  nodes: readonly ClusterNode[],
  volumes: readonly Volume[],
): readonly ClusterNode[] {
  if (nodes.length <= MAX_NODES) return nodes;
  const selected = nodes.filter((node) => mayRunOn(pod, node));
  const withRoom = selected.filter((node) => roomOn(node, pod, 1) > 0);
  const usable = withRoom.length > 0 ? withRoom : selected;
  const tied = new Set(volumes.flatMap(({ node, nodeSelectorTerms }) => allStrings([node, nodeSelectorTerms])));
  const zones = [...Map.groupBy(usable, ({ labels }) => labels[ZONE] ?? '').values()].map((zone) => {
    const isTied = (node: ClusterNode): boolean => tied.has(node.labels[HOSTNAME]);
    return [...zone.filter(isTied), ...zone.filter((node) => !isTied(node))];
  });
  const inTurn = Array.from({ length: MAX_NODES }, (_, turn) => zones.flatMap((zone) => zone[turn] ?? [])).flat();
  // If the pod can use none, keep the unusable ones, so that the counterexample shows them.
  if (usable.length === 0) return nodes.slice(0, MAX_NODES);
  const empty = emptyDomains(pod, nodes, usable);
  return [...inTurn.slice(0, MAX_NODES - empty.length), ...empty];
}

/**
 * For each spread, one node of a domain that takes no pod. Such a domain can count as empty, and then holds all others
 * back (podtopologyspread/common.go:matchNodeInclusionPolicies).
 */
function emptyDomains(pod: PodSpec, nodes: readonly ClusterNode[], usable: readonly ClusterNode[]): ClusterNode[] {
  return unique(
    hardSpreads(pod)
      .slice(0, MAX_SPREADS)
      .flatMap(({ topologyKey }) => {
        const used = new Set(usable.map(({ labels }) => labels[topologyKey]));
        // The model has no room for that many domains, and the usable nodes matter more.
        if (used.size >= MAX_NODES) return [];
        const others = nodes.filter(
          ({ labels }) => labels[topologyKey] !== undefined && !used.has(labels[topologyKey]),
        );
        return (
          others.find((node) => mayRunOn(pod, node)) ??
          others.find((node) => isSelected(pod, node)) ??
          others.at(0) ??
          []
        );
      }),
  );
}
