/** Goal: whatever people paste gets the answer that it allows, and the command for the rest. */
import { diagnosisOf, diagnosisOfText, expectValid, listOf } from './live';
import { recordingOf } from './recordings';
import { SITUATIONS, liveTextOf } from './situations';
import { listAllCommand } from '../../src/diagnose/gaps/missing';
import { diagnosisText } from '../../src/report/diagnose/text';

function answerTo(text: string): string {
  const diagnosis = diagnosisOfText(text);
  expectValid(diagnosis);
  return diagnosisText(diagnosis);
}

const PODS =
  'NAME   READY   STATUS             RESTARTS        AGE\ndb-0   1/1     Running            0               3d\n';

test.each<[string, RegExp]>([
  [
    `${PODS}db-1   0/1     CrashLoopBackOff   12 (2m1s ago)   3d`,
    /^STUCK {2}db {2}waits for db-1, whose container keeps crashing\n[^]*kubectl logs db-1 .*--previous/,
  ],
  [
    `${PODS}db-1   0/1     OOMKilled          3 (9s ago)      3d`,
    /^STUCK .*db-1, whose container runs out of memory\n[^]*a higher memory limit/,
  ],
  [`${PODS}db-1   0/1     Init:0/2           0               4h2m`, /^STUCK .*db-1, whose init container does not end/],
  [`${PODS}db-1   1/2     Running            0               40m`, /^STUCK .*db-1, .* does not become ready/],
  [`${PODS}db-1   0/1     ContainerCreating  0               8s`, /^MOVES .*db-1/],
  [
    `${PODS}db-1   0/1     Pending            0               2h`,
    /^UNDECIDED .*db-1, which is Pending\n[^]*kubectl describe pod db-1/,
  ],
  [`${PODS}db-1   1/1     Terminating        0               3d`, /^UNDECIDED .*db-1, which is Terminating/],
  [
    'shop web-7d9c6b5f4-x2x9k 0/1 ImagePullBackOff 0 5m',
    /^STUCK {2}deployment\/web .* cannot be pulled\n[^]* -n shop\n/,
  ],
  [
    '$ kubectl get sts -n shop\nNAME   READY   AGE\ndb     2/3     5m',
    /^UNDECIDED {2}db {2}has 2 of 3 pods ready, and the pods are not in the input\n[^]* -n shop\n/,
  ],
  [
    '0/3 nodes are available: 3 Insufficient memory. preemption: 0/3 nodes are available.',
    /^STUCK .* finds no node with more memory left/,
  ],
  [
    '0/4 nodes are available: 1 node(s) had untolerated taint {node-role.kubernetes.io/control-plane: }, 3 node(s) had volume node affinity conflict.',
    /^STUCK .*volume is in a zone/,
  ],
  [
    '0/2 nodes are available: 2 node(s) had untolerated taint {cloud.google.com/gke-spot: true}.',
    /^STUCK .*the taint cloud.google.com\/gke-spot=true\n.*spot node/,
  ],
  [
    '  Warning  FailedMount  2m (x9 over 20m)  kubelet  MountVolume.SetUp failed for volume "tls" : secret "db-tls" not found',
    /^STUCK .*lacks the Secret db-tls/,
  ],
  [
    'Multi-Attach error for volume "pvc-1" Volume is already used by pod(s) web-1',
    /^STUCK .*still attached[^]*the pod web-1 uses it/,
  ],
  [
    'create Pod db-0 in StatefulSet db failed error: pods "db-0" is forbidden: error looking up service account shop/db: serviceaccount "db" not found',
    /^STUCK {2}db .*ServiceAccount db/,
  ],
  ['storageclass.storage.k8s.io "fast" not found', /^STUCK .*StorageClass fast, which does not exist/],
  [
    '    State:          Waiting\n      Reason:       CrashLoopBackOff\n    Last State:     Terminated\n      Reason:       OOMKilled\n      Exit Code:    137',
    /^STUCK .*runs out of memory/,
  ],
  ['Error: UPGRADE FAILED: timed out waiting for the condition', /^UNDECIDED {2}the rollout {2}waits for pods/],
  ['\t* job migrate failed: BackoffLimitExceeded', /^UNDECIDED {2}job\/migrate /],
  ['Error: UPGRADE FAILED: something new', /^UNDECIDED {2}the rollout {2}has failed/],
  [
    `${PODS}db-1   0/1     Completed          0               3d`,
    /^UNDECIDED .*db-1, which has ended, and is not replaced\n[^]*finalizer[^]*kubectl get pod db-1 -o yaml/,
  ],
  [
    `${PODS}db-1   0/1     Evicted            0               3d`,
    /^UNDECIDED .*db-1, which has ended, and is not replaced/,
  ],
  [`${PODS}db-1   0/1     SomethingNew       0               8s`, /^UNDECIDED .*db-1, .* not known here: SomethingNew/],
  [`${PODS}db-1   0/1     SysctlForbidden    0               2s`, /^STUCK .*db-1, .* unsafe sysctl/],
  [`${PODS}db-2   1/1     Running            0               3d`, /^UNDECIDED {2}db {2}lacks db-1/],
  ['web-7d9c6b5f4-x2x9k 0/1 Completed 0 5m', /^UNDECIDED {2}deployment\/web .* have ended/],
  [
    `${PODS}db-1 0/1 ContainerCreating 0 9m\n\nMountVolume.SetUp failed for volume "tls" : secret "tls" not found`,
    /^STUCK .*db-1, .*lacks the Secret tls/,
  ],
  [
    '9m 1m 5 {kubelet n1} Warning FailedMount Unable to mount volumes for pod "db-1_shop(1)": timeout expired',
    /^STUCK {2}db .*db-1, whose volume is not mounted/,
  ],
  [
    '1m 9m 5 db-1 Pod Warning FailedMount kubelet, n1 Unable to mount volumes: timeout expired',
    /^STUCK {2}db .*db-1, whose volume is not mounted/,
  ],
  [
    'Warning Unhealthy 4s (x9 over 9m) kubelet, n1 Readiness probe failed: no answer',
    /^STUCK [^]*Unhealthy: Readiness probe failed: no answer/,
  ],
  [
    'State: Waiting\n  Reason: CrashLoopBackOff\nLast State: Terminated\n  Reason: StartError\n  Message: stat /data: stale file handle',
    /^STUCK .*its mount on the node is broken/,
  ],
  ['`0/3 nodes are available: 3 Insufficient cpu.`', /^STUCK .* finds no node with more cpu left/],
  ['backup-x7k2p 0/1 Error 0 12m', /^STUCK {2}pod\/backup-x7k2p .* has failed/],
  ['web 0/1 Evicted 0 12m', /^STUCK {2}pod\/web .* has evicted/],
  ['Waiting for 1 pods to be ready...\nWaiting for 1 pods to be ready...', /^UNDECIDED {2}the rollout [^]*1 undecided/],
  [
    'error when evicting pods/"db-1" -n "shop" (will retry after 5s): Cannot evict pod as it would violate the pod\'s disruption budget.',
    /^UNDECIDED {2}pod\/db-1 /,
  ],
])('%s', (text, answer) => {
  expect(answerTo(text)).toMatch(answer);
  expect(answerTo(text)).toContain(listAllCommand('default'));
  // The kind of the workload is a guess.
  expect(answerTo(text)).not.toMatch(/kubectl (?:delete|patch|set|rollout)/);
});

