import { State, allOfThree, counterexamples, problemOf, randomStates } from './window-projection';
import { GUARDS, Guard } from '../../src/cluster/guards';
import { Problem, READY_MAJORITY, READY_PREDECESSOR, ReadinessModel } from '../../src/cluster/problem';
import { stepSwitchesOf } from '../../src/cluster/profile';

/**
 * Goal: the lemma of window-projection.ts holds, on which proofs for every replica count rest, and each guard has the
 * class that it declares (guards.ts). The status may report a complete update at any time, so a sync that also
 * completes the update may correspond to two steps of the smaller set.
 * Method: the real step functions, from states of three ordinals (also unreachable ones) and from random states of up
 * to eight.
 */

// `PROJECTION=all npm run suite -- thorough projection` checks all 216,000 states (314,000 with minReadySeconds) and
// more random ones. By default a sample is checked, which is enough to refute each wrong guard below. The intervals are
// primes, so that every part of a state varies.
const ALL = process.env.PROJECTION === 'all';
const EVERY = ALL ? 1 : 151;
const EVERY_OF_WRONG = 53;
const RANDOM = ALL ? 20_000 : 600;

// All states take a minute or two for each kind of set.
jest.setTimeout(ALL ? 1_200_000 : 60_000);

/** Whether all states can be listed. With claims, stale caches, leftovers or nodes there are too many. */
const isPlain = ({ claims, staleCaches, leftovers, nodes }: Problem): boolean =>
  claims === 0 && !staleCaches && !leftovers && !nodes;
const statesOf = (problem: Problem, every = EVERY): Iterable<State> =>
  isPlain(problem) ? allOfThree(every, problem) : randomStates(RANDOM, 3, problem);

const DELETES = { claims: 1, whenScaledDelete: true, whenDeletedDelete: true };
const STALE = { staleCaches: true };

describe('a step with some ordinals dropped is a step of the smaller set, or no change', () => {
  test.each<[string, number, Partial<Problem>]>([
    ['OrderedReady', 2, {}],
    ['Parallel', 2, { parallel: true }],
    ['OnDelete', 2, { onDelete: true }],
    [
      'terminationGracePeriodSeconds 0, and processes that outlive their pods',
      2,
      { noGracePeriod: true, leftovers: true },
    ],
    ['minReadySeconds', 2, { minReady: true }],
    ['minReadySeconds up to 1.33', 2, { minReady: true, healthIsAvailability: false }],
    ['minReadySeconds under Parallel', 2, { minReady: true, parallel: true }],
    ['all of them', 2, { minReady: true, parallel: true, onDelete: true, noGracePeriod: true }],
    ['maxUnavailable', 2, { maxUnavailable: 2 }],
    ['maxUnavailable and claims under Parallel', 1, { maxUnavailable: 1, parallel: true, claims: 1 }],
    [
      'maxUnavailable and minReadySeconds under Parallel from 1.37',
      2,
      { maxUnavailable: 1, minReady: true, parallel: true, replacesUnavailableFirst: true },
    ],
    ['Parallel from 1.38', 2, { maxUnavailable: 1, parallel: true, ...stepSwitchesOf('1.38') }],
    [
      'claims that go under Parallel from 1.38',
      1,
      { ...DELETES, maxUnavailable: 2, parallel: true, ...stepSwitchesOf('1.38') },
    ],
    ['Recreate under Parallel from 1.38', 2, { recreates: true, parallel: true, ...stepSwitchesOf('1.38') }],
    ['Recreate', 2, { recreates: true, completesEveryUpdate: true }],
    ['claims', 2, { claims: 1 }],
    ['claims under Parallel', 2, { claims: 1, parallel: true }],
    ['claims that go', 2, DELETES],
    [
      'claims that go, to one ordinal under Parallel',
      1,
      { ...DELETES, parallel: true, leftovers: true, noGracePeriod: true, minReady: true },
    ],
    ['stale caches', 2, STALE],
    [
      'stale caches of a controller that waits for its own writes',
      2,
      { ...STALE, waitsForOwnWrites: true, deleteOfMissingPodIsDone: true },
    ],
    ['stale caches and claims that go', 2, { ...DELETES, ...STALE }],
    ['stale caches, to one ordinal under Parallel', 1, { ...STALE, parallel: true }],
  ])('from three ordinals, %s', (_, size, change) => {
    expect(counterexamples(statesOf(problemOf(3, change)), problemOf(3, change), problemOf(size, change), 3)).toEqual(
      [],
    );
  });

  test.each([4, 5, 6, 7, 8])('from %i ordinals at random to two, and to one', (slots) => {
    for (const change of [
      {},
      { parallel: true, minReady: true },
      { ...DELETES },
      { ...STALE, waitsForOwnWrites: true },
    ]) {
      const large = problemOf(slots, change);
      expect(counterexamples(randomStates(40, slots, large), large, problemOf(2, change), 3)).toEqual([]);
    }
    const parallel = { ...DELETES, ...STALE, parallel: true };
    expect(
      counterexamples(
        randomStates(40, slots, problemOf(slots, parallel)),
        problemOf(slots, parallel),
        problemOf(1, parallel),
        3,
      ),
    ).toEqual([]);
  });
});

/** Objections to the declaration of a guard: a step that refutes it, or no step that requires the class `other`. */
function objectionsTo({ class: declared, shownBy, fires, dropped }: Guard): string[] {
  const [large, small] = [problemOf(3, shownBy), problemOf(2, shownBy)];
  if (!fires(large)) return ['it makes no difference in the problem of shownBy'];
  if (declared !== 'other') return counterexamples(statesOf(large, EVERY_OF_WRONG), large, small, 1);
  const found = counterexamples(statesOf(large, EVERY_OF_WRONG), large, small, 1);
  if (found.length === 0) return ['no step requires the class other'];
  if (dropped === undefined) return [];
  if (fires(dropped(large))) return ['it still makes a difference after it is dropped'];
  return counterexamples(statesOf(dropped(large)), dropped(large), dropped(small), 1);
}

describe('each guard has the class that it declares', () => {
  test.each(GUARDS.map((guard) => [guard.name, guard] as const))('%s', (_, guard) =>
    expect(objectionsTo(guard)).toEqual([]),
  );

  test.each(GUARDS.filter((guard) => guard.class === 'other').map((guard) => [guard.name, guard] as const))(
    'refused as universal: %s',
    (_, guard) => {
      expect(objectionsTo({ ...guard, class: 'universal' })).toHaveLength(1);
    },
  );

  test('the class other is refused for a universal guard', () => {
    expect(objectionsTo({ ...GUARDS[0], class: 'other' })).toEqual(['no step requires the class other']);
  });

  test.each<[string, ReadinessModel]>([
    ['a majority', READY_MAJORITY],
    ['the neighbour', READY_PREDECESSOR],
  ])('readiness that depends on %s refutes the lemma', (_, readiness) => {
    const [large, small] = [problemOf(3, { readiness }), problemOf(2, { readiness })];
    expect(counterexamples(statesOf(large, EVERY_OF_WRONG), large, small, 1)).toHaveLength(1);
  });
});
