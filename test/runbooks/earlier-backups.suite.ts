/** Goal: each runbook for the deprecated `backup`, `restore` and `archive` leads to the application's next write. */
import {
  application,
  askAsApi,
  backUp,
  createSite,
  deploy,
  edited,
  EARLIER_EXAMPLE,
  EXAMPLE,
  expectNextWrite,
  objectsOf,
  rolesOf,
  WITH_ARCHIVE,
  withProperty,
} from './production';
import { Store } from '../continuous/store';
import { snippet } from '../docs/manual';
import { changed } from '../docs/page';
import { awaitJob, runJob } from '../drill/jobs';
import { startBucket } from '../drill/site';
import { followPlan } from '../edits/steps';
import { archiveWal, untilAnswer, untilLogged } from '../engines/postgresql/waits';
import { endedAfter } from '../engines/shared/drill';
import { Fixture } from '../fixture/fixture';
import { readSecret } from '../fixture/secrets';
import { Cluster } from '../nodes/cluster';
import { pattern, TABLES_WITH } from '../messages';

let site: Fixture;
let rows: number[];
beforeEach(() => {
  rows = [];
  site = createSite();
});
afterEach(() => site?.end());

/** Gives a second database the resources, the backup, the certificate and the alerts of the example. */
function equipped(program: string, variable: string): string {
  const [properties] = /^ {2}resources:[^]*backup:.*\n/m.exec(EARLIER_EXAMPLE)!;
  const calls = EARLIER_EXAMPLE.slice(EARLIER_EXAMPLE.indexOf('orders.add')).replaceAll('orders.', `${variable}.`);
  return edited(program, '  replicas:', `${properties}$&`) + calls;
}

test('Move to a bucket', async () => {
  new Store(site.cluster);
  await deploy(site, WITH_ARCHIVE + application());
  await expectNextWrite(site, rows);
  const claim = EARLIER_EXAMPLE.slice(0, EARLIER_EXAMPLE.indexOf('const orders'));
  await deploy(site, claim + EXAMPLE + application());
  await untilLogged(site, 'orders-', 'postgresql', /expire command end: completed/);
  expect(await runJob(site, 'verify')).toMatch(pattern`^succeeded.*1 ${TABLES_WITH} 1 rows`);
  await expectNextWrite(site, rows);
});

test('Point-in-time recovery', async () => {
  const { cluster } = site;
  await deploy(site, WITH_ARCHIVE + application());
  await expectNextWrite(site, rows);
  await backUp(site);
  await expectNextWrite(site, rows);
  const time = await askAsApi(site, 'SELECT now()');
  await askAsApi(site, 'DROP TABLE items');

  await cluster.type(snippet('how-to/earlier-backups', 'switch-wal'));
  const second = snippet('how-to/earlier-backups', 'const archive');
  await deploy(site, WITH_ARCHIVE + second + application(), 'orders-again');
  await cluster.type(
    snippet('how-to/earlier-backups', 'kubectl exec orders-again-0', { '2026-01-02 03:04:05+00': time }),
  );
  await untilAnswer(site, 'orders-again-0', 'SELECT count(*) FROM items', '2');
  const withFailover = changed(second, snippet('how-to/earlier-backups', 'add-failover'));
  await followPlan(site, objectsOf(site, WITH_ARCHIVE + withFailover + application()));
  await rolesOf(site, 'orders-again');
  await deploy(site, WITH_ARCHIVE + equipped(withFailover, 'recovered') + application('recovered'), 'orders-again');
  await backUp(site, 'orders-again');
  await expectNextWrite(site, rows);
});

