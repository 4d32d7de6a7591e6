import { bitsOfOrdinals, touchedBy } from './ordinals';
import { AUTOSCALER, NODE_RETURNED, USER, actorOf, isFault, isSync } from '../../../cluster/label';
import type { Model } from '../../../cluster/model';
import type { Run } from '../../search/run';
import { Step, isSameRow, stepWith } from '../../search/walk';

/** Actors that act without a cause: nothing else triggers their steps. */
const SPONTANEOUS = [USER, AUTOSCALER, NODE_RETURNED];

const isSpontaneous = (label: number): boolean => SPONTANEOUS.includes(actorOf(label));

/** A step moves forward over fewer others than this. */
const FARTHEST = 20;

/** The two steps in the other order, where the result is the same. */
function swapped(model: Model, before: Int32Array, one: Step, other: Step): readonly [Step, Step] | undefined {
  const first = stepWith(model, before, other.label);
  const second = first && stepWith(model, first, one.label);
  return second && isSameRow(second, other.row)
    ? [
        { label: other.label, row: first },
        { label: one.label, row: second },
      ]
    : undefined;
}

/** The steps with the one at `from` moved to `to`; undefined where it depends on a step in between. */
function broughtForward(
  model: Model,
  first: Int32Array,
  steps: readonly Step[],
  from: number,
  to: number,
): readonly Step[] | undefined {
  const changed = [...steps];
  for (let at = from; at > to; at--) {
    const pair = swapped(model, at === 1 ? first : changed[at - 2].row, changed[at - 1], changed[at]);
    if (pair === undefined) return undefined;
    [changed[at - 1], changed[at]] = pair;
  }
  return changed;
}

/** The priority of a step: numbers to compare in turn, the lowest first. */
function priorityOf(
  bits: readonly Int32Array[],
  before: Int32Array,
  { label, row }: Step,
  previous: readonly number[],
): number[] {
  const touched = touchedBy(bits, before, row);
  return [
    // Faults come as late as possible, and before them the actions of users; the cluster reacts first.
    isFault(actorOf(label)) ? 2 : Number(isSpontaneous(label)),
    // The controller follows whatever woke it.
    Number(!isSync(label)),
    // Steps of one pod stay together.
    Number(!touched.some((ordinal) => previous.includes(ordinal))),
    touched[0] ?? bits.length,
  ];
}

/** Whether the first is lower; false for equal ones. */
function isBefore(a: readonly number[], b: readonly number[]): boolean {
  const at = a.findIndex((value, k) => value !== b[k]);
  return at >= 0 && a[at] < b[at];
}

/**
 * The same run in its most readable order: independent steps change places. Two steps are independent where both orders
 * are possible and lead to the same row.
 *
 * @param fixed the number of steps at the end that keep their places
 */
export function inOrder(model: Model, { first, steps }: Run, fixed: number): Run {
  const bits = bitsOfOrdinals(model);
  let ordered: readonly Step[] = steps;
  let previous: readonly number[] = [];
  for (let at = 0; at < steps.length - fixed; at++) {
    const before = at === 0 ? first : ordered[at - 1].row;
    let best = ordered;
    let priority = priorityOf(bits, before, ordered[at], previous);
    for (let from = at + 1; from < Math.min(steps.length - fixed, at + FARTHEST); from++) {
      const other = broughtForward(model, first, ordered, from, at);
      if (other === undefined) continue;
      const otherPriority = priorityOf(bits, before, other[at], previous);
      if (isBefore(otherPriority, priority)) [best, priority] = [other, otherPriority];
    }
    ordered = best;
    previous = touchedBy(bits, before, ordered[at].row);
  }
  return { first, steps: ordered };
}
