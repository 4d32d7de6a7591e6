import type { States } from './certificate';
import { isReached } from './ends';
import { type Taken, progressFlaw } from './progress';
import { PROPERTIES } from './properties';
import { startsOf, stepsFrom, valuesAt } from './steps';
import * as f from '../cluster/fields';
import { actorOf } from '../cluster/label';
import { modelOf } from '../cluster/model';
import type { Problem } from '../cluster/problem';

/** The result of visiting the states of a proof. */
export interface Shown {
  /** The objection if they are not the states of the problem; then the other fields are empty. */
  readonly wrong?: string;
  /** Properties that a step violates. */
  readonly broken: ReadonlySet<string>;
  /** Properties that a step tests. */
  readonly tested: ReadonlySet<string>;
  /** The objection if ranks and helpers do not show that every run ends well. */
  readonly noProgress?: string;
  /** Whether some state meets the spec after all edits. */
  readonly completes: boolean;
}

const wrongly = (wrong: string): Shown => ({ wrong, broken: new Set(), tested: new Set(), completes: false });

/**
 * Visits all states from the initial ones through every step of the model. If each step leads to a given state, these
 * include all reachable ones; if all are visited, there are no others. Each step is judged once.
 */
export function shownBy(problem: Problem, { rows, ranks, helpers }: States, properties: ReadonlySet<string>): Shown {
  const model = modelOf(problem);
  const { layout } = model;
  const { words } = layout;
  const { count, disorder, find } = ascending(rows, words);
  if (disorder >= 0) return wrongly(`state ${disorder} is not above the one before it`);
  const broken = new Set<string>();
  const tested = new Set<string>();
  let completes = false;
  let noProgress: string | undefined;

  const queue = new Int32Array(count);
  const seen = new Uint8Array(count);
  let reached = 0;
  /** @returns the index of a row's state, or -1 */
  const visit = (row: Int32Array): number => {
    const state = find(row, 0);
    if (state >= 0 && seen[state] === 0) {
      seen[state] = 1;
      queue[reached++] = state;
    }
    return state;
  };

  const starts = startsOf(model);
  if (starts === undefined) return wrongly('the problem starts from more states than can be listed');
  if (starts.map(visit).includes(-1)) return wrongly('a state that the problem starts from is missing');
  for (let visited = 0; visited < reached; visited++) {
    const state = queue[visited];
    const before = valuesAt(layout, rows, state * words);
    const steps = stepsFrom(model, rows, state * words).map(({ label, row }): Taken => ({ label, to: visit(row) }));
    if (steps.some(({ to }) => to < 0)) return wrongly(`a step from state ${state} leads to a state that is missing`);
    for (const { to, label } of steps) {
      const step = { problem, before, after: valuesAt(layout, rows, to * words), actor: actorOf(label) };
      for (const id of properties) {
        const judgement = PROPERTIES.get(id)!(step);
        if (judgement === 'broken') broken.add(id);
        if (judgement !== 'silent') tested.add(id);
      }
    }
    completes ||= before(f.EDIT) === problem.edits.length && isReached(problem, before);
    if (ranks !== undefined && helpers !== undefined) {
      noProgress ??= progressFlaw(problem, { ranks, helpers }, state, before, steps);
    }
  }
  if (reached < count) return wrongly(`${count - reached} of its states cannot be reached`);
  return { broken, tested, ...(noProgress === undefined ? {} : { noProgress }), completes };
}

/** Rows in ascending order, the last word of each being the most significant, with a binary search. */
interface Ascending {
  readonly count: number;
  /** The first row that is not greater than the previous one, or -1. */
  readonly disorder: number;
  /** The index of the row at this offset, or -1. */
  readonly find: (rows: Int32Array, at: number) => number;
}

function ascending(rows: Int32Array, words: number): Ascending {
  const count = rows.length / words;
  const compare = (others: Int32Array, at: number, number: number): number => {
    let word = words - 1;
    while (word > 0 && others[at + word] === rows[number * words + word]) word--;
    return (others[at + word] >>> 0) - (rows[number * words + word] >>> 0);
  };
  let disorder = -1;
  for (let number = count - 1; number > 0; number--) {
    if (compare(rows, (number - 1) * words, number) >= 0) disorder = number;
  }
  const find = (others: Int32Array, at: number): number => {
    let low = 0;
    let high = count - 1;
    while (low <= high) {
      const middle = (low + high) >>> 1;
      const order = compare(others, at, middle);
      if (order === 0) return middle;
      if (order < 0) high = middle - 1;
      else low = middle + 1;
    }
    return -1;
  };
  return { count, disorder, find };
}
