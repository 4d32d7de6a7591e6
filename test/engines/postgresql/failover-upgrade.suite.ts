/** Goal: with failover, one merge upgrades the database, and no fault strands it. Each test goes on from the last. */
import { Database, FAILOVER, startCluster } from './failover';
import { detailsOf } from '../../cluster-bench/trial';
import { Cluster } from '../../nodes/cluster';
import { planOf } from '../../plan/manifests';
import { commandsOfRefusal } from '../../refusals/advice';

const OLD = { ...FAILOVER, version: '17.10-trixie' };
/** Release 17 has neither this setting nor this library. */
const parameters = { io_workers: '2', shared_preload_libraries: 'pg_stat_statements, pg_overexplain' };
const NEW = { ...FAILOVER, version: '18', parameters };
const UPGRADE = { ...NEW, upgradeFrom: { version: '17' } };
const RELEASE = "SELECT current_setting('server_version_num')::int / 10000";

let cluster: Cluster;
let orders: Database;
beforeAll(async () => {
  cluster = startCluster();
  cluster.load('postgres:17.10-trixie', 'postgres:18-trixie');
  orders = new Database(cluster, 'orders');
  await orders.deploy(OLD);
  await orders.startWriters();
});
afterAll(() => cluster?.end());

async function haveRelease(release: number): Promise<void> {
  await orders.answer(orders.members, RELEASE, String(release));
  await orders.settled();
}

test('after a failed check, the old release goes on', () =>
  orders.trial('an upgrade fails its check', async (primary) => {
    const { consequences } = planOf(orders.manifests(OLD), orders.manifests(UPGRADE)).sets[0];
    expect(consequences.filter(({ fails }) => fails)).toEqual([]);
    await orders.ask(primary, 'CREATE TABLE odd (name regproc); CREATE TABLE kept AS SELECT 42', 'shop');
    await cluster.type('kubectl apply -f -', orders.manifests(UPGRADE));
    const [readLog] = await commandsOfRefusal(cluster, 'failover-upgrade-failed');
    expect(await cluster.type(readLog)).toContain('public.odd.name');
    await haveRelease(17);
  }));

test('if the node that upgrades is lost, the old release goes on', () =>
  orders.trial('the node of the primary is lost during an upgrade', async (primary) => {
    await orders.ask(primary, 'DROP TABLE odd', 'shop');
    const [, tryAgain] = await commandsOfRefusal(cluster, 'failover-upgrade-failed');
    await cluster.type(tryAgain);
    const find = () =>
      orders.members.find((name) => cluster.pods.get(name)?.log('postgresql').includes('Upgrading from'));
    await cluster.until('a member upgrades', () => find() !== undefined);
    const upgrader = find()!;
    orders.powerOff(upgrader);
    const successor = await orders.replaced(upgrader);
    await orders.isWritten();
    // A pod that starts begins the next try, which has to wait for the next test.
    await orders.ask(successor, 'CREATE TABLE odd (name regproc)', 'shop');
    await orders.powerOn(upgrader);
    await orders.answer(orders.members, 'SHOW upgrade.failed', successor);
    await haveRelease(17);
  }));

test('the next try upgrades, and the new release fails over', async () => {
  orders.hasUpgraded = true;
  await orders.trial('an upgrade from 17 to 18', async (primary) => {
    await orders.ask(primary, 'DROP TABLE odd', 'shop');
    await cluster.type(`kubectl delete pod ${await orders.ask(primary, 'SHOW upgrade.failed')}`);
    await haveRelease(18);
  });
  const settings = "SELECT current_setting('io_workers'), current_setting('shared_preload_libraries')";
  await orders.answer(orders.members, settings, Object.values(parameters).join('|'));
  await orders.trial('the primary is deleted after an upgrade', async (primary) => {
    await orders.answer(
      [primary],
      "SELECT last_analyze IS NOT NULL FROM pg_stat_user_tables WHERE relname = 'kept'",
      't',
    );
    await cluster.type(`kubectl delete pod ${primary}`);
    await orders.replaced(primary);
  });
});

test('the command of `plan` goes back', async () => {
  const details = detailsOf(planOf(orders.manifests(UPGRADE), orders.manifests(OLD)));
  await cluster.type(details.find(({ label }) => label === 'first')!.commands!.join('\n'));
  await haveRelease(17);
  await orders.answer(orders.members, 'SELECT * FROM kept', '42');
  await orders.isWritten();
});

test('a standby that has missed the upgrade copies the primary, and keeps its old data', async () => {
  const [tryAgain] = await commandsOfRefusal(cluster, 'failover-upgrade-taken-back');
  await orders.deploy(UPGRADE, { replicas: 2 });
  await cluster.type(tryAgain);
  await haveRelease(18);
  await orders.deploy(NEW);
  await orders.answer(orders.members, 'SELECT * FROM kept', '42');
  expect((await orders.exec('orders-2', ['cat', '/var/lib/postgresql/kept/17/PG_VERSION'])).stdout).toBe('17\n');
});
