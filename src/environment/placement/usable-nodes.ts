import type { ClusterNode, Volume } from '..';
import { isSelected } from './node-selection';
import { toleratesNode } from './tolerations';
import { MAX_NODES } from '../../cluster/placement';
import { groupedBy } from '../../manifest/grouped';
import type { JsonObject } from '../../manifest/objects';
import { HOSTNAME, ZONE } from '../profile';

/**
 * At most MAX_NODES nodes, which stand for all of a large cluster: nodes that the pod can use, taken from each zone in
 * turn, and first those that a volume is tied to.
 */
export function usableNodes(
  pod: JsonObject,
  nodes: readonly ClusterNode[],
  volumes: readonly Volume[],
): readonly ClusterNode[] {
  if (nodes.length <= MAX_NODES) return nodes;
  const usable = nodes.filter((node) => isSelected(pod, node) && toleratesNode(pod, node.taints));
  const tied = new Set(
    volumes.flatMap(({ node, nodeSelectorTerms }) => [node ?? [], textsIn(nodeSelectorTerms ?? [])].flat()),
  );
  const zones = [...groupedBy(usable, ({ labels }) => labels[ZONE] ?? '').values()].map((zone) => {
    const isTied = (node: ClusterNode): boolean => tied.has(node.labels[HOSTNAME]);
    return [...zone.filter(isTied), ...zone.filter((node) => !isTied(node))];
  });
  const inTurn = Array.from({ length: MAX_NODES }, (_, turn) => zones.flatMap((zone) => zone[turn] ?? [])).flat();
  // If the pod can use none, keep the unusable ones, so that the counterexample shows them.
  return (usable.length === 0 ? nodes : inTurn).slice(0, MAX_NODES);
}

/** All strings in a value, at any depth. */
export const textsIn = (value: unknown): string[] =>
  typeof value === 'string'
    ? [value]
    : typeof value === 'object' && value !== null
      ? Object.values(value).flatMap(textsIn)
      : [];
