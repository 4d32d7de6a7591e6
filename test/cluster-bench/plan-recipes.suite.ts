/**
 * Goal: the commands that `plan` prints do what it says. Each test takes them from a plan, and pastes them into a shell
 * all at once. The tests run at the same time, each in a namespace of its own.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Bench } from './bench';
import { Trial, detailsOf, kindsOf, typed } from './trial';
import { DEFAULTS_ANNOTATION, ENGINE_ANNOTATION, PRESENT_DEFAULTS } from '../../src/manifest/annotations';
import { casesIn } from '../answer';
import { SET as LARGE_SET, changed, planOf } from '../plan/manifests';

/** The pods of all tests have to fit on the nodes. */
const SET = changed(LARGE_SET, 'cpu: "1"', 'cpu: 10m');

// Concurrent tests start before `beforeAll` has ended.
const started = Bench.start();
afterAll(async () => (await started).end());

const trialOf = async (name: string, old: string, written: string): Promise<Trial> =>
  Trial.of(await started, name, old, written);

const replaced = (...pods: readonly string[]): string[] =>
  pods.flatMap((pod) => [`deleted Pod ${pod}`, `created Pod ${pod}`]);
const only = (words: string, changes: readonly string[]): string[] =>
  changes.flatMap((each) => (each.startsWith(`${words} `) ? [each.slice(words.length + 1)] : []));

const withSpec = (set: string, fields: string): string =>
  changed(set, '  replicas: 3\n', `  replicas: 3\n  ${fields}\n`);
const larger = (set: string): string => changed(set, '10Gi', '20Gi');
const newImage = (set: string): string => changed(set, 'server:1.0', 'server:1.1');
const withSecondClaim = (set: string): string =>
  `${changed(set, 'mountPath: /data }', 'mountPath: /data }, { name: logs, mountPath: /logs }')}    - metadata: { name: logs }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
`;

const ON_DELETE = withSpec(SET, 'updateStrategy: { type: OnDelete }');
const PARTITION = withSpec(SET, 'updateStrategy: { rollingUpdate: { partition: 2 } }');
const PARALLEL = withSpec(SET, 'podManagementPolicy: Parallel');
const DELETES_CLAIMS = withSpec(
  SET,
  'persistentVolumeClaimRetentionPolicy: { whenDeleted: Delete, whenScaled: Delete }',
);
const FROM_TOP = ['db-2', 'db-1', 'db-0'];

