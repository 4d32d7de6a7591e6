/** Goal: under `kubectl apply`, which prunes no Job, each migration runs only in its turn. The tests are one history. */
import { Testing } from 'cdk8s';
import { addDeployment, addServers, chartFor, rolledOut } from './charts';
import { IDLE } from '../fixture/client';
import { serverImage } from './images';
import { Engine } from '../../src';
import { ask } from '../engines/postgresql/sql';
import { Cluster } from '../nodes/cluster';
import { Pod } from '../nodes/pod';
import { followDiagnosis } from '../refusals/advice';
import { AWAITS_DECLARATIONS, AWAITS_ROLLOUT } from '../messages';

let cluster: Cluster;
beforeAll(() => void (cluster = new Cluster({ imageOf: serverImage })));
afterAll(() => cluster.end());

interface Commit {
  readonly before?: string;
  readonly after?: string;
  readonly extensions?: string[];
  /** A Secret that the application needs. */
  readonly secret?: string;
}

/** Returns the names of its Jobs. */
function apply({ before, after, extensions, secret }: Commit): string[] {
  const chart = chartFor(cluster);
  const engine = Engine.postgresql({ version: '17' });
  const shop = addServers(chart, 'db', engine).addDatabase('shop', { extensions });
  const env = [{ name: 'OWN_URL', value: '$(DATABASE_URL)' }];
  const envFrom = secret && [{ secretRef: { name: secret } }];
  const containers = [{ name: 'api', image: engine.image, command: IDLE, env, envFrom }];
  const api = addDeployment(chart, 'api', { containers, terminationGracePeriodSeconds: 5 });
  shop.connect(api, { url: 'DATABASE_URL' });
  const command = ['psql', '$(OWN_URL)', '-c'];
  if (before) shop.migrate(api, { command, args: [before] });
  if (after) shop.migrate(api, { command, args: [after], afterRollout: true });
  const objects = Testing.synth(chart);
  cluster.applyAsUser(objects);
  return objects.map(({ metadata }) => metadata.name).filter((name) => name.startsWith('db-shop-migrate-'));
}

const sql = (statement: string) => ask(cluster, 'db-0', statement, 'shop');
const hasTable = async (name: string) => (await sql(`SELECT to_regclass('${name}')`)) === name;
/** A statement that runs until the table `signals` has this row. */
const awaiting = (signal: number) =>
  `DO 'BEGIN WHILE ${signal} NOT IN (TABLE signals) LOOP PERFORM pg_sleep(0.5); END LOOP; END'`;

const waitsFor = (text: string) => (pod: Pod) =>
  pod.statuses.some(({ state }) => state.waiting?.message?.includes(text));
const lacksItsKey = waitsFor("couldn't find key .job-");

async function podOf(job: string, isWanted: (pod: Pod) => boolean): Promise<Pod> {
  await cluster.until(`a pod of ${job} has ${isWanted}`, () => cluster.podsNamed(job).some(isWanted));
  return cluster.podsNamed(job).find(isWanted)!;
}

test('a migration waits for the extension of its commit, and succeeds at its first attempt', async () => {
  apply({});
  await rolledOut(cluster, 'api');
  // The server's loop for accounts stands still, as if the kubelet had not updated its files yet.
  cluster.pod('db-0').setFrozen(true, 'sleep');
  const [job] = apply({ extensions: ['pg_buffercache'], before: 'CREATE EXTENSION IF NOT EXISTS pg_buffercache' });
  await podOf(job, (pod) => pod.log('wait').includes(AWAITS_DECLARATIONS));
  cluster.pod('db-0').setFrozen(false);
  await rolledOut(cluster, 'api');
  expect(cluster.podsNamed(job)).toHaveLength(1);
});

test('a reverted migration does not run when its obstacle is gone, but when its commit returns', async () => {
  const commit = { before: 'ALTER TABLE orders RENAME TO purchases' };
  const [job] = apply(commit);
  await podOf(job, ({ status }) => status.phase === 'Failed');
  apply({});
  await sql('SET ROLE shop; CREATE TABLE orders (); CREATE TABLE signals (id int)');
  // The next attempt stops at its gate, or at the kubelet if it had passed that before the revert.
  await podOf(job, (pod) => pod.log('wait').includes('migration-not-current') || lacksItsKey(pod));
  expect(await hasTable('orders')).toBe(true);
  apply(commit);
  await rolledOut(cluster, 'api');
  expect(await hasTable('purchases')).toBe(true);
});

test('a migration waits for one that still runs; a replaced one prints the command that deletes it', async () => {
  const [slow] = apply({ before: awaiting(1) });
  const running = await podOf(slow, (pod) => pod.hasStarted('migrate'));
  const [replaced] = apply({ before: 'CREATE TABLE replaced ()' });
  const [next] = apply({ before: 'CREATE TABLE next ()' });
  await podOf(next, (pod) => pod.log('wait').includes(running.name));
  expect(await hasTable('next')).toBe(false);
  await sql('INSERT INTO signals VALUES (1)');
  await rolledOut(cluster, 'api');
  expect([await hasTable('next'), await hasTable('replaced')]).toEqual([true, false]);
  const waiting = await podOf(replaced, (pod) => pod.log('wait').includes('migration-not-current'));
  expect(await cluster.type(/kubectl .*/.exec(waiting.log('wait'))![0])).toContain('deleted');
});

test('a migration that has the lock and cannot start neither blocks its successor nor starts later', async () => {
  const [stuck] = apply({ before: 'CREATE TABLE stuck ()', secret: 'absent' });
  await podOf(stuck, waitsFor('"absent" not found'));
  apply({ before: 'CREATE TABLE successor ()' });
  await rolledOut(cluster, 'api');
  cluster.setSecret('absent', {});
  await podOf(stuck, lacksItsKey);
  expect([await hasTable('successor'), await hasTable('stuck')]).toEqual([true, false]);
  await followDiagnosis(cluster, new RegExp(`delete job ${stuck}`));
});

test('a migration that has lost the lock does not start beside its successor when its commit returns', async () => {
  const commit = { before: 'CREATE TABLE returned ()', secret: 'late' };
  const [job] = apply(commit);
  const overtaken = await podOf(job, waitsFor('"late" not found'));
  const [successor] = apply({ before: awaiting(3) });
  const running = await podOf(successor, (pod) => pod.hasStarted('migrate'));
  apply(commit);
  cluster.setSecret('late', {});
  await podOf(job, (pod) => pod.hasStarted('migrate') || waitsFor("couldn't find key .lock-")(pod));
  expect(overtaken.hasStarted('migrate')).toBe(false);
  await followDiagnosis(cluster, new RegExp(`delete pod ${overtaken.name}`));
  await podOf(job, (pod) => pod.log('wait').includes(running.name));
  await sql('INSERT INTO signals VALUES (3)');
  await rolledOut(cluster, 'api');
  expect(await hasTable('returned')).toBe(true);
});

test('a migration with `after` begins when the old pods have ended', async () => {
  const [old] = cluster.podsNamed('api-');
  const [, job] = apply({ before: awaiting(2), after: 'DROP TABLE purchases' });
  const following = await podOf(job, (pod) => pod.log('wait').includes(`${AWAITS_ROLLOUT} deployments/api`));
  await sql('INSERT INTO signals VALUES (2)');
  await cluster.until('it begins', () => following.hasStarted('migrate'));
  expect(old.hasEnded).toBe(true);
  await cluster.until('it has ended', () => following.hasEnded);
  expect(await hasTable('purchases')).toBe(false);
});
