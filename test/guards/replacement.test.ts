/** Goal: on no version of Kubernetes does the order guard keep the controller from replacing a pod. */
import { forEachState, guardedProblem, scaleTo, unreplaced, UPDATE } from './scale-downs';
import { EDIT_LOSE_ANY_NODE, EDIT_REPLICAS, type Problem } from '../../src/cluster/problem';
import { edit } from '../cluster/problems';

const OPERATIONS: readonly Partial<Problem>[] = [
  { ...scaleTo(3), faults: 2 },
  { ...scaleTo(2), faults: 2 },
  { ...scaleTo(1), minReady: true },
  UPDATE,
  { ...UPDATE, edits: [...UPDATE.edits!, edit(EDIT_REPLICAS, 2)] },
  // A pod of a lost node terminates for ever.
  {
    nodes: true,
    nodeFaults: true,
    edits: [edit(EDIT_LOSE_ANY_NODE), edit(EDIT_REPLICAS, 2)],
    placement: {
      ...guardedProblem(34, false, {}).placement,
      zones: [0, 0],
      eligible: 3,
      room: [4, 4],
      places: [3],
    },
  },
];

/** The number of ends, and of those ends in which a wanted pod is missing or has failed. */
function endsOf(problem: Problem): { all: number; short: number } {
  const ends = { all: 0, short: 0 };
  forEachState(problem, (isEnd) => {
    if (isEnd) ends.all++;
    if (isEnd && unreplaced().length > 0) ends.short++;
  });
  return ends;
}

test.each([30, 31, 32, 33, 34, 35, 36, 37, 38])('on 1.%d, each run ends with each pod replaced', (minor) => {
  for (const operation of OPERATIONS) {
    const { all, short } = endsOf(guardedProblem(minor, false, operation));
    expect(all).toBeGreaterThan(0);
    expect({ operation, short }).toEqual({ operation, short: 0 });
  }
});

test('the same search finds the fault of the policy of 1.6.0, which only 1.38 has', () => {
  expect(endsOf(guardedProblem(37, true, scaleTo(3))).short).toBe(0);
  expect(endsOf(guardedProblem(38, true, scaleTo(3))).short).toBeGreaterThan(0);
});
