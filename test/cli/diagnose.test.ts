/** Goal: `diagnose` reads the objects that people have at hand, names those that are missing, and has the exit codes of the other commands. */
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { runCli, temporaryFolder } from './fake';
import type { JsonObject } from '../../src/manifest/json';
import { listOf } from '../diagnose/live';
import { SITUATIONS } from '../diagnose/situations';
import { SET, changed } from '../plan/manifests';

const folder = temporaryFolder();

function write(name: string, text: string | Buffer): string {
  const path = join(folder(), name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return path;
}

const FIXED = 'broken-image-after-the-fix';
const ADVICE = '  run  kubectl delete pod db-2 -n shop\n';
const from = (text: string, ...args: readonly string[]) =>
  runCli(['diagnose', ...args], undefined, { stdin: () => Buffer.from(text) });
const ofKinds = (...kinds: readonly string[]): JsonObject[] =>
  SITUATIONS[FIXED].filter(({ kind }) => kinds.includes(String(kind)));

test('without a path it reads standard input, and the exit code says whether a set is stuck', () => {
  const { out, exitCode } = from(listOf(SITUATIONS[FIXED]));
  expect(out).toMatch(/^STUCK {2}db {2}waits for db-2, which still runs the broken image\n/);
  expect(out).toContain(ADVICE);
  expect(exitCode).toBe(1);
  expect(from(listOf(SITUATIONS['all-ready'])).exitCode).toBe(0);
  expect(from('{').exitCode).toBe(2);
});

test.each(['live', 'fixed'])('a file in the folder %s that cannot be read leaves the answer open', (name) => {
  const live = dirname(write('live/all.yaml', listOf(SITUATIONS['all-ready'])));
  const fixed = dirname(write('fixed/settings.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: db}\n'));
  expect(from('', live, '--then', fixed).exitCode).toBe(0);
  symlinkSync('nothing', join(folder(), name, 'more.yaml'));
  expect(from('', live, '--then', fixed)).toMatchObject({ exitCode: 3, out: expect.stringContaining('more.yaml') });
});

test('a scheduled job gets the diagnosis as a log, a summary and JUnit', () => {
  const stuck = listOf(SITUATIONS[FIXED]);
  const [markdown, junit] = ['out.md', 'out.xml'].map((name) => join(folder(), name));
  const { out, exitCode } = from(
    stuck,
    '--output',
    'github',
    '--output',
    `markdown=${markdown}`,
    '--output',
    `junit=${junit}`,
  );
  expect(exitCode).toBe(1);
  expect(out).toMatch(
    /^STUCK {2}db [^]*\n::error title=shop\/db%3A diagnose\/stuck::waits for db-2, .*%0Akubectl delete pod db-2 -n shop\n$/,
  );
  expect(readFileSync(markdown, 'utf8')).toMatch(
    /\| \*\*STUCK\*\* \| shop\/db \| waits for [^]*```sh\nkubectl delete pod db-2 -n shop\n# db-2 is not ready anyway.*\n```/,
  );
  expect(readFileSync(junit, 'utf8')).toMatch(
    /failures="1"[^]*<failure message="waits for db-2, [^]*kubectl delete pod db-2 -n shop<\/failure>/,
  );
  expect(from(listOf(SITUATIONS['all-ready']), '--output', 'github').out).not.toContain('::');
  expect(from(stuck, '--output', 'sarif').error).toContain(
    'unknown output sarif; known are text, json, markdown, github, junit',
  );
});

test('one file for each kind gives the same answer, in any encoding, and duplicate objects count once', () => {
  const whole = from(listOf(SITUATIONS[FIXED])).out;
  const sets = write('sets.json', listOf(ofKinds('StatefulSet', 'ControllerRevision')));
  const pods = write('pods.json', Buffer.from(`\ufeff${listOf(ofKinds('Pod', 'StatefulSet'))}`, 'utf16le'));
  const others = write(
    'others.yaml',
    ofKinds('PersistentVolumeClaim', 'Node', 'Event')
      .map((each) => `---\r\n${JSON.stringify(each)}\r\n`)
      .join(''),
  );
  expect(runCli(['diagnose', sets, pods, others]).out).toBe(whole);
});

test('a must-gather folder gives the same answer', () => {
  const typed = (kind: string, apiVersion = 'v1'): string =>
    JSON.stringify({
      apiVersion,
      kind: `${kind}List`,
      items: ofKinds(kind).map(({ apiVersion: _version, kind: _kind, ...each }) => each),
    });
  write('must-gather/registry/namespaces/shop/apps/statefulsets.yaml', typed('StatefulSet', 'apps/v1'));
  write('must-gather/registry/namespaces/shop/core/pods.yaml', typed('Pod'));
  write('must-gather/registry/namespaces/shop/core/events.yaml', typed('Event'));
  write('must-gather/registry/namespaces/shop/core/persistentvolumeclaims.yaml', typed('PersistentVolumeClaim'));
  write('must-gather/registry/namespaces/shop/pods/db-2/db-2.yaml', JSON.stringify(ofKinds('Pod')[2]));
  write('must-gather/registry/cluster-scoped-resources/core/nodes/node-0.yaml', JSON.stringify(ofKinds('Node')[0]));
  write('must-gather/registry/version', 'must-gather\n4.16');
  expect(runCli(['diagnose', join(folder(), 'must-gather')]).out).toContain(ADVICE);
});

test('for missing objects it prints the command that gets them, and its assumption meanwhile', () => {
  const { out, exitCode } = from(listOf(ofKinds('StatefulSet')));
  expect(out).toBe(
    [
      'UNDECIDED  db  has 2 of 3 pods ready, and the pods are not in the input',
      '',
      'Assumed: the status counts the pods correctly, and no event reports a problem. To check, add the',
      'output of:',
      '  kubectl get pods,events -o yaml -n shop',
      'StatefulSets: 1 undecided.  Exit 3: undecided, the input does not show enough.',
      '',
    ].join('\n'),
  );
  expect(exitCode).toBe(3);
});

test('pods without their set get a diagnosis, and the command for the set', () => {
  const { out, exitCode } = from(listOf(ofKinds('Pod', 'Event')));
  expect(out).toMatch(/^STUCK {2}db {2}waits for db-2, whose image [^]*kubectl get sts\S* -o yaml -n shop\n/);
  expect(exitCode).toBe(1);
});

test('input without a workload is a usage error, with the right command', () => {
  for (const text of [
    listOf(ofKinds('Node')),
    'my database is down\n',
    '',
    'No resources found in shop namespace.\n',
  ]) {
    expect(from(text)).toMatchObject({ error: expect.stringMatching(/^error: .* kubectl get po,svc,/), exitCode: 2 });
  }
  expect(from('{').out).toContain('Sets: none.  Exit 2');
});

test('a pipe is from now, and a file that shows no time may be old', () => {
  const objects = listOf(SITUATIONS['rollout-in-progress'].filter(({ kind }) => kind !== 'Node'));
  expect(from(objects).out).toMatch(/^UNDECIDED {2}db {2}waits for db-2, which has not started for \d+ days/);
  expect(runCli(['diagnose', write('old.json', objects)]).out).toMatch(
    /^UNDECIDED .*\n.*does not show when it was taken/,
  );
});

test('a manifest is refused because it is not a live object, with the right command', () => {
  const { error, exitCode } = runCli(['diagnose', write('db.yaml', SET)]);
  expect(error).toMatch(
    /^error: StatefulSet db in .*db\.yaml is a manifest, .*: give the output of kubectl get po,svc,/,
  );
  expect(exitCode).toBe(2);
});

test('sets of several namespaces are distinguished, also in the API versions of old servers', () => {
  const elsewhere = listOf(SITUATIONS['all-ready'])
    .replaceAll('"namespace":"shop"', '"namespace":"test"')
    .replace('"apps/v1","kind":"StatefulSet"', '"apps/v1beta2","kind":"StatefulSet"');
  const items = [...SITUATIONS[FIXED], ...(JSON.parse(elsewhere).items as JsonObject[])];
  const { out } = from(listOf(items));
  expect(out).toMatch(/^STUCK {2}shop\/db {2}waits for db-2, /);
  expect(out).toContain('Sets: 1 stuck, 1 settled.  Exit 1');
});

const DESCRIBED = `Name:               db
Namespace:          shop
CreationTimestamp:  Mon, 02 Mar 2026 09:00:00 +0000
Selector:           app=db
Labels:             <none>
Annotations:        <none>
Replicas:           3 desired | 3 total
Update Strategy:    RollingUpdate
  Partition:        0
Pods Status:        2 Running / 1 Waiting / 0 Succeeded / 0 Failed
Pod Template:
  Labels:  app=db
  Containers:
   server:
    Image:        server:1.0
    Environment:  <none>
Volume Claims:
  Name:          data
  StorageClass:  fast
  Labels:        <none>
  Annotations:   <none>
  Capacity:      10Gi
  Access Modes:  [ReadWriteOnce]
Events:          <none>
${[0, 1, 2]
  .map(
    (ordinal) => `

Name:             db-${ordinal}
Namespace:        shop
Node:             node-${ordinal}/10.0.0.${ordinal}
Labels:           app=db
                  controller-revision-hash=db-${ordinal === 2 ? 'new' : 'old'}
                  statefulset.kubernetes.io/pod-name=db-${ordinal}
Annotations:      <none>
Status:           ${ordinal === 2 ? 'Pending' : 'Running'}
IPs:              <none>
Controlled By:    StatefulSet/db
Containers:
  server:
    Image:          server:1.${ordinal === 2 ? 'l' : '0'}
    State:          ${ordinal === 2 ? 'Waiting\n      Reason:       ImagePullBackOff' : 'Running\n      Started:      Mon, 02 Mar 2026 09:00:00 +0000'}
    Ready:          ${ordinal === 2 ? 'False' : 'True'}
Conditions:
  Type              Status
  Initialized       True 
  Ready             ${ordinal === 2 ? 'False' : 'True'} 
  PodScheduled      True 
Volumes:
  data:
    Type:       PersistentVolumeClaim (a reference to a PersistentVolumeClaim in the same namespace)
    ClaimName:  data-db-${ordinal}
    ReadOnly:   false
Events:${
      ordinal === 2
        ? `
  Type     Reason   Age                  From     Message
  ----     ------   ----                 ----     -------
  Normal   BackOff  4s (x3 over 1m)      kubelet  Back-off pulling image "server:1.l"
  Warning  Failed   12s (x3 over 1m)     kubelet  Failed to pull image "server:1.l": not found`
        : '          <none>'
    }
`,
  )
  .join('')}`;

test('the output of kubectl describe gives the same answer', () => {
  const { out } = from(DESCRIBED);
  expect(out).toMatch(/^STUCK {2}db {2}waits for db-2, which still runs the broken image\n/);
  expect(out).toContain('  saw  Pod db-2 ImagePullBackOff: Failed to pull image "server:1.l": not found\n');
  expect(out).toContain(ADVICE);
});

describe('--then', () => {
  const live = (): string => listOf(SITUATIONS['new-image-cannot-be-pulled']);
  const manifest = (change: (spec: JsonObject) => JsonObject): string => {
    const [{ metadata: _metadata, status: _status, ...set }] = SITUATIONS['all-ready'];
    return write(
      'new.json',
      JSON.stringify({ ...set, metadata: { name: 'db' }, spec: change(set.spec as JsonObject) }),
    );
  };

  test('shows the effect of a change in the present state', () => {
    const { out, exitCode } = from(
      live(),
      '--then',
      manifest((spec) => spec),
    );
    expect(out).toContain(
      'STUCK  db  waits for db-2, which still runs the broken image\n  new  image server:1.l -> 1.0\n',
    );
    expect(out).toContain(ADVICE);
    expect(exitCode).toBe(1);
  });

  test('says that a set of another name is a new one', () => {
    const other = write('other.yaml', changed(SET, 'metadata: { name: db }', 'metadata: { name: bd }'));
    expect(from(live(), '--then', other).out).toMatch(/^MOVES {2}bd {2}.*\n {2}new {2}the StatefulSet is created\n/m);
  });

  test('says that the API server refuses it', () => {
    const { out, exitCode } = from(
      listOf(SITUATIONS['all-ready']),
      '--then',
      manifest((spec) => ({ ...spec, serviceName: 'other' })),
    );
    expect(out).toMatch(/^SETTLED {2}db .*\n {2}new .*\n {7}refused: spec: Forbidden: updates to statefulset spec/);
    expect(exitCode).toBe(1);
  });
});
