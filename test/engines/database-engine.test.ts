import { Duration, Size, Testing } from 'cdk8s';
import {
  Backups,
  ClientService,
  DatabaseEngine,
  DatabaseRequest,
  InitialData,
  ReadinessModel,
  StatefulDatabase,
  StatefulDatabaseProps,
  StatefulWorkload,
} from '../../src';
import { policyFor } from '../../src/constructs/model/contract/database-engine';
import * as kplus from '../../src/constructs/kplus';

/** An engine as a user would write it. */
class Etcd extends DatabaseEngine {
  public readonly applicationName = 'etcd';
  public readonly image = 'quay.io/coreos/etcd:v3.5.15';
  public readonly readinessModel = ReadinessModel.MAJORITY;
  public readonly needsMajority = true;
  public readonly terminationGracePeriod = Duration.seconds(30);
  public readonly securityContext = { user: 1001, fsGroup: 1001 };

  public clientServices(_request: DatabaseRequest): ClientService[] {
    return [{ name: 'client', port: 2379 }];
  }

  public addTo(workload: StatefulWorkload, request: DatabaseRequest): void {
    workload
      .addContainer({ image: request.image })
      .mount('/data', workload.addClaim('data', { storage: request.storage }));
  }
}

function database(props: Partial<StatefulDatabaseProps> = {}): any[] {
  const chart = Testing.chart();
  new StatefulDatabase(chart, 'db', { engine: new Etcd(), replicas: 3, storage: Size.gibibytes(1), ...props });
  return Testing.synth(chart);
}

test('users can write their own engine class', () => {
  const objects = database();
  const set = objects.find((object) => object.kind === 'StatefulSet');
  expect(set.metadata).toMatchObject({
    labels: { 'app.kubernetes.io/name': 'etcd', 'app.kubernetes.io/instance': 'db' },
    annotations: { 'cdk8s-stateful/readiness': 'majority', 'cdk8s-stateful/quorum': 'majority' },
  });
  expect(set.spec.podManagementPolicy).toBe('Parallel');
  expect(set.spec.template.spec.securityContext.runAsUser).toBe(1001);
  expect(set.spec.template.spec.affinity.podAntiAffinity.requiredDuringSchedulingIgnoredDuringExecution).toHaveLength(
    1,
  );
  expect(objects.find((object) => object.metadata.name === 'db-client').spec.ports).toEqual([
    { name: 'client', port: 2379 },
  ]);
});

test.each([
  [ReadinessModel.SELF, 'OrderedReady'],
  [ReadinessModel.ORDINAL_0, 'OrderedReady'],
  [ReadinessModel.PREDECESSOR, 'OrderedReady'],
  [ReadinessModel.MAJORITY, 'Parallel'],
  [ReadinessModel.PEERS_OF_LAST_RUN, 'Parallel'],
])('for servers with the readiness model %s, the pod management policy is %s', (model, policy) => {
  expect(policyFor(model)).toBe(policy);
});

const claim = kplus.PersistentVolumeClaim.fromClaimName(Testing.chart(), 'claim', 'backups');

test.each<[string, Partial<StatefulDatabaseProps>, string]>([
  ['certificates', { tlsSecretName: 'certificate' }, 'test/db: the engine etcd does not support certificates'],
  ['metrics', { metrics: true }, 'test/db/Workload: the engine etcd has no exporter'],
  [
    'a backup',
    { backups: Backups.toClaim(claim) },
    'test/db/Workload: backups goes to a PVC: volumes are backed up only to a bucket',
  ],
  [
    'a restore',
    { initialData: InitialData.fromBackupsInClaim(claim, { file: 'x' }) },
    'test/db/Workload: initialData names a file, a PVC or a server',
  ],
])('an option that the engine does not support is refused: %s', (_case, props, message) => {
  expect(() => database(props)).toThrow(message);
});

test.each([1, 3, 5])('%i servers are accepted for an engine that needs a majority', (replicas) => {
  expect(database({ replicas })).toBeDefined();
});

test.each([
  [2, 'a majority is 2 of 2, so the loss of 1 stops the database in either case. Write 1 or 3 replicas.'],
  [4, 'a majority is 3 of 4, so the loss of 2 stops the database in either case. Write 3 or 5 replicas.'],
])('%i servers are refused, and the error suggests better numbers', (replicas, message) => {
  expect(() => database({ replicas })).toThrow(
    `test/db: ${replicas} etcd servers are no safer than ${replicas - 1}: ${message}`,
  );
});
