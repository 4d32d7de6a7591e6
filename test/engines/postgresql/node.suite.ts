/** Goal: PostgreSQL bears what only a real node does to it: orphans, a CPU limit, and addresses that DNS keeps. */
import { Size } from 'cdk8s';
import { Database } from './cluster';
import * as kplus from '../../../src/constructs/kplus';
import { Machine } from '../../nodes/machine';
import { pause } from '../../nodes/processes';

const RESOURCES = {
  cpu: { request: kplus.Cpu.millis(50), limit: kplus.Cpu.millis(250) },
  memory: { request: Size.mebibytes(256), limit: Size.gibibytes(1) },
};
const BUSY =
  "echo 'SELECT count(*) FROM generate_series(1, 30000) AS n WHERE md5(n::text) > $$8$$' | pgbench -n -c 40 -T 75 -f -";
/** A crash of any backend resets the statistics, also where the container does not restart. */
const LAST_RESET = 'SELECT stats_reset FROM pg_stat_bgwriter';

let orders: Database;
beforeAll(async () => {
  orders = new Database('17');
  await orders.deploy({}, { resources: RESOURCES, replicas: 2 });
});
afterAll(() => orders?.cluster.end());

test('the settings follow the memory limit', async () => {
  expect(await orders.ask(0, "SELECT current_setting('shared_buffers'), current_setting('effective_cache_size')")).toBe(
    '256MB|768MB',
  );
});

test('an orphan that fails ends no session, and is reaped', async () => {
  const before = await orders.ask(0, LAST_RESET);
  await orders.cluster.exec('orders-0', 'postgresql', ['sh', '-c', '(sleep 1; exit 2) > /dev/null 2>&1 &']);
  await pause(4);
  expect(await orders.ask(0, LAST_RESET)).toBe(before);
  const { stdout } = await orders.cluster.exec('orders-0', 'postgresql', ['sh', '-c', 'cat /proc/[0-9]*/stat']);
  expect(stdout).toMatch(/^1 \(sh\) /m);
  expect(stdout).not.toMatch(/\) Z 1 /);
});

test('a standby follows a new primary while DNS still has the old address', async () => {
  const { cluster } = orders;
  const old = cluster.pod('orders-0').address;
  // Whether the cache of DNS has the old address is chance. The hosts file of the standby has it for certain.
  const { spec, metadata } = cluster.pod('orders-1');
  Machine.start().onNode(
    spec.nodeName,
    `echo ${old} orders-0.orders-headless >> /var/lib/kubelet/pods/${metadata.uid}/etc-hosts`,
  );
  expect(
    (await cluster.exec('orders-1', 'postgresql', ['getent', 'hosts', 'orders-0.orders-headless'])).stdout,
  ).toContain(old);
  await cluster.delete('orders-0');
  await cluster.settled('orders');
  await orders.streams(1);
  expect(cluster.pod('orders-0').address).not.toBe(old);
  expect(cluster.pod('orders-1').restarts).toBe(0);
});

test('40 busy clients at the CPU limit crash and restart nothing', async () => {
  const before = await orders.ask(0, LAST_RESET);
  const { status, stdout, stderr } = await orders.cluster.exec('client', 'client', ['sh', '-c', BUSY], 240);
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
  expect(stdout).toContain('number of failed transactions: 0');
  expect(await orders.ask(0, LAST_RESET)).toBe(before);
  expect(orders.cluster.pod('orders-0').restarts).toBe(0);
  expect(
    orders.cluster.kubectl(['get', 'events', '--field-selector', 'reason=Unhealthy,involvedObject.name=orders-0']),
  ).not.toMatch(/(Liveness|Readiness).*timed out/);
});
