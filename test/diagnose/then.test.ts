/** Goal: `--then` tells a right fix from a wrong one, and names the step that is left. The input is recorded. */
import { diagnosisOf, listOf } from './live';
import { recordingOf } from './recordings';
import { readManifests } from '../../src/manifest/read';

/** Returns the manifests to apply. It may change `db`, the workload as its owner has it in git. */
type Fix = (db: any, live: (kind: string) => any) => readonly object[];

const manifestOf = ({ apiVersion, kind, status: _status, metadata: { name, labels }, ...rest }: any): any =>
  JSON.parse(JSON.stringify({ apiVersion, kind, metadata: { name, labels }, ...rest }));

/** The state and the verbs of the commands, such as `STUCK delete`. */
function after(name: string, fix: Fix): string {
  const { objects } = recordingOf(name);
  const live = (kind: string): any => manifestOf(objects.find((each) => each.kind === kind));
  const db = manifestOf(objects.find(({ kind, metadata }) => metadata.name === 'db' && /Set|Deployment/.test(kind)));
  const then = readManifests([{ path: 'new.json', bytes: Buffer.from(listOf(fix(db, live) as any)) }]);
  const { sets, workloads, diagnostics } = diagnosisOf(objects, { then });
  const [{ state, steps, then: change }] = [...sets, ...workloads];
  expect([...diagnostics, ...(change?.refused ?? [])]).toEqual([]);
  return [state, ...steps.map(({ command }) => command?.split(' ')[1] ?? 'words')].join(' ');
}

const container =
  (fields: object): Fix =>
  (db) => {
    Object.assign(db.spec.template.spec.containers[0], fields);
    return [db];
  };
const pod =
  (fields: object): Fix =>
  (db) => {
    Object.assign(db.spec.template.spec, fields);
    return [db];
  };
const spec =
  (fields: object): Fix =>
  (db) => [{ ...db, spec: { ...db.spec, ...fields } }];
const other =
  (kind: string, name: string, fields: object = {}, apiVersion = 'v1'): Fix =>
  () => [{ apiVersion, kind, metadata: { name }, ...fields }];
const changed =
  (kind: string, change: (object: any) => unknown): Fix =>
  (_, live) =>
    [live(kind)].map((each) => (change(each), each));
