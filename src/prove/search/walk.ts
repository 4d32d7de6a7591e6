import { Monitor, VIOLATED } from './monitor';
import type { Run } from './run';
import type { Model } from '../../cluster/model';
import { begin, clear, end, read, select, successorLabels, successorRows, successors } from '../../cluster/row';
import { initialStates, successorsOf } from '../../cluster/step';

/** One step: its label, and the row it leads to. Rows are copies. */
export type Step = Run['steps'][number];

const copyOf = ({ layout: { words } }: Model, index: number): Int32Array =>
  successorRows().slice(index * words, (index + 1) * words);

/** Whether a row equals the one at this offset. */
export const isSameRow = (row: Int32Array, rows: Int32Array, offset = 0): boolean =>
  row.every((word, k) => word === rows[offset + k]);

/** The initial rows of a problem, in the order of the step functions. */
export function startsOf(model: Model): Int32Array[] {
  clear();
  initialStates(model);
  return Array.from({ length: successors() }, (_, index) => copyOf(model, index));
}

/** The row after a write that is not a step of the model. */
export function rowAfter(model: Model, row: Int32Array, write: () => void): Int32Array {
  clear();
  read(model, row, 0);
  begin();
  write();
  end(0);
  return copyOf(model, 0);
}

/** All steps from a row, and whether each violates the monitor. */
export function stepsFrom(model: Model, row: Int32Array, monitor?: Monitor): (Step & { readonly violates: boolean })[] {
  clear();
  successorsOf(model, row, 0);
  return Array.from({ length: successors() }, (_, index) => {
    const label = successorLabels()[index];
    select(index);
    return { label, row: copyOf(model, index), violates: monitor !== undefined && monitor.step(label) === VIOLATED };
  });
}

/** The successor with this label, or -1. A row has at most one step with a label (test/prove/minimise.test.ts). */
function successorWith(model: Model, row: Int32Array, label: number): number {
  clear();
  successorsOf(model, row, 0);
  const labels = successorLabels();
  for (let index = 0; index < successors(); index++) if (labels[index] === label) return index;
  return -1;
}

/** The row after the step with this label, or undefined where the step is not possible. */
export function stepWith(model: Model, row: Int32Array, label: number): Int32Array | undefined {
  const index = successorWith(model, row, label);
  return index < 0 ? undefined : copyOf(model, index);
}

/** The same, and whether the step violates the monitor. */
export function watchedStepWith(
  model: Model,
  row: Int32Array,
  label: number,
  monitor?: Monitor,
): { readonly row: Int32Array; readonly violates: boolean } | undefined {
  const index = successorWith(model, row, label);
  if (index < 0) return undefined;
  select(index);
  return { row: copyOf(model, index), violates: monitor !== undefined && monitor.step(label) === VIOLATED };
}
