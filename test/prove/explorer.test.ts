import { problemIn, subject } from './shapes';
import { NoAddressSpace } from '../../src/cluster/webassembly';
import { type Stop, exploreShape } from '../../src/prove/question/explorer';
import { shapeOf } from '../../src/prove/question/shape';
import { windowProblem } from '../../src/prove/question/window';
import type { Stopped } from '../../src/prove/report';

/** Goal: an exploration reports why it ended. It is `whole` only if a repetition would end the same way; other outcomes must not be cached. */
const PROBLEM = problemIn(subject(), 'roll-image');
const LARGE = windowProblem(subject());
const SHAPE = shapeOf(PROBLEM, ['order/update'], 10_000);
const WHOLE = exploreShape(SHAPE, () => undefined);

/** Returns the answers in turn, then always the last one. */
const answering = (...answers: (Stopped | undefined)[]): Stop => {
  let asked = 0;
  return () => answers[Math.min(asked++, answers.length - 1)];
};

test('an exploration that ends, or reaches maxStates, is whole', () => {
  expect(WHOLE).toMatchObject({ whole: true, outcome: { exploration: { frontier: 0 } } });
  expect(WHOLE.outcome.exploration).not.toHaveProperty('stopped');
  const cut = exploreShape(shapeOf(LARGE, ['order/update'], 5_000), () => undefined);
  expect(cut.whole).toBe(true);
  expect(cut.outcome.exploration.frontier).toBeGreaterThan(0);
});

test.each<Stopped>(['interrupted', 'out of time'])(
  'an exploration that is %s before it begins has no states',
  (why) => {
    expect(exploreShape(SHAPE, () => why)).toMatchObject({
      whole: false,
      outcome: { exploration: { states: 0, frontier: 1, stopped: why }, completes: false },
    });
  },
);

test('an exploration starts if memory that was full becomes free', () => {
  expect(exploreShape(SHAPE, answering('out of memory', undefined))).toEqual(WHOLE);
});

test('an exploration that is stopped keeps the states that it has found, and reports the reason', () => {
  const {
    whole,
    outcome: { exploration },
  } = exploreShape(SHAPE, answering(undefined, undefined, 'out of time'));
  expect([whole, exploration.stopped]).toEqual([false, 'out of time']);
  expect(exploration.states).toBeGreaterThan(0);
  expect(exploration.frontier).toBeGreaterThan(0);
});

test.each([
  ['an array that cannot be allocated', new RangeError('Array buffer allocation failed')],
  ['an array that is too long', new RangeError('Invalid array length')],
  ['an exhausted address space', new NoAddressSpace()],
])('%s is reported as "out of memory"', (_, error) => {
  expect(exploreShape(SHAPE, throwing(error))).toMatchObject({
    whole: false,
    outcome: { exploration: { states: 0, stopped: 'out of memory' } },
  });
});

test.each([new RangeError('toString() radix must be between 2 and 36'), new TypeError('allocation failed')])(
  'any other error is thrown: %s',
  (error) => {
    expect(() => exploreShape(SHAPE, throwing(error))).toThrow(error);
  },
);

/** Fails after the exploration has begun. */
function throwing(error: Error): Stop {
  let hasBegun = false;
  return () => {
    if (hasBegun) throw error;
    hasBegun = true;
    return undefined;
  };
}

test('the listener gets the number of states from time to time', () => {
  const counts: number[] = [];
  exploreShape(
    shapeOf(LARGE, [], 60_000, false),
    () => undefined,
    (states) => counts.push(states),
  );
  expect(counts.every((states) => states > 50_000)).toBe(true);
  expect(counts).toHaveLength(1);
});
