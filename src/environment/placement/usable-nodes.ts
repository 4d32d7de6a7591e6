import { mayRunOn } from './node-selection';
import type { ClusterNode, Volume } from '..';
import { MAX_NODES } from '../../cluster/placement';
import type { PodSpec } from '../../manifest/api/types';
import { groupedBy } from '../../manifest/grouped';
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
  const usable = nodes.filter((node) => mayRunOn(pod, node));
  const tied = new Set(volumes.flatMap(({ node, nodeSelectorTerms }) => allStrings([node, nodeSelectorTerms])));
  const zones = [...groupedBy(usable, ({ labels }) => labels[ZONE] ?? '').values()].map((zone) => {
    const isTied = (node: ClusterNode): boolean => tied.has(node.labels[HOSTNAME]);
    return [...zone.filter(isTied), ...zone.filter((node) => !isTied(node))];
  });
  const inTurn = Array.from({ length: MAX_NODES }, (_, turn) => zones.flatMap((zone) => zone[turn] ?? [])).flat();
  // If the pod can use none, keep the unusable ones, so that the counterexample shows them.
  return (usable.length === 0 ? nodes : inTurn).slice(0, MAX_NODES);
}
