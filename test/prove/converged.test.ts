import { type Values, stateWith } from './state';
import * as f from '../../src/cluster/fields';
import { ANYWHERE } from '../../src/cluster/placement';
import * as problems from '../../src/cluster/problem';
import type { Problem } from '../../src/cluster/problem';
import { isBrokenRow, isConvergedRow } from '../../src/prove/search/converged';
import { ORDINARY } from '../cluster/problems';

/** Goal: a state meets the spec if a user with kubectl would say so. Method: a settled set of three pods with two claims each, with one change. */

const { EDIT_DELETE_SET, EDIT_DRAIN_ANY_NODE, EDIT_ON_DELETE, EDIT_PARTITION, EDIT_REPLICAS, EDIT_WHEN_DELETED } =
  problems;

const PROBLEM: Problem = {
  ...ORDINARY,
  claims: 2,
  minReady: true,
  templates: 3,
  nodes: true,
  placement: { ...ANYWHERE, zones: [0, 0, 0], eligible: 0b111, room: [1, 1, 1], places: [0b111] },
  edits: [EDIT_DELETE_SET, EDIT_DRAIN_ANY_NODE, EDIT_ON_DELETE, EDIT_PARTITION, EDIT_REPLICAS, EDIT_WHEN_DELETED].map(
    (kind) => ({ kind, argument: 0 }),
  ),
};

const ofAll = (field: (index: number) => number, value: number, count = 3): Values =>
  Array.from({ length: count }, (_, i) => [field(i), value]);
const isConverged = (values: Values, problem = PROBLEM): boolean => {
  const { model, row } = stateWith(problem, values);
  return isConvergedRow(model, row, 0);
};

test.each<[string, boolean, Values]>([
  ['nothing has changed', true, []],
  ['a pod is missing', false, [[f.phase(1), f.ABSENT]]],
  ['a pod is ready, but not yet for minReadySeconds', false, [[f.available(2), 0]]],
  ['a pod is being deleted', false, [[f.deleting(0), 1]]],
  ['a claim waits for its volume', false, [[f.claim(5), f.CLAIM_PENDING]]],
  ['a node is being drained', false, [[f.DRAINING, 1]]],
  ['a pod above the wanted number is left', false, [[f.REPLICAS, 2]]],
  [
    'a pod above the wanted number is gone, with its PVCs',
    true,
    [
      [f.REPLICAS, 2],
      [f.phase(2), f.ABSENT],
      [f.claim(4), f.CLAIM_ABSENT],
      [f.claim(5), f.CLAIM_ABSENT],
    ],
  ],
  ['no pod has the new image', false, [[f.TEMPLATE, 1]]],
  [
    'one pod lacks the new image',
    false,
    [
      [f.TEMPLATE, 1],
      [f.CURRENT_REVISION, 1],
      [f.revision(1), 1],
      [f.revision(2), 1],
    ],
  ],
  [
    'all pods have the new image, and the status does not say so yet',
    false,
    [[f.TEMPLATE, 1], ...ofAll(f.revision, 1)],
  ],
  [
    'all pods have the new image, and the status says so',
    true,
    [[f.TEMPLATE, 1], [f.CURRENT_REVISION, 1], ...ofAll(f.revision, 1)],
  ],
  [
    'the pods from the partition up have the new image',
    true,
    [
      [f.TEMPLATE, 1],
      [f.PARTITION, 1],
      [f.revision(1), 1],
      [f.revision(2), 1],
    ],
  ],
  [
    'the pod at the partition lacks the new image',
    false,
    [
      [f.TEMPLATE, 1],
      [f.PARTITION, 1],
      [f.revision(2), 1],
    ],
  ],
  [
    'under OnDelete, pods keep the old image until they are deleted',
    true,
    [
      [f.TEMPLATE, 1],
      [f.ON_DELETE, 1],
    ],
  ],
])('%s: the state meets the spec: %s', (_, converged, values) => {
  expect(isConverged(values)).toBe(converged);
});

const GONE: Values = [[f.SET_GONE, 1]];
test.each<[string, boolean, Values]>([
  ['its pods are still there', false, ofAll(f.podOwner, f.OF_THE_SET)],
  [
    'one of its pods is still there',
    false,
    [...ofAll(f.phase, f.ABSENT), [f.phase(2), f.RUNNING], [f.podOwner(2), f.OF_THE_SET]],
  ],
  ['its pods are gone, and claims are kept', true, ofAll(f.phase, f.ABSENT)],
  [
    'its pods are gone, and a PVC is left although whenDeleted is Delete',
    false,
    [[f.WHEN_DELETED, 1], ...ofAll(f.phase, f.ABSENT), ...ofAll(f.claim, f.CLAIM_ABSENT, 5)],
  ],
  [
    'its pods are gone with their PVCs',
    true,
    [[f.WHEN_DELETED, 1], ...ofAll(f.phase, f.ABSENT), ...ofAll(f.claim, f.CLAIM_ABSENT, 6)],
  ],
  ['its pods were orphaned and keep their PVCs', true, [[f.WHEN_DELETED, 1], ...ofAll(f.podOwner, f.ORPHAN)]],
  [
    'one pod was orphaned, and another will be deleted',
    false,
    [...ofAll(f.podOwner, f.ORPHAN), [f.podOwner(1), f.OF_THE_SET]],
  ],
])('the set is deleted, %s: the deletion is complete: %s', (_, converged, values) => {
  expect(isConverged([...GONE, ...values])).toBe(converged);
});

test('if only scheduling is modelled, every pod needs a node', () => {
  const placing = { ...PROBLEM, onlyPlacing: true };
  expect(isConverged(ofAll(f.phase, f.SCHEDULED), placing)).toBe(true);
  expect(isConverged([...ofAll(f.phase, f.SCHEDULED), [f.phase(2), f.PENDING]], placing)).toBe(false);
});

test.each<[string, boolean, Values]>([
  [
    'a working image',
    false,
    [
      [f.TEMPLATE, 2],
      [f.CURRENT_REVISION, 1],
    ],
  ],
  ['a broken image', true, [[f.TEMPLATE, 1]]],
  [
    'a working image, after a broken one below the partition',
    true,
    [
      [f.TEMPLATE, 2],
      [f.CURRENT_REVISION, 1],
      [f.PARTITION, 1],
    ],
  ],
  [
    'a working image, after a working one below the partition',
    false,
    [
      [f.TEMPLATE, 2],
      [f.PARTITION, 1],
    ],
  ],
])('with %s, the spec can never be met: %s', (_, broken, values) => {
  const { model, row } = stateWith({ ...PROBLEM, brokenTemplates: 0b010 }, values);
  expect(isBrokenRow(model, row, 0)).toBe(broken);
});
