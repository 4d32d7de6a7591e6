import { read, web } from './manifests';
import { EDIT_REPLICAS } from '../../src/cluster/problem';
import { prove } from '../../src/prove';
import { orderCreate, orderTerminate, orderUpdate } from '../../src/prove/question/guarantees/order';
import { check } from '../../src/prove/search';
import { ORDINARY } from '../cluster/problems';

/**
 * Goal: with stale caches, the controller violates the order of the pods, although it keeps the order that it sees. The real controller does so up to 1.35: it
 * deletes a pod while its cache does not show one above it.
 */
const MONITORS = [orderCreate, orderTerminate, orderUpdate];
const stale = { ...ORDINARY, claims: 0, slots: 2, replicas: 2, peers: 2, staleCaches: true, faults: 1 };
const MANY = 1_000_000;

test('with a stale cache, a pod can be created before its predecessor is ready', () => {
  const outcome = check({ ...stale, settled: false }, MONITORS, { maxStates: MANY });
  expect(outcome.exploration.frontier).toBe(0);
  expect([...outcome.violations.keys()]).toEqual(['order/create']);
});

test('with a stale cache, a pod can be deleted while one above it exists', () => {
  const edits = [
    { kind: EDIT_REPLICAS, argument: 0 },
    { kind: EDIT_REPLICAS, argument: 2 },
    { kind: EDIT_REPLICAS, argument: 0 },
  ];
  const outcome = check({ ...stale, edits }, MONITORS, { maxStates: MANY });
  expect(outcome.exploration.frontier).toBe(0);
  expect(outcome.violations.has('order/terminate')).toBe(true);
});

test('with fresh caches, the same problems have no violation', () => {
  const edits = [
    { kind: EDIT_REPLICAS, argument: 0 },
    { kind: EDIT_REPLICAS, argument: 2 },
    { kind: EDIT_REPLICAS, argument: 0 },
  ];
  expect(check({ ...stale, staleCaches: false, settled: false }, MONITORS, { maxStates: MANY }).violations.size).toBe(
    0,
  );
  expect(check({ ...stale, staleCaches: false, edits }, MONITORS, { maxStates: MANY }).violations.size).toBe(0);
});

describe('one ordinal with a claim, and stale caches of pods, claims and revisions', () => {
  const cellsOf = (spec: string) =>
    prove(read(web(spec)), {
      scenarios: ['stale-caches'],
      guarantees: ['identity/at-most-one', 'storage/sticky', 'storage/kept'],
    })
      .sets[0].cells.filter(({ scenario }) => scenario === 'stale-caches')
      .map(({ guarantee, verdict }) => [guarantee, verdict]);
  const proved = [
    ['identity/at-most-one', 'PROVED'],
    ['storage/sticky', 'PROVED'],
    ['storage/kept', 'PROVED'],
  ];

  test.each([
    '',
    'podManagementPolicy: Parallel',
    'updateStrategy: {type: OnDelete}',
    'persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}',
  ])('keeps identity and storage: "%s"', (spec) => {
    expect(cellsOf(spec)).toEqual(proved);
  });

  test('whenScaled: Delete can delete the claim of a wanted replica', () => {
    expect(cellsOf('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}')).toEqual([
      ...proved.slice(0, 2),
      ['storage/kept', 'REFUTED'],
    ]);
  });
});

test('with a stale cache, every run still converges', () => {
  expect(check({ ...stale, settled: false }, [], { maxStates: MANY }).stuck.size).toBe(0);
});
