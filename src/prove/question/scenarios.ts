import {
  FIVE,
  TRIO,
  WINDOW,
  fewDrained,
  fewerAlike,
  fewerApart,
  fewerFollowers,
  fewerNodes,
  fewerOrdinals,
  fewerPeers,
  findsPeers,
  isIndependentOfCounts,
  isUnrestricted,
  mostEvicted,
} from './fewer';
import { MAX_SLOTS } from '../../cluster/fields';
import {
  CASCADE_BACKGROUND,
  CASCADE_FOREGROUND,
  CASCADE_ORPHAN,
  EDIT_CREATE_SET,
  EDIT_DELETE_ALL_PODS,
  EDIT_DELETE_ANY_CLAIM,
  EDIT_DELETE_ANY_POD,
  EDIT_DELETE_LOST_NODE,
  EDIT_DELETE_POD,
  EDIT_DELETE_SET,
  EDIT_DRAIN_ANY_NODE,
  EDIT_FORCE_DELETE_ANY_POD,
  EDIT_LOSE_ANY_NODE,
  EDIT_ON_DELETE,
  EDIT_PARTITION,
  EDIT_REPLICAS,
  EDIT_TAINT_LOST_NODE,
  EDIT_TEMPLATE,
  EDIT_WHEN_DELETED,
  EDIT_WHEN_SCALED,
  NAMES_PUBLISHED,
  NO_BUDGET,
  READY_MAJORITY,
  READY_ORDINAL_0,
  READY_PEERS,
  READY_SELF,
} from '../../cluster/problem';
import type { Edit, EditKind, Problem } from '../../cluster/problem';
import type { Traits } from '../../subject/traits';

/**
 * Something that happens to a set in its life. The prover allows its edits at any moment, a replay only when the
 * cluster is at rest.
 */
export interface Scenario {
  readonly name: string;
  readonly title: string;
  /** The guarantee that its runs end well. Without one, only steps are checked. */
  readonly converges?: string;
  /** The other guarantees that it tests. @default - all */
  readonly tests?: readonly string[];
  /** Whether it can happen to a set at all; if not, it is only reported when requested by name. @default - always */
  readonly concerns?: (set: Traits) => boolean;
  /** Why the scenario does not apply to a set, if it does not. */
  readonly excludes?: (set: Traits) => string | undefined;
  readonly change: (set: Traits, faults: number) => Partial<Problem>;
  /** Present if its guarantee counts pods, so that no cut-off and no smaller StatefulSet says anything about it. */
  readonly isExact?: true;
  /** Guarantees that are explored apart, in a problem about them; undefined where it does not apply to a set. */
  readonly apart?: (set: Traits) => Pick<Scenario, 'title' | 'converges' | 'tests' | 'change'> | undefined;
}

/** The parts of a scenario that apply to this set, each with a problem of its own. */
export function partsOf(scenario: Scenario, set: Traits): readonly Scenario[] {
  const apart = scenario.apart?.(set);
  const first = scenario.excludes?.(set) === undefined ? [scenario] : [];
  return apart === undefined ? first : [...first, { name: scenario.name, ...apart }];
}

/**
 * The most replicas of a set that can be explored. Two slots are reserved for the scenario that adds two replicas.
 * READY_PEERS keeps one bit per peer, which limits it further.
 */
export const mostModelledReplicas = ({ readiness }: Pick<Traits, 'readiness'>): number =>
  (readiness.model === READY_PEERS ? MAX_REMEMBERED : MAX_SLOTS) - 2;
const MAX_REMEMBERED = 30;

export const edit = (kind: EditKind, argument = 0): Edit => ({ kind, argument });
const CONVERGES = 'rollout/converges';

/** By the scenario `scale-up`. */
export const ADDED_REPLICAS = 2;

const NEEDS_ALL = 'a majority needs all replicas';
export const needsPods = (set: Traits) => (set.replicas === 0 ? 'replicas is 0' : undefined);
export const needsRollingUpdate = (set: Traits) => (set.onDelete ? 'updateStrategy is OnDelete' : needsPods(set));

/**
 * Whether an update replaces all pods at once that are ready, but not yet available because minReadySeconds have not
 * passed.
 */
export const replacesYoung = ({
  parallel,
  problem: { minReady, maxUnavailable, replacesUnavailableFirst, recreates },
}: Traits): boolean => parallel && !recreates && minReady && maxUnavailable > 0 && replacesUnavailableFirst;

