/**
 * Goal: test/plan/generated-answers.json.gz has what a real API server stores or refuses for each generated edit, under
 * each method. `REWRITE=1` records the answers anew, and `EDITS_SEED` gives other edits.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { gunzipSync, gzipSync } from 'node:zlib';
import { affectedBy } from '../../src/plan/report';
import type { ApplyMethod } from '../../src/plan/tools/methods';
import type { ApiObject } from './api';
import { Bench } from './bench';
import { type Answers, comparable, GENERATED_EDITS, METHODS, RECORDED } from '../plan/generated-edits';
import { changed, DEPLOYMENT, planOf, SET } from '../plan/manifests';
import { volumeFor } from './volumes';

const SERVER_SIDE = 'kubectl apply --server-side --force-conflicts --field-manager tool';
const COMMANDS = {
  'client-side': { before: 'kubectl apply', after: 'kubectl apply' },
  'server-side': { before: SERVER_SIDE, after: SERVER_SIDE },
  'replace': { before: 'kubectl create', after: 'kubectl replace' },
};

let bench: Bench;
beforeAll(async () => {
  bench = await Bench.start();
});
afterAll(() => bench?.end());

const manifests = (version: 'before' | 'after'): string =>
  GENERATED_EDITS.map((edit) => JSON.stringify(edit[version])).join('\n');

/** Gives each claim a volume, and waits until the controller has bound them all. */
async function bindClaims(namespace: string): Promise<void> {
  const claims: ApiObject[] = (await bench.api.get(`/api/v1/namespaces/${namespace}/persistentvolumeclaims`)).items;
  for (const claim of claims) await bench.api.create('/api/v1/persistentvolumes', volumeFor(claim));
  await bench.type(`while kubectl get pvc -n ${namespace} | grep -q Pending; do sleep 1; done`, '', 120);
}

async function record(method: ApplyMethod): Promise<Answers> {
  const { before, after } = COMMANDS[method];
  await bench.type(`kubectl create namespace ${method} && ${before} -n ${method} -f -`, manifests('before'), 120);
  await bindClaims(method);
  // kubectl goes on after an error, and prints the names of the objects that were accepted.
  const output = await bench.output(`${after} -n ${method} -f - -o name || true`, manifests('after'), 120);
  const accepted = new Set(output.split('\n').map((line) => line.split('/')[1]));
  const kinds = [...new Set(GENERATED_EDITS.map((edit) => edit.after.kind))].join();
  const stored: ApiObject[] = JSON.parse(await bench.output(`kubectl get ${kinds} -n ${method} -o json`, '', 60)).items;
  return Object.fromEntries(
    stored.map(({ metadata: { name }, spec }) => [name, accepted.has(name) ? comparable(spec) : 'refused']),
  );
}

test('the recorded answers are those of the API server', async () => {
  const answers: { [method: string]: Answers } = {};
  for (const method of METHODS) answers[method] = await record(method);
  if (process.env.REWRITE) writeFileSync(RECORDED, gzipSync(JSON.stringify(answers)));
  expect(answers).toEqual(JSON.parse(gunzipSync(readFileSync(RECORDED)).toString()));
}, 280_000);

test.each([
  ['Deployment', changed(DEPLOYMENT, '  strategy: { type: Recreate }\n', ''), DEPLOYMENT],
  ['StatefulSet', SET, changed(SET, 'replicas: 3', 'replicas: 3\n  updateStrategy: { type: OnDelete }')],
])('after the advised patch, the new strategy of a %s is applied on the server side', async (_, before, after) => {
  await bench.type(`${SERVER_SIDE} -f -`, before);
  await expect(bench.type(`${SERVER_SIDE} -f -`, after)).rejects.toThrow('rollingUpdate');
  const [{ consequences }] = affectedBy(planOf(before, after));
  await bench.type(consequences[0].details.flatMap(({ commands = [] }) => commands).join('\n'));
  await bench.type(`${SERVER_SIDE} -f -`, after);
});
