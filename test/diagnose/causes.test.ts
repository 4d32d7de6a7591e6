/** Goal: causes and precautions that the bench cannot produce, shown by changing the objects of a recorded situation. */
import { cluster, diagnosisOf, pod as livePod } from './live';
import { recordingOf } from './recordings';
import { withMetadata } from '../../src/manifest/metadata';
import { diagnosisText } from '../../src/report/diagnose/text';

/** Gets the first object of a kind, or the one with a name. It may add objects to `all`. */
type Change = (find: (kind: string, name?: string) => any, all: any[]) => unknown;

function answerTo(name: string, change: Change): string {
  const { objects } = recordingOf(name);
  change(
    (kind, wanted) =>
      objects.find((each) => each.kind === kind && (wanted ?? each.metadata.name) === each.metadata.name),
    objects,
  );
  return diagnosisText(diagnosisOf(objects)).replace(/\s+/g, ' ');
}

const withMessage =
  (reason: string, message: string, newReason = reason): Change =>
  (_, all) =>
    all
      .filter((each) => each.kind === 'Event' && each.reason === reason)
      .forEach((each) => Object.assign(each, { message, reason: newReason }));
const pullError = (error: string): Change =>
  withMessage('Failed', `Failed to pull image "registry.test/server:missing": ${error}`);
const mountError = (error: string): Change => withMessage('FailedCreatePodSandBox', error, 'FailedMount');
const lastWords =
  (message: string): Change =>
  (find) => {
    find('Pod', 'db-2').status.containerStatuses[0].lastState.terminated.message = message;
  };
const refusal = (error: string): Change =>
  withMessage('FailedCreate', `create Pod db-0 in StatefulSet db failed error: ${error}`);
const scaler =
  (apiVersion: string, kind: string, annotations = {}): Change =>
  (_, all) =>
    all.push({
      apiVersion,
      kind,
      metadata: { name: 'scaler', namespace: 'scaled-to-zero', annotations },
      spec: { scaleTargetRef: { kind: 'StatefulSet', name: 'db' } },
    });
const ofOperator: Change = (find) => {
  find('StatefulSet').metadata.ownerReferences = [{ apiVersion: 'example.com/v1', kind: 'Database', name: 'orders' }];
};

const lacksKey =
  (variable: string, key: string): Change =>
  (find) => {
    const { spec, status } = find('Pod');
    spec.containers[0].env = [{ name: variable, valueFrom: { configMapKeyRef: { name: 'db-shop-migrations', key } } }];
    status.containerStatuses[0].state.waiting.message = `couldn't find key ${key} in ConfigMap shop/db-shop-migrations`;
  };