/** Two fewer, but no less than a majority where the engine needs one: below it no guarantee applies. */
const reducedReplicas = ({ replicas, quorum }: Traits): number =>
  Math.max(quorum === undefined ? 0 : Math.floor(quorum / 2) + 1, replicas - 2);

const onlyWithClaims = (set: Traits) =>
  set.problem.claims === 0 ? 'there are no volumeClaimTemplates' : needsPods(set);

/** Makes nodes and volumes part of the state. */
const withNodes = (set: Traits): Partial<Problem> => ({ nodes: true, placement: set.placement });

/** The same with nodes that can be lost. With an unrestricted placement, all other nodes are interchangeable. */
function withLosableNodes(set: Traits, lost: number): Partial<Problem> {
  return {
    ...withNodes(set),
    ...(isUnrestricted(set.placement, lost) ? { placement: fewerNodes(set.placement, lost + 1) } : {}),
    nodeFaults: true,
  };
}

/** Whether members that all run have a majority. */
const formsMajority = ({ readiness, problem }: Traits): boolean =>
  readiness.model === READY_MAJORITY && problem.names === NAMES_PUBLISHED;

/**
 * Fewer ordinals that stand for all while no template changes and no budget is asked. Under Parallel nothing waits for
 * readiness then: each pod comes and goes by itself, and members have their majority once all of them run.
 */
function fewerUnchanged(set: Traits, count: number): Partial<Problem> {
  if (!set.parallel || !formsMajority(set)) return fewerAlike(set, count);
  const fewer = fewerOrdinals(set, count);
  return fewer.replicas === undefined ? {} : { ...fewer, readiness: READY_SELF };
}

/** The most members that wait for their peers and can be explored when all of them stop at once. */
const FOUR = 4;

/**
 * Fewer ordinals that stand for all while a template changes twice. The controller replaces one pod and waits for it,
 * and starts again with each change, so each change and each fault makes at most one pod unavailable. If the others are
 * a majority here, they are one in any larger set. A member that waits for its peers has stopped already, and all of
 * them come back.
 */
function fewerRolled(set: Traits, faults: number): Partial<Problem> {
  if (set.quorum === undefined && !findsPeers(set)) return fewerFollowers(set);
  const { maxUnavailable, maxUnavailableIsPercent } = set.problem;
  const takesOne = maxUnavailable <= 1 && !maxUnavailableIsPercent && !replacesYoung(set);
  const becomesReady =
    [READY_SELF, READY_ORDINAL_0].includes(set.readiness.model) || formsMajority(set) || findsPeers(set);
  const count = set.quorum === undefined ? FIVE : 2 * (2 + faults) + 1;
  // With a partition, the number of pods below it matters.
  return takesOne && becomesReady && set.partition === 0 ? fewerOrdinals(set, count) : {};
}

/** A node is lost, and a user reacts in this way. Two ordinals are enough for guarantees about one process. */
const afterLoss = (set: Traits, kind: EditKind): Partial<Problem> => ({
  ...withLosableNodes(set, 1),
  ...fewerOrdinals(set, WINDOW),
  faults: 0,
  edits: [edit(EDIT_LOSE_ANY_NODE), edit(kind)],
});

/**
 * The number of successive drains. One drain can take all pods that share a node; with a node for each pod, it takes as
 * many drains as would remove a majority, if no budget prevents the next one. The statement in the report names the
 * number.
 */
function drains({ placement, replicas, quorum, problem }: Traits): number {
  const majority = Math.floor((quorum ?? replicas) / 2) + 1;
  const keepsMajority = quorum === undefined || mostEvicted(problem) <= quorum - majority;
  // A spread, full nodes or local volumes can keep the pods apart too. For more pods, caveats/conditions names the gap.
  if (placement.apart === 0 && (keepsMajority || isUnrestricted(placement) || replicas > FIVE)) return 1;
  const isHeld = problem.budget !== NO_BUDGET && keepsMajority;
  return Math.min(isHeld ? (replicas > MOST_DRAINS ? 1 : 2) : MOST_DRAINS, majority);
}
const MOST_DRAINS = 3;

const PROCESSES = ['identity/at-most-one', 'storage/single-writer'];
const AGAINST_ADVICE = 'a node is lost, and then ';

/** A change of `count` templates by these edits; bit t of `broken` marks a template whose pods never become ready. */
const templates = (count: number, broken: number, ...edits: Edit[]): Partial<Problem> => ({
  templates: count,
  brokenTemplates: broken,
  edits,
});

