import { ORDINARY } from './problems';
import { learnedSuccessorsOf } from '../../src/cluster/learned';
import { type Model, modelOf } from '../../src/cluster/model';
import { EDIT_TEMPLATE } from '../../src/cluster/problem';
import { clear, successorLabels, successorRows, successors } from '../../src/cluster/row';
import { initialStates, successorsOf } from '../../src/cluster/step';

/**
 * Goal: calls about several models can come in any order.
 * Method: the steps of three models, first taken twice for each model, then in turn.
 */

const small = modelOf({ ...ORDINARY, slots: 2, replicas: 2, settled: false });
const large = modelOf({
  ...ORDINARY,
  faults: 2,
  templates: 2,
  edits: [{ kind: EDIT_TEMPLATE, argument: 1 }],
  staleCaches: true,
});
/** Its rows have the layout of `small`, but its steps are different. */
const parallel: Model = { ...small, problem: { ...small.problem, parallel: true } };

/** The successors that were written last, with their labels. */
const written = ({ layout: { words } }: Model): string[] =>
  Array.from(
    { length: successors() },
    (_, i) =>
      `${successorLabels()[i]}: ${successorRows()
        .subarray(i * words, (i + 1) * words)
        .join()}`,
  );

function startOf(model: Model): Int32Array {
  clear();
  initialStates(model);
  return successorRows().slice(0, model.layout.words);
}

function stepsOf(model: Model): string[] {
  const start = startOf(model);
  clear();
  successorsOf(model, start, 0);
  return written(model);
}

function learnedStepsOf(model: Model): string[] {
  learnedSuccessorsOf(model, startOf(model), 0);
  return written(model);
}

test.each([
  ['taken', stepsOf],
  ['learned', learnedStepsOf],
])('steps that are %s', (_, steps) => {
  const alone = [small, large, parallel].map((model) => [steps(model), steps(model)]);
  expect(new Set(alone.map(([first]) => first.join())).size).toBe(3);
  const first = [small, large, parallel].map(steps);
  const second = [small, large, parallel].map(steps);
  expect(first.map((each, at) => [each, second[at]])).toEqual(alone);
});

test('steps from a row that was made before another model was used', () => {
  const starts = [small, large, parallel].map(startOf);
  const found = [small, large, parallel].map((model, at) => {
    clear();
    successorsOf(model, starts[at], 0);
    return written(model);
  });
  expect(found).toEqual([small, large, parallel].map(stepsOf));
});

test('a problem that is refused does not affect the others', () => {
  const before = stepsOf(small);
  const placement = { ...ORDINARY.placement, places: Array<number>(100).fill(0) };
  const impossible = { ...small, problem: { ...small.problem, placement } };
  expect(() => stepsOf(impossible)).toThrow(RangeError);
  expect(stepsOf(small)).toEqual(before);
  expect(() => stepsOf(impossible)).toThrow(RangeError);
});
