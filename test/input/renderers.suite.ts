/** Copies of kustomizations and charts, built by the installed kustomize and helm. */
import { mkdirSync, symlinkSync } from 'fs';
import { CORE } from '../../src/cli/core';
import type { Report } from '../../src/prove/report';
import { runCli } from '../cli/fake';
import { git, inScratchRepository, write } from '../cli/scratch-repository';
import { manyManifests } from '../cli/sets';
import { SET_SWITCHED_OFF } from '../messages';

inScratchRepository();

const [, SET] = manyManifests(2);

function prove(files: { readonly [path: string]: string }) {
  write(files);
  const { exitCode, sets, diagnostics } = JSON.parse(
    runCli(['prove', '.', '--scenario', 'bootstrap', '--output', 'json'], CORE).out,
  ) as Report;
  return {
    exitCode,
    sets: sets.map(({ namespace, name, replicas }) => `${namespace}/${name} ${replicas}`),
    diagnostics,
    reports: sets,
  };
}

const REMOTE = 'resources: [db.yaml, "https://example.com/install.yaml"]\n';
const PATCH = 'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: webhook}\nspec: {replicas: 2}\n';
const OWN_PATCH =
  'apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: app1, namespace: team}\nspec: {replicas: 3}\n';

describe('a kustomization is built without what cannot be had', () => {
  test.each([
    ['a remote resource', REMOTE, 2],
    ['the patch of a remote object', `${REMOTE}patches: [{path: patches.yaml}]\n`, 3],
    ['the same in the older field', `${REMOTE}patchesStrategicMerge: [patches.yaml]\n`, 3],
    ['its replicas', `${REMOTE}replicas: [{name: webhook, count: 2}, {name: app1, count: 4}]\n`, 4],
    [
      'a ConfigMap that is merged into a remote one',
      `${REMOTE}configMapGenerator: [{name: remote, behavior: merge, literals: [a=b]}]\n`,
      2,
    ],
    [
      'a replacement from it',
      `${REMOTE}replacements: [{source: {kind: Certificate, name: a}, targets: [{select: {kind: Service}, fieldPaths: [metadata.name]}]}]\n`,
      2,
    ],
    ['an env file', 'resources: [db.yaml]\nsecretGenerator: [{name: a, envs: [.env]}]\n', 2],
    ['a chart', 'resources: [db.yaml]\nhelmCharts: [{name: redis, repo: "oci://example.com"}]\n', 2],
    ['a plugin', 'resources: [db.yaml]\ngenerators: [ksops.yaml]\n', 2],
  ])('%s', (_name, kustomization, replicas) => {
    const files = {
      'db.yaml': SET,
      'patches.yaml': `${PATCH}---\n${OWN_PATCH}`,
      'ksops.yaml': 'apiVersion: viaduct.ai/v1\nkind: ksops\nmetadata: {name: a}\n',
    };
    const { exitCode, reports, diagnostics } = prove({ ...files, 'kustomization.yaml': kustomization });
    expect(diagnostics).toMatchObject([{ rule: 'manifest/left-out' }]);
    expect([exitCode, reports.filter(({ aside }) => aside === undefined).map((set) => set.replicas)]).toEqual([
      0,
      [replicas],
    ]);
  });

  test('a base of which nothing remains', () => {
    const files = { 'crds/kustomization.yaml': 'resources: ["https://example.com/crds.yaml"]\n', 'db/db.yaml': SET };
    expect(prove({ ...files, 'db/kustomization.yaml': 'resources: [../crds, db.yaml]\n' })).toMatchObject({
      exitCode: 0,
      sets: ['team/app1 2'],
    });
  });

  test('an env file that git ignores changes nothing in a plan', () => {
    const set = SET.replace('        image:', '        envFrom: [{secretRef: {name: a}}]\n        image:');
    write({
      '.gitignore': '.env\n',
      '.env': 'A=b\n',
      'db.yaml': set,
      'kustomization.yaml': 'namespace: team\nresources: [db.yaml]\nsecretGenerator: [{name: a, envs: [.env]}]\n',
    });
    git('add', '.');
    git('commit', '-qm', 'one');
    write({ 'db.yaml': `${set}# touched\n` });
    expect(JSON.parse(runCli(['plan', 'HEAD', '--output', 'json']).out)).toMatchObject({
      exitCode: 0,
      sets: [{ rollout: false }],
    });
  });

  test('an error in the copy names the files of the repository, the same each time', () => {
    const files = { 'db/db.yaml': `${SET}---\na: [`, 'db/kustomization.yaml': REMOTE };
    expect(prove(files)).toMatchObject({ exitCode: 3, diagnostics: prove(files).diagnostics });
    expect(prove(files).diagnostics[0].message).not.toContain('cdk8s-stateful-');
  });
});

