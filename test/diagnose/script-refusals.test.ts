/** Goal: a refusal is found in a pod that stays ready, and not after it has ended. */
import { claim, cluster, diagnosisOf, node, NOW, pod } from './live';

const ORDINALS = [0, 1, 2];
const ago = (seconds: number) => new Date(Date.parse(NOW) - seconds * 1000).toISOString().replace('.000', '');

const probeEvent = (seconds: number) => ({
  apiVersion: 'v1',
  kind: 'Event',
  metadata: { name: 'db-0.1', namespace: 'shop' },
  involvedObject: { kind: 'Pod', name: 'db-0', uid: 'uid-db-0' },
  type: 'Warning',
  reason: 'Unhealthy',
  message: 'Readiness probe failed: Refused (data-lost): The volume is empty.\n',
  lastTimestamp: ago(seconds),
});

function stateOf(age: number, change: (pods: any[]) => void = () => {}): string {
  const pods = [pod(0), pod(1), pod(2)];
  change(pods);
  return diagnosisOf([
    ...cluster(pods, { claims: ORDINALS.map((at) => claim(at)), nodes: ORDINALS.map((at) => node(at)) }),
    probeEvent(age),
  ]).sets[0].state;
}

test.each([
  [30, 'STUCK'],
  [280, 'UNDECIDED'],
  [900, 'SETTLED'],
])('a ready pod that refused %d seconds ago is %s', (age, state) => {
  expect(stateOf(age)).toBe(state);
});

test('it is over when the container has restarted, or the last pod has become ready', () => {
  const restart = ([first]: any[]) => (first.status.containerStatuses[0].state.running.startedAt = ago(10));
  const becomeReady = (pods: any[]) => (pods[2].status.conditions[1].lastTransitionTime = ago(10));
  expect([stateOf(30, restart), stateOf(30, becomeReady)]).toEqual(['SETTLED', 'SETTLED']);
});

test.each([
  ['Refused (volume-stalled): The volume has stopped.\n', false],
  ['', true],
])('a server that runs again after the message %j is blamed on its probe: %s', (message, isBlamed) => {
  const pods: any[] = [pod(0), pod(1), pod(2)];
  const [status] = pods[0].status.containerStatuses;
  status.lastState = { terminated: { exitCode: 137, startedAt: ago(900), finishedAt: ago(30), message } };
  Object.assign(status, { restartCount: 1, state: { running: { startedAt: ago(29) } } });
  const kill = {
    ...probeEvent(60),
    involvedObject: { ...probeEvent(60).involvedObject, fieldPath: `spec.containers{${status.name}}` },
    reason: 'Killing',
    message: `Container ${status.name} failed liveness probe, will be restarted`,
  };
  const around = { claims: ORDINALS.map((at) => claim(at)), nodes: ORDINALS.map((at) => node(at)) };
  const text = JSON.stringify(diagnosisOf([...cluster(pods, around), kill]));
  expect(text).not.toContain('refuses to go on');
  expect(text.includes('killed by its livenessProbe')).toBe(isBlamed);
});
