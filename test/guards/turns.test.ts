/** Goal: the policy for budgets holds a drain exactly while an update can go on, so the two never wait for each other. */
import { Admission } from './admission';
import { guarded, sharedPolicies } from './program';
import { forEachState, guardedProblem, ORDINALS, scaleTo, UPDATE } from './scale-downs';
import * as f from '../../src/cluster/fields';
import { EDIT_REPLICAS } from '../../src/cluster/problem';
import { get } from '../../src/cluster/row';
import { edit } from '../cluster/problems';

const APPLICATION = guarded('shop');
const [SET, BUDGET] = ['StatefulSet', 'PodDisruptionBudget'].map((wanted) =>
  APPLICATION.find(({ kind }) => kind === wanted),
);
const ADMISSION = new Admission(sharedPolicies(), 34);
const [[KEY, VALUE]] = Object.entries(BUDGET.spec.selector.matchLabels);

interface Moment {
  readonly spec?: object;
  readonly status?: object;
  readonly budget?: object;
  readonly selector?: object;
}

/** By default, the last of three pods has just become ready, and two are outdated. */
function isHeld({ spec, status, budget, selector = BUDGET.spec.selector }: Moment): boolean {
  const set = {
    ...SET,
    metadata: { ...SET.metadata, generation: 2 },
    spec: { ...SET.spec, updateStrategy: { type: 'RollingUpdate' }, ...spec },
    status: { observedGeneration: 2, replicas: 3, updatedReplicas: 1, ...status },
  };
  const [oldObject, object] = [
    { disruptionsAllowed: 0, currentHealthy: 2, expectedPods: 3 },
    { disruptionsAllowed: 1, currentHealthy: 3, expectedPods: 3, ...budget },
  ].map((each) => ({ ...BUDGET, spec: { selector }, status: each }));
  const request = { operation: 'UPDATE', resource: 'poddisruptionbudgets/status', oldObject, object } as const;
  return ADMISSION.answer(request, [set]).refusals.length > 0;
}

const failedSync = (message: string): Moment => ({
  budget: { disruptionsAllowed: 0, currentHealthy: 2, conditions: [{ reason: 'SyncFailed', message }] },
});
const expression = (operator: string, ...values: unknown[]): Moment => ({
  selector: { matchExpressions: [{ key: KEY, operator, ...(values.length > 0 && { values }) }] },
});

test.each<[string, Moment, boolean]>([
  ['an update', {}, true],
  ['a spec that the controller has not seen', { status: { observedGeneration: 1, updatedReplicas: 3 } }, true],
  ['the last pod of an update', { status: { updatedReplicas: 3 } }, false],
  [
    'a finished canary',
    { spec: { updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 2 } } } },
    false,
  ],
  ['OnDelete', { spec: { updateStrategy: { type: 'OnDelete' } } }, false],
  ['minReadySeconds', { spec: { minReadySeconds: 10 } }, false],
  ['an eviction', { budget: { disruptionsAllowed: 0 } }, false],
  ['a pod that is down, under a wider budget', { budget: { currentHealthy: 2 } }, false],
  [
    'a missing pod, under minAvailable',
    { status: { replicas: 2 }, budget: { currentHealthy: 2, expectedPods: 2 } },
    false,
  ],
  ['a pod of another workload that is down', { budget: { expectedPods: 4 } }, false],
  ['the record of its own refusal', failedSync("is forbidden: ValidatingAdmissionPolicy 'renamed' denied"), true],
  ['the record of another failure', failedSync('found no controllers for pod'), false],
  ['the budget of other pods', { selector: { matchLabels: { [KEY]: 'other' } } }, false],
  ['a label that the pods lack', { selector: { matchLabels: { other: 'db' } } }, false],
  ['a budget of all pods', { selector: {} }, true],
  ['In', expression('In', VALUE), true],
  ['In with other values', expression('In', 'other'), false],
  ['NotIn', expression('NotIn', VALUE), false],
  ['NotIn with other values', expression('NotIn', 'other'), true],
  ['Exists', expression('Exists'), true],
  ['DoesNotExist', expression('DoesNotExist'), false],
])('%s', (_, moment, expected) => expect(isHeld(moment)).toBe(expected));

/** Two faults stand for failures and evictions, also for those of a pod that then finds no node. */
const OPERATIONS = [
  { ...UPDATE, faults: 2 },
  { ...UPDATE, parallel: false },
  { ...scaleTo(3), faults: 2 },
  { ...scaleTo(1), faults: 2 },
  { ...UPDATE, edits: [...UPDATE.edits!, edit(EDIT_REPLICAS, 2)] },
];

test.each([30, 34, 37, 38])(
  'on 1.%d, a budget is held only among ready pods, and then a step or a way out exists',
  (minor) => {
    const answers = new Map<string, boolean>();
    const seen = new Set<string>();
    for (const operation of OPERATIONS) {
      forEachState(guardedProblem(minor, false, operation), (isEnd) => {
        const replicas = get(f.REPLICAS);
        const existing = ORDINALS.filter((i) => get(f.phase(i)) !== f.ABSENT);
        const ready = existing.filter((i) => get(f.ready(i)) && !get(f.deleting(i)));
        const updated = existing.filter((i) => get(f.revision(i)) === get(f.TEMPLATE) && !get(f.deleting(i)));
        const moment = {
          spec: { replicas },
          status: { replicas: existing.length, updatedReplicas: updated.length || undefined },
          budget: { currentHealthy: ready.length, expectedPods: replicas },
        };
        const key = JSON.stringify(moment);
        if (!answers.has(key)) answers.set(key, isHeld(moment));
        const areAllReady = ready.length === existing.length && ready.length >= replicas;
        const hasWork = updated.length < existing.length || existing.length > replicas;
        const hasGap = existing.at(-1)! >= existing.length;
        if (answers.get(key) !== (areAllReady && hasWork)) seen.add(`wrong: ${key}`);
        // order-guard.test.ts of `diagnose` has the way out of a gap.
        else if (answers.get(key)) seen.add(isEnd && !hasGap ? `held for ever: ${key}` : 'held');
      });
    }
    expect([...seen]).toEqual(['held']);
  },
);
