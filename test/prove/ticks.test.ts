/**
 * Goal: a manifest that makes a claim false loses that tick, and the report names the cause. Each case has two values:
 * the first makes the claim false, and the second keeps it true. The truth follows from the upstream source that the
 * condition or the rule names.
 */
import { writeFileSync } from 'fs';
import { join } from 'path';
import { APART, read, subjectIn, web } from './manifests';
import { CORE } from '../../src/cli/core';
import { EDIT_TEMPLATE } from '../../src/cluster/problem';
import { prove } from '../../src/prove';
import { check } from '../../src/prove/search';
import { planText } from '../../src/report/plan/text';
import { text } from '../../src/report/prove/text';
import { runCli, temporaryFolder } from '../cli/fake';
import { planOf } from '../plan/manifests';

const folder = temporaryFolder();
const ZONE = 'topology.kubernetes.io/zone';
const HOST = 'kubernetes.io/hostname';
const PARALLEL = 'podManagementPolicy: Parallel';
const PUBLISHED = 'clusterIP: None, publishNotReadyAddresses: true';

const object = (apiVersion: string, kind: string, name: string, fields: string): string =>
  `\n---\n{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, ${fields}}`;
const budget = (amount: string, labels = 'app: nginx', name = 'web'): string =>
  object('policy/v1', 'PodDisruptionBudget', name, `spec: {${amount}, selector: {matchLabels: {${labels}}}}`);
const autoscaler = (min: unknown, max: unknown): string =>
  object(
    'autoscaling/v2',
    'HorizontalPodAutoscaler',
    'web',
    `spec: {scaleTargetRef: {apiVersion: apps/v1, kind: StatefulSet, name: web}, minReplicas: ${min}, maxReplicas: ${max}}`,
  );
const scaledObject = (range: string, kind = 'StatefulSet'): string =>
  object('keda.sh/v1alpha1', 'ScaledObject', 'web', `spec: {scaleTargetRef: {kind: ${kind}, name: web}, ${range}}`);
const several = (count: number, make: (index: number) => string): string =>
  Array.from({ length: count }, (_, index) => make(index)).join('');
const nodes = (count: number, zone = 'a', fields = 'status: {allocatable: {cpu: 4}}'): string =>
  several(count, (index) => object('v1', 'Node', `${zone}${count}-${index}, labels: {${ZONE}: ${zone}}`, fields));
const volumes = (count: number, fields = ''): string =>
  several(count, (index) =>
    object(
      'v1',
      'PersistentVolume',
      `disk-${index}`,
      `spec: {storageClassName: standard, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], nfs: {server: nas, path: /${index}}, ${fields}}`,
    ),
  );
const stranger = (labels: string, container = ''): string =>
  object('v1', 'Pod', `tool, labels: {${labels}}`, `spec: {containers: [{name: tool, image: 'tool:1', ${container}}]}`);
const quota = (spec: string): string => object('v1', 'ResourceQuota', 'team', `spec: {${spec}}`);
const limitRange = (item: string): string => object('v1', 'LimitRange', 'team', `spec: {limits: [{${item}}]}`);
const spread = (key: string, more = ''): string =>
  `topologySpreadConstraints: [{maxSkew: 1, topologyKey: ${key}, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: nginx}}, ${more}}]`;
const onlyIn = (zones: string): string =>
  `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: ${ZONE}, operator: In, values: [${zones}]}]}]}}}`;
const withPod = (pod: string): string => web('', { pod });
const inContainer = (field: string, set = web()): string => set.replace('readinessProbe:', `${field}\n        $&`);
const voters = (pod = APART, replicas = 3): string =>
  web(PARALLEL, { pod, replicas, service: PUBLISHED, annotations: 'cdk8s-stateful/readiness: majority' });
const inZone = (zone: string): string =>
  object(
    'storage.k8s.io/v1',
    'StorageClass',
    'standard',
    `provisioner: disks.example.com, volumeBindingMode: WaitForFirstConsumer, allowedTopologies: [{matchLabelExpressions: [{key: ${ZONE}, values: [${zone}]}]}]`,
  );

