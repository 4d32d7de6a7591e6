/** Goal: `prove` and `plan` see two databases that upload their backups under one name to one place. */
import { ApiObject, Chart, Cron, Size, Testing, Yaml } from 'cdk8s';
import { releasedLibrary } from '../../disasters/released-library';
import { Backups, Bucket, Engine, S3BucketOptions, StatefulDatabase, StatefulDatabaseProps } from '../../../src';
import { planOfUnits } from '../../../src/plan';
import { prove } from '../../../src/prove';
import { planText } from '../../../src/report/plan/text';
import { inScratchRepository } from '../../cli/scratch-repository';
import { backupClaim } from '../../engines/shared/synthesized';
import { application, merge, OWN, plan, yaml } from '../../input/merge/repository';
import { read } from '../../plan/manifests';

interface Stage {
  readonly name?: string;
  readonly path?: string;
  readonly secretName?: string;
  /** If it is empty, the Secret is not among the manifests. */
  readonly endpoint?: string;
  readonly onlyRestores?: boolean;
  readonly replicas?: number;
}

/** Up to this release, a Secret could have the address of the store. The checker still reads such manifests. */
const released: any = releasedLibrary('1.7.0');

function stage(namespace: string, options: Stage = {}): string {
  const {
    name = 'orders',
    path = 'backups/shop',
    secretName = 'store',
    endpoint = 's3.example.com',
    replicas = 1,
  } = options;
  const chart = new Chart(Testing.app(), 'chart', { namespace });
  const place = { claim: backupClaim(), objectStore: { path, secretName } };
  new released.StatefulDatabase(chart, name, {
    defaults: released.Defaults.V1_2,
    engine: released.Engine.postgresql({ version: '17' }),
    replicas,
    storage: Size.gibibytes(1),
    credentials: released.Credentials.fromSecretName('passwords'),
    ...(options.onlyRestores ? { restore: place } : { backup: { ...place, schedule: Cron.daily() } }),
  });
  if (endpoint !== '') {
    const stringData = { TYPE: 's3', ENDPOINT: endpoint, ACCESS_KEY_ID: namespace };
    new ApiObject(chart, 'secret', { apiVersion: 'v1', kind: 'Secret', metadata: { name: secretName }, stringData });
  }
  return `${Yaml.stringify(...Testing.synth(chart))}---\n`;
}

function proveUnits(...texts: string[]): { exitCode: number; severities: string[] } {
  const units = texts.map((text, index) => ({ unit: `unit-${index}`, manifests: read(text).manifests }));
  const { sets, exitCode } = prove({ ...read(''), files: 1, units }, { guarantees: ['hygiene/backup-path'] });
  return { exitCode, severities: sets.flatMap(({ diagnostics }) => diagnostics.map(({ severity }) => severity)) };
}

/** Each unit is for a cluster of its own. */
function planUnits(...versions: [before: string, after: string][]): string {
  const units = versions.map(([before, after], index) => ({
    cluster: `cluster-${index}`,
    before: read(before),
    after: read(after),
  }));
  return planText(planOfUnits(units)).replace(/\s+/g, ' ');
}

const PRODUCTION = stage('production');
const STAGING = stage('staging');
const FAILS = { exitCode: 1, severities: ['error', 'error'] };
const BREAKS = /BREAKS.*uploads to backups\/shop.*Exit 1/;
const PASSES = /^(?!.*uploads to).*Exit 0/;

test('prove fails for two namespaces, in one unit or two, and for one namespace in two units', () => {
  expect(proveUnits(PRODUCTION + STAGING)).toEqual(FAILS);
  expect(proveUnits(PRODUCTION, STAGING)).toEqual(FAILS);
  expect(proveUnits(PRODUCTION, PRODUCTION)).toEqual(FAILS);
});

const S3 = { endpoint: 'https://s3.example.com' };

test.each<[string, Stage, Stage, string?]>([
  ['another name', {}, { name: 'copy' }, undefined],
  ['a restore from the path', {}, { onlyRestores: true }, undefined],
  ['a stopped database', {}, { replicas: 0 }, undefined],
  ['a placeholder in the path', { path: 'backups/${STAGE}' }, { path: 'backups/${STAGE}' }, undefined],
  ['another endpoint', S3, { endpoint: 'https://other.example.com' }, undefined],
  ['a store in each namespace', { endpoint: 'http://minio:9000' }, { endpoint: 'http://minio:9000' }, undefined],
  ['unknown Secrets of one name', { endpoint: '' }, { endpoint: '' }, 'warning'],
  ['unknown Secrets of two names', { endpoint: '' }, { endpoint: '', secretName: 'other' }, 'warning'],
  ['two Secrets for one endpoint', S3, { endpoint: 's3.example.com/\n', secretName: 'other' }, 'error'],
  ['encrypted Secrets', { endpoint: 'ENC[AES256_GCM,data:a]' }, { endpoint: 'ENC[AES256_GCM,data:b]' }, 'warning'],
  ['another spelling of the path', {}, { path: '/backups//shop/' }, 'error'],
])('%s', (_, production, staging, severity) => {
  const { severities } = proveUnits(stage('production', production), stage('staging', staging));
  expect(severities).toEqual(severity === undefined ? [] : [severity, severity]);
});

