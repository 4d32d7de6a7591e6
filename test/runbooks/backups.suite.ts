/**
 * Goal: each runbook that brings data back leads from the production example to the application's next write. Each test
 * goes on from the last.
 */
import {
  application,
  askAsApi,
  backUp,
  createSite,
  deploy,
  edited,
  EXAMPLE,
  expectNextWrite,
  objectsOf,
  rolesOf,
  RELEASE_PVCS,
} from './production';
import { Store, withTestStore } from '../continuous/store';
import { snippet } from '../docs/manual';
import { changed } from '../docs/page';
import { awaitJob } from '../drill/jobs';
import { ask } from '../engines/postgresql/sql';
import { archiveWal, untilLogged } from '../engines/postgresql/waits';
import { toolImage } from '../engines/shared/tool-images';
import { endedAfter } from '../engines/shared/drill';
import { Fixture } from '../fixture/fixture';
import { readSecret } from '../fixture/secrets';
import { Cluster } from '../nodes/cluster';
import { advisedCommands } from '../refusals/advice';

const BUCKET = EXAMPLE.slice(0, EXAMPLE.indexOf('const orders'));
const PROGRAM = EXAMPLE + application();
const RESTORING = changed(PROGRAM, snippet('how-to/recover-a-database', 'add-initial-data'));

let elsewhere: Cluster;
let store: Store;
let site: Fixture;
const rows: number[] = [];

beforeAll(async () => {
  elsewhere = new Cluster({ imageOf: (name) => toolImage(name)! });
  store = new Store(elsewhere);
  site = createSite(store);
  await deploy(site, PROGRAM);
  await untilBackedUp('orders');
  await expectNextWrite(site, rows);
});
afterAll(() => Promise.all([site?.end(), elsewhere?.end()]));

const untilBackedUp = (name: string) => untilLogged(site, `${name}-`, 'postgresql', /expire command end: completed/);

async function archive(): Promise<void> {
  const { primary } = await rolesOf(site);
  // An empty segment is never archived.
  await ask(site.cluster, primary, 'SELECT txid_current()');
  await archiveWal(site, primary);
}

test('diagnose shows a key that the store rejects, until the Secret is mended', async () => {
  const { cluster } = site;
  const key = readSecret(cluster, 'store');
  const { primary } = await rolesOf(site);
  const refusal = () => cluster.pod(primary).metadata.annotations['cdk8s-stateful/refusal'] ?? '';
  cluster.setSecret('store', { ...key, AWS_SECRET_ACCESS_KEY: 'wrong' });
  await cluster.until('the primary reports it', async () => {
    await ask(cluster, primary, 'SELECT txid_current(), pg_sleep(5); SELECT pg_switch_wal()');
    return refusal() !== '';
  });
  const readLog = (await advisedCommands(cluster)).find((command) => command.includes('logs service/'));
  expect(await cluster.type(readLog!)).toContain('403');
  cluster.setSecret('store', key);
  await cluster.until('the report ends', () => refusal() === '');
  await backUp(site);
});

test('Copy production to staging', async () => {
  await archive();
  const page = snippet('how-to/move-in-and-out', 'staging', {
    "'backups'": "'shop-backups'",
    "'bucket-key'": "'store'",
    ", { name: 'live', encryptionSecretName: 'backup-passphrase' }": '',
  });
  const program = withTestStore(page);
  // Staging has another owner, and a migration that needs the data.
  const owned = edited(application(), "'shop', {", "$& user: 'staging',");
  const migrating = edited(owned, /CREATE TABLE IF NOT EXISTS .*\)"/, 'ALTER TABLE items ADD COLUMN note text"');
  await endedAfter(createSite(store), async (staging) => {
    await deploy(staging, program + migrating);
    expect(await askAsApi(staging, 'SELECT id, note IS NULL FROM items')).toBe(`${rows[0]}|t`);
    expect(await askAsApi(staging, "SELECT tableowner FROM pg_tables WHERE tablename = 'items'")).toBe('staging');
    await askAsApi(staging, 'TRUNCATE items');
  });
});

test('All volumes are lost', async () => {
  const { cluster } = site;
  await expectNextWrite(site, rows);
  await archive();
  await awaitJob(site, 'record');
  await cluster.type(`${RELEASE_PVCS} && kubectl delete pvc,pod --selector=app.kubernetes.io/instance=orders`);
  await untilLogged(site, 'orders-0', 'prepare', /Refused \(no-primary-to-copy\)/);
  site.apply(objectsOf(site, RESTORING));
  await cluster.type(snippet('how-to/recover-a-database', 'no-primary-to-copy'));
  await rolesOf(site);
  await untilBackedUp('orders');
  await expectNextWrite(site, rows);

  const runs = site.runs;
  await deploy(site, PROGRAM);
  expect(site.runs).toEqual(runs);
});

test('After the loss of the cluster, at first without initialData', async () => {
  await archive();
  await site.end();
  site = createSite(store);
  const { cluster } = site;
  site.apply(objectsOf(site, PROGRAM));
  await untilLogged(site, 'orders-0', 'prepare', /Refused \(continuous-backups-exist\)/);
  const advises = async (text: RegExp) => (await advisedCommands(cluster)).some((command) => text.test(command));
  await cluster.until('diagnose shows the refusal', () => advises(/annotate pod orders-0/));

  site.apply(objectsOf(site, RESTORING));
  await rolesOf(site);
  await untilBackedUp('orders');
  await expectNextWrite(site, rows);
});

test('Restore a backup: a dropped table comes back', async () => {
  const { cluster } = site;
  const time = await askAsApi(site, `SELECT to_char(now() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS.US"Z"')`);
  await askAsApi(site, 'DROP TABLE items; CREATE TABLE later AS SELECT 1');

  const second = snippet('how-to/recover-a-database', 'const restored', { '2026-01-02T03:04:05Z': time });
  await deploy(site, EXAMPLE + second + application(), 'orders-restored');
  expect(await cluster.type(snippet('how-to/recover-a-database', 'kubectl logs'))).toContain(
    'Restored orders-restored',
  );
  const { primary } = await rolesOf(site, 'orders-restored');
  expect(await ask(cluster, primary, 'SELECT count(*) FROM items', 'shop')).toBe(String(rows.length));
  const vacuum = snippet('reference/engines/postgresql', 'vacuumdb');
  expect(await cluster.type(`kubectl exec ${primary} -c postgresql -- ${vacuum}`)).toContain('database "shop"');

  await cluster.type(`cd "$(mktemp -d)" && ${snippet('how-to/recover-a-database', 'copy-table')}`);
  // The whole restore below gives this row up.
  await expectNextWrite(site, [...rows]);
  expect(await askAsApi(site, 'TABLE later')).toBe('1');

  const [properties] = /^ {2}resources:[^]*backups:.*\n/m.exec(EXAMPLE)!;
  const calls = EXAMPLE.slice(EXAMPLE.indexOf('orders.add')).replaceAll('orders.', 'restored.');
  const equipped = edited(second, / {2}initialData:.*\n/, properties) + calls + application('restored');
  await deploy(site, EXAMPLE + equipped, 'orders-restored');
  await untilBackedUp('orders-restored');
  await deploy(site, BUCKET + equipped, 'orders-restored');
  await cluster.type(`${RELEASE_PVCS} && kubectl delete pvc --selector=app.kubernetes.io/instance=orders`);
  await expectNextWrite(site, rows);
});
