/** Where pods find no node, the fields of the JSON report tell the same run as the text. */
import { SET, changed, planOf, setPlanOf } from './manifests';
import { planText } from '../../src/report/plan/text';

const node = (name: string): string =>
  `apiVersion: v1\nkind: Node\nmetadata: { name: ${name} }\nstatus: { allocatable: { cpu: "4", memory: 8Gi, pods: "110" } }\n---\n`;

/** On two nodes with four processors each. */
const set = (replicas: number, cpu: number, more = ''): string =>
  node('a') +
  node('b') +
  changed(changed(SET, 'replicas: 3', `replicas: ${replicas}${more}`), 'cpu: "1"', `cpu: "${cpu}"`);

const PARALLEL = '\n  podManagementPolicy: Parallel';

test.each([
  [
    'no node has room for a pod',
    set(3, 1),
    set(3, 5),
    { deleted: ['db-2'], created: ['db-2'], notReady: ['db-2'] },
    'db-2',
  ],
  [
    'two of three pods fit',
    set(3, 1),
    set(3, 3),
    { deleted: ['db-2', 'db-1', 'db-0'], created: ['db-2', 'db-1', 'db-0'], notReady: ['db-0'] },
    'db-0',
  ],
  [
    'the second added pod does not fit',
    set(1, 3),
    set(5, 3),
    {
      deleted: [],
      created: ['db-1', 'db-2'],
      notReady: ['db-2', 'db-3', 'db-4'],
      claims: { created: ['data-db-1', 'data-db-2'] },
    },
    'db-2',
  ],
  [
    'an added pod holds up the rollout',
    set(2, 3),
    changed(set(3, 3), 'server:1.0', 'server:1.1'),
    { rollout: false, deleted: [], created: ['db-2'], notReady: ['db-2'] },
    'db-2',
  ],
  ['a new set does not fit', '', set(4, 3), { created: ['db-0', 'db-1', 'db-2'] }, 'db-2'],
  [
    'pods are added together',
    set(2, 3, PARALLEL),
    set(4, 3, PARALLEL),
    { created: ['db-2', 'db-3'], notReady: ['db-2', 'db-3'] },
    'db-2, db-3',
  ],
])('%s', (_, old, written, run, pods) => {
  const plan = planOf(old, written);
  expect(plan.sets).toMatchObject([{ ...run, end: 'stuck', verdicts: [] }]);
  const text = planText(plan);
  expect(text).toContain(`stuck     at ${pods}, which find`);
  expect(text).toContain(`why       ${pods.slice(0, 4)} is Pending`);
  expect(text).not.toContain('Checked');
});

test('the steps that replace a refused change end at the same pod', () => {
  const { afterSteps, verdicts } = setPlanOf(set(3, 1), changed(set(3, 5), '10Gi', '20Gi'));
  expect(afterSteps).toMatchObject({ deleted: ['db-2'], created: ['db-2'] });
  expect(verdicts).toEqual([]);
});

test('so do those in which the user replaces the pods', () => {
  const more =
    '    - metadata: { name: logs }\n      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }\n';
  expect(setPlanOf(set(3, 1), set(3, 5) + more).afterSteps).toMatchObject({ deleted: ['db-0'], created: ['db-0'] });
});
