/** Goal: a follower in another namespace and storage class follows through faults, takes over under writes, and hands back. Each test goes on from the last. */
import { App } from 'cdk8s';
import { expectHandover, now, Side } from './pair';
import { Source, Takeover } from '../../src';
import { diagnosisOfText } from '../diagnose/live';
import { liveObjects } from '../refusals/advice';

let old: Side;
let moved: Side;

function program(primary: Side, follower?: Side): App {
  const app = new App();
  const source = primary.declare(app);
  follower?.declare(app, { follows: Source.database(source) });
  return app;
}

function merge(primary: Side, follower: Side): void {
  const app = program(primary, follower);
  for (const side of [primary, follower]) side.apply(app);
}

beforeAll(async () => {
  [old, moved] = [new Side({ replicas: 3 }), new Side({ storageClassName: 'expanding' })];
  for (const { cluster } of [old, moved]) cluster.enforcesPolicies = true;
  old.apply(program(old));
  await old.createTable();
});
afterAll(() => Promise.all([old.cluster.end(), moved.cluster.end()]));

test('a first follower restarts no server, has a working login, and is no standby of its namesake', async () => {
  const { runs } = old;
  merge(old, moved);
  await moved.cluster.settled('orders');
  await moved.catchesUp(old.writes);
  expect([old.runs, moved.writes]).toEqual([runs, []]);
  const [{ name: writer }] = moved.cluster.podsNamed('writer-');
  await moved.cluster.untilSucceeds('its client reads', () =>
    moved.cluster.exec(writer, 'main', ['psql', '-c', 'TABLE rows']),
  );
  expect(await old.ask("SELECT sync_state FROM pg_stat_replication WHERE application_name = 'follower'")).toBe('async');
  expect(await old.ask('SELECT count(*) FROM pg_replication_slots')).toBe('2');
  const facts = async () => JSON.stringify(diagnosisOfText(await liveObjects(moved.cluster)).sets);
  await moved.cluster.until('diagnose knows the lag', async () => /seconds? behind/.test(await facts()));
});

test('it follows through a failover of its source, and through one of its own', async () => {
  await old.cluster.delete(await old.leader(), 0);
  await old.moreWrites();
  await moved.cluster.delete(await moved.leader());
  await Promise.all([old, moved].map(({ cluster }) => cluster.rolledOut('orders')));
  await moved.catchesUp(old.writes);
  expect(await moved.isPrimary()).toBe(false);
});

test('a follower that was down while its WAL was removed copies again', async () => {
  await moved.cluster.powerOff('orders-0', 'orders-1');
  const segment = await old.ask('SELECT pg_walfile_name(pg_current_wal_lsn())');
  await old.cluster.until('the source has removed that WAL', async () => {
    for (const sql of ["SELECT pg_logical_emit_message(false, 'x', 'x'), pg_switch_wal()", 'CHECKPOINT'])
      await old.ask(sql);
    return (
      (await old.ask(
        `SELECT substr(min(name), 9) > '${segment.slice(8)}' FROM pg_ls_waldir() WHERE length(name) = 24`,
      )) === 't'
    );
  });
  moved.cluster.bringBack('orders-0', 'orders-1');
  await moved.catchesUp(old.writes);
  await moved.cluster.rolledOut('orders');
});

test('it refuses a takeover after a loss while its source writes', async () => {
  const app = new App();
  moved.declare(app, { takeover: Takeover.AFTER_LOSS });
  moved.apply(app);
  await moved.refuses('takeover-source-writes');
  expect([await moved.isPrimary(), moved.writes]).toEqual([false, []]);
});

test('the source goes on writing until the follower has its merge too, and then hands over each write', async () => {
  merge(old, moved);
  const app = program(moved, old);
  const runs = [old.runs, moved.runs];
  old.apply(app);
  await old.refuses('takeover-awaits-follower');
  await old.moreWrites();
  const since = now();
  moved.apply(app);
  await expectHandover(old, moved, since);
  await old.catchesUp(moved.writes);
  expect([old.runs, moved.runs]).toEqual(runs);
  await Promise.all([old, moved].map(({ cluster }) => cluster.settled('orders')));
});

test('the way back does the same', async () => {
  const since = now();
  merge(old, moved);
  await expectHandover(moved, old, since);
  await moved.catchesUp(old.writes);
});

test('after the loss of the source, the follower takes over, and the source follows when it returns', async () => {
  const had = old.writes;
  await moved.catchesUp(had);
  await old.cluster.powerOff('orders-0', 'orders-1', 'orders-2');
  const app = new App();
  old.declare(app, { follows: Source.database(moved.declare(app, { takeover: Takeover.AFTER_LOSS })) });
  const since = now();
  for (const side of [old, moved]) side.apply(app);
  await moved.moreWrites();
  console.log(`Writes went on ${(now() - since).toFixed(0)} s after the merge.`);
  expect(await moved.lacking(had)).toEqual([]);
  old.cluster.bringBack('orders-0', 'orders-1', 'orders-2');
  await old.catchesUp(moved.writes);
  expect([await old.isPrimary(), old.writes.filter(({ time }) => time > since)]).toEqual([false, []]);
});

test('a source that has returned with its old manifests, and taken writes, is replaced by a copy', async () => {
  await old.cluster.rolledOut('orders');
  const pods = moved.servers.map(({ name }) => name);
  await moved.cluster.powerOff(...pods);
  const app = new App();
  moved.declare(app, { follows: Source.database(old.declare(app, { takeover: Takeover.AFTER_LOSS })) });
  old.apply(app);
  await old.moreWrites();
  moved.cluster.bringBack(...pods);
  await moved.moreWrites();
  moved.apply(app);
  await old.moreWrites();
  await moved.catchesUp(old.writes);
  await moved.cluster.rolledOut('orders');
  expect(await moved.isPrimary()).toBe(false);
});

test('without its former source, it is an ordinary database with failover', async () => {
  old.apply(program(old));
  await old.cluster.settled('orders');
  await old.cluster.delete(await old.leader());
  await old.moreWrites();
  expect(await old.lacking(old.writes)).toEqual([]);
});
