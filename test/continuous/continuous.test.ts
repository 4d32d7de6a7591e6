/** Goal: the manifests of continuous backups, and what the commands say about them. The suites run the scripts. */
import { Chart, Cron, Duration, Size, Testing, Yaml } from 'cdk8s';
import {
  Assertions,
  Backups,
  Bucket,
  Engine,
  InitialData,
  PostgresqlOptions,
  StatefulDatabase,
  StatefulDatabaseProps,
} from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { losses, overview } from '../../src/jest';
import { planText } from '../../src/report/plan/text';
import { refusals } from '../constructs/support';
import { planOf } from '../plan/manifests';
import { findingsBy, policy } from '../prove/rules/database';

type Props = Partial<StatefulDatabaseProps>;

const S3 = { name: 'backups', region: 'eu-central-1' };
const BUCKET = Bucket.s3({ ...S3, path: 'production', secretName: 'store' });
const VERIFIED = { verify: { schedule: Cron.weekly() } };
const postgresql = (options: Partial<PostgresqlOptions> = {}) => Engine.postgresql({ version: '17', ...options });
const to = (bucket: Bucket, options = {}): Props => ({ backups: Backups.toBucket(bucket, options) });
const days = (count: number): Props => to(BUCKET, { retention: Duration.days(count) });

function chartWith(props: Props = {}): Chart {
  const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
  const base = { engine: postgresql(), replicas: 3, storage: Size.gibibytes(10), clients: [] };
  new StatefulDatabase(chart, 'orders', { ...base, ...to(BUCKET), ...props }).addAlerts();
  return chart;
}

const objectsOf = (props?: Props): any[] => chartWith(props).toJson();
const find = (objects: any[], kind: string, name = 'orders') =>
  objects.find((object) => object.kind === kind && object.metadata.name === name);
const templateOf = (props?: Props) => find(objectsOf(props), 'StatefulSet').spec.template;
const verifierOf = (objects: any[]) => find(objects, 'CronJob', 'orders-verify').spec.jobTemplate.spec.template.spec;

function settingsOf(bucket: Bucket): string[] {
  const { data } = find(objectsOf(to(bucket)), 'ConfigMap', 'orders-configuration');
  return data['backups.ini'].split('\n');
}

const planFor = (before: Props, after: Props) =>
  planOf(Yaml.stringify(...objectsOf(before)), Yaml.stringify(...objectsOf(after)));

test('it needs no claim and no Job for a restore, and the API server accepts it', () => {
  const objects = objectsOf({ ...to(BUCKET, VERIFIED), initialData: InitialData.fromBackups(BUCKET) });
  const namesOf = (kind: string) => objects.filter((each) => each.kind === kind).map(({ metadata }) => metadata.name);
  expect(namesOf('PersistentVolumeClaim')).toEqual([]);
  expect(namesOf('CronJob').sort()).toEqual(['orders-backup', 'orders-verify']);
  expect(namesOf('Job')).toEqual([expect.stringMatching(/^orders-record-/)]);
  expect(refusals('1.34', objects)).toEqual([]);
  const alerts = find(objects, 'PrometheusRule').spec.groups[0].rules.map(({ alert }: any) => alert);
  expect(alerts).toEqual(expect.arrayContaining(['DatabaseBackupMissing', 'DatabaseBackupNotVerified']));
});

test('prove passes, with a verification and a restore', () => {
  Assertions.of(chartWith({ ...to(BUCKET, VERIFIED), initialData: InitialData.fromBackups(BUCKET) })).isProved();
});

test('a database without a bucket has nothing of pgBackRest', () => {
  expect(JSON.stringify(objectsOf({ backups: undefined }))).not.toMatch(/pgbackrest/i);
});

