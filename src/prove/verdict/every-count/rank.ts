import { CONTROLLER, FAULT_INTERRUPTED, USER, actorOf, isFair, objectOf } from '../../../cluster/label';
import { modelOf } from '../../../cluster/model';
import { EDIT_COMPLETE, type Problem } from '../../../cluster/problem';
import { clear, successorLabels, successorRows, successors } from '../../../cluster/row';
import { successorsOf } from '../../../cluster/step';
import { isSameRow, startsOf } from '../../search/walk';

/** The behaviour of one ordinal in a set of any size. */
export interface OneOrdinal {
  /** The number of states. */
  readonly states: number;
  readonly transitions: number;
  /** Bit a is set if actor a took a step. */
  readonly actors: number;
  /** The most steps once users and faults stop; absent where there is a cycle or too many states. */
  readonly rank?: number;
  /** The states in which no component but the controller can act. Users and faults still can. */
  readonly quiet: readonly Int32Array[];
}

/**
 * Whether a step counts towards the rank, as all fair steps do. Seen from one ordinal, a sync that another ordinal ends
 * early looks interrupted, and the update may complete at any time (cluster/guards.ts), so these two count as well.
 */
const isProgress = (label: number): boolean =>
  isFair(actorOf(label)) ||
  actorOf(label) === FAULT_INTERRUPTED ||
  (actorOf(label) === USER && objectOf(label) === EDIT_COMPLETE);

/**
 * The rank of one ordinal: the longest way of a window of one ordinal once users and faults stop. It exists if these
 * steps have no cycle.
 *
 * For each ordinal, a fair step of a set is a step of that ordinal's window, or no change; for at least one ordinal it
 * is a step. So each step of the set lowers the sum of the ranks, and the set takes no more steps than that sum. A
 * failed sync that changes nothing is not a step, so retries hide no cycle.
 */
export function oneOrdinal(problem: Problem, maxStates: number): OneOrdinal {
  const model = modelOf(problem);
  const { words } = model.layout;
  const rows: Int32Array[] = [];
  const numberOf = numbering(words, (row) => rows.push(row));
  startsOf(model).forEach((row) => numberOf(row, 0));
  const next: number[][] = [];
  const quiet: Int32Array[] = [];
  let transitions = 0;
  let actors = 0;
  for (let state = 0; state < rows.length && rows.length <= maxStates; state++) {
    const row = rows[state];
    const progress: number[] = [];
    let isQuiet = true;
    clear();
    successorsOf(model, row, 0);
    for (let i = 0; i < successors(); i++) {
      if (isSameRow(row, successorRows(), i * words)) continue;
      const label = successorLabels()[i];
      const actor = actorOf(label);
      const to = numberOf(successorRows(), i * words);
      transitions++;
      actors |= 1 << actor;
      if (isProgress(label)) progress.push(to);
      if (isFair(actor) && actor !== CONTROLLER) isQuiet = false;
    }
    next.push(progress);
    if (isQuiet) quiet.push(row);
  }
  const rank = rows.length > maxStates ? undefined : longestPath(next);
  return { states: rows.length, transitions, actors, quiet, ...(rank === undefined ? {} : { rank }) };
}

/** Numbers rows in the order in which they are first seen. */
function numbering(words: number, onNew: (row: Int32Array) => void): (rows: Int32Array, offset: number) => number {
  const numbers = new Map<number | string, number>();
  return (rows, offset) => {
    // The row of one ordinal is usually a single word, which needs no text.
    const key = words === 1 ? rows[offset] : rows.subarray(offset, offset + words).join();
    const known = numbers.get(key);
    if (known !== undefined) return known;
    onNew(rows.slice(offset, offset + words));
    numbers.set(key, numbers.size);
    return numbers.size - 1;
  };
}

const UNSEEN = -1;
const ON_THE_WAY = -2;

/**
 * The length of the longest path, or undefined where there is a cycle. Paths are short, because each ordinal has few
 * steps.
 */
function longestPath(next: readonly (readonly number[])[]): number | undefined {
  const height = next.map(() => UNSEEN);
  let cyclic = false;
  const measure = (state: number): number => {
    if (height[state] === ON_THE_WAY) cyclic = true;
    if (cyclic || height[state] !== UNSEEN) return height[state];
    height[state] = ON_THE_WAY;
    height[state] = next[state].reduce((most, to) => Math.max(most, measure(to) + 1), 0);
    return height[state];
  };
  const rank = next.reduce((most, _, state) => Math.max(most, measure(state)), 0);
  return cyclic ? undefined : rank;
}
