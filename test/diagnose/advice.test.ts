/** Goal: `diagnose` names the faults that only a message or a rule of `prove` shows, and gives no advice that does harm. */
import { claim, cluster, diagnosisOf, diagnosisOfText, NEW, node, NOW, pod, waiting } from './live';
import { commandsOf } from './promised';
import { recordingOf } from './recordings';
import type { Diagnosis } from '../../src/diagnose';
import { diagnosisText } from '../../src/report/diagnose/text';

const flat = (diagnosis: Diagnosis): string => diagnosisText(diagnosis).replace(/\s+/g, ' ');
const around = (pods: any[], state = {}): any[] =>
  cluster(pods, { claims: [0, 1, 2].map(claim), nodes: [0, 1, 2].map(node), ...state });
const table = (set: string, row: string, log?: string): string =>
  [
    `NAME READY AGE\n${set}\n`,
    `NAME READY STATUS RESTARTS AGE\n${row}\n`,
    ...(log ? [`$ kubectl logs ${row.split(' ')[0]}\n${log}`] : []),
  ].join('\n');

describe('a first pod that waits for its peers', () => {
  const LOGS = [
    '2027-02-01 [warning] Error while waiting for Mnesia tables: {timeout_waiting_for_tables,[rabbit_queue]}',
    'Waiting for a minimum of 2 drives to come online (elapsed 40s)',
    '{"level":"warn","msg":"failed to publish local member to cluster through raft"}',
    '[WARN] master not discovered yet, this node has not previously joined a bootstrapped cluster',
    '[ERROR] WSREP: failed to open gcomm backend connection: 110: failed to reach primary view',
  ];

  test.each(LOGS)('%s', (log) => {
    const row = 'bus-0 0/1 CrashLoopBackOff 9 50m';
    expect(flat(diagnosisOfText(table('bus 0/3 9d', row, log)))).toMatch(
      /^STUCK bus .*waits for its peers.*OrderedReady.*podManagementPolicy: Parallel/,
    );
    expect(flat(diagnosisOfText(table('bus 0/1 9d', row, log)))).not.toContain('Parallel');
    expect(flat(diagnosisOfText(table('bus 0/3 9d', `${row}\nbus-1 0/1 CrashLoopBackOff 9 50m`, log)))).not.toContain(
      'Parallel',
    );
  });

  test('a pod that names no peer still gets a startup probe', () => {
    const { objects } = recordingOf('first-pod-is-killed-alone');
    expect(commandsOf(diagnosisOf(objects)).join()).not.toContain('startupProbe');
    const alone = JSON.parse(JSON.stringify(objects).replace(/db-[12]\.db/g, 'cache-1.cache'));
    expect(commandsOf(diagnosisOf(alone)).join()).toContain('startupProbe');
  });
});

describe('what only a table shows', () => {
  const watch = (...states: string[]) => states.map((state, at) => `api-0 0/1 ${state} 0 ${at + 1}s`).join('\n');

  test.each([
    [watch('Running', 'OOMKilled', 'Running'), /^UNDECIDED .*has run out of memory/],
    [watch('Running', 'Error', 'CrashLoopBackOff', 'Terminating', 'Pending', 'Running'), /^UNDECIDED .*has crashed/],
    [watch('Pending', 'ContainerCreating', 'Running'), /^MOVES/],
    ['api-0 0/1 Running 3 (10s ago) 2m', /has restarted 3 times.* --previous/],
    ['api-0 1/1 Unknown 0 9d', /whose node does not answer|replaces no pod whose node does not answer/],
    [table('api 0/1 1h', 'api-0 1/1 Running 0 40d'), /older than the StatefulSet.*labels with its selector/],
  ])('%s', (text, words) => expect(flat(diagnosisOfText(text))).toMatch(words));
});

describe('a message that diagnose does not know gets no repair', () => {
  function unscheduled(message: string): any {
    const { spec, ...rest }: any = pod(2);
    const conditions = [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }];
    return { ...rest, spec: { ...spec, nodeName: undefined }, status: { phase: 'Pending', conditions } };
  }
  const event = (kind: string, name: string, reason: string, message: string) => ({
    apiVersion: 'v1',
    kind: 'Event',
    metadata: { name: 'event', namespace: 'shop' },
    involvedObject: { kind, name },
    type: 'Warning',
    reason,
    message,
    lastTimestamp: NOW,
  });

  test.each<[string, any[], object[]]>([
    ['of the scheduler', [unscheduled('0/3 nodes are available: 3 the moon is full.')], []],
    ['of the kubelet', [waiting(2, 'CreateContainerError', 'the moon is full')], []],
    [
      'of a pull',
      [waiting(2, 'ErrImagePull', '')],
      [event('Pod', 'db-2', 'Failed', 'Failed to pull image "server:1.0": the moon is full')],
    ],
    [
      'of the API server',
      [],
      [event('StatefulSet', 'db', 'FailedCreate', 'create Pod db-2 in StatefulSet db failed error: the moon is full')],
    ],
  ])('%s', (_, pods, events) => {
    const diagnosis = diagnosisOf([...around([pod(0), pod(1), ...pods]), ...events]);
    expect(diagnosis.sets[0]).toMatchObject({ state: 'STUCK', steps: [] });
    expect(flat(diagnosis)).toContain('the moon is full');
  });

  test('older words of the scheduler for a PVC without a volume', () => {
    const text =
      'db-0 0/1 Pending 0 2h\n2m Warning FailedScheduling pod/db-0 PersistentVolumeClaim is not bound: "data-db-0"';
    expect(flat(diagnosisOfText(text))).toMatch(/whose PVC has no volume.*describe pvc/);
  });
});

