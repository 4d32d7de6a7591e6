import { subjectIn, web } from './manifests';
import { read, select, clear, successorLabels, successors } from '../../src/cluster/row';
import { successorsOf } from '../../src/cluster/step';
import { GUARANTEES, monitorsFor } from '../../src/prove/question/guarantees';
import { SCENARIOS, problemOf } from '../../src/prove/question/scenarios';
import { type Search, explore } from '../../src/prove/search/explore';
import { SILENT, VIOLATED } from '../../src/prove/search/monitor';
import { sampled } from '../breadth';

/**
 * Goal: the explorer asks the monitors once for each learned step, and finds the same as if it asked them for every step of every state.
 */

const MONITORS = monitorsFor(GUARANTEES.map(({ id }) => id));

/** Whether each monitor is exercised, and the first state with a violation. */
function seenInEveryState(search: Search): string[] {
  const {
    rows,
    states,
    layout: { words },
  } = search;
  const exercised = new Set<string>();
  const violations = new Map<string, number>();
  for (let state = 0; state < states; state++) {
    clear();
    successorsOf(search, rows, state * words);
    read(search, rows, state * words);
    for (let i = 0; i < successors(); i++) {
      select(i);
      for (const { guarantee, step } of MONITORS) {
        const result = step(successorLabels()[i]);
        if (result !== SILENT) exercised.add(guarantee);
        if (result === VIOLATED && !violations.has(guarantee)) violations.set(guarantee, state);
      }
    }
  }
  return MONITORS.map(({ guarantee }) => `${guarantee} ${exercised.has(guarantee)} ${violations.get(guarantee) ?? -1}`);
}

const KINDS = [
  'persistentVolumeClaimRetentionPolicy: {whenScaled: Delete, whenDeleted: Delete}',
  'podManagementPolicy: Parallel',
  'updateStrategy: {type: OnDelete}',
  'minReadySeconds: 10',
];

test.each(sampled(1, KINDS))('%s', (spec) => {
  const subject = subjectIn(web(spec));
  const found = SCENARIOS.filter(({ excludes }) => excludes?.(subject) === undefined).flatMap((scenario) => {
    const search = explore(problemOf(subject, scenario, 1), MONITORS, { maxStates: 100_000, keepEdges: false });
    expect(search.frontier).toBe(0);
    const learned = MONITORS.map(({ guarantee }, m) => `${guarantee} ${search.exercised[m]} ${search.violations[m]}`);
    expect([scenario.name, ...learned]).toEqual([scenario.name, ...seenInEveryState(search)]);
    return learned;
  });
  expect(found.filter((line) => line.includes('true')).length).toBeGreaterThan(20);
  expect(found.filter((line) => /true \d/.test(line)).length).toBeGreaterThan(3);
});
