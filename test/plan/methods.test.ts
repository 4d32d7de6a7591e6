/**
 * Goal: under each method, the model stores or refuses each generated edit as a real API server of 1.34 does.
 * test/cluster-bench/plan-methods.suite.ts records the answers.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { whereOf } from '../../src/environment/options';
import type { JsonObject } from '../../src/manifest/json';
import { applyManifests, type Server } from '../../src/plan/apply';
import { type Answers, comparable, GENERATED_EDITS, METHODS, RECORDED } from './generated-edits';
import { read } from './manifests';
import { applierOf } from '../tools/versions';

const ANSWERS: { readonly [method: string]: Answers } = JSON.parse(gunzipSync(readFileSync(RECORDED)).toString());

const OPTIONS = { 'client-side': [], 'server-side': ['ServerSideApply=true'], 'replace': ['Replace=true'] };

/** The default class of the cluster that gave the answers. */
const [STANDARD] = read(`apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: { name: standard }
provisioner: disks.test
allowVolumeExpansion: true
`).manifests.storageClasses;

describe.each(METHODS)('%s', (method) => {
  const settings = { spec: { syncPolicy: { syncOptions: OPTIONS[method] } } };
  const server: Server = {
    ...whereOf({ kubernetes: '1.34' }).kubernetes,
    applier: applierOf('Argo CD', 'default', { objects: [], settings }),
    unserved: new Map(),
    findClass: () => STANDARD,
  };

  test.each(GENERATED_EDITS)('$name', ({ name, before, after }) => {
    const manifestsOf = (object: JsonObject) => read(JSON.stringify(object)).manifests;
    const [{ outcome, storedAfter }] = applyManifests(manifestsOf(before), manifestsOf(after), server).results;
    expect(outcome === 'refused' ? outcome : comparable(storedAfter?.spec)).toEqual(ANSWERS[method][name]);
  });
});
