/** Goal: backups start by themselves, and a restore gives the right rows or a refusal whose remedy works. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { Duration } from 'cdk8s';
import { BUCKET, Loopback, STORE, until } from './loopback';
import { Ended } from './process-pod';
import { expectSuccess, Server, ServerProps, VERIFIED } from './server';
import { Backups, Bucket, Engine, FromBackupsOptions, InitialData } from '../../src';
import { endedAfter } from '../engines/shared/drill';
import { pause } from '../nodes/processes';
import {
  BACKUPS_SINCE,
  HISTORIES_TO_CHOOSE,
  HISTORY,
  LAST_TRANSACTION,
  pattern,
  RESTORE_PROGRESS,
  TABLES_WITH,
} from '../messages';

const onLoopback = (title: string, check: (loopback: Loopback) => Promise<void>): void =>
  test.concurrent(title, async () => endedAfter(await Loopback.start(), check));

const from = (options?: FromBackupsOptions): ServerProps => ({ initialData: InitialData.fromBackups(BUCKET, options) });
const outcomeOf = async (loopback: Loopback, props: ServerProps) => (await Server.create(loopback, props)).outcome();

const refusalOf = async (loopback: Loopback, props: ServerProps) =>
  expectFailure(await (await Server.create(loopback, props)).prepare());

/** With a wrong key, the store refuses at once. */
const useKey = ({ pod }: Server, key: string): void =>
  writeFileSync(pod.path('/etc/backups-keys/AWS_SECRET_ACCESS_KEY'), key);

function expectFailure({ status, output }: Ended): string {
  if (status !== 1) throw new Error(`status ${status}: ${output}`);
  return output;
}

onLoopback('the first backup is full, the next incremental, and a verification replays the WAL', async (loopback) => {
  const backups = Backups.toBucket(BUCKET, { ...VERIFIED, encryptionSecretName: 'passphrase' });
  const primary = await Server.found(loopback, { backups });
  expect(primary.log).toContain('full backup size');
  await primary.archive(1);
  const log = expectSuccess(await primary.runJob('backup'));
  expect(log).toMatch(pattern`incr backup size.*${HISTORY} shop_17_\w{8} has ${BACKUPS_SINCE} 2`);
  expect(log).not.toMatch(/WARN|secret|long one/);
  const [, lost] = await primary.archive(2, 3, 4);
  expect(expectSuccess(await primary.runJob('verify'))).toContain(`${primary.history}: 1 ${TABLES_WITH} 4 rows.`);

  // OpenSSL begins each encrypted file like this. Bundles and block maps leave it out.
  const starts = loopback
    .files(/(\.info|\.manifest|[0-9a-f]{40}\.zst)$/)
    .map((file) => readFileSync(file).subarray(0, 8));
  expect(new Set(starts.map(String))).toEqual(new Set(['Salted__']));
  for (const encryptionSecretName of [undefined, 'other-passphrase']) {
    expect(await outcomeOf(loopback, from({ encryptionSecretName }))).toBe('continuous-restore-fails');
  }
  expect(await outcomeOf(loopback, from({ encryptionSecretName: 'passphrase' }))).toBe('1 2 3 4');

  await primary.stopLoop();
  rmSync(loopback.files(new RegExp(`${lost}-`))[0]);
  expect(expectFailure(await primary.runJob('verify'))).toContain('(continuous-wal-incomplete)');
});

