/** Goal: `prove`, `plan` and `overview` know dumps in a bucket, and imports. */
import { Chart, Duration, Size, Testing, Yaml } from 'cdk8s';
import { planOf } from './manifests';
import {
  Backups,
  Bucket,
  BucketBackupOptions,
  Credentials,
  Engine,
  InitialData,
  S3BucketOptions,
  StatefulDatabase,
  StatefulDatabaseProps,
} from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { losses, overview } from '../../src/jest';
import { planText } from '../../src/report/plan/text';
import { findingsBy } from '../prove/rules/database';

type Props = Partial<StatefulDatabaseProps>;

const s3 = (options: Partial<S3BucketOptions> = {}): Bucket =>
  Bucket.s3({ name: 'backups', path: 'shop', region: 'eu-central-1', secretName: 'key', ...options });
const to = (options: BucketBackupOptions = {}, bucket = s3()): Props => ({
  backups: Backups.toBucket(bucket, options),
});
const days = (count: number) => ({ retention: Duration.days(count) });
const FROM_SERVER = { initialData: InitialData.fromServer({ urlSecretName: 'old', databases: { shop: 'd8f3' } }) };

function objectsOf(props: Props | ((chart: Chart) => Props), namespace = 'production'): any[] {
  const chart = new Chart(Testing.app(), 'shop', { namespace });
  const base = { engine: Engine.mariadb({ version: '11.8' }), replicas: 1 };
  const own = typeof props === 'function' ? props(chart) : props;
  const rest = { storage: Size.gibibytes(1), credentials: Credentials.generated() };
  new StatefulDatabase(chart, 'db', { ...base, ...rest, ...own }).addDatabase('shop');
  return Testing.synth(chart);
}

const yaml = (...args: Parameters<typeof objectsOf>): string => `${Yaml.stringify(...objectsOf(...args))}---\n`;

const EXPIRES = /WARNING.*deletes the dumps in s3:\/\/backups\/shop that the last 7 days/;
const NO_WARNING = /^(?!.*WARNING)/;

test.each<[string, Props | undefined, Props, RegExp]>([
  ['a lower retention', to(days(14)), to(days(7)), EXPIRES],
  ['the first retention', to(), to(days(7)), EXPIRES],
  ['a higher retention', to(days(7)), to(days(14)), NO_WARNING],
  ['the first backups', {}, to(days(7)), NO_WARNING],
  [
    'another path',
    to(days(14)),
    to(days(7), s3({ path: 'new' })),
    /^(?!.*WARNING).*backups\/shop, which no longer expire/,
  ],
  ['another passphrase', to({ encryptionSecretName: 'a' }), to({ encryptionSecretName: 'b' }), /the Secret a: earlier/],
  ['removed backups', to(), {}, /writes lost since backup -> all lost/],
  ['a new import', undefined, FROM_SERVER, /from the server in the Secret old.*stop the writes/],
  ['an import for a running database', {}, FROM_SERVER, /WARNING.*only if the database is empty/],
  ['an import that stays', FROM_SERVER, { ...FROM_SERVER, ...to() }, NO_WARNING],
])('plan explains %s', (name, before, after, expected) => {
  const plan = planOf(before ? yaml(before) : '', yaml(after));
  expect(planText(plan).replace(/\s+/g, ' ')).toMatch(expected);
  expect(plan.exitCode).toBe(name === 'removed backups' ? 1 : 0);
});

test('the move to a bucket leaves the claim with the dumps, and fails if that claim lacks the marks for tools', () => {
  const before = yaml((chart) => {
    const metadata = { name: 'dumps' };
    const claim = new kplus.PersistentVolumeClaim(chart, 'dumps', { metadata, storage: Size.gibibytes(1) });
    return { backups: Backups.toClaim(claim) };
  });
  expect(planText(planOf(before, yaml(to())))).toContain('it stays');
  const unmarked = before.replace(/^.*(?:Prune=false|resource-policy|fluxcd.io\/prune).*\n/gm, '');
  expect(planText(planOf(unmarked, yaml(to())))).toContain('DATA LOSS');
});

test('overview shows the place, the retention and the source', () => {
  const text = overview(objectsOf({ ...to({ ...days(14), encryptionSecretName: 'a' }), ...FROM_SERVER }));
  for (const line of [
    'backups.bucket.name: backups',
    'backups.bucket.path: shop',
    'backups.retention: 14 days',
    'backups.encryptionSecretName: a',
    'initialData.urlSecretName: old',
    'initialData.databases.shop: d8f3',
  ])
    expect(text).toContain(line);
  const initialData = InitialData.fromBackups(s3(), { name: 'live', time: '2026-01-02T03:04:05Z' });
  expect(overview(objectsOf({ initialData }))).toMatch(
    /initialData.name: live\n +initialData.time: 2026-01-02T03:04:05Z/,
  );
});

test('after the loss of the cluster, the dumps are left, and an import has to give way to them', () => {
  expect(losses(objectsOf(to())).cluster).toMatchObject({ writes: 'lost since backup' });
  expect(losses(objectsOf({ ...to(), ...FROM_SERVER })).cluster.recovery).toMatch(/^replace the import/);
});

test('prove fails for two writers of one path, whatever their keys, until one has the advised path', () => {
  const check = (staging: Props) => findingsBy('hygiene/backup-path', yaml(to()) + yaml(staging, 'staging'));
  const findings = check(to({}, s3({ secretName: 'other' })));
  expect(findings.map(({ severity }) => severity)).toEqual(['error', 'error']);
  expect(check(to({}, s3({ path: findings[1].advice!.split("'")[1] })))).toEqual([]);
  expect(check(to({}, s3({ endpoint: 'https://other.example.com' })))).toEqual([]);
  expect(check({ initialData: InitialData.fromBackups(s3()) })).toEqual([]);
});

test('prove names the option for a mirror of rclone', () => {
  const check = (bucket: Bucket) =>
    findingsBy('hygiene/image-mirror', yaml({ ...to({}, bucket), image: 'mirror.example/mariadb:11.8' }))
      .map(({ advice }) => advice!)
      .filter((advice) => advice.includes('rclone'));
  const [advice] = check(s3());
  expect(check(s3({ rcloneImage: /rcloneImage: '(.*)'/.exec(advice)![1] }))).toEqual([]);
});
