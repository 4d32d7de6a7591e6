import { IDS, MANY, key, problemIn, subject } from './shapes';
import {
  MAX_UNAVAILABLE,
  MIN_AVAILABLE,
  NAMES_NEVER,
  READY_MAJORITY,
  SEVERAL_BUDGETS,
  type Problem,
} from '../../src/cluster/problem';
import { monitorsFor } from '../../src/prove/question/guarantees';
import { shapeOf, shapeText } from '../../src/prove/question/shape';
import { check } from '../../src/prove/search';
import { outcomeIn, outcomeText } from '../../src/prove/search/outcome';
import { ORDINARY } from '../cluster/problems';

/** Goal: questions with different answers never have the same shape. shape.thorough.ts tests that questions of one shape have the same answer. */
describe('problems with different answers have different shapes: a change of', () => {
  const drain = problemIn(subject(), 'drain-each-node');
  const majority = problemIn(
    subject('', { annotations: 'cdk8s-stateful/readiness: majority', replicas: 3 }),
    'bootstrap',
  );
  const stale = { ...ORDINARY, staleCaches: true, claims: 1 };

  test.each<[string, Problem, Partial<Problem>]>([
    ['the DNS names of peers, if pods wait for each other', majority, { names: NAMES_NEVER }],
    ['the number of peers, if pods wait for a majority', majority, { peers: 5 }],
    ['the number of voters, if a majority has to stay available', problemIn(subject(), 'bootstrap'), { voters: 1 }],
    ['the budget, if nodes are drained', drain, { budget: MAX_UNAVAILABLE, budgetAmount: 0 }],
    ['the amount of a budget', { ...drain, budget: MIN_AVAILABLE, budgetAmount: 1 }, { budgetAmount: 2 }],
    ['the eviction of unhealthy pods', { ...drain, budget: MIN_AVAILABLE, budgetAmount: 1 }, { evictsUnhealthy: true }],
    ['waitsForOwnWrites, if caches are stale', stale, { waitsForOwnWrites: !stale.waitsForOwnWrites }],
    ['collectorChecksVersion, if caches are stale', stale, { collectorChecksVersion: !stale.collectorChecksVersion }],
    ['the placement, if nodes are modelled', drain, { placement: { ...drain.placement, apart: 1 } }],
    [
      'the pods that a Parallel StatefulSet with maxUnavailable replaces first',
      { ...drain, parallel: true, maxUnavailable: 1 },
      { replacesUnavailableFirst: true },
    ],
    ['the completion of an update under OnDelete', { ...drain, onDelete: true }, { completesEveryUpdate: true }],
    ['the pod management policy', drain, { parallel: true }],
  ])('%s', (_, problem, change) => expect(key({ ...problem, ...change })).not.toBe(key(problem)));

  test('any field, in a problem that reads all of them', () => {
    const rich: Problem = {
      ...drain,
      staleCaches: true,
      readiness: READY_MAJORITY,
      budget: MIN_AVAILABLE,
      budgetAmount: 1,
      claims: 1,
      parallel: true,
      onDelete: true,
      maxUnavailable: 1,
    };
    for (const field of Object.keys(rich) as (keyof Problem)[]) {
      const value = rich[field];
      const other =
        typeof value === 'boolean'
          ? !value
          : typeof value === 'number'
            ? value + 1
            : field === 'edits'
              ? []
              : { ...rich.placement, apart: 3 };
      expect(`${field} ${key({ ...rich, [field]: other })}`).not.toBe(`${field} ${key(rich)}`);
    }
  });

  test('the guarantees or the state limit', () => {
    expect(key(drain, ['order/create'])).not.toBe(key(drain, ['order/update']));
    expect(shapeText(shapeOf(drain, IDS, 1))).not.toBe(shapeText(shapeOf(drain, IDS, 2)));
  });
});

describe('problems with the same answer have the same shape: a change of', () => {
  const boot = problemIn(subject(), 'bootstrap');
  const drain = problemIn(subject(), 'drain-each-node');
  const placing = problemIn(subject(), 'placement');

  test.each<[string, Problem, Partial<Problem>]>([
    ['the DNS names of peers, if each pod is ready by itself', boot, { names: NAMES_NEVER }],
    ['the number of voters, if nothing counts them', boot, { peers: 7, voters: 1 }],
    ['the budget, if nothing is drained', boot, { budget: MIN_AVAILABLE, budgetAmount: 2, evictsUnhealthy: true }],
    ['the amount of a missing budget', drain, { budgetAmount: 2, evictsUnhealthy: true }],
    [
      'the amount, if there are several budgets',
      { ...drain, budget: SEVERAL_BUDGETS },
      { budgetAmount: 2, evictsUnhealthy: true },
    ],
    [
      'the handling of stale caches, if caches are fresh',
      boot,
      { waitsForOwnWrites: true, collectorChecksVersion: !boot.collectorChecksVersion },
    ],
    [
      'collectorChecksVersion, if there are no claims',
      { ...boot, staleCaches: true, claims: 0 },
      { collectorChecksVersion: !boot.collectorChecksVersion },
    ],
    [
      'the pods that are replaced first, without Parallel',
      { ...boot, maxUnavailable: 1 },
      { replacesUnavailableFirst: true },
    ],
    [
      'the pods that are replaced first, without maxUnavailable',
      { ...boot, parallel: true },
      { replacesUnavailableFirst: true },
    ],
    ['the completion of an update under OnDelete, in another strategy', boot, { completesEveryUpdate: true }],
    ['the placement, if nodes are not modelled', boot, { placement: { ...boot.placement, apart: 1 } }],
    ['the order of pods, if only scheduling is modelled', placing, { parallel: true, noGracePeriod: true }],
  ])('%s', (_, problem, change) =>
    expect(key({ ...problem, ...change }, ['order/create'])).toBe(key(problem, ['order/create'])),
  );
});

test('a shape does not depend on the order of guarantees, on guarantees without a monitor, or on the order of fields', () => {
  const problem = problemIn(subject(), 'bootstrap');
  expect(key(problem, [...IDS].reverse())).toBe(key(problem, IDS));
  expect(key(problem, ['order/create', 'boot/completes'])).toBe(key(problem, ['order/create']));
  expect(key(Object.fromEntries(Object.entries(problem).reverse()) as unknown as Problem)).toBe(key(problem));
});

test('an outcome is the same after writing and reading it', () => {
  const outcome = check(
    problemIn(subject('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}'), 'rescale-during-termination'),
    monitorsFor(IDS),
    { maxStates: MANY },
  );
  expect(outcome.stuck.size + outcome.violations.size).toBeGreaterThan(0);
  expect(outcome.exercised.size).toBeGreaterThan(0);
  expect(outcomeIn(outcomeText(outcome))).toEqual(outcome);
});
