/**
 * Goal: the dumps and WAL archives that earlier releases wrote for PostgreSQL are restored, from a PVC and from a bucket.
 * A restore gives the right rows, or refuses and changes nothing.
 */
import { cpSync, readdirSync, readFileSync, rmSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { App, Chart, Cron, Size } from 'cdk8s';
import * as kplus from '../../src/constructs/kplus';
import { ADDRESS, Store } from '../continuous/store';
import { releasedLibrary } from '../disasters/released-library';
import { snippet } from '../docs/manual';
import { outcomeOf, runJob } from '../drill/jobs';
import { ask } from '../engines/postgresql/sql';
import { archiveWal } from '../engines/postgresql/waits';
import { Fixture } from '../fixture/fixture';
import { pattern, REPLAY_ENDED_AT } from '../messages';
import { application, createSite, edited, expectNextWrite, objectsOf } from '../runbooks/production';

const PROGRAM = snippet('how-to/update-the-library', 'InitialData.fromArchive');
const ONE_SERVER = edited(PROGRAM, 'replicas: 3', 'replicas: 1');
const STANDALONE = edited(ONE_SERVER, "version: '17'", '$&, standalone: true');

let site: Fixture;
beforeEach(() => {
  site = createSite();
});
afterEach(() => site?.end());

const fromClaim = (options = ''): string => `InitialData.fromArchive({ claim: archive, name: 'orders', ${options} })`;

/** Applies the program with this `initialData`, and returns the outcome of the first attempt of its Job. */
async function restore(initialData: string, program = STANDALONE): Promise<string> {
  await site.cluster.type('kubectl delete job --selector=app.kubernetes.io/name=restore --cascade=foreground');
  const restoring = edited(program, /InitialData\.fromArchive.*\)/, initialData);
  site.apply(objectsOf(site, restoring + application('recovered')));
  return outcomeOf(site, 'orders-again-restore');
}

async function expectRefusal(id: string, initialData = fromClaim()): Promise<string> {
  const outcome = await restore(initialData);
  expect(outcome).toMatch(new RegExp(`^failed.*\\(${id}\\)`, 's'));
  return outcome;
}

/** The application reads exactly these rows, and writes. Then the database goes, with its PVCs. */
async function expectRows(rows: number[], initialData: string, program?: string): Promise<void> {
  expect(await restore(initialData, program)).toMatch(/^succeeded/);
  await expectNextWrite(site, rows);
  site.cluster.prune(site.objects, []);
  site.objects = [];
  await site.cluster.type(`kubectl delete pvc --selector=app.kubernetes.io/instance=orders-again
    kubectl delete $(kubectl get configmap,secret -o name | grep /orders-again)`);
}

/** The backup has one row. Four more are in a segment each, the last after a switchover. */
describe('the stored files of 1.3.0', () => {
  const STORED = join(__dirname, '../released/1.3.0/backups');
  const [, THIRD, FOURTH, FIFTH] = readFileSync(join(STORED, 'commits.tsv'), 'utf8')
    .split('\n')
    .map((line) => line.split('\t'))
    .map(([, timeAfter, segment]) => ({ timeAfter, file: `${segment}.gz` }));
  const [HISTORY] = readdirSync(join(STORED, 'archive/orders'));
  const archived = (file: string): string => join(site.cluster.claim('orders-archive'), 'orders', HISTORY, file);
  const putBack = () => cpSync(join(STORED, 'archive'), site.cluster.claim('orders-archive'), { recursive: true });
  beforeEach(putBack);

  test('a damaged archive or a time outside of it is refused, and the whole archive has all rows', async () => {
    const faults = [
      () => truncateSync(archived(THIRD.file), 1000),
      () => truncateSync(archived(FIFTH.file), 1000),
      () => rmSync(archived('00000003.history.gz')),
    ];
    for (const fault of faults) {
      fault();
      await expectRefusal('archive-incomplete');
      putBack();
    }
    await expectRefusal('archive-incomplete', fromClaim("time: '2101-01-01T00:00:00Z'"));
    await expectRefusal('archive-no-base-backup', fromClaim("time: '2001-01-01T00:00:00Z'"));
    await expectRefusal('archive-no-base-backup', "InitialData.fromArchive({ claim: archive, name: 'others' })");

    const other = archived('../1/base-20000101T000000Z');
    const base = archived(readdirSync(archived('')).find((name) => name.startsWith('base-'))!);
    const add = (file: string) => cpSync(join(base, 'label'), file);
    add(join(other, 'label'));
    await expectRefusal('archive-histories-differ');
    [join(base, 'owner-production'), join(other, 'owner-staging')].forEach(add);
    await expectRefusal('backup-owners-differ');
    await expectRows([1, 2, 3, 4, 5], fromClaim("namespace: 'production'"));
  });

  test('the time in the refusal recovers everything before a gap', async () => {
    rmSync(archived(THIRD.file));
    const [, time] = pattern`${REPLAY_ENDED_AT} (\S+)`.exec(await expectRefusal('archive-incomplete'))!;
    await expectRefusal('archive-incomplete', fromClaim(`time: '${FOURTH.timeAfter}'`));
    await expectRows([1, 2], fromClaim(`time: '${time}'`));
  });

  test('the program of the manual recovers to a time, and the dump is found by its history', async () => {
    await expectRows([1, 2, 3], fromClaim(`time: '${THIRD.timeAfter}'`), PROGRAM);
    cpSync(join(STORED, 'dumps'), site.cluster.claim('orders-archive'), { recursive: true });
    await expectRows([1], "InitialData.fromBackupsInClaim(archive, { name: 'orders' })", ONE_SERVER);
  });
});

