/** Goal: `diagnose` names the order guard when it holds a rollout. test/guards/policies.suite.ts types the steps. */
import { claim, cluster, diagnosisOf, expectValid, NEW, node, pod, waiting } from './live';

function diagnosed(pods: any[], state: object, isGuarded = true) {
  const objects: any[] = cluster(pods, { claims: [0, 1, 2].map(claim), nodes: [0, 1, 2].map(node), ...state });
  objects[0].spec.podManagementPolicy = 'Parallel';
  if (isGuarded) objects[0].metadata.labels = { 'cdk8s-stateful/order-guard': 'true' };
  const diagnosis = diagnosisOf(objects);
  expectValid(diagnosis);
  const [set] = diagnosis.sets;
  return {
    state: set.state,
    namesGuard: JSON.stringify({ ...set, promises: [] }).includes('order guard'),
    last: set.steps.at(-1)?.command,
  };
}

const UPDATE = { revision: NEW, image: 'server:1.1' };
const BROKEN = [waiting(0, 'ImagePullBackOff', 'Back-off pulling image "server:1.0": not found'), pod(1), pod(2)];

test('a broken pod that holds up its own fix is deleted by hand', () => {
  expect(diagnosed(BROKEN, UPDATE)).toEqual({
    state: 'STUCK',
    namesGuard: true,
    last: expect.stringContaining('delete pod db-0'),
  });
  expect(diagnosed(BROKEN, UPDATE, false).namesGuard).toBe(false);
});

test('after a gap in a scale-down, the highest pod is deleted by hand', () => {
  expect(diagnosed([pod(0), pod(2)], { spec: { replicas: 1 } })).toEqual({
    state: 'STUCK',
    namesGuard: true,
    last: expect.stringContaining('delete pod db-2'),
  });
});

test('the guard is not blamed in an update of ready pods, or in a scale-down to zero', () => {
  const ready = [pod(0), pod(1), pod(2)];
  expect(diagnosed(ready, UPDATE)).toEqual(diagnosed(ready, UPDATE, false));
  expect(diagnosed(BROKEN, { spec: { replicas: 0 } }).namesGuard).toBe(false);
});

test('a pod that only waits for a cordoned node is not deleted', () => {
  const message = '0/3 nodes are available: 3 node(s) were unschedulable.';
  const own: any = pod(0);
  const conditions = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }];
  const pending = { ...own, spec: { ...own.spec, nodeName: undefined }, status: { phase: 'Pending', conditions } };
  const nodes = [0, 1, 2].map((ordinal) => ({ ...node(ordinal), spec: { unschedulable: true } }));
  expect(diagnosed([pending, pod(1), pod(2)], { ...UPDATE, nodes })).toEqual({
    state: 'STUCK',
    namesGuard: true,
    last: expect.stringContaining('uncordon'),
  });
});
