import * as f from '../../src/cluster/fields';
import { type Model, modelOf } from '../../src/cluster/model';
import type { Problem } from '../../src/cluster/problem';
import { fieldOf, put } from '../../src/cluster/row';
import { rowAfter, startsOf } from '../../src/prove/search/walk';

export type Values = readonly (readonly [field: number, value: number])[];

/** Three running pods, each on a node of its own, with this number of claims. */
export const runningOn = (claims: number): Values =>
  [0, 1, 2].flatMap((i): Values => [
    [f.phase(i), f.RUNNING],
    [f.ready(i), 1],
    [f.node(i), i + 1],
    ...Array.from({ length: claims }, (_, k) => [f.claim(i * claims + k), f.CLAIM_BOUND] as const),
  ]);

/** The first state of a problem with other values in some fields; the last value of a field counts. */
export function stateWith(problem: Problem, values: Values): { readonly model: Model; readonly row: Int32Array } {
  const model = modelOf(problem);
  const row = rowAfter(model, startsOf(model)[0], () => values.forEach(([field, value]) => put(field, value)));
  const constant = [...new Map(values)].find(([field, value]) => fieldOf(model.layout, row, 0, field) !== value);
  if (constant !== undefined) throw new Error(`field ${constant[0]} cannot be ${constant[1]} in this problem`);
  return { model, row };
}
