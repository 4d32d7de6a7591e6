/** Goal: a warning or an error that is not understood is quoted, and the answer is then at best undecided. */
import { dump } from 'js-yaml';
import { NOW, claim, cluster, diagnosisOf, diagnosisOfText, expectValid, listOf, node, pod } from './live';
import { recordingOf } from './recordings';
import type { Diagnosis } from '../../src/diagnose';
import { diagnosisText } from '../../src/report/diagnose/text';
import { randomFrom } from '../cluster/problems';

const HEALTHY = cluster(
  [0, 1, 2].map((i) => pod(i)),
  { claims: [0, 1, 2].map(claim), nodes: [0, 1, 2].map(node) },
);
const PODS =
  'NAME   READY   STATUS    RESTARTS   AGE\ndb-0   1/1     Running   0          3d\ndb-1   1/1     Running   0          3d\n';
const CLAIMS = 'data-db-0   Bound   pv-0   1Gi   RWO   fast   3d\n';

/** Settled, held back, in progress and stuck. */
const RECORDINGS = [
  'partition-forgotten',
  'scaled-to-zero',
  'pod-stops-slowly',
  'many-files',
  'memory-of-one-member',
].map(recordingOf);

const flat = (diagnosis: Diagnosis): string => diagnosisText(diagnosis).replace(/\s+/g, ' ');

function expectQuoted(before: Diagnosis, after: Diagnosis, mark: string, input: string): void {
  expectValid(after);
  const text = flat(after);
  expect({
    input,
    exitCode: after.exitCode,
    isQuoted: text.includes(mark),
    reassures: text.includes('nothing is stuck'),
  }).toEqual({ input, exitCode: before.exitCode === 1 ? 1 : 3, isQuoted: true, reassures: false });
}

describe.each([1, 2, 3])('with the seed %d', (seed) => {
  const random = randomFrom(seed);
  const pick = <T>(all: readonly T[]): T => all[random(all.length)];
  const word = (): string => Array.from({ length: 7 }, () => pick([...'bcdfghjkmnpqvxz'])).join('');

  const LINES: readonly ((mark: string) => string)[] = [
    (mark) => `Warning  Odd${word()}  2m (x3 over 9m)  kubelet  ${mark}`,
    (mark) => `  Warning  Odd${word()}  40s  some-operator  ${mark}`,
    (mark) => `3m  Warning  Odd${word()}  ${pick(['pod/db-0', 'statefulset/db', 'widget/other'])}  ${mark}`,
    (mark) => `${pick(['Error', 'error', 'ERROR', 'FATAL', 'panic', 'Warning'])}: ${mark}`,
    (mark) => `mount: ${mark}: permission denied`,
    (mark) => `Error: UPGRADE FAILED: ${mark}`,
    (mark) => `E0302 09:00:00.000000 1 sync.go:12] ${mark}`,
    (mark) => `[2026-03-02 09:00:00] ${mark} could not be opened`,
    (mark) => `{"level":"error","msg":"${mark}"}`,
    (mark) => `org.example.OddException: ${mark}`,
    (mark) => `${mark}-0   0/1   Odd`,
  ];

  test('an unknown line, before, between or after the outputs, is quoted', () => {
    const outputs = [
      [PODS],
      [CLAIMS],
      [PODS, CLAIMS],
      [listOf(HEALTHY)],
      [HEALTHY.map((each) => dump(each)).join('---\n'), PODS],
      ...RECORDINGS.flatMap(({ described, tables }) => [[tables], described.split(/^(?=Name: )/m)]),
    ];
    for (const parts of outputs) {
      const before = diagnosisOfText(parts.join('\n'));
      for (let round = 0; round < 4; round++) {
        const [mark, at] = [word(), random(parts.length + 1)];
        const line = `${pick(['', '', '> '])}${pick(LINES)(mark)}`;
        const after = diagnosisOfText([...parts.slice(0, at), line, ...parts.slice(at)].join('\n'));
        expectQuoted(before, after, mark, `${line} at ${at} of ${parts[0].slice(0, 40)}`);
      }
    }
  });

  test('an unknown warning about any object, of any age, is quoted', () => {
    for (const objects of [HEALTHY, ...RECORDINGS.map((each) => each.objects)] as any[][]) {
      const before = diagnosisOf(objects);
      for (let round = 0; round < 4; round++) {
        const [
          mark,
          {
            kind,
            metadata: { name, namespace, uid, creationTimestamp },
          },
        ] = [word(), pick(objects)];
        const involvedObject = { kind, name: pick([name, name, word()]), uid };
        const event = {
          apiVersion: 'v1',
          kind: 'Event',
          metadata: { name: mark, namespace },
          involvedObject,
          type: 'Warning',
        };
        const after = diagnosisOf([
          ...objects,
          { ...event, reason: `Odd${word()}`, message: mark, lastTimestamp: creationTimestamp },
        ]);
        expectQuoted(before, after, mark, `${kind} ${involvedObject.name}`);
      }
    }
  });
});