const STARTS = 'starts from nothing';
const DRAINS = 'every node can be drained';
const MAJORITY = 'drains leave a majority ready';
const ONE = budget('maxUnavailable: 1');

test.each<[claim: string, cause: string, values: [any, any], make: (value: any) => string]>([
  [
    STARTS,
    'readiness gate',
    ['{conditionType: example.com/routed}', ''],
    (gate) => withPod(`readinessGates: [${gate}]`),
  ],
  [STARTS, 'priority 7', [7, 0], (value) => withPod(`priority: ${value}`)],
  [STARTS, 'preemptionPolicy', ['Never', 'PreemptLowerPriority'], (value) => withPod(`preemptionPolicy: ${value}`)],
  [STARTS, 'overhead', ['overhead: {cpu: 1}', ''], withPod],
  [STARTS, 'windows', ['windows', 'linux'], (name) => withPod(`os: {name: ${name}}`)],
  [STARTS, 'user namespaces', [false, true], (value) => withPod(`hostUsers: ${value}`)],
  [
    STARTS,
    'somaxconn',
    ['core.somaxconn', 'ipv4.tcp_syncookies'],
    (name) => withPod(`securityContext: {sysctls: [{name: net.${name}, value: '1'}]}`),
  ],
  [
    STARTS,
    'hostPath',
    ['Directory', 'DirectoryOrCreate'],
    (type) => withPod(`volumes: [{name: logs, hostPath: {path: /logs, type: ${type}}}]`),
  ],
  [
    STARTS,
    'gcePersistentDisk',
    ['gcePersistentDisk: {pdName: logs}', 'emptyDir: {}'],
    (source) => withPod(`volumes: [{name: logs, ${source}}]`),
  ],
  [STARTS, 'imagePullPolicy', ['Never', 'Always'], (value) => inContainer(`imagePullPolicy: ${value}`)],
  [STARTS, 'volumeDevices', ['Block', 'Filesystem'], (mode) => web().replace('accessModes', `volumeMode: ${mode}, $&`)],
  [
    STARTS,
    'ResourceQuota',
    [2, 3],
    (cpu) => web() + limitRange('type: Container, defaultRequest: {cpu: 1}') + quota(`hard: {cpu: ${cpu}}`),
  ],
  [
    STARTS,
    'ResourceQuota',
    [2, 3],
    (most) =>
      inContainer('resources: {limits: {example.com/fpga: 1}}') + quota(`hard: {requests.example.com/fpga: ${most}}`),
  ],
  [
    STARTS,
    'ResourceQuota',
    ['BestEffort', 'NotBestEffort'],
    (scope) => web() + quota(`hard: {pods: 2}, scopes: [${scope}]`),
  ],
  [STARTS, 'ResourceQuota', [3, 4], (pods) => web() + stranger('') + quota(`hard: {pods: ${pods}}`)],
  [
    STARTS,
    'type Pod',
    [1, 2],
    (cpu) => inContainer('resources: {limits: {cpu: 2}}') + limitRange(`type: Pod, max: {cpu: ${cpu}}`),
  ],
  [
    STARTS,
    'maxLimitRequestRatio',
    [2, 3],
    (ratio) =>
      inContainer('resources: {requests: {cpu: 100m}, limits: {cpu: 300m}}') +
      limitRange(`type: Container, maxLimitRequestRatio: {cpu: ${ratio}}`),
  ],
  [
    STARTS,
    'Service seeds',
    [false, true],
    (value) =>
      inContainer("args: ['--join=seeds:80']", voters()) +
      object(
        'v1',
        'Service',
        'seeds',
        `spec: {selector: {app: nginx}, ports: [{port: 80}], publishNotReadyAddresses: ${value}}`,
      ),
  ],
  [
    'peers resolve',
    'UDP',
    ['TCP', 'UDP'],
    (protocol) =>
      voters() +
      object(
        'networking.k8s.io/v1',
        'NetworkPolicy',
        'web',
        `spec: {podSelector: {}, policyTypes: [Egress], egress: [{ports: [{port: 80}, {port: 53, protocol: ${protocol}}]}]}`,
      ),
  ],
  [
    'peers resolve',
    'CiliumNetworkPolicy egress',
    ['app: nginx', 'app: shop'],
    (labels) =>
      voters() +
      object(
        'cilium.io/v2',
        'CiliumNetworkPolicy',
        'egress',
        `spec: {endpointSelector: {matchLabels: {${labels}}}, egress: [{}]}`,
      ),
  ],
  [
    STARTS,
    'GlobalNetworkPolicy deny',
    ['GlobalNetworkPolicy', 'NetworkPolicy'],
    (kind) => voters() + object('projectcalico.org/v3', kind, 'deny, namespace: shop', 'spec: {types: [Ingress]}'),
  ],
  [
    'peers resolve',
    'web-3.nginx, which',
    [3, 2],
    (last) => inContainer(`args: ['--peers=web-0.nginx,web-1.nginx,web-${last}.nginx']`, voters()),
  ],
  [
    'one node per volume',
    'disk-0 and disk-2',
    ['/0', '/2'],
    (path) => web() + volumes(3).replace('path: /2', `path: ${path}`),
  ],
  [
    'one node per volume',
    'disk-0 and disk-1',
    ['same', '$1'],
    (handle) =>
      web() +
      volumes(3).replace(
        /nfs: \{server: nas, path: (\S+?)\}/g,
        `csi: {driver: disks.example.com, volumeHandle: ${handle}}`,
      ),
  ],
  [
    'pods fit',
    'node',
    ['NotIn', 'In'],
    (operator) =>
      withPod(
        `nodeSelector: {pool: data}\n      affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: pool, operator: ${operator}, values: [data]}]}]}}}`,
      ),
  ],
  [
    'pods fit',
    'hugepages',
    ['', 'hugepages-2Mi: 1Gi'],
    (pages) =>
      inContainer('resources: {limits: {cpu: 1, hugepages-2Mi: 2Mi}}') +
      nodes(3, 'a', `status: {allocatable: {cpu: 4, ${pages}}}`),
  ],
  [
    'pods fit',
    'taint',
    ['b', 'a'],
    (zone) => withPod(spread(ZONE)) + nodes(20) + nodes(1, zone, 'spec: {taints: [{key: batch, effect: NoSchedule}]}'),
  ],
  [
    'pods fit',
    'Pod tool',
    [2, 1],
    (cpu) =>
      inContainer('resources: {requests: {cpu: 3}}') + nodes(3) + stranger('', `resources: {requests: {cpu: ${cpu}}}`),
  ],
  [
    'pods fit',
    'hostPort',
    [80, 81],
    (port) =>
      inContainer('ports: [{containerPort: 80, hostPort: 80}]') +
      nodes(3) +
      stranger('', `ports: [{containerPort: 80, hostPort: ${port}}]`),
  ],
  ['pods fit', 'maxReplicas', [6, 5], (most) => withPod(APART) + nodes(5) + autoscaler(3, most)],
  [
    'pods fit',
    'maxReplicas of 100',
    ['', 'maxReplicaCount: 5'],
    (most) => withPod(APART) + nodes(5) + scaledObject(most),
  ],
  ['PVCs bind', 'allowedTopologies', ['b', 'a'], (zone) => withPod(`nodeSelector: {${ZONE}: a}`) + inZone(zone)],
  ['PVCs bind', 'never gets a volume', ['b', 'a'], (zone) => web() + nodes(3) + inZone(zone)],
  [
    'PVCs bind',
    'StatefulSet www',
    [4, 5],
    (count) =>
      web() +
      volumes(count) +
      `\n---${web('', { name: 'www', replicas: 2 }).replaceAll(': nginx}', ': www}').replace('serviceName: nginx', 'serviceName: www')}`,
  ],
  [
    'PVCs bind',
    'volumeAttributesClassName',
    ['volumeAttributesClassName: gold', ''],
    (field) => web() + volumes(3, field),
  ],
  [
    'updates finish',
    'finalizer',
    ['example.com/leave', ''],
    (name) => web().replace('{labels:', `{finalizers: [${name}], labels:`),
  ],
  [
    'updates finish',
    'ControllerRevisions',
    [3, 4],
    (most) => web('revisionHistoryLimit: 2') + quota(`hard: {count/controllerrevisions.apps: ${most}}`),
  ],
  [STARTS, 'ControllerRevision', [0, 1], (most) => web() + quota(`hard: {count/controllerrevisions.apps: ${most}}`)],
  ['updates finish', 'uneven', [6, 3], (replicas) => web(PARALLEL, { replicas, pod: spread(ZONE) }) + ONE],
  [
    'updates finish',
    'uneven',
    ['b', 'a'],
    (zone) => web(PARALLEL, { pod: spread(HOST) }) + nodes(1) + nodes(1, zone).replace('1-0', '1-1') + inZone('a, b'),
  ],
  [
    'updates finish',
    'uneven',
    ['a, b', 'a, b, c'],
    (zones) => web(PARALLEL, { pod: `${spread(ZONE)}\n      ${onlyIn(zones)}` }),
  ],
  [
    'updates finish',
    'uneven',
    ['a, b', 'a, b, c'],
    (zones) =>
      web(PARALLEL, { pod: `${spread(ZONE)}\n      ${onlyIn(zones)}` }) + nodes(1) + nodes(1, 'b') + nodes(1, 'c'),
  ],
  [
    DRAINS,
    'tolerate',
    ['NoSchedule', 'PreferNoSchedule'],
    (effect) => withPod(`tolerations: [{operator: Exists, effect: ${effect}}]`),
  ],
  [
    DRAINS,
    'single pods',
    [2, 3],
    (index) => web() + ONE + budget('minAvailable: 1', `apps.kubernetes.io/pod-index: '${index}'`, 'leader'),
  ],
  [DRAINS, 'minReplicas', [1, 2], (least) => web() + budget('minAvailable: 1') + autoscaler(least, 3)],
  [
    DRAINS,
    'minReplicas 1',
    [0, 2],
    (least) => web() + budget('minAvailable: 1') + scaledObject(`minReplicaCount: ${least}`),
  ],
  [
    DRAINS,
    'minReplicas 1',
    ['StatefulSet', 'Deployment'],
    (kind) => web() + budget('minAvailable: 1') + scaledObject('', kind),
  ],
  [
    DRAINS,
    'never be drained',
    ['Ignore', 'Honor'],
    (policy) =>
      web('', { claims: false, pod: spread(HOST, `nodeTaintsPolicy: ${policy}`), replicas: 4 }) + ONE + nodes(2),
  ],
  [
    DRAINS,
    'never be drained',
    [nodes(1, 'a') + nodes(1, 'b') + nodes(1, 'c'), ''],
    (given) => web('', { replicas: 4, pod: spread(ZONE, 'minDomains: 3') }) + ONE + given,
  ],
  [
    MAJORITY,
    'takes the majority',
    [1, 2],
    (least) => inContainer('ports: [{containerPort: 80, hostPort: 80}]', voters('')) + budget(`minAvailable: ${least}`),
  ],
  [MAJORITY, 'Pod tool', ['app: nginx', ''], (labels) => voters() + budget('minAvailable: 2') + stranger(labels)],
  [
    MAJORITY,
    'autoscaler',
    ['minAvailable: 2', 'maxUnavailable: 1'],
    (amount) => voters() + budget(amount) + autoscaler(3, 4),
  ],
])('"%s" has no tick, and the report says "%s" (%#)', (claim, cause, values, make) => {
  const reports = values.map((value) =>
    prove(read(make(value)), { scenarios: ['placement', 'bootstrap', 'roll-image', 'drain-each-node'] }),
  );
  const ticks = reports.map(({ sets }) =>
    sets[0].summary!.statements.some((each) => each.status === 'proved' && each.text === claim),
  );
  expect(ticks).toEqual([false, true]);
  expect(text(reports[0]).replace(/\s+/g, ' ')).toContain(cause);
});

