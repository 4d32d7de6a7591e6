/** Goal: a file that decides what is deployed, and that cannot be parsed, never counts as empty. */
import { rmSync, writeFileSync } from 'fs';
import { CORE } from '../../src/cli/core';
import { type Ran, runCli } from '../cli/fake';
import { git, inScratchRepository, write } from '../cli/scratch-repository';
import { manyManifests } from '../cli/sets';
import { IS_TEMPLATE, LEFT_OUT, pattern } from '../messages';

type Files = Readonly<Record<string, string>>;

inScratchRepository();
const [, SET] = manyManifests(2);
const prove = (path = '.'): Ran => runCli(['prove', path, '--scenario', 'bootstrap'], CORE);

const object = (apiVersion: string, kind: string, spec: string): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: db}\nspec:\n${spec.replace(/^/gm, '  ')}\n`;

const PLAIN: Files = {
  'db/set.yaml': SET,
  'db/quota.yaml': object('v1', 'ResourceQuota', 'hard: {pods: "9"}'),
  'cdk8s-stateful.yaml': 'ignore: [old]\n',
};
const KUSTOMIZE: Files = {
  'base/kustomization.yaml': 'resources: [set.yaml]\n',
  'base/set.yaml': SET,
  'prod/kustomization.yaml': 'resources: [../base]\npatches: [{path: patch.yaml, target: {kind: StatefulSet}}]\n',
  'prod/patch.yaml': '- {op: add, path: /spec/minReadySeconds, value: 5}\n',
};
const CHART: Files = {
  'db/Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0\n',
  'db/templates/set.yaml': SET,
  'db/values.yaml': 'stage: none\n',
  'db/values-prod.yaml': 'stage: prod\n',
};
const FLUX: Files = {
  ...CHART,
  'cluster/apps.yaml': object(
    'kustomize.toolkit.fluxcd.io/v1',
    'Kustomization',
    'path: ./apps\nprune: true\nsourceRef: {kind: GitRepository, name: flux-system}',
  ),
  'apps/release.yaml': object(
    'helm.toolkit.fluxcd.io/v2',
    'HelmRelease',
    'chart: {spec: {chart: ./db, sourceRef: {kind: GitRepository, name: flux-system}}}\n' +
      'valuesFrom: [{kind: ConfigMap, name: values}]',
  ),
  'apps/values.yaml': 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: values}\ndata: {values.yaml: "stage: a"}\n',
};
const SOURCE = 'source: {repoURL: "https://example.com/shop.git", path: db}';
const ARGO: Files = {
  ...CHART,
  'app.yaml': object('argoproj.io/v1alpha1', 'Application', SOURCE),
  'db/.argocd-source.yaml': 'helm: {releaseName: db}\n',
};
const applicationSet = (generator: string, more = ''): string =>
  object(
    'argoproj.io/v1alpha1',
    'ApplicationSet',
    `generators: [${generator}]\ntemplate: {metadata: {name: "{{name}}"}, spec: {${SOURCE}}}\n${more}`,
  );
const GENERATED: Files = {
  ...CHART,
  'set.yaml': applicationSet('{git: {repoURL: "https://example.com/shop.git", files: [{path: "stages/*.yaml"}]}}'),
  'stages/prod.yaml': 'name: prod\n',
};
const LISTED: Files = {
  ...CHART,
  'set.yaml': applicationSet('{list: {elementsYaml: "[{name: prod}]"}}', 'templatePatch: "spec: {project: shop}"'),
};
const HELMFILE: Files = {
  ...CHART,
  'helmfile.yaml': 'releases:\n- name: db\n  chart: ./db\n  values: [prod.yaml]\n',
  'prod.yaml': 'stage: prod\n',
};
const SYNTHESIZED: Files = { 'db/set.txt': SET, 'db/dist/db.k8s.yaml': SET, '.gitignore': 'dist\nnode_modules\n' };
const SYNTHESIS = 'mkdir -p dist && cp set.txt dist/db.k8s.yaml';
const CDK8S: Files = { ...SYNTHESIZED, 'db/cdk8s.yaml': `app: ${SYNTHESIS}\n` };
const SCRIPT: Files = {
  ...SYNTHESIZED,
  'db/package.json': JSON.stringify({ scripts: { synth: SYNTHESIS }, dependencies: { cdk8s: '^2' } }),
  'db/node_modules/.keep': '',
};

const conflict = (text: string): string => `<<<<<<< HEAD\n${text}=======\n${text}>>>>>>> main\n`;
const replace = (before: string, after: string) => (text: string) => text.replace(before, after);

test.each<[string, string, Files, (text: string) => string]>([
  ['prod/kustomization.yaml', 'a conflict', KUSTOMIZE, conflict],
  ['prod/kustomization.yaml', 'a space too many', KUSTOMIZE, replace('patches', ' patches')],
  ['base/kustomization.yaml', 'a tab', KUSTOMIZE, replace(' [set.yaml]', '\n\t- set.yaml')],
  ['base/kustomization.yaml', 'no colon', KUSTOMIZE, replace(':', '')],
  ['base/kustomization.yaml', 'no list', KUSTOMIZE, replace('[set.yaml]', 'set.yaml')],
  ['base/kustomization.yaml', 'a misspelt field', KUSTOMIZE, replace('resources', 'resource')],
  ['prod/patch.yaml', 'a conflict', KUSTOMIZE, conflict],
  ['db/quota.yaml', 'a conflict', PLAIN, conflict],
  ['db/set.yaml', 'an indented first line', PLAIN, (text) => ` a: b\n${text}`],
  ['cdk8s-stateful.yaml', 'a conflict', PLAIN, conflict],
  ['db/Chart.yaml', 'a conflict', CHART, conflict],
  ['db/values.yaml', 'a conflict', CHART, conflict],
  ['db/values-prod.yaml', 'a conflict', CHART, conflict],
  ['cluster/apps.yaml', 'a conflict', FLUX, conflict],
  ['apps/release.yaml', 'a conflict', FLUX, conflict],
  ['apps/values.yaml', 'a conflict', FLUX, conflict],
  ['apps/values.yaml', 'broken values', FLUX, replace('stage: a', 'stage: [a')],
  ['app.yaml', 'a conflict', ARGO, conflict],
  ['db/.argocd-source.yaml', 'a conflict', ARGO, conflict],
  ['stages/prod.yaml', 'a conflict', GENERATED, conflict],
  ['set.yaml', 'broken elements', LISTED, replace('prod}]', 'prod')],
  ['set.yaml', 'a broken patch', LISTED, replace('shop}"', 'shop"')],
  ['helmfile.yaml', 'a conflict', HELMFILE, conflict],
  ['prod.yaml', 'a conflict', HELMFILE, conflict],
  ['db/cdk8s.yaml', 'a conflict', CDK8S, conflict],
  ['db/package.json', 'a conflict', SCRIPT, conflict],
])('%s with %s', (file, _, files, damage) => {
  write(files);
  git('add', '.');
  git('commit', '-qm', 'Run a database');
  expect(prove()).toMatchObject({ exitCode: 0 });
  write({ [file]: damage(files[file]) });
  expect([2, 3]).toContain(prove().exitCode);
  const plan = runCli(['plan', 'HEAD'], CORE);
  expect([1, 2]).toContain(plan.exitCode);
  expect(plan.out).not.toMatch(/REMOVED +app1/);
});

test.each([
  ['prod/kustomization.yaml', '.', 'resources: [../base]\n namespace: prod\n'],
  // kustomize builds nothing from it, without an error.
  ['prod/kustomization.yaml', '.', ' namespace: prod\nresources: [../base]\n'],
  ['base/kustomization.yaml', 'prod', 'resources:\n\t- set.yaml\n'],
])('a syntax error in %s is reported at its line by prove %s', (file, path, text) => {
  write({ ...KUSTOMIZE, [file]: text });
  expect(prove(path)).toMatchObject({ exitCode: 2, out: expect.stringContaining(`${file}:2:`) });
});

test.each([
  ['a template', 'namespace: {{ name }}-prod\nresources: [../base]\n', pattern`${IS_TEMPLATE}`],
  ['a missing base', 'resources: [../bas]\n', pattern`\.\./bas ${LEFT_OUT}`],
])('a kustomization with %s is named, and fails nothing', (_, text, expected) => {
  write({ ...KUSTOMIZE, 'prod/kustomization.yaml': text });
  expect(prove()).toMatchObject({ exitCode: 0, out: expect.stringMatching(expected) });
});

test('a JSON manifest that PowerShell wrote is not skipped', () => {
  const set = { apiVersion: 'apps/v1', kind: 'StatefulSet', metadata: { name: 'without-spec' } };
  writeFileSync('set.json', `\uFEFF${JSON.stringify(set)}`, 'utf16le');
  expect(prove().out).toContain('without-spec');
});

test.each(['db/dist', 'db/dist/db.k8s.yaml'])('an app with only a script does not pass without %s', (path) => {
  write(SCRIPT);
  rmSync(path, { recursive: true });
  expect(prove()).toMatchObject({ exitCode: 3, out: expect.stringContaining('cd db && npm run synth') });
});
