/** Goal: no parameter ends a backup, and each failure is reported while it lasts. */
import { writeFileSync } from 'node:fs';
import { Loopback, until } from './loopback';
import { expectSuccess, Mutation, Server } from './server';
import { readRefusal } from '../../src/refusals/read';
import { harshParameters, LIST_SETTINGS } from '../engines/postgresql/harsh-parameters';
import { endedAfter } from '../engines/shared/drill';

const onLoopback = (title: string, check: (loopback: Loopback) => Promise<void>): void =>
  test.concurrent(title, async () => endedAfter(await Loopback.start(), check));

/** The loop logs the end of each round. */
const ROUNDS: Mutation = ['if ! observe; then', 'echo round; if ! observe; then'];

async function reportAfterCheck(server: Server): Promise<string | undefined> {
  const { length } = server.log;
  await until('a whole round has passed', () => server.log.slice(length).split('round\n').length > 2);
  return readRefusal(await server.sh('cat /run/replication/backup-refusal 2> /dev/null || true'))?.id;
}

onLoopback('a backup and its verification work with a harsh value of each parameter', async (loopback) => {
  const primary = await Server.found(loopback);
  await primary.sql('INSERT INTO items SELECT generate_series(1, 1000000)');
  const parameters = Object.entries(harshParameters(await primary.sql(LIST_SETTINGS)));
  writeFileSync(primary.pod.path('/tmp/harsh'), parameters.map(([name, value]) => `${name} = '${value}'\n`).join(''));
  await primary.sh('cat /tmp/harsh >> "$PGDATA/postgresql.conf"; pg_ctl reload');
  expectSuccess(await primary.runJob('backup'));
  expect(expectSuccess(await primary.runJob('verify'))).toContain('1000000 rows');
});

onLoopback('a failed backup is reported until a backup succeeds, and the bucket is not blamed', async (loopback) => {
  const primary = await Server.found(loopback, { mutations: [ROUNDS] });
  await primary.sh('mkdir -m 0 "$PGDATA/unreadable"');
  const { status, output } = await primary.runJob('backup');
  expect([status, readRefusal(output)?.id]).toEqual([1, 'continuous-backup-aborted']);
  expect(readRefusal(output)!.problem).toContain('unreadable');
  expect(await reportAfterCheck(primary)).toBe('continuous-backup-aborted');

  await primary.stopLoop();
  await primary.sh('rm /run/replication/backup-refusal /tmp/loop.log; rmdir "$PGDATA/unreadable"');
  await primary.startLoop();
  expect(await reportAfterCheck(primary)).toBe('continuous-backup-aborted');
  expectSuccess(await primary.runJob('backup'));
  expect(await reportAfterCheck(primary)).toBeUndefined();
});

for (const fault of ['stopStore', 'freezeStore'] as const) {
  onLoopback(`a first start names the bucket before it waits for it, and then refuses: ${fault}`, async (loopback) => {
    const server = await Server.create(loopback);
    await loopback[fault]();
    const { status, output } = await server.prepare();
    expect([status, readRefusal(output)?.id]).toEqual([1, 'continuous-bucket-unreadable']);
    expect(output.split('\n')[0]).toContain('backups/production');
  });
}