test.each([
  ['whenScaled: Delete', /^PVCs bind, only if you replace the PersistentVolumes that a scale-down has released/],
  ['whenDeleted: Delete', /^PVCs bind, only if you replace the PersistentVolumes that a deletion has released/],
  ['whenScaled: Delete, whenDeleted: Delete', /that a scale-down or a deletion has released/],
  ['whenScaled: Retain', /^PVCs bind$/],
])('hand-made volumes with %s', (policy, words) => {
  const yaml = web(`persistentVolumeClaimRetentionPolicy: {${policy}}`) + volumes(3);
  const { statements } = prove(read(yaml), { scenarios: ['placement'] }).sets[0].summary!;
  expect(statements.find(({ guarantee }) => guarantee === 'storage/binds')?.text).toMatch(words);
});

test.each<[room: string, make: (pods: number) => string]>([
  ['nodes', (pods) => withPod(APART) + nodes(pods)],
  ['a quota of pods', (pods) => web() + quota(`hard: {pods: ${pods}}`)],
  ['a quota of PVCs', (pods) => web() + quota(`hard: {persistentvolumeclaims: ${pods}}`)],
  [
    'the processors that another pod leaves',
    (pods) =>
      inContainer('resources: {requests: {cpu: 1}}') +
      nodes(2) +
      stranger('app: tool', `resources: {requests: {cpu: ${12 - 2 * pods}}}`),
  ],
])('scale-ups finish only with %s for two more pods', (_, make) => {
  const hasTick = (pods: number): boolean =>
    prove(read(make(pods)), { scenarios: ['placement', 'scale-up'] }).sets[0].summary!.statements.some(
      (each) => each.status === 'proved' && each.text === 'scale-ups finish',
    );
  expect([4, 5].map(hasTick)).toEqual([false, true]);
});

