/** A merge after which a unit cannot be rendered fails. Only a part that cannot be had leaves the plan inconclusive. */
import {
  application,
  change,
  claim,
  deployment,
  type Files,
  kustomization,
  merge,
  OWN,
  plan,
  resource,
  yaml,
} from './merge/repository';
import { inScratchRepository } from '../cli/scratch-repository';
import { BROKEN_BEFORE, FILE_NOT_THERE } from '../messages';

inScratchRepository();

const BLOG = yaml(deployment('blog', 'blog:1', 'posts'), claim('posts'));
const FLUX = { 'cluster/blog.yaml': yaml(kustomization('blog', './blog')) };
const BUILT = { 'blog/kustomization.yaml': 'resources: [app.yaml]', 'blog/app.yaml': BLOG };
const CHART = {
  'blog/Chart.yaml': 'apiVersion: v2\nname: blog\nversion: 1.0.0',
  'blog/values.yaml': 'tag: 1',
  'blog/values-prod.yaml': 'tag: 2',
  'blog/templates/app.yaml': BLOG.replace('blog:1', 'blog:{{ .Values.tag }}'),
};
const ARGO = {
  ...CHART,
  'argo.yaml': yaml(
    application('blog', { source: { repoURL: OWN, path: 'blog', helm: { valueFiles: ['values-prod.yaml'] } } }),
  ),
};
const release = (spec: object = {}): Files => ({
  'release.yaml': yaml(
    resource('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'blog', {
      spec: { chart: { spec: { chart: './blog', sourceRef: { kind: 'GitRepository', name: 'own' } } }, ...spec },
    }),
  ),
});
const HELMFILE = {
  ...CHART,
  'helmfile.yaml': 'releases:\n- {name: blog, chart: ./blog, values: [own.yaml]}',
  'own.yaml': 'tag: 3',
};
const environments = (file: string): Files => ({
  ...CHART,
  'helmfile.yaml.gotmpl': `environments:\n  default: {}\n  prod:\n    values:\n    - ${file}\n---
releases:\n- name: blog\n  chart: ./blog\n  values:\n  - tag: {{ .Values.blog.tag }}\n`,
  'stages/prod.vars': 'blog: {tag: 3.0.0}',
});
const BAD_PATCH = { target: { kind: 'Deployment' }, patch: '[{"op": "remove", "path": "/spec/absent"}]' };

test.each<[string, Files, Files, string]>([
  ['a removed resource', { ...FLUX, ...BUILT }, { 'blog/app.yaml': undefined }, 'app.yaml'],
  ['the same without a tool', BUILT, { 'blog/app.yaml': undefined }, 'app.yaml'],
  ['a tab in a resource', { ...FLUX, ...BUILT }, { 'blog/app.yaml': 'kind: A\n\tb: c' }, 'app.yaml'],
  ['a tab in a kustomization', BUILT, { 'blog/kustomization.yaml': 'resources:\n\t- app.yaml' }, 'kustomization.yaml'],
  [
    'a wrong patch',
    BUILT,
    { 'blog/kustomization.yaml': yaml({ resources: ['app.yaml'], patches: [BAD_PATCH] }) },
    'absent',
  ],
  [
    'a removed declaration that its parent still lists',
    { ...FLUX, ...BUILT, 'cluster/kustomization.yaml': 'resources: [blog.yaml]' },
    { 'cluster/blog.yaml': undefined },
    'blog.yaml',
  ],
  [
    'a tab in an Application that lies in its chart',
    { ...CHART, 'blog/argo.yaml': ARGO['argo.yaml'], 'cluster/kustomization.yaml': 'resources: [../blog/argo.yaml]' },
    { 'blog/argo.yaml': 'kind: A\n\tb: c' },
    'argo.yaml',
  ],
  ['broken values of a chart that nothing points at', CHART, { 'blog/values-prod.yaml': 'a: [' }, 'values-prod.yaml'],
  ['removed values of an Application', ARGO, { 'blog/values-prod.yaml': undefined }, 'values-prod.yaml'],
  [
    'a wrong post-renderer',
    { ...CHART, ...release() },
    release({ postRenderers: [{ kustomize: { patches: [BAD_PATCH] } }] }),
    'absent',
  ],
  ['broken values of a helmfile', HELMFILE, { 'own.yaml': 'a: [' }, 'own.yaml'],
  ['removed values of a helmfile', HELMFILE, { 'own.yaml': undefined }, 'own.yaml'],
  ['a tab in a helmfile', HELMFILE, { 'helmfile.yaml': 'releases:\n\t- name: blog' }, 'tab'],
  [
    'a removed value of an environment',
    environments('stages/prod.vars'),
    { 'stages/prod.vars': 'a: b' },
    'no entry for key',
  ],
])('%s is REJECTED, and nothing looks removed', (_name, before, after, words) => {
  merge(before, after);
  const { exitCode, rows, objects } = plan();
  expect({ exitCode, rows }).toEqual({ exitCode: 1, rows: [expect.stringMatching(/^REJECTED/)] });
  expect(objects.flatMap(({ errors }) => errors)[0].message).toContain(words);
  expect(plan(['--accept', `${rows[0].split(' ')[1]}/rejected=known`]).exitCode).toBe(0);
});

test('the repair of such a merge does not fail, and blames the old version', () => {
  merge({ ...FLUX, ...BUILT, 'blog/app.yaml': 'kind: A\n\tb: c' }, BUILT);
  expect(plan()).toMatchObject({ exitCode: 3, rows: [], text: expect.stringContaining(BROKEN_BEFORE) });
});

