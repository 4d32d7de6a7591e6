import { Search } from './explore';
import { Monitor, VIOLATED } from './monitor';
import { learnedSuccessorsOf } from '../../cluster/learned';
import type { Model } from '../../cluster/model';
import { mergesBudgets } from '../../cluster/reductions';
import { clear, select, successorLabels, successorRows, successors } from '../../cluster/row';
import { successorsOf } from '../../cluster/step';

/** A run: its first state, and each step's label with the row it leads to. Rows are copies. */
export interface Run {
  readonly first: Int32Array;
  readonly steps: readonly { readonly label: number; readonly row: Int32Array }[];
}

const rowOf = (search: Search, state: number): Int32Array =>
  search.rows.slice(state * search.layout.words, (state + 1) * search.layout.words);

/** Whether two rows are equal, word by word. */
function isAt(rows: Int32Array, at: number, output: Int32Array, from: number, words: number): boolean {
  for (let k = 0; k < words; k++) if (rows[at + k] !== output[from + k]) return false;
  return true;
}

/** The first step from a row that satisfies a predicate. */
function stepFrom(
  model: Model,
  row: Int32Array,
  wanted: (index: number) => boolean,
): { label: number; row: Int32Array } {
  const { words } = model.layout;
  clear();
  successorsOf(model, row, 0);
  for (let i = 0; i < successors(); i++) {
    if (wanted(i)) return { label: successorLabels()[i], row: successorRows().slice(i * words, (i + 1) * words) };
  }
  throw new Error('a step of the explored graph cannot be taken again: the model is not deterministic');
}

/**
 * The shortest run to a state. The search keeps no parents: the predecessor of a state is the first one in the level
 * before with a step to it. Taking the steps again also ensures that the model really has the run.
 */
export function runTo(search: Search, state: number): Run {
  if (mergesBudgets(search.problem)) {
    throw new Error('a search that merges budgets of faults knows no distances, so no shortest run');
  }
  const { words } = search.layout;
  const states = [state];
  for (let level = levelOf(search, state); level > 0; level--) states.unshift(firstBefore(search, level, states[0]));
  const steps = states.slice(1).map((s, i) => {
    const to = rowOf(search, s);
    return stepFrom(search, rowOf(search, states[i]), (index) => isAt(successorRows(), index * words, to, 0, words));
  });
  return { first: rowOf(search, states[0]), steps };
}

/** The distance of a state from the start. */
function levelOf({ levels }: Search, state: number): number {
  let level = levels.length - 1;
  while (levels[level] > state) level--;
  return level;
}

/** The first state of the level before with a step to this one. */
function firstBefore(search: Search, level: number, state: number): number {
  const {
    levels,
    rows,
    layout: { words },
  } = search;
  for (let s = levels[level - 1]; s < levels[level]; s++) {
    learnedSuccessorsOf(search, rows, s * words);
    for (let i = 0; i < successors(); i++) if (isAt(successorRows(), i * words, rows, state * words, words)) return s;
  }
  throw new Error('no step leads to a state that was found: the model is not deterministic');
}

/** The shortest run to a state, followed by a step that violates the monitor. */
export function runToViolation(search: Search, state: number, monitor: Monitor): Run {
  const run = runTo(search, state);
  const last = stepFrom(search, rowOf(search, state), (index) => {
    select(index);
    return monitor.step(successorLabels()[index]) === VIOLATED;
  });
  return { first: run.first, steps: [...run.steps, last] };
}
