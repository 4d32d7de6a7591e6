import { ORDINARY } from './problems';
import {
  FAILED,
  PENDING,
  QUEUED,
  RUNNING,
  TEMPLATE,
  available,
  phase,
  ready,
  revision,
  unseenPod,
  viewPhase,
} from '../../src/cluster/fields';
import { modelOf } from '../../src/cluster/model';
import { Problem } from '../../src/cluster/problem';
import { Profile, profileOf } from '../../src/cluster/profile';
import { begin, clear, now, put, read, successorRows, write, writes } from '../../src/cluster/row';
import { sync } from '../../src/cluster/statefulset';
import { DELETE_POD, EVERY_WRITE, kindOf, objectOfWrite } from '../../src/cluster/write';

/**
 * Goal: each switch of the Kubernetes version has the effect that its comment describes, and none while it is off.
 * Method: one sync from a state in which the switch makes a difference. Recorded traces show that the real versions
 * behave like this (test/conformance).
 */

/** The ordinals that one sync of a Parallel set of two deletes, and whether the set stays in the queue. */
function run(change: Partial<Problem>, fields: readonly (readonly [number, number])[]) {
  const model = modelOf({
    ...ORDINARY,
    slots: 2,
    claims: 0,
    replicas: 2,
    templates: 2,
    parallel: true,
    workQueue: true,
    ...change,
  });
  clear();
  read(model, new Int32Array(model.layout.words), 0);
  begin();
  for (const [field, value] of fields) put(field, value);
  read(model, successorRows().slice(0, model.layout.words), 0);
  begin();
  sync(EVERY_WRITE);
  const deleted = Array.from({ length: writes() }, (_, i) => write(i))
    .filter((each) => kindOf(each) === DELETE_POD)
    .map(objectOfWrite);
  return { deleted, queued: now(QUEUED) === 1, writes: writes() };
}

const running = (slot: number): (readonly [number, number])[] => [
  [phase(slot), RUNNING],
  [ready(slot), 1],
  [available(slot), 1],
];

test.each([
  ['1.30', '1.29'],
  ['1.31', '1.29'],
  ['1.32', '1.29'],
  ['1.33', '1.29'],
  ['v1.34.4', '1.34'],
  ['1.36.3', '1.36'],
])('%s is like %s', (version, other) => {
  expect(profileOf(version)).toEqual(profileOf(other));
});

// From the sources of each version, and from its changelog for a patch release.
test.each<[keyof Profile, string, string]>([
  ['createdEventHasColon', '1.28', '1.29'],
  ['healthIsAvailability', '1.33', '1.34'],
  ['listsOwnPodsFirst', '1.33', '1.34'],
  ['collectorChecksVersion', '1.33', '1.34'],
  ['eventsBeginWithCapital', '1.34', '1.35'],
  ['containerEventsAreNameless', '1.34', '1.35'],
  ['deleteOfMissingPodIsDone', '1.35', '1.36'],
  ['waitsForOwnWrites', '1.35', '1.36'],
  ['replacesUnavailableFirst', '1.36', '1.37'],
  ['completesEveryUpdate', '1.36', '1.37'],
  ['scalesDownFirst', '1.37', '1.38'],
  ['budgetsFromPartition', '1.37', '1.38'],
  ['needsRegularNames', '1.37', '1.38'],
  ['honorsMaxUnavailable', '1.34.4', '1.35.0'],
  ['honorsMaxUnavailable', '1.35.4', '1.35.3'],
  ['honorsMaxUnavailable', '1.36.0', '1.35.1'],
  ['honorsMaxUnavailable', '1.36.3', '1.37.0'],
  ['comparesRevisionsByMeaning', '1.34.1', '1.34.2'],
  ['comparesRevisionsByMeaning', '1.33.13', '1.35.0'],
  ['looksAgainWhenAvailable', '1.35.0', '1.35.1'],
  ['negativeHistoryLimitPanics', '1.29.13', '1.29.12'],
  ['negativeHistoryLimitPanics', '1.30.9', '1.30.8'],
  ['negativeHistoryLimitPanics', '1.31.5', '1.31.4'],
  ['negativeHistoryLimitPanics', '1.32.1', '1.32.0'],
  ['negativeHistoryLimitPanics', '1.33.0', '1.28.0'],
])('%s: off in %s, on in %s', (name, off, on) => {
  expect([profileOf(off)[name], profileOf(on)[name]]).toEqual([false, true]);
});

test.each<[string, string, keyof Profile, boolean]>([
  ['1.36', 'StaleControllerConsistencyStatefulSet', 'waitsForOwnWrites', false],
  ['1.35', 'MaxUnavailableStatefulSet', 'honorsMaxUnavailable', true],
  ['1.35.0', 'MaxUnavailableStatefulSet', 'honorsMaxUnavailable', false],
  ['1.37', 'MaxUnavailableStatefulSet', 'honorsMaxUnavailable', false],
  ['1.34', 'StatefulSetSemanticRevisionComparison', 'comparesRevisionsByMeaning', false],
  ['1.31', 'StatefulSetAutoDeletePVC', 'honorsRetentionPolicy', false],
  ['1.30', 'StatefulSetStartOrdinal', 'honorsStartOrdinal', false],
  ['1.31', 'PodIndexLabel', 'labelsPodIndex', false],
])('in %s, %s decides %s', (version, gate, name, value) => {
  expect(profileOf(version, { [gate]: value })).toEqual({ ...profileOf(version), [name]: value });
  expect(profileOf(version)[name]).toBe(!value);
});

test.each([
  [true, []],
  [false, [0]],
])('a rollout waits for availability (%s): deletes %j', (healthIsAvailability, deleted) => {
  // Both pods are ready. web-1 is updated, but not yet available.
  const fields = [
    ...running(0),
    [phase(1), RUNNING],
    [ready(1), 1],
    [available(1), 0],
    [revision(1), 1],
    [TEMPLATE, 1],
  ] as const;
  expect(run({ healthIsAvailability, minReady: true }, fields).deleted).toEqual(deleted);
});

test.each([
  [false, true],
  [true, false],
])('a pod that is gone counts as deleted: %s, so the sync fails: %s', (deleteOfMissingPodIsDone, queued) => {
  // The cache still shows a failed pod that the API server has removed.
  const fields = [...running(0), [viewPhase(0), RUNNING], [viewPhase(1), FAILED]] as const;
  expect(run({ deleteOfMissingPodIsDone, staleCaches: true }, fields)).toMatchObject({ deleted: [1], queued });
});

test.each([
  [false, 1],
  [true, 0],
])('waits for its own writes: %s, so it writes %i times', (waitsForOwnWrites, made) => {
  const fields = [
    [phase(0), PENDING],
    [viewPhase(0), PENDING],
    [unseenPod(1), 1],
    [phase(1), PENDING],
  ] as const;
  expect(run({ waitsForOwnWrites, staleCaches: true }, fields)).toMatchObject({ writes: made, queued: true });
});