describe('a refused StatefulSet', () => {
  test.concurrent('claims grow without a restart, and stay although they belong to the set', async () => {
    const trial = await trialOf('grow', DELETES_CLAIMS, larger(DELETES_CLAIMS));
    const volumes = await trial.bench.volumes('grow');
    expect(await trial.followInstead()).toEqual([]);
    expect(await trial.bench.volumes('grow')).toEqual(volumes);
    await trial.bench.type('kubectl wait pvc --all -n grow --for=jsonpath={.status.capacity.storage}=20Gi');
  });

  test.concurrent('claims grow after the merge if it is the merge that allows it', async () => {
    const inClass = (
      set: string,
      expands: boolean,
    ): string => `${changed(set, 'spec: { accessModes', 'spec: { storageClassName: NAMESPACE, accessModes')}---
{ apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: { name: NAMESPACE }, provisioner: disks.test,
  volumeBindingMode: WaitForFirstConsumer, allowVolumeExpansion: ${expands} }
`;
    const trial = await trialOf('expansion', inClass(SET, false), inClass(larger(SET), true));
    expect(await trial.followInstead()).toEqual([]);
    expect(await trial.get('pvc', '{.items[*].spec.resources.requests.storage}')).toBe('20Gi 20Gi 20Gi');
  });

  test.concurrent('the rest of the change follows: a rollout', async () => {
    const trial = await trialOf('grow-and-roll', SET, newImage(larger(SET)));
    expect(await trial.followInstead()).toEqual(replaced(...trial.plan.sets[0].afterSteps!.deleted));
    expect(trial.plan.sets[0].afterSteps!.deleted).toEqual(FROM_TOP);
  });

  test.concurrent('the rest of the change follows: a scale-down that deletes claims', async () => {
    const trial = await trialOf(
      'grow-and-scale',
      DELETES_CLAIMS,
      changed(larger(DELETES_CLAIMS), 'replicas: 3', 'replicas: 1'),
    );
    await trial.followInstead();
    const { deleted } = trial.plan.sets[0].afterSteps!.claims;
    expect(deleted).toEqual(['data-db-1', 'data-db-2']);
    await trial.bench.type(`kubectl wait pvc ${deleted.join(' ')} -n grow-and-scale --for=delete`);
    expect(Object.keys(await trial.bench.volumes('grow-and-scale'))).toEqual(['data-db-0']);
  });

  test.concurrent.each([
    ['ordered', SET],
    ['parallel', PARALLEL],
    ['on-delete', ON_DELETE],
    ['partition', PARTITION],
  ])('an added claim template reaches every pod: %s', async (name, set) => {
    const trial = await trialOf(`added-${name}`, set, withSecondClaim(set));
    const volumes = await trial.bench.volumes(trial.namespace);
    const changes = await trial.followInstead();
    const { deleted, claims } = trial.plan.sets[0].afterSteps!;
    expect(changes.filter((each) => each.includes(' Pod '))).toEqual(replaced(...deleted));
    expect(only('created PersistentVolumeClaim', changes).sort()).toEqual(claims.created);
    expect(await trial.get('pods', '{.items[*].spec.volumes[?(@.name=="logs")].persistentVolumeClaim.claimName}')).toBe(
      'logs-db-0 logs-db-1 logs-db-2',
    );
    expect(await trial.bench.volumes(trial.namespace)).toMatchObject(volumes);
  });

  test.concurrent('without the last step, pods that lack an added claim are never replaced', async () => {
    const trial = await trialOf('added-alone', SET, withSecondClaim(SET));
    await trial.type('kubectl delete statefulset db --cascade=orphan -n added-alone');
    await trial.bench.apply(trial.written);
    await trial.bench.type(
      'until kubectl events -n added-alone --for statefulset/db | grep FailedUpdate; do sleep 1; done',
    );
    expect(only('deleted Pod', trial.bench.changes('added-alone'))).toEqual([]);
  });

  test.concurrent('a removed claim template leaves the pods, and its claims stay', async () => {
    const unmounted = changed(withSecondClaim(SET), ', { name: logs, mountPath: /logs }', '');
    const trial = await trialOf('removed', unmounted, SET);
    expect(await trial.followInstead()).toEqual(replaced(...FROM_TOP));
    expect(await trial.get('pods', '{.items[*].spec.volumes[?(@.name=="logs")]}')).toBe('');
    expect(Object.keys(await trial.bench.volumes('removed'))).toHaveLength(6);
  });

  test.concurrent.each([
    ['rolling', SET],
    ['on-delete', ON_DELETE],
    ['partition', PARTITION],
  ])('another serviceName reaches every pod: %s', async (name, set) => {
    const trial = await trialOf(`service-${name}`, set, changed(set, 'serviceName: db', 'serviceName: members'));
    expect(await trial.followInstead()).toEqual(replaced(...FROM_TOP));
    expect(await trial.get('pods', '{.items[*].spec.subdomain}')).toBe('members members members');
  });

  test.concurrent.each([
    ['labels', '{ matchLabels: { app: store } }', '{ app: store }'],
    [
      'expressions',
      '{ matchExpressions: [{ key: tier, operator: In, values: [db] }, { key: app, operator: DoesNotExist }] }',
      '{ tier: db }',
    ],
  ])('a set with another selector adopts the pods: %s', async (name, selector, labels) => {
    const written = changed(
      changed(SET, '{ matchLabels: { app: db } }', selector),
      'labels: { app: db }',
      `labels: ${labels}`,
    );
    const trial = await trialOf(`selector-${name}`, SET, written);
    expect(await trial.followInstead()).toEqual(replaced(...trial.plan.sets[0].afterSteps!.deleted));
  });

  test.concurrent.each([
    ['policy', PARALLEL],
    ['class', changed(SET, 'spec: { accessModes', 'spec: { storageClassName: fast, accessModes')],
  ])('another %s changes no pod and no claim', async (name, written) => {
    const trial = await trialOf(name, SET, written);
    expect(await trial.followInstead()).toEqual([]);
    expect(await trial.get('pvc', '{.items[*].spec.storageClassName}')).toBe('standard standard standard');
  });
});