test('Flux adds a component, a patch, a namespace and a prefix to a plain folder', () => {
  expect(
    prove({
      'flux.yaml': `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: {name: db}
spec:
  path: ./apps
  targetNamespace: shop
  namePrefix: eu-
  components: [../ha]
  patches: [{target: {kind: StatefulSet}, patch: '[{"op": "replace", "path": "/spec/podManagementPolicy", "value": "Parallel"}]'}]
`,
      'apps/db.yaml': SET,
      'ha/kustomization.yaml':
        'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\npatches: [{path: ../shared/three.yaml}]\n',
      'shared/three.yaml': OWN_PATCH,
    }),
  ).toMatchObject({ exitCode: 0, sets: ['shop/eu-app1 3'], reports: [{ podManagementPolicy: 'Parallel' }] });
});

describe('a chart', () => {
  const chart = (name: string, more = ''): string => `apiVersion: v2\nname: ${name}\nversion: 1.0.0\n${more}`;
  const template = SET.replace('replicas: 2', 'replicas: {{ required "name the replicas" .Values.replicas }}').replace(
    / +resources:.*\n/,
    '',
  );

  test('gets its file:// dependencies, and findings are at their files', () => {
    const { sets, reports, diagnostics } = prove({
      'shop/Chart.yaml': chart(
        'shop',
        'dependencies:\n- {name: db, alias: main, version: 1.0.0, repository: "file://../db"}\n- {name: cache, version: 1.0.0, repository: "oci://example.com"}\n',
      ),
      'shop/values.yaml': 'main: {replicas: 3}\n',
      'db/Chart.yaml': chart('db'),
      'db/values.yaml': 'replicas: 2\n',
      'db/templates/set.yaml': template,
    });
    expect(sets).toEqual(['team/app1 2', 'team/app1 3']);
    expect(reports[1].where.file).toBe('db/templates/set.yaml');
    expect(diagnostics).toMatchObject([{ rule: 'manifest/left-out', where: { file: 'shop/Chart.yaml', line: 6 } }]);
  });

  test('has a dependency that is a link in its folder charts', () => {
    write({
      'lib/Chart.yaml': chart('lib', 'type: library\n'),
      'lib/templates/_set.tpl': `{{ define "set" }}\n${SET}{{ end }}`,
    });
    mkdirSync('db/charts', { recursive: true });
    symlinkSync('../../lib', 'db/charts/lib');
    const files = {
      'db/Chart.yaml': chart('db', 'dependencies: [{name: lib, version: 1.0.0}]\n'),
      'db/templates/set.yaml': '{{ include "set" . }}',
    };
    expect(prove(files)).toMatchObject({ sets: ['team/app1 2'], diagnostics: [] });
  });

  test('that requires a value is reported at its template, or proved with the values of chart-testing', () => {
    const files = { 'db/Chart.yaml': chart('db'), 'db/templates/set.yaml': template };
    expect(prove(files)).toMatchObject({
      exitCode: 3,
      diagnostics: [{ where: { file: 'db/templates/set.yaml', line: 11 } }],
    });
    expect(prove({ 'db/ci/ha-values.yaml': 'replicas: 3\n' })).toMatchObject({
      exitCode: 0,
      reports: [{ unit: 'db + ci/ha-values.yaml', replicas: 3 }],
    });
  });

  test('with a set of a removed API version has its findings at the template', () => {
    const { reports, diagnostics } = prove({
      'db/Chart.yaml': chart('db'),
      'db/templates/set.yaml': SET.replace('apps/v1', 'apps/v1beta2'),
    });
    expect([reports[0].where.file, diagnostics[0].where]).toMatchObject([
      'db/templates/set.yaml',
      { file: 'db/templates/set.yaml', line: 6 },
    ]);
  });

  test('whose values switch its set off says so', () => {
    const { exitCode, diagnostics } = prove({
      'db/Chart.yaml': chart('db'),
      'db/templates/set.yaml': `{{ if .Values.on }}\n${SET}{{ end }}\n`,
    });
    expect([exitCode, diagnostics[0].message]).toEqual([0, expect.stringContaining(SET_SWITCHED_OFF)]);
  });

  test('need not request cpu or memory in its own values, and its users do', () => {
    const rulesOf = (files: { readonly [path: string]: string }) =>
      prove(files).reports[0].diagnostics.map(({ rule }) => rule);
    expect(
      rulesOf({ 'db/Chart.yaml': chart('db'), 'db/values.yaml': 'replicas: 2\n', 'db/templates/set.yaml': template }),
    ).not.toContain('hygiene/resources');
    expect(
      rulesOf({ 'prod.yaml': 'replicas: 3\n', 'cdk8s-stateful.yaml': 'units: [{path: db, values: [prod.yaml]}]\n' }),
    ).toContain('hygiene/resources');
  });
});
