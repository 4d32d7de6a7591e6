/** Goal: sets of any size are diagnosed within seconds. */
import { NEW, NOW, claim, cluster, diagnosisOf, node, pod, waiting } from './live';
import type { SetDiagnosis } from '../../src/diagnose';
import type { JsonObject } from '../../src/manifest/json';

const numbers = (count: number): number[] => Array.from({ length: count }, (_, ordinal) => ordinal);
const broken = (ordinal: number): JsonObject =>
  waiting(ordinal, 'ImagePullBackOff', 'not found', { revision: NEW, image: 'server:1.l' });

/** As many nodes and claims as pods. */
function setDiagnosisOf(
  pods: readonly JsonObject[],
  spec: JsonObject,
  state: { readonly revision?: string; readonly image?: string } = {},
): SetDiagnosis {
  const [claims, nodes] = [numbers(pods.length).map((i) => claim(i)), numbers(pods.length).map((i) => node(i))];
  const items = cluster(pods, { claims, nodes, ...state, spec: { replicas: pods.length, ...spec } });
  return diagnosisOf(items).sets[0];
}

const rolled = { revision: NEW, image: 'server:1.l' };
const commandsOf = ({ steps }: SetDiagnosis): (string | undefined)[] => steps.map(({ command }) => command);

test('fifty pods on fifty nodes, of which the last does not start', () => {
  const set = setDiagnosisOf([...numbers(49).map((i) => pod(i)), broken(49)], {}, rolled);
  expect(commandsOf(set)).toEqual(['kubectl rollout undo statefulset/db -n shop', 'kubectl delete pod db-49 -n shop']);
  expect(set.proof.everyOrder).toBe(true);
});

test('twenty that start in any order: only the most ordinary order is followed, and the proof says so', () => {
  const set = setDiagnosisOf(
    numbers(20).map((i) => waiting(i, 'ContainerCreating', '', { started: NOW })),
    { podManagementPolicy: 'Parallel' },
  );
  expect(set).toMatchObject({ state: 'MOVES', proof: { everyOrder: false } });
});

test('twenty with OnDelete: they are deleted one after the other', () => {
  const set = setDiagnosisOf(
    numbers(20).map((i) => pod(i)),
    { updateStrategy: { type: 'OnDelete' } },
    { revision: NEW },
  );
  const deletions = commandsOf(set).filter((command) => command?.startsWith('kubectl delete'));
  expect(deletions).toEqual(
    numbers(20)
      .reverse()
      .map((i) => `kubectl delete pod db-${i} -n shop`),
  );
});

test('more pods than the model holds: the cause and its remedy, without a proof', () => {
  const set = setDiagnosisOf([...numbers(64).map((i) => pod(i)), broken(64)], {}, rolled);
  expect(commandsOf(set)).toEqual(['kubectl rollout undo statefulset/db -n shop', 'kubectl delete pod db-64 -n shop']);
  expect(set.proof).toEqual({ states: 0, everyOrder: false });
  expect(
    setDiagnosisOf(
      numbers(65).map((i) => pod(i)),
      {},
    ).state,
  ).toBe('SETTLED');
});
