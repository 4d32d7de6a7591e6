import { STALLED_LEADER } from '../../disasters/stalls';
import { SLOW_VOLUME, STALLED_STANDBY, STOPPED_PROCESSES } from './hangs';
import { patroniRoles } from './replication';
import { ask, execute } from './sql';
import { POSTGRESQL } from './target';
import { Disaster } from '../../disasters/disaster';
import { SCALE_TO_ONE } from '../../disasters/operations';
import { testEngine } from '../../disasters/suite';
import { withSlowLinks } from '../../fixture/slow';
import { pause } from '../../nodes/processes';

/** Writes WAL, and makes the database no larger. */
const importOf = (megabytes: number): string =>
  `BEGIN; CREATE TABLE import AS SELECT repeat(md5(n::text), 30) FROM generate_series(1, ${megabytes}000) n;
  DROP TABLE import; COMMIT`;

const REPORTS: Disaster = {
  name: 'a long report holds up the replay on each standby, which stays ready',
  cause: async ({ database, database: { cluster } }) => {
    const [primary, ...standbys] = await patroniRoles(database);
    await ask(cluster, primary, 'CREATE TABLE stock AS SELECT 1');
    for (const standby of standbys) {
      await cluster.untilSucceeds('it has the table', () => execute(cluster, standby, 'TABLE stock'));
      void execute(cluster, standby, 'SELECT pg_sleep(50) FROM stock');
      const sleeping = "SELECT pid FROM pg_stat_activity WHERE wait_event = 'PgSleep'";
      await cluster.until('the report runs', async () => (await ask(cluster, standby, sleeping)) !== '');
    }
    // The replay of this lock waits for the reports, until max_standby_streaming_delay cancels them.
    await ask(cluster, primary, `DROP TABLE stock; ${importOf(5)}`);
    const lagging = () =>
      ask(cluster, primary, 'SELECT count(*) FROM pg_stat_replication WHERE flush_lsn - replay_lsn > 2e6');
    await cluster.until('both standbys lag', async () => (await lagging()) === '2');
    await cluster.until('both have caught up', async () => {
      expect({ unready: standbys.filter((standby) => !cluster.areReady(standby)) }).toEqual({ unready: [] });
      await pause(1);
      return (await lagging()) === '0';
    });
  },
};

const IMPORT: Disaster = {
  name: 'the primary is cut off while the standbys lag behind an import',
  cause: async ({ database, database: { cluster }, recording }) => {
    const [primary, ...standbys] = (await patroniRoles(database)).map((name) => cluster.pod(name));
    await withSlowLinks(standbys, async () => {
      const before = Number(await ask(cluster, primary.name, "SELECT pg_current_wal_lsn() - '0/0'"));
      void execute(cluster, primary.name, importOf(50));
      const published = "kubectl get configmap shop-leader -o jsonpath='{.metadata.annotations.optime}'";
      await cluster.until('Patroni knows of it', async () => Number(await cluster.type(published)) > before + 45e6);
      const lag = 'SELECT min(pg_current_wal_lsn() - flush_lsn) FROM pg_stat_replication';
      expect(Number(await ask(cluster, primary.name, lag))).toBeGreaterThan(9e6);
      primary.setCutOff(true);
    });
    await recording.moreWrites();
    primary.setCutOff(false);
  },
};

testEngine(POSTGRESQL, [
  REPORTS,
  IMPORT,
  STALLED_LEADER,
  STALLED_STANDBY,
  ...STOPPED_PROCESSES,
  SLOW_VOLUME,
  SCALE_TO_ONE,
]);
