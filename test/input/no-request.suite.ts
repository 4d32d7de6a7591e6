/** Goal: no kustomization makes the installed kustomize ask an address, or read a folder as it is on the disk. */
import { resolve } from 'path';
import { type ChartServer, startChartServer } from './merge/chart-server';
import { CORE } from '../../src/cli/core';
import type { Report } from '../../src/prove/report';
import { runCli } from '../cli/fake';
import { inScratchRepository, write } from '../cli/scratch-repository';
import { manyManifests } from '../cli/sets';

inScratchRepository();

const [, SET] = manyManifests(2);
let server: ChartServer;
beforeAll(async () => {
  server = await startChartServer();
});
afterAll(() => server.stop());

function prove(files: { readonly [path: string]: string }): Report {
  write({ 'app/db.yaml': SET, ...files });
  return JSON.parse(runCli(['prove', 'app', '--scenario', 'bootstrap', '--output', 'json'], CORE).out);
}

const plugin = (field: string): string =>
  `apiVersion: builtin\nkind: PatchTransformer\nmetadata: {name: a}\n${field}\n`;
const WITH_PLUGIN = 'resources: [db.yaml]\ntransformers: [plugin]\n';

// Go asks no proxy for an address of loopback, so only the reader keeps kustomize from it.
test.each<[string, (url: string) => { [path: string]: string }]>([
  ['a field in capitals', (url) => ({ 'app/kustomization.yaml': `resources: [db.yaml]\nBases: ["${url}"]\n` })],
  [
    'the path of a patch in capitals',
    (url) => ({ 'app/kustomization.yaml': `resources: [db.yaml]\npatches: [{PATH: "${url}"}]\n` }),
  ],
  [
    'a file that cannot be parsed',
    (url) => ({
      'app/kustomization.yaml': 'resources: [db.yaml, ../base]\n',
      'base/kustomization.yaml': `resources: ["${url}"]\n? [a]\n: b\n`,
    }),
  ],
  [
    'a plugin with a field in capitals',
    (url) => ({ 'app/kustomization.yaml': WITH_PLUGIN, 'app/plugin': plugin(`Path: ${url}`) }),
  ],
  [
    'a plugin that cannot be parsed',
    (url) => ({ 'app/kustomization.yaml': WITH_PLUGIN, 'app/plugin': `${plugin(`path: ${url}`)}a: [` }),
  ],
  [
    'a directory of plugins',
    (url) => ({
      'app/kustomization.yaml': WITH_PLUGIN,
      'app/plugin/kustomization.yaml': 'resources: [a.yaml]\n',
      'app/plugin/a.yaml': plugin(`path: ${url}`),
    }),
  ],
  [
    'a directory that patches its plugins',
    (url) => ({
      'app/kustomization.yaml': WITH_PLUGIN,
      'app/plugin/kustomization.yaml': `resources: [a.yaml]\npatches: [{patch: ${JSON.stringify(plugin(`path: ${url}`))}}]\n`,
      'app/plugin/a.yaml': plugin('path: a'),
    }),
  ],
  [
    'a path that climbs out of the copy',
    (url) => ({
      'app/kustomization.yaml': `resources: [db.yaml, "${'../'.repeat(40)}${resolve('base').slice(1)}"]\n`,
      'base/kustomization.yaml': `resources: ["${url}"]\n`,
    }),
  ],
])('%s', (_name, filesWith) => {
  const { diagnostics, sets } = prove(filesWith(`http://${server.host}/a.yaml`));
  expect(server.requests()).toEqual([]);
  expect([...diagnostics, ...sets.flatMap((set) => set.diagnostics)]).toContainEqual(
    expect.objectContaining({ rule: expect.stringMatching(/^manifest\/(left-out|not-rendered)$/) }),
  );
});

test('fields in other cases are read as kustomize reads them', () => {
  const patch =
    'apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: app1, namespace: team}\nspec: {replicas: 3}\n';
  const { sets } = prove({
    'app/kustomization.yaml': 'Resources: [db.yaml]\npatches: [{Path: patch.yaml}]\n',
    'app/patch.yaml': patch,
  });
  expect(sets).toMatchObject([{ replicas: 3 }]);
});

test('a folder that only lists built-in plugins is applied', () => {
  const { sets, diagnostics } = prove({
    'app/kustomization.yaml': WITH_PLUGIN,
    'app/plugin/kustomization.yaml': 'resources: [a.yaml]\n',
    'app/plugin/a.yaml':
      'apiVersion: builtin\nkind: ReplicaCountTransformer\nmetadata: {name: a}\nreplica: {name: app1, count: 4}\n' +
      'fieldSpecs: [{path: spec/replicas, kind: StatefulSet}]\n',
  });
  expect({ sets, diagnostics }).toMatchObject({ sets: [{ replicas: 4 }], diagnostics: [] });
});
