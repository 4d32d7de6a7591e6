/** Goal: a database that knows only the bucket of another follows it, takes over, and hands back. Each test goes on from the last. */
import { App } from 'cdk8s';
import { expectHandover, now, Side } from './pair';
import { Backups, Bucket, Source, StatefulDatabaseProps, Takeover } from '../../src';
import { ADDRESS, Store } from '../continuous/store';
import { postgresqlImage } from '../engines/postgresql/images';
import { Cluster } from '../nodes/cluster';

const bucket = (path: string) => Bucket.s3({ name: 'shop-backups', path, secretName: 'store', ...ADDRESS });
const [EAST, WEST] = [bucket('east'), bucket('west')];
/** The manual's recovery point for continuous backups, in seconds. */
const OBJECTIVE = 120;

let home: Cluster;
let east: Side;
let west: Side;

/** Each side is an app of its own, as in another cluster. */
function merge(side: Side, props: Partial<StatefulDatabaseProps> = {}): void {
  const app = new App();
  side.declare(app, props, props.follows === undefined || props.takeover !== undefined);
  void side.writes;
  side.apply(app);
}

const histories = (path: string): Promise<string> =>
  home.type(
    `kubectl exec deployment/store -- sh -c 'ls /tmp/data/shop-backups/${path}/orders.pgbackrest/archive; true' 2> /dev/null`,
  );

beforeAll(async () => {
  home = new Cluster({ imageOf: postgresqlImage });
  const store = new Store(home);
  [east, west] = [EAST, WEST].map((each) => new Side({ backups: Backups.toBucket(each) }));
  for (const { cluster } of [east, west]) store.connect(cluster);
  merge(east);
  await east.createTable();
});
afterAll(() => Promise.all([east.cluster.end(), west.cluster.end(), home.end()]));

test('a follower with other generated passwords replays the bucket, and writes to none', async () => {
  merge(west, { follows: Source.backups(EAST) });
  await west.cluster.settled('orders');
  await west.catchesUp(east.writes);
  expect([(await histories('east')).trim().split('\n').length, await histories('west')]).toEqual([1, '']);
});

test('it refuses a takeover after a loss while its source writes', async () => {
  merge(west, { follows: Source.backups(EAST), takeover: Takeover.AFTER_LOSS });
  await west.refuses('takeover-source-writes');
  expect(await west.isPrimary()).toBe(false);
});

test('a planned takeover waits for the source, and loses no write', async () => {
  const runs = [east.runs, west.runs];
  merge(west, { follows: Source.backups(EAST), takeover: Takeover.PLANNED });
  await west.refuses('takeover-awaits-source');
  const since = now();
  const app = new App();
  east.declare(app, { follows: Source.backups(WEST) }, false);
  // The application stays, so that it writes until the very end.
  const objects = app.charts[0].toJson();
  east.cluster.apply(objects);
  await expectHandover(east, west, since);
  expect([east.runs, west.runs]).toEqual(runs);
  east.apply(app);
});

test('the former source follows the backups of the new primary', async () => {
  await east.catchesUp(west.writes);
  await east.cluster.settled('orders');
  expect(await east.isPrimary()).toBe(false);
});

test('after the loss of its source, a follower takes over within the recovery point', async () => {
  await west.cluster.powerOff('orders-0', 'orders-1');
  const [lostAt, { writes }] = [now(), west];
  // A person takes longer than this to notice the loss, and to merge.
  await east.cluster.until('the bucket is quiet', () => now() > lostAt + 75);
  const since = now();
  merge(east, { follows: Source.backups(WEST), takeover: Takeover.AFTER_LOSS });
  await east.cluster.until('it is promoted', east.isPrimary);
  const promoted = now() - since;
  await east.moreWrites();
  const lost = await east.lacking(writes);
  console.log(
    `Promoted after ${promoted.toFixed(0)} s, and written to after ${(now() - since).toFixed(0)} s. It lacks ${(lostAt - (lost[0]?.time ?? lostAt)).toFixed(0)} s.`,
  );
  expect(lost.filter(({ time }) => time < lostAt - OBJECTIVE)).toEqual([]);
});

test('without follows, it is an ordinary database with backups of its own', async () => {
  merge(east);
  await east.cluster.settled('orders');
  await east.cluster.untilSucceeds('a backup is taken', () => east.cluster.run('orders-backup'), 5);
  await east.moreWrites();
});
