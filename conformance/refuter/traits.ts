/** Generates cases. A case is a list of traits, and each trait edits the draft. No trait says what it leads to. */
import { createHash } from 'node:crypto';
import { Draft, GUARANTEES, HOST, OF_APP, ORDER_GUARD, READINESS, SELECTOR, ZONE } from './draft';

type Edit = (draft: Draft) => unknown;

/** The numbers in the stated guarantees. */
export const LEAST_READY = 2;
export const CANARIES = 1;

const STATED = [
  'starts in order',
  'updates in order',
  'scales down in order',
  `at least ${LEAST_READY} ready during update`,
  `at least ${LEAST_READY} ready during scale-down`,
  `at least ${LEAST_READY} ready during drain`,
  `at least ${LEAST_READY} ready during update, drain`,
  `at least ${LEAST_READY} ready`,
  'keeps volumes',
  `updates at most ${CANARIES}`,
  'starts from nothing',
];

const OUTAGES = [
  ...['node', 'zone'].flatMap((place) => [
    `at least ${LEAST_READY} ready after the loss of a ${place}`,
    `survives the loss of a ${place}`,
  ]),
  'node upgrades finish',
];

const inSet =
  (fields: object): Edit =>
  ({ set }) =>
    Object.assign(set.spec, fields);
const inPod =
  (fields: object): Edit =>
  ({ pod }) =>
    Object.assign(pod, fields);
const resources =
  (fields: object): Edit =>
  ({ container }) =>
    Object.assign(container.resources, fields);
const budget =
  (fields: object, name = 'db'): Edit =>
  (draft) =>
    draft.add('policy/v1', 'PodDisruptionBudget', name, { selector: OF_APP, ...fields });
const spread = (topologyKey: string, fields: object = {}): Edit =>
  inPod({
    topologySpreadConstraints: [
      { maxSkew: 1, topologyKey, whenUnsatisfiable: 'DoNotSchedule', labelSelector: SELECTOR, ...fields },
    ],
  });
const affinity =
  (kind: string, required: object): Edit =>
  ({ pod }) =>
    (pod.affinity = { ...pod.affinity, [kind]: { requiredDuringSchedulingIgnoredDuringExecution: required } });
const apart = (topologyKey: string): Edit => affinity('podAntiAffinity', [{ topologyKey, labelSelector: SELECTOR }]);
const onNodes = (key: string, ...lists: string[][]): Edit =>
  affinity('nodeAffinity', {
    nodeSelectorTerms: [{ matchExpressions: lists.map((values) => ({ key, operator: 'In', values })) }],
  });
const classIn =
  (...values: string[]): Edit =>
  ({ storageClass }) =>
    (storageClass.allowedTopologies = [{ matchLabelExpressions: [{ key: ZONE, values }] }]);
const quota =
  (hard: object): Edit =>
  (draft) =>
    draft.add('v1', 'ResourceQuota', 'team', { hard });
const parallel = inSet({ podManagementPolicy: 'Parallel' });

function voters(draft: Draft): void {
  parallel(draft);
  draft.set.metadata.annotations[READINESS] = 'majority';
}

function standbys(draft: Draft): void {
  parallel(draft);
  draft.set.metadata.annotations[READINESS] = 'peers-of-last-run';
}

const stating =
  (added: readonly string[]): Edit =>
  ({ set, lines }) =>
    (set.metadata.annotations[GUARANTEES] = [...lines, ...added].join('\n'));
const stated = stating(STATED);
/** The scripted pods keep no writes, so a play tests only that enough of them stay. */
const statedOutages: Edit = (draft) => {
  stating(OUTAGES)(draft);
  draft.set.metadata.annotations['cdk8s-stateful/failover'] = draft.votes ? 'majority' : 'any-member';
};
const canary: Edit = (draft) => inSet({ updateStrategy: { rollingUpdate: { partition: draft.replicas - 1 } } })(draft);

