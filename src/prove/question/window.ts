import { WINDOW } from './fewer';
import type { EveryReplicaCount, Guarantee } from './guarantees/guarantee';
import { MAX_SLOTS } from '../../cluster/fields';
import { overApproximated, type Guard, othersIn } from '../../cluster/guards';
import type { Placement } from '../../cluster/placement';
import {
  EDIT_CREATE_SET,
  EDIT_DELETE_ALL_PODS,
  EDIT_DELETE_ANY_CLAIM,
  EDIT_DELETE_ANY_POD,
  EDIT_DELETE_POD,
  EDIT_DELETE_SET,
  EDIT_DRAIN_ANY_NODE,
  EDIT_LOSE_ANY_NODE,
  EDIT_PARTITION,
  EDIT_REPLICAS,
  EDIT_TEMPLATE,
  EDIT_WHEN_DELETED,
  EDIT_WHEN_SCALED,
  type Problem,
} from '../../cluster/problem';
import { type Subject, subjectWith } from '../../subject';
import type { Traits } from '../../subject/traits';

/**
 * A problem of one or two ordinals that proves a guarantee for every number of replicas at once.
 *
 * Guards of the controller are quantifiers over the other ordinals (each declared in cluster/guards.ts), so removing
 * ordinals from a run leaves a run of a smaller set, or changes nothing (test/cluster/projection.thorough.ts checks it
 * on the step functions). A violation that involves two ordinals therefore exists for some number of replicas if and
 * only if it exists in a window of two, which starts from every number of replicas and every partition, and allows any
 * scaling, partition, template change and fault at any time. Templates are only compared, and at most the templates of
 * the window's pods, the current and the update revision can differ: two more than ordinals stand for any number.
 *
 * A guard of another class is left out if it only prevents an action. The window then over-approximates the set: it
 * has all runs of the set and some others. A proof stays sound; a refutation counts only if it also holds in the exact
 * problem.
 */
export interface Window {
  readonly ordinals: number;
  /** The problem of a set with this many replicas, and everything that a window leaves open. */
  readonly problem: (set: Traits) => Problem;
  /**
   * The exact problem of a set with as many replicas, for a counterexample. Undefined if something that the window
   * leaves out could prevent the run.
   */
  readonly exact: (set: Traits) => Problem | undefined;
  /** Whether every run of a scenario's problem is also a run of the window. */
  readonly covers: (problem: Problem) => boolean;
  /** The claims and nodes in it, for the statement of the report. */
  readonly scope: string;
}

/** A problem in which anything may happen at any time, starting from nothing. */
export const unrestricted = (set: Traits, ordinals: number): Problem => ({
  ...set.problem,
  slots: ordinals,
  replicas: ordinals,
  peers: ordinals,
  voters: 0,
  partition: 0,
  freeEdits: true,
  faults: -1,
  settled: false,
  everyStart: true,
  workQueue: false,
});

const edits = ({ edits: script }: Problem, ...allowed: number[]): boolean =>
  script.every(({ kind }) => allowed.includes(kind));
const SPEC = [EDIT_REPLICAS, EDIT_TEMPLATE, EDIT_PARTITION];
const PODS = [EDIT_DELETE_POD, EDIT_DELETE_ANY_POD, EDIT_DELETE_ALL_PODS];
/** To a pod, what happens to its node amounts to a fault. */
const NODES = [EDIT_LOSE_ANY_NODE, EDIT_DRAIN_ANY_NODE];
/**
 * The deletion of a set removes its pods, and its recreation resets the status: faults and an arbitrary status cover
 * both.
 */
const SET = [EDIT_DELETE_SET, EDIT_CREATE_SET];
const CLAIMS = [EDIT_DELETE_ANY_CLAIM, EDIT_WHEN_SCALED, EDIT_WHEN_DELETED];

/**
 * The order of two ordinals. Claims can only delay the controller, which does not see processes that outlive their pod;
 * events on nodes reach pods as faults.
 */
const twoOrdinals = (set: Traits): Problem => ({
  ...unrestricted(set, WINDOW),
  claims: 0,
  whenScaledDelete: false,
  whenDeletedDelete: false,
  templates: WINDOW + 2,
  leftovers: false,
});

const TWO_ORDINALS: Window = {
  ordinals: WINDOW,
  // With one peer, the monitor of availability/quorum objects only when neither ordinal is ready.
  problem: (set) => ({ ...twoOrdinals(set), peers: 1 }),
  exact: (set) => (set.problem.whenScaledDelete ? undefined : twoOrdinals(set)),
  covers: (problem) => !problem.staleCaches && edits(problem, ...SPEC, ...PODS, ...NODES, ...SET, ...CLAIMS),
  scope: '',
};

/**
 * Two nodes that suit every pod. They stand for any number: the first process that starts while another of its ordinal
 * may still run does so on another node than the pod before it, and processes remain only there; a pod that never
 * starts needs no node.
 */
const onTwoNodes = (placement: Placement): Placement => ({
  ...placement,
  zones: [0, 0],
  eligible: 3,
  room: [MAX_SLOTS, MAX_SLOTS],
  apart: 0,
  spread: [],
  places: [3],
  staticVolumes: false,
});

/**
 * One ordinal: its pods, processes and claims. Templates only decide which pods are deleted, and any pod may be deleted
 * at any time.
 */
