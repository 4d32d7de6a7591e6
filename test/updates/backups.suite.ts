/**
 * Goal: the dumps and WAL archives that earlier releases wrote for PostgreSQL are restored, from a PVC and from a bucket.
 * A restore gives the right rows, or refuses and changes nothing.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, rmSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { App, Chart, Cron, Size } from 'cdk8s';
import { endedAfter } from '../engines/shared/drill';
import * as kplus from '../../src/constructs/kplus';
import { ADDRESS, Store } from '../continuous/store';
import { releasedLibrary } from '../disasters/released-library';
import { snippet } from '../docs/manual';
import { outcomeOf, runJob } from '../drill/jobs';
import { ask } from '../engines/postgresql/sql';
import { archiveWal, untilLogged } from '../engines/postgresql/waits';
import { Fixture } from '../fixture/fixture';
import { pattern, REPLAY_ENDED_AT, REPLAY_PROGRESS } from '../messages';
import { application, createSite, edited, expectNextWrite, objectsOf } from '../runbooks/production';

const PROGRAM = snippet('how-to/update-the-library', 'const archive');
const ONE_SERVER = edited(PROGRAM, 'replicas: 3', 'replicas: 1');
const STANDALONE = edited(ONE_SERVER, "version: '17'", '$&, standalone: true');
const SCRATCH_CLAIM = "scratchClaim: PersistentVolumeClaim.fromClaimName(chart, 'scratch', 'orders-backups')";
const DELETE_JOB = 'kubectl delete job --selector=app.kubernetes.io/name=restore --cascade=foreground';

/** Each test has a namespace of its own. */
const onSite = (check: (site: Fixture) => Promise<void>) => () => endedAfter(createSite(), check);

const fromClaim = (options = ''): string => `InitialData.fromArchive({ claim: archive, name: 'orders', ${options} })`;

async function startRestore(site: Fixture, initialData: string, program = STANDALONE): Promise<void> {
  await site.cluster.type(DELETE_JOB);
  const restoring = edited(program, /InitialData\.fromArchive.*\)/, initialData);
  site.apply(objectsOf(site, restoring + application('recovered')));
}

/** Applies the program with this `initialData`, and returns the outcome of the first attempt of its Job. */
async function restore(site: Fixture, initialData: string, program?: string): Promise<string> {
  await startRestore(site, initialData, program);
  return outcomeOf(site, 'orders-again-restore');
}

async function expectRefusal(site: Fixture, id: string, initialData = fromClaim()): Promise<string> {
  const outcome = await restore(site, initialData);
  expect(outcome).toMatch(new RegExp(`^failed.*\\(${id}\\)`, 's'));
  return outcome;
}

/** The application reads exactly these rows, and writes. Then the database goes, with its PVCs. */
async function expectRows(site: Fixture, rows: number[], initialData: string, program?: string): Promise<void> {
  expect(await restore(site, initialData, program)).toMatch(/^succeeded/);
  await expectNextWrite(site, rows);
  site.cluster.prune(site.objects, []);
  site.objects = [];
  await site.cluster.type(`kubectl delete pvc --selector=app.kubernetes.io/instance=orders-again
    kubectl delete $(kubectl get configmap,secret -o name | grep /orders-again)`);
}

/** Files of 1.3.0. The backup has one row. Four more are in a segment each, the last after a switchover. */
const STORED = join(__dirname, '../released/1.3.0/backups');
const [SECOND, THIRD, FOURTH, FIFTH] = readFileSync(join(STORED, 'commits.tsv'), 'utf8')
  .split('\n')
  .map((line) => line.split('\t'))
  .map(([, timeAfter, segment]) => ({ timeAfter, file: `${segment}.gz` }));
const [HISTORY] = readdirSync(join(STORED, 'archive/orders'));
const archived = (site: Fixture, file: string): string =>
  join(site.cluster.claim('orders-archive'), 'orders', HISTORY, file);
