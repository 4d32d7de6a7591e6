import { profile, read, web } from './manifests';
import { isRemedied } from './remedied';
import { type ProveOptions, proveWithAnswers } from '../../src/prove';
import { lastRowOf } from '../../src/prove/counterexample/minimise/goal';
import { LETS_THROUGH } from '../../src/prove/question/guarantees/placement';
import type { Filter } from '../../src/prove/timeline/scheduling-texts';

const budget = (name: string, spec: string): string =>
  `---\napiVersion: policy/v1\nkind: PodDisruptionBudget\nmetadata: {name: ${name}}\nspec: {${spec}, selector: {matchLabels: {app: nginx}}}\n`;
const PARALLEL = 'podManagementPolicy: Parallel';
const LOCAL =
  'nodes: [{name: a}, {name: b}, {name: c}]\nstorageClasses: [{name: standard, volumeBindingMode: WaitForFirstConsumer, topologyKeys: [kubernetes.io/hostname]}]';
const ZONES =
  'nodes: [{name: a, zone: west}, {name: b, zone: east}]\nstorageClasses: [{name: standard, volumeBindingMode: WaitForFirstConsumer}]';
const MAJORITY = { annotations: 'cdk8s-stateful/readiness: majority', replicas: 3 };

/** Goal: the remedy of a counterexample, applied to its last state, lets the set reach its spec. */
test.each<[scenario: string, remedy: string, text: string, options?: ProveOptions]>([
  ['bootstrap', 'then apply it with podManagementPolicy: Parallel', web('', MAJORITY)],
  ['bad-roll-then-fix', 'delete pod', web('', { replicas: 2 })],
  ['bad-roll-then-fix', 'delete pod', web(PARALLEL, { replicas: 2 }), { kubernetes: '1.35.0' }],
  ['claim-deleted', 'delete pod', web('', { replicas: 2 })],
  ['node-lost', 'taint node', web('', { replicas: 2 })],
  [
    'rescale-during-termination',
    'annotate',
    web('persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}', { replicas: 2 }),
  ],
  ['scale-down', 'delete pod', web('', { replicas: 2 }), { faults: 2 }],
  ['roll-image', 'patch statefulset', web(`${PARALLEL}\n  updateStrategy: {type: RollingUpdate}`, { replicas: 1 })],
  ['drain-each-node', 'patch poddisruptionbudget', web('', { replicas: 2 }) + budget('web', 'minAvailable: 2')],
  [
    'drain-each-node',
    'delete poddisruptionbudget',
    web('', { replicas: 2 }) + budget('one', 'maxUnavailable: 1') + budget('two', 'maxUnavailable: 1'),
  ],
  ['drain-each-node', 'uncordon', web('', { replicas: 2 }) + budget('web', 'maxUnavailable: 1'), profile(ZONES)],
  ['delete', 'delete pvc', web('persistentVolumeClaimRetentionPolicy: {whenDeleted: Delete}', { replicas: 1 })],
])('the remedy of a stuck %s works: %s', (scenario, remedy, text, options = {}) => {
  const {
    report: {
      sets: [set],
    },
    answers,
  } = proveWithAnswers(read(text), { scenarios: [scenario], ...options });
  const cell = set.cells.find(({ counterexample }) => counterexample?.remedy?.includes(remedy));
  expect(cell?.scenario).toBe(scenario);
  const printed = cell!.counterexample!.remedy!;
  const {
    subject,
    answer: { problem, run },
  } = answers.find(({ answer }) => answer.guarantee === cell!.guarantee && answer.scenario === scenario)!;
  expect(isRemedied(subject, printed, problem, lastRowOf(run!))).toBe(true);
});

test('a pod whose volume was on the disk of a removed node returns once its claim is deleted too', () => {
  const {
    report: {
      sets: [set],
    },
    answers,
  } = proveWithAnswers(read(web('', { replicas: 2 })), {
    scenarios: ['node-deleted'],
    guarantees: ['placement/schedulable'],
    ...profile(LOCAL),
  });
  expect(set.cells[0].diagnostic?.advice).toContain('delete PVC and pod');
  const [
    {
      subject,
      answer: { problem, run },
    },
  ] = answers;
  expect(isRemedied(subject, 'kubectl delete pod web-0', problem, lastRowOf(run!))).toBe(false);
  expect(
    isRemedied(subject, 'kubectl delete pvc www-web-0 && kubectl delete pod web-0', problem, lastRowOf(run!)),
  ).toBe(true);
});

const ports = (text: string): string =>
  text.replace('readinessProbe:', 'ports: [{containerPort: 80, hostPort: 80}]\n        readinessProbe:');
const cpu = (text: string, amount: number): string =>
  text.replace('readinessProbe:', `resources: {requests: {cpu: ${amount}}}\n        readinessProbe:`);
const NODES = 'nodes: [{name: a}, {name: b}]';
const apart = (kind: string): string => `affinity: {podAntiAffinity: ${kind}}`;
const TERM = '{topologyKey: kubernetes.io/hostname, labelSelector: {matchLabels: {app: nginx}}}';
const spread = (key: string, unsatisfiable = 'DoNotSchedule'): string =>
  `topologySpreadConstraints: [{maxSkew: 1, topologyKey: ${key}, whenUnsatisfiable: ${unsatisfiable}, labelSelector: {matchLabels: {app: nginx}}}]`;