describe.each(['1.34', '1.37'])('on Kubernetes %s', (kubernetes) => {
  test.each(['self', 'majority', 'ordinal-0'])(
    'the exception for a broken first install of %s agrees with the explorer',
    (model) => {
      const yaml = voters().replace('majority', model);
      const install = {
        settled: false,
        templates: 2,
        brokenTemplates: 0b01,
        edits: [{ kind: EDIT_TEMPLATE, argument: 1 }],
      };
      const { stuck } = check({ ...subjectIn(yaml, { kubernetes }).problem, ...install }, [], { maxStates: 100_000 });
      const { statements } = prove(read(yaml), { kubernetes, guarantees: ['rollout/recovers'], faults: 0 }).sets[0]
        .summary!;
      expect(statements.some(({ status, exceptions }) => status === 'proved' && exceptions === undefined)).toBe(
        stuck.size === 0,
      );
    },
  );
});

const clients = (value: boolean): string =>
  object(
    'v1',
    'Service',
    'site',
    `spec: {selector: {app: nginx}, ports: [{port: 80}], publishNotReadyAddresses: ${value}}`,
  );

test.each([
  ['assuming that readiness needs no other pod', web(), web('', { annotations: 'cdk8s-stateful/readiness: self' })],
  ['a second update', web(PARALLEL), web()],
  ['claimRef', web() + volumes(3), web()],
  ['sends clients to pods', web() + clients(true), web() + clients(false)],
])('a pass says "%s" only where that applies', (words, ...manifests) => {
  expect(
    manifests.map((yaml) =>
      text(prove(read(yaml)))
        .replace(/\s+/g, ' ')
        .includes(words),
    ),
  ).toEqual([true, false]);
});

