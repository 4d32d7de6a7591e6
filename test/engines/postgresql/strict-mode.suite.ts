/**
 * Goal: from three servers on, no commit is acknowledged while only one server has it, unless a person says so. The
 * tests go on with one database.
 */
import { onFourNodes, successorOf, survivesWithPatroni } from './failover';
import { patroniRoles } from './replication';
import { ask, execute, PSQL } from './sql';
import { ONE_SERVER } from './variants';
import { untilAnswer, untilNoStandby } from './waits';
import { CORE } from '../../../src/cli/core';
import { runCli } from '../../cli/fake';
import { snippet } from '../../docs/manual';
import { Fixture } from '../../fixture/fixture';
import { PODS } from '../../fixture/target';
import { Cluster } from '../../nodes/cluster';
import { pause, Result } from '../../nodes/processes';

const WAITING = "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'SyncRep'";
const LOGIN = 'PGUSER=replicator PGPASSWORD="$(cat /accounts/admin/replication-password)"';

let database: Fixture;
let cluster: Cluster;
let rows = 0;
beforeAll(() => {
  database = onFourNodes({ losesUnsynced: true });
  cluster = database.cluster;
});
afterEach(() => cluster.bringBack(...PODS));
afterAll(() => database?.end());

const insert = (pod: string): Promise<Result> =>
  cluster.exec(pod, 'postgresql', [...PSQL, '-U', 'postgres', '-c', `INSERT INTO rows VALUES (${++rows})`], 600);

/** Begins a commit, and returns when the server says that it waits for a standby. */
async function waitingCommit(primary: string): Promise<{ readonly answer: Promise<Result> }> {
  const answer = insert(primary);
  const waits = untilAnswer(database, primary, WAITING, '1');
  expect(await Promise.race([answer, waits])).toBeUndefined();
  return { answer };
}

const ACKNOWLEDGED = { status: 0, stderr: '' };

/** Waits until this server is a primary, and returns the standbys that it names in its first answer as that. */
async function firstStandbyNames(pod: string): Promise<string> {
  const sql = "SELECT 'names:' || current_setting('synchronous_standby_names') WHERE NOT pg_is_in_recovery()";
  const poll = `until psql -XAt -U postgres -c "${sql}" 2> /dev/null | grep .; do sleep 0.05; done`;
  const attempt = () => cluster.exec(pod, 'postgresql', ['sh', '-c', poll], 120);
  const output = await cluster.untilSucceeds(`${pod} is a primary`, attempt);
  return output.trim().slice('names:'.length);
}

async function isStrict(): Promise<boolean> {
  const config = await cluster.type('kubectl get configmap shop-config -o jsonpath={.metadata.annotations.config}');
  return JSON.parse(config).synchronous_mode_strict;
}

const untilStrict = (expected: boolean): Promise<void> =>
  cluster.until(`strict mode is ${expected}`, () => pause(0.5).then(async () => (await isStrict()) === expected));

async function diagnosis(): Promise<{ state: string; commands: string[] }> {
  const get = snippet('how-to/on-call', 'kubectl get po,', { ' | npx --no cdk8s-stateful diagnose': '' });
  const live = Buffer.from(await cluster.type(get));
  const { out } = runCli(['diagnose', '--output', 'json'], CORE, { stdin: () => live, now: () => Date.now() / 1000 });
  const { state, steps = [] } = JSON.parse(out).sets.find(({ name }: any) => name === 'shop');
  return { state, commands: steps.flatMap(({ command = [] }: any) => command) };
}

async function loseStandbys(): Promise<string[]> {
  const [primary, ...standbys] = await patroniRoles(database);
  await cluster.powerOff(...standbys);
  await untilNoStandby(database, primary);
  return [primary, ...standbys];
}

test('a new database waits for a standby from its first moment', async () => {
  const [, names] = await Promise.all([database.start(), firstStandbyNames('shop-0')]);
  expect(names).toMatch(/^no_standby_is_synchronous$|shop-[12]/);
  await ask(cluster, 'shop-0', 'CREATE TABLE rows (id int)');
});

test('without standbys, commits wait until one returns, and no other reader of the WAL confirms them', async () => {
  const [primary, standby] = await loseStandbys();
  const { restarts } = cluster.pod(primary);
  const { answer } = await waitingCommit(primary);
  // It lasts longer than the watch for a server that hangs waits.
  const receiver = database.run(
    primary,
    `${LOGIN} timeout 35 pg_receivewal -w -D "$(mktemp -d -p /dev/shm)" --synchronous`,
  );
  const hasFlushed = `SELECT sync_state FROM pg_stat_replication WHERE application_name = 'pg_receivewal'
    AND flush_lsn >= pg_current_wal_flush_lsn()`;
  await untilAnswer(database, primary, hasFlushed, 'async');
  const copy = await database.run(
    primary,
    `${LOGIN} pg_basebackup -w -D "$PGDATA.test" -c fast && rm -r "$PGDATA.test"`,
  );
  expect(copy).toMatchObject({ status: 0 });
  await receiver;
  expect(await ask(cluster, primary, WAITING)).toBe('1');
  expect([cluster.pod(primary).restarts, cluster.areReady(primary)]).toEqual([restarts, true]);
  cluster.bringBack(standby);
  expect(await answer).toMatchObject(ACKNOWLEDGED);
  await untilAnswer(database, standby, 'SELECT pg_is_in_recovery()', 't');
});

