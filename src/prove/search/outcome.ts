import type { Cause } from './causes';
import type { Run } from './run';

/** Why an exploration was stopped, other than by its number of states. */
export type Stopped = 'interrupted' | 'out of time' | 'out of memory';

/** The extent of an exploration. */
export interface Exploration {
  readonly states: number;
  readonly transitions: number;
  /** The longest distance from an initial state. After reductions, the number of levels, which are not distances. */
  readonly depth: number;
  /** States found but not expanded. Zero means that the search was exhaustive. */
  readonly frontier: number;
  /** Whether reductions applied: see docs/explanation/how-the-search-works.md. */
  readonly reduced?: true;
  readonly stopped?: Stopped;
  /** The number of ordinals in the window, in a proof for every replica count. */
  readonly window?: number;
}

/** The result of exploring one problem: the basis of verdicts and counterexamples. */
export interface Outcome {
  readonly exploration: Exploration;
  readonly actors: number;
  /** Guarantees that were tested. */
  readonly exercised: ReadonlySet<string>;
  /** A shortest violating run for each refuted guarantee of steps. */
  readonly violations: ReadonlyMap<string, Run>;
  /** For each cause (causes.ts), a shortest run to a state where the set is stuck. */
  readonly stuck: ReadonlyMap<Cause, Run>;
  /** Whether the stuck set would go on if it were touched or resynced: the controller lacks an event. */
  readonly asleep: boolean;
  /** Whether some run makes all edits and meets the spec. */
  readonly completes: boolean;
}

/** The outcome without an explored state. */
export const UNEXPLORED: Outcome = {
  exploration: { states: 0, transitions: 0, depth: 0, frontier: 1 },
  actors: 0,
  exercised: new Set(),
  violations: new Map(),
  stuck: new Map(),
  asleep: false,
  completes: false,
};

/** An outcome as text, for threads and the cache. All values are integers, names and booleans, so nothing is lost. */
export function outcomeText({ exploration, actors, exercised, violations, stuck, asleep, completes }: Outcome): string {
  return JSON.stringify({
    exploration,
    actors,
    exercised: [...exercised],
    violations: [...violations].map(([id, run]) => [id, numbersOf(run)]),
    stuck: [...stuck].map(([cause, run]) => [cause, numbersOf(run)]),
    asleep,
    completes,
  });
}

export function outcomeIn(text: string): Outcome {
  const { exploration, actors, exercised, violations, stuck, asleep, completes } = JSON.parse(text) as Written;
  return {
    exploration,
    actors,
    exercised: new Set(exercised),
    violations: new Map(violations.map(([id, numbers]) => [id, runOf(numbers)])),
    stuck: new Map(stuck.map(([cause, numbers]) => [cause, runOf(numbers)])),
    asleep,
    completes,
  };
}

interface Written extends Pick<Outcome, 'exploration' | 'actors' | 'asleep' | 'completes'> {
  readonly exercised: readonly string[];
  readonly violations: readonly (readonly [string, Numbers])[];
  readonly stuck: readonly (readonly [Cause, Numbers])[];
}

/** A run for JSON: the first row, and each step's label with its row. */
export interface Numbers {
  readonly first: readonly number[];
  readonly steps: readonly (readonly [number, readonly number[]])[];
}

export const numbersOf = ({ first, steps }: Run): Numbers => ({
  first: [...first],
  steps: steps.map(({ label, row }) => [label, [...row]]),
});

export const runOf = ({ first, steps }: Numbers): Run => ({
  first: Int32Array.from(first),
  steps: steps.map(([label, row]) => ({ label, row: Int32Array.from(row) })),
});