test('after the deletion of outdated pods that crash, no step takes the fix back', () => {
  const commands = commandsOf(diagnosisOf(recordingOf('fix-waits-for-old-pods').objects));
  expect(commands.map((command) => command.split(' -n ')[0])).toEqual([
    'kubectl delete pod db-0',
    'kubectl delete pod db-1',
  ]);
});

test('a drain that waits changes the budget, and no pod', () => {
  expect(commandsOf(diagnosisOf(recordingOf('budget-blocks-drain').objects))).toEqual([
    expect.stringMatching(/^kubectl patch pdb db /),
  ]);
});

test('the finalizer of a snapshot goes only if the input shows that the snapshot is ready', () => {
  const commands = (...readiness: boolean[]): string => {
    const snapshots = readiness.map((readyToUse, at) => ({
      apiVersion: 'snapshot.storage.k8s.io/v1',
      kind: 'VolumeSnapshot',
      metadata: { name: `copy-${at}`, namespace: 'claim-in-a-snapshot' },
      spec: { source: { persistentVolumeClaimName: 'data-db-0' } },
      status: { readyToUse },
    }));
    return commandsOf(diagnosisOf([...recordingOf('claim-in-a-snapshot').objects, ...snapshots])).join();
  };
  expect([commands(), commands(true, false)]).toEqual(['', '']);
  expect(commands(true)).toContain('"finalizers":null');
});

test('no pod is deleted to hurry an update if OrderedReady would not create it again', () => {
  const down = waiting(0, 'CrashLoopBackOff', 'back-off');
  const text = flat(diagnosisOf(around([down, pod(1), pod(2)], { revision: NEW, image: 'server:1.1' })));
  expect(text).toContain('do not delete db-2, db-1 to hurry the update');
});

describe('the status of an Application', () => {
  const application = (status: object) =>
    diagnosisOf([
      {
        apiVersion: 'argoproj.io/v1alpha1',
        kind: 'Application',
        metadata: { name: 'shop', namespace: 'argocd' },
        status,
      } as any,
    ]);
  const refused = (kind: string) => `resource admissionregistration.k8s.io:${kind} is not permitted in project team`;
  const sync = (message: string) => ({
    phase: 'Failed',
    message: 'one or more synchronization tasks are not valid',
    syncResult: { resources: [{ message }] },
  });

  test('a deletion that the protection refuses', () => {
    const message =
      'namespaces "shop" is forbidden: denied request: deletion protection: shop is needed to keep the PVCs data-db-* of StatefulSet db.' +
      ' To give them up on purpose, first run: kubectl annotate serviceaccount db-deletion-protection cdk8s-stateful/may-be-deleted=true -n shop';
    const { workloads } = application({ conditions: [{ type: 'DeletionError', message }] });
    expect(workloads).toMatchObject([
      {
        state: 'STUCK',
        what: expect.stringContaining('deletion protection'),
        evidence: [{ object: 'Application shop' }],
      },
    ]);
  });

  test('a project that permits no policies, or another kind', () => {
    expect(flat(application({ operationState: sync(refused('ValidatingAdmissionPolicy')) }))).toMatch(
      /^STUCK .*project team.*installedPolicies/,
    );
    expect(flat(application({ operationState: sync(refused('MutatingWebhookConfiguration')) }))).toMatch(
      /does not permit the kind Mutating/,
    );
  });

  test('a failed sync is over when the Application is in sync', () => {
    expect(
      application({ sync: { status: 'Synced' }, operationState: sync(refused('ValidatingAdmissionPolicy')) }).workloads,
    ).toEqual([]);
  });

  test('an error that is not known is quoted', () => {
    expect(flat(application({ conditions: [{ type: 'ComparisonError', message: 'the moon is full' }] }))).toMatch(
      /^UNDECIDED .*the moon is full/,
    );
  });
});

test.each([
  'short name mode is enforcing, but image name redis:7 returns ambiguous list',
  'Failed to pull image "redis:7": short-name "redis:7" did not resolve to an alias and no unqualified-search registries are defined',
])('CRI-O: %s', (line) =>
  expect(flat(diagnosisOfText(line))).toMatch(/^STUCK .*redis:7 names no registry.*docker\.io\/library\/redis:7/),
);

describe('the rules of prove', () => {
  function zookeeper(pods: any[]): string {
    const objects = around(pods, { spec: { podManagementPolicy: 'Parallel' } });
    const env = [
      { name: 'ZOO_MY_ID', value: '1' },
      { name: 'ZOO_SERVERS', value: 'server.1=db-0.db:2888:3888' },
    ];
    Object.assign(objects[0].spec.template.spec.containers[0], { image: 'zookeeper:3.9', env });
    return flat(diagnosisOf(objects));
  }
  const crashing = (ordinal: number) => waiting(ordinal, 'CrashLoopBackOff', 'back-off');

  test('a finding that explains the crashes is shown, and findings about other things are not', () => {
    const text = zookeeper([0, 1, 2].map(crashing));
    expect(text).toMatch(/prove finds \(hygiene\/member-id\): all members of StatefulSet db have the same id/);
    expect(text).not.toMatch(/hygiene\/(resources|anti-affinity|disruption-budget)/);
  });

  test('healthy pods, and pods with another symptom, get no finding', () => {
    expect(zookeeper([0, 1, 2].map((ordinal) => pod(ordinal)))).not.toContain('prove finds');
    expect(zookeeper([0, 1, 2].map((ordinal) => waiting(ordinal, 'ErrImagePull', 'not found')))).not.toContain(
      'member-id',
    );
  });
});
