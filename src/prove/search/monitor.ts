import { actorOf } from '../../cluster/label';
import type { Observer } from '../../cluster/learned';

/** The results of a monitor for one step. SILENT: the step does not concern it. */
export const SILENT = 0;
/** The step tested the guarantee, which held. */
export const EXERCISED = 1;
export const VIOLATED = 2;
export type StepResult = typeof SILENT | typeof EXERCISED | typeof VIOLATED;

/**
 * A property of steps. It reads the state before with `get` and the state after with `now`: the actual state, not the
 * controller's cache.
 *
 * It is called once for each combination of values that it and the step read (cluster/learned.ts). So it first asks
 * `changes` which objects the step is about, and reads no others if it can.
 */
export interface Monitor {
  readonly guarantee: string;
  /**
   * Whether it checks the starts of containers, which some reductions merge with earlier steps. @default - it does not
   */
  readonly starts?: true;
  step(label: number): StepResult;
}

/**
 * The first state with a step of each actor, and with a step that tests or violates each monitor. -1 where there is
 * none yet.
 */
export type FirstStates = Int32Array;

const ACTORS = 32;
const exercisedAt = (monitor: number): number => ACTORS + 2 * monitor;
const violatedAt = (monitor: number): number => exercisedAt(monitor) + 1;

export const firstStatesLength = (monitors: readonly Monitor[]): number => exercisedAt(monitors.length);

/**
 * Passes each step to all monitors, and notes the first states.
 *
 * @param offset added to the number of each state
 */
export function observerOf(monitors: readonly Monitor[], first: FirstStates, offset = 0): Observer {
  const note = (at: number, state: number): void => {
    if (first[at] < 0) first[at] = offset + state;
  };
  return (label, state, isTaken) => {
    if (isTaken) note(actorOf(label), state);
    for (let m = 0; m < monitors.length; m++) {
      const result = monitors[m].step(label);
      if (result === SILENT || !isTaken) continue;
      note(exercisedAt(m), state);
      if (result === VIOLATED) note(violatedAt(m), state);
    }
  };
}

/** The actors and the results of monitors in the steps of a search. */
export interface Findings {
  /** Bit a is set if actor a took a step. */
  readonly actors: number;
  /** Whether each monitor was exercised. */
  readonly exercised: readonly boolean[];
  /** For each monitor, the first state from which a step violates it, or -1. */
  readonly violations: Int32Array;
}

export function findingsIn(first: FirstStates, monitors: readonly Monitor[]): Findings {
  return {
    actors: first.subarray(0, ACTORS).reduce((bits, state, actor) => (state < 0 ? bits : bits | (1 << actor)), 0),
    exercised: monitors.map((_, m) => first[exercisedAt(m)] >= 0),
    violations: Int32Array.from(monitors, (_, m) => first[violatedAt(m)]),
  };
}
