/** Goal: without failover, one merge upgrades the database, and a failed check strands nothing. */
import { POSTGRESQL } from './target';
import { FIXED_PRIMARY, ONE_SERVER, TWO_SERVERS, UPGRADABLE, UPGRADE, UPGRADED } from './variants';
import { untilAnswer, untilRelease } from './waits';
import { snippet } from '../../docs/manual';
import { awaitJob } from '../../drill/jobs';
import { answerOfPlan, stepsOfPlan } from '../../edits/steps';
import { combine } from '../../fixture/example';
import { Fixture } from '../../fixture/fixture';
import { survives } from '../../fixture/judge';

let database: Fixture;
beforeEach(() => {
  database = new Fixture({ ...POSTGRESQL, server: 'PostgreSQL 17.10' }, combine(FIXED_PRIMARY, TWO_SERVERS));
});
afterEach(() => database?.end());

const write = (sql: string) => database.ask(0, `psql -h /var/run/postgresql -d shop -c '${sql}'`);

test('one merge upgrades to the next release, and one command goes back', async () => {
  await database.start(UPGRADABLE);
  await write('CREATE TABLE kept AS SELECT 42');
  expect(answerOfPlan(database, database.synthesize(UPGRADE))).toBe('rolls');
  await survives(database, 'without failover: an upgrade to 18', async () => {
    database.apply(UPGRADE);
    await untilRelease(database, '18');
  });
  await awaitJob(database, 'initialize');
  await untilAnswer(database, 'shop-1', 'SHOW io_workers', '2');
  const isAnalyzed = "SELECT last_analyze IS NOT NULL FROM pg_stat_user_tables WHERE relname = 'kept'";
  await untilAnswer(database, 'shop-0', isAnalyzed, 't');

  await database.cluster.type(stepsOfPlan(database, database.synthesize(UPGRADABLE)).join('\n'));
  await untilRelease(database, '17');
  await database.deploy(UPGRADABLE);
  await write('INSERT INTO kept VALUES (43)');
  await untilAnswer(database, 'shop-1', 'TABLE kept', '42\n43');
});

// 15 is that of Debian 12, with ICU 72 and OpenLDAP 2.5, which Debian 13 lacks. 18 has another layout of the volume.
test.each([
  ['15', '17', { options: { version: '15' } }, { options: { upgradeFrom: { version: '15' } } }],
  ['17', '18', UPGRADABLE, UPGRADE],
])('after a failed check %s goes on, and the next try for %s needs no merge', async (from, to, before, upgrade) => {
  const { cluster } = database;
  await database.start(before);
  await write('CREATE TABLE odd (name regproc); CREATE TABLE kept AS SELECT 42');
  await database.deploy(upgrade);
  await untilRelease(database, from);
  const { stderr } = await cluster.run('shop-initialize');
  expect(stderr).toContain(`kubectl -n ${cluster.namespace} logs shop-0 -c upgrade`);
  const readLog = snippet('how-to/earlier-defaults', 'kubectl logs', { 'orders-0': 'shop-0' });
  expect(await cluster.type(readLog)).toContain('public.odd.name');

  await write('DROP TABLE odd');
  await cluster.type('kubectl delete pod shop-0');
  await untilRelease(database, to);
  await database.deploy({ options: { version: to } });
  await write('INSERT INTO kept VALUES (43)');
  await untilAnswer(database, 'shop-1', 'TABLE kept', '42\n43');
});

test('a standby that was scaled away during an upgrade copies the primary', async () => {
  await database.start(UPGRADABLE);
  await write('CREATE TABLE kept AS SELECT 42');
  database.apply(combine(UPGRADE, ONE_SERVER));
  await untilRelease(database, '18');
  database.apply(UPGRADED);
  await untilRelease(database, '18');
  await untilAnswer(database, 'shop-1', 'TABLE kept', '42');
});