const SECOND = `\n---${web('', { name: 'www', serviceName: 'www' }).split('---')[1]}`;

test.each([
  ['without a readiness probe', web().replace(/readinessProbe.*/, ''), web()],
  ['at the same time', web() + SECOND + ONE, web() + SECOND],
])('a plan says "%s" only where that applies', (words, ...manifests) => {
  const plans = manifests.map((yaml) => planText(planOf(yaml, yaml.replaceAll('1.21', '1.22'))));
  expect(plans.map((plan) => plan.replace(/\s+/g, ' ').includes(words))).toEqual([true, false]);
});

test('a certificate is not about the same StatefulSet on other nodes', () => {
  const [file, certificate, profile] = ['web.yaml', 'web.certificate', 'cluster.yaml'].map((name) =>
    join(folder(), name),
  );
  const certify = (...options: string[]) =>
    runCli(
      [
        'prove',
        file,
        '--scenario',
        'placement',
        '--guarantee',
        'placement/schedulable',
        '--certificate',
        certificate,
        ...options,
      ],
      CORE,
    );
  const verified = () => runCli(['verify', certificate, file], CORE).out;
  writeFileSync(file, withPod(APART) + nodes(3));
  certify();
  expect(verified()).toContain('about these manifests');
  writeFileSync(file, withPod(APART));
  expect(verified()).toContain('about other manifests');
  writeFileSync(profile, 'nodes: [{name: a}, {name: b}, {name: c}]');
  certify('--cluster', profile);
  expect(verified()).toContain('not compared');
});

