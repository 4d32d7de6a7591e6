import { readManifests } from '../../src/manifest/read';
import { withSuccessors } from '../../src/manifest/successors';
import { prove } from '../../src/prove';

/** Goal: an object of an old API version is proved like one of the new version, and each old version is reported once. */

const text = (set: string, budget: string, hasSelector = true) =>
  ['a', 'b']
    .map(
      (name) => `---
apiVersion: ${set}
kind: StatefulSet
metadata: {name: ${name}}
spec:
  serviceName: db
  replicas: 2
  ${hasSelector ? `selector: {matchLabels: {set: ${name}}}` : ''}
  template:
    metadata: {labels: {app: db, set: ${name}}}
    spec: {containers: [{name: db, image: 'db:1.2.3'}]}
---
apiVersion: ${budget}
kind: PodDisruptionBudget
metadata: {name: ${name}}
spec: {maxUnavailable: 1, selector: {matchLabels: {set: ${name}}}}
`,
    )
    .join('');

const inputOf = (manifest: string, minor?: number) => {
  const read = withSuccessors(readManifests([{ path: 'old.yaml', bytes: new TextEncoder().encode(manifest) }]), minor);
  return { ...read, files: 1 };
};
const report = (manifest: string, minor?: number) =>
  prove(inputOf(manifest, minor), { scenarios: ['bootstrap'], faults: 0 });
const told = ({ diagnostics }: ReturnType<typeof report>) =>
  diagnostics.map(({ severity, message }) => `${severity} ${message}`);

it('proves objects of old versions, and reports each version once', () => {
  const old = report(text('apps/v1beta2', 'policy/v1beta1'));
  expect(told(old)).toEqual([
    'error apps/v1beta2 StatefulSet is gone since Kubernetes 1.16',
    'error policy/v1beta1 PodDisruptionBudget is gone since Kubernetes 1.25',
  ]);
  const current = report(text('apps/v1', 'policy/v1'));
  // The old budgets are found: no rule reports that there is none.
  const rulesOf = ({ sets }: typeof old) => sets.map(({ diagnostics }) => diagnostics.map(({ rule }) => rule));
  expect(rulesOf(old)).toEqual(rulesOf(current));
  expect(old.sets.map(({ name, verdict }) => [name, verdict])).toEqual([
    ['a', 'PROVED'],
    ['b', 'PROVED'],
  ]);
  expect([old.exitCode, current.exitCode]).toEqual([1, 0]);
});

it('only warns if the cluster still serves the version', () => {
  const { diagnostics, exitCode } = report(text('apps/v1', 'policy/v1beta1'), 24);
  expect(diagnostics.map(({ severity }) => severity)).toEqual(['warning']);
  expect(exitCode).toBe(0);
  expect(report(text('apps/v1', 'policy/v1beta1'), 25).exitCode).toBe(1);
});

it('selects by the labels of the template as the old version did, and advises to write the selector', () => {
  const { diagnostics, sets } = report(text('apps/v1beta1', 'policy/v1', false));
  expect(diagnostics[0].advice).toBe('write apiVersion: apps/v1, and selector: {matchLabels: {app: "db", set: "a"}}');
  expect(sets.map(({ verdict }) => verdict)).toEqual(['PROVED', 'PROVED']);
});