test('plan fails for the change that brings the second writer, and for no later one', () => {
  expect(planUnits([PRODUCTION, PRODUCTION + STAGING])).toMatch(BREAKS);
  expect(planUnits([PRODUCTION, PRODUCTION], [stage('staging', { path: 'other' }), STAGING])).toMatch(BREAKS);
  expect(planUnits([PRODUCTION, PRODUCTION], [stage('staging', { replicas: 0 }), STAGING])).toMatch(BREAKS);
  expect(planUnits([PRODUCTION, PRODUCTION], [STAGING, stage('staging', { replicas: 2 })])).toMatch(PASSES);
});

test('a second cluster passes with a warning, if its store is in a Secret that cannot be read', () => {
  const cluster = stage('shop', { endpoint: '' });
  expect(proveUnits(cluster, cluster)).toEqual({ exitCode: 0, severities: ['warning', 'warning'] });
  expect(planUnits([cluster, cluster], ['', cluster])).toMatch(/WARNING.*uploads to backups.shop.*Exit 0/);
});

test('the advised path passes both', () => {
  const [, path] = /such as '([^']*staging)'/.exec(planUnits([PRODUCTION, PRODUCTION + STAGING]))!;
  const mended = PRODUCTION + stage('staging', { path: `backups/${path}` });
  expect(proveUnits(mended)).toEqual({ exitCode: 0, severities: [] });
  expect(planUnits([PRODUCTION, mended])).toMatch(PASSES);
  expect(planUnits([PRODUCTION + STAGING, mended])).toMatch(PASSES);
});

function continuous(
  namespace: string,
  place: Partial<S3BucketOptions> = {},
  props: Partial<StatefulDatabaseProps> = {},
): string {
  const chart = new Chart(Testing.app(), 'chart', { namespace });
  const bucket = Bucket.s3({ name: 'backups', path: 'shop', region: 'eu-central-1', secretName: 'key', ...place });
  const usual = { replicas: 1, storage: Size.gibibytes(10), clients: [] };
  const engine = Engine.postgresql({ version: '17' });
  new StatefulDatabase(chart, 'orders', { ...usual, engine, backups: Backups.toBucket(bucket), ...props });
  return `${Yaml.stringify(...Testing.synth(chart))}---\n`;
}

describe('continuous backups', () => {
  const LOCAL = { endpoint: 'http://minio:9000' };

  test.each<[string, object, object, object, boolean]>([
    ['the same bucket', {}, {}, {}, true],
    ['the same endpoint', S3, S3, {}, true],
    ['another path', {}, { path: 'staging' }, {}, false],
    ['another name', {}, {}, { name: 'copy' }, false],
    ['another store', {}, S3, {}, false],
    ['a store in each namespace', LOCAL, LOCAL, {}, false],
    ['a placeholder', { path: '${STAGE}' }, { path: '${STAGE}' }, {}, false],
    ['a stopped database', {}, {}, { replicas: 0 }, false],
  ])('with %s', (_, production, staging, props, fails) => {
    expect(proveUnits(continuous('production', production), continuous('staging', staging, props))).toEqual(
      fails ? FAILS : { exitCode: 0, severities: [] },
    );
  });

  test('plan stops the second stage, and passes it with the advised path', () => {
    const production = continuous('production');
    const text = planUnits([production, production + continuous('staging')]);
    expect(text).toMatch(BREAKS);
    const [, path] = /such as '([^']*staging)'/.exec(text)!;
    expect(path).toBe('shop/staging');
    expect(planUnits([production, production + continuous('staging', { path })])).toMatch(PASSES);
  });
});

describe('in a repository', () => {
  inScratchRepository();

  test.each([stage, continuous])(
    'plan sees the database of another cluster, which the change does not touch (%#)',
    (stageOf) => {
      const applications = ['production', 'staging'].map((name) =>
        application(name, { source: { repoURL: OWN, path: name }, destination: { name, namespace: name } }),
      );
      const stages = {
        'production/all.yaml': stageOf('production'),
        'staging/all.yaml': stageOf('staging', { path: 'other' }),
      };
      merge({ 'argo/applications.yaml': yaml(...applications), ...stages }, { 'staging/all.yaml': stageOf('staging') });
      expect(plan().text).toMatch(BREAKS);
    },
  );
});
