/** Goal: `diagnose` names a PVC that does not get its size, and a budget that holds a drain, whoever owns the pods. */
import { claim, cluster, diagnosisOf, expectValid, node, NOW, pod } from './live';
import { promisedObjects } from './promised';
import { deepMerge } from '../../src/manifest/json';
import { diagnosisText } from '../../src/report/diagnose/text';

const at = (time: string): string => `2026-03-02T${time}:00Z`;

function textOf(objects: readonly any[]): string {
  const diagnosis = diagnosisOf(objects);
  expectValid(diagnosis);
  return diagnosisText(diagnosis).replace(/\s+/g, ' ');
}

/** One pod with the label app=db and the PVC data-db-0, which belongs to this kind. */
function ownedBy(kind: string): any[] {
  if (kind === 'StatefulSet') return cluster([pod(0)], { claims: [], nodes: [], spec: { replicas: 1 } });
  const own: any = pod(0);
  const apiVersion = kind === 'Cluster' ? 'postgresql.cnpg.io/v1' : 'apps/v1';
  const ownerReferences = kind === 'Pod' ? [] : [{ apiVersion, kind, name: 'db', controller: true }];
  const metadata = { ...own.metadata, labels: { app: 'db' }, ownerReferences };
  if (kind !== 'Deployment') return [{ ...own, metadata }];
  const replicaSet = { apiVersion, kind: 'ReplicaSet', name: 'db-abc', controller: true };
  const labels = { 'app': 'db', 'pod-template-hash': 'abc' };
  const deployment = {
    apiVersion,
    kind,
    metadata: { name: 'db', namespace: 'shop', uid: 'uid-db', generation: 1 },
    spec: { replicas: 1, template: { metadata: { labels: { app: 'db' } }, spec: own.spec } },
    status: { observedGeneration: 1, replicas: 1, readyReplicas: 1, updatedReplicas: 1 },
  };
  return [deployment, { ...own, metadata: { ...metadata, labels, ownerReferences: [replicaSet] } }];
}

const OWNERS = ['StatefulSet', 'Deployment', 'Cluster', 'Pod'];

