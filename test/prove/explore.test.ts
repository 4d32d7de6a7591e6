import { jest } from '@jest/globals';
import * as f from '../../src/cluster/fields';
import * as kernel from '../../src/cluster/kernel';
import { HEAP } from '../../src/cluster/kernel-code';
import { KUBELET_START, label as labelOf } from '../../src/cluster/label';
import { EDIT_REPLICAS, EDIT_TEMPLATE, Problem } from '../../src/cluster/problem';
import { MERGE_BUDGETS } from '../../src/cluster/reductions';
import { fieldOf } from '../../src/cluster/row';
import { exploreShape } from '../../src/prove/question/explorer';
import { shapeOf } from '../../src/prove/question/shape';
import { Search, explore } from '../../src/prove/search/explore';
import { findStuck } from '../../src/prove/search/liveness';
import { runTo } from '../../src/prove/search/run';
import { stepWith, stepsFrom } from '../../src/prove/search/walk';
import { ORDINARY } from '../cluster/problems';

const ALL = { maxStates: 1_000_000, keepEdges: true };
const ROLL: Problem = { ...ORDINARY, templates: 2, edits: [{ kind: EDIT_TEMPLATE, argument: 1 }], faults: 1 };
const rowOf = (search: Search, s: number) => search.rows.slice(s * search.layout.words, (s + 1) * search.layout.words);

test('every state is found once, in the order of distance', () => {
  const search = explore(ROLL, [], ALL);
  expect(new Set(Array.from({ length: search.states }, (_, s) => rowOf(search, s).join())).size).toBe(search.states);
  search.levels.forEach((first, distance) => expect(runTo(search, first).steps).toHaveLength(distance));
});

test('a hash table that grows loses no state and duplicates none', () => {
  const search = explore({ ...ROLL, faults: 3 }, [], ALL);
  // The table starts with room for three quarters of 4096 states.
  expect(search.states).toBeGreaterThan(3072);
  expect(new Set(Array.from({ length: search.states }, (_, s) => rowOf(search, s).join())).size).toBe(search.states);
  expect(search.frontier).toBe(0);
});

test('stepWith repeats a step by its label', () => {
  const search = explore(ROLL, [], ALL);
  const steps = stepsFrom(search, rowOf(search, 0));
  expect(steps.length).toBeGreaterThan(1);
  expect(steps.map(({ label }) => stepWith(search, rowOf(search, 0), label))).toEqual(steps.map(({ row }) => row));
  expect(stepWith(search, rowOf(search, 0), labelOf(KUBELET_START, 0, 0))).toBeUndefined();
});

test('if fault budgets are merged, runTo throws, because the states have no distances', () => {
  const search = explore({ ...ROLL, reductions: MERGE_BUDGETS }, [], ALL);
  expect(() => runTo(search, search.states - 1)).toThrow('knows no distances');
});

test('runTo returns a shortest run to a state', () => {
  const search = explore(ROLL, [], ALL);
  const last = search.states - 1;
  const run = runTo(search, last);
  expect(run.steps).toHaveLength(search.levels.length - 1);
  expect(run.steps.at(-1)!.row).toEqual(rowOf(search, last));
});

test('maxStates stops the search, and the remaining states are counted as frontier', () => {
  const whole = explore(ROLL, [], ALL);
  const cut = explore(ROLL, [], { ...ALL, maxStates: 50 });
  expect(cut.states).toBeGreaterThanOrEqual(50);
  expect(cut.states).toBeLessThan(whole.states);
  expect(cut.frontier).toBeGreaterThan(0);
  expect(explore(ROLL, [], { ...ALL, maxStates: whole.states + 1 }).frontier).toBe(0);
  expect(explore(ROLL, [], { ...ALL, maxStates: 1 })).toMatchObject({ states: 1, frontier: 1, full: false });
});

test('a stop request ends the search within a batch, and the remaining states are counted as frontier', () => {
  const whole = explore(ROLL, [], ALL);
  let asked = 0;
  const cut = explore(ROLL, [], { ...ALL, stop: () => ++asked > 2 });
  expect(asked).toBe(3);
  expect(cut.states).toBeLessThan(whole.states);
  expect(cut.frontier).toBeGreaterThan(0);
  expect(explore(ROLL, [], { ...ALL, stop: () => false })).toEqual(whole);
});

test('full memory stops the search and is reported, and the next search can use the memory again', () => {
  const whole = explore(ROLL, [], ALL);
  const { reserveBytes } = kernel;
  const room = HEAP + 4 * 2 ** 12 + (8 * whole.states) / 2;
  const spy = jest.spyOn(kernel, 'reserveBytes').mockImplementation((bytes) => bytes <= room && reserveBytes(bytes));
  const cut = explore(ROLL, [], ALL);
  const outcome = exploreShape(shapeOf(ROLL, [], ALL.maxStates, false), () => undefined);
  spy.mockRestore();
  expect([whole.full, cut.full]).toEqual([false, true]);
  expect(cut.states).toBeLessThan(whole.states);
  expect(cut.rows).toEqual(whole.rows.slice(0, cut.rows.length));
  expect(cut.frontier).toBeGreaterThan(0);
  expect(outcome).toMatchObject({
    whole: false,
    outcome: { exploration: { stopped: 'out of memory', states: cut.states, frontier: cut.frontier } },
  });
  expect(explore(ROLL, [], ALL)).toEqual(whole);
});

/** The reachable states without the given fields, as a set. */
function projected(search: Search, without: readonly number[]): Set<string> {
  const fields = Array.from({ length: f.FIELDS }, (_, id) => id).filter(
    (id) => search.layout.mask[id] !== 0 && !without.includes(id) && id !== f.QUEUED,
  );
  return new Set(
    Array.from({ length: search.states }, (_, s) =>
      fields.map((id) => fieldOf(search.layout, search.rows, s * search.layout.words, id)).join(),
    ),
  );
}

describe('if claims cannot vanish, the work queue can be left out', () => {
  test.each([
    ['bootstrap', { settled: false, faults: 2 }],
    ['a new image', ROLL],
    [
      'scaling down and up',
      {
        faults: 1,
        edits: [
          { kind: EDIT_REPLICAS, argument: 1 },
          { kind: EDIT_REPLICAS, argument: 3 },
        ],
      },
    ],
    [
      'a broken image under OrderedReady',
      {
        ...ROLL,
        templates: 3,
        brokenTemplates: 0b010,
        edits: [
          { kind: EDIT_TEMPLATE, argument: 1 },
          { kind: EDIT_TEMPLATE, argument: 2 },
        ],
      },
    ],
    ['Parallel', { ...ROLL, parallel: true, slots: 2, replicas: 2 }],
  ] as [string, Partial<Problem>][])(
    '%s: the states and the stuck states are the same with the work queue',
    (_, change) => {
      const without = explore({ ...ORDINARY, ...change, workQueue: false }, [], ALL);
      const within = explore({ ...ORDINARY, ...change, workQueue: true }, [], ALL);
      expect(projected(within, [])).toEqual(projected(without, []));
      expect(within.states).toBeGreaterThan(without.states);
      expect([...findStuck(within).keys()]).toEqual([...findStuck(without).keys()]);
    },
  );
});

test('a settled set starts in the last state of a bootstrap without faults', () => {
  const search = explore({ ...ORDINARY, settled: false }, [], ALL);
  const settled = explore(ORDINARY, [], ALL);
  expect(rowOf(search, search.states - 1)).toEqual(rowOf(settled, 0));
});
