/** Goal: standbys of the production example that lag stay ready, and one of them replaces a lost primary. */
import { application, EXAMPLE, Production } from './production';
import { execute } from '../engines/postgresql/sql';
import { pause } from '../nodes/processes';

let site: Production;
beforeAll(async () => {
  site = new Production();
  await site.deploy(EXAMPLE + application());
  await site.expectNextWrite();
});
afterAll(() => site?.end());

const importOf = (megabytes: number): string =>
  `CREATE TABLE import_${megabytes} AS SELECT repeat(md5(n::text), 30) FROM generate_series(1, ${megabytes}000) n`;

test('a long report on each standby leaves them ready', async () => {
  const { primary, synchronous, other } = await site.roles();
  const standbys = [synchronous, other];
  await site.sql(primary, 'CREATE TABLE stock AS SELECT 1');
  for (const standby of standbys) {
    await site.untilAnswer(standby, 'TABLE stock', '1');
    void execute(site.cluster, standby, 'SELECT pg_sleep(50) FROM stock', 'shop');
    await site.untilAnswer(standby, "SELECT count(*) FROM pg_stat_activity WHERE wait_event = 'PgSleep'", '1');
  }
  // The replay of this lock waits for the reports, until max_standby_streaming_delay cancels them.
  await site.sql(primary, `TRUNCATE stock; ${importOf(5)}`);
  const lagging = () =>
    site.sql(primary, 'SELECT count(*) FROM pg_stat_replication WHERE flush_lsn - replay_lsn > 2e6');
  await site.cluster.until('both standbys lag', async () => (await lagging()) === '2');
  while ((await lagging()) !== '0') {
    expect(standbys.filter((standby) => !site.cluster.areReady(standby))).toEqual([]);
    await pause(1);
  }
  await site.expectNextWrite();
});

test('the primary is lost while the standbys lag behind an import', async () => {
  const { cluster } = site;
  const { primary, synchronous, other } = await site.roles();
  const standbys = [synchronous, other].map((name) => cluster.pod(name));
  for (const standby of standbys) standby.throttle('8mbit');
  const before = Number(await site.sql(primary, "SELECT pg_current_wal_lsn() - '0/0'"));
  void execute(cluster, primary, importOf(100), 'shop');
  const published = "kubectl get configmap orders-leader -o jsonpath='{.metadata.annotations.optime}'";
  await cluster.until('Patroni knows of the import', async () => Number(await cluster.type(published)) > before + 90e6);
  expect(await site.sql(primary, 'SELECT min(pg_current_wal_lsn() - flush_lsn) > 9e6 FROM pg_stat_replication')).toBe(
    't',
  );

  cluster.pod(primary).setCutOff(true);
  for (const standby of standbys) standby.throttle();
  await site.expectNextWrite();
  cluster.pod(primary).setCutOff(false);
  expect(await site.roles()).toMatchObject({ primary: synchronous });
  await site.expectNextWrite();
});