test.each<[string, RegExp]>([
  [
    '$ helm upgrade db ./chart -n shop\nError: UPGRADE FAILED: cannot patch "db" with kind StatefulSet: StatefulSet.apps "db" is invalid: spec: Forbidden: updates to statefulset spec for fields other than \'replicas\' are forbidden',
    /^STUCK {2}statefulset\/db .*cannot be changed\n[^]*kubectl delete statefulset db --cascade=orphan -n shop\n/,
  ],
  [
    'Error: UPGRADE FAILED: another operation (install/upgrade/rollback) is in progress',
    /^STUCK .*an earlier helm command/,
  ],
  ['Error: UPGRADE FAILED: "db" has no deployed releases', /^STUCK .*first installation/],
  [
    'Error from server (InternalError): failed calling webhook "check.example.com": no endpoints',
    /^STUCK .*webhook check.example.com/,
  ],
  [
    'The Deployment "web" is invalid: spec.selector: Invalid value: {}: field is immutable',
    /^STUCK {2}deployment\/web .*spec.selector cannot be changed/,
  ],
  [
    'persistentvolumeclaims "data" is forbidden: only dynamically provisioned pvc can be resized',
    /^STUCK .*a PVC can only grow/,
  ],
  [
    'StatefulSet.apps "db" is invalid: spec.serviceName: Invalid value: "a": field is immutable',
    /^STUCK .*spec.serviceName cannot be changed\n[^]*--cascade=orphan/,
  ],
  [
    'The StorageClass "fast" is invalid: parameters: Forbidden: updates to parameters are forbidden.',
    /^STUCK {2}storageclass\/fast .*parameters cannot be changed/,
  ],
  [
    'The Service "db" is invalid: spec.ports[1].name: Required value',
    /^STUCK {2}service\/db .*because of spec.ports\[1\].name/,
  ],
  [
    'Warning FailedUpdate 9s statefulset update Pod db-0 in StatefulSet db failed error: Pod "db-0" is invalid: spec: Forbidden: pod updates may not change fields',
    /^STUCK {2}statefulset\/db {2}waits for db-0, [^]*\nWorkloads: 1 stuck\. /,
  ],
  [
    'Error: INSTALLATION FAILED: Unable to continue with install: Secret "db" in namespace "shop" exists and cannot be imported into the current release',
    /^STUCK {2}secret\/db /,
  ],
])('%s', (text, answer) => {
  expect(answerTo(text)).toMatch(answer);
});

