/**
 * Goal: no tick rests on a volume that cannot be mounted or does not follow its pod, or on an address that changes.
 * Each case has two values: the first makes the claim false, and the second keeps it true.
 */
import { APART, read, web } from './manifests';
import { other, server } from './rules/server';
import { prove } from '../../src/prove';
import { text } from '../../src/report/prove/text';

const ZONE = 'topology.kubernetes.io/zone';
const HOST = 'kubernetes.io/hostname';
const SCENARIOS = ['placement', 'bootstrap', 'restart-all', 'drain-each-node'];

const term = (labels: { readonly [key: string]: string }): string =>
  `nodeSelectorTerms: [{matchExpressions: [${Object.entries(labels).map(([key, values]) => `{key: ${key}, operator: In, values: [${values}]}`)}]}]`;
const tiedTo = (labels: { readonly [key: string]: string }): string => `nodeAffinity: {required: {${term(labels)}}}`;
const podIn = (key: string, zones: string): string =>
  `affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {${term({ [key]: zones })}}}}`;
const volumes = (source: (index: number) => string, count = 3): string =>
  Array.from({ length: count }, (_, index) => {
    const spec = `storageClassName: standard, capacity: {storage: 1Gi}, accessModes: [ReadWriteOnce], ${source(index)}`;
    return `\n---\n${other('PersistentVolume', `disk-${index}`, `spec: {${spec}}`)}`;
  }).join('');
const storageClass = (provisioner: string, fields = ''): string =>
  `\n---\n${other('storage.k8s.io/v1 StorageClass', 'standard', `provisioner: ${provisioner}, volumeBindingMode: WaitForFirstConsumer, ${fields}`)}`;
const onlyIn = (key: string, zones: string): string =>
  storageClass(
    'pd.csi.storage.gke.io',
    `allowedTopologies: [{matchLabelExpressions: [{key: ${key}, values: [${zones}]}]}]`,
  );
const BUDGET = `\n---\n${other('policy/v1 PodDisruptionBudget', 'web', 'spec: {maxUnavailable: 1, selector: {matchLabels: {app: nginx}}}')}`;

const POD_FIELDS = ['status.podIP', 'metadata.name'];
const member = (image: string, field: string, container: string, variables = ''): string =>
  server(image, {
    replicas: 3,
    container: `env: [{name: SELF, valueFrom: {fieldRef: {fieldPath: ${field}}}}, ${variables}], ${container}`,
  }) + `---\n${other('Service', 'db', 'spec: {clusterIP: None, selector: {app: db}, ports: [{port: 1}]}')}`;

test.each<[guarantee: string, cause: string, values: any[], make: (value: any) => string]>([
  [
    'storage/sticky',
    'disk-0 is a hostPath',
    ['', HOST],
    (key) => web() + volumes((at) => `hostPath: {path: /srv/${at}}, ${key && tiedTo({ [key]: `node${at}` })}`),
  ],
  [
    'storage/sticky',
    'disk-0 is a hostPath',
    [ZONE, HOST],
    (key) => web() + volumes((at) => `hostPath: {path: /srv/${at}}, ${tiedTo({ [key]: `x${at}` })}`),
  ],
  [
    'storage/sticky',
    'disk-0 is a hostPath',
    ['', `nodeSelector: {${HOST}: only}`],
    (pod) => web('', { pod }) + volumes((at) => `hostPath: {path: /srv/${at}}`),
  ],
  [
    'storage/single-writer',
    'the same storage',
    [0, 1],
    (step) =>
      web() + volumes((at) => `iscsi: {targetPortal: 'nas:3260', iqn: 'iqn.2020-01.org.example:a', lun: ${at * step}}`),
  ],
  [
    'storage/single-writer',
    'the same storage',
    [0, 1],
    (step) => web() + volumes((at) => `awsElasticBlockStore: {volumeID: vol-${at * step}}`),
  ],
  [
    'boot/completes',
    'plugin glusterfs',
    ['glusterfs: {endpoints: a, path: b}', 'nfs: {server: a, path: /b}'],
    (source) => web('', { pod: `volumes: [{name: shared, ${source}}]` }),
  ],
  [
    'boot/completes',
    'emptyDir, with an init container',
    ["gitRepo: {repository: 'https://example.invalid/a.git'}", 'emptyDir: {}'],
    (source) => web('', { pod: `volumes: [{name: code, ${source}}]` }),
  ],
  [
    'storage/binds',
    'kubernetes.io/rbd',
    ['kubernetes.io/rbd', 'rbd.csi.ceph.com'],
    (name) => web() + storageClass(name),
  ],
  [
    'storage/binds',
    'PersistentVolume disk-0 needs the plugin cephfs',
    ['cephfs: {monitors: [a], ', 'nfs: {server: a, '],
    (source) => web() + volumes((at) => `${source}path: /${at}}`),
  ],
  [
    'storage/binds',
    'resourceVersion',
    ['4711', ''],
    (version) => web().replace('{name: www}', `{name: www, resourceVersion: '${version}'}`),
  ],
  [
    'placement/schedulable',
    'zone',
    ['b, c', 'a, b'],
    (zones) => web('', { pod: podIn(ZONE, 'a') }) + onlyIn('topology.gke.io/zone', zones),
  ],
  [
    'placement/schedulable',
    'zone',
    ['b', 'a'],
    (zones) => web('', { pod: podIn('topology.gke.io/zone', 'a') }) + onlyIn(ZONE, zones),
  ],
  [
    'boot/restarts',
    'CLUSTER MEET',
    ['yes', 'no'],
    (value) => member('valkey/valkey:8.1', POD_FIELDS[0], `args: [--cluster-enabled, '${value}']`),
  ],
  [
    'boot/restarts',
    'CLUSTER MEET',
    ['$(SELF)', '$(ADDRESS_OF_SERVICE)'],
    (address) =>
      member('redis:8.2', POD_FIELDS[0], `args: [--cluster-enabled, 'yes', --cluster-announce-ip, '${address}']`),
  ],
  [
    'boot/restarts',
    "RAFT_ADV_ADDR has the pod's address",
    POD_FIELDS,
    (field) => member('example.com/store:1.0', field, '', "{name: RAFT_ADV_ADDR, value: '$(SELF):4002'}"),
  ],
  [
    'boot/restarts',
    "BAO_CLUSTER_ADDR has the pod's address",
    ['raft', 'consul'],
    (storage) =>
      member(
        'openbao/openbao:2.1.0',
        POD_FIELDS[0],
        '',
        `{name: BAO_CLUSTER_ADDR, value: 'https://$(SELF):8201'}, {name: BAO_LOCAL_CONFIG, value: 'storage "${storage}" {}'}`,
      ),
  ],
])('%s has no tick, and the report says "%s" (%#)', (guarantee, cause, values, make) => {
  const reports = values.map((value) => prove(read(make(value)), { scenarios: SCENARIOS }));
  const ticks = reports.map(({ sets }) =>
    sets[0].summary!.statements.some((each) => each.status === 'proved' && each.guarantee === guarantee),
  );
  expect(ticks).toEqual([false, true]);
  expect(text(reports[0]).replace(/\s+/g, ' ')).toContain(cause);
});