function taintZone({ nodes }: Draft): void {
  for (const { spec } of nodes.filter(({ metadata }) => metadata.labels[ZONE] === 'zone-0'))
    spec.taints = [{ key: 'dedicated', value: 'batch', effect: 'NoSchedule' }];
}

function quotaOfDefaults(draft: Draft): void {
  draft.add('v1', 'LimitRange', 'team', { limits: [{ type: 'Container', default: { memory: '1Gi' } }] });
  quota({ 'limits.memory': '2Gi' })(draft);
}

function autoscaler(draft: Draft): void {
  const scaleTargetRef = { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db' };
  const range = { minReplicas: draft.majority, maxReplicas: draft.replicas };
  draft.add('autoscaling/v2', 'HorizontalPodAutoscaler', 'db', { scaleTargetRef, ...range });
}

function client(draft: Draft): void {
  const containers = [{ name: 'client', image: 'example.com/client:1' }];
  draft.add('v1', 'Pod', 'client', { nodeSelector: draft.pod.nodeSelector, containers }, OF_APP.matchLabels);
}

function withoutClaims({ set, container }: Draft): void {
  delete set.spec.volumeClaimTemplates;
  delete container.volumeMounts;
}

function secondClaim({ set, container, claim }: Draft): void {
  set.spec.volumeClaimTemplates.push({ metadata: { name: 'log' }, spec: claim });
  container.volumeMounts.push({ name: 'log', mountPath: '/log' });
}

const onShare = (index: number): object => ({ nfs: { server: 'nas.example.com', path: `/${index}` } });

function addVolumes({ name, storageClass, claim, others }: Draft, count: number, placeOf = onShare): void {
  storageClass.provisioner = 'kubernetes.io/no-provisioner';
  const spec = { storageClassName: name, accessModes: claim.accessModes, capacity: claim.resources.requests };
  for (let index = 0; index < count; index++) {
    const metadata = { name: `${name}-volume-${index}` };
    others.push({ apiVersion: 'v1', kind: 'PersistentVolume', metadata, spec: { ...spec, ...placeOf(index) } });
  }
}

/** One more than the pods need, on one node after the other. */
function localVolumes(draft: Draft): void {
  addVolumes(draft, draft.replicas + 1, (index) => {
    const values = [draft.nodes[index % draft.nodes.length].metadata.name];
    const nodeSelectorTerms = [{ matchExpressions: [{ key: HOST, operator: 'In', values }] }];
    return { local: { path: `/disks/${index}` }, nodeAffinity: { required: { nodeSelectorTerms } } };
  });
}

function takenVolume(draft: Draft): void {
  addVolumes(draft, draft.replicas);
  draft.add('v1', 'PersistentVolumeClaim', 'backup', { ...draft.claim, volumeName: `${draft.name}-volume-0` });
}

/** With the chance in percent, a case gets one trait of a group. Later groups build on earlier groups. */
const GROUPS: readonly (readonly [chance: number, traits: Readonly<Record<string, Edit>>])[] = [
  [35, Object.fromEntries([2, 4, 5, 6].map((replicas) => [`${replicas} replicas`, inSet({ replicas })]))],
  [70, { parallel, voters, standbys }],
  [40, { 'order guard': ({ set }) => (set.metadata.labels[ORDER_GUARD] = 'true') }],
  [35, { stated, 'stated, with a canary': (draft) => [stated, canary].map((edit) => edit(draft)) }],
  [
    35,
    {
      'ordinals from 5': inSet({ ordinals: { start: 5 } }),
      'OnDelete': inSet({ updateStrategy: { type: 'OnDelete' } }),
      'two updates at once': inSet({ updateStrategy: { rollingUpdate: { maxUnavailable: 2 } } }),
      canary,
      'partition 1': inSet({ updateStrategy: { rollingUpdate: { partition: 1 } } }),
      'minReadySeconds': inSet({ minReadySeconds: 1 }),
      'whenScaled': inSet({ persistentVolumeClaimRetentionPolicy: { whenScaled: 'Delete' } }),
      'whenDeleted': inSet({ persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }),
    },
  ],
  [
    60,
    {
      '2 nodes': (draft) => draft.setNodes(2, 2),
      '4 nodes in 1 zone': (draft) => draft.setNodes(4, 1),
      '4 nodes in 2 zones': (draft) => draft.setNodes(4, 2),
      '6 nodes': (draft) => draft.setNodes(6, 3),
      '18 nodes': (draft) => draft.setNodes(18, 3),
    },
  ],
  [
    55,
    {
      'a pod for each node': apart(HOST),
      'a pod for each zone': apart(ZONE),
      'spread over nodes': spread(HOST),
      'spread over zones': spread(ZONE),
      'spread that honors taints': spread(HOST, { nodeTaintsPolicy: 'Honor' }),
      'spread with a skew of 2': spread(ZONE, { maxSkew: 2 }),
      'spread with minDomains': spread(ZONE, { minDomains: 3 }),
    },
  ],
  [
    75,
    {
      'maxUnavailable 1': budget({ maxUnavailable: 1 }),
      'maxUnavailable 2': budget({ maxUnavailable: 2 }),
      'maxUnavailable 34%': budget({ maxUnavailable: '34%' }),
      'unhealthy pods may go': budget({ maxUnavailable: 1, unhealthyPodEvictionPolicy: 'AlwaysAllow' }),
      'minAvailable 2': budget({ minAvailable: 2 }),
      'minAvailable 51%': budget({ minAvailable: '51%' }),
    },
  ],
  [
    45,
    {
      autoscaler,
      client,
      'tainted zone': taintZone,
      'tolerates everything': inPod({ tolerations: [{ operator: 'Exists' }] }),
      'budget for one pod': budget(
        { maxUnavailable: 1, selector: { matchLabels: { 'statefulset.kubernetes.io/pod-name': 'db-0' } } },
        'first',
      ),
    },
  ],
  [
    40,
    {
      'large pods': resources({ requests: { cpu: '3' } }),
      'GPU': resources({ limits: { 'nvidia.com/gpu': 1 } }),
      'host port': ({ container }) => (container.ports = [{ containerPort: 7000, hostPort: 7000 }]),
      'pods in two zones': onNodes(ZONE, ['zone-0', 'zone-1']),
      'two architectures': onNodes('kubernetes.io/arch', ['amd64'], ['arm64']),
      'class in one zone': classIn('zone-0'),
      'class in another zone': classIn('zone-9'),
      'ReadWriteOncePod': ({ claim }) => (claim.accessModes = ['ReadWriteOncePod']),
      'priority': inPod({ priority: 1000 }),
      'scheduling gate': inPod({ schedulingGates: [{ name: 'example.com/queue' }] }),
      'readiness gate': inPod({ readinessGates: [{ conditionType: 'example.com/routed' }] }),
      'finalizer': ({ set }) => (set.spec.template.metadata.finalizers = ['example.com/drain']),
      'quota of pods': quota({ pods: '3' }),
      'quota of storage': quota({ 'requests.storage': '3Gi' }),
      'quota of defaults': quotaOfDefaults,
    },
  ],
  [
    30,
    {
      'no PVCs': withoutClaims,
      'two PVCs': secondClaim,
      'static volumes': (draft) => addVolumes(draft, draft.replicas),
      'local volumes': localVolumes,
      'a volume is taken': takenVolume,
    },
  ],
  [60, { 'stated outages': statedOutages }],
];

export function traitsOf(seed: number): string[] {
  return GROUPS.flatMap(([chance, traits], group) => {
    const random = createHash('sha256').update(`${seed}/${group}`).digest();
    const names = Object.keys(traits);
    return random.readUInt32BE(0) % 100 < chance ? [names[random.readUInt32BE(4) % names.length]] : [];
  });
}

export function draftOf(name: string, traits: readonly string[]): Draft {
  const draft = new Draft(name);
  for (const [trait, edit] of GROUPS.flatMap(([, group]) => Object.entries(group))) {
    if (traits.includes(trait)) edit(draft);
  }
  return draft;
}