type Release = Parameters<typeof releasedLibrary>[0];

/** A fixed primary writes a backup with the row 1, and archives the row 2. Returns the name of the dump. */
async function writeBackups(release: Release, objectStore?: object): Promise<string> {
  const { cluster } = site;
  const { Engine, StatefulDatabase }: any = releasedLibrary(release);
  const chart = new Chart(new App(), 'test', { namespace: cluster.namespace });
  const claim = (name: string) => kplus.PersistentVolumeClaim.fromClaimName(chart, name, name);
  new StatefulDatabase(chart, 'orders', {
    engine: Engine.postgresql({ version: '17', archive: claim('orders-archive') }),
    replicas: 1,
    storage: Size.gibibytes(1),
    credentialsSecretName: 'credentials',
    backup: { schedule: Cron.daily(), claim: claim('orders-backups'), objectStore },
  });
  const objects = chart.toJson();
  // These releases know no private CA of a store.
  const pod = objects.find(({ kind }) => kind === 'CronJob').spec.jobTemplate.spec.template.spec;
  pod.containers[0].env.push({ name: 'RCLONE_NO_CHECK_CERTIFICATE', value: 'true' });
  await site.deploy(objects);

  const sql = (statement: string, database?: string) => ask(cluster, 'orders-0', statement, database);
  await sql('CREATE ROLE shop LOGIN');
  await sql('CREATE DATABASE shop OWNER shop');
  await sql('SET ROLE shop; CREATE TABLE items (id int PRIMARY KEY); INSERT INTO items VALUES (1)', 'shop');
  expect(await runJob(site, 'backup')).toMatch(/^succeeded/);
  const file = readdirSync(cluster.claim('orders-backups')).find((name) => /^orders-.*\.sql\.gz$/.test(name))!;
  await sql('INSERT INTO items VALUES (2)', 'shop');
  await archiveWal(site, 'orders-0');
  return file;
}

test.each(['1.0.0', '1.2.0'] as const)('the uncompressed archive of %s', async (release) => {
  await writeBackups(release);
  const scratchClaim = "PersistentVolumeClaim.fromClaimName(chart, 'scratch', 'orders-backups')";
  await expectRows([1, 2], fromClaim(`scratchClaim: ${scratchClaim}`));
});

describe('the objectStore', () => {
  const BUCKET = `Bucket.s3('shop-backups', { path: 'production', secretName: 'store', ...${JSON.stringify(ADDRESS)} })`;

  function writeToStore(release: Release): Promise<string> {
    new Store(site.cluster);
    const key = { ACCESS_KEY_ID: 'key', SECRET_ACCESS_KEY: 'secret' };
    site.cluster.setSecret('rclone', { TYPE: 's3', PROVIDER: 'Rclone', ENDPOINT: ADDRESS.endpoint, ...key });
    return writeBackups(release, { path: 'shop-backups/production', secretName: 'rclone' });
  }

  test('of 1.1.0 has a dump, which a database with failover restores by its name', async () => {
    const file = await writeToStore('1.1.0');
    await expectRows([1], `InitialData.fromBackups(${BUCKET}, { file: '${file}' })`, ONE_SERVER);
  });

  test('of 1.7.0 has the archive, and dumps', async () => {
    await writeToStore('1.7.0');
    const time = await ask(site.cluster, 'orders-0', `SELECT to_json(now() AT TIME ZONE 'UTC') #>> '{}'`);
    await ask(site.cluster, 'orders-0', 'INSERT INTO items VALUES (3)', 'shop');
    await archiveWal(site, 'orders-0');
    expect(await runJob(site, 'backup')).toMatch(/^succeeded/);
    const options = `bucket: ${BUCKET}, name: 'orders'`;
    await expectRows([1, 2], `InitialData.fromArchive({ ${options}, time: '${time}Z' })`, ONE_SERVER);
    await expectRows([1, 2, 3], `InitialData.fromArchive({ ${options} })`);
    await expectRows([1, 2, 3], `InitialData.fromBackups(${BUCKET}, { name: 'orders' })`);
  });
});
