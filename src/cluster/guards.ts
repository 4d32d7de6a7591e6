import { MAX_SLOTS } from './fields';
import { ANYWHERE, BY_NODE, type Placement } from './placement';
import {
  EDIT_DRAIN_ANY_NODE,
  MAX_UNAVAILABLE,
  NAMES_PUBLISHED,
  NO_BUDGET,
  READY_MAJORITY,
  READY_SELF,
  type Problem,
} from './problem';

/**
 * The guards of this model that depend on more than one ordinal, each with its class. Proofs for every replica count
 * rest on these declarations (prove/question/window.ts), and test/cluster/projection.thorough.ts checks the step
 * functions against them.
 *
 * - `universal`: a condition on all other ordinals, or on all below or above. With fewer ordinals it is weaker, so a
 *   step of many is one of few.
 * - `fewer than`: fewer than m ordinals have a property. It is weaker with fewer ordinals too. If others use up the
 *   rest, a sync looks cut short.
 * - `other`: it counts, or names a position. With fewer ordinals it may be stronger, and nothing follows.
 *
 * If a dropped ordinal ended a sync early, the rest of the run looks like an interrupted sync, so windows allow any
 * number of faults. Conditions on one ordinal only (its claims, its node, minReadySeconds, OnDelete) are not guards of
 * this kind, nor is ordinals.start, which only affects names.
 */
export interface Guard {
  readonly name: string;
  readonly class: 'universal' | 'fewer than' | 'other';
  /** The function of this folder. */
  readonly where: string;
  /** The function upstream, in 1.34. */
  readonly upstream: string;
  /** Whether the guard can make a difference in a problem. */
  readonly fires: (problem: Problem) => boolean;
  /** Changes to an ordinary problem with which the guard makes a difference: for tests. */
  readonly shownBy: Partial<Problem>;
  /**
   * The problem without the guard, which has all runs and more, because the guard only prevents actions or a free edit
   * covers it. Proofs about steps hold with the guard too; refutations may not. If this is absent, there is no proof
   * for every replica count where the guard applies.
   */
  readonly dropped?: (problem: Problem) => Problem;
  /**
   * It lets something happen at most once per spec, so no run waits for it forever (prove/verdict/every-count/rank.ts).
   */
  readonly once?: true;
}

/** Whether the controller rolls out templates: otherwise no guard of updates applies. */
const rolls = ({ templates, onDelete, recreates }: Problem): boolean => templates > 1 && !onDelete && !recreates;
const hasFixedBudget = (problem: Problem): boolean =>
  rolls(problem) && problem.maxUnavailable > 0 && !problem.maxUnavailableIsPercent;
/** Whether a write of a sync can fail: by a fault, a stale cache, or a claim that is being deleted. */
const canFail = ({ faults, staleCaches, claims, whenScaledDelete, freeEdits }: Problem): boolean =>
  faults > 0 || staleCaches || (claims > 0 && (whenScaledDelete || !freeEdits));

/** Two nodes that differ, so that exchanging their names changes the run. */
const TWO_NODES: Placement = { ...ANYWHERE, zones: [0, 1], eligible: 3, room: [MAX_SLOTS, MAX_SLOTS], places: [3] };
const DRAIN = { kind: EDIT_DRAIN_ANY_NODE, argument: 0 };
const CONTROL = 'stateful_set_control.go';

