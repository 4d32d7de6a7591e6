/** Goal: `diagnose` names the order guard when it holds a rollout. test/guards/policies.suite.ts types the steps. */
import { claim, cluster, diagnosisOf, expectValid, NEW, node, NOW, pod, waiting } from './live';
import { guarded, sharedPolicies } from '../guards/program';
import { releasedGuards } from '../guards/releases';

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

test('after a move of the first ordinal, each surplus pod is deleted by hand', () => {
  const pods = [0, 1, 2, 5, 6, 7].map((ordinal) => pod(ordinal));
  expect(diagnosed(pods, {})).toEqual({
    state: 'STUCK',
    namesGuard: true,
    last: expect.stringContaining('delete pod db-5'),
  });
});

describe('with the guards that a database has by default', () => {
  const POLICIES = sharedPolicies();
  const MARKER = guarded('shop').find(({ kind }) => kind === 'ServiceAccount');
  const named = (kind: string, name: string): object => ({
    apiVersion: 'v1',
    kind,
    metadata: { name, namespace: 'shop', uid: name },
  });
  const LISTED = [named('ServiceAccount', 'default'), named('ConfigMap', 'kube-root-ca.crt'), MARKER];

  function objectsOf(pods: any[], state: object = {}): any[] {
    const objects: any[] = cluster(pods, { claims: [0, 1, 2].map(claim), nodes: [0, 1, 2].map(node), ...state });
    objects[0].spec.podManagementPolicy = 'Parallel';
    objects[0].metadata.labels = { 'cdk8s-stateful/order-guard': 'true' };
    objects[0].metadata.annotations = { 'cdk8s-stateful/default-guards': 'order deletionProtection' };
    return [...objects, ...LISTED];
  }
  const READY = [0, 1, 2].map((ordinal) => pod(ordinal));
  const verdicts = (objects: any[]) => diagnosisOf(objects).sets[0].promises?.map(({ verdict }) => verdict);

  test('a cluster without the policies breaks no promise, and the guard is not blamed there', () => {
    expect(verdicts(objectsOf(READY))).toBeUndefined();
    expect(JSON.stringify(diagnosisOf(objectsOf(BROKEN, UPDATE)))).not.toContain('order guard');
    expect(JSON.stringify(diagnosisOf([...objectsOf(BROKEN, UPDATE), ...POLICIES]).sets[0].why)).toContain(
      'order guard',
    );
  });

  test('a cluster with the policies has both guards, unless the marker is gone', () => {
    expect(verdicts([...objectsOf(READY), ...POLICIES])).toEqual(['holds', 'holds']);
    expect(verdicts([...objectsOf(READY).filter((each) => each !== MARKER), ...POLICIES])).toEqual(['holds', 'broken']);
  });

  test('the policies of 1.7.0 hold, and are named as outdated', () => {
    const [order] = diagnosisOf([...objectsOf(READY), ...releasedGuards('1.7.0', 'shared')]).sets[0].promises!;
    expect(order).toMatchObject({ verdict: 'holds', why: expect.stringContaining('Update them to 2.0.0') });
  });

  test('a drain behind a budget that is held back ends by the deletion of the pod on its node', () => {
    const budget = {
      apiVersion: 'policy/v1',
      kind: 'PodDisruptionBudget',
      metadata: { name: 'db', namespace: 'shop', uid: 'budget' },
      spec: { maxUnavailable: 1, selector: { matchLabels: { app: 'db' } } },
      status: { currentHealthy: 2, desiredHealthy: 2, expectedPods: 3, disruptionsAllowed: 0 },
    };
    const nodes = [node(0), { ...node(1), spec: { unschedulable: true } }, node(2)];
    const [set] = diagnosisOf([...objectsOf(READY, { nodes }), budget, ...POLICIES]).sets;
    expect(set).toMatchObject({ state: 'STUCK', steps: [{ command: 'kubectl delete pod db-1 -n shop' }] });
  });

  test('protected PVCs without their StatefulSet are named, but only where the policy is', () => {
    const left = [...[0, 1, 2].map(claim), node(0), ...LISTED];
    expect(diagnosisOf([...left, ...POLICIES]).sets).toMatchObject([{ name: 'db', state: 'HELD' }]);
    expect(diagnosisOf([...left, ...POLICIES.slice(0, 2)]).sets).toEqual([]);
    expect(diagnosisOf(left).sets).toEqual([]);
  });

  test('a foreground deletion that waits for protected PVCs is stuck at once', () => {
    const [set, ...others] = objectsOf([]);
    Object.assign(set.metadata, { deletionTimestamp: NOW, finalizers: ['foregroundDeletion'] });
    for (const { kind, metadata } of others)
      if (kind === 'PersistentVolumeClaim')
        metadata.ownerReferences = [{ kind: 'StatefulSet', name: 'db', uid: 'uid-db' }];
    expect(diagnosisOf([set, ...others, ...POLICIES]).sets).toMatchObject([
      { state: 'STUCK', steps: [{ command: expect.stringContaining('patch pvc data-db-0 data-db-1 data-db-2') }, {}] },
    ]);
  });
});
