/** Goal: a change of a release or a chart that was not opened never passes. */
import { application, merge, plan, resource, yaml, kustomization } from './repository';
import { inScratchRepository } from '../../cli/scratch-repository';
import { planOf } from '../../plan/manifests';

inScratchRepository();

const ADDRESS = 'https://charts.example.invalid';
const SOURCE = resource('source.toolkit.fluxcd.io/v1', 'HelmRepository', 'vendor', { spec: { url: ADDRESS } });
const release = (enabled: boolean, name = 'notes') =>
  resource('helm.toolkit.fluxcd.io/v2', 'HelmRelease', name, {
    spec: {
      chart: { spec: { chart: 'notes', version: '1.0.0', sourceRef: { kind: 'HelmRepository', name: 'vendor' } } },
      values: { persistence: { enabled } },
    },
  });
const chartOfArgo = (targetRevision: string) =>
  application('notes', { source: { repoURL: ADDRESS, chart: 'notes', targetRevision } });
const chartOfK3s = (version: string) =>
  resource('helm.cattle.io/v1', 'HelmChart', 'notes', { spec: { chart: 'notes', version } });
const other = (size: number) => resource('example.com/v1', 'Widget', 'notes', { spec: { size } });
const settings = (level: string) => resource('v1', 'ConfigMap', 'settings', { data: { level } });

const CHANGES: [string, object[], object[], exitCode: number][] = [
  ['the values of a HelmRelease', [SOURCE, release(true)], [SOURCE, release(false)], 3],
  ['a new HelmRelease', [SOURCE], [SOURCE, release(true)], 3],
  ['a removed HelmRelease', [SOURCE, release(true)], [SOURCE], 3],
  ['the chart of an Application', [chartOfArgo('1.0.0')], [chartOfArgo('2.0.0')], 3],
  ['a HelmChart of k3s', [chartOfK3s('1.0.0')], [chartOfK3s('2.0.0')], 3],
  ['an unknown kind', [other(1)], [other(2)], 0],
];

test.each(CHANGES)('%s in a repository', (_, old, written, exitCode) => {
  merge({ 'apps/notes.yaml': yaml(...old) }, { 'apps/notes.yaml': yaml(...written) });
  expect(plan().exitCode).toBe(exitCode);
});

test.each(CHANGES)('%s in two files', (_, old, written, exitCode) => {
  expect(planOf(yaml(...old), yaml(...written)).exitCode).toBe(exitCode);
});

test('the last line names the way to an answer', () => {
  merge({ 'apps/notes.yaml': yaml(SOURCE, release(true)) }, { 'apps/notes.yaml': yaml(SOURCE, release(false)) });
  expect(plan().last).toBe('Exit 3: inconclusive: add --fetch to open what has changed.');
});

test('a release that the change does not touch is no reason', () => {
  merge(
    { 'apps/notes.yaml': yaml(SOURCE, release(true)), 'apps/settings.yaml': yaml(settings('info')) },
    { 'apps/settings.yaml': yaml(settings('debug')) },
  );
  expect(plan().exitCode).toBe(0);
});

test('a release under ignore is no reason', () => {
  merge(
    { 'apps/notes.yaml': yaml(SOURCE, release(true)), 'cdk8s-stateful.yaml': 'ignore: [apps]' },
    { 'apps/notes.yaml': yaml(SOURCE, release(false)) },
  );
  expect(plan().exitCode).toBe(0);
});

test.each<[string, object, number]>([
  ['a label', { labels: { team: 'shop' } }, 0],
  ['the declaration as disposable', { annotations: { 'cdk8s-stateful/disposable': 'true' } }, 1],
])('a Kustomization gets %s', (_, metadata, exitCode) => {
  const old = kustomization('notes', './apps');
  merge(
    { 'clusters/apps.yaml': yaml(old), 'apps/settings.yaml': yaml(settings('info')) },
    { 'clusters/apps.yaml': yaml({ ...old, metadata: { ...old.metadata, ...metadata } }) },
  );
  expect(plan().exitCode).toBe(exitCode);
});

test('a Kustomization of a folder gets another interval', () => {
  merge(
    { 'clusters/apps.yaml': yaml(kustomization('notes', './apps')), 'apps/settings.yaml': yaml(settings('info')) },
    { 'clusters/apps.yaml': yaml(kustomization('notes', './apps', { interval: '5m' })) },
  );
  expect(plan().exitCode).toBe(0);
});

test('values that an ApplicationSet of unknown clusters may read', () => {
  const source = { repoURL: ADDRESS, chart: 'notes', helm: { valueFiles: ['$own/values/{{name}}.yaml'] } };
  const spec = { generators: [{ clusters: {} }], template: { metadata: { name: '{{name}}' }, spec: { source } } };
  const set = resource('argoproj.io/v1alpha1', 'ApplicationSet', 'notes', { spec });
  merge(
    { 'apps/set.yaml': yaml(set), 'values/prod.yaml': 'persistence: true' },
    { 'values/prod.yaml': 'persistence: false' },
  );
  expect(plan().exitCode).toBe(3);
});
