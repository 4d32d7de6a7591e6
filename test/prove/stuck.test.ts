import { subjectIn, web } from './manifests';
import { stuckStates } from './stuck-states';
import { programWith } from '../../conformance/mutants/program';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import { explore } from '../../src/prove/search/explore';
import { canStay } from '../../src/prove/search/stuck';
import { sampled } from '../breadth';

/** Goal: examining the last state of a run gives the same verdict as the liveness check on the whole graph. Method: every state of some problems. */
test.each([
  ['OrderedReady', '', 'bad-roll-then-fix', 1],
  ['whenScaled: Delete', 'persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}', 'rescale-during-termination', 0],
  [
    'Parallel without a rollingUpdate block',
    'podManagementPolicy: Parallel\n  updateStrategy: {type: RollingUpdate}',
    'roll-image',
    1,
  ],
  ['Parallel, which recovers', 'podManagementPolicy: Parallel', 'bad-roll-then-fix', 0],
])('both ways find the same stuck states: %s', (_, spec, name, faults) => {
  const { graph, states } = stuckStates(spec, name, faults);
  expect(states).toEqual(graph);
});

test('both ways find the same stuck states if a cycle can go on for ever, as with a flapping probe', () => {
  const flapping: typeof import('./stuck-states') = programWith('test/prove/stuck-states.ts', {
    rule: 'readiness flaps for ever',
    file: 'src/cluster/kubelet.ts',
    right: 'problem.readiness === READY_MAJORITY && get(f.ready(i)) === 1 && !canBeReady(i, true)',
    wrong: 'get(f.ready(i)) === 1',
  });
  // Under Parallel, one pod flaps before the other has started. Fairness requires that the other starts in the end.
  for (const spec of sampled(1, ['podManagementPolicy: Parallel', ''])) {
    const { graph, states } = flapping.stuckStates(spec, 'bootstrap', 0);
    expect(graph).not.toEqual([]);
    expect(states).toEqual(graph);
  }
});

test('canStay returns undefined if its limit is too small', () => {
  const problem = problemOf(
    subjectIn(web()),
    SCENARIOS.find(({ name }) => name === 'bootstrap')!,
    0,
  );
  const search = explore(problem, [], { maxStates: 100, keepEdges: false });
  const first = search.rows.slice(0, search.layout.words);
  expect(canStay(search, first, 3)).toBeUndefined();
  expect(canStay(search, first, 10_000)).toBe(false);
});