const volumes = (...nodes: string[]): string =>
  `storageClasses: [{name: standard, provisioner: kubernetes.io/no-provisioner, volumeBindingMode: WaitForFirstConsumer}]\nvolumes: [${nodes
    .map(
      (node, n) =>
        `{name: v${n}, storageClassName: standard, capacity: 1Gi, accessModes: [ReadWriteOnce], node: ${node}}`,
    )
    .join(', ')}]`;
const pod = (fields: string, more: object = {}): string =>
  web('', { replicas: 2, claims: false, pod: fields, ...more });

/** Goal: the advice for a pod that fits on no node removes the finding. Each row has manifest and profile, before and after. */
test.each<readonly [Filter, string, string, string, string]>([
  [
    'cordon',
    pod(''),
    'nodes: [{name: a, taints: [{key: node.kubernetes.io/unschedulable, effect: NoSchedule}]}]',
    pod(''),
    'nodes: [{name: a}]',
  ],
  [
    'taint',
    pod(''),
    'nodes: [{name: a, taints: [{key: db, effect: NoSchedule}]}]',
    pod('tolerations: [{key: db, operator: Exists}]'),
    'nodes: [{name: a, taints: [{key: db, effect: NoSchedule}]}]',
  ],
  [
    'selector',
    pod('nodeSelector: {disk: ssd}'),
    NODES,
    pod('nodeSelector: {disk: ssd}'),
    'nodes: [{name: a, labels: {disk: ssd}}]',
  ],
  ['port', ports(pod('')), 'nodes: [{name: a}]', pod(''), 'nodes: [{name: a}]'],
  [
    'room',
    cpu(pod(''), 2),
    'nodes: [{name: a, allocatable: {cpu: 2}}]',
    cpu(pod(''), 1),
    'nodes: [{name: a, allocatable: {cpu: 2}}]',
  ],
  [
    'volume',
    web('', { replicas: 2, pod: 'nodeSelector: {kubernetes.io/hostname: a}' }),
    'nodes: [{name: a, zone: west}, {name: b, zone: east}]\nstorageClasses: [{name: standard, volumeBindingMode: Immediate}]',
    web('', { replicas: 2, pod: 'nodeSelector: {kubernetes.io/hostname: a}' }),
    'nodes: [{name: a, zone: west}, {name: b, zone: east}]\nstorageClasses: [{name: standard, volumeBindingMode: WaitForFirstConsumer}]',
  ],
  [
    'free volume',
    web('', { replicas: 2 }),
    `nodes: [{name: a}, {name: b, allocatable: {pods: 0}}]\n${volumes('a', 'b')}`,
    web('', { replicas: 2 }),
    `nodes: [{name: a}, {name: b, allocatable: {pods: 0}}]\n${volumes('a', 'b', 'a')}`,
  ],
  [
    'spread label',
    pod(spread('rack')),
    NODES,
    pod(spread('rack')),
    'nodes: [{name: a, labels: {rack: "1"}}, {name: b, labels: {rack: "2"}}]',
  ],
  [
    'spread',
    pod(spread('kubernetes.io/hostname')),
    'nodes: [{name: a}, {name: b, allocatable: {pods: 0}}]',
    pod(spread('kubernetes.io/hostname', 'ScheduleAnyway')),
    'nodes: [{name: a}, {name: b, allocatable: {pods: 0}}]',
  ],
  [
    'apart',
    pod(apart(`{requiredDuringSchedulingIgnoredDuringExecution: [${TERM}]}`)),
    'nodes: [{name: a}]',
    pod(apart(`{preferredDuringSchedulingIgnoredDuringExecution: [{weight: 1, podAffinityTerm: ${TERM}}]}`)),
    'nodes: [{name: a}]',
  ],
])('the advice for a pod that fits on no node removes the finding: %s', (filter, broken, before, fixed, after) => {
  const found = (text: string, cluster: string) =>
    proveWithAnswers(read(text), { scenarios: ['placement'], ...profile(cluster) }).report.sets[0].cells.flatMap(
      ({ scenario, diagnostic }) => (scenario === 'placement' && diagnostic !== undefined ? [diagnostic.advice] : []),
    );
  // For a class with volumeBindingMode: Immediate, the advice is more specific.
  expect(found(broken, before)).toEqual([
    filter === 'volume' ? expect.stringContaining('volumeBindingMode: WaitForFirstConsumer') : LETS_THROUGH[filter],
  ]);
  expect(found(fixed, after)).toEqual([]);
});

test('a node can be drained if its pods are kept apart, or if another node reaches their volumes', () => {
  const drained = (fields: string, cluster: string) =>
    proveWithAnswers(read(web('', { replicas: 2, pod: fields }) + budget('web', 'maxUnavailable: 1')), {
      scenarios: ['drain-each-node'],
      guarantees: ['availability/drainable'],
      ...profile(cluster),
    }).report.sets[0].cells.map(({ verdict, diagnostic }) => diagnostic?.message ?? verdict);
  expect(drained('', ZONES)).toEqual(['a node with two pods of web can never be drained']);
  expect(drained(apart(`{requiredDuringSchedulingIgnoredDuringExecution: [${TERM}]}`), ZONES)).toEqual(['PROVED']);
  expect(
    drained(
      '',
      ZONES.replace(
        '{name: a, zone: west}, {name: b, zone: east}',
        '{name: a, count: 2, zone: west}, {name: b, count: 2, zone: east}',
      ),
    ),
  ).toEqual(['PROVED']);
});
