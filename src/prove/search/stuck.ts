import { type Cause, causeIn } from './causes';
import { isBrokenRow, isConvergedRow } from './converged';
import { isSameRow, stepsFrom } from './walk';
import { actorOf, isFair, takerOf } from '../../cluster/label';
import type { Model } from '../../cluster/model';
import { problem } from '../../cluster/module-state';
import { clear, read, successorLabels, successorRows, successors } from '../../cluster/row';
import { stepsOfGroup } from '../../cluster/step';

export interface FairStep {
  readonly from: number;
  readonly to: number;
  readonly label: number;
}

/** Everything reachable from one row by fair steps. State 0 is that row. */
export interface FairGraph {
  readonly rows: readonly Int32Array[];
  /** The steps out of each state. */
  readonly steps: readonly (readonly FairStep[])[];
}

/** @returns undefined where there are more states than the limit */
export function fairGraphFrom(model: Model, row: Int32Array, limit = Infinity): FairGraph | undefined {
  const rows = [row];
  const steps: FairStep[][] = [];
  const known = new Map([[row.join(), 0]]);
  for (let from = 0; from < rows.length; from++) {
    if (rows.length > limit) return undefined;
    steps.push(
      stepsFrom(model, rows[from])
        .filter(({ label }) => isFair(actorOf(label)))
        .map((step) => {
          const key = step.row.join();
          const to = known.get(key) ?? rows.push(step.row) - 1;
          known.set(key, to);
          return { from, to, label: step.label };
        }),
    );
  }
  return { rows, steps };
}

/** The states from which the first one can be reached again: a run that never leaves can go through them forever. */
export function returningStates({ rows, steps }: FairGraph): Set<number> {
  const before: number[][] = rows.map(() => []);
  for (const { from, to } of steps.flat()) before[to].push(from);
  const back = new Set([0]);
  for (const state of back) for (const from of before[state]) back.add(from);
  return back;
}

/** Whether no fair step changes the row. The controller's steps come first, and usually there is one. */
export function isAtRest(model: Model, row: Int32Array): boolean {
  const { words } = model.layout;
  const labels = successorLabels();
  const rows = successorRows();
  clear();
  read(model, row, 0);
  for (let group = 0, i = 0; group < problem.groups; group++) {
    stepsOfGroup(group);
    for (; i < successors(); i++) {
      if (isFair(actorOf(labels[i])) && !isSameRow(row, rows, i * words)) return false;
    }
  }
  return true;
}

/** Whether the row does not meet a spec that can be met, for this cause. */
export const missesSpec = (model: Model, row: Int32Array, cause: Cause): boolean =>
  !isConvergedRow(model, row, 0) && !isBrokenRow(model, row, 0) && causeIn(model, row, 0) === cause;

/**
 * Whether a run that ends in this row can stay there: the check of liveness.ts for one state,
 * without the exploration that found it.
 *
 * @param limit the most states to examine
 * @returns undefined where they are not enough
 */
export function canStay(model: Model, row: Int32Array, limit: number): boolean | undefined {
  if (isAtRest(model, row)) return true;
  const graph = fairGraphFrom(model, row, limit);
  if (graph === undefined) return undefined;
  const component = returningStates(graph);
  // A single state is left: the step out of it stays enabled, so it is taken.
  if (component.size === 1) return false;
  const members = [...component].map((state) => graph.steps[state]);
  const takers = new Set(members.flat().map(({ label }) => takerOf(label)));
  const isKeptWaiting = (taker: number): boolean =>
    members.every((steps) => steps.some(({ label }) => takerOf(label) === taker)) &&
    !members.flat().some(({ label, to }) => takerOf(label) === taker && component.has(to));
  return ![...takers].some(isKeptWaiting);
}
