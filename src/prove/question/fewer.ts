import { MAX_SLOTS } from '../../cluster/fields';
import type { Placement } from '../../cluster/placement';
import { BINDS_NEVER, BINDS_WITH_POD, BY_NODE } from '../../cluster/placement';
import {
  MAX_UNAVAILABLE,
  MAX_UNAVAILABLE_PERCENT,
  MIN_AVAILABLE,
  MIN_AVAILABLE_PERCENT,
  NAMES_PUBLISHED,
  NO_BUDGET,
  type Problem,
  READY_MAJORITY,
  READY_ORDINAL_0,
  READY_SELF,
  remembersPeers,
  SEVERAL_BUDGETS,
} from '../../cluster/problem';
import type { Traits } from '../../subject/traits';

/** The ordinals of the window for the ordering guarantees. */
export const WINDOW = 2;

const countOf = (nodes: number): number => nodes.toString(2).replaceAll('0', '').length;

/**
 * Whether every node suits every pod, except that a volume may tie a pod to its zone, and enough nodes remain when some
 * are lost. All that matters then is whether something happens to a pod's node.
 */
export function isUnrestricted(
  { zones, eligible, room, apart, spread, binding, places, staticVolumes }: Placement,
  lost = 1,
  pods = 64,
): boolean {
  return (
    eligible === (1 << zones.length) - 1 &&
    room.every((most) => most >= pods) &&
    apart === 0 &&
    spread.length === 0 &&
    binding !== BINDS_NEVER &&
    !staticVolumes &&
    places.every((nodes) => countOf(nodes) > lost)
  );
}

/**
 * An unrestricted placement with fewer nodes, in one zone. Nodes to which nothing happens are interchangeable, so one
 * more than those to which something can happen is enough. This is the case of a set with all volumes in the zone of
 * the lost node.
 */
export function fewerNodes(placement: Placement, count: number): Placement {
  const nodes = Math.min(count, placement.zones.length);
  const all = (1 << nodes) - 1;
  return {
    ...placement,
    zones: Array.from({ length: nodes }, () => 0),
    room: placement.room.slice(0, nodes),
    eligible: all,
    places: [all],
  };
}

/**
 * Fewer ordinals that stand for all: any behaviour of more also occurs with these (window.ts). The caller has to show
 * that no decision depends on the number of pods, such as a full node or a spread constraint, or why this number is
 * enough. Anti-affinity is allowed, because it compares pods without counting them.
 */
export const fewerOrdinals = ({ replicas }: Traits, count: number): Partial<Problem> =>
  replicas > count ? { replicas: count, slots: count, peers: count } : {};

/** Whether nodes and volumes take every pod, however many there are. */
export const isIndependentOfCounts = ({ placement: { spread, room, staticVolumes } }: Traits): boolean =>
  spread.length === 0 && !staticVolumes && room.every((most) => most >= MAX_SLOTS);

/** A window and one more ordinal. */
export const TRIO = 3;

/**
 * Enough for a script that names the highest and the lowest ordinal, two more that are stuck, and one neighbour. Sets
 * of up to this size are explored with all replicas, even if a proof for every replica count exists: the two results
 * check each other.
 */
export const FIVE = 5;

/** Fewer ordinals if a pod becomes ready by itself, or once ordinal 0 is ready, which is never left out. */
export const fewerAlike = (set: Traits, count: number): Partial<Problem> =>
  set.readiness.model === READY_SELF ? fewerOrdinals(set, count) : fewerFollowers(set, count);

/**
 * Fewer ordinals if pods wait for ordinal 0. Scenarios use it where a window already has the proof for pods that become
 * ready by themselves.
 */
export const fewerFollowers = (set: Traits, count = FIVE): Partial<Problem> =>
  set.readiness.model === READY_ORDINAL_0 ? fewerOrdinals(set, count) : {};

/**
 * Whether members that wait for the peers of their last run have them once all run. Under Parallel, the controller
 * creates each missing pod without waiting for another, so such a member waits forever only for a pod that never runs.
 */
export const findsPeers = ({ parallel, readiness, problem, exploresAllPeers }: Traits): boolean =>
  !exploresAllPeers && parallel && remembersPeers(readiness.model) && problem.names === NAMES_PUBLISHED;

/**
 * Three such members stand for more while no template changes and none is scaled away: whether a pod runs then depends
 * on no other, and a member that waits in vain takes only itself and one peer. Each member remembers any subset of the
 * others, so the search of all grows too fast beyond `most`.
 */
export const fewerPeers = (set: Traits, most: number): Partial<Problem> =>
  findsPeers(set) && set.replicas > most ? fewerOrdinals(set, TRIO) : {};

/**
 * Five pods stand for all if each needs a node of its own, nothing else restricts them, and the nodes are assumed, not
 * described: then there are as many nodes as pods. A volume ties its pod to a zone, but the node that the pod left is
 * in that zone and free.
 */
export function fewerApart(set: Traits): Partial<Problem> {
  const { placement, hasKnownNodes, replicas } = set;
  const { apart, binding, places } = placement;
  const findsVolume = binding === BINDS_WITH_POD || places.length === 1;
  const isAlike = apart === 1 << BY_NODE && findsVolume && isUnrestricted({ ...placement, apart: 0 });
  if (hasKnownNodes || replicas <= FIVE || !isAlike) return {};
  return { ...fewerOrdinals(set, FIVE), placement: fewerNodes(placement, FIVE + 1) };
}

/**
 * The number of evictions that a budget allows while all replicas are healthy (pkg/controller/disruption:
 * getExpectedPodCount).
 */
export function mostEvicted({
  budget,
  budgetAmount,
  replicas,
}: Pick<Problem, 'budget' | 'budgetAmount' | 'replicas'>): number {
  const share = Math.ceil((replicas * budgetAmount) / 100);
  switch (budget) {
    case MIN_AVAILABLE:
      return replicas - budgetAmount;
    case MAX_UNAVAILABLE:
      return budgetAmount;
    case MIN_AVAILABLE_PERCENT:
      return replicas - share;
    case MAX_UNAVAILABLE_PERCENT:
      return share;
    default:
      return budget === SEVERAL_BUDGETS ? 0 : replicas;
  }
}

/**
 * Fewer ordinals that stand for all while nodes are drained. Without a budget, an eviction depends on no other pod. A
 * budget that allows one eviction requires all other pods to be healthy, whatever their number; a budget that allows
 * more depends on the number. So does a majority, but with one pod away, five members have a majority just as more do.
 * And that pod has the peers of its last run, because all others run.
 */
export function fewDrained(set: Traits): Partial<Problem> {
  const { problem, quorum, readiness } = set;
  if (!isIndependentOfCounts(set)) return {};
  if (problem.budget === NO_BUDGET) return quorum === undefined ? fewerAlike(set, TRIO) : {};
  const most = mostEvicted(problem);
  if (most < 0 || most > 1) return {};
  const fewer =
    readiness.model === READY_MAJORITY || findsPeers(set) ? fewerOrdinals(set, FIVE) : fewerAlike(set, FIVE);
  if (fewer.replicas === undefined) return {};
  return {
    ...fewer,
    ...(problem.budget === SEVERAL_BUDGETS ? {} : { budget: MAX_UNAVAILABLE, budgetAmount: most }),
  };
}
