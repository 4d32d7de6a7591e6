/** Places pods one after another, as the scheduler may, with as many as possible on one node or in one zone. */
import { type Ground, nameOfPlace, type Place, placeOf } from './ground';
import type { ClusterNode, Volume } from '..';
import { unique } from '../../manifest/grouped';
import { reaches } from '../placement/storage';

/** The node of each pod, by its index. Undefined if a pod gets no node in this order. */
export function crowdedPlacement(ground: Ground, place: Place, name: string): ClusterNode[] | undefined {
  const { pods, nodes, rooms, topology, apart } = ground;
  const counts = { node: new Map<string, number>(), zone: new Map<string, number>() };
  const countAt = (kind: Place, node: ClusterNode): number => counts[kind].get(nameOfPlace(kind, node)) ?? 0;
  const spreads = topology.spread.map((spread, at) => {
    const kind = placeOf(spread.domain);
    return {
      ...spread,
      kind,
      names: unique(nodes.filter(topology.isCounted[at]).map((node) => nameOfPlace(kind, node))),
    };
  });
  const free = ground.volumes && new Set(ground.volumes);
  const volumeFor = (node: ClusterNode): Volume | undefined => [...free!].find((volume) => reaches(volume, node));
  const isInside = (node: ClusterNode): boolean => nameOfPlace(place, node) === name;
  const preferred = [...nodes.filter(isInside), ...nodes.filter((node) => !isInside(node))];

  const placed: ClusterNode[] = [];
  while (placed.length < pods) {
    const least = spreads.map(({ kind, names, minDomains }) =>
      names.length < minDomains ? 0 : names.reduce((min, each) => Math.min(min, counts[kind].get(each) ?? 0), pods),
    );
    const takesPod = (node: ClusterNode): boolean =>
      countAt('node', node) < rooms.get(node)! &&
      apart.every((kind) => countAt(kind, node) === 0) &&
      spreads.every(({ kind, maxSkew }, at) => countAt(kind, node) + 1 - least[at] <= maxSkew) &&
      (free === undefined || volumeFor(node) !== undefined);
    // Only a pod in the emptiest domain lets a spread accept another pod inside.
    const isUseful = (node: ClusterNode): boolean =>
      isInside(node) || spreads.every(({ kind }, at) => countAt(kind, node) === least[at]);
    const chosen = preferred.find((node) => isUseful(node) && takesPod(node)) ?? preferred.find(takesPod);
    if (chosen === undefined) return undefined;
    free?.delete(volumeFor(chosen)!);
    for (const kind of ['node', 'zone'] as const)
      counts[kind].set(nameOfPlace(kind, chosen), countAt(kind, chosen) + 1);
    placed.push(chosen);
  }
  return placed;
}
