/** Goal: whatever takes a backup or WAL from the bucket, the primary reports it, and makes all rows restorable again. */
import { readFileSync, rmSync, writeFileSync } from 'node:fs';
import { pause } from '../nodes/processes';
import { BUCKET, Loopback, STORE, until } from './loopback';
import { Mutation, Server, expectSuccess } from './server';
import { Backups, Bucket, InitialData, Engine } from '../../src';
import { endedAfter } from '../engines/shared/drill';

/** The loop checks in each round, and logs when the bucket is whole. */
const mutations: Mutation[] = [
  ['pause > check_interval ? pause : check_interval', '0'],
  ['was_whole=t repairs=0', 'was_whole=t; echo whole; repairs=0'],
];
const ALERTS = "SELECT count(*) = 1 FROM pg_stat_activity WHERE application_name = 'cdk8s-stateful-not-restorable'";

function untilWhole(server: Server): Promise<void> {
  const { length } = server.log;
  return until('the bucket is whole', () => server.log.includes('whole\n', length)).catch((error) => {
    throw new Error(`${error.message}\n${server.log}`);
  });
}

const kindsOfBackups = ({ log }: Server) => log.match(/\w+(?= backup size)/g);

test.concurrent.each<[string, string, string, string | undefined]>([
  ['a segment', 'SECOND-', 'incr', undefined],
  ['the last segment', 'THIRD-', 'incr', 'passphrase'],
  ['a file of the backup', 'F/bundle/1$', 'full', undefined],
  ['the backup', '/[0-9-]+F/', 'full', undefined],
  ['the folder of the backups', 'pgbackrest/backup/', 'full', undefined],
  ['the oldest file of the encrypted WAL', 'archive\\.info', 'full', 'passphrase'],
  ['everything', '.', 'full', undefined],
])('%s is deleted', async (_, pattern, kind, encryptionSecretName) =>
  endedAfter(await Loopback.start(), async (loopback) => {
    const backups = Backups.toBucket(BUCKET, { encryptionSecretName });
    const primary = await Server.found(loopback, { backups, mutations });
    const [, second, third] = await primary.archive(1, 2, 3);
    await untilWhole(primary);
    for (const file of loopback.files(new RegExp(pattern.replace('SECOND', second).replace('THIRD', third))))
      rmSync(file);
    await primary.untilBackedUp(2);
    await primary.archive(4);
    await untilWhole(primary);
    await primary.untilAnswer(ALERTS);
    expect(kindsOfBackups(primary)).toEqual(['full', kind]);
    const initialData = InitialData.fromBackups(BUCKET, { encryptionSecretName });
    expect(await (await Server.create(loopback, { initialData })).outcome()).toBe('1 2 3 4');
  }),
);

test.concurrent('a standby follows into the history that a lost info file begins, and continues it', async () =>
  endedAfter(await Loopback.start(), async (loopback) => {
    const primary = await Server.found(loopback, { mutations });
    const first = primary.history;
    const standby = await primary.addStandby();
    await primary.archive(1);
    for (const file of loopback.files(/archive\.info/)) rmSync(file);
    await primary.untilBackedUp(2);
    expect(primary.history).not.toBe(first);
    expect(loopback.files(new RegExp(`backup/${first}/.*backup\\.manifest$`))).toHaveLength(1);
    const [segment] = await primary.archive(2);
    await standby.untilAnswer(`SELECT last_archived_wal COLLATE "C" >= '${segment}' FROM pg_stat_archiver`);
    await primary.pod.end();
    await standby.sh('pg_ctl promote -s');
    await standby.archive(3);
    expect(await (await Server.create(loopback, { initialData: InitialData.fromBackups(BUCKET) })).outcome()).toBe(
      '1 2 3',
    );
  }));

/** pgBackRest lists the files first, and then copies the largest. The backup before has the blocks of `queue`. */
async function vacuumDuringBackup(loopback: Loopback, primary: Server): Promise<void> {
  const rows = (count: number) => `SELECT sha512(n::text::bytea) FROM generate_series(1, ${count}) n`;
  await primary.sql(`CREATE TABLE queue AS ${rows(50_000)}`);
  expectSuccess(await primary.runJob('backup'));
  await primary.sql(`CREATE TABLE large AS ${rows(400_000)}; INSERT INTO queue ${rows(10)}; CHECKPOINT`);
  const job = primary.runJob('backup');
  while (loopback.files(/I\/backup\.manifest\.copy$/).length < 2) await pause(0.005);
  loopback.freezeStore();
  await primary.sql('DELETE FROM queue');
  await primary.untilAnswer("VACUUM queue;\nSELECT pg_relation_size('queue') = 0");
  loopback.resumeStore();
  expectSuccess(await job);
  await primary.sql(`INSERT INTO queue ${rows(50_000)}`);
}

test('a table that is vacuumed to nothing during a backup does not stop the next', async () =>
  endedAfter(await Loopback.start(), async (loopback) => {
    const primary = await Server.found(loopback);
    await vacuumDuringBackup(loopback, primary);
    expect(expectSuccess(await primary.runJob('backup'))).toContain('incr backup size');
  }));

test('with an earlier pgBackRest, it stops one backup, and the next is full', async () =>
  endedAfter(await Loopback.start(), async (loopback) => {
    const failover = { patroniImage: 'percona/percona-distribution-postgresql:17.11.1-1' };
    const primary = await Server.found(loopback, { engine: Engine.postgresql({ version: '17', failover }) });
    await vacuumDuringBackup(loopback, primary);
    expect((await primary.runJob('backup')).output).toContain('unexpected eof');
    expect(expectSuccess(await primary.runJob('backup'))).toContain('full backup size');
  }));

test.concurrent('a new path gets a backup, and so does the first one when it returns with a gap', async () =>
  endedAfter(await Loopback.start(), async (loopback) => {
    const primary = await Server.found(loopback);
    const file = primary.pod.path('/etc/postgresql-configuration/backups.ini');
    const settings = readFileSync(file, 'utf8');
    for (const [index, path] of ['moved', 'production'].entries()) {
      writeFileSync(file, settings.replaceAll('production', path));
      await primary.untilBackedUp(index + 2);
      await primary.archive(index);
      const initialData = InitialData.fromBackups(Bucket.s3({ ...STORE, path, secretName: 'store' }));
      const copy = await Server.create(loopback, { backups: undefined, initialData });
      expect(await copy.outcome()).toBe(['0', '0 1'][index]);
    }
  }));

test.concurrent('neither a first backup nor a failover without a gap leaves an alert, or takes a further backup', async () =>
  endedAfter(await Loopback.start(), async (loopback) => {
    const primary = await Server.found(loopback, { mutations });
    const standby = await primary.addStandby();
    await primary.archive(1);
    await primary.untilAnswer(`SELECT NOT (${ALERTS})`);
    await primary.pod.end();
    await standby.startLoop();
    await standby.sh('pg_ctl promote -s');
    await untilWhole(standby);
    await standby.archive(2, 3);
    await untilWhole(standby);
    expect(standby.log.replaceAll('whole\n', '')).toBe('');
    expect(await standby.sql(ALERTS)).toBe('f');
  }));
