import type { Cause } from './causes';
import { isConverged } from './converged';
import { type ExploreOptions, Search, explore } from './explore';
import { findStuck } from './liveness';
import { Monitor } from './monitor';
import type { Outcome } from './outcome';
import { Run, runTo, runToViolation } from './run';
import * as f from '../../cluster/fields';
import type { Problem } from '../../cluster/problem';
import { reduced } from '../../cluster/reductions';
import { fieldOf } from '../../cluster/row';

export type { Outcome } from './outcome';

function completes(search: Search): boolean {
  for (let s = search.states - search.frontier - 1; s >= 0; s--) {
    const edit = fieldOf(search.layout, search.rows, s * search.layout.words, f.EDIT);
    if (edit === search.problem.edits.length && isConverged(search, s)) return true;
  }
  return false;
}

/** A search, and its stuck states (liveness.ts), which only a complete graph can tell. */
interface Searched {
  readonly search: Search;
  readonly stuck: ReadonlyMap<Cause, number>;
}

function searched(problem: Problem, monitors: readonly Monitor[], options: ExploreOptions): Searched {
  const search = explore(problem, monitors, options);
  return { search, stuck: options.keepEdges && search.frontier === 0 ? findStuck(search) : new Map() };
}

/** Graphs up to this size are not reduced: they take some tenths of a second. */
const PLAIN_STATES = 200_000;

/**
 * Searches without reductions where the graph is small or something is violated, because users see its steps. A larger
 * graph is reduced first (cluster/reductions.ts): if the reduced graph has no violation, neither has the whole one.
 */
function searchedReducedIfLarge(problem: Problem, monitors: readonly Monitor[], options: ExploreOptions): Searched {
  const { maxStates, stop } = options;
  const small = searched(problem, monitors, { ...options, maxStates: Math.min(maxStates, PLAIN_STATES) });
  if (small.search.frontier === 0 || maxStates <= PLAIN_STATES || stop?.()) return small;
  const few = searchedReduced(problem, monitors, options);
  // A refutation is worth more than an incomplete graph without one.
  if (few !== undefined) return few.search.frontier > 0 && !isSound(small) ? small : few;
  return stop?.() ? small : searched(problem, monitors, options);
}

const isSound = ({ search, stuck }: Searched): boolean =>
  search.violations.every((state) => state < 0) && stuck.size === 0;

/** The reduced graph, if it has no violation. */
function searchedReduced(
  problem: Problem,
  monitors: readonly Monitor[],
  options: ExploreOptions,
): Searched | undefined {
  const less = reduced(
    problem,
    monitors.some(({ starts }) => starts),
  );
  const few = less && searched(less, monitors, options);
  return few && isSound(few) ? few : undefined;
}

export interface CheckOptions extends Omit<ExploreOptions, 'keepEdges'> {
  /** Whether to reduce large graphs. @default true */
  readonly reduces?: boolean;
}

/** Explores a problem, and checks the monitors and liveness. Only a complete graph decides liveness. */
export function check(
  problem: Problem,
  monitors: readonly Monitor[],
  { reduces = true, ...limits }: CheckOptions,
): Outcome {
  const live = !problem.everyStart;
  const options = { ...limits, keepEdges: live };
  const { search, stuck } = (reduces ? searchedReducedIfLarge : searched)(problem, monitors, options);
  const violated = monitors.flatMap((monitor, m): [string, Run][] =>
    search.violations[m] < 0 ? [] : [[monitor.guarantee, runToViolation(search, search.violations[m], monitor)]],
  );
  const isReduced = search.problem !== problem;
  return {
    exploration: {
      states: search.states,
      transitions: search.transitions,
      depth: search.levels.length - 1,
      frontier: search.frontier,
      ...(isReduced ? { reduced: true } : {}),
      ...(search.full ? { stopped: 'out of memory' } : {}),
    },
    actors: search.actors,
    exercised: new Set(monitors.filter((_, m) => search.exercised[m]).map((monitor) => monitor.guarantee)),
    violations: new Map(violated),
    stuck: new Map([...stuck].map(([cause, state]) => [cause, runTo(search, state)])),
    asleep: stuck.size > 0 && problem.workQueue && wakesUp(problem, limits),
    completes: live && completes(search),
  };
}

/** Whether the set recovers if the controller also acts without an event, as its resync every 12 to 24 hours does. */
function wakesUp(problem: Problem, limits: Omit<CheckOptions, 'reduces'>): boolean {
  const search = explore({ ...problem, workQueue: false }, [], { ...limits, keepEdges: true });
  return search.frontier === 0 && findStuck(search).size === 0;
}
