import { ORDINARY } from './problems';
import { learnedSuccessorsOf } from '../../src/cluster/learned';
import { type Model, modelOf } from '../../src/cluster/model';
import { EDIT_TEMPLATE } from '../../src/cluster/problem';
import { clear, successorLabels, successorRows, successors } from '../../src/cluster/row';
import { initialStates, successorsOf } from '../../src/cluster/step';

/**
 * Goal: an exception during a step does not change the results of later calls, although the step functions keep module
 * state, such as the errors that the API server returns during one sync.
 * Method: each sync of a state throws once. Then the steps of the same state are taken again and compared.
 */

let mockBeforeSync = (): void => undefined;
jest.mock('../../src/cluster/statefulset', () => {
  const controller = jest.requireActual('../../src/cluster/statefulset');
  const sync = (...circumstances: unknown[]): boolean => {
    mockBeforeSync();
    return controller.sync(...circumstances);
  };
  return { ...controller, sync };
});

/** With faults, stale caches and a rollout, a state has syncs with planned errors and with a limit of writes. */
const model = modelOf({
  ...ORDINARY,
  slots: 2,
  replicas: 2,
  settled: false,
  faults: 1,
  staleCaches: true,
  staleClaims: true,
  templates: 2,
  edits: [{ kind: EDIT_TEMPLATE, argument: 1 }],
});

const written = ({ layout: { words } }: Model): string[] =>
  Array.from(
    { length: successors() },
    (_, i) =>
      `${successorLabels()[i]}: ${successorRows()
        .subarray(i * words, (i + 1) * words)
        .join()}`,
  );

function taken(row: Int32Array): string[] {
  clear();
  successorsOf(model, row, 0);
  return written(model);
}

function learned(row: Int32Array): string[] {
  learnedSuccessorsOf(model, row, 0);
  return written(model);
}

/** States of one run: each is the first new successor of the one before. */
function someStates(): Int32Array[] {
  const { words } = model.layout;
  clear();
  initialStates(model);
  const found = [successorRows().slice(0, words)];
  for (let n = 0; n < 12; n++) {
    taken(found[n]);
    const next = Array.from({ length: successors() }, (_, i) => successorRows().slice(i * words, (i + 1) * words));
    found.push(next.find((row) => !found.some((each) => each.join() === row.join())) ?? found[n]);
  }
  return found;
}

/** Throws in sync number `at`. Returns false if the steps have fewer syncs. */
function interrupt(steps: () => unknown, at: number): boolean {
  let syncs = 0;
  mockBeforeSync = () => {
    if (++syncs === at) throw new Error('interrupted');
  };
  try {
    steps();
    return false;
  } catch (error) {
    expect(error).toEqual(new Error('interrupted'));
    return true;
  } finally {
    mockBeforeSync = () => undefined;
  }
}

test.each([
  ['taken', taken],
  ['learned', learned],
])('steps that are %s', (_, steps) => {
  const states = someStates();
  const expected = states.map(taken);
  let interruptions = 0;
  states.forEach((row, n) => {
    for (let at = 1; ; at++) {
      // Taking a step of another problem discards the learned steps.
      learnedSuccessorsOf(modelOf(ORDINARY), new Int32Array(8), 0);
      if (!interrupt(() => steps(row), at)) break;
      interruptions++;
      expect(steps(row)).toEqual(expected[n]);
    }
  });
  expect(interruptions).toBeGreaterThan(states.length);
});
