/** Goal: each runbook that brings data back leads from the production example to the application's next write. */
import { application, edited, EXAMPLE, Production, WITH_ARCHIVE, withProperty } from './production';
import { snippet } from '../docs/manual';
import { changed } from '../docs/page';
import { startBucket } from '../drill/site';
import { endedAfter } from '../engines/shared/drill';
import { Cluster } from '../nodes/cluster';

let site: Production;
beforeEach(() => {
  site = new Production();
});
afterEach(() => site?.end());

/** Gives a second database the resources, the backup, the certificate and the alerts of the example. */
function equipped(program: string, variable: string): string {
  const [properties] = /^ {2}resources:[^]*backup:.*\n/m.exec(EXAMPLE)!;
  const calls = EXAMPLE.slice(EXAMPLE.indexOf('orders.add')).replaceAll('orders.', `${variable}.`);
  return edited(program, / {2}credentials:.*\n/, properties.replace('orders-', `${variable}-`)) + calls;
}

test('Point-in-time recovery', async () => {
  const { cluster } = site;
  await site.deploy(WITH_ARCHIVE + application());
  await site.expectNextWrite();
  await site.backUp();
  await site.expectNextWrite();
  const time = await site.asApplication('SELECT now()');
  await site.asApplication('DROP TABLE items');

  await cluster.type(snippet('how-to/recover-a-database', 'switch-wal'));
  const second = snippet('how-to/recover-a-database', 'const archive');
  await site.deploy(WITH_ARCHIVE + second + application(), 'orders-again');
  await cluster.type(
    snippet('how-to/recover-a-database', 'kubectl exec orders-again-0', { '2026-01-02 03:04:05+00': time }),
  );
  await site.untilAnswer('orders-again-0', 'SELECT count(*) FROM items', '2');
  const withFailover = changed(second, snippet('how-to/recover-a-database', 'add-failover'));
  await site.followPlan(WITH_ARCHIVE + withFailover + application());
  await site.roles('orders-again');
  await site.deploy(WITH_ARCHIVE + equipped(withFailover, 'recovered') + application('recovered'), 'orders-again');
  await site.backUp('orders-again');
  await site.expectNextWrite();
});

test('Restore a backup', async () => {
  await site.deploy(EXAMPLE + application());
  await site.expectNextWrite();
  const file = await site.backUp();
  await site.asApplication('DROP TABLE items');

  const second = snippet('how-to/recover-a-database', 'const restored', { 'orders-20260102T030000Z.sql.gz': file });
  site.apply(EXAMPLE + second + application());
  await site.awaitJob('restore');
  const { primary } = await site.roles('orders-restored');
  const vacuum = snippet('reference/engines/postgresql', 'vacuumdb');
  expect(await site.cluster.type(`kubectl exec ${primary} -c postgresql -- ${vacuum}`)).toContain('database "shop"');
  const connected = equipped(second, 'restored') + application('restored');
  await site.deploy(EXAMPLE + connected, 'orders-restored');
  await site.expectNextWrite();
  const claim = EXAMPLE.slice(0, EXAMPLE.indexOf('const orders'));
  await site.deploy(claim + edited(connected, / {2}restore:.*\n/, ''), 'orders-restored');
  await site.cluster.type('kubectl delete pvc --selector=app.kubernetes.io/instance=orders');
  await site.expectNextWrite();
});

test('All volumes are lost: restore a backup, or start empty', async () => {
  const { cluster } = site;
  const program = EXAMPLE + application();
  const loseAllVolumes = async () => {
    await site.awaitJob('record');
    await cluster.type('kubectl delete pvc,pod --selector=app.kubernetes.io/instance=orders');
    await site.untilLogged('orders-0', 'prepare', 'Refused (no-primary-to-copy)');
    await cluster.type(snippet('reference/engines/postgresql', 'no-primary-to-copy'));
    await site.untilLogged('orders-0', 'prepare', 'Refused (data-lost)');
  };
  await site.deploy(program);
  await site.expectNextWrite();
  await site.backUp();

  await loseAllVolumes();
  site.apply(withProperty(program, 'restore: { claim: backups }'));
  await cluster.type(snippet('how-to/recover-a-database', 'restart-servers'));
  await site.awaitJob('restore');
  await site.deploy(program);
  await site.expectNextWrite();

  await loseAllVolumes();
  await cluster.type(snippet('how-to/recover-a-database', 'start-empty'));
  await cluster.type('kubectl delete configmap/orders-shop-migrations $(kubectl get job -o name | grep migrate)');
  await site.deploy(program);
  site.rows = [];
  await site.expectNextWrite();
});

test('After the loss of the cluster, with a staging copy that writes to the same path', () =>
  endedAfter(startBucket(), async (bucket: Cluster) => {
    const path = { 'backups/production': 'bucket/production' };
    const backup = snippet('how-to/run-a-database', 'const backup =', path);
    const restore = snippet('how-to/recover-a-database', 'const restore =', path);
    const declared = edited(WITH_ARCHIVE, 'const orders', `${backup}${restore}$&`);
    const program = edited(declared, / {2}backup: .*/, '  backup,') + application();
    const restoring = (more = '') => withProperty(program, `restore: { ...restore, ${more} }`);
    const { data } = JSON.parse(bucket.kubectl(['get', 'secret', 'store', '--output=json']));
    const createSecret = () => site.cluster.apply([{ kind: 'Secret', metadata: { name: 'store' }, data }]);
    const moveToNewCluster = async (rows: number[]) => {
      await site.end();
      site = new Production();
      site.rows = rows;
      createSecret();
    };

    createSecret();
    const production = site.cluster.namespace;
    await site.deploy(program);
    await site.expectNextWrite();
    await site.backUp();
    const dumped = site.rows;
    await site.expectNextWrite();
    const archived = site.rows;
    const { primary } = await site.roles();
    const segment = await site.sql(primary, 'SELECT pg_walfile_name(pg_switch_wal())');
    await site.untilAnswer(primary, `SELECT last_archived_wal >= '${segment}' FROM pg_stat_archiver`, 't');
    await site.cluster.type('kubectl create job --from=cronjob/orders-archive orders-archive-now');
    await site.awaitJob('archive');

    // Staging takes the steps of the runbook, and then has data of its own.
    await moveToNewCluster(dumped);
    await site.deploy(restoring());
    await site.expectNextWrite();
    await site.asApplication('TRUNCATE items');
    await site.backUp();

    await moveToNewCluster(archived);
    for (const target of ['', "pointInTime: 'latest'", `pointInTime: '${new Date().toISOString()}'`]) {
      await site.cluster.type('kubectl delete job --selector=app.kubernetes.io/name=restore --cascade=foreground');
      site.apply(restoring(target));
      await site.untilLogged('orders-restore', 'download', 'Refused (backup-owners-differ)');
    }
    await site.deploy(restoring(`pointInTime: 'latest', fromNamespace: '${production}'`));
    await site.backUp();
    await site.deploy(program);
    await site.expectNextWrite();
  }));