test.each<[string, Props]>([
  ['a retention', days(3)],
  ['a verification', to(BUCKET, VERIFIED)],
  ['a restore from its own bucket', { initialData: InitialData.fromBackups(BUCKET, { time: '2026-01-02T03:04:05Z' }) }],
])('%s restarts no server, and plan asks for no restart', (_, props) => {
  expect(templateOf(props)).toEqual(templateOf());
  const plan = planFor({}, props);
  expect(plan.exitCode).toBe(0);
  expect(planText(plan)).not.toMatch(/restarts|rollout restart/);
});

test("only the restore gets another database's key, and pods start without it", () => {
  const initialData = InitialData.fromBackups(Bucket.s3({ ...S3, secretName: 'reader' }));
  const { containers, initContainers, volumes } = templateOf({ initialData }).spec;
  const { name, projected } = volumes.find((volume: any) => JSON.stringify(volume).includes('"reader"'));
  expect(projected.sources).toEqual([{ secret: { name: 'reader', optional: true } }]);
  const users = [...initContainers, ...containers].filter(({ volumeMounts }) =>
    volumeMounts.some((mount: any) => mount.name === name),
  );
  expect(users.map((container) => container.name)).toEqual(['prepare']);
});

test.each<[Bucket, string[]]>([
  [BUCKET, ['repo1-s3-endpoint=s3.eu-central-1.amazonaws.com', 'repo1-s3-uri-style=host', 'repo1-s3-key-type=shared']],
  [
    Bucket.s3({ name: 'a.b', region: 'cn-north-1' }),
    ['repo1-s3-endpoint=s3.cn-north-1.amazonaws.com.cn', 'repo1-s3-uri-style=path'],
  ],
  [
    Bucket.s3({ name: 'b', endpoint: 'http://minio:9000' }),
    ['repo1-s3-endpoint=http://minio:9000', 'repo1-s3-key-type=auto'],
  ],
  [Bucket.gcs({ name: 'b' }), ['repo1-gcs-bucket=b', 'repo1-gcs-key-type=auto', 'repo1-path=/orders.pgbackrest']],
  [Bucket.azure({ name: 'b', account: 'a', secretName: 's' }), ['repo1-azure-account=a', 'repo1-azure-uri-style=host']],
])('the settings of bucket %#', (bucket, lines) => {
  expect(settingsOf(bucket)).toEqual(expect.arrayContaining(lines));
});

test("the servers and the verification run with the bucket's ServiceAccount, or else with that of the servers", () => {
  const objects = objectsOf(to(Bucket.s3({ ...S3, serviceAccountName: 'writer' }), VERIFIED));
  expect(find(objects, 'StatefulSet').spec.template.spec.serviceAccountName).toBe('writer');
  expect(find(objects, 'RoleBinding').subjects).toEqual([{ kind: 'ServiceAccount', name: 'writer' }]);
  expect(find(objects, 'ServiceAccount')).toBeUndefined();
  expect(verifierOf(objects).serviceAccountName).toBe('writer');
  expect(verifierOf(objectsOf(to(Bucket.s3(S3), VERIFIED))).serviceAccountName).toBe('orders');
});

test('pgBackRest comes from the mirror, also beside an image that has Patroni', () => {
  const engine = postgresql({ failover: { image: 'patroni:17', patroniImage: 'mirror/percona:17' } });
  const objects = objectsOf({ engine, ...to(BUCKET, VERIFIED) });
  expect(find(objects, 'StatefulSet').spec.template.spec.initContainers).toMatchObject([
    { name: 'pgbackrest', image: 'mirror/percona:17' },
    { name: 'prepare', image: 'patroni:17' },
  ]);
  expect(verifierOf(objects).initContainers).toMatchObject([{ image: 'mirror/percona:17' }]);
});

const account = kplus.ServiceAccount.fromServiceAccountName(Testing.chart(), 'own', 'own');
const azure = { name: 'backups', account: 'shop' };
const withAccount = (serviceAccountName: string): Props => ({
  serviceAccount: account,
  ...to(Bucket.s3({ ...S3, serviceAccountName })),
});