describe('the refusal of a claim names the field of its difference', () => {
  const REFUSAL =
    'The PersistentVolumeClaim "data" is invalid: spec: Forbidden: spec is immutable after creation except resources.requests';
  const compared = (...lines: string[]) => [
    '  core.PersistentVolumeClaimSpec{',
    '  \tResources: {Requests: {s"storage": {s: "1Gi"}}},',
    ...lines,
    '  }',
  ];

  describe.each<[string, string[], RegExp]>([
    [
      'a class that the cluster filled in',
      compared('- \tStorageClassName: &"gp3",', '+ \tStorageClassName: nil,'),
      /write storageClassName: gp3 in/,
    ],
    [
      'another class',
      compared('- \tStorageClassName: &"gp2",', '+ \tStorageClassName: &"gp3",'),
      /change storageClassName from gp2 to gp3/,
    ],
    [
      'the volume, new before old',
      compared('- \tVolumeName: "",', '+ \tVolumeName: "pv-1",'),
      /write volumeName: pv-1 in/,
    ],
    [
      'an item of a list',
      [
        '  core.PersistentVolumeClaimSpec{',
        '  \tAccessModes: []core.PersistentVolumeAccessMode{',
        '- \t\t"ReadWriteOnce",',
        '+ \t\t"ReadWriteMany",',
        '  \t},',
        '  }',
      ],
      /its accessModes cannot be changed/,
    ],
    [
      'JSON',
      ['@@ -9,7 +9,7 @@', '  "VolumeName": "pv-1",', '- "StorageClassName": "gp3",', '+ "StorageClassName": null,'],
      /write storageClassName: gp3 in/,
    ],
    ['no difference', [], /a field of its spec cannot be changed .* paste them too/],
  ])('%s', (_, lines, answer) => {
    test.each([
      ['lines', '\n'],
      ['escaped line ends', '\\n'],
      ['one line', ' '],
    ])('in %s', (__, separator) => {
      const text = answerTo([REFUSAL, ...lines].join(separator)).replace(/\s+/g, ' ');
      expect(text).toMatch(answer);
      expect(text).not.toMatch(/allowVolumeExpansion|UNDECIDED|Not understood/);
    });
  });
});

