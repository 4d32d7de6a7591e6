import { hasNode } from './node-mask';
import type { Placement } from '../../cluster/placement';

/**
 * The most pods that can have a node each, given their affinity, taints, room and volumes. Required anti-affinity by
 * node leaves all further pods Pending.
 */
export function mostPodsApart({ eligible, room, places, staticVolumes }: Placement): number {
  const usable = [...room.keys()].filter((node) => hasNode(eligible, node) && room[node] > 0);
  const nodesAt = (place: number): number[] => usable.filter((node) => hasNode(place, node));
  if (!staticVolumes) return new Set(places.flatMap(nodesAt)).size;
  // Each pod needs an existing volume of its own: a maximum matching of volumes and nodes, by augmenting paths.
  const volumeOn = new Map<number, number>();
  const findsNode = (volume: number, seen: Set<number>): boolean =>
    nodesAt(places[volume]).some((node) => {
      if (seen.has(node)) return false;
      seen.add(node);
      const other = volumeOn.get(node);
      if (other !== undefined && !findsNode(other, seen)) return false;
      volumeOn.set(node, volume);
      return true;
    });
  return places.filter((_, volume) => findsNode(volume, new Set())).length;
}
