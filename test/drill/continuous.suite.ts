/**
 * Goal: PostgreSQL with failover comes back from nothing but the bucket with each acknowledged write, after a store
 * that was down, failovers and a major upgrade, all under load. Each test goes on from the last.
 */
import { Cron, Duration } from 'cdk8s';
import { BUCKET } from '../engines/shared/stored-backup';
import { runJob } from './jobs';
import { expectObjectiveKept, expectProved, loseCluster, SPREAD, statedOutages } from './outages';
import { Backups, InitialData } from '../../src';
import { Store } from '../continuous/store';
import { successorOf } from '../engines/postgresql/failover';
import { patroniRoles } from '../engines/postgresql/replication';
import { ask } from '../engines/postgresql/sql';
import { POSTGRESQL } from '../engines/postgresql/target';
import { UPGRADABLE, UPGRADE, UPGRADED } from '../engines/postgresql/variants';
import { untilAnswer, untilLogged, untilRelease } from '../engines/postgresql/waits';
import { toolImage } from '../engines/shared/tool-images';
import { combine, Edit } from '../fixture/example';
import { Fixture } from '../fixture/fixture';
import { checkSet } from '../fixture/history';
import { Recording } from '../fixture/recording';
import { Cluster } from '../nodes/cluster';
import { BACKUPS_SINCE, HISTORY, pattern, RESTORED_FROM_HISTORY, VERIFIED_HISTORY } from '../messages';
const ENCRYPTED = { encryptionSecretName: 'passphrase' };
const backups = Backups.toBucket(BUCKET, {
  ...ENCRYPTED,
  retention: Duration.days(14),
  verify: { schedule: Cron.weekly() },
});

const declare: Edit['declare'] = (servers) => {
  servers.require(...statedOutages('postgresql'));
  return servers.addDatabase('shop');
};

let elsewhere: Cluster;
let store: Store;
let site: Fixture;
let recording: Recording;

function createSite(edit: Edit): Fixture {
  const secrets = { passphrase: { passphrase: 'kept outside of the cluster' } };
  const created = new Fixture(POSTGRESQL, {
    ...combine({ props: { backups, defaultDeny: true }, declare }, SPREAD, edit),
    secrets,
  });
  created.cluster.enforcesPolicies = true;
  store.connect(created.cluster);
  return created;
}

const untilBackedUp = (release: string): Promise<string> =>
  untilLogged(site, 'shop-', 'postgresql', pattern`${HISTORY} \S+_${release}_\w+ has ${BACKUPS_SINCE}`);

beforeAll(() => {
  elsewhere = new Cluster({ imageOf: (name) => toolImage(name)! });
  store = new Store(elsewhere);
  site = createSite(UPGRADABLE);
});
afterAll(() => Promise.all([site?.end(), elsewhere?.end()]));

test('the first backup starts by itself, and no claim is for backups', async () => {
  expectProved(site.synthesize());
  await site.start();
  recording = await site.record();
  await untilBackedUp('17');
  expect(await site.cluster.type('kubectl get pvc --output=name')).toMatch(/^(\S+\/data-shop-\d\n){3}$/);
});

test('while the store is down, the primary stops and a standby takes over. A verification replays that', async () => {
  const [primary] = await patroniRoles(site);
  store.setFrozen(true);
  await ask(site.cluster, primary, 'SELECT pg_switch_wal()');
  const pod = site.cluster.pod(primary);
  await site.cluster.delete(primary);
  expect(pod.log('postgresql')).toContain('database system is shut down');
  const successor = await successorOf(site, primary);
  await recording.moreWrites();
  await site.settled();
  store.setFrozen(false);
  await untilAnswer(site, successor, "SELECT count(*) FROM pg_ls_archive_statusdir() WHERE name LIKE '%.ready'", '0');
  expect(await runJob(site, 'verify')).toMatch(pattern`^succeeded.*${VERIFIED_HISTORY} \S+_17_`);
  expect(await runJob(site, 'backup')).toMatch(/^succeeded.*incr backup size/s);
});

test('an upgrade begins a history with a backup of its own', async () => {
  site.apply(UPGRADE);
  await untilRelease(site, '18');
  await untilBackedUp('18');
});

test('after a failover and the loss of the cluster, one merge brings back all archived writes to three servers', async () => {
  const [primary] = await patroniRoles(site);
  await site.cluster.powerOff(primary);
  const successor = await successorOf(site, primary);
  await recording.moreWrites();
  await site.stop(recording);
  // Nothing but archive_timeout ends this segment.
  const segment = await ask(site.cluster, successor, 'SELECT pg_walfile_name(pg_current_wal_lsn())');
  await untilAnswer(site, successor, `SELECT last_archived_wal >= '${segment}' FROM pg_stat_archiver`, 't');
  const archived = [...site.calls];

  // The cluster is lost under further writes, some time after a segment was archived.
  recording = await site.record();
  const lastArchived = () => ask(site.cluster, successor, 'SELECT last_archived_wal FROM pg_stat_archiver');
  const before = await lastArchived();
  await site.cluster.until('another segment is archived', async () => (await lastArchived()) !== before);
  await recording.moreWrites(100);
  const calls = await loseCluster(site, recording);
  await site.end();

  site = createSite(combine(UPGRADED, { props: { initialData: InitialData.fromBackups(BUCKET, ENCRYPTED) } }));
  await site.start();
  expect(site.cluster.pod('shop-0').log('prepare')).toMatch(pattern`shop ${RESTORED_FROM_HISTORY} \S+_18_`);
  const elements = await site.client.ask<number[]>('elements', {});
  expect(elements.length).toBeGreaterThan(100);
  expect(checkSet(archived, elements).lost).toEqual([]);
  await expectObjectiveKept(site, calls, 'continuous');
  await untilBackedUp('18');
  expect(await runJob(site, 'verify')).toMatch(pattern`^succeeded.*${VERIFIED_HISTORY} ${site.cluster.namespace}_`);
});
