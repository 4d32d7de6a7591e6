import { APART, profile, read, web } from './manifests';
import { prove } from '../../src/prove';

const BUDGET = `---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web}
spec: {maxUnavailable: 1, selector: {matchLabels: {app: nginx}}}
`;
const CLUSTER = profile('nodes: [{name: a, zone: a}, {name: b, zone: b}, {name: c, zone: c}]\n');

const drained = (pod: string) =>
  prove(read(web('', { pod }) + BUDGET), {
    ...CLUSTER,
    scenarios: ['drain-each-node'],
    guarantees: ['availability/drainable'],
  }).sets[0].cells[0];

test('if a node cannot be drained because volumes keep two pods on it, the advice is anti-affinity instead of another budget', () => {
  expect(drained('')).toMatchObject({
    verdict: 'REFUTED',
    diagnostic: { advice: expect.stringContaining('podAntiAffinity with requiredDuringScheduling') },
  });
  expect(drained(APART)).toMatchObject({ verdict: 'PROVED' });
});

test.each([
  [['one'], true],
  [['one', 'two'], false],
])('kubectl drain with the budgets %j tries again: %s', (names, retries) => {
  const budgets = names.map(
    (name) =>
      `---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: ${name}}\nspec: {maxUnavailable: 0, selector: {matchLabels: {app: nginx}}}\n`,
  );
  const { cells } = prove(read(web('', { replicas: 2 }) + budgets.join('')), {
    scenarios: ['drain-each-node'],
    guarantees: ['availability/drainable'],
  }).sets[0];
  const [, between] = /error when evicting pods\/"web-\d" -n "default"(.*?): /.exec(
    cells[0].counterexample!.kubectlSays!,
  )!;
  expect(between).toBe(retries ? ' (will retry after 5s)' : '');
});
