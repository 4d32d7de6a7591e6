/**
 * The cut-off for scenarios with nodes. Room, spread and zones only forbid choices of the scheduler, so each run is also
 * one without them, where nodes are interchangeable and a few pods stand for all. They can only add runs in which a pod
 * stays Pending, and counting excludes these (environment/placement/capacity.ts).
 *
 * Pods that return to the zones of their volumes always pass the spread. Take the zone with the fewest pods among those
 * that lack one: either no zone has fewer, or that one is complete, and complete zones differ by at most `maxSkew`.
 */
import { countsNoMembers, rejoinsMajority } from './replicas';
import { MAX_SLOTS } from '../../../cluster/fields';
import { BINDS_WITH_POD, BY_NODE, type Placement } from '../../../cluster/placement';
import { MAX_UNAVAILABLE, NO_BUDGET, type Problem, SEVERAL_BUDGETS } from '../../../cluster/problem';
import { type Capacity, hasNodeForEach, podsThatFit, sparesNode } from '../../../environment/placement/capacity';
import { hasNode } from '../../../environment/placement/node-mask';
import type { Traits } from '../../../subject/traits';
import { FIVE, TRIO, fewerOrdinals, mostEvicted } from '../fewer';
import { type Scenario, problemOf } from '../scenarios';

/** The same scenario for a few pods on interchangeable nodes; undefined if the argument does not apply. */
export function onFewerNodes(set: Traits, scenario: Scenario, faults: number): Problem | undefined {
  const { capacity } = set;
  if (capacity === undefined) return undefined;
  const own = problemOf(set, scenario, faults);
  if (!own.nodes || podsThatFit(capacity) < Math.max(set.replicas, own.replicas)) return undefined;
  const fewer = own.onlyPlacing ? fewerPlaced(set, own) : fewerDisturbed(set, capacity, scenario, own);
  if (fewer?.slots === undefined) return undefined;
  const isApart = hasNodeForEach(capacity);
  // Each edit takes one node, and one more stands for all others.
  const placement = interchangeable(set.placement, (isApart ? fewer.slots : own.edits.length) + 1, isApart);
  return placement && { ...own, ...fewer, placement, partition: Math.min(set.partition, fewer.peers!) };
}

/** The first nodes that take a pod, in one zone and without limits. They keep their numbers, and so their names. */
function interchangeable(placement: Placement, count: number, isApart: boolean): Placement | undefined {
  const usable = placement.room.flatMap((room, node) => (room > 0 && hasNode(placement.eligible, node) ? node : []));
  if (usable.length < count) return undefined;
  const zones = placement.zones.slice(0, usable[count - 1] + 1).fill(0);
  const eligible = usable.slice(0, count).reduce((mask, node) => mask | (1 << node), 0);
  return {
    ...placement,
    zones,
    eligible,
    room: zones.map(() => MAX_SLOTS),
    apart: isApart ? 1 << BY_NODE : 0,
    spread: [],
    binding: BINDS_WITH_POD,
    places: [eligible],
  };
}

/** Five pods, and those that the scenario adds. */
function fewerPlaced(set: Traits, own: Problem): Partial<Problem> {
  const replicas = FIVE + Math.max(0, own.replicas - set.replicas);
  return { replicas, slots: replicas, peers: FIVE };
}

function fewerDisturbed(
  set: Traits,
  capacity: Capacity,
  scenario: Scenario,
  own: Problem,
): Partial<Problem> | undefined {
  // Without a grace period, a pod is replaced while its process runs, and it matters on which node.
  if (own.noGracePeriod) return undefined;
  if (scenario.name === 'drain-each-node') return fewerDrained(set, capacity, own);
  // Without a further fault, the pods of a lost node are replaced only after it has returned with its room.
  if (scenario.name !== 'node-lost' || own.faults > 0) return undefined;
  const unlimited = { ...set.placement, spread: [], room: set.placement.room.map(() => MAX_SLOTS) };
  return scenario.change({ ...set, placement: unlimited }, 0);
}

/** Seven members keep a majority without three. More are too many to explore. */
const MOST_AWAY = 3;

/**
 * A drain ends if its node has one pod, or if the other nodes of the zone take all of them. The budget then only
 * decides how many pods are away at once.
 */
function fewerDrained(set: Traits, capacity: Capacity, { edits: drains }: Problem): Partial<Problem> | undefined {
  const isApart = hasNodeForEach(capacity);
  if (!isApart && !sparesNode(capacity, set.replicas)) return undefined;
  const away = Math.max(0, Math.min(mostEvicted(set.problem), isApart ? drains.length : set.replicas));
  // Under OrderedReady only the lowest missing pod exists, and the spread can make it wait for one of another zone.
  if (!set.parallel && capacity.spread !== undefined && away > 1 && drains.length > 1) return undefined;
  if (away > 1 && countsNoMembers(set)) return { ...fewerOrdinals(set, TRIO), budget: NO_BUDGET, budgetAmount: 0 };
  if (!rejoinsMajority(set) || away > (set.problem.voters === 0 ? MOST_AWAY : 1)) return undefined;
  const fewer = fewerOrdinals(set, Math.max(FIVE, 2 * away + 1));
  return set.problem.budget === SEVERAL_BUDGETS ? fewer : { ...fewer, budget: MAX_UNAVAILABLE, budgetAmount: away };
}