const limit = (memory: string): Fix => container({ resources: { requests: { memory: '1Mi' }, limits: { memory } } });
const UNRELATED = pod({ terminationGracePeriodSeconds: 77 });
const STORAGE = 'storage.k8s.io/v1';
const volume = (name: string): Fix =>
  other('PersistentVolume', name, {
    spec: { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/disk' } },
  });

test.each<[string, string, Fix]>([
  ['secret-missing', 'MOVES', other('Secret', 'account', { stringData: { password: 'x' } })],
  ['secret-without-key', 'MOVES', other('Secret', 'account', { stringData: { password: 'x' } })],
  ['configmap-missing', 'MOVES', other('ConfigMap', 'settings')],
  ['pull-secret-missing', 'MOVES', other('Secret', 'registry')],
  ['account-missing', 'MOVES', other('ServiceAccount', 'db')],
  ['account-missing', 'MOVES', pod({ serviceAccountName: 'default', serviceAccount: 'default' })],
  [
    'quota-of-memory',
    'MOVES',
    changed('ResourceQuota', (quota) => {
      quota.spec.hard = { 'requests.memory': '1Gi', 'pods': '9' };
    }),
  ],
  ['quota-of-memory', 'SETTLED', spec({ replicas: 1 })],
  [
    'quota-of-deployment',
    'MOVES',
    changed('ResourceQuota', (quota) => {
      quota.spec.hard.pods = '9';
    }),
  ],
  ['update-is-privileged', 'MOVES', container({ securityContext: { privileged: false } })],
  [
    'update-is-privileged',
    'MOVES',
    () => [
      {
        apiVersion: 'v1',
        kind: 'Namespace',
        metadata: { name: 'update-is-privileged', labels: { 'pod-security.kubernetes.io/enforce': 'privileged' } },
      },
    ],
  ],
  ['class-missing', 'MOVES', other('StorageClass', 'fast', { provisioner: 'disks.test' }, STORAGE)],
  ['no-default-class', 'MOVES', volume('disk')],
  [
    'no-default-class',
    'MOVES',
    () => [
      {
        apiVersion: STORAGE,
        kind: 'StorageClass',
        provisioner: 'disks.test',
        metadata: { name: 'new', annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } },
      },
    ],
  ],
  [
    'volume-released',
    'MOVES',
    changed('PersistentVolume', ({ spec: own }) => {
      own.claimRef.uid = null;
    }),
  ],
  ['volume-deleted', 'MOVES', volume('volume-deleted')],
  [
    'node-cordoned',
    'MOVES',
    changed('Node', (node) => {
      node.spec = { unschedulable: false, taints: [] };
    }),
  ],
  [
    'partition-forgotten',
    'MOVES',
    spec({ updateStrategy: { type: 'RollingUpdate', rollingUpdate: { partition: 0 } } }),
  ],
  ['scaled-to-zero', 'MOVES', spec({ replicas: 2 })],
  ['deployment-memory', 'MOVES', limit('2Gi')],
  ['deployment-image', 'MOVES', container({ image: 'registry.test/server:2' })],
  ['init-container-waits', 'UNDECIDED logs words', other('Service', 'broker', { spec: { ports: [{ port: 5672 }] } })],
  ['image-of-update', 'STUCK delete', container({ image: 'registry.test/server:2' })],
  ['image-is-private', 'STUCK delete', pod({ imagePullSecrets: [{ name: 'registry' }] })],
  ['memory-of-one-member', 'STUCK delete', limit('2Gi')],
  ['request-too-large', 'STUCK delete', container({ resources: { requests: { cpu: '2' } } })],
  ['only-spot-nodes', 'STUCK delete', pod({ tolerations: [{ operator: 'Exists' }] })],
  ['slow-start', 'STUCK delete', container({ startupProbe: { tcpSocket: { port: 5432 }, failureThreshold: 90 } })],
  ['readiness-port', 'STUCK delete', container({ readinessProbe: { tcpSocket: { port: 5432 } } })],
  ['root-forbidden', 'STUCK delete', pod({ securityContext: { runAsUser: 999 } })],
  ['older-major-version', 'STUCK delete', container({ image: 'postgres:17.4' })],
  [
    'secret-missing',
    'STUCK delete',
    container({ env: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'other', key: 'password' } } }] }),
  ],
])('a right fix of %s: %s', (name, expected, fix) => {
  expect(after(name, fix)).toBe(expected);
});

test.each<[string, string, Fix]>([
  ['secret-missing', 'STUCK patch', other('Secret', 'account', { stringData: { user: 'x' } })],
  ['secret-missing', 'STUCK create', UNRELATED],
  ['image-of-first-pod', 'STUCK set delete', UNRELATED],
  ['memory-of-one-member', 'STUCK set delete', limit('512Mi')],
  ['request-too-large', 'STUCK words delete', container({ resources: { requests: { cpu: '8' } } })],
  [
    'quota-of-memory',
    'STUCK patch annotate',
    changed('ResourceQuota', (quota) => {
      quota.spec.hard['requests.memory'] = '350Mi';
    }),
  ],
  ['update-is-privileged', 'STUCK rollout', UNRELATED],
  ['older-major-version', 'STUCK logs set delete', container({ image: 'postgres:15.1' })],
  ['vault-is-sealed', 'STUCK logs words', container({ image: 'hashicorp/vault:1.18.1' })],
  ['dependency-gone', 'STUCK logs words', UNRELATED],
])('a wrong fix of %s: %s', (name, expected, fix) => {
  expect(after(name, fix)).toBe(expected);
});