describe('a PVC of 10Gi that asks for 20Gi', () => {
  const asking = (status: object = {}): any =>
    deepMerge(claim(0), {
      spec: { resources: { requests: { storage: '20Gi' } } },
      status: { capacity: { storage: '10Gi' }, ...status },
    });
  const condition = (type: string, since: string) => ({
    conditions: [{ type, status: 'True', lastTransitionTime: at(since), message: 'words of the driver' }],
  });
  const event = (reason: string, time: string, name = 'data-db-0') => ({
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: `${name}.${reason}`, namespace: 'shop' },
    involvedObject: { kind: 'PersistentVolumeClaim', name, namespace: 'shop' },
    type: reason.endsWith('Failed') ? 'Warning' : 'Normal',
    reason,
    message: 'words of the event',
    lastTimestamp: at(time),
  });
  const INFEASIBLE = {
    ...condition('ControllerResizeError', '09:59'),
    allocatedResources: { storage: '20Gi' },
    allocatedResourceStatuses: { storage: 'ControllerResizeInfeasible' },
  };

  describe.each(OWNERS)('of a %s', (kind) => {
    test.each<[string, object, any[], RegExp]>([
      [
        'that no resizer takes',
        {},
        [event('ExternalExpanding', '09:10')],
        /^STUCK .*asks for 20Gi.*no resizer.*50 minutes/,
      ],
      [
        'whose event has expired',
        {},
        [event('ProvisioningSucceeded', '09:10', 'other')],
        /^STUCK .*data-db-0 has 10Gi/,
      ],
      ['without any event', {}, [], /^UNDECIDED .*data-db-0 has 10Gi/],
      ['with an error', condition('ControllerResizeError', '09:59'), [], /^STUCK .*words of the driver/],
      ['with an error of the node', condition('NodeResizeError', '09:59'), [], /^STUCK .*words of the driver/],
      [
        'with an error in an event',
        condition('Resizing', '09:10'),
        [event('VolumeResizeFailed', '09:58')],
        /^STUCK .*words of the event.*Exit 1/,
      ],
      ['that is refused', INFEASIBLE, [], /^STUCK .*refuses that size.*patch pvc data-db-0 .*"storage":"15Gi"/],
      ['that waits for a mount', condition('FileSystemResizePending', '09:10'), [], /^HELD .*restart of db-0/],
      ['since a minute', {}, [event('ExternalExpanding', '09:59')], /^\S+: 1 settled. Exit 0/],
      ['that is growing', condition('Resizing', '09:55'), [], /^\S+: 1 settled. Exit 0/],
      [
        'and has got more',
        { capacity: { storage: '50Gi' } },
        [event('VolumeResizeFailed', '09:10')],
        /^\S+: 1 settled. Exit 0/,
      ],
    ])('%s', (_, status, events, answer) => {
      expect(textOf([...ownedBy(kind), asking(status), node(0), ...events])).toMatch(answer);
    });
  });

  test('is named without a pod, unless it only waits for its next mount', () => {
    const spare = (status: object): any => deepMerge(asking(status), { metadata: { name: 'spare' } });
    const beside = (status: object) => textOf([...ownedBy('Deployment'), claim(0), spare(status), node(0)]);
    expect(beside(INFEASIBLE)).toMatch(/^STUCK persistentvolumeclaim\/spare .*"storage":"15Gi"/);
    expect(beside(condition('FileSystemResizePending', '09:10'))).toMatch(/^Workloads: 1 settled. Exit 0/);
  });

  test('is not halved again before the resizer has tried the lower request', () => {
    const lowered = asking({ ...INFEASIBLE, allocatedResources: { storage: '30Gi' } });
    expect(textOf([...ownedBy('Pod'), lowered, node(0)])).not.toContain('patch pvc');
  });

  test('does not give its size to its peers, until it has got that size', () => {
    const objects = promisedObjects('production');
    const first = objects.find(({ metadata }) => metadata.name === 'data-orders-0');
    const had = first.status.capacity.storage;
    first.spec.resources.requests.storage = '900Gi';
    first.status = { ...first.status, ...INFEASIBLE, allocatedResources: { storage: '900Gi' } };
    const refused = textOf(objects);
    expect(refused).toContain(`data-orders-0 has ${had} and asks for 900Gi`);
    expect(refused).not.toMatch(/patch pvc data-orders-[12]/);
    first.status = { phase: 'Bound', capacity: { storage: '900Gi' } };
    expect(textOf(objects)).toMatch(/patch pvc data-orders-1 [^#]*900Gi/);
  });
});

describe('a cordoned node', () => {
  const cordoned: any = { ...node(0), spec: { unschedulable: true } };
  const budget = (name: string, disruptionsAllowed: number, app = 'db') => ({
    apiVersion: 'policy/v1',
    kind: 'PodDisruptionBudget',
    metadata: { name, namespace: 'shop', uid: `uid-${name}`, creationTimestamp: NOW },
    spec: { minAvailable: 1 - disruptionsAllowed, selector: { matchLabels: { app } } },
    status: { disruptionsAllowed, currentHealthy: 1, desiredHealthy: 1 - disruptionsAllowed, expectedPods: 1 },
  });

  describe.each(OWNERS)('with the pod of a %s', (kind) => {
    const textWith = (...others: any[]): string => textOf([...ownedBy(kind), claim(0), ...others]);

    test('is not drained while a budget allows no eviction', () => {
      const step = kind === 'Cluster' ? 'kubectl edit cluster' : 'kubectl patch pdb strict';
      expect(textWith(cordoned, budget('strict', 0))).toMatch(
        new RegExp(`^HELD .*keeps node-0 from being drained.*${step}`),
      );
    });

    test('is not drained while two budgets select the pod', () => {
      expect(textWith(cordoned, budget('one', 1), budget('two', 1))).toMatch(/^HELD .*drained.*one, two/);
    });

    test('is not named if the budget allows an eviction, selects other pods, or the node is open', () => {
      for (const others of [
        [cordoned, budget('loose', 1)],
        [cordoned, budget('other', 0, 'web')],
        [node(0), budget('strict', 0)],
      ])
        expect(textWith(...others)).toMatch(/^\S+: 1 settled. Exit 0/);
    });
  });

  test('is drained in spite of the budget of a DaemonSet', () => {
    expect(textOf([...ownedBy('DaemonSet'), claim(0), cordoned, budget('strict', 0)])).not.toContain('drained');
  });
});
