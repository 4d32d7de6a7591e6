import { Bench } from './bench';
import { SET } from '../plan/manifests';

/**
 * Goal: the bench behaves as a cluster does, so that other suites can rely on it.
 */

let bench: Bench;
beforeAll(async () => {
  bench = await Bench.start();
});
afterAll(() => bench?.end());

const LARGER = SET.replace('storage: 10Gi', 'storage: 20Gi');

test('a set that was deleted without its pods adopts them, with their volumes', async () => {
  await bench.apply(SET);
  await bench.settled('default');
  expect(bench.changes('default').filter((change) => change.includes('Pod '))).toEqual([
    'created Pod db-0',
    'created Pod db-1',
    'created Pod db-2',
  ]);
  const volumes = await bench.volumes('default');
  expect(Object.keys(volumes)).toEqual(['data-db-0', 'data-db-1', 'data-db-2']);

  await expect(bench.apply(LARGER)).rejects.toThrow('Forbidden: updates to statefulset spec');
  await bench.type('kubectl delete statefulset db --cascade=orphan');
  await bench.apply(LARGER);
  await bench.settled('default');
  expect(bench.changes('default')).toEqual([]);
  expect(await bench.volumes('default')).toEqual(volumes);
});

test('a rollout stops at a pod whose image is missing', async () => {
  await bench.apply(LARGER.replace('server:1.0', 'server:missing'));
  await bench.type(
    'kubectl wait pod db-2 --for=jsonpath={.status.containerStatuses[0].state.waiting.reason}=ImagePullBackOff',
  );
  await bench.apply(LARGER);
  await bench.type('kubectl delete pod db-2');
  await bench.settled('default');
  expect(bench.changes('default')).toEqual([
    'deleted Pod db-2',
    'created Pod db-2',
    'deleted Pod db-2',
    'created Pod db-2',
  ]);
});