test('the way out of the on-call page lasts until a person or a standby ends it', async () => {
  const [primary, standby] = await loseStandbys();
  const names = { 'service/orders-read-write': 'service/shop-read-write' };
  const first = await waitingCommit(primary);
  expect(await cluster.type(snippet('how-to/on-call', 'count-waiting', names))).toMatch(/^ +1$/m);
  await cluster.type(snippet('how-to/on-call', 'commit-alone', names));
  expect(await first.answer).toMatchObject(ACKNOWLEDGED);
  expect((await diagnosis()).state).not.toBe('SETTLED');

  await cluster.delete(primary);
  expect(await firstStandbyNames(primary)).toBe('');
  await cluster.until('the primary is ready', () => cluster.areReady(primary));
  expect(await insert(primary)).toMatchObject(ACKNOWLEDGED);

  await cluster.untilSucceeds('the Service leads to it', () => database.run(primary, 'pg_isready -h shop-read-write'));
  await cluster.type(snippet('how-to/on-call', 'wait-for-standby', names));
  await untilNoStandby(database, primary);
  const second = await waitingCommit(primary);
  const { state, commands } = await diagnosis();
  expect(state).not.toBe('SETTLED');
  await cluster.type(commands.find((command) => command.includes('edit-config'))!);
  expect(await second.answer).toMatchObject(ACKNOWLEDGED);

  cluster.bringBack(standby);
  await untilStrict(true);
});

test('strict mode comes on again if it is switched off beside a standby', async () => {
  await patroniRoles(database);
  const command = snippet('how-to/on-call', 'commit-alone', { 'service/orders-read-write': 'service/shop-read-write' });
  expect(await cluster.type(command)).toContain('Configuration changed');
  await untilStrict(true);
});

test('a promoted standby commits nothing alone, and a cancelled wait only warns', async () => {
  const [primary, standby, other] = await patroniRoles(database);
  await cluster.powerOff(other, primary);
  expect(await firstStandbyNames(standby)).toBe('no_standby_is_synchronous');
  await successorOf(database, primary);
  const cancelled = await waitingCommit(standby);
  await ask(cluster, standby, WAITING.replace('count(*)', 'pg_cancel_backend(pid)'));
  expect(await cancelled.answer).toMatchObject({ status: 0, stderr: expect.stringContaining('WARNING') });
  const { answer } = await waitingCommit(standby);
  cluster.bringBack(other);
  expect(await answer).toMatchObject(ACKNOWLEDGED);
});

test('after a power cut of all servers, the first one commits nothing alone', async () => {
  const [primary, ...standbys] = await patroniRoles(database);
  await cluster.powerOff(...PODS);
  cluster.bringBack(primary);
  expect(await firstStandbyNames(primary)).toBe('no_standby_is_synchronous');
  const { answer } = await waitingCommit(primary);
  cluster.bringBack(...standbys);
  expect(await answer).toMatchObject(ACKNOWLEDGED);
  expect((await execute(cluster, primary, 'SELECT count(*) FROM rows')).stdout.trim()).toBe(String(rows));
});

test('a scale-down by hand ends the wait, and a scale-up brings it back', async () => {
  const [primary] = await patroniRoles(database);
  if (primary !== 'shop-0') await database.ask(0, 'patronictl failover --force --candidate shop-0');
  await cluster.until('shop-0 is the primary', async () => (await patroniRoles(database))[0] === 'shop-0');
  await loseStandbys();
  const { answer } = await waitingCommit('shop-0');
  await cluster.type('kubectl scale statefulset/shop --replicas=1');
  expect(await answer).toMatchObject(ACKNOWLEDGED);
  cluster.bringBack(...PODS);
  await cluster.type('kubectl scale statefulset/shop --replicas=3');
  await untilStrict(true);
});

test('one server commits alone, also while it gets two standbys', async () => {
  await survivesWithPatroni(database, 'three servers become one', () => database.deploy(ONE_SERVER));
  expect(await isStrict()).toBe(false);
  cluster.kubectl(['cordon', '--selector=kubernetes.io/hostname']);
  try {
    database.apply();
    await database.ask(0, 'grep -x 3 /etc/postgresql-configuration/replicas');
    // Two rounds of the script that keeps the mode.
    await pause(12);
    expect(await isStrict()).toBe(false);
    expect(await insert('shop-0')).toMatchObject(ACKNOWLEDGED);
  } finally {
    cluster.kubectl(['uncordon', '--selector=kubernetes.io/hostname']);
  }
  await database.settled();
  await untilStrict(true);
});
