import { EDIT_DELETE_ANY_CLAIM, EDIT_DELETE_SET, EDIT_WHEN_DELETED, EDIT_WHEN_SCALED, READY_SELF } from './problem';
import type { EditKind, Problem } from './problem';

/**
 * Sound reductions of the state space: some states, or some of their steps, are equivalent, and only one of them is
 * explored. The arguments are at the implementations and listed in docs/explanation/how-the-search-works.md.
 * Each is one bit of `Problem.reductions`, and test/prove/reduced.test.ts compares them with the unreduced run.
 */

/** A cache that lags shows only differences that decide a sync (show.ts). */
export const MERGE_VIEWS = 1;
/** A pod gets its node in the step that creates it or binds its last claim (chains.ts). */
export const SCHEDULE_AT_ONCE = 2;
/** Only the first of several equivalent nodes is a choice (scheduler.ts:isFirstOfItsKind). */
export const MERGE_NODES = 4;
/** A state is explored only with the largest number of faults left with which it is reached (explore.ts). */
export const MERGE_BUDGETS = 8;
/** In addition to SCHEDULE_AT_ONCE, the pod's containers start in that step. */
export const START_AT_ONCE = 16;

/** The default, with every step: exact up to the names of nodes. */
export const PLAIN = MERGE_NODES;
export const ALL_REDUCTIONS = MERGE_VIEWS | SCHEDULE_AT_ONCE | MERGE_NODES | MERGE_BUDGETS | START_AT_ONCE;
export const NO_REDUCTIONS = 0;

const CHANGES_CLAIMS: readonly EditKind[] = [
  EDIT_DELETE_ANY_CLAIM,
  EDIT_DELETE_SET,
  EDIT_WHEN_DELETED,
  EDIT_WHEN_SCALED,
];

const asks = ({ reductions }: Problem, reduction: number): boolean => (reductions & reduction) !== 0;

/**
 * Whether claims are never deleted or changed once they exist, so that the controller has nothing more to do for them.
 */
const claimsStay = ({ staleClaims, whenScaledDelete, whenDeletedDelete, edits }: Problem): boolean =>
  !staleClaims && !whenScaledDelete && !whenDeletedDelete && edits.every(({ kind }) => !CHANGES_CLAIMS.includes(kind));

/**
 * Whether MERGE_VIEWS applies. It does not if claims may be deleted, because the controller then reads more of their
 * pods in the cache; nor with a work queue, because a merged view hides changes that wake it.
 */
export const mergesViews = (problem: Problem): boolean =>
  asks(problem, MERGE_VIEWS) && problem.staleCaches && !problem.workQueue && claimsStay(problem);

/**
 * Whether SCHEDULE_AT_ONCE applies. It does not with nodes, because the pod's node is a choice; if claims may be
 * deleted, because one could be removed before the pod has a node; or with a work queue, because the set would be
 * queued less often.
 */
export const schedulesAtOnce = (problem: Problem): boolean =>
  asks(problem, SCHEDULE_AT_ONCE) &&
  !problem.nodes &&
  !problem.workQueue &&
  !problem.onlyPlacing &&
  claimsStay(problem);

/**
 * Whether START_AT_ONCE applies. It does not for guarantees about processes and volumes, which judge the starts of
 * containers; nor if the readiness of a member depends on which others run.
 */
export const startsAtOnce = (problem: Problem): boolean =>
  asks(problem, START_AT_ONCE) &&
  schedulesAtOnce(problem) &&
  problem.claims === 0 &&
  !problem.leftovers &&
  !problem.noGracePeriod &&
  problem.readiness === READY_SELF;

export const mergesBudgets = (problem: Problem): boolean => asks(problem, MERGE_BUDGETS) && problem.faults > 0;

/**
 * The same problem with all reductions, or undefined if they would change nothing.
 *
 * @param starts whether a monitor checks the starts of containers
 */
export function reduced(problem: Problem, starts: boolean): Problem | undefined {
  const most = { ...problem, reductions: starts ? ALL_REDUCTIONS & ~START_AT_ONCE : ALL_REDUCTIONS };
  return mergesViews(most) || schedulesAtOnce(most) || mergesBudgets(most) ? most : undefined;
}