describe('a rollout', () => {
  const configured = (set: string, mode: string): string =>
    `${changed(set, '          env:', '          envFrom: [{ configMapRef: { name: settings } }]\n          env:')}---
apiVersion: v1
kind: ConfigMap
metadata: { name: settings }
data: { SPEED: ${mode} }
`;

  test.concurrent.each([
    ['rolling', SET],
    ['on-delete', ON_DELETE],
    ['partition', PARTITION],
  ])('the command for a changed ConfigMap restarts every pod: %s', async (name, set) => {
    const trial = await trialOf(`config-${name}`, configured(set, 'slow'), configured(set, 'fast'));
    await trial.bench.apply(trial.written);
    expect(await trial.follow()).toEqual(replaced(...FROM_TOP));
  });

  test.concurrent.each(['Deployment', 'DaemonSet'])(
    'the command for a changed ConfigMap restarts every pod of a %s',
    async (kind) => {
      const workload = changed(
        SET.slice(0, SET.indexOf('          volumeMounts')),
        '  serviceName: db\n  replicas: 3\n',
        '',
      ).replace('StatefulSet', kind);
      const name = `config-${kind.toLowerCase()}`;
      const trial = await trialOf(name, configured(workload, 'slow'), configured(workload, 'fast'));
      const rolledOut = () => trial.bench.type(`kubectl rollout status ${kind} db -n ${name}`);
      await rolledOut();
      const pods = (await trial.get('pods', '{.items[*].metadata.name}')).split(' ');
      await trial.bench.apply(trial.written);
      await trial.follow();
      await rolledOut();
      await trial.bench.type(`kubectl wait pod ${pods.join(' ')} -n ${name} --for=delete`);
    },
  );
});

const object = (apiVersion: string, kind: string, fields: string): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: { name: NAMESPACE }\n${fields}\n`;
const POD = '{ containers: [{ name: app, image: example.com/app:1.0, env: [{ name: MODE, value: VALUE }] }] }';
const WORKLOAD = `spec: { selector: { matchLabels: { app: VALUE } }, template: { metadata: { labels: { app: VALUE } }, spec: ${POD} } }`;
const BINDING = 'roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: VALUE }';

describe('other objects', () => {
  test.concurrent.each([
    ['Deployment', 'apps/v1', WORKLOAD, '{.spec.selector}'],
    ['DaemonSet', 'apps/v1', WORKLOAD, '{.spec.selector}'],
    ['ReplicaSet', 'apps/v1', WORKLOAD, '{.spec.selector}'],
    [
      'Job',
      'batch/v1',
      `spec: { template: { spec: ${changed(POD, '{ ', '{ restartPolicy: Never, ')} } }`,
      '{.spec.template}',
    ],
    ['Pod', 'v1', `spec: ${POD}`, '{.spec.containers}'],
    [
      'Service',
      'v1',
      'spec: { type: LoadBalancer, loadBalancerClass: example.com/VALUE, ports: [{ port: 80 }] }',
      '{.spec}',
    ],
    ['ConfigMap', 'v1', 'immutable: true\ndata: { mode: VALUE }', '{.data}'],
    ['Secret', 'v1', 'type: example.com/VALUE', '{.type}'],
    ['StorageClass', 'storage.k8s.io/v1', 'provisioner: example.com/VALUE', '{.provisioner}'],
    ['RoleBinding', 'rbac.authorization.k8s.io/v1', BINDING, '{.roleRef}'],
    ['ClusterRoleBinding', 'rbac.authorization.k8s.io/v1', BINDING, '{.roleRef}'],
  ])('a refused %s is made again', async (kind, apiVersion, fields, path) => {
    const [old, written] = ['former', 'wanted'].map((value) =>
      object(apiVersion, kind, fields.replaceAll('VALUE', value)),
    );
    const name = kind.toLowerCase();
    const trial = await trialOf(name, old, written);
    await trial.followInstead();
    expect(await trial.get(`${name} ${name}`, path)).toContain('wanted');
  });

  test.concurrent('a renamed claim gets the volume of the former one', async () => {
    const claimed = (name: string): string => `${object(
      'v1',
      'PersistentVolume',
      `spec:
  { capacity: { storage: 1Gi }, accessModes: [ReadWriteOnce], persistentVolumeReclaimPolicy: Retain,
    csi: { driver: disks.test, volumeHandle: NAMESPACE } }`,
    )}---
