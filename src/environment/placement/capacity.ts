/** Counts the pods that a cluster takes. Unlike a placement, the count includes all nodes, however many there are. */
import { hasAllNodes, nodeMask } from './node-mask';
import { mayRunOn } from './node-selection';
import type { OwnPods } from './own-pods';
import { roomOn } from './room';
import { isApartBy, type Topology, topologyOf } from './topology';
import type { Cluster, ClusterNode } from '..';
import { BINDS_AT_ONCE, BINDS_WITH_POD, BY_NODE, BY_ZONE, type Placement } from '../../cluster/placement';
import { ZONE } from '../profile';

/** The pods of one set that fit into a zone: on all of its nodes, and on the largest. */
export interface ZoneRoom {
  readonly room: number;
  readonly largest: number;
}

export interface Capacity {
  /** The zones that count for the spread. If zones matter to neither pods nor volumes, all nodes are one zone. */
  readonly zones: readonly ZoneRoom[];
  /** The required spread over zones. */
  readonly spread?: { readonly maxSkew: number; readonly minDomains: number };
}

/** The modelled part of a cluster. */
interface Modelled {
  readonly nodes: readonly ClusterNode[];
  readonly placement: Placement;
}

/** The replicas that the scenario `scale-up` adds. */
const ADDED = 2;

const zoneOf = ({ labels }: ClusterNode): string => labels[ZONE] ?? '';

/** Undefined if more than numbers decide where a pod can run, such as existing volumes or two spreads over zones. */
export function capacityOf(own: OwnPods, cluster: Cluster, replicas: number, modelled: Modelled): Capacity | undefined {
  const nodes = cluster.nodes ?? modelled.nodes;
  const topology = topologyOf(own, nodes, cluster, []);
  const isEligible = (node: ClusterNode): boolean => mayRunOn(own.pod, node) && topology.eligible(node);
  const hasEmptyNode = cluster.nodes === undefined || nodes.filter(isEligible).length >= replicas + ADDED;
  const most = mostOnNode(topology, replicas + ADDED, hasEmptyNode);
  const [spread, second] = topology.spread.filter(({ domain }) => domain === BY_ZONE);
  if (most === undefined || second !== undefined || !followsPods(modelled, most)) return undefined;

  const isOnePerZone = isApartBy(topology, BY_ZONE);
  const hasZones = spread !== undefined || isOnePerZone || modelled.placement.places.length > 1;
  const counted = nodes.filter(spread === undefined ? isEligible : topology.isCounted[topology.spread.indexOf(spread)]);
  const groups = [...Map.groupBy(counted, hasZones ? zoneOf : () => '').values()];
  // Assumed nodes are one more than the replicas, in each zone in turn, also beyond those that the model holds.
  const hasMoreNodes = cluster.nodes === undefined && nodes.length <= replicas && nodes.every(isEligible);
  const zones = groups.map((group, index): ZoneRoom => {
    const rooms = group.filter(isEligible).map((node) => roomOn(node, own.pod, most));
    const largest = Math.max(0, ...rooms);
    const room = hasMoreNodes
      ? largest * Math.ceil((replicas + 1 - index) / groups.length)
      : rooms.reduce((sum, each) => sum + each, 0);
    // Room for all pods beside the largest node is as good as any more.
    return { room: Math.min(room, isOnePerZone ? 1 : largest + replicas + ADDED), largest };
  });
  return { zones, ...(spread && { spread: { maxSkew: spread.maxSkew, minDomains: spread.minDomains } }) };
}

/**
 * The most pods that anti-affinity and spread allow on one node, or undefined if that depends on the other nodes. While
 * a node is empty, a skew of 1 between nodes allows one pod on each.
 */
function mostOnNode(topology: Topology, pods: number, hasEmptyNode: boolean): number | undefined {
  if (topology.apart !== 0) return 1;
  const overNodes = topology.spread.filter(({ domain }) => domain === BY_NODE);
  if (overNodes.length === 0) return pods;
  return hasEmptyNode && overNodes.some(({ maxSkew }) => maxSkew === 1) ? 1 : undefined;
}

/**
 * Whether a pod gets a volume on any node that it may use, which then ties it to nothing or to its zone. If no two pods
 * share a node, the volume may also tie it to a part of the zone, such as its node.
 */
function followsPods({ nodes, placement }: Modelled, mostPods: number): boolean {
  const { binding, places, staticVolumes, eligible } = placement;
  const reached = places.reduce((all, place) => all | place, 0);
  if (staticVolumes || !hasAllNodes(reached, eligible)) return false;
  if (places.length === 1) return binding === BINDS_WITH_POD || binding === BINDS_AT_ONCE;
  const zones = nodes.map((node) => nodeMask(nodes, (other) => zoneOf(other) === zoneOf(node)));
  const isZonal = (place: number): boolean =>
    zones.some((zone) => (mostPods === 1 ? hasAllNodes(zone, place) : place === zone));
  return binding === BINDS_WITH_POD && places.every(isZonal);
}

/**
 * The number of pods that the scheduler places, whichever nodes it chooses. A zone with the fewest pods always passes
 * the spread, so scheduling stops only when the smallest zone is full, and each other one is full or `maxSkew` ahead.
 * With fewer zones than `minDomains`, the smallest counts as empty (podtopologyspread/filtering.go:minMatchNum).
 */
export function podsThatFit({ zones, spread }: Capacity): number {
  const rooms = zones.map(({ room }) => room);
  const smallest = zones.length < (spread?.minDomains ?? 0) ? 0 : Math.min(...rooms);
  const most = smallest + (spread?.maxSkew ?? Infinity);
  return rooms.reduce((sum, room) => sum + Math.min(room, most), 0);
}

export const hasNodeForEach = ({ zones }: Capacity): boolean => zones.every(({ largest }) => largest <= 1);

/** Whether each zone holds its pods without any one node, also if it is `maxSkew` ahead of all other zones. */
export function sparesNode({ zones, spread }: Capacity, pods: number): boolean {
  const ahead = Math.min(pods, spread?.maxSkew ?? pods);
  const most = ahead + Math.floor((pods - ahead) / zones.length);
  return zones.every(({ room, largest }) => room === 0 || room - largest >= most);
}