describe('a probe whose program is missing', () => {
  const answerToProbe = (failure: string, others = '') =>
    answerTo(`${others}db-1 0/1 Running 0 40s\nWarning Unhealthy 5s kubelet Readiness probe ${failure}`);

  test.each([
    'failed: /probe.sh: line 3: curl: command not found',
    'failed: \n/probe.sh: line 3: curl: command not found',
    'failed: /bin/sh: 1: curl: not found',
    'failed: sh: curl: not found',
    "failed: timeout: failed to run command 'curl': No such file or directory",
    'errored: rpc error: OCI runtime exec failed: exec: "curl": executable file not found in $PATH: unknown',
    'failed: executable file `curl` not found in $PATH: No such file or directory',
  ])('%s', (failure) => {
    expect(answerToProbe(failure)).toMatch(
      /^STUCK .*db-1, whose readinessProbe calls curl, which is not in the image\n[^]*Sets: 1 stuck\. {2}Exit/,
    );
  });

  test('also if it kills the container', () => {
    const events =
      'Warning Unhealthy 5s kubelet Liveness probe failed: sh: nc: not found\nNormal Killing 5s kubelet Container db failed liveness probe, will be restarted';
    expect(answerTo(`db-1 0/1 CrashLoopBackOff 4 9m\n${events}`)).toMatch(/^STUCK .*livenessProbe calls nc, /);
  });

  test('not for a file that the probe reads, nor if another pod passes it', () => {
    expect(answerToProbe('failed: cat: /tmp/ready: No such file or directory')).not.toContain('not in the image');
    expect(answerToProbe('failed: sh: tput: not found', PODS)).not.toContain('not in the image');
  });
});

describe('the same answer as for the objects alone', () => {
  const NAME = 'new-image-cannot-be-pulled';
  const [yaml, objects] = [liveTextOf(NAME), SITUATIONS[NAME]];
  const { described } = recordingOf('memory-of-one-member');
  const halves = [objects.slice(0, 2), objects.slice(2)].map((half) =>
    JSON.stringify(JSON.parse(listOf(half)), undefined, 4),
  );

  test.each([
    ['joined without ---', yaml.replaceAll('---\n', '')],
    ['two lists in JSON', halves.join('\n')],
    [
      'prompts',
      `me@host:~/shop$ kubectl get sts -o json\n${halves[0]}\n[root@host ~]# k get pods -o json\n${halves[1]}\nme@host:~/shop$ `,
    ],
    ['a block of Markdown', `\`\`\`yaml\n${yaml}\`\`\`\n`],
    ['a quotation', yaml.replace(/^/gm, '> ')],
    ['a quotation within a quotation, indented', yaml.replace(/^/gm, '>>   ')],
    [
      'indented, with the line ends of Windows',
      `PS C:\\> kubectl get all -o yaml\n${yaml}`.replace(/^/gm, '    ').replaceAll('\n', '\r\n'),
    ],
    [
      'a table before it, and errors of kubectl',
      `${PODS}Warning: v1 Endpoints is deprecated\n${yaml}Error from server (Forbidden): nodes is forbidden\n`,
    ],
    ['a timeout of helm before it', `Error: UPGRADE FAILED: context deadline exceeded\n${yaml}`],
  ])('%s', (_, text) => {
    expect(answerTo(text)).toBe(answerTo(yaml));
  });

  test('a chat, whose other lines are counted', () => {
    const note = 'Not understood: 2 lines of live.json, from line 1 on. None has a word of a warning or an error.\n';
    expect(answerTo(`Can somebody look at this?\n${yaml.replace(/^/gm, '> ')}\nThanks!\n`)).toBe(
      answerTo(yaml).replace('Proved', `${note}Proved`),
    );
  });

  test('a quoted description', () => {
    expect(answerTo(described.replace(/^/gm, '> '))).toBe(answerTo(described));
  });

  test('a description with a byte order mark, a prompt and colours', () => {
    expect(
      answerTo(
        `\ufeff❯ kubectl describe sts,pods,pvc\r\n${described.replace(/^Name:/gm, '\u001b[33mName\u001b[0m:').replaceAll('\n', '\r\n')}`,
      ),
    ).toBe(answerTo(described));
  });

  test('a set that was shortened to its manifest, and pods without uids', () => {
    const shortened = JSON.parse(
      JSON.stringify(objects, (key, value) =>
        ['uid', 'generation', 'updateStrategy'].includes(key) ? undefined : value,
      ),
    );
    delete shortened[0].status;
    expect(diagnosisOf(shortened).sets[0].steps).toEqual(diagnosisOf(objects).sets[0].steps);
  });
});

