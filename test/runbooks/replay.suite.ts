/**
 * Goal: recover.sh gives the right rows, or refuses and changes nothing. The archive and the dump are those that the
 * production example wrote with 1.3.0: one row in the base backup, and four in a segment each, the last after a switchover.
 */
import { execFileSync } from 'node:child_process';
import { cpSync, readdirSync, readFileSync, rmSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { application, createSite, deploy, edited, EARLIER_EXAMPLE, expectNextWrite, withProperty } from './production';
import { snippet } from '../docs/manual';
import { ask } from '../engines/postgresql/sql';
import { untilAnswer } from '../engines/postgresql/waits';
import { Fixture } from '../fixture/fixture';
import { ARCHIVE_ENDS_AT, END_OF_ARCHIVE, pattern, RECOVERY_RUNS, REPLAY_ENDED_AT, REPLAY_PROGRESS } from '../messages';

const STORED = join(__dirname, '../released/1.3.0/backups');
const [SECOND, THIRD, FOURTH, FIFTH] = readFileSync(join(STORED, 'commits.tsv'), 'utf8')
  .split('\n')
  .map((line) => line.split('\t'))
  .map(([, timeAfter, segment]) => ({ timeAfter, file: `${segment}.gz` }));
const [HISTORY] = readdirSync(join(STORED, 'archive/orders'));
const PROGRAM = snippet('how-to/earlier-backups', 'const archive');

let site: Fixture;
beforeEach(() => {
  site = createSite();
});
afterEach(() => site?.end());

const archived = (file: string): string => join(site.cluster.claim('orders-archive'), 'orders', HISTORY, file);
const putBack = () => cpSync(join(STORED, 'archive'), site.cluster.claim('orders-archive'), { recursive: true });

async function start(): Promise<void> {
  await deploy(site, PROGRAM, 'orders-again');
  putBack();
}

function recover(target = ''): Promise<string> {
  const values = { "'2026-01-02 03:04:05+00'": target };
  return site.cluster.type(snippet('how-to/earlier-backups', 'kubectl exec orders-again-0', values));
}

async function expectRows(...rows: number[]): Promise<void> {
  await untilAnswer(site, 'orders-again-0', 'SELECT count(*) > 0 FROM items', 't');
  await deploy(site, PROGRAM + application('recovered'), 'orders-again');
  await expectNextWrite(site, rows);
}

test('an archive with a missing or damaged file is refused, until that is put back', async () => {
  await start();
  const faults = [
    () => rmSync(archived(THIRD.file)),
    () => truncateSync(archived(THIRD.file), 1000),
    () => truncateSync(archived(FIFTH.file), 1000),
    () => rmSync(archived('00000003.history.gz')),
  ];
  for (const fault of faults) {
    fault();
    await expect(recover()).rejects.toThrow('(archive-incomplete)');
    putBack();
  }
  await expect(recover("'2101-01-01 00:00'")).rejects.toThrow('(archive-incomplete)');
  await expect(recover('2001-01-01')).rejects.toThrow('(archive-no-base-backup)');
  await expect(recover('yesterweek')).rejects.toThrow('invalid input syntax');
  expect(site.cluster.pod('orders-again-0')).toMatchObject({ restarts: 0, ready: true });
  expect(await recover('latest')).toMatch(pattern`${END_OF_ARCHIVE}, ${ARCHIVE_ENDS_AT} \d{4}-`);
  await expectRows(1, 2, 3, 4, 5);
  await expect(recover()).rejects.toThrow('(restore-target-has-data)');
});

test('the time in the refusal recovers everything before a gap', async () => {
  await start();
  rmSync(archived(THIRD.file));
  const refusal = await recover().catch(String);
  await expect(recover(FOURTH.timeAfter)).rejects.toThrow('(archive-incomplete)');
  await recover(pattern`${REPLAY_ENDED_AT} (\S+)`.exec(refusal)![1]);
  await expectRows(1, 2);
});

test('a slow replay shows its progress, excludes a second one, and can be repeated after an interruption', async () => {
  await start();
  // The replay waits at this pipe. It has the name of an uncompressed segment, because gzip would not wait.
  const pipe = archived(SECOND.file.replace('.gz', ''));
  rmSync(archived(SECOND.file));
  execFileSync('mkfifo', [pipe]);
  const output = join(site.cluster.claim('orders-archive'), 'output');
  const slow = recover(`> ${output} 2>&1`).catch(() => 'interrupted');
  const hasProgress = () => site.cluster.type(`grep '${REPLAY_PROGRESS}' ${output}`).then(Boolean, () => false);
  await site.cluster.until('it shows its progress', hasProgress);
  await expect(recover()).rejects.toThrow(RECOVERY_RUNS);
  await site.cluster.type('kubectl delete pod orders-again-0');
  expect(await slow).toBe('interrupted');

  rmSync(pipe);
  await start();
  await recover(THIRD.timeAfter);
  await expectRows(1, 2, 3);
  expect(await ask(site.cluster, 'orders-again-0', 'SHOW synchronous_standby_names; SHOW cluster_name; SHOW ssl')).toBe(
    'off',
  );
});

test('among two owners, it recovers the one that the command names', async () => {
  await start();
  const base = archived(readdirSync(archived('')).find((name) => name.startsWith('base-'))!);
  const other = archived('../1/base-29990101T000000Z');
  for (const file of [join(base, 'owner-production'), join(other, 'label'), join(other, 'owner-staging')]) {
    cpSync(join(base, 'label'), file);
  }
  await expect(recover('now')).rejects.toThrow('(backup-owners-differ)');
  await recover('now production');
  await expectRows(1, 2, 3, 4, 5);
});

test('the dump is found by its history, and restored', async () => {
  cpSync(join(STORED, 'dumps'), site.cluster.claim('stored'), { recursive: true });
  const restore = "restore: { claim: PersistentVolumeClaim.fromClaimName(chart, 'stored', 'stored') }";
  await deploy(site, withProperty(edited(EARLIER_EXAMPLE, 'replicas: 3', 'replicas: 1'), restore) + application());
  await expectNextWrite(site, [1]);
});
