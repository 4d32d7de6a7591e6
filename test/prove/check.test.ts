import { COLLECTOR, CONTROLLER, actorOf, faultActors } from '../../src/cluster/label';
import { EDIT_REPLICAS, EDIT_TEMPLATE, READY_MAJORITY, READY_NEVER } from '../../src/cluster/problem';
import type { Problem } from '../../src/cluster/problem';
import { monitorsFor } from '../../src/prove/question/guarantees';
import { check } from '../../src/prove/search';
import { WAITS } from '../../src/prove/search/causes';
import { ORDINARY } from '../cluster/problems';

/** Goal: the outcome of an exploration reports everything that was found, and nothing that was not explored. Method: sets of two pods, whose graphs take milliseconds. */

const TWO: Problem = { ...ORDINARY, slots: 2, replicas: 2, peers: 2, settled: false };
const ALL = { maxStates: 100_000 };
const outcome = (change: Partial<Problem>, ids: readonly string[] = [], options = ALL) =>
  check({ ...TWO, ...change }, monitorsFor(ids), options);

const RESCALED = {
  settled: true,
  workQueue: true,
  whenScaledDelete: true,
  edits: [1, 2].map((argument) => ({ kind: EDIT_REPLICAS, argument })),
};

test('a set completes if some run meets the spec after all edits', () => {
  const roll = { settled: true, templates: 2, edits: [{ kind: EDIT_TEMPLATE, argument: 1 }] };
  expect(outcome({})).toMatchObject({ completes: true });
  expect(outcome(roll)).toMatchObject({ completes: true });
  // Before the edit, the set was as the spec asked.
  expect(outcome({ ...roll, brokenTemplates: 0b10 })).toMatchObject({ completes: false });
});

test('a deadlock is reported with its cause and a shortest run', () => {
  const { exploration, stuck, completes, asleep } = outcome({ readiness: READY_MAJORITY });
  expect({ causes: [...stuck.keys()], completes, asleep }).toEqual({
    causes: [WAITS],
    completes: false,
    asleep: false,
  });
  // The deadlock is the last state of the exploration, because nothing else can happen.
  expect(stuck.get(WAITS)!.steps).toHaveLength(exploration.depth);
});

test('no deadlock is reported if the exploration is incomplete', () => {
  const { exploration, stuck } = outcome({ readiness: READY_NEVER }, [], { maxStates: 3 });
  expect(exploration.frontier).toBeGreaterThan(0);
  expect(stuck.size).toBe(0);
});

test('a set is asleep if only a missing event keeps the controller from acting', () => {
  expect(outcome(RESCALED)).toMatchObject({ asleep: true });
  expect(outcome({ ...RESCALED, whenScaledDelete: false })).toMatchObject({ asleep: false });
  expect(outcome({ workQueue: true, readiness: READY_NEVER })).toMatchObject({ asleep: false });
});

test('a guarantee is exercised if a step could have broken it, and violated with a run that breaks it', () => {
  const ids = ['order/create', 'order/terminate'];
  const booted = outcome({}, ids);
  expect([[...booted.exercised], [...booted.violations.keys()]]).toEqual([['order/create'], []]);
  const parallel = outcome({ parallel: true }, ids);
  expect([...parallel.violations.keys()]).toEqual(['order/create']);
  // One sync creates both pods.
  expect(parallel.violations.get('order/create')!.steps.map(({ label }) => actorOf(label))).toEqual([CONTROLLER]);
  // The controller could also act in that state, but only the collector's step breaks the guarantee.
  const lost = outcome(RESCALED, ['storage/kept']).violations.get('storage/kept')!;
  expect(actorOf(lost.steps.at(-1)!.label)).toBe(COLLECTOR);
});

test('reports the actors that took a step', () => {
  expect(outcome({}).actors & faultActors()).toBe(0);
  expect(outcome({ faults: 1 }).actors & faultActors()).not.toBe(0);
});