const oneOrdinal = (set: Traits): Problem => ({ ...unrestricted(set, 1), templates: 1, leftovers: true });

const ONE_ORDINAL: Window = {
  ordinals: 1,
  problem: (set) => ({ ...oneOrdinal(set), nodes: true, nodeFaults: true, placement: onTwoNodes(set.placement) }),
  // Starts from a set at rest: its creation does not matter to the violation.
  exact: (set) => ({ ...oneOrdinal(set), everyStart: false, settled: true }),
  // It does not cover deletions of the set or of a claim, or changes of the retention policy.
  covers: (problem) => !problem.staleCaches && edits(problem, ...SPEC, ...PODS, ...NODES),
  scope: ', with its PVCs, processes and nodes',
};

/**
 * Two ordinals, from a set at rest to a state where it is stuck: a counterexample to what the window of one cannot
 * prove (verdict/every-count/ends.ts).
 */
const exactEnd = (set: Traits, change: Partial<Problem>): Problem => ({
  ...unrestricted(set, WINDOW),
  everyStart: false,
  settled: true,
  leftovers: false,
  templates: 1,
  ...change,
});

const END: Omit<Window, 'exact'> = {
  ordinals: WINDOW,
  problem: (set) => unrestricted(set, 1),
  covers: (problem) => !problem.staleCaches && !problem.nodes && edits(problem, ...SPEC, ...PODS),
  scope: '',
};

const WINDOWS: { readonly [name in EveryReplicaCount]: Window } = {
  'two ordinals': TWO_ORDINALS,
  'one ordinal': ONE_ORDINAL,
  'boot': {
    ...END,
    exact: (set) => exactEnd(set, { settled: false, freeEdits: false }),
    covers: (problem) => END.covers(problem) && edits(problem, ...PODS),
  },
  'converges': {
    ...END,
    exact: (set) => exactEnd(set, {}),
    covers: (problem) => END.covers(problem) && problem.brokenTemplates === 0,
  },
  'recovers': {
    ...END,
    exact: (set) => exactEnd(set, { templates: 2, brokenTemplates: 0b10 }),
    covers: (problem) =>
      END.covers(problem) && problem.partition === 0 && edits(problem, EDIT_REPLICAS, EDIT_TEMPLATE, ...PODS),
  },
};

/** The windows for the end of runs: their problem has one ordinal. */
export type EndsWindow = 'boot' | 'converges' | 'recovers';

/**
 * Three templates are enough: the template of the pod, the current template and the wanted template. With broken
 * templates, nothing is guaranteed below a partition, so the current template does not matter: two of each kind.
 */
const ENDS: { readonly [window in EndsWindow]: Partial<Problem> } = {
  boot: { freeEdits: false, templates: 1 },
  converges: { templates: 3 },
  recovers: { templates: 4, brokenTemplates: 0b1100 },
};

/** One ordinal of a set of any size, with everything it waits for. Only the completion of an update is left open. */
export const endsProblem = (set: Traits, window: EndsWindow): Problem =>
  overApproximated({ ...unrestricted(set, 1), leftovers: false, ...ENDS[window] });

export const windowOf = ({ everyReplicaCount }: Guarantee): Window | undefined =>
  everyReplicaCount && WINDOWS[everyReplicaCount];

/** The over-approximated problem of a window; by default, the problem of the ordering guarantees. */
export const windowProblem = (set: Traits, window: Window = TWO_ORDINALS): Problem =>
  overApproximated(window.problem(set));

/** The exact problem for a counterexample from a window: a set with as many replicas as the window has ordinals. */
export const exactProblem = (set: Traits, guarantee: Guarantee): Problem | undefined => windowOf(guarantee)?.exact(set);

/** The same, with the subject of that size. */
export function exactWindow(
  subject: Subject,
  guarantee: Guarantee,
): { readonly subject: Subject; readonly problem: Problem } | undefined {
  const problem = exactProblem(subject, guarantee);
  return problem && { subject: subjectWith(subject, windowOf(guarantee)!.ordinals), problem };
}

/** The most ordinals that are examined together (verdict/every-count/together.ts). */
const MAX_TOGETHER = 4;

/**
 * A proof about the end of runs needs every guard: without one, a set that waits for it would not wait. Two ordinals,
 * because some guards need more than one to take effect.
 */
const keptGuards = (set: Traits): Guard[] =>
  othersIn({ ...unrestricted(set, 2), templates: 2 }).filter(({ once }) => !once);

function endsOutside(set: Traits): string | undefined {
  const { whenScaledDelete, maxUnavailable } = set.problem;
  const [guard] = keptGuards(set);
  if (guard !== undefined) return guard.name;
  // The window has no work queue.
  if (whenScaledDelete) return 'the deletion of a PVC wakes no controller, and whenScaled is Delete';
  return maxUnavailable > MAX_TOGETHER ? `maxUnavailable is more than ${MAX_TOGETHER}` : undefined;
}

/**
 * Why the window of a guarantee does not prove it for this set; the replicas of the manifest are explored in any case.
 */
export function onlyTheseReplicas(set: Traits, guarantee: Guarantee): string | undefined {
  const window = windowOf(guarantee);
  if (window === undefined) return undefined;
  const why = guarantee.onlyTheseReplicas?.(set);
  if (why !== undefined) return why;
  return guarantee.monitor === undefined ? endsOutside(set) : othersIn(windowProblem(set, window))[0]?.name;
}