const putBack = (site: Fixture) =>
  cpSync(join(STORED, 'archive'), site.cluster.claim('orders-archive'), { recursive: true });
const onStoredFiles = (check: (site: Fixture) => Promise<void>) =>
  onSite((site) => {
    putBack(site);
    return check(site);
  });

test.concurrent(
  'a damaged archive or a time outside of it is refused, and the whole archive has all rows',
  onStoredFiles(async (site) => {
    const faults = [
      () => truncateSync(archived(site, THIRD.file), 1000),
      () => truncateSync(archived(site, FIFTH.file), 1000),
      () => rmSync(archived(site, '00000003.history.gz')),
    ];
    for (const fault of faults) {
      fault();
      await expectRefusal(site, 'archive-incomplete');
      putBack(site);
    }
    await expectRefusal(site, 'archive-incomplete', fromClaim("time: '2101-01-01T00:00:00Z'"));
    await expectRefusal(site, 'archive-no-base-backup', fromClaim("time: '2001-01-01T00:00:00Z'"));
    await expectRefusal(site, 'archive-no-base-backup', "InitialData.fromArchive({ claim: archive, name: 'others' })");

    const other = archived(site, '../1/base-20000101T000000Z');
    const base = archived(
      site,
      readdirSync(archived(site, '')).find((name) => name.startsWith('base-'))!,
    );
    const add = (file: string) => cpSync(join(base, 'label'), file);
    add(join(other, 'label'));
    await expectRefusal(site, 'archive-histories-differ');
    [join(base, 'owner-production'), join(other, 'owner-staging')].forEach(add);
    await expectRefusal(site, 'backup-owners-differ');
    await expectRows(site, [1, 2, 3, 4, 5], fromClaim("namespace: 'production'"));
  }),
);

test.concurrent(
  'the time in the refusal recovers everything before a gap',
  onStoredFiles(async (site) => {
    rmSync(archived(site, THIRD.file));
    const [, time] = pattern`${REPLAY_ENDED_AT} (\S+)`.exec(await expectRefusal(site, 'archive-incomplete'))!;
    await expectRefusal(site, 'archive-incomplete', fromClaim(`time: '${FOURTH.timeAfter}'`));
    await expectRows(site, [1, 2], fromClaim(`time: '${time}'`));
  }),
);

test.concurrent(
  'a slow replay shows its progress, and is repeated after an interruption',
  onStoredFiles(async (site) => {
    // The replay waits at this pipe. It has the name of an uncompressed segment, because gzip would not wait.
    const pipe = archived(site, SECOND.file.replace('.gz', ''));
    rmSync(archived(site, SECOND.file));
    execFileSync('mkfifo', [pipe]);
    const initialData = fromClaim(SCRATCH_CLAIM);
    site.cluster.claim('orders-backups');
    await startRestore(site, initialData);
    await untilLogged(site, 'orders-again-restore', 'restore', pattern`${REPLAY_PROGRESS}`);
    await site.cluster.type(DELETE_JOB);
    rmSync(pipe);
    putBack(site);
    await expectRows(site, [1, 2, 3, 4, 5], initialData);
  }),
);

test.concurrent(
  'the program of the manual recovers to a time, and the dump is found by its history',
  onStoredFiles(async (site) => {
    await expectRows(site, [1, 2, 3], fromClaim(`time: '${THIRD.timeAfter}'`), PROGRAM);
    cpSync(join(STORED, 'dumps'), site.cluster.claim('orders-archive'), { recursive: true });
    await expectRows(site, [1], "InitialData.fromBackupsInClaim(archive, { name: 'orders' })", ONE_SERVER);
  }),
);

type Release = Parameters<typeof releasedLibrary>[0];

