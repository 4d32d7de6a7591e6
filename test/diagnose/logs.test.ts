/** Goal: a pasted log and the output of a probe explain their pod, and are no findings of their own. */
import { diagnosisOfText } from './live';
import { recordingOf } from './recordings';
import { diagnosisText } from '../../src/report/diagnose/text';

const answer = (...lines: string[]): string => diagnosisText(diagnosisOfText(lines.join('\n'))).replace(/\s+/g, ' ');

const CRASHING = 'store-1 0/1 CrashLoopBackOff 9 (2m ago) 4h';
const UNREADY = 'store-1 0/1 Running 0 3m';
const FULL = 'Write error saving DB on disk: No space left on device';

test.each<[string, string, RegExp]>([
  [CRASHING, FULL, /volume is full/],
  [CRASHING, 'child process was terminated by signal 7: Bus error', /huge pages/],
  [CRASHING, '{"s":"F","msg":"MongoDB cannot start: Linux kernel versions 6.19 and newer has a known"}', /rseq=1/],
  [CRASHING, 'Refused (data-lost): The volume is empty.', /refuses to go on \(data-lost\)/],
  [CRASHING, 'panic: odd\npanic: odder', /keeps crashing .*odd .*odder/],
  [
    UNREADY,
    'FATAL: could not receive data from WAL stream: ERROR: requested WAL segment 0A has already been removed',
    /needs a log that its primary has deleted/,
  ],
])('%s with the log %s', (row, log, cause) => {
  const text = answer(row, '$ kubectl logs store-1', log);
  expect(text).toMatch(/^STUCK store waits for store-1, /);
  expect(text).toMatch(cause);
  expect(text).not.toMatch(/Other workloads|only the log knows/);
});

test.each(['k logs -f pod/store-1', 'kubectl -n shop logs --tail 9 -c server store-1 -p', 'oc logs store-1 | tail'])(
  'the command %s names the pod',
  (command) => {
    expect(answer(`$ ${command}`, FULL, '$ kubectl get pods', CRASHING)).toContain('store-1, whose volume is full');
  },
);

test('the log of another pod explains nothing, and is still reported', () => {
  const text = answer(CRASHING, 'store-0 1/1 Running 0 4h', '$ kubectl logs store-0', FULL);
  expect(text).toMatch(/store-1, whose container keeps crashing .*the log comes from a pod whose volume is full/);
});

test('a log explains a described pod', () => {
  const { described } = recordingOf('crash-of-one-member');
  const [, pod] = /waits for (db-\d)/.exec(answer(described))!;
  expect(answer(described, `$ kubectl logs ${pod}`, FULL)).toContain(`${pod}, whose volume is full`);
});

const DESCRIBED = `Name: store-1
Status: Running
Containers:
  server:
    State: Running
    Ready: False
Events:`;

describe.each(['store-1 0/1 Running 0 4h', DESCRIBED])('the output of a probe below %j', (pod) => {
  const failure = (output: string): string =>
    answer(pod, `  Warning Unhealthy 9s kubelet Readiness probe failed: ${output}`);

  test.each([
    "mariadb-admin: connect to server at 'db' failed\nerror: 'Access denied for user 'a'@'b' (using password: YES)'",
    'psql: FATAL: password authentication failed for user "a"',
    '\nAUTH failed: WRONGPASS invalid username-password pair',
  ])('%j is a refused password', (output) => {
    expect(failure(output)).toContain('refuses the password');
    expect(failure(output)).not.toContain('Other workloads');
  });

  test('another error is only quoted', () => {
    expect(failure('ping failed\nerror: no socket')).toMatch(/does not become ready .*ping failed error: no socket/);
  });
});
