/** Goal: a database gets failover, and recovers from losses that need a new database for their test. */
import { onFourNodes, startNodes, stopNodes, successorOf, survivesWithPatroni } from './failover';
import { ask, execute } from './sql';
import { POSTGRESQL } from './target';
import { FIXED_PRIMARY, ONE_SERVER } from './variants';
import { archiveWal, untilAnswer, untilLogged } from './waits';
import { followPlan } from '../../edits/steps';
import { combine } from '../../fixture/example';
import { Fixture } from '../../fixture/fixture';
import { survives } from '../../fixture/judge';
import { PODS } from '../../fixture/target';
import { Cluster } from '../../nodes/cluster';
import { pause } from '../../nodes/processes';
import { backedUp, backupClaim } from '../shared/synthesized';
import { BASE_BACKUP_COPIED } from '../../messages';

let database: Fixture;
let cluster: Cluster;
beforeEach(() => {
  database = onFourNodes();
  cluster = database.cluster;
});
afterEach(() => database?.end());

test('the steps of `plan` give a running database failover, under writes', async () => {
  await database.start(FIXED_PRIMARY);
  const addFailover = () => followPlan(database, database.synthesize());
  await survives(database, 'failover is added, with the steps of `plan`', addFailover, { table: 'failover' });
  // The standbys have kept their data.
  for (const pod of PODS) expect(cluster.pod(pod).log('postgresql')).not.toContain('replica has been created');
});

test('a rolling update to failover stops at the first standby, and the command in its log ends it', async () => {
  await database.start(FIXED_PRIMARY);
  const addFailover = async () => {
    await cluster.type('kubectl delete statefulset shop --cascade=orphan');
    database.apply();
    const advice = await untilLogged(database, 'shop-2', 'prepare', /kubectl .*/);
    await pause(20);
    // The Service already selects Patroni's label, so clients cannot write. But the old primary is the only one.
    expect(await ask(cluster, 'shop-0', 'SELECT pg_is_in_recovery()')).toBe('f');
    expect(cluster.pod('shop-2').hasStarted('postgresql')).toBe(false);
    await cluster.type(advice);
  };
  await survives(database, 'failover is added by a rolling update', addFailover, { table: 'failover' });
});

test('a promoted standby archives the segment that the lost primary could not', async () => {
  const options = { archive: backupClaim() };
  await database.start({ options, props: { ...backedUp(), replicas: 2 } });
  const [first] = await database.roles();
  await ask(cluster, first, 'CREATE TABLE t (id int); INSERT INTO t VALUES (1)', 'shop');
  expect((await cluster.run('shop-backup')).stdout).toContain(BASE_BACKUP_COPIED);
  await database.run(
    first,
    'for each in /proc/[0-9]*; do if grep -qa "postgres: .*archive[r]" $each/cmdline; then kill -STOP ${each#/proc/}; fi; done',
  );
  for (const sql of ['INSERT INTO t VALUES (2)', 'SELECT pg_switch_wal()', 'INSERT INTO t VALUES (3)']) {
    await ask(cluster, first, sql, 'shop');
  }
  stopNodes(database, first);
  const second = await successorOf(database, first);
  await cluster.untilSucceeds('it writes', () => execute(cluster, second, 'INSERT INTO t VALUES (4)', 'shop'));
  await archiveWal(database, second);

  const replayed = new Fixture(POSTGRESQL, { cluster, options, props: { name: 'replayed' } });
  await replayed.start(combine(FIXED_PRIMARY, ONE_SERVER));
  await cluster.type('kubectl exec replayed-0 -- sh /etc/postgresql-configuration/recover.sh shop');
  await untilAnswer(replayed, 'replayed-0', 'TABLE t ORDER BY id', '1\n2\n3\n4');
  await startNodes(database, first);
});

test('without its volume and the store, the first server copies the others instead of beginning anew', async () => {
  await database.start();
  await survivesWithPatroni(database, 'the volume of ordinal 0 and all ConfigMaps of Patroni are lost', async () => {
    stopNodes(database, ...PODS);
    await cluster.type('kubectl delete configmap -l cdk8s-stateful/cluster=shop');
    await cluster.type('kubectl delete --wait=false pvc/data-shop-0 pod/shop-0');
    await startNodes(database, 'shop-0');
    await untilLogged(database, 'shop-0', 'prepare', /Refused \(members-silent\)/);
    await pause(10);
    await startNodes(database, 'shop-1', 'shop-2');
  });
});

test('a database whose claims were all deleted begins anew with the command in its log', async () => {
  database.keep({ props: { replicas: 2, mayStartEmpty: true } });
  await database.start();
  await cluster.type('kubectl delete statefulset shop --cascade=foreground && kubectl delete pvc --all');
  database.apply();
  await cluster.type(await untilLogged(database, 'shop-0', 'prepare', /kubectl .* delete .*/));
  await database.settled();
  expect(await database.roles()).toEqual(['shop-0', 'shop-1']);
});