test.each<[string, RegExp, Change]>([
  [
    'image-of-update',
    /does not reach or trust the registry/,
    pullError('dial tcp: lookup registry.test: no such host'),
  ],
  [
    'image-of-update',
    /does not reach or trust the registry/,
    pullError('x509: certificate signed by unknown authority'),
  ],
  [
    'secret-without-key',
    /whose migration has not succeeded yet .* kubectl logs .*name=migration/,
    lacksKey('MIGRATED_1', 'migration-5e6f7a8b'),
  ],
  [
    'node-without-addresses',
    /storage driver disks.test does not run/,
    mountError('driver name disks.test not found in the list of registered CSI drivers'),
  ],
  [
    'node-without-addresses',
    /damaged file system .* snapshot/,
    mountError("'fsck' found errors on device /dev/sdb but could not correct them"),
  ],
  [
    'crash-of-one-member',
    /its volume is full .* PVC data-db-2/,
    lastWords('could not write to file: No space left on device'),
  ],
  [
    'account-missing',
    /the namespace account-missing is being deleted/,
    refusal('unable to create new content in namespace x because it is being terminated'),
  ],
  ['account-missing', /the PriorityClass high does not exist/, refusal('no PriorityClass with name high was found')],
  ['account-missing', /the webhook check.test refuses/, refusal('admission webhook "check.test" denied the request')],
  [
    'account-missing',
    /the LimitRange of the namespace refuses/,
    refusal('maximum memory usage per Container is 1Gi, but limit is 2Gi'),
  ],
  ['scaled-to-zero', /by KEDA \(ScaledObject scaler\) .* minReplicaCount/, scaler('keda.sh/v1alpha1', 'ScaledObject')],
  [
    'scaled-to-zero',
    /which is paused .* remove the annotation/,
    scaler('keda.sh/v1alpha1', 'ScaledObject', { 'autoscaling.keda.sh/paused-replicas': '0' }),
  ],
  [
    'pair-updated-by-hand',
    /do not go on: with the new image/,
    (find, all) => {
      find('StatefulSet').spec.template.spec.containers[0].image = 'postgres:17';
      for (const pod of all.filter(({ kind }) => kind === 'Pod')) pod.spec.containers[0].image = 'postgres:16';
    },
  ],
  [
    'older-major-version',
    /if the data are still from postgres:17.2/,
    (find) => {
      const { status } = find('StatefulSet');
      status.currentRevision = status.updateRevision;
    },
  ],
  [
    'volume-of-root',
    /the user 1001 needs securityContext.fsGroup/,
    (find) => {
      delete find('Pod').status.containerStatuses[0].lastState.terminated.message;
    },
  ],
  [
    'node-cordoned',
    /bring node-cordoned-0 back/,
    (find) => {
      find('Node').status.conditions[0].status = 'Unknown';
    },
  ],
  [
    'vault-is-sealed',
    /it is sealed/,
    (find) => {
      find('StatefulSet').status.updateRevision = 'db-newer';
    },
  ],
  [
    'dependency-gone',
    /it was ready with this template/,
    (find) => {
      find('StatefulSet').status.updateRevision = 'db-newer';
    },
  ],
])('%s: %s, and no command changes the workload or deletes', (name, answer, change) => {
  expect(answerTo(name, change)).toMatch(answer);
  expect(answerTo(name, change)).not.toMatch(/kubectl (?:delete|patch|rollout|scale|set|uncordon)|Proved/);
});

test.each([
  'image-of-update',
  'memory-in-parallel-set',
  'partition-forgotten',
  'scaled-to-zero',
  'slow-start',
  'claims-of-a-pair-deleted',
])('%s of an operator names its resource, and no command writes the set', (name) => {
  expect(answerTo(name, ofOperator)).toContain('Database orders');
  expect(answerTo(name, ofOperator)).not.toMatch(/statefulset[ /]db|Proved/);
});

test('an update is taken back only after a look at the log, if the new version may have converted the data', () => {
  const answer = answerTo('image-of-two-updates', (_, all) => {
    const images = { 'registry.test/server:1': 'mongo:7.0.14', 'registry.test/server:crash': 'mongo:8.0.4' };
    all.splice(
      0,
      all.length,
      ...JSON.parse(JSON.stringify(all, (key, value) => (key === 'image' && (images as any)[value]) || value)),
    );
  });
  expect(answer).toMatch(/kubectl logs db-2 .* has not converted its data.* kubectl rollout undo/);
  expect(answer).not.toContain('Proved');
});

test('the pod of a migration that has lost the lock is replaced, and gets no key by hand', () => {
  const answer = answerTo('secret-without-key', lacksKey('CDK8S_STATEFUL_LOCK', '.lock-5e6f7a8b'));
  expect(answer).toMatch(/whose migration lost the lock .* kubectl delete pod db-0/);
  expect(answer).not.toContain('kubectl patch');
});

test('a failed Job counts until a later run of its CronJob exists', () => {
  const job = (name: string, type: string) => ({
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name, uid: name },
    status: { conditions: [{ type, status: 'True' }] },
  });
  expect(diagnosisOf([job('backup-28912340', 'Failed')]).exitCode).toBe(1);
  expect(diagnosisOf([job('backup-28912340', 'Failed'), job('backup-28912400', 'Complete')]).exitCode).toBe(0);
});

test('a pod with deletionTimestamp: null is not Terminating', () => {
  const pods = [livePod(0), withMetadata(livePod(1), { deletionTimestamp: null }), livePod(2)];
  expect(diagnosisOf(cluster(pods, { claims: [], nodes: [] })).sets).toMatchObject([{ state: 'SETTLED' }]);
});
