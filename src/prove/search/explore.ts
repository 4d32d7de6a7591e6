import { type Findings, type Monitor, findingsIn, firstStatesLength, observerOf } from './monitor';
import { type OpenQueue, sharedSteps } from './shared-steps';
import { insertWaiting, keepRows, emptyTable, reserveStates, rowsAt } from './state-table';
import { kernel, leaveGrownMemory, numbers } from '../../cluster/kernel';
import { ENDS, MOST_STATES, MOST_STATES_OF_A_BATCH, TARGETS } from '../../cluster/kernel-code';
import { fairActors, faultActors } from '../../cluster/label';
import { ALL_ACTORS, stepsTaken, takeStarts, takeSteps, waiting } from '../../cluster/learned';
import { type Model, modelOf } from '../../cluster/model';
import type { Problem } from '../../cluster/problem';
import { mergesBudgets } from '../../cluster/reductions';

/** An explored graph: every state once, in breadth-first order, so that the first of a kind is a nearest one. */
export interface Search extends Model, Findings {
  readonly rows: Int32Array;
  readonly states: number;
  readonly transitions: number;
  /**
   * The first state of each distance from the start: a state's nearest predecessor is in the level before. After a
   * search by budget, levels are not distances.
   */
  readonly levels: readonly number[];
  /** States found but not expanded. Zero means that the search was exhaustive. */
  readonly frontier: number;
  /** Whether memory ran out, or its address space. */
  readonly full: boolean;
  /**
   * Fair steps that change the state: the steps of state s are `edges[edgeStart[s]] .. edges[edgeStart[s + 1] - 1]`.
   */
  readonly edges: Int32Array;
  readonly edgeStart: Int32Array;
}

/** Fair steps that change the state. */
interface Edges {
  targets: Int32Array;
  count: number;
  /** The first edge of each state. */
  starts: Int32Array;
}

/** Arrays above this size double; smaller ones grow eightfold. */
const STEEP = 1 << 20;

function grown(array: Int32Array, least: number): Int32Array {
  if (array.length >= least) return array;
  const larger = new Int32Array(Math.max(least, array.length * (array.length < STEEP ? 8 : 2)));
  larger.set(array);
  return larger;
}

/** Keeps the fair steps of these states, whose successors were inserted last. */
function addEdges(edges: Edges, first: number, end: number): void {
  const sources = end - first;
  const count = kernel().keepEdges(fairActors(), first, sources, edges.count);
  edges.targets = grown(edges.targets, edges.count + count);
  edges.starts = grown(edges.starts, end + 1);
  edges.targets.set(numbers().subarray(TARGETS >> 2, (TARGETS >> 2) + count), edges.count);
  edges.starts.set(numbers().subarray(ENDS >> 2, (ENDS >> 2) + sources), first + 1);
  edges.count += count;
}

export interface ExploreOptions {
  readonly maxStates: number;
  /** Whether to keep fair steps for the liveness check. */
  readonly keepEdges: boolean;
  readonly onProgress?: (states: number) => void;
  /** Called once a batch: whether to stop, and leave the rest to the frontier. */
  readonly stop?: () => boolean;
  /** Lets other threads take steps. @default - the search has one thread */
  readonly openQueue?: OpenQueue;
}

/**
 * Explores every reachable state, breadth first, over whole rows in the kernel's memory. Rows are compared exactly; the
 * hash only locates them. `maxStates`, `stop` and the memory bound the search; unexpanded states form the frontier.
 */
export function explore(problem: Problem, monitors: readonly Monitor[], options: ExploreOptions): Search {
  const model = modelOf(problem);
  leaveGrownMemory();
  const { words } = model.layout;
  const maxStates = Math.min(options.maxStates, MOST_STATES);
  const firstStates = new Int32Array(firstStatesLength(monitors)).fill(-1);
  const observe = observerOf(monitors, firstStates);
  const edges: Edges = {
    targets: new Int32Array(0),
    count: 0,
    starts: new Int32Array(options.keepEdges ? 1 << 10 : 0),
  };

  const found = emptyTable(words);
  const allStarts = takeStarts(model);
  if (!reserveStates(found, waiting())) {
    throw new RangeError('memory allocation failed: there is no room for the first states');
  }
  // Edges and labels cover all steps.
  const skips = !options.keepEdges && !mergesBudgets(problem);
  insertWaiting(found, 0, false);
  // The steps that a state can skip depend on the steps of the states before it.
  const shared =
    skips || !options.openQueue ? undefined : sharedSteps(model, monitors, found, firstStates, options.openQueue);

  const levels = [0];
  let transitions = 0;
  let reported = 0;
  let full = false;

  /**
   * Expands the states from `from` up to `to`, or until there are no more, by the steps of these actors. Returns the
   * first state that was not expanded.
   */
  const run = (from: number, to: number, only = ALL_ACTORS): number => {
    let expanded = from;
    let levelEnd = Math.min(to, found.states);
    while (expanded < Math.min(to, found.states) && found.states < maxStates && !options.stop?.()) {
      if (expanded === levelEnd) {
        levels.push(expanded);
        levelEnd = Math.min(to, found.states);
      }
      const first = expanded;
      const last = Math.min(first + MOST_STATES_OF_A_BATCH, levelEnd);
      const end =
        shared?.take(first, last, Math.min(to, found.states), only) ??
        takeSteps(model, rowsAt(found), first, last, { observe, skips, only });
      full = !reserveStates(found, waiting());
      if (full) break;
      expanded = end;
      transitions += skips ? stepsTaken() : waiting();
      insertWaiting(found, end, skips);
      if (options.keepEdges && only !== faultActors()) addEdges(edges, first, end);
      if (options.onProgress && found.states - reported > 50_000) {
        reported = found.states;
        options.onProgress(reported);
      }
    }
    return expanded;
  };

  let expanded: number;
  try {
    expanded = mergesBudgets(problem) ? budgetByBudget(problem.faults, run, () => found.states) : run(0, Infinity);
  } finally {
    shared?.close();
  }
  const { states } = found;
  const frontier = states - expanded + Number(!allStarts);
  const reached = { rows: keepRows(found), states, transitions, levels, frontier, full };
  return { ...model, ...reached, ...findingsIn(firstStates, monitors), edges: edges.targets, edgeStart: edges.starts };
}

/**
 * A reduction: first explores all states that need no fault, then those that need one, and so on. Any behaviour with
 * fewer faults left is also possible with more, and the rows do not include the number left, so a state is explored
 * only where it is highest. Liveness ignores faults, so their edges are not needed.
 *
 * @returns the first state whose steps were not all taken
 */
function budgetByBudget(
  faults: number,
  run: (from: number, to: number, only: number) => number,
  states: () => number,
): number {
  let from = 0;
  for (let left = faults; ; left--) {
    const closed = run(from, Infinity, ~faultActors());
    if (closed < states() || left === 0) return closed;
    if (run(from, closed, faultActors()) < closed) return from;
    if (states() === closed) return closed;
    from = closed;
  }
}