export const GUARDS: readonly Guard[] = [
  {
    name: 'a replica waits until all below it are available',
    class: 'universal',
    where: 'statefulset.ts:walkReplicas',
    upstream: `${CONTROL}:processReplica`,
    fires: ({ parallel }) => !parallel,
    shownBy: {},
  },
  {
    name: 'a condemned pod waits until none above it exists',
    class: 'universal',
    where: 'statefulset.ts:walkCondemned',
    upstream: `${CONTROL}:processCondemned`,
    fires: ({ parallel }) => !parallel,
    shownBy: {},
  },
  {
    name: 'an unhealthy condemned pod is deleted only if it is the lowest unhealthy pod',
    class: 'universal',
    where: 'statefulset.ts:firstUnhealthy',
    upstream: `${CONTROL}:updateStatefulSet, firstUnhealthyPod`,
    fires: ({ parallel }) => !parallel,
    shownBy: {},
  },
  {
    name: 'an outdated pod waits until all above it are updated and healthy',
    class: 'universal',
    where: 'statefulset.ts:rollingUpdate',
    upstream: `${CONTROL}:updateStatefulSet`,
    fires: (problem) => rolls(problem) && problem.maxUnavailable === 0,
    shownBy: { parallel: true },
  },
  {
    name: 'a sync waits until its cache shows all earlier writes',
    class: 'universal',
    where: 'statefulset.ts:isBehindOwnWrites',
    upstream: 'stateful_set.go:sync, consistency store (1.36)',
    fires: ({ staleCaches, waitsForOwnWrites }) => staleCaches && waitsForOwnWrites,
    shownBy: { staleCaches: true, waitsForOwnWrites: true },
  },
  {
    name: 'an outdated pod is deleted while fewer than maxUnavailable replicas are unavailable',
    class: 'fewer than',
    where: 'statefulset.ts:rollingUpdateWithinBudget',
    upstream: `${CONTROL}:updateStatefulSetAfterInvariantEstablished`,
    fires: (problem) => hasFixedBudget(problem) && !problem.budgetsFromPartition,
    shownBy: { maxUnavailable: 2, parallel: true },
  },
  {
    // Whether an ordinal is below the partition does not depend on the others.
    name: 'an outdated pod is deleted while fewer than maxUnavailable replicas from the partition on are unavailable',
    class: 'fewer than',
    where: 'statefulset.ts:firstBudgeted',
    upstream: `${CONTROL}:updateStatefulSetAfterInvariantEstablished (from 1.38)`,
    fires: (problem) => hasFixedBudget(problem) && problem.budgetsFromPartition,
    shownBy: {
      maxUnavailable: 1,
      parallel: true,
      replacesUnavailableFirst: true,
      scalesDownFirst: true,
      budgetsFromPartition: true,
    },
  },
  {
    name: 'under Recreate, no pod is created until every outdated one is gone',
    class: 'universal',
    where: 'statefulset.ts:recreate',
    upstream: `${CONTROL}:recreateDeleteAndWait (from 1.37)`,
    fires: ({ recreates, templates, onDelete }) => recreates && templates > 1 && !onDelete,
    shownBy: { recreates: true, parallel: true },
  },
  {
    // The percentage of an unknown number of replicas can be any number, even more than all of them.
    name: 'maxUnavailable is a percentage of the replicas',
    class: 'other',
    where: 'statefulset.ts:budget',
    upstream: 'stateful_set_utils.go:getStatefulSetMaxUnavailable',
    fires: (problem) => rolls(problem) && problem.maxUnavailable > 0 && problem.maxUnavailableIsPercent,
    shownBy: { maxUnavailable: 67, maxUnavailableIsPercent: true, parallel: true },
    dropped: (problem) => ({ ...problem, maxUnavailable: 2 * MAX_SLOTS, maxUnavailableIsPercent: false }),
  },
  {
    // Condemned pods count too: one of them can stand in for a replica that is missing.
    name: 'an update is complete when as many pods are updated and ready as are wanted',
    class: 'other',
    where: 'status.ts:completeUpdate',
    upstream: 'stateful_set_utils.go:completeRollingUpdate (from 1.37 completeUpdate)',
    fires: (problem) => rolls(problem) && !problem.freeCompletion,
    shownBy: { freeCompletion: false },
    dropped: (problem) => ({ ...problem, freeCompletion: true }),
    once: true,
  },
  {
    // A partition that moves freely covers it: it chooses among the same revisions.
    name: 'without a rollingUpdate block, a new pod is old below status.currentReplicas',
    class: 'other',
    where: 'statefulset.ts:revisionForNewPod',
    upstream: 'stateful_set_utils.go:newVersionedStatefulSetPod',
    fires: (problem) => rolls(problem) && problem.noRollingUpdateBlock,
    shownBy: { noRollingUpdateBlock: true },
    dropped: (problem) => ({ ...problem, noRollingUpdateBlock: false, everyStart: true, freeEdits: true }),
  },
  {
    // A single ordinal is one batch, which always starts. In a window, pods that are not created because of errors of
    // other pods look like an interrupted sync.
    name: 'after an error, a Parallel StatefulSet starts no further batch of 1, 2, 4 ... pods',
    class: 'other',
    where: 'statefulset.ts:lastOfBatch',
    upstream: 'stateful_set_utils.go and controller_utils.go:slowStartBatch',
    fires: (problem) => problem.parallel && problem.slots > 1 && canFail(problem),
    shownBy: { parallel: true, claims: 1, whenScaledDelete: true },
  },
  {
    // Without it, a refusal looks like an interrupted sync, and the other deletions of its batch look like faults.
    name: 'the order guard refuses a deletion, which ends the sync after its batch',
    class: 'other',
    where: 'order-guard.ts:isHeldByGuard',
    upstream: 'none: it is a ValidatingAdmissionPolicy',
    fires: ({ orderGuard = false }) => orderGuard,
    shownBy: { orderGuard: true, parallel: true },
    dropped: ({ orderGuard: _guard, orderGuardYields: _yields, ...problem }) => problem,
  },
  {
    name: 'a pod is ready when others are, such as a majority or its predecessor',
    class: 'other',
    where: 'kubelet.ts:canBeReady',
    upstream: 'none: it is the probe of the program',
    fires: ({ readiness }) => readiness !== READY_SELF,
    shownBy: { readiness: READY_MAJORITY },
    dropped: (problem) => ({ ...problem, readiness: READY_SELF, names: NAMES_PUBLISHED }),
  },
  {
    // Condemned pods count as healthy, so not even maxUnavailable is of the class `fewer than`. If pods may also be
    // deleted, such as by a fault, the guard prevents nothing.
    name: 'a PodDisruptionBudget allows an eviction while more pods are healthy than required',
    class: 'other',
    where: 'disruption.ts:mayEvict',
    upstream: 'pkg/registry/core/pod/storage/eviction.go:checkAndDecrement',
    fires: ({ budget, edits }) => budget !== NO_BUDGET && edits.some(({ kind }) => kind === EDIT_DRAIN_ANY_NODE),
    shownBy: {
      faults: 0,
      templates: 1,
      nodes: true,
      placement: TWO_NODES,
      edits: [DRAIN],
      budget: MAX_UNAVAILABLE,
      budgetAmount: 1,
    },
    dropped: (problem) => ({ ...problem, budget: NO_BUDGET }),
  },
  {
    name: 'a pod needs a node that has room and satisfies anti-affinity and spread, and a free volume',
    class: 'other',
    where: 'scheduler.ts:isFeasible',
    upstream: 'pkg/scheduler/framework/plugins',
    fires: ({ nodes, placement: { room, apart, spread, staticVolumes } }) =>
      nodes && (apart > 0 || spread.length > 0 || staticVolumes || room.some((most) => most < MAX_SLOTS)),
    shownBy: {
      nodes: true,
      placement: { ...TWO_NODES, spread: [{ domain: BY_NODE, maxSkew: 1, minDomains: 1, counted: 3 }] },
    },
    dropped: (problem) => ({
      ...problem,
      placement: {
        ...problem.placement,
        room: problem.placement.room.map(() => MAX_SLOTS),
        apart: 0,
        spread: [],
        staticVolumes: false,
      },
    }),
  },
  {
    name: 'an autoscaler scales between two numbers',
    class: 'other',
    where: 'user.ts:autoscale',
    upstream: 'pkg/controller/podautoscaler/horizontal.go',
    fires: ({ autoscalesTo }) => autoscalesTo > 0,
    shownBy: { autoscalesFrom: 2, autoscalesTo: 3, freeEdits: false },
    dropped: (problem) => ({ ...problem, autoscalesFrom: 0, autoscalesTo: 0, freeEdits: true }),
  },
];

/** The guards of class `other` that make a difference in a problem. */
export const othersIn = (problem: Problem): Guard[] =>
  GUARDS.filter((guard) => guard.class === 'other' && guard.fires(problem));

/**
 * An over-approximation: the problem without the guards of class `other` that can be dropped, which has more runs. If
 * such a guard remains (`othersIn`), the result proves nothing for more ordinals.
 */
export const overApproximated = (problem: Problem): Problem =>
  othersIn(problem).reduce((less, { dropped }) => (dropped === undefined ? less : dropped(less)), problem);