test('a set in YAML and the description of its one broken pod', () => {
  const { objects, described } = recordingOf('memory-of-one-member');
  const pod = described.split(/^(?=Name: )/m).find((each) => /^Name: +db-1/.test(each));
  expect(answerTo(`${listOf(objects.filter(({ kind }) => kind === 'StatefulSet'))}\n${pod}`)).toMatch(
    /^STUCK .*db-1, .* out of memory[^]*kubectl set resources [^]*kubectl delete pod db-1 /,
  );
});

test('the description of a set alone does not say how many pods are ready', () => {
  const [set] = recordingOf('memory-of-one-member').described.split(/^(?=Name: )/m);
  expect(answerTo(set)).toMatch(
    /^UNDECIDED {2}db {2}has 2 of 3 pods, and the pods are not in the input\n[^]*kubectl get pods/,
  );
});

test('long lines and many empty ones', () => {
  const text = `Name: a\n${'x '.repeat(200_000)}\n${' '.repeat(200_000)}y\nError: ${'a'.repeat(200_000)}${'\n'.repeat(200_000)}db-0 0/1 Error 2 4m`;
  expect(answerTo(text)).toMatch(/^STUCK {2}db /);
});

test('a mistake in the YAML beside a prompt is still reported', () => {
  expect(diagnosisOfText('$ kubectl get sts -o yaml\napiVersion: apps/v1\nkind: [StatefulSet\n').exitCode).toBe(2);
});

const STARTED = `Events:
  Type     Reason            Age   From               Message
  Warning  FailedScheduling  3m    default-scheduler  0/3 nodes are available: 3 Insufficient memory.
  Normal   Scheduled         2m    default-scheduler  Successfully assigned shop/db-0 to node-1
  Normal   Started           1m    kubelet            Started container db
`;

test('the events of a pod that has got past its warning ask for the pod', () => {
  expect(answerTo(STARTED)).toMatch(/^UNDECIDED .*db-0.*FailedScheduling[^]*kubectl get /);
});

test('a bare CR ends a line', () => {
  const events = `${STARTED}  Warning  BackOff  5s  kubelet  Back-off restarting failed container\n`;
  expect(answerTo(events.replaceAll('\n', '\r'))).toMatch(/^STUCK .*keeps crashing/);
});

test.each(['account-missing', 'webhook-down'])('%s has no pod, and is not asked again for all objects', (name) => {
  const conditions = [{ type: 'Ready', status: 'Unknown', message: 'Kubelet stopped posting node status.' }];
  const lost = {
    apiVersion: 'v1',
    kind: 'Node',
    metadata: { name: 'other', uid: 'uid-other' },
    status: { conditions },
  };
  const { objects } = recordingOf(name);
  expect(objects.map(({ kind }) => kind)).not.toContain('Pod');
  const diagnosis = diagnosisOf([...objects, lost]);
  expect(diagnosisText(diagnosis)).toContain('Node other Ready=Unknown');
  expect(diagnosis.missing).toEqual([]);
});
