/** Goal: under a steady load, the volumes of real servers grow without a failed write, a restart or a person. */
import { Size } from 'cdk8s';
import { capacities, EXPANDING, untilCapacities, usageOfSidecar } from './claims';
import { GROWTH_CONTAINER } from '../../src/manifest/growth';
import { MONGODB } from '../engines/mongodb/target';
import { patroniRoles } from '../engines/postgresql/replication';
import { ask } from '../engines/postgresql/sql';
import { POSTGRESQL } from '../engines/postgresql/target';
import { untilAnswer } from '../engines/postgresql/waits';
import { endedAfter } from '../engines/shared/drill';
import { Fixture } from '../fixture/fixture';
import { WORKERS_OF_SERVICE } from '../fixture/history';
import { survives } from '../fixture/judge';
import { pause } from '../nodes/processes';

const GROWING = { ...EXPANDING, storage: Size.gibibytes(1), maxStorage: Size.gibibytes(16) };
const GIBIBYTE = 2 ** 30;

/** Fails if a server restarts, or if a write through the Service is not answered. */
async function growsUnnoticed(database: Fixture, event: string, load: () => Promise<unknown>): Promise<void> {
  const { runs } = database;
  await survives(database, event, async ({ recording }) => {
    const start = recording.calls.length;
    await load();
    const adds = recording.calls
      .slice(start)
      .filter(({ worker, kind }) => worker < WORKERS_OF_SERVICE && kind === 'add');
    expect(adds.filter(({ outcome }) => outcome !== 'answered')).toEqual([]);
  });
  expect(database.runs).toEqual(runs);
}

describe('PostgreSQL', () => {
  let database: Fixture;
  beforeAll(async () => {
    database = new Fixture(POSTGRESQL, { props: { ...GROWING, defaultDeny: true } });
    database.cluster.enforcesPolicies = true;
    await database.start();
  });
  afterAll(() => database?.end());

  test('grows from 1 GiB to more than 4 GiB of data', async () => {
    const { cluster } = database;
    const [primary] = await patroniRoles(database);
    const sql = (statement: string) => ask(cluster, primary, statement);
    const slotLimit = "SELECT setting::int FROM pg_settings WHERE name = 'max_slot_wal_keep_size'";
    await untilAnswer(database, primary, `SELECT (${slotLimit}) <= 1024 / 3`, 't');
    await sql('CREATE TABLE load (filler text); ALTER TABLE load ALTER filler SET STORAGE PLAIN');
    await growsUnnoticed(database, 'the volumes grow under load', async () => {
      // 32 MiB, at most every two seconds.
      const batch =
        "INSERT INTO load SELECT repeat('x', 8000) FROM generate_series(1, 4096); SELECT pg_table_size('load')";
      for (let bytes = 0; bytes <= 4 * GIBIBYTE;) bytes = Number((await Promise.all([sql(batch), pause(2)]))[0]);
    });
    await cluster.until('all PVCs have one size', async () => /^(8|16)Gi \1Gi \1Gi$/.test(await capacities(cluster)));
    await untilAnswer(database, primary, `SELECT (${slotLimit}) > 2048`, 't');
  });

  test('a replaced volume has the size of its peers before its copy begins', async () => {
    const { cluster } = database;
    const [, , standby] = await patroniRoles(database);
    const before = await capacities(cluster);
    await cluster.type(`kubectl delete pvc data-${standby} --wait=false && kubectl delete pod ${standby}`);
    await database.settled();
    await untilCapacities(cluster, before);
    const pod = cluster.pod(standby);
    expect(pod.log(GROWTH_CONTAINER)).toContain(before.split(' ')[0]);
    expect([pod.restarts, pod.log('postgresql').includes('No space')]).toEqual([0, false]);
    expect(await ask(cluster, standby, `SELECT pg_table_size('load') > ${4 * GIBIBYTE}`)).toBe('t');
  });

  test('at rest, the sidecar stays within its requests', async () => {
    const { cluster, pods } = database;
    const before = pods.map((pod) => usageOfSidecar(cluster, pod));
    await pause(120);
    pods.forEach((pod, index) => {
      const { time, nanoseconds, bytes } = usageOfSidecar(cluster, pod);
      const millicores = (nanoseconds - before[index].nanoseconds) / (time - before[index].time) / 1000;
      process.stdout.write(`The sidecar of ${pod}: ${millicores.toFixed(1)}m, ${(bytes / 2 ** 20).toFixed(1)} MiB\n`);
      expect(bytes).toBeLessThan(16 * 2 ** 20);
    });
  });
});

test('MongoDB grows beyond its first size', () =>
  endedAfter(new Fixture(MONGODB, { props: { ...GROWING, replicas: 1 } }), async (database) => {
    await database.start();
    await growsUnnoticed(database, 'the volume grows under an import', () => database.client.import(1100, 1100));
    expect(await capacities(database.cluster)).toMatch(/^[24]Gi$/);
  }));
