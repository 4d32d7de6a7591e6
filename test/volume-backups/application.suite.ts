/**
 * Goal: a Deployment with SQLite and uploaded files comes back from the bucket with each row and file, whatever is killed
 * on the way. Each test goes on from the last.
 */
import { existsSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Cron, Duration, Size } from 'cdk8s';
import * as kplus from 'cdk8s-plus-28';
import { BUCKET, listSnapshots, Namespaces, PYTHON, restic, synthesize } from './nodes';
import { Backups, FromBackupsOptions, Guarantee, InitialData, Outage, VolumeBackups } from '../../src';
import { WORK_FOLDER } from '../../src/constructs/volume-backup/restic';
import { diagnosisOfText } from '../diagnose/live';
import { snippet } from '../docs/manual';
import { Cluster } from '../nodes/cluster';
import { Pod } from '../nodes/pod';
import { pause } from '../nodes/processes';
import { liveObjects } from '../refusals/advice';

const NOTES = ['python3', '/opt/tests/notes.py'];
const ENCRYPTION = { encryptionSecretName: 'passphrase' };
const OBJECTIVE = 120;

const program = ({ writes, from }: { writes?: boolean; from?: FromBackupsOptions }): any[] =>
  synthesize((chart) => {
    const claim = new kplus.PersistentVolumeClaim(chart, 'data', {
      metadata: { name: 'data' },
      accessModes: [kplus.PersistentVolumeAccessMode.READ_WRITE_ONCE_POD],
      storage: Size.gibibytes(2),
    });
    const notes = new kplus.Deployment(chart, 'notes', {
      metadata: { name: 'notes' },
      replicas: 1,
      strategy: kplus.DeploymentStrategy.recreate(),
      securityContext: { user: 1000, group: 1000, fsGroup: 1000 },
    });
    const server = notes.addContainer({
      image: 'example.com/notes:1.0',
      command: [...NOTES, 'serve'],
      envVariables: writes ? { WRITES: kplus.EnvValue.fromValue('yes') } : {},
      resources: { memory: { limit: Size.mebibytes(256) } },
      securityContext: {
        capabilities: { drop: [kplus.Capability.ALL] },
        seccompProfile: { type: kplus.SeccompProfileType.RUNTIME_DEFAULT },
      },
    });
    server.mount('/data', kplus.Volume.fromPersistentVolumeClaim(chart, 'volume', claim));
    const backups = Backups.toBucket(BUCKET, {
      command: [...NOTES, 'snapshot'],
      immutablePaths: ['/data/uploads'],
      schedule: Cron.everyMinute(),
      retention: Duration.days(1),
      verify: { schedule: Cron.weekly() },
      ...ENCRYPTION,
    });
    const initialData = from && InitialData.fromBackups(BUCKET, { ...ENCRYPTION, ...from });
    new VolumeBackups(chart, 'backups', { workload: notes, backups, initialData }).require(
      Guarantee.losesAtMost(Duration.seconds(OBJECTIVE), Outage.CLUSTER),
    );
  });

let namespaces: Namespaces;
let cluster: Cluster;
/** Each acknowledged row, as `ID HASH`, with its time. */
let written: { row: string; time: number }[];

const server = (): Pod =>
  cluster
    .podsNamed('notes-')
    .filter(({ name }) => !/backup|verify/.test(name))
    .at(-1)!;
const started = () => cluster.until('the server runs', () => server()?.ready && server().log('main').includes('found'));
const rows = async (): Promise<string[]> => {
  const { status, stdout, stderr } = await cluster.exec(server().name, 'main', [...NOTES, 'dump']);
  expect([status, stderr]).toEqual([0, '']);
  return stdout.split('\n').filter(Boolean);
};
const backUp = async (): Promise<string> => {
  const { status, stdout, stderr } = await cluster.run('notes-backup');
  return `${status} ${/Refused \((\S+)\)/.exec(stdout + stderr)?.[1] ?? (status ? stdout + stderr : '')}`.trim();
};
const inVolume = (name: string): string => join(cluster.claim('data'), name);

async function startAnew(from?: FromBackupsOptions): Promise<void> {
  await namespaces.remove(cluster);
  cluster = namespaces.add();
  cluster.apply(program({ from }));
}

beforeAll(async () => {
  namespaces = new Namespaces(() => PYTHON);
  cluster = namespaces.add();
  cluster.apply(program({ writes: true }));
  await started();
});
afterAll(() => namespaces.end());

test('a command that fails or writes nothing fails the backup, and the server goes on', async () => {
  for (const [file, refusal] of [
    ['fail', 'snapshot-failed'],
    ['write-nothing', 'snapshot-empty'],
  ]) {
    writeFileSync(inVolume(file), '');
    expect(await backUp()).toBe(`1 ${refusal}`);
    rmSync(inVolume(file));
  }
  expect(await listSnapshots(cluster, server().name)).toEqual([]);
  expect([server().ready, server().restarts]).toEqual([true, 0]);
});

test('a file that cannot be read fails the backup, and no restore takes that backup', async () => {
  writeFileSync(inVolume('uploads/of-root'), 'secret', { mode: 0o600 });
  expect(await backUp()).toBe('1 files-not-readable');
  rmSync(inVolume('uploads/of-root'));
  expect((await cluster.run('notes-verify')).stderr).toContain('(volume-backup-not-found)');
});

test('a request without the id of the repository starts no backup', async () => {
  const before = await listSnapshots(cluster, server().name);
  const request = `wget -q -O - --header 'Authorization: Bearer ${'0'.repeat(64)}' http://127.0.0.1:21770/back-up/abc/all`;
  const { stdout } = await cluster.exec(server().name, 'volume-backup', ['sh', '-c', request]);
  expect(stdout).toContain('(volume-backups-stranger)');
  expect(await listSnapshots(cluster, server().name)).toEqual(before);
});

