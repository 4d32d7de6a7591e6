import { EDITS } from './program';
import { drawSteps, shorten, Step } from './steps';

test.each([1, 2, 99])('the life of the seed %i has each pair of the seven kinds, and is the same each time', (seed) => {
  const steps = drawSteps(seed, EDITS);
  const pairs = steps.slice(1).map(({ kind }, index) => `${steps[index].kind}, ${kind}`);
  expect(new Set(pairs).size).toBe(49);
  expect(drawSteps(seed, EDITS)).toEqual(steps);
  expect(drawSteps(seed + 1, EDITS)).not.toEqual(steps);
});

test('a failing life is shortened to the steps that matter', async () => {
  const steps = drawSteps(1, EDITS);
  const needed = [steps[7], steps[30], steps[49]];
  const fails = async (tried: readonly Step[]) => needed.every((step) => tried.includes(step));
  expect(await shorten(steps, fails)).toEqual(needed);
});