export const SCENARIOS: readonly Scenario[] = [
  {
    name: 'placement',
    title: 'all pods are scheduled, and any of them is deleted and scheduled again',
    converges: 'placement/schedulable',
    tests: [],
    excludes: needsPods,
    // With an unrestricted placement, one node stands for all.
    change: (set, faults) => ({
      ...withNodes(set),
      ...(isUnrestricted(set.placement) ? { placement: fewerNodes(set.placement, 1) } : fewerApart(set)),
      onlyPlacing: true,
      settled: false,
      faults: Math.max(1, faults),
    }),
  },
  {
    name: 'bootstrap',
    title: 'the StatefulSet is created',
    converges: 'boot/completes',
    excludes: needsPods,
    change: (set) => ({ ...fewerUnchanged(set, FIVE), ...fewerPeers(set, FIVE), settled: false }),
  },
  {
    name: 'restart-all',
    title: 'all pods are deleted at once',
    converges: 'boot/restarts',
    excludes: needsPods,
    change: (set) => ({ ...fewerUnchanged(set, FIVE), ...fewerPeers(set, FOUR), edits: [edit(EDIT_DELETE_ALL_PODS)] }),
  },
  {
    name: 'pod-deleted',
    title: 'any one pod is deleted by hand',
    converges: CONVERGES,
    excludes: needsPods,
    change: () => ({ edits: [edit(EDIT_DELETE_ANY_POD)] }),
  },
  {
    name: 'scale-up',
    title: 'two replicas are added',
    converges: CONVERGES,
    change: ({ replicas }) => ({
      slots: replicas + ADDED_REPLICAS,
      edits: [edit(EDIT_REPLICAS, replicas + ADDED_REPLICAS)],
    }),
    // If the nodes are assumed, or restrict nothing, there is one for every pod.
    apart: ({ hasKnownNodes, placement, replicas }) =>
      !hasKnownNodes || isUnrestricted(placement, 0, replicas + ADDED_REPLICAS)
        ? undefined
        : {
            title: 'two replicas are added, and need a node and a volume',
            converges: 'placement/schedulable',
            tests: [],
            change: (set) => ({
              ...withNodes(set),
              onlyPlacing: true,
              settled: false,
              slots: set.replicas + ADDED_REPLICAS,
              replicas: set.replicas + ADDED_REPLICAS,
              faults: 0,
            }),
          },
  },
  {
    name: 'scale-down',
    title: 'up to two replicas are removed',
    converges: CONVERGES,
    excludes: (set) => needsPods(set) ?? (reducedReplicas(set) >= set.replicas ? NEEDS_ALL : undefined),
    change: (set) => ({ edits: [edit(EDIT_REPLICAS, reducedReplicas(set))] }),
  },
  {
    name: 'rescale-during-termination',
    title: 'one replica is removed, and added again at any moment',
    converges: CONVERGES,
    excludes: (set) => needsPods(set) ?? (reducedReplicas(set) >= set.replicas ? NEEDS_ALL : undefined),
    change: ({ replicas }) => ({ edits: [edit(EDIT_REPLICAS, replicas - 1), edit(EDIT_REPLICAS, replicas)] }),
  },
  {
    name: 'roll-image',
    title: 'a new image is rolled out',
    converges: CONVERGES,
    excludes: needsRollingUpdate,
    change: () => templates(2, 0, edit(EDIT_TEMPLATE, 1)),
  },
  {
    name: 'bad-roll-then-fix',
    title: 'an image that cannot be pulled is rolled out, then one that can',
    converges: 'rollout/recovers',
    excludes: needsRollingUpdate,
    change: () => templates(3, 0b010, edit(EDIT_TEMPLATE, 1), edit(EDIT_TEMPLATE, 2)),
  },
  {
    name: 'rollback',
    title: 'a new image is rolled out, and the old one again at any moment',
    converges: CONVERGES,
    excludes: needsRollingUpdate,
    change: (set, faults) => ({
      ...fewerRolled(set, faults),
      ...templates(2, 0, edit(EDIT_TEMPLATE, 1), edit(EDIT_TEMPLATE, 0)),
    }),
  },
  {
    name: 'roll-young',
    title: 'a new image is rolled out while all pods are ready, but none for minReadySeconds yet',
    converges: CONVERGES,
    // Other sets wait for such pods, or replace them in order, which roll-image covers.
    concerns: (set) => !set.onDelete && replacesYoung(set),
    excludes: (set) => (set.problem.minReady ? needsRollingUpdate(set) : 'minReadySeconds is 0'),
    change: () => ({ ...templates(2, 0, edit(EDIT_TEMPLATE, 1)), young: true }),
  },
  {
    name: 'canary',
    title: 'a new image is rolled out behind a partition that is lowered step by step: to no pod, one pod, all pods',
    converges: CONVERGES,
    excludes: (set) => (set.problem.recreates ? 'updateStrategy is Recreate' : needsRollingUpdate(set)),
    change: ({ replicas }) =>
      templates(
        2,
        0,
        edit(EDIT_PARTITION, replicas),
        edit(EDIT_TEMPLATE, 1),
        edit(EDIT_PARTITION, replicas - 1),
        edit(EDIT_PARTITION, 0),
      ),
  },
  {
    name: 'on-delete',
    title: 'a new image is set under OnDelete, and pods are deleted by hand',
    converges: CONVERGES,
    excludes: needsPods,
    change: ({ replicas, onDelete }) =>
      templates(
        2,
        0,
        ...(onDelete ? [] : [edit(EDIT_ON_DELETE, 1)]),
        edit(EDIT_TEMPLATE, 1),
        // The highest and the lowest, so that old and new pods run together.
        edit(EDIT_DELETE_POD, replicas - 1),
        ...(replicas > 1 ? [edit(EDIT_DELETE_POD, 0)] : []),
      ),
  },
  {
    name: 'node-lost',
    title: 'a node with pods stops answering, and perhaps returns',
    converges: CONVERGES,
    excludes: needsPods,
    // The loss of the node is the first of the faults.
    change: (set, faults) => ({
      ...withLosableNodes(set, Math.max(1, faults)),
      ...(isIndependentOfCounts(set) ? { ...fewerUnchanged(set, TRIO), ...fewerPeers(set, FIVE) } : {}),
      faults: Math.max(0, faults - 1),
      edits: [edit(EDIT_LOSE_ANY_NODE)],
    }),
  },
  {
    name: 'drain-each-node',
    title: 'nodes are drained, each at any moment after the one before',
    converges: 'availability/drainable',
    excludes: needsPods,
    change: (set) => ({
      ...withNodes(set),
      ...(isUnrestricted(set.placement) ? { placement: fewerNodes(set.placement, 2) } : {}),
      ...fewDrained(set),
      faults: 0,
      edits: Array.from({ length: drains(set) }, () => edit(EDIT_DRAIN_ANY_NODE)),
    }),
  },
  {
    name: 'force-deletion',
    title: `${AGAINST_ADVICE}a pod is deleted by force`,
    tests: PROCESSES,
    excludes: needsPods,
    change: (set) => afterLoss(set, EDIT_FORCE_DELETE_ANY_POD),
  },
  {
    name: 'node-deleted',
    title: `${AGAINST_ADVICE}its Node object is deleted`,
    tests: PROCESSES,
    excludes: needsPods,
    change: (set) => afterLoss(set, EDIT_DELETE_LOST_NODE),
  },
  {
    name: 'node-out-of-service',
    title: `${AGAINST_ADVICE}it gets the taint out-of-service`,
    tests: PROCESSES,
    excludes: needsPods,
    change: (set) => afterLoss(set, EDIT_TAINT_LOST_NODE),
  },
  {
    name: 'delete',
    title: 'the StatefulSet is deleted at any moment of its life',
    converges: CONVERGES,
    excludes: needsPods,
    change: (set) => ({
      ...fewerUnchanged(set, TRIO),
      ...fewerPeers(set, FOUR),
      settled: false,
      edits: [edit(EDIT_DELETE_SET, CASCADE_BACKGROUND)],
    }),
  },
  {
    name: 'delete-foreground',
    title: 'the StatefulSet is deleted with --cascade=foreground at any moment of its life',
    converges: CONVERGES,
    excludes: needsPods,
    change: (set) => ({
      ...fewerUnchanged(set, TRIO),
      ...fewerPeers(set, FOUR),
      settled: false,
      edits: [edit(EDIT_DELETE_SET, CASCADE_FOREGROUND)],
    }),
  },
  {
    name: 'delete-and-recreate',
    title: 'the StatefulSet is deleted, and created again at any moment',
    converges: CONVERGES,
    excludes: needsPods,
    change: (set) => ({
      ...fewerUnchanged(set, TRIO),
      ...fewerPeers(set, FOUR),
      edits: [edit(EDIT_DELETE_SET, CASCADE_BACKGROUND), edit(EDIT_CREATE_SET)],
    }),
  },
  {
    name: 'orphan-and-readopt',
    title: 'the StatefulSet is deleted with --cascade=orphan, and created again at any moment',
    converges: CONVERGES,
    excludes: needsPods,
    change: () => ({ edits: [edit(EDIT_DELETE_SET, CASCADE_ORPHAN), edit(EDIT_CREATE_SET)] }),
  },
  {
    name: 'claim-deleted',
    title: 'the PVCs of an ordinal are deleted by hand, and then any one pod',
    converges: CONVERGES,
    excludes: onlyWithClaims,
    // The deletion of a claim does not wake the controller.
    change: (set) => ({
      ...fewerUnchanged(set, FIVE),
      workQueue: true,
      edits: [edit(EDIT_DELETE_ANY_CLAIM), edit(EDIT_DELETE_ANY_POD)],
    }),
  },
  {
    name: 'retention-changes',
    title: 'the StatefulSet is scaled down, and the retention policy is changed at any moment',
    converges: CONVERGES,
    excludes: (set) => onlyWithClaims(set) ?? (reducedReplicas(set) >= set.replicas ? NEEDS_ALL : undefined),
    change: (set) => ({
      edits: set.problem.whenScaledDelete
        ? [edit(EDIT_REPLICAS, reducedReplicas(set)), edit(EDIT_WHEN_SCALED, 0)]
        : [edit(EDIT_REPLICAS, reducedReplicas(set)), edit(EDIT_WHEN_DELETED, set.problem.whenDeletedDelete ? 0 : 1)],
    }),
  },
  {
    name: 'autoscale',
    title: 'the autoscaler sets any number of replicas in its range, at any time',
    converges: CONVERGES,
    concerns: ({ autoscales }) => autoscales !== undefined,
    excludes: ({ autoscales }) => (autoscales === undefined ? 'no autoscaler drives it' : undefined),
    change: ({ replicas, autoscales }) => {
      const { minReplicas, maxReplicas } = autoscales!;
      const most = Math.max(minReplicas, Math.min(maxReplicas, minReplicas + MOST_SCALED));
      return { slots: Math.max(replicas, most), autoscalesFrom: minReplicas, autoscalesTo: most };
    },
  },
  {
    name: 'stale-caches',
    title:
      'the StatefulSet is created, rolled and scaled down by a controller whose caches lag behind, object by object',
    tests: ['order/create', 'order/terminate', 'order/update'],
    excludes: (set) => needsRollingUpdate(set),
    // Two ordinals are enough to observe an order (window.ts).
    change: (set) => ({
      ...templates(2, 0, edit(EDIT_TEMPLATE, 1), edit(EDIT_REPLICAS, 0)),
      ...fewerOrdinals(set, WINDOW),
      settled: false,
      staleCaches: true,
      // The order of pods does not depend on claims.
      claims: 0,
      whenScaledDelete: false,
      whenDeletedDelete: false,
      workQueue: false,
    }),
    // One ordinal is enough for what concerns its processes and claims (window.ts).
    apart: (set) =>
      needsPods(set) !== undefined
        ? undefined
        : {
            title:
              'a replica is created, rolled, removed and added again by a controller whose caches lag behind,' +
              ' also the caches of PVCs and revisions',
            tests: ['identity/at-most-one', 'storage/sticky', 'storage/kept'],
            change: () => ({
              ...templates(2, 0, edit(EDIT_TEMPLATE, 1), edit(EDIT_REPLICAS, 0), edit(EDIT_REPLICAS, 1)),
              ...fewerOrdinals(set, 1),
              settled: false,
              staleCaches: true,
              staleClaims: true,
              workQueue: false,
            }),
          },
  },
];

/** Enough replicas above the minimum to see an autoscaler remove pods and bring them back. */
const MOST_SCALED = 2;

/** The problem of one set in one scenario. */
export function problemOf(set: Traits, scenario: Pick<Scenario, 'change'>, faults: number): Problem {
  const problem: Problem = { ...set.problem, faults, ...scenario.change(set, faults) };
  // A partition beyond the last ordinal is equivalent to one at the last.
  return { ...problem, partition: Math.min(problem.partition, problem.slots) };
}
