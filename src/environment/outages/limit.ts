/**
 * The most pods that the required rules allow on one node or in one zone. The scheduler checks its rules whenever it
 * places a pod, so each limit also holds after evictions and updates.
 */
import { type Ground, nameOfPlace, type Place, placeOf, placesIn } from './ground';
import type { ClusterNode } from '..';
import { reaches } from '../placement/storage';

export interface Limit {
  readonly most: number;
  /** The rule, such as `the required anti-affinity`. Absent if the place can have all pods. */
  readonly rule?: string;
  /** Present if a spread gives the limit. */
  readonly spread?: { readonly maxSkew: number; readonly domains: number };
  /** Present if the limit needs so many nodes or zones that nobody has described. */
  readonly assumes?: { readonly count: number; readonly place: Place };
}

interface SpreadLimit extends Limit {
  readonly place: Place;
}

/** When a domain got its last pod, each other domain had at most `maxSkew` pods less. */
const mostBySpread = (pods: number, maxSkew: number, domains: number): number =>
  Math.min(pods, Math.floor((pods + (domains - 1) * maxSkew) / domains));

/**
 * With fewer domains than `minDomains`, or with a domain that takes no pod, the least count is 0
 * (podtopologyspread/filtering.go:minMatchNum). So `minDomains` gives a limit in any cluster.
 */
function spreadLimits({ pods, nodes, topology, rooms, isAssumed }: Ground, mayAssume: boolean): SpreadLimit[] {
  return topology.spread.map(({ domain, maxSkew, minDomains }, at): SpreadLimit => {
    const place = placeOf(domain);
    const counted = [...Map.groupBy(nodes.filter(topology.isCounted[at]), (node) => nameOfPlace(place, node)).values()];
    const hasEmpty = counted.length < minDomains || counted.some((all) => all.every((node) => rooms.get(node) === 0));
    const described = hasEmpty ? Math.max(pods, minDomains) : counted.length;
    const assumed = mayAssume ? Math.max(minDomains, Math.min(counted.length, pods)) : minDomains;
    const domains = isAssumed ? assumed : described;
    return {
      place,
      most: mostBySpread(pods, maxSkew, domains),
      rule: `the required spread over ${place}s`,
      spread: { maxSkew, domains },
      ...(isAssumed && domains > minDomains && { assumes: { count: domains, place } }),
    };
  });
}

/** A skew of 1 keeps the other nodes within one pod of the fullest node, so they hold the zone back too. */
function mostOnNodes(pods: number, count: number, { most, spread }: SpreadLimit): number {
  if (spread!.maxSkew > 1) return count * most;
  const [each, rest] = [Math.floor(pods / spread!.domains), pods % spread!.domains];
  return count * each + Math.min(count, rest);
}

function limitsOf(ground: Ground, place: Place, nodes: readonly ClusterNode[], spreads: SpreadLimit[]): Limit[] {
  const { pods, apart, rooms, volumes, isAssumed, guessesZones } = ground;
  const limits: Limit[] = [{ most: pods }];
  if (apart.includes('zone') || (place === 'node' && apart.includes('node')))
    limits.push({ most: 1, rule: 'the required anti-affinity' });
  if (place === 'node' || !isAssumed) {
    const room = nodes.reduce((sum, node) => sum + rooms.get(node)!, 0);
    limits.push({ most: room, rule: 'the room on the nodes' });
  }
  if (place === 'zone' && !isAssumed) {
    if (apart.includes('node')) limits.push({ most: nodes.length, rule: 'the required anti-affinity' });
    for (const spread of spreads.filter((each) => each.place === 'node'))
      limits.push({ most: mostOnNodes(pods, nodes.length, spread), rule: spread.rule });
  }
  if (volumes !== undefined && (place === 'node' || !guessesZones)) {
    const reached = volumes.filter((volume) => nodes.some((node) => reaches(volume, node)));
    limits.push({ most: reached.length, rule: 'the place of the PersistentVolumes' });
  }
  return [...limits, ...spreads.filter((spread) => place === 'node' || spread.place === 'zone')];
}

/**
 * The limit of each node or zone, the highest first.
 *
 * @param mayAssume whether a limit may depend on the number of assumed nodes or zones
 */
export function limitsByPlace(ground: Ground, place: Place, mayAssume: boolean): [name: string, limit: Limit][] {
  const spreads = spreadLimits(ground, mayAssume);
  const lowest = (limits: readonly Limit[]): Limit => limits.reduce((a, b) => (b.most < a.most ? b : a));
  return [...placesIn(ground, place)]
    .map(([name, nodes]): [string, Limit] => [name, lowest(limitsOf(ground, place, nodes, spreads))])
    .sort(([, a], [, b]) => b.most - a.most);
}

/** The limit of the fullest node or zone. */
export const limitOf = (ground: Ground, place: Place, mayAssume: boolean): Limit =>
  limitsByPlace(ground, place, mayAssume).at(0)?.[1] ?? { most: ground.pods };
