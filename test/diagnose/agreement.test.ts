/** Goal: "settled" needs the agreement of all that was read, and causes use what the other commands know. */
import type { Diagnosis } from '../../src/diagnose/report';
import { deepMerge, type JsonObject } from '../../src/manifest/json';
import { diagnosisOf, diagnosisOfText, waiting } from './live';
import { diagnosisText } from '../../src/report/diagnose/text';

const flat = (diagnosis: Diagnosis): string => diagnosisText(diagnosis).replace(/\s+/g, ' ');
const answer = (...parts: string[]): string => flat(diagnosisOfText(parts.join('\n')));

const described = (total: number, running = total): string => `$ kubectl describe sts queue
Name:             queue
Namespace:        default
Selector:         app=queue,tier=data
Replicas:         1 desired | ${total} total
Update Strategy:  RollingUpdate
Pods Status:      ${running} Running / ${total - running} Waiting / 0 Succeeded / 0 Failed
Pod Template:
  Labels:  app=queue
           tier=data
  Containers:
   main:
    Image:  example.com/queue:1
Volume Claims:  <none>
Events:         <none>
`;
const podRow = (labels = ''): string => `$ kubectl get pods\nqueue-0   1/1   Running   0   9d   ${labels}`;
const setRow = (ready: number): string => `$ kubectl get sts\nqueue   ${ready}/1   9d`;

test('outputs that agree are settled', () => {
  expect(answer(podRow('app=queue,tier=data'), setRow(1), described(1))).toContain('Exit 0');
});

test.each([
  ['the count of the StatefulSet', [podRow(), described(0)]],
  ['the row of the StatefulSet', [podRow(), setRow(0), described(1)]],
  ['the waiting pods of the StatefulSet', [podRow(), described(1, 0)]],
])('a ready pod is not enough against %s', (_, parts) => {
  expect(answer(...parts)).toMatch(/^UNDECIDED.*Exit 3/);
});

test('a former pod of the set gets the label that the selector asks for', () => {
  const text = answer(podRow('app=queue,statefulset.kubernetes.io/pod-name=queue-0'), described(0));
  expect(text).toMatch(/^STUCK.*kubectl label pod queue-0 tier=data/);
  expect(text).not.toContain('delete pod');
});

test('a set without claims does not wait for one', () => {
  expect(answer(described(0))).toContain('kube-controller-manager');
  expect(answer(described(0))).not.toContain('PVC');
});

const crashing = (container: JsonObject, message = ''): JsonObject =>
  deepMerge(waiting(0, 'CrashLoopBackOff', ''), {
    spec: { containers: [{ name: 'main', ...container }] },
    status: {
      containerStatuses: [
        {
          name: 'main',
          restartCount: 9,
          state: { waiting: { reason: 'CrashLoopBackOff' } },
          lastState: { terminated: { exitCode: 1, message } },
        },
      ],
    },
  });

test.each([
  ['[ERROR] InnoDB: Upgrade after a crash is not supported.', 'stop it cleanly'],
  ['FATAL:  database files are incompatible with server', 'version that wrote'],
  ["[ERROR] [MY-000067] [Server] unknown variable 'expire_logs_days=7'.", 'remove or correct'],
  ['FATAL:  data directory "/data" has wrong ownership', 'runAsUser'],
  ['initdb: detail: It contains a lost+found directory, perhaps due to it being a mount point.', 'below the mount'],
  ['Error: Database is uninitialized and superuser password is not specified.', 'password'],
])('the log "%s" is understood, pasted or in the status', (line, remedy) => {
  expect(answer(line)).toMatch(new RegExp(`^STUCK.*${remedy}`));
  expect(flat(diagnosisOf([crashing({ image: 'example.com/a:1' }, line)]))).toContain(remedy);
});

test('a crash without a log gets the findings of prove', () => {
  const pod = crashing({ image: 'mysql:8.4.2', args: ['--skip-host-cache'] });
  expect(flat(diagnosisOf([pod]))).toContain('no option skip_host_cache');
});