test('a new kustomization that no tool applies gets a warning if it names a missing file', () => {
  merge({ 'README.md': 'text' }, { ...BUILT, 'blog/kustomization.yaml': 'resources: [app.yaml, claim.yaml]' });
  expect(plan()).toMatchObject({
    exitCode: 0,
    diagnostics: [{ severity: 'warning', message: expect.stringContaining(`claim.yaml, ${FILE_NOT_THERE}`) }],
  });
});

test('Flux takes a kustomization without resources, which kustomize refuses, and prunes', () => {
  merge({ ...FLUX, ...BUILT }, { 'blog/kustomization.yaml': 'resources:\n# - app.yaml' });
  expect(plan().rows).toContain('DATA LOSS blog');
});

test('a helmfile whose releases stay as they are does not count as unread', () => {
  merge(HELMFILE, { 'helmfile.yaml': `# All releases\n${HELMFILE['helmfile.yaml']}` });
  expect(plan().last).toBe('Exit 0: nothing changes.');
});

test('a file in a submodule cannot be had', () => {
  merge(
    { ...FLUX, ...BUILT, '.gitmodules': '[submodule "vendor"]\n\tpath = vendor\n' },
    { 'blog/kustomization.yaml': 'resources: [app.yaml, ../vendor/base]' },
  );
  expect(plan()).toMatchObject({ exitCode: 3, rows: [] });
});

test.each([
  ['{{ fail "no" }}', 1],
  ['{{ $live := include "live" . }}{{ if $live }}{{ end }}\n{{ if .Values.tag }}\n{{ fail "no" }}{{ end }}', 1],
  ['{{ $live := include "live" . }}\n{{ if not $live }}\n{{ fail "no" }}{{ end }}', 3],
  [
    '{{ $ok := false }}{{ if include "live" . }}{{ $ok = true }}{{ end }}\n{{ if not $ok }}\n{{ fail "no" }}{{ end }}',
    3,
  ],
  ['{{ required "no" (include "outer" .) }}', 3],
])('in a chart with lookup, %j gives exit %i', (template, exitCode) => {
  const helpers = `{{ define "outer" }}{{ include "live" . }}{{ end }}
{{ define "live" }}{{ with lookup "v1" "Secret" "a" "b" }}yes{{ end }}{{ end }}`;
  merge({ ...CHART, ...release(), 'blog/templates/_helpers.tpl': helpers }, { 'blog/templates/NOTES.txt': template });
  expect(plan().exitCode).toBe(exitCode);
});

test.each([
  'stages/prod.vars',
  'stages/{{ .Environment.Name }}.vars',
  '{{ printf "stages/%s.vars" .Environment.Name }}',
])('the values %s of a helmfile are read, beside an unusable default environment', (file) => {
  merge(environments(file), { 'stages/prod.vars': 'blog: {tag: 3.0.1}' });
  expect(plan()).toMatchObject({ exitCode: 0, rows: ['ROLLS blog'], statuses: { 'stages/prod.vars': 'judged' } });
});

test('a generator of encrypted Secrets is named only if its files change', () => {
  const encrypted = {
    'blog/kustomization.yaml': 'resources: [app.yaml]\ngenerators: [ksops.yaml]',
    'blog/ksops.yaml': yaml(
      resource('viaduct.ai/v1', 'ksops', 'secrets', { secretFrom: [{ files: ['key=login.enc'] }] }),
    ),
    'blog/login.enc': 'a',
  };
  merge({ ...BUILT, ...encrypted }, { 'blog/app.yaml': BLOG.replace('blog:1', 'blog:2') });
  expect(plan().notChecked).toBeUndefined();
  change({ 'blog/login.enc': 'b' });
  expect(plan().notChecked).toMatchObject([{ name: 'ksops.yaml' }]);
});

describe('a remote base that only one version has, and that is not fetched', () => {
  const BASE = 'https://git.example.invalid/operator//config?ref=v1';
  const FILES = { 'app/web.yaml': yaml(deployment('web', 'web:1')), 'app/files.yaml': yaml(claim('files')) };
  const planOfResources = (before: string[], after: string[], changed: object = {}) => {
    const file = (resources: string[]) => ({ 'app/kustomization.yaml': yaml({ resources }) });
    merge({ ...FILES, ...file(before) }, { ...file(after), ...changed });
    return plan();
  };

  test('does not hide a PVC that goes with it', () => {
    const { exitCode, rows } = planOfResources(['web.yaml', 'files.yaml', BASE], ['web.yaml']);
    expect(rows).toEqual([expect.stringMatching(/ files$/)]);
    expect(exitCode).not.toBe(0);
  });

  test('does not pass if it goes, because its objects are not known', () => {
    expect(planOfResources(['web.yaml', BASE], ['web.yaml']).exitCode).toBe(3);
  });

  test('may have had the objects that come when it goes, and hides no other change', () => {
    const changed = {
      'app/web.yaml': yaml(deployment('web', 'web:2')),
      'app/api.yaml': yaml(deployment('api', 'api:1')),
    };
    expect(planOfResources(['web.yaml', BASE], ['web.yaml', 'api.yaml'], changed)).toMatchObject({
      exitCode: 3,
      rows: ['ROLLS web'],
    });
  });

  test('may have the PVC that goes when it comes', () => {
    const { exitCode, rows, text } = planOfResources(['web.yaml', 'files.yaml'], ['web.yaml', BASE]);
    expect({ exitCode, rows }).toEqual({ exitCode: 3, rows: [] });
    expect(text).toContain('PersistentVolumeClaim files is removed, unless');
  });

  test('does not hide the other changes when it comes', () => {
    const changed = { 'app/web.yaml': yaml(deployment('web', 'web:2')) };
    expect(planOfResources(['web.yaml'], ['web.yaml', BASE], changed)).toMatchObject({
      exitCode: 3,
      rows: ['ROLLS web'],
    });
  });
});