test('backups that are killed at random moments stop no server, and the next one succeeds', async () => {
  for (let round = 0; round < 6; round++) {
    const run = backUp();
    await cluster.until('the Job runs', () => cluster.pods.get('notes-backup')?.status.phase === 'Running');
    await pause(1 + 6 * Math.random());
    if (round % 2 === 0) await cluster.exec(server().name, 'volume-backup', ['sh', '-c', 'killall -KILL restic; true']);
    else if (!cluster.pod('notes-backup').hasEnded) cluster.pod('notes-backup').kill();
    await run;
  }
  expect([await backUp(), server().ready, server().restarts]).toEqual(['0', true, 0]);
  expect((await cluster.run('notes-verify')).status).toBe(0);
  expect(await restic(cluster, server().name, '--no-lock check --read-data')).toContain('no errors were found');
});

test('after the loss of the namespace, another namespace has each row and file up to the recovery point', async () => {
  cluster.kubectl(['patch', 'cronjob', 'notes-backup', '--patch={"spec":{"suspend":false}}']);
  await cluster.type("kubectl wait cronjob/notes-backup '--for=jsonpath={.status.lastSuccessfulTime}' --timeout=3m");
  // The store of the test is in the cluster, so the line itself is undecided.
  const promises = diagnosisOfText(await liveObjects(cluster)).workloads.flatMap((each) => each.promises ?? []);
  expect(promises).toMatchObject([{ verdict: 'unknown', why: expect.stringMatching(/notes-backup is \d+ /) }]);
  await pause(60 * Math.random());
  written = [
    ...server()
      .log('main')
      .matchAll(/^row (\d+ \S+) (\S+)$/gm),
  ].map(([, row, time]) => ({ row, time: +time }));
  await startAnew({});
  await started();
  const restored = await rows();
  const needed = written.filter(({ time }) => time <= written.at(-1)!.time - OBJECTIVE);
  expect(needed.length).toBeGreaterThan(0);
  expect(restored.length).toBeGreaterThanOrEqual(needed.length);
  const common = Math.min(restored.length, written.length);
  expect(restored.slice(0, common)).toEqual(written.slice(0, common).map(({ row }) => row));
  console.log(
    `${restored.length} of ${written.length} rows, without ${written.at(-1)!.time - written[common - 1].time} s`,
  );
});

test('a person restores the same files with restic alone, as the manual says', async () => {
  const [{ hostname }] = await listSnapshots(cluster, server().name);
  const words = { 'restic ': '', 'shop/notes-0': hostname, '=restored': `=${WORK_FOLDER}/restored` };
  await restic(cluster, server().name, snippet('reference/volume-backups', 'by-hand', words));
  const compare = `cd ${WORK_FOLDER}/restored; diff -r files/data/uploads /files/data/uploads && ls snapshot/data`;
  expect(await cluster.exec(server().name, 'volume-backup', ['sh', '-c', compare])).toMatchObject({
    status: 0,
    stdout: 'notes.db\n',
  });
});

test('a later start does not touch the data, and needs no bucket', async () => {
  const before = await rows();
  writeFileSync(inVolume('uploads/later'), 'later');
  namespaces.store.setFrozen(true);
  await cluster.delete(server().name);
  await started().finally(() => namespaces.store.setFrozen(false));
  expect([await rows(), existsSync(inVolume('uploads/later'))]).toEqual([before, true]);
});

test('a restore that is killed at random moments starts no server on a part of the files', async () => {
  const before = await rows();
  await startAnew({});
  const isRestoring = (): boolean =>
    server()?.statuses.some(({ name, state }) => name === 'volume-restore' && state.running);
  const isStaged = (): boolean => readdirSync(cluster.claim('data')).some((name) => name.includes('-restoring-'));
  for (let round = 0; round < 4; round++) {
    await cluster.until('the restore downloads', () => server()?.ready || (isRestoring() && isStaged()));
    await pause(3 * Math.random());
    if (!server().ready) await cluster.delete(server().name, 0);
  }
  await started();
  expect(server().log('main')).toContain(`found ${before.length}\n`);
  expect(await rows()).toEqual(before);
  expect(readdirSync(cluster.claim('data')).filter((name) => name.startsWith('.'))).toEqual([
    '.cdk8s-stateful-history',
  ]);
});

test('after a start on an empty volume, a restore names both backups, and takes the one that the time chooses', async () => {
  const before = await rows();
  expect(await backUp()).toBe('0');
  const own = { namespace: cluster.namespace };
  const replaceVolume = async (from?: FromBackupsOptions): Promise<void> => {
    await cluster.type('kubectl delete deployment/notes --cascade=foreground; kubectl delete pvc/data');
    cluster.apply(program({ from }));
  };
  await replaceVolume();
  await started();
  expect([await rows(), await backUp()]).toEqual([[], '0']);

  const refusal = async (id: string): Promise<string> => {
    await cluster.until(id, () => server()?.log('volume-restore').includes(`(${id})`));
    return server().log('volume-restore');
  };
  await replaceVolume({ namespace: 'mistyped' });
  await refusal('volume-backup-not-found');
  await replaceVolume(own);
  const [, time] = (await refusal('volume-backup-in-doubt')).match(/\d{4}-[\d-]+T[\d:]+Z/g)!;
  await replaceVolume({ ...own, time });
  await started();
  expect(await rows()).toEqual(before);
});