test.each([
  [
    'a warning that names no pod',
    'Warning FailedMount 1m kubelet MountVolume.SetUp failed for volume "data" : busy',
    'FailedMount',
  ],
  [
    'a mount that fails long after the start',
    '1m Warning FailedMount pod/db-0 MountVolume.SetUp failed for volume "data" : busy',
    'FailedMount',
  ],
  [
    'a pod that the table lacks',
    '1m Warning FailedScheduling pod/other-0 0/3 nodes are available',
    'Pod other-0 FailedScheduling',
  ],
  [
    'a StatefulSet that cannot create a pod that exists',
    '9s Warning FailedCreate statefulset/db create Pod db-0 in StatefulSet db failed error: try again',
    'FailedCreate',
  ],
  ['a PVC without a volume', 'other Pending fast 2h', 'PersistentVolumeClaim other Pending'],
  ['a PVC that is being deleted', 'other Terminating pv-1 1Gi RWO fast 2h', 'PersistentVolumeClaim other Terminating'],
  ['a pod that is ready between its crashes', 'db-2 1/1 Running 412 (2m ago) 3d', 'has just restarted, and 412 times'],
  ['a node that is not ready', 'worker-1 NotReady <none> 9d v1.34.1', 'Node worker-1 Ready=Unknown'],
  ['a table of another kind', 'NAME  REVISION  STATUS\nshop  4  pending-upgrade', 'pending-upgrade'],
  ['the description of another kind', 'Name: orders\nKind: Database\nStatus:\n  Phase: Degraded', 'Phase: Degraded'],
  [
    'pods that may not be listed',
    'Error from server (Forbidden): pods is forbidden: User "a" cannot list them',
    'pods is forbidden',
  ],
])('beside ready pods, %s is quoted', (_, text, quotation) => {
  expectQuoted(diagnosisOfText(PODS), diagnosisOfText(`${PODS}\n${text}`), quotation, text);
});

test.each([
  [
    { conditions: [{ type: 'Ready', status: 'False', message: 'no primary' }] },
    'Database orders Ready=False: no primary',
  ],
  [{ conditions: [{ type: 'Degraded', status: 'True', reason: 'Backup' }] }, 'Database orders Degraded=True: Backup'],
  [{ phase: 'Failed' }, 'Database orders status.phase: Failed'],
  [{ health: { status: 'Degraded' } }, 'Database orders status.health: Degraded'],
])('the status %j of another kind is quoted', (status, quotation) => {
  const database = {
    apiVersion: 'example.com/v1',
    kind: 'Database',
    metadata: { name: 'orders', namespace: 'shop' },
    status,
  };
  expectQuoted(diagnosisOf(HEALTHY), diagnosisOf([...HEALTHY, database]), quotation, '');
});

test.each([
  [
    'a warning that has stopped',
    `${PODS}50m Warning FailedMount pod/db-0 MountVolume.SetUp failed for volume "data" : busy`,
  ],
  [
    'warnings of the start',
    'db-0 1/1 Running 0 3m\n3m Warning FailedScheduling pod/db-0 0/3 nodes are available\n2m Warning FailedMount pod/db-0 busy',
  ],
  [
    'a readiness probe that passes now',
    `${PODS}1m Warning Unhealthy pod/db-0 Readiness probe failed: \nERROR 2002: cannot connect`,
  ],
  ['a warning that stops no pod', `${PODS}1m Warning DNSConfigForming pod/db-0 Nameserver limits were exceeded`],
  [
    'a PVC that waits for its first pod',
    `${PODS}other Pending fast 2h\n9s Normal WaitForFirstConsumer persistentvolumeclaim/other waiting`,
  ],
  ['a node without these pods', 'db-0 1/1 Running 0 3d 10.0.0.1 worker-0\nworker-1 NotReady <none> 9d v1.34.1'],
  ['a command that searches for errors', `$ kubectl get pods | grep -v Error\n${PODS}`],
  [
    'a healthy object of another kind',
    listOf([
      ...HEALTHY,
      { apiVersion: 'a.io/v1', kind: 'A', metadata: { name: 'a' }, status: { phase: 'Running', time: NOW } },
    ]),
  ],
])('%s leaves the answer good', (_, text) => {
  expect(flat(diagnosisOfText(text))).toMatch(
    /^StatefulSets: 1 settled. Exit 0: nothing is stuck in these objects\. [^.]*\. $/,
  );
});

test('the last line speaks only of what the input has shown', () => {
  expect(flat(diagnosisOfText(CLAIMS))).toContain('Exit 0: the PVCs are bound, and the input shows no pod.');
  expect(flat(diagnosisOfText(`${PODS}error-pages has timeout=1s\nthe database is shutting down`))).toMatch(
    /^Not understood: 2 lines of live.json, from line 4 on. .* Exit 0: no workload is stuck as far as the input was understood/,
  );
});

test('a log is quoted once for each error, and up to a limit', () => {
  const log = Array.from({ length: 2000 }, (_, n) => `09:00:${n} ERROR ${'x'.repeat(n % 20)}`).join('\n');
  expect(diagnosisOfText(log).workloads).toMatchObject([
    { what: expect.stringContaining('20 warnings'), evidence: { length: 8 } },
  ]);
});

test('a lost node says nothing about a set that asks for no pods', () => {
  const lost = {
    ...node(0),
    status: { conditions: [{ type: 'Ready', status: 'Unknown', message: 'Kubelet stopped posting node status.' }] },
  };
  const [stopped] = cluster([], { claims: [], nodes: [] }).map((set) => ({
    ...set,
    spec: { ...(set.spec as object), replicas: 0 },
  }));
  expect(flat(diagnosisOf([stopped, claim(0), lost]))).toMatch(/^HELD db is scaled to 0/);
});

test.each(['412 (2d ago)', '2 (1m ago)', '412'])('a ready pod with the restarts %s is fine', (restarts) => {
  expect(diagnosisOfText(`${PODS}db-2 1/1 Running ${restarts} 3d`).exitCode).toBe(0);
});

test.each(['Error', 'ContainerStatusUnknown'])('a pod in %s after one restart is not said to run', (status) => {
  const text = flat(diagnosisOfText(`${PODS}db-2 0/1 ${status} 1 3h`));
  expect(text).toContain(`Pod db-2 ${status}`);
  expect(text).not.toContain('runs and');
});