describe('cases in which a real control plane has refuted a tick (conformance/refute.ts)', () => {
  const statementOn = (guarantee: string, manifests: string) =>
    prove(read(manifests), { guarantees: [guarantee, 'placement/schedulable'] }).sets[0].summary!.statements.find(
      (each) => each.guarantee === guarantee,
    )!;

  test('pods that do not fit do not start', () => {
    const statuses = [2, 3].map((count) => statementOn('boot/completes', withPod(APART) + nodes(count)).status);
    expect(statuses).toEqual(['unknown', 'proved']);
  });

  test('the pods below a partition keep the broken image of a first install', () => {
    const exceptionsWith = (partition: number) =>
      statementOn('rollout/recovers', web(`${PARALLEL}\n  updateStrategy: {rollingUpdate: {partition: ${partition}}}`))
        .exceptions;
    expect([1, 0].map(exceptionsWith)).toEqual([['a broken image at the first install'], undefined]);
  });
});

describe('a counterexample that evicts a pod with a budget of its own, which a real API server has refused', () => {
  const provedWith = (index: number, lines: string) =>
    prove(
      read(
        web(PARALLEL, { pod: APART, service: PUBLISHED, annotations: lines }) +
          budget('maxUnavailable: 2') +
          budget('maxUnavailable: 1', `apps.kubernetes.io/pod-index: '${index}'`, 'first'),
      ),
      { scenarios: ['drain-each-node'] },
    );

  test('fails no run, and names that budget', () => {
    const [own, other] = [0, 3].map((index) => provedWith(index, 'cdk8s-stateful/readiness: majority'));
    expect([own.exitCode, other.exitCode]).toEqual([0, 1]);
    expect(own.sets[0].cells.find(({ guarantee }) => guarantee === 'availability/quorum')!.diagnostic).toMatchObject({
      severity: 'warning',
      reason: expect.stringContaining('PodDisruptionBudget first'),
    });
  });

  test('does not decide a stated guarantee', () => {
    const stated = 'cdk8s-stateful/guarantees: at least 2 ready during drain';
    expect([0, 3].map((index) => provedWith(index, stated).exitCode)).toEqual([3, 1]);
  });
});

test('a drain does not wait for a pod that tolerates the cordon, but still for a budget that allows nothing', () => {
  const exitCodeOf = (pod: string, amount = ONE) =>
    prove(read(withPod(pod) + amount + nodes(1)), { scenarios: ['drain-each-node'] }).exitCode;
  const tolerant = 'tolerations: [{operator: Exists}]';
  expect([exitCodeOf(tolerant), exitCodeOf(''), exitCodeOf(tolerant, budget('maxUnavailable: 0'))]).toEqual([0, 1, 1]);
});

test('a counterexample that needs more pods than the quota allows does not refute a stated guarantee', () => {
  const pair = web(PARALLEL, { replicas: 2, annotations: 'cdk8s-stateful/guarantees: scales down in order' });
  const exitCodeOf = (pods: number) =>
    prove(read(pair + quota(`hard: {pods: ${pods}}`)), { scenarios: ['scale-down'] }).exitCode;
  expect([3, 4].map(exitCodeOf)).toEqual([3, 1]);
});
