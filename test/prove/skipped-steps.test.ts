import { createHash } from 'crypto';
import { subjectIn, web } from './manifests';
import { bootstrap } from '../../benchmarks/problems';
import { EDIT_TEMPLATE, type Problem, READY_MAJORITY } from '../../src/cluster/problem';
import { GUARANTEES, monitorsFor } from '../../src/prove/question/guarantees';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import { windowProblem } from '../../src/prove/question/window';
import { explore } from '../../src/prove/search/explore';
import { sampled } from '../breadth';
import { ORDINARY } from '../cluster/problems';

/**
 * Goal: a search that skips steps to known states (kernel/assembly/steps.ts) finds the same states in the same order, counts the same steps and shows them
 * to the monitors. Method: a search that keeps edges skips nothing.
 */

const MONITORS = monitorsFor(GUARANTEES.map(({ id }) => id));

function search(problem: Problem, keepEdges: boolean, maxStates: number) {
  const { rows, states, transitions, levels, frontier, actors, exercised, violations } = explore(problem, MONITORS, {
    maxStates,
    keepEdges,
  });
  return {
    rows: createHash('sha256').update(rows).digest('hex'),
    states,
    transitions,
    levels,
    frontier,
    actors,
    exercised,
    violations,
  };
}

function compare(problem: Problem, maxStates = 400_000): void {
  expect(search(problem, false, maxStates)).toEqual(search(problem, true, maxStates));
}

const KINDS = [
  '',
  'podManagementPolicy: Parallel',
  'persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}',
  'minReadySeconds: 10',
];

test.each(sampled(2, KINDS))('in every scenario: %s', (spec) => {
  const subject = subjectIn(web(spec));
  for (const scenario of SCENARIOS)
    if (scenario.excludes?.(subject) === undefined) compare(problemOf(subject, scenario, 1));
});

const roll = { templates: 2, edits: [{ kind: EDIT_TEMPLATE, argument: 1 }] };

test.each<[string, Problem]>([
  ['the window of every replica count', windowProblem(subjectIn(web('')))],
  ['stale caches and several faults', bootstrap(4, 2)],
  ['more groups of steps than can sleep', { ...bootstrap(17, 1), staleCaches: false }],
  ['readiness of a majority', { ...ORDINARY, ...roll, readiness: READY_MAJORITY, faults: 2 }],
  ['any number of faults', { ...ORDINARY, ...roll, faults: -1 }],
  ['a work queue', { ...ORDINARY, ...roll, workQueue: true, faults: 2 }],
])('%s', (_, problem) => compare(problem));

test('a search that ends early leaves nothing behind for the next one', () => {
  compare(bootstrap(5, 3), 20_000);
  compare(bootstrap(4, 2));
});
