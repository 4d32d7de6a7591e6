/** Random pairs of manifests. Each field has a few values, among them none, and an edit changes up to three fields. */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import type { Json, JsonObject } from '../../src/manifest/json';
import type { ApplyMethod } from '../../src/plan/tools/methods';

type Fields = { readonly [path: string]: readonly (Json | undefined)[] };

const below = (prefix: string, fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).map(([path, values]) => [`${prefix}.${path}`, values]));

const variable = (name: string, value = '1') => ({ name, value });
const PORT = { containerPort: 53 };

const POD: Fields = {
  ...below('containers.0', {
    name: ['main'],
    image: ['example.com/a:1', 'example.com/a:2', 'example.com/a:latest'],
    imagePullPolicy: [undefined, 'Always'],
    args: [undefined, null, ['a'], ['b', 'a']],
    env: [
      undefined,
      [variable('A'), variable('B')],
      [variable('B', '2'), variable('A')],
      [{ name: 'A', valueFrom: { fieldRef: { fieldPath: 'metadata.name' } } }],
      [{ name: 'A', valueFrom: { secretKeyRef: { name: 's', key: 'k' } } }],
    ],
    ports: [undefined, [PORT], [{ ...PORT, protocol: 'UDP' }], [{ ...PORT, name: 'dns' }, { containerPort: 80 }]],
    readinessProbe: [undefined, null, { httpGet: { port: 80 } }, { tcpSocket: { port: 80 }, periodSeconds: 5 }],
    resources: [undefined, {}, { limits: { memory: '1Gi' } }, { requests: { cpu: '100m' } }],
    securityContext: [undefined, {}, { runAsUser: 1 }],
  }),
  volumes: [
    undefined,
    [{ name: 'v' }],
    [{ name: 'v', emptyDir: {} }],
    [{ name: 'v', configMap: { name: 'c' } }],
    [{ name: 'v', persistentVolumeClaim: { claimName: 'c' } }],
  ],
  nodeSelector: [{ a: '1' }, { b: '2' }],
  securityContext: [undefined, null, { fsGroup: 1 }, { runAsUser: 1 }],
  serviceAccountName: [undefined, 'a', 'b'],
};

const CONTROLLER: Fields = {
  ...below('template.spec', POD),
  'selector': [{ matchLabels: { app: 'a' } }, { matchLabels: { app: 'a', tier: 'b' } }],
  'template.metadata.labels': [
    { app: 'a', tier: 'b' },
    { app: 'a', tier: 'b', version: '1' },
  ],
};

const JOB: Fields = { ...below('template.spec', { ...POD, restartPolicy: ['Never'] }), backoffLimit: [undefined, 1] };

const strategies = (other: string, rollingUpdate: JsonObject) => [
  undefined,
  {},
  { type: 'RollingUpdate' },
  { rollingUpdate },
  { type: other },
  { type: other, rollingUpdate: null },
];

const template = (storage: string) => [
  { metadata: { name: 'data' }, spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage } } } },
];