onLoopback(
  'a user that the image does not know backs up and restores, and its image has no pgBackRest',
  async (loopback) => {
    const securityContext = { user: 1000650000, group: 0, fsGroup: 0 };
    const primary = await Server.found(loopback, { securityContext });
    // On Alpine, `timeout` and `nice` start no file without this line.
    expect(readFileSync(primary.pod.path('/pgbackrest/bin/pgbackrest'), 'utf8')).toMatch(/^#!\/bin\/sh\n/);
    await primary.archive(1);
    expect(await outcomeOf(loopback, { ...from(), securityContext })).toBe('1');
    expectSuccess(await primary.runJob('verify'));
    expect(expectFailure(await primary.pod.run('pgbackrest'))).toContain('(pgbackrest-not-copied)');
  },
);

onLoopback('the stored bucket of release 1.4.0 is restored', async (loopback) => {
  execFileSync('tar', ['-xf', join(__dirname, '../released/1.4.0/buckets/continuous.tar'), '-C', loopback.bucket]);
  expect(await outcomeOf(loopback, from({ encryptionSecretName: 'passphrase' }))).toBe('1 2 3');
});

onLoopback('a store that does not answer makes the archiver fail, which the alert counts', async (loopback) => {
  const primary = await Server.found(loopback);
  await primary.archive(1);
  await primary.sql("SELECT pg_stat_reset_shared('archiver')");
  loopback.freezeStore();
  await primary.write(2);
  await primary.untilAnswer('SELECT failed_count > 0 FROM pg_stat_archiver');
});

onLoopback('a restore reaches a time, or says which one it can reach', async (loopback) => {
  const primary = await Server.found(loopback);
  await primary.archive(1);
  // pgBackRest compares whole seconds.
  await pause(1);
  const time = await primary.now();
  const [, lost] = await primary.archive(2, 3, 4);
  expect(await outcomeOf(loopback, from({ time }))).toBe('1');
  const other = (options: FromBackupsOptions) => ({ ...from({ name: 'orders', ...options }), name: 'beside' });
  expect(await outcomeOf(loopback, other({ time: '2001-01-01T00:00:00Z' }))).toBe('continuous-backup-missing');
  const own = { history: primary.history };
  expect(await outcomeOf(loopback, other({ ...own, time: await primary.now() }))).toBe('continuous-wal-incomplete');

  await primary.stopLoop();
  rmSync(loopback.files(new RegExp(`${primary.history}.*${lost}-`))[0]);
  const [, last] = pattern`${LAST_TRANSACTION} (\S+Z)\.`.exec(await refusalOf(loopback, other(own)))!;
  expect(await outcomeOf(loopback, other({ ...own, time: last }))).toBe('1 2');
});

onLoopback('a copy only reads its source, has its own passwords, and no active subscription', async (loopback) => {
  const parameters = { max_prepared_transactions: '2', shared_preload_libraries: 'pg_stat_statements' };
  const production = await Server.found(loopback, { engine: Engine.postgresql({ version: '17', parameters }) });
  await production.sql(`CREATE SUBSCRIPTION feed CONNECTION 'host=/nowhere' PUBLICATION news WITH (connect = false);
    ALTER SUBSCRIPTION feed ENABLE; ALTER SYSTEM SET work_mem = '77MB'`);
  await production.archive(1);
  await production.pod.end();
  const stamps = () => loopback.files().map((file) => `${file} ${statSync(file).mtimeMs}`);
  const before = stamps();

  const props = { ...from({ name: 'orders' }), name: 'staging', backups: undefined, password: 'second' };
  const engine = Engine.postgresql({ version: '17', parameters });
  const staging = await Server.create(loopback, { ...props, engine, namespace: 'staging' });
  expect(await staging.outcome()).toBe('1');
  expect(await staging.sql('SELECT subenabled FROM pg_subscription; SHOW work_mem')).toBe('f\n4MB');
  // initdb has set it.
  expect(await staging.sql('SHOW default_text_search_config')).toBe('pg_catalog.english');
  const logIn = (password: string) => staging.sh(`PGPASSWORD=${password} psql -U replicator -Atc 'SELECT 1' postgres`);
  await expect(logIn('first')).rejects.toThrow('password authentication failed');
  expect(await logIn('second')).toBe('1');
  await staging.write(2);
  expect(stamps()).toEqual(before);
});

onLoopback('an empty server does not hide the backups of its database', async (loopback) => {
  const primary = await Server.found(loopback);
  await primary.archive(1);
  await primary.pod.end();
  expect(await refusalOf(loopback, {})).toMatch(pattern`${HISTORY} shop_17_.*Refused \(continuous-backups-exist\)`);
  expect(await outcomeOf(loopback, from({ name: 'other' }))).toBe('continuous-backups-exist');

  const elsewhere = Bucket.s3({ ...STORE, path: "a b/it's #1=$x", secretName: 'store' });
  const moved = await Server.found(loopback, { backups: Backups.toBucket(elsewhere) });
  expect(loopback.files(/a b\/it's #1=\$x\/orders\.pgbackrest\/backup\/.*\/backup\.info$/)).toHaveLength(1);
  await moved.pod.end();
  expect(await outcomeOf(loopback, { mayStartEmpty: true })).toBe('empty');
  const annotated = await Server.create(loopback);
  writeFileSync(annotated.pod.path('/etc/founding/start-empty'), 'true');
  expect(await annotated.outcome()).toBe('empty');
});

onLoopback('an initialData that stays in the program does not go back a second time', async (loopback) => {
  const first = await Server.found(loopback);
  await first.archive(1);
  await pause(1);
  const time = await first.now();
  await first.archive(2);
  await first.pod.end();
  await pause(1);
  const second = await Server.found(loopback, from({ time }));
  await second.archive(3);
  await second.pod.end();

  expect(second.history).not.toBe(first.history);
  expect(await outcomeOf(loopback, from({ time }))).toBe('continuous-backups-exist');
  expect(await outcomeOf(loopback, from())).toBe('1 3');
});

onLoopback('a restore asks which history, if a copy has backed up beside its source', async (loopback) => {
  const production = await Server.found(loopback);
  await production.archive(1);
  const drill = await Server.found(loopback, from());
  await pause(1);
  await production.archive(2);
  await drill.archive(99);
  const [, names] = pattern`${HISTORIES_TO_CHOOSE} ([^\n]*)`.exec(await refusalOf(loopback, from()))!;
  expect(names.split(' ').sort()).toEqual([production.history, drill.history].sort());
  expect(await outcomeOf(loopback, from({ history: production.history }))).toBe('1 2');
});

onLoopback('a restore refuses a wrong key, a bucket of dumps, and another version or C library', async (loopback) => {
  const wrong = Bucket.s3({ ...STORE, secretName: 'wrong-key' });
  expect(await outcomeOf(loopback, { backups: Backups.toBucket(wrong) })).toBe('continuous-bucket-unreadable');
  writeFileSync(`${loopback.bucket}/orders-20260102T030000Z.sql.gz`, '');
  const dumps = InitialData.fromBackups(Bucket.s3({ ...STORE, secretName: 'store' }));
  expect(await refusalOf(loopback, { initialData: dumps })).toMatch(
    /continuous-backup-missing.*InitialData\.fromDump/s,
  );

  await (await Server.found(loopback)).archive(1);
  const engine = Engine.postgresql({ version: '18' });
  expect(await refusalOf(loopback, { ...from(), engine })).toMatch(
    /Refused \(continuous-other-image\).*PostgreSQL 17.*PostgreSQL 18/,
  );
  const mutations = [['getconf GNU_LIBC_VERSION', 'false']] as const;
  expect(await refusalOf(loopback, { ...from(), mutations })).toMatch(
    /Refused \(continuous-other-image\).*glibc 2\.\d+.*musl/,
  );
});

onLoopback('a restore shows its progress, leaves no database if it fails, and goes on from there', async (loopback) => {
  const [, , last] = await (await Server.found(loopback)).archive(1, 2, 3);
  const [file] = loopback.files(new RegExp(`${last}-`));
  const content = readFileSync(file);
  const server = await Server.create(loopback, { ...from(), mutations: [['while sleep 15', 'while sleep 0.1']] });
  writeFileSync(file, content.subarray(0, 100));
  expect(expectFailure(await server.prepare())).toMatch(pattern`[\d.]+% ${RESTORE_PROGRESS}.*continuous-restore-fails`);
  expect(await server.sh('ls "$PGDATA".restoring/data/PG_VERSION; test ! -e "$PGDATA"')).toContain('PG_VERSION');
  writeFileSync(file, content);
  expect(await server.outcome()).toBe('1 2 3');
});

onLoopback('a wrong key is reported, and a new key or passphrase needs no restart', async (loopback) => {
  const backups = Backups.toBucket(BUCKET, { encryptionSecretName: 'passphrase' });
  const primary = await Server.found(loopback, { backups });
  const { history } = primary;
  const refusal = async () => primary.sh('cat /run/replication/backup-refusal 2> /dev/null || true');
  useKey(primary, 'wrong');
  await primary.write(1);
  await until('it is reported', async () => (await refusal()).startsWith('Refused (continuous-backup-fails)'));
  expect(expectFailure(await primary.runJob('backup'))).toMatch(/403.*continuous-backup-fails/s);
  useKey(primary, 'secret');
  await primary.archive(2);
  expectSuccess(await primary.runJob('backup'));
  await until('the report ends', async () => (await refusal()) === '');

  await pause(1);
  writeFileSync(primary.pod.path('/etc/backups-keys/passphrase'), 'another');
  await primary.untilBackedUp(3);
  await primary.archive(3);
  expect(primary.history).not.toBe(history);
  expect(await outcomeOf(loopback, from({ encryptionSecretName: 'other-passphrase' }))).toBe('1 2 3');
});

onLoopback(
  'a standby that is promoted while the store is down takes a backup, which closes its gap',
  async (loopback) => {
    const primary = await Server.found(loopback);
    await primary.archive(1);
    useKey(primary, 'wrong');
    await primary.write(2, 3);
    const standby = await primary.addStandby();
    useKey(standby, 'wrong');
    await primary.pod.end();
    await standby.sh('pg_ctl promote -s');
    await standby.untilAnswer('SELECT failed_count > 0 FROM pg_stat_archiver');
    useKey(standby, 'secret');
    await standby.archive(4);
    expect(await outcomeOf(loopback, from())).toBe('continuous-wal-incomplete');
    await standby.startLoop();
    await standby.untilBackedUp();
    expect(await outcomeOf(loopback, from())).toBe('1 2 3 4');
  },
);

onLoopback(
  'a segment with another checksum in the bucket is passed over only if it is of a former primary',
  async (loopback) => {
    const primary = await Server.found(loopback);
    const standby = await primary.addStandby();
    useKey(standby, 'wrong');
    const [segment] = await primary.archive(1);
    await standby.untilAnswer(`SELECT '${segment}.ready' IN (SELECT name FROM pg_ls_archive_statusdir())`);
    const [file] = loopback.files(new RegExp(`${segment}-`));
    const otherFile = (name: string) => join(dirname(file), `${name}-${'0'.repeat(40)}.zst`);
    renameSync(file, otherFile(segment));
    await primary.pod.end();
    useKey(standby, 'secret');
    await standby.sh('pg_ctl promote -s');
    await standby.archive(2);

    const next = await standby.sql('SELECT txid_current() \\g /dev/null\nSELECT pg_walfile_name(pg_current_wal_lsn())');
    writeFileSync(otherFile(next).replace('/0000000100000000/', '/0000000200000000/'), '');
    await standby.write(3);
    await standby.untilAnswer(`SELECT last_failed_wal = '${next}' FROM pg_stat_archiver`);
  },
);

/** Makes all backups older in pgBackRest's list of them, which has a checksum of its own content as JSON. */
function ageBackups(loopback: Loopback, days: number): void {
  for (const file of loopback.files(/backup\.info(\.copy)?$/)) {
    const text = readFileSync(file, 'utf8').replace(
      /(?<="backup-timestamp-\w+":)\d+/g,
      (time) => `${Number(time) - days * 86400}`,
    );
    const sections = new Map<string, string[]>();
    for (const [, section, entries] of text.matchAll(/^\[(.*)\]\n((?:.+\n)*)/gm)) {
      const lines = entries.split('\n').filter((line) => line && !line.startsWith('backrest-checksum='));
      if (lines.length > 0)
        sections.set(
          section,
          lines.map((line) => line.replace(/^(.*?)=/, '"$1":')),
        );
    }
    const json = `{${[...sections].map(([section, lines]) => `"${section}":{${lines.join()}}`).join()}}`;
    const checksum = createHash('sha1').update(json).digest('hex');
    writeFileSync(file, text.replace(/(?<=backrest-checksum=")\w+/, checksum));
  }
}

onLoopback('a backup expires what the retention does not need, and no more', async (loopback) => {
  const backups = Backups.toBucket(BUCKET, { retention: Duration.days(2) });
  const primary = await Server.found(loopback, { backups, mutations: [['156 * 3600', '0']] });
  const fulls = () => loopback.files(/F\/backup\.manifest$/);
  const [early] = await primary.archive(1);
  expectSuccess(await primary.runJob('backup'));
  const [first, second] = fulls();
  ageBackups(loopback, 1);
  expectSuccess(await primary.runJob('backup'));
  expect(fulls()).toEqual([first, second, expect.any(String)]);

  ageBackups(loopback, 1.5);
  expectSuccess(await primary.runJob('backup'));
  expect(fulls()).toEqual([second, expect.any(String), expect.any(String)]);
  expect(loopback.files(new RegExp(early))).toEqual([]);
});

onLoopback('an endpoint of Azure may have the account in its host name', async (loopback) => {
  const endpoint = 'https://account.store.test:9000';
  const backups = Backups.toBucket(Bucket.azure({ ...STORE, account: 'account', endpoint, secretName: 'azure' }));
  // The S3 server rejects the request, and pgBackRest prints it.
  const output = await refusalOf(loopback, { backups, secrets: { azure: { AZURE_STORAGE_KEY: 'a2V5' } } });
  expect(output).toMatch(/HEAD \/backups\/orders\.pgbackrest\/.*host: account\.store\.test/s);
});

onLoopback('the bucket of an earlier pgBackRest is continued, and restored', async (loopback) => {
  const failover = { patroniImage: 'percona/percona-distribution-postgresql:17.11.1-1' };
  const earlier = await Server.found(loopback, { engine: Engine.postgresql({ version: '17', failover }) });
  await earlier.archive(1);
  await earlier.stopLoop();
  const primary = await Server.found(loopback, { account: 'second', ...from() });
  expect(await primary.sh('/pgbackrest/bin/pgbackrest version')).toMatch(/ 2\.6\d/);
  await primary.archive(2);
  expect(expectSuccess(await primary.runJob('backup'))).toMatch(/incr backup size/);
  await primary.archive(3);
  expect(expectSuccess(await primary.runJob('verify'))).toContain(`1 ${TABLES_WITH} 3 rows.`);
  expect(await outcomeOf(loopback, from({ history: primary.history }))).toBe('1 2 3');
});
