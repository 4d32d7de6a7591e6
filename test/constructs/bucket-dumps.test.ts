/** Goal: the pods for dumps in a bucket and for initial data get what they need, and no more. test/imports runs them. */
import { Cron, Duration, Size, Testing } from 'cdk8s';
import { refusals, withoutProperties } from './support';
import { Backups, Bucket, Credentials, Engine, InitialData, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { ENGINES } from '../engines';
import { engineOf, secretsOf } from '../engines/shared/descriptor';
import { backupClaim, synthesized } from '../engines/shared/synthesized';

type Props = Partial<StatefulDatabaseProps>;

const BUCKET = Bucket.s3({ name: 'backups', endpoint: 'https://minio:9000', secretName: 'key' });

function shop(props: Props, ...more: string[]): any[] {
  const chart = Testing.chart();
  const engine = Engine.postgresql({ version: '17', standalone: true });
  const base = { engine, replicas: 1, storage: Size.gibibytes(1) };
  const database = new StatefulDatabase(chart, 'db', { ...base, ...props });
  if (props.engine === undefined) for (const name of ['shop', ...more]) database.addDatabase(name);
  return Testing.synth(chart);
}

const jobOf = (objects: any[], role: string): any =>
  objects.find(({ kind, metadata }) => kind.endsWith('Job') && metadata.labels['app.kubernetes.io/name'] === role);

function podOf(objects: any[], role: string): any {
  const { spec } = jobOf(objects, role);
  return (spec.jobTemplate?.spec ?? spec).template;
}

const containersOf = ({ spec }: any): any[] => [...(spec.initContainers ?? []), ...spec.containers];
const valueOf = ({ env }: any, variable: string) => env.find(({ name }: any) => name === variable)?.value;

/** Without the first two rules, which are for the servers and DNS. */
function egressPorts(objects: any[], role: string): number[] {
  const { egress } = objects.find(({ metadata }) => metadata.name === `db-egress-${role}`).spec;
  return egress.slice(2).flatMap(({ ports }: any) => ports.map(({ port }: any) => port));
}

const WITHOUT_CLAIM = ENGINES.filter(({ hasBackups, name }) => hasBackups !== false && !name.endsWith('search'));

test.each(WITHOUT_CLAIM)('$name needs no claim, and only rclone gets the key', (descriptor) => {
  const objects = synthesized({
    name: 'db',
    // With failover, the backups are continuous.
    engine: engineOf(descriptor, descriptor.name === 'postgresql' ? { standalone: true } : {}),
    replicas: descriptor.name === 'postgresql' ? 1 : 3,
    ...secretsOf(descriptor),
    backups: Backups.toBucket(BUCKET),
    initialData: InitialData.fromBackups(BUCKET),
  });
  expect(refusals('1.34', objects)).toEqual([]);
  expect(JSON.stringify(objects)).not.toContain('claimName');
  const containers = ['backup', 'restore'].flatMap((role) => containersOf(podOf(objects, role)));
  const withKey = containers.filter(({ volumeMounts }) => volumeMounts.some(({ name }: any) => name === 'bucket-key'));
  expect(withKey.map(({ name }) => name)).toEqual(['upload', 'download']);
});

test('toClaim gives the manifests of the deprecated property', () => {
  const options = { keep: 3, schedule: Cron.weekly(), verify: { schedule: Cron.monthly() } };
  expect(withoutProperties(shop({ backups: Backups.toClaim(backupClaim(), options) }))).toEqual(
    withoutProperties(shop({ backups: Backups.toClaim(backupClaim(), { ...options }) })),
  );
});

describe('the Job that binds a claim', () => {
  const attract = kplus.Node.labeled(kplus.NodeLabelQuery.is('disks', 'many'));
  const backups = Backups.toClaim(backupClaim(), { scheduling: { attract } });

  test('runs on the nodes of the backup', () => {
    const objects = shop({ backups });
    expect(refusals('1.34', objects)).toEqual([]);
    expect(podOf(objects, 'bind').spec).toMatchObject({
      affinity: podOf(objects, 'backup').spec.affinity,
      volumes: [{ persistentVolumeClaim: { claimName: 'backups' } }],
    });
    expect(JSON.stringify(podOf(objects, 'bind'))).toContain('disks');
  });

  test.each<[string, Props]>([
    ['a bucket', { backups: Backups.toBucket(BUCKET) }],
    ['servers that mount the PVC', { backups, engine: Engine.opensearch({ version: '3.4.0' }), tlsSecretName: 'tls' }],
  ])('is left out with %s', (_, props) => expect(jobOf(shop(props), 'bind')).toBeUndefined());
});

test('a workload identity gets its ServiceAccount, its label and the way to its agent', () => {
  const bucket = Bucket.azure({ name: 'backups', account: 'shop', serviceAccountName: 'uploader' });
  const objects = shop({ defaultDeny: true, backups: Backups.toBucket(bucket, { retention: Duration.days(1) }) });
  const pod = podOf(objects, 'backup');
  expect(pod.spec.serviceAccountName).toBe('uploader');
  expect(pod.metadata.labels['azure.workload.identity/use']).toBe('true');
  expect(valueOf(pod.spec.containers[0], 'RCLONE_CONFIG_STORE_ENV_AUTH')).toBe('true');
  expect(egressPorts(objects, 'backup')).toEqual([443, 80, 988]);
});

test.each<[InitialData, number[]]>([
  [InitialData.fromDump(BUCKET, 'dump'), [443, 9000]],
  [InitialData.fromDumpInClaim(backupClaim(), 'dump'), []],
  [InitialData.fromServer({ urlSecretName: 'old' }), [5432]],
  [InitialData.fromServer({ urlSecretName: 'old', egressPort: 6432 }), [6432]],
])('defaultDeny lets an import reach only the ports of its source: %#', (initialData, ports) => {
  expect(egressPorts(shop({ defaultDeny: true, initialData }), 'restore')).toEqual(ports);
});

test('the claim with a dump is read-only, so that the kubelet changes no owner there', () => {
  const { volumes } = podOf(shop({ initialData: InitialData.fromDumpInClaim(backupClaim(), 'dump') }), 'restore').spec;
  expect(volumes[0].persistentVolumeClaim).toEqual({ claimName: 'backups', readOnly: true });
});

test('a further database starts a new import', () => {
  const props = {
    credentials: Credentials.fromSecretName('passwords'),
    initialData: InitialData.fromDump(BUCKET, 'dump'),
  };
  expect(jobOf(shop(props, 'billing'), 'restore').metadata.name).not.toBe(jobOf(shop(props), 'restore').metadata.name);
});

test('a restore lets lost servers start empty, and an import does not', () => {
  const restoreOf = (initialData: InitialData) =>
    valueOf(podOf(shop({ initialData }), 'record').spec.containers[0], 'RESTORE');
  expect(restoreOf(InitialData.fromBackups(BUCKET))).toMatch(/^db-restore-/);
  expect(restoreOf(InitialData.fromDump(BUCKET, 'dump')) ?? '').toBe('');
});

test('with failover, only a named file or a claim is restored by a Job', () => {
  const hasJob = (initialData: InitialData) =>
    jobOf(shop({ engine: Engine.postgresql({ version: '17' }), initialData }), 'restore') !== undefined;
  expect(hasJob(InitialData.fromBackups(BUCKET))).toBe(false);
  expect(hasJob(InitialData.fromBackups(BUCKET, { file: 'db-20260102T030000Z.sql.gz' }))).toBe(true);
  expect(hasJob(InitialData.fromBackupsInClaim(backupClaim()))).toBe(true);
});