test('Restore a backup', async () => {
  await deploy(site, EARLIER_EXAMPLE + application());
  await expectNextWrite(site, rows);
  const file = await backUp(site);
  await askAsApi(site, 'DROP TABLE items');

  const second = snippet('how-to/earlier-backups', 'const restored', { 'orders-20260102T030000Z.sql.gz': file });
  site.apply(objectsOf(site, EARLIER_EXAMPLE + second + application()));
  await awaitJob(site, 'restore');
  const { primary } = await rolesOf(site, 'orders-restored');
  const vacuum = snippet('reference/engines/postgresql', 'vacuumdb');
  expect(await site.cluster.type(`kubectl exec ${primary} -c postgresql -- ${vacuum}`)).toContain('database "shop"');
  const connected = equipped(second, 'restored') + application('restored');
  await deploy(site, EARLIER_EXAMPLE + connected, 'orders-restored');
  await expectNextWrite(site, rows);
  const claim = EARLIER_EXAMPLE.slice(0, EARLIER_EXAMPLE.indexOf('const orders'));
  await deploy(site, claim + edited(connected, / {2}restore:.*\n/, ''), 'orders-restored');
  await site.cluster.type('kubectl delete pvc --selector=app.kubernetes.io/instance=orders');
  await expectNextWrite(site, rows);
});

test('All volumes are lost: restore a backup, or start empty', async () => {
  const { cluster } = site;
  const program = EARLIER_EXAMPLE + application();
  const loseAllVolumes = async () => {
    await awaitJob(site, 'record');
    await cluster.type('kubectl delete pvc,pod --selector=app.kubernetes.io/instance=orders');
    await untilLogged(site, 'orders-0', 'prepare', /Refused \(no-primary-to-copy\)/);
    await cluster.type(snippet('reference/engines/postgresql', 'no-primary-to-copy'));
    await untilLogged(site, 'orders-0', 'prepare', /Refused \(data-lost\)/);
  };
  await deploy(site, program);
  await expectNextWrite(site, rows);
  await backUp(site);

  await loseAllVolumes();
  site.apply(objectsOf(site, withProperty(program, 'restore: { claim: backups }')));
  await cluster.type(snippet('how-to/recover-a-database', 'restart-servers'));
  await awaitJob(site, 'restore');
  await deploy(site, program);
  await expectNextWrite(site, rows);

  await loseAllVolumes();
  await cluster.type(snippet('how-to/recover-a-database', 'start-empty'));
  await cluster.type('kubectl delete configmap/orders-shop-migrations $(kubectl get job -o name | grep migrate)');
  await deploy(site, program);
  rows = [];
  await expectNextWrite(site, rows);
});

test('After the loss of the cluster, with a staging copy that writes to the same path', () =>
  endedAfter(startBucket(), async (bucket: Cluster) => {
    const path = { 'backups/production': 'bucket/production' };
    const backup = snippet('how-to/earlier-backups', 'const backup =', path);
    const restore = snippet('how-to/earlier-backups', 'const restore =', path);
    const declared = edited(WITH_ARCHIVE, 'const orders', `${backup}${restore}$&`);
    const program = edited(declared, / {2}backup: .*/, '  backup,') + application();
    const restoring = (more = '') => withProperty(program, `restore: { ...restore, ${more} }`);
    const createSecret = () => site.cluster.setSecret('store', readSecret(bucket, 'store'));
    const moveToNewCluster = async (expected: number[]) => {
      await site.end();
      site = createSite();
      rows = expected;
      createSecret();
    };

    createSecret();
    const production = site.cluster.namespace;
    await deploy(site, program);
    await expectNextWrite(site, rows);
    await backUp(site);
    const dumped = [...rows];
    await expectNextWrite(site, rows);
    const archived = [...rows];
    const { primary } = await rolesOf(site);
    await archiveWal(site, primary);
    await site.cluster.type('kubectl create job --from=cronjob/orders-archive orders-archive-now');
    await awaitJob(site, 'archive');

    // Staging takes the steps of the runbook, and then has data of its own.
    await moveToNewCluster(dumped);
    await deploy(site, restoring());
    await expectNextWrite(site, rows);
    await askAsApi(site, 'TRUNCATE items');
    await backUp(site);

    await moveToNewCluster(archived);
    for (const target of ['', "pointInTime: 'latest'", `pointInTime: '${new Date().toISOString()}'`]) {
      await site.cluster.type('kubectl delete job --selector=app.kubernetes.io/name=restore --cascade=foreground');
      site.apply(objectsOf(site, restoring(target)));
      await untilLogged(site, 'orders-restore', 'download', /Refused \(backup-owners-differ\)/);
    }
    await deploy(site, restoring(`pointInTime: 'latest', fromNamespace: '${production}'`));
    await backUp(site);
    await deploy(site, program);
    await expectNextWrite(site, rows);
  }));
