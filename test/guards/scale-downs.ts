/** The states that the model reaches while a guarded StatefulSet of four pods is updated and scaled down. */
import * as f from '../../src/cluster/fields';
import { orderGuardIn } from '../../src/cluster/order-guard';
import { EDIT_REPLICAS, EDIT_TEMPLATE, type Problem } from '../../src/cluster/problem';
import { stepSwitchesOf } from '../../src/cluster/profile';
import { get, read } from '../../src/cluster/row';
import { explore } from '../../src/prove/search/explore';
import { edit, ORDINARY } from '../cluster/problems';

export const SLOTS = 4;
export const ORDINALS = [0, 1, 2, 3];

export const scaleTo = (replicas: number): Partial<Problem> => ({ edits: [edit(EDIT_REPLICAS, replicas)] });
export const UPDATE: Partial<Problem> = { templates: 2, edits: [edit(EDIT_TEMPLATE, 1)] };

/** @param isOutdated whether the policy is that of 1.6.0 */
export function guardedProblem(minor: number, isOutdated: boolean, fields: Partial<Problem>): Problem {
  const size = { slots: SLOTS, replicas: SLOTS, peers: SLOTS, claims: 0, leftovers: false };
  const problem = { ...ORDINARY, ...stepSwitchesOf(`1.${minor}`), ...size, parallel: true, faults: 1, ...fields };
  return { ...problem, ...(isOutdated ? { orderGuard: true } : orderGuardIn(problem)) };
}

/** Calls `visit` while each state is the one that the model reads. In an end, only the user or a fault can act. */
export function forEachState(problem: Problem, visit: (isEnd: boolean) => void): void {
  const search = explore(problem, [], { maxStates: 1_000_000, keepEdges: true });
  expect(search.frontier).toBe(0);
  for (let state = 0; state < search.states; state++) {
    read(search, search.rows, state * search.layout.words);
    visit(search.edgeStart[state] === search.edgeStart[state + 1]);
  }
}

/** The wanted pods that the controller has to replace. A pod that terminates is not its to replace yet. */
export const unreplaced = (): number[] =>
  ORDINALS.filter(
    (i) =>
      i < get(f.REPLICAS) && (get(f.phase(i)) === f.ABSENT || (get(f.phase(i)) === f.FAILED && !get(f.deleting(i)))),
  );