apiVersion: v1
kind: PersistentVolumeClaim
metadata: { name: ${name} }
spec: { accessModes: [ReadWriteOnce], storageClassName: "", volumeName: NAMESPACE, resources: { requests: { storage: 1Gi } } }
`;
    const name = 'volume';
    const trial = await trialOf(name, claimed('former'), claimed('wanted'));
    const bound = (claim: string) =>
      trial.bench.type(`kubectl wait pvc ${claim} -n ${name} --for=jsonpath={.status.phase}=Bound --timeout=50s`);
    await bound('former');
    const volume = await trial.get(`pv ${name}`, '{.metadata.uid}');
    await trial.follow();
    await bound('wanted');
    expect(await trial.get(`pv ${name}`, '{.metadata.uid}')).toBe(volume);
  });

  test.concurrent('an object that is too large for kubectl apply is applied on the server', async () => {
    const [old, written] = [10, 300_000].map((size) => object('v1', 'ConfigMap', `data: { a: ${'x'.repeat(size)} }`));
    const trial = await trialOf('large', old, written);
    await expect(trial.bench.apply(trial.written)).rejects.toThrow(trial.plan.objects[0].errors[0].message);
    const [command] = /kubectl [^;]*/.exec(trial.plan.objects[0].instead![0])!;
    await trial.type(`${command} -f -`, trial.written);
    expect(await trial.get('configmap large', '{.data.a}')).toHaveLength(300_000);
  });
});

describe('a database with earlier defaults', () => {
  const withDefaults = (set: string, version: string): string =>
    changed(
      set,
      '{ name: db }',
      `{ name: db, annotations: { ${ENGINE_ANNOTATION}: other, ${DEFAULTS_ANNOTATION}: '${version}' } }`,
    );

  test.concurrent.each([
    ['Retain', 'Retain'],
    ['Retain', 'Delete'],
    ['Delete', 'Retain'],
    ['Delete', 'Delete'],
  ])('all pods stop, and all PVCs stay: whenDeleted %s, whenScaled %s', async (whenDeleted, whenScaled) => {
    const policy = JSON.stringify({ whenDeleted, whenScaled });
    const set = withSpec(SET, `persistentVolumeClaimRetentionPolicy: ${policy}`);
    const name = `defaults-${whenDeleted}-${whenScaled}`.toLowerCase();
    const trial = await trialOf(name, withDefaults(set, '1.4'), withDefaults(newImage(set), PRESENT_DEFAULTS));
    // The PVC of an earlier scale-down.
    for (const replicas of whenScaled === 'Retain' ? [4, 3] : []) {
      await trial.type(`kubectl scale statefulset db --replicas=${replicas} -n ${name}`);
      await trial.settled();
    }
    const volumes = await trial.bench.volumes(name);
    expect(await trial.follow()).toEqual([
      ...FROM_TOP.map((pod) => `deleted Pod ${pod}`),
      ...FROM_TOP.toReversed().map((pod) => `created Pod ${pod}`),
    ]);
    expect(await trial.bench.volumes(name)).toEqual(volumes);
  });
});

// Jest starts it once the concurrent tests above have ended.
describe('all plans of test/plan/testdata', () => {
  test('print only kinds of commands that were typed here', () => {
    const folder = join(__dirname, '../plan/testdata');
    const printed = casesIn(folder).flatMap((name) => {
      const [old, written] = ['old.yaml', 'new.yaml'].map((file) => readFileSync(join(folder, name, file), 'utf8'));
      return detailsOf(planOf(old, written)).flatMap(({ lines, commands = [] }) =>
        [...lines, ...commands].flatMap(kindsOf),
      );
    });
    expect(printed.filter((kind) => !typed.has(kind))).toEqual([]);
  });
});