/** Half of the edits of a kind change its first field. */
const KINDS: readonly (readonly [apiVersion: string, kind: string, pairs: number, spec: Fields])[] = [
  [
    'apps/v1',
    'Deployment',
    100,
    {
      strategy: [...strategies('Recreate', { maxSurge: 1 }), { rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }],
      replicas: [undefined, 0, 2],
      paused: [true],
      ...CONTROLLER,
    },
  ],
  [
    'apps/v1',
    'StatefulSet',
    60,
    {
      updateStrategy: strategies('OnDelete', { partition: 1 }),
      replicas: [0],
      podManagementPolicy: [undefined, 'OrderedReady', 'Parallel'],
      volumeClaimTemplates: [undefined, template('1Gi'), template('2Gi')],
      persistentVolumeClaimRetentionPolicy: [undefined, { whenScaled: 'Delete' }, { whenDeleted: 'Delete' }],
      ...CONTROLLER,
    },
  ],
  ['apps/v1', 'DaemonSet', 20, { updateStrategy: strategies('OnDelete', { maxUnavailable: 2 }), ...CONTROLLER }],
  ['batch/v1', 'Job', 15, { parallelism: [undefined, 2], suspend: [true], ...JOB }],
  ['batch/v1', 'CronJob', 15, { schedule: ['@daily', '@weekly'], suspend: [true], ...below('jobTemplate.spec', JOB) }],
  [
    'v1',
    'Service',
    50,
    {
      type: [undefined, 'ClusterIP', 'NodePort', 'LoadBalancer'],
      ports: [[{ port: 80 }], [{ port: 81 }], [{ port: 80, targetPort: 8080 }], [{ port: 80, protocol: 'UDP' }]],
      selector: [undefined, { a: '1' }, { b: '2' }],
      sessionAffinity: [undefined, 'None', 'ClientIP'],
    },
  ],
  [
    'v1',
    'PersistentVolumeClaim',
    40,
    {
      'resources.requests.storage': ['1Gi', '2Gi', '2048Mi'],
      'storageClassName': [undefined, null, 'standard', ''],
      'accessModes': [['ReadWriteOnce'], ['ReadWriteMany']],
      'volumeMode': [undefined, 'Filesystem'],
    },
  ],
];

/** Only for new manifests, because some methods refuse them. */
const ODD_VALUES: { readonly [field: string]: Json[] } = { env: [[variable('A'), variable('A', '2')]] };

function specOf(values: ReadonlyMap<string, Json | undefined>): JsonObject {
  const spec = {};
  for (const [path, value] of values) {
    if (value === undefined) continue;
    const keys = path.split('.');
    const last = keys.pop()!;
    let parent: { [key: string]: unknown } = spec;
    for (const key of keys) parent = (parent[key] ??= key === 'containers' ? [] : {}) as typeof parent;
    parent[last] = value;
  }
  return spec;
}

export interface GeneratedEdit {
  readonly name: string;
  readonly before: JsonObject;
  readonly after: JsonObject;
}

function generate(apiVersion: string, kind: string, index: number, fields: Fields): GeneratedEdit {
  const name = `${kind.toLowerCase()}-${index}`;
  let draws = 0;
  const pick = <T>(items: readonly T[]): T =>
    items[
      createHash('sha256')
        .update(`${process.env.EDITS_SEED ?? ''}${name} ${draws++}`)
        .digest()
        .readUInt32BE() % items.length
    ];
  const before = new Map(Object.entries(fields).map(([path, values]) => [path, pick(values)]));
  const paths = Object.keys(fields).filter((path) => fields[path].length > 1);
  const after = new Map(before);
  for (const path of [pick([paths[0], pick(paths)]), pick(paths), pick(paths)].slice(0, pick([1, 2, 3]))) {
    const values = [...fields[path], ...(ODD_VALUES[path.split('.').at(-1)!] ?? [])];
    after.set(path, pick(values.filter((value) => value !== before.get(path))));
  }
  const head = { apiVersion, kind, metadata: { name } };
  return { name, before: { ...head, spec: specOf(before) }, after: { ...head, spec: specOf(after) } };
}

export const GENERATED_EDITS: readonly GeneratedEdit[] = KINDS.flatMap(([apiVersion, kind, pairs, fields]) =>
  Array.from({ length: pairs }, (_, index) => generate(apiVersion, kind, index, fields)),
);

export const METHODS: readonly ApplyMethod[] = ['client-side', 'server-side', 'replace'];

/** By the name of the edit: the stored spec, or `refused`. */
export type Answers = { readonly [name: string]: Json };

/** The answers of a real API server, by method. */
export const RECORDED = join(__dirname, 'generated-answers.json.gz');

/** Values that the server allocates, or takes from the cluster. */
const ALLOCATED = /^(?:clusterIPs?|ipFamil\w+|nodePort|volumeName|storageClassName|.*controller-uid)$/;

export const comparable = (spec: Json | undefined): Json =>
  JSON.parse(JSON.stringify(spec, (key, value) => (ALLOCATED.test(key) ? undefined : value)));