/** A fixed primary writes a backup with the row 1, and then the row 2. Returns the name of the dump. */
async function writeBackups(site: Fixture, release: Release, objectStore?: object): Promise<string> {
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
  (pod.containers[0].env ??= []).push({ name: 'RCLONE_NO_CHECK_CERTIFICATE', value: 'true' });
  const dumps = cluster.claim('orders-backups');
  await site.deploy(objects);

  const sql = (statement: string, database?: string) => ask(cluster, 'orders-0', statement, database);
  await sql('CREATE ROLE shop LOGIN');
  await sql('CREATE DATABASE shop OWNER shop');
  await sql('SET ROLE shop; CREATE TABLE items (id int PRIMARY KEY); INSERT INTO items VALUES (1)', 'shop');
  expect(await runJob(site, 'backup')).toMatch(/^succeeded/);
  const file = readdirSync(dumps).find((name) => /^orders-.*\.sql\.gz$/.test(name))!;
  await sql('INSERT INTO items VALUES (2)', 'shop');
  return file;
}

test.concurrent.each(['1.0.0', '1.2.0'] as const)('the uncompressed archive of %s', (release) =>
  endedAfter(createSite(), async (site) => {
    await writeBackups(site, release);
    await archiveWal(site, 'orders-0');
    await expectRows(site, [1, 2], fromClaim(SCRATCH_CLAIM));
  }),
);

const BUCKET = `Bucket.s3({ name: 'shop-backups', path: 'production', secretName: 'store', ...${JSON.stringify(ADDRESS)} })`;

function writeToStore(site: Fixture, release: Release): Promise<string> {
  new Store(site.cluster);
  const key = { ACCESS_KEY_ID: 'key', SECRET_ACCESS_KEY: 'secret' };
  site.cluster.setSecret('rclone', { TYPE: 's3', PROVIDER: 'Rclone', ENDPOINT: ADDRESS.endpoint, ...key });
  return writeBackups(site, release, { path: 'shop-backups/production', secretName: 'rclone' });
}

async function addSegmentAfterGap({ cluster }: Fixture): Promise<void> {
  const folder = 'shop-backups/production/orders-archive';
  const upload = `echo | rclone --config= rcat --no-check-certificate --s3-provider=Rclone --s3-endpoint=https://127.0.0.1:9000 \\
      --s3-access-key-id=key --s3-secret-access-key=secret ":s3:${folder}/$(ls /tmp/data/${folder})/0000000100000000000000F0.gz"`;
  const [store] = cluster.podsNamed('store-');
  expect(await cluster.exec(store.name, 'store', ['sh', '-c', upload])).toMatchObject({ status: 0 });
}

test.concurrent(
  'the objectStore of 1.1.0 has a dump, which a database with failover restores by its name',
  onSite(async (site) => {
    const file = await writeToStore(site, '1.1.0');
    await expectRows(site, [1], `InitialData.fromBackups(${BUCKET}, { file: '${file}' })`, ONE_SERVER);
  }),
);

test.concurrent(
  'the objectStore of 1.7.0 has the archive, and dumps',
  onSite(async (site) => {
    await writeToStore(site, '1.7.0');
    const time = await ask(site.cluster, 'orders-0', `SELECT to_json(now() AT TIME ZONE 'UTC') #>> '{}'`);
    await ask(site.cluster, 'orders-0', 'INSERT INTO items VALUES (3)', 'shop');
    await archiveWal(site, 'orders-0');
    expect(await runJob(site, 'backup')).toMatch(/^succeeded/);
    const options = `bucket: ${BUCKET}, name: 'orders'`;
    await expectRows(site, [1, 2, 3], `InitialData.fromArchive({ ${options} })`);
    await addSegmentAfterGap(site);
    await expectRefusal(site, 'archive-incomplete', `InitialData.fromArchive({ ${options} })`);
    await expectRows(site, [1, 2], `InitialData.fromArchive({ ${options}, time: '${time}Z' })`);
    await expectRows(site, [1, 2, 3], `InitialData.fromBackups(${BUCKET}, { name: 'orders' })`);
  }),
);