test('a plugin counts only from the version that has removed it', () => {
  const input = read(web() + storageClass('kubernetes.io/rbd'));
  const exitCodeOn = (kubernetes: string) => prove(input, { kubernetes, scenarios: ['placement'] }).exitCode;
  expect(['1.30', '1.31'].map(exitCodeOn)).toEqual([0, 1]);
});

const spread = (fields: string): string =>
  `topologySpreadConstraints: [{topologyKey: ${ZONE}, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app: nginx}}, ${fields}}]`;
const zonal = (zones: string): string =>
  storageClass('kubernetes.io/no-provisioner') +
  volumes((at) => `csi: {driver: a.example.com, volumeHandle: v${at}}, ${tiedTo({ [ZONE]: zones[at] })}`, zones.length);

test.each([
  ['two pods in a zone', web('', { pod: spread('maxSkew: 2, minDomains: 3') })],
  [
    'one usable zone',
    web('', { replicas: 2, pod: `${spread('maxSkew: 2, minDomains: 3')}\n      ${podIn(ZONE, 'a')}` }),
  ],
  ['a class for one zone', web('', { replicas: 5, pod: APART }) + onlyIn(ZONE, 'a')],
  ['a class for one zone, and a spread', web('', { replicas: 5, pod: spread('maxSkew: 1') }) + onlyIn(ZONE, 'a')],
  ['two volumes in the last zone', web('', { replicas: 4 }) + zonal('abcc')],
  ['three volumes in the last zone', web('', { replicas: 4, pod: APART }) + zonal('abbb')],
  [
    'volumes that name a node and its zone',
    web() + volumes((at) => `local: {path: /data}, ${tiedTo({ [HOST]: `n${at}`, [ZONE]: 'aab'[at] })}`),
  ],
])('assumed nodes suit a manifest with %s', (_, manifests) => {
  const { sets } = prove(read(manifests + BUDGET), {
    scenarios: ['placement', 'drain-each-node'],
    guarantees: ['placement/schedulable', 'storage/binds', 'availability/drainable'],
  });
  expect(sets[0].cells.map(({ guarantee, verdict }) => `${guarantee} ${verdict}`)).toEqual(
    expect.arrayContaining(['placement/schedulable PROVED', 'availability/drainable PROVED']),
  );
});

test.each([
  ['postgresql.cnpg.io/v1 Cluster', true],
  ['acid.zalan.do/v1 postgresql', true],
  ['k8s.mariadb.com/v1alpha1 MariaDB', true],
  ['cluster.x-k8s.io/v1beta1 Cluster', false],
  ['postgresql.cnpg.io/v1 ScheduledBackup', false],
])('the report says whether it has left out the pods of a %s', (kind, isNamed) => {
  const { notes = [] } = prove(read(`${web()}---\n${other(kind, 'ledger', 'spec: {}')}`), { scenarios: ['placement'] });
  expect(notes.some((note) => note.includes('ledger'))).toBe(isNamed);
});

test.each([
  ['{name: discovery.seed_hosts, value: seeds}', 'unknown'],
  ["{name: JOIN, value: 'other, seeds'}", 'unknown'],
  ['{name: CLUSTER_NAME, value: seeds}', 'proved'],
])('members that look for each other with %s', (variable, status) => {
  const manifests =
    web('podManagementPolicy: Parallel', {
      annotations: 'cdk8s-stateful/readiness: majority',
      service: 'clusterIP: None, publishNotReadyAddresses: true',
    }).replace('readinessProbe:', `env: [${variable}]\n        $&`) +
    `---\n${other('Service', 'seeds', 'spec: {clusterIP: None, selector: {app: nginx}, ports: [{port: 80}]}')}`;
  const { statements } = prove(read(manifests), { scenarios: ['bootstrap'] }).sets[0].summary!;
  expect(statements.find(({ guarantee }) => guarantee === 'boot/completes')!.status).toBe(status);
});
