/**
 * Goal: a database with ready pods is not settled if a login fails, or if it lacks its rights or a volume. Each case
 * changes one fact in a recording. test/runbooks/diagnose-*.suite.ts cause them, and type the steps.
 */
import { diagnosisOf, expectValid } from './live';
import { commandsOf, promisedObjects } from './promised';
import { latestTime } from '../../src/diagnose/live/clock';
import { findRefusal } from '../../src/refusals';
import { formatRefusal } from '../../src/refusals/refusal';

const find = (objects: any[], kind: string, name: string): any =>
  objects.find((each) => each.kind === kind && each.metadata.name.startsWith(name));
const ago = (objects: any[], seconds: number): string => new Date(1000 * (latestTime(objects) - seconds)).toISOString();

function answerTo(objects: any[]) {
  const diagnosis = diagnosisOf(objects);
  expectValid(diagnosis);
  const [{ state, what, why }] = diagnosis.sets;
  return { exitCode: diagnosis.exitCode, said: `${state} ${what}: ${why.join('. ')}`, commands: commandsOf(diagnosis) };
}

describe('a login', () => {
  function withFailingCheck(id?: string, runsFor = 600): any[] {
    const objects = promisedObjects('production');
    const pod = find(objects, 'Pod', 'orders-accounts');
    const state = { running: { startedAt: ago(objects, runsFor) } };
    Object.assign(
      pod.status.containerStatuses.find(({ name }: any) => name === 'check'),
      { ready: false, state },
    );
    Object.assign(
      pod.status.conditions.find(({ type }: any) => type === 'Ready'),
      { status: 'False', lastTransitionTime: ago(objects, 5) },
    );
    if (id === undefined) return objects;
    const text = formatRefusal(findRefusal(id)!)
      .replace('$user', 'shop')
      .replace('$reason', 'shop: words of the server');
    const event = {
      apiVersion: 'v1',
      kind: 'Event',
      metadata: { name: 'refusal', namespace: pod.metadata.namespace },
      involvedObject: { kind: 'Pod', name: pod.metadata.name, fieldPath: 'spec.containers{check}' },
      type: 'Warning',
      reason: 'Unhealthy',
      message: `Readiness probe failed: ${text}`,
      lastTimestamp: ago(objects, 5),
    };
    return [...objects, event];
  }

  test.each(['login-refused', 'writes-refused'])('with %s makes the database stuck', (id) => {
    expect(answerTo(withFailingCheck(id))).toEqual({
      exitCode: 1,
      said: expect.stringMatching(
        new RegExp(`^STUCK has all pods ready.*\\(${id}\\): The login shop .*words of the server`),
      ),
      commands: [expect.stringMatching(/^kubectl logs orders-0 -c postgresql/)],
    });
  });

  test('whose event the kubelet has held back leads to the log of the check', () => {
    expect(answerTo(withFailingCheck())).toEqual({
      exitCode: 1,
      said: expect.stringMatching(/^STUCK .*cannot log in or write/),
      commands: [expect.stringMatching(/^kubectl logs orders-accounts-\S+ -c check/)],
    });
  });

  test('is not blamed while the check waits for its first probe', () => {
    expect(answerTo(withFailingCheck(undefined, 5)).said).not.toContain('log in');
  });
});

describe('the rights of the servers', () => {
  function withRights(...objectsOfRbac: [kind: string, age?: number][]): any[] {
    const objects = promisedObjects('production');
    const { namespace } = find(objects, 'StatefulSet', 'orders').metadata;
    const rights = objectsOfRbac.map(([kind, age = 600]) => ({
      apiVersion: 'rbac.authorization.k8s.io/v1',
      kind,
      metadata: { name: 'orders', namespace, uid: kind, creationTimestamp: ago(objects, age) },
      ...(kind === 'RoleBinding' && { roleRef: { kind: 'Role', name: 'orders' } }),
    }));
    return [...objects, ...rights];
  }

  test('a deleted RoleBinding is created again', () => {
    expect(answerTo(withRights(['Role']))).toEqual({
      exitCode: 1,
      said: expect.stringMatching(/^STUCK lacks the RoleBinding orders/),
      commands: [
        expect.stringMatching(/^kubectl create rolebinding orders --role=orders --serviceaccount=(\S+):orders -n \1$/),
      ],
    });
  });

  test('a deleted Role is named', () => {
    expect(answerTo(withRights(['RoleBinding'])).said).toMatch(/^STUCK lacks the Role orders/);
  });

  test('nothing is missing with both, in an input without them, or during an apply', () => {
    for (const objects of [withRights(['Role'], ['RoleBinding']), withRights(), withRights(['Role', 1])])
      expect(answerTo(objects).exitCode).toBe(0);
  });
});

describe('a PVC whose PersistentVolume is gone', () => {
  function withLostClaim(): any[] {
    const objects = promisedObjects('standby-volume-lost');
    const pod = objects.find(({ kind, status }) => kind === 'Pod' && status.phase === 'Pending');
    const claim = find(objects, 'PersistentVolumeClaim', `data-${pod.metadata.name}`);
    claim.status = { phase: 'Lost' };
    return objects.filter(({ metadata }) => metadata.name !== claim.spec.volumeName);
  }

  test('is replaced if the primary has the data', () => {
    expect(answerTo(withLostClaim())).toMatchObject({
      said: expect.stringContaining('has lost its volume'),
      commands: [expect.stringMatching(/delete pvc (data-(orders-\d)) .*delete pod \2/)],
    });
  });

  test('is kept if no primary is ready', () => {
    const objects = withLostClaim();
    for (const { kind, metadata } of objects) if (kind === 'Pod') delete metadata.labels['cdk8s-stateful/role'];
    expect(answerTo(objects).commands.join()).not.toContain('delete pvc');
  });
});
