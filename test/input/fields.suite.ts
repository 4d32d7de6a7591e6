/** The fields of Flux and Argo CD: each one in their schemas has a use, and those that are read have their effect. */
import { spawnSync } from 'child_process';
import { readdirSync, readFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { load } from 'js-yaml';
import { application, claim, type Files, kustomization, merge, OWN, plan, resource, yaml } from './merge/repository';
import { unreadFields } from '../../src/input/gitops/fields';
import { typed } from '../../src/manifest/api/typed';
import { isObject, type Json, type JsonObject } from '../../src/manifest/json';
import { inScratchRepository } from '../cli/scratch-repository';

inScratchRepository();

/** A value with every field of a schema. */
function withAllFields(schema: Json | undefined): Json {
  if (!isObject(schema)) return 'set';
  if (isObject(schema.items)) return schema.items.properties === undefined ? [] : [withAllFields(schema.items)];
  if (!isObject(schema.properties)) return 'set';
  return Object.fromEntries(Object.entries(schema.properties).map(([name, field]) => [name, withAllFields(field)]));
}

test.each([
  ['github.com/fluxcd/kustomize-controller@v1.10.3', 'config/crd/bases'],
  ['github.com/fluxcd/helm-controller@v1.7.3', 'config/crd/bases'],
  ['github.com/fluxcd/source-controller@v1.10.3', 'config/crd/bases'],
  ['github.com/argoproj/argo-cd/v3@v3.6.7', 'manifests/crds'],
])('no field in the schemas of %s is unknown', (module, path) => {
  const go = (...args: string[]) => spawnSync('go', args, { cwd: tmpdir(), encoding: 'utf8' }).stdout.trim();
  // This also unpacks a module that needs a newer Go, and then fails.
  go('mod', 'download', module);
  const folder = join(go('env', 'GOMODCACHE'), module, path);
  const files = readdirSync(folder).filter((name) => /fluxcd|^application/.test(name));
  expect(files).not.toEqual([]);
  for (const file of files) {
    const { spec } = typed(load(readFileSync(join(folder, file), 'utf8')) as Json, 'CustomResourceDefinition');
    for (const { schema } of spec!.versions!) {
      const object = { ...(withAllFields(schema!.openAPIV3Schema) as JsonObject), kind: spec!.names.kind };
      expect(unreadFields(object).filter(({ use }) => use === 'unknown')).toEqual([]);
    }
  }
});

const chart = (name = '{{ .Values.name }}'): Files => ({
  'chart/Chart.yaml': 'apiVersion: v2\nname: blog\nversion: 1.0.0',
  'chart/values.yaml': 'name: posts',
  'chart/templates/claim.yaml': yaml(claim(name)),
});
const source = (helm: object) => ({ repoURL: OWN, path: 'chart', helm });
const argo = (helm: object): Files => ({ 'sync.yaml': yaml(application('blog', { source: source(helm) })) });
const hydrated = (helm: object): Files => ({
  'sync.yaml': yaml(application('blog', { sourceHydrator: { drySource: source(helm) } })),
});
const release = (spec: object): Files => ({
  'sync.yaml': yaml(
    resource('v1', 'ConfigMap', 'hosts', { data: { all: 'a,b' } }),
    resource('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'blog', {
      spec: { chart: { spec: { chart: './chart', sourceRef: { kind: 'GitRepository', name: 'own' } } }, ...spec },
    }),
  ),
});
const valueFile = (name: string): Files => ({
  ...argo({ valueFiles: [name], ignoreMissingValueFiles: true }),
  'chart/live/blog.yaml': 'name: data',
});
const RENAMED = { 'chart/live/blog.yaml': 'name: other' };

test.each<[string, Files, Files]>([
  ['a pattern in valueFiles', valueFile('**/[a-c]*g.yaml'), RENAMED],
  ['a variable in valueFiles', valueFile('live/$ARGOCD_APP_NAME.yaml'), RENAMED],
  ['helm.namespace', chart('{{ .Release.Namespace }}'), argo({ namespace: 'office' })],
  ['helm.kubeVersion', chart('v{{ .Capabilities.KubeVersion.Minor }}'), argo({ kubeVersion: '1.20.0' })],
  ['helm.apiVersions', chart('is-{{ .Capabilities.APIVersions.Has `a.io/v1` }}'), argo({ apiVersions: ['a.io/v1'] })],
  ['sourceHydrator', hydrated({}), hydrated({ valuesObject: { name: 'other' } })],
  [
    'ignoreMissingComponents',
    {
      'sync.yaml': yaml(kustomization('blog', './blog', { components: ['../absent'], ignoreMissingComponents: true })),
      'blog/claim.yaml': yaml(claim('posts')),
    },
    { 'blog/claim.yaml': yaml(claim('other')) },
  ],
])('a claim is deleted under %s', (_name, before, after) => {
  merge({ ...chart(), ...argo({}), ...before }, after);
  const { rows, notChecked } = plan();
  expect([rows, notChecked]).toEqual([[expect.stringMatching(/^DATA LOSS/)], undefined]);
});

const KEEP = { commonMetadata: { annotations: { 'helm.sh/resource-policy': 'keep' } } };
const named = (value: string) => argo({ parameters: [{ name: 'name', value }] });

test.each<[string, Files, Files]>([
  ['a variable in a parameter', named('blog'), named('${ARGOCD_APP_NAME}')],
  ['keep in commonMetadata', release(KEEP), release({ ...KEEP, values: { name: 'other' } })],
  ['preserveValues', release({ values: { name: 'data' } }), release({ upgrade: { preserveValues: true } })],
  [
    'a literal value',
    release({}),
    release({
      valuesFrom: [{ kind: 'ConfigMap', name: 'hosts', valuesKey: 'all', targetPath: 'hosts', literal: true }],
    }),
  ],
])('nothing fails under %s', (_name, before, after) => {
  merge({ ...chart(), ...before }, after);
  expect(plan().exitCode).toBe(0);
});
