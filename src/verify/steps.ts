import type { Step } from './certificate';
import type { Layout } from '../cluster/layout';
import type { Model } from '../cluster/model';
import { clear, fieldOf, successorLabels, successorRows, successors } from '../cluster/row';
import { initialStates, successorsOf } from '../cluster/step';

/** The checker's access to the step functions, and to the fields of the states that they return. */

/** Reads the fields of one row. */
export type Values = (field: number) => number;

export const valuesAt =
  (layout: Layout, rows: Int32Array, at: number): Values =>
  (field) =>
    fieldOf(layout, rows, at, field);

export const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i);

/** The successors that the step functions have written. */
const written = ({ layout: { words } }: Model): Step[] =>
  Array.from({ length: successors() }, (_, i) => ({
    label: successorLabels()[i],
    row: successorRows().slice(i * words, (i + 1) * words),
  }));

/** The initial rows of a problem, or undefined if there are too many to list. */
export function startsOf(model: Model): Int32Array[] | undefined {
  clear();
  return initialStates(model) ? written(model).map(({ row }) => row) : undefined;
}

/** All steps from the row at this offset. */
export function stepsFrom(model: Model, rows: Int32Array, at = 0): Step[] {
  clear();
  successorsOf(model, rows, at);
  return written(model);
}
