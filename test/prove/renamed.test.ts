import { APART, profile, read, web } from './manifests';
import { ANYWHERE } from '../../src/cluster/placement';
import { mostPodsApart } from '../../src/environment/placement/nodes-apart';
import { prove } from '../../src/prove';
import { text as reportText } from '../../src/report/prove/text';
import { randomFrom } from '../cluster/problems';

const [HOST, ZONE] = ['kubernetes.io/hostname', 'topology.kubernetes.io/zone'];
const BUDGET =
  '---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: web}\nspec: {maxUnavailable: 1, selector: {matchLabels: {app: nginx}}}\n';
const OPTIONS = {
  scenarios: ['placement', 'drain-each-node'],
  guarantees: ['placement/schedulable', 'availability/drainable', 'storage/binds', 'hygiene/anti-affinity'],
};

const podWith = (requirement: string, isApart: boolean): string =>
  `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [${requirement}]}]}}${
    isApart ? `, ${APART.slice('affinity: {'.length)}` : '}'
  }`;

interface Names {
  nodes: string[];
  zones: string[];
  storageClass: string;
  namespace: string;
}

/** The same seed gives the same set, whatever the names. */
function manifestOf(seed: number, { nodes, zones, storageClass, namespace }: Names): string {
  const next = randomFrom(Math.imul(seed, 2654435761));
  const [key, values] = next(3) === 0 ? [ZONE, zones] : [HOST, nodes];
  const requirement = `{key: ${key}, operator: ${next(3) === 0 ? 'NotIn' : 'In'}, values: [${values.slice(0, 1 + next(2)).join(', ')}]}`;
  const volumes =
    next(4) > 0
      ? []
      : nodes.slice(0, 2).map(
          (node, index) => `---
apiVersion: v1
kind: PersistentVolume
metadata: {"name": disk-${index}}
spec: {storageClassName: standard, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], local: {path: /disk},
  nodeAffinity: {required: {nodeSelectorTerms: [{matchExpressions: [{key: ${HOST}, operator: In, values: [${node}]}]}]}}}
`,
        );
  return [web('', { replicas: 2, pod: podWith(requirement, next(2) === 0) }), BUDGET, ...volumes]
    .join('')
    .replaceAll('storageClassName: standard', `storageClassName: ${storageClass}`)
    .replace(/^metadata: \{name:/gm, `metadata: {namespace: ${namespace}, name:`);
}

const proofOf = (manifest: string) =>
  prove(read(manifest), OPTIONS).sets[0].cells.map(({ guarantee, scenario, verdict, exploration }) => [
    guarantee,
    scenario,
    verdict,
    exploration?.states,
  ]);

/** Goal: a proof does not depend on names, not even on those that the prover gives to what it assumes. */
test.each(Array.from({ length: 24 }, (_, seed) => seed + 1))('renaming does not change the proof of set %i', (seed) => {
  const next = randomFrom(Math.imul(seed, 40503) << 12);
  const like = (stem: string): string[] =>
    [next(3)].flatMap((first) => [`${stem}-${first}`, `${stem}-${(first + 1 + next(2)) % 3}`]);
  const own = { nodes: ['rack-a', 'rack-b'], zones: ['west', 'east'], storageClass: 'fast', namespace: 'shop' };
  const assumed = { nodes: like('node'), zones: like('zone'), storageClass: 'default', namespace: 'default' };
  expect(proofOf(manifestOf(seed, assumed))).toEqual(proofOf(manifestOf(seed, own)));
});

const pinned = (nodes: string, isApart = false, replicas = 2): string =>
  web('', { replicas, pod: podWith(`{key: ${HOST}, operator: In, values: [${nodes}]}`, isApart) }) + BUDGET;

const adviceOn = (manifest: string, options = {}): string[] =>
  prove(read(manifest), { ...OPTIONS, ...options })
    .sets.flatMap(({ cells, diagnostics }) => [...cells.flatMap(({ diagnostic }) => diagnostic ?? []), ...diagnostics])
    .map(({ advice }) => advice!);

test('pods that must be apart do not start on one node called node-1', () => {
  expect(proofOf(pinned('node-1', true))).toContainEqual([
    'placement/schedulable',
    'placement',
    'REFUTED',
    expect.anything(),
  ]);
});

test('required anti-affinity is advised only where every pod finds a node with it', () => {
  expect(adviceOn(pinned('a'))).toEqual([
    expect.stringMatching(/^let the pods use more nodes/),
    expect.stringMatching(/^let the pods use more nodes/),
  ]);
  expect(adviceOn(pinned('a, b', false, 3)).at(-1)).toContain('preferredDuring');
  expect(adviceOn(web('', { replicas: 3 }), profile('nodes: [{name: a}, {name: b}]')).at(-1)).toContain(
    'preferredDuring',
  );
  expect(adviceOn(pinned('a, b, c'))).toEqual([expect.stringContaining('requiredDuring')]);
  expect(adviceOn(pinned('a, b, c', true))).toEqual([]);
});

test('the zone that five pods ask for has a node for each', () => {
  const manifest = web('', { replicas: 5, pod: podWith(`{key: ${ZONE}, operator: In, values: [west]}`, true) });
  expect(adviceOn(manifest, { scenarios: ['placement'] })).toEqual([]);
});

test('existing volumes count once, and only on a node of their own', () => {
  const apart = (...places: number[]): number =>
    mostPodsApart({ ...ANYWHERE, eligible: 7, room: [9, 9, 9], staticVolumes: true, places });
  expect([apart(1, 1, 1), apart(3, 1), apart(7), apart(7, 3, 1)]).toEqual([1, 2, 1, 3]);
});

test('nodeName gets no promise about scheduling and drains', () => {
  const said = reportText(prove(read(web('', { replicas: 1, pod: 'nodeName: node-1' })), {}));
  expect(said).toContain('leave out nodeName: node-1');
  expect(said).not.toMatch(/pods fit|can be drained/);
});