test.each<[string, Props, Props]>([
  ['Leave archive_command out', { engine: postgresql({ parameters: { archive_command: 'true' } }) }, {}],
  ['AZURE_STORAGE_SAS_TOKEN', to(Bucket.azure(azure)), to(Bucket.azure({ ...azure, secretName: 'store' }))],
  ["Write 'own' for the bucket too", withAccount('writer'), withAccount('own')],
])('it refuses with: %s', (advice, wrong, mended) => {
  expect(() => chartWith(wrong)).toThrow(advice);
  expect(refusals('1.34', objectsOf(mended))).toEqual([]);
});

test('defaultDeny lets the servers and the verification reach the store, and prove misses that without it', () => {
  const props = to(Bucket.s3({ name: 'backups', endpoint: 'https://minio:9000' }), VERIFIED);
  const objects = objectsOf({ ...props, defaultDeny: true });
  for (const name of ['orders-egress-bucket', 'orders-egress-verify']) {
    expect(JSON.stringify(find(objects, 'NetworkPolicy', name).spec)).toMatch(/"port":9000.*169\.254\.170\.23/);
  }
  const check = (kept: any[]) =>
    findingsBy('hygiene/database-traffic', `${Yaml.stringify(...kept)}${policy('deny', { policyTypes: ['Egress'] })}`);
  expect(check(objects)).toEqual([]);
  const withoutPolicy = objects.filter(({ metadata }) => metadata.name !== 'orders-egress-verify');
  expect(check(withoutPolicy)).toMatchObject([{ message: expect.stringContaining('cannot reach its object store') }]);
});

test('the table of losses and the overview know it', () => {
  const { cluster } = losses(chartWith());
  expect(cluster).toMatchObject({ writes: 'latest lost', recovery: 'add initialData, which nothing has tried' });
  expect(losses(chartWith(to(BUCKET, VERIFIED))).cluster.recovery).toContain('verify tries regularly');
  const text = overview(
    chartWith({
      ...to(BUCKET, { retention: Duration.days(14), encryptionSecretName: 'key' }),
      initialData: InitialData.fromBackups(BUCKET, { name: 'old' }),
    }),
  );
  for (const line of ['backups.retention: 14 days', 'backups.encryptionSecretName: key', 'initialData.name: old'])
    expect(text).toContain(line);
});

test.each<[string, Props, Props]>([
  ['after the rollout, a full backup goes to s3://backups/production/orders.pgbackrest', { backups: undefined }, {}],
  ['if the cluster is lost: writes latest lost -> all lost', {}, { backups: undefined }],
  ['deletes the backups that the last 7 days do not need', days(14), days(7)],
  ['deletes the backups that the last 14 days do not need', {}, days(14)],
  ['the move to s3://backups/orders.pgbackrest begins', {}, to(Bucket.s3({ ...S3, secretName: 'store' }))],
  ['another passphrase begins a new history', {}, to(BUCKET, { encryptionSecretName: 'key' })],
  ['the upgrade begins a new history', {}, { engine: postgresql({ version: '18', upgradeFrom: { version: '17' } }) }],
  ['only if all of its volumes are empty', {}, { initialData: InitialData.fromBackups(BUCKET) }],
])('plan says: %s', (sentence, before, after) => {
  const plan = planFor(before, after);
  expect(planText(plan).replace(/\s+/g, ' ')).toContain(sentence);
  expect(plan.exitCode).toBe(sentence.endsWith('all lost') ? 1 : 0);
});

test.each<[string, Props, Props]>([
  ['a longer retention', days(7), days(14)],
  ['the removal of initialData', { initialData: InitialData.fromBackups(BUCKET) }, {}],
])('plan does not warn of %s', (_, before, after) => {
  expect(planFor(before, after).sets[0].consequences).toMatchObject([{ rule: 'configuration', headline: 'CHANGES' }]);
});
