/** Custom resources can have the same kind as built-in ones, such as Knative's Service or OpenKruise's StatefulSet. */
import { SET, changed, planOf, setPlanOf } from './manifests';

const KNATIVE = `apiVersion: serving.knative.dev/v1
kind: Service
metadata: { name: web }
spec: { template: { spec: { containers: [{ image: example.com/web:1.0 }] } } }
`;
const KRUISE = changed(SET, 'apps/v1', 'apps.kruise.io/v1beta1');
const autoscaler = (target: string): string => `---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: { name: db }
spec: { scaleTargetRef: { apiVersion: ${target}, kind: StatefulSet, name: db }, minReplicas: 5, maxReplicas: 9 }
`;

test.each([
  ['a new Service of Knative', '', KNATIVE, 'created'],
  ['a changed one', KNATIVE, changed(KNATIVE, 'web:1.0', 'web:2.0'), 'configured'],
  ['a larger claim of a StatefulSet of OpenKruise', KRUISE, changed(KRUISE, '10Gi', '20Gi'), 'configured'],
  ['one that goes', KRUISE, '', 'left'],
  [
    'a Secret of another group',
    ...(['a', 'b'].map(
      (type) => `apiVersion: vault.example.com/v1\nkind: Secret\nmetadata: { name: web }\ntype: ${type}\n`,
    ) as [string, string]),
    'configured',
  ],
])('%s: no rule of the API server for its own kinds applies', (_, old, written, outcome) => {
  const { sets, objects, coverage, exitCode } = planOf(old, written);
  expect(sets).toEqual([]);
  expect(objects).toMatchObject([{ outcome, errors: [], unchecked: true }]);
  expect(coverage).toEqual({ checked: 0, unchecked: 1 });
  expect(exitCode).toBe(0);
});

test('a custom resource that stays the same needs no check, wherever it stands in its file', () => {
  const { objects, coverage } = planOf(KNATIVE, `${changed(SET, 'name: db', 'name: store')}---\n# Moved.\n${KNATIVE}`);
  expect(objects.map(({ outcome }) => outcome)).toEqual(['unchanged']);
  expect(coverage).toEqual({ checked: 2, unchecked: 0 });
});

test('a StatefulSet of another API group is not the former name of a new set', () => {
  const { sets } = planOf(KRUISE, changed(SET, 'name: db', 'name: store'));
  expect(sets.flatMap(({ consequences }) => consequences.map(({ rule }) => rule))).not.toContain('renamed');
});

test('pods do not read a ConfigMap of another API group', () => {
  const reads = changed(SET, '          env:', '          envFrom: [{configMapRef: {name: settings}}]\n          env:');
  const config = (group: string, mode: string): string =>
    `---\napiVersion: ${group}v1\nkind: ConfigMap\nmetadata: { name: settings }\ndata: { mode: ${mode} }\n`;
  const rules = (group: string): string[] =>
    setPlanOf(reads + config(group, 'slow'), reads + config(group, 'fast')).consequences.map(({ rule }) => rule);
  expect(rules('')).toContain('configuration');
  expect(rules('example.com/')).not.toContain('configuration');
});

test('an autoscaler for a set of another API group does not scale this one', () => {
  const unset = changed(SET, '  replicas: 3\n', '');
  const podsWith = (target: string): readonly string[] =>
    setPlanOf(unset + autoscaler(target), changed(unset, 'server:1.0', 'server:1.1') + autoscaler(target)).deleted;
  expect(podsWith('apps/v1')).toHaveLength(5);
  expect(podsWith('apps.kruise.io/v1beta1')).toHaveLength(1);
});
