/** Goal: `InitialData.fromArchive` reads one archive of PostgreSQL. test/updates/backups.suite.ts runs its Job. */
import { Yaml } from 'cdk8s';
import { Bucket, Engine, type FromArchiveOptions, InitialData } from '../../src';
import { backupClaim, synthesized } from '../engines/shared/synthesized';
import { planOf } from '../plan/manifests';

const [bucket, claim] = [Bucket.s3({ name: 'backups', region: 'eu-central-1', secretName: 'store' }), backupClaim()];

const restoring = (options: FromArchiveOptions, engine = Engine.postgresql({ version: '17' })): any[] =>
  synthesized({ name: 'db', engine, replicas: 3, initialData: InitialData.fromArchive(options) });

test.each<[FromArchiveOptions, string]>([
  [{}, 'no bucket and no claim'],
  [{ bucket, claim }, 'a bucket and a claim'],
  [{ claim, time: '2026-01-02 03:04:05+00' }, 'a time in UTC'],
  [{ bucket, name: '../db' }, 'the name in initialData'],
])('refuses options that name no archive: %#', (options, message) => {
  expect(() => restoring(options)).toThrow(message);
});

test('refuses another engine', () => {
  expect(() => restoring({ claim }, Engine.mariadb({ version: '11.8' }))).toThrow('only PostgreSQL');
});

test('the PVC is read-only, and needs no download', () => {
  const { spec } = restoring({ claim, bucket: undefined }).find(({ metadata }) => /^db-restore/.test(metadata.name));
  const { volumes, initContainers } = spec.template.spec;
  expect(volumes).toContainEqual({ name: 'wal', persistentVolumeClaim: { claimName: 'backups', readOnly: true } });
  expect(initContainers).toBeUndefined();
});

test.each<[FromArchiveOptions, string]>([
  [{ claim, name: 'old' }, 'the WAL archive of old up to its end in the claim backups'],
  [{ bucket, time: '2026-01-02T03:04:05Z' }, 'the WAL archive of db up to 2026-01-02T03:04:05Z in s3://backups'],
])('plan names the source: %#', (options, source) => {
  expect(JSON.stringify(planOf('', Yaml.stringify(...restoring(options))))).toContain(source);
});
