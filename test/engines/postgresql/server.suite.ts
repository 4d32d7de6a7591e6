/** Goal: each release starts with limited logins, and the scripts of a standalone server do what Patroni does otherwise. */
import { RELEASES } from './images';
import { ask, execute } from './sql';
import { POSTGRESQL } from './target';
import { STANDALONE } from './variants';
import { untilAnswer } from './waits';
import { Edit } from '../../fixture/example';
import { Fixture } from '../../fixture/fixture';
import { survives } from '../../fixture/judge';
import { readSecret } from '../../fixture/secrets';
import { Cluster } from '../../nodes/cluster';
import { pause } from '../../nodes/processes';
import { metrics } from '../shared/exporter';
import { backedUp } from '../shared/synthesized';

let database: Fixture;
let cluster: Cluster;

function startWith(edit: Edit): void {
  beforeAll(() => {
    database = new Fixture(POSTGRESQL, edit);
    cluster = database.cluster;
    return database.start();
  });
  afterAll(() => database?.end());
}

describe.each(RELEASES)('PostgreSQL %s', (version) => {
  startWith({ options: { version }, props: { ...backedUp(), metrics: true } });

  test('the application writes, and the other logins do not', async () => {
    const { password } = readSecret(cluster, 'shop-credentials');
    const create = (variables: string) => database.asApplication(`${variables} psql -wc 'CREATE TABLE t AS SELECT 42'`);
    expect((await create('PGPASSWORD=wrong')).stderr).toContain('password authentication failed');
    expect((await create(`PGUSER=backup PGPASSWORD='${password}'`)).stderr).toContain('read-only');
    expect(await create('PGUSER=exporter PGPASSWORD=')).toMatchObject({ status: 2 });
    expect(await create('')).toMatchObject({ status: 0 });
    await untilAnswer(database, database.pods, 'TABLE t', '42');
    expect((await execute(cluster, 'shop-0', 'SET ROLE exporter; TABLE t', 'shop')).stderr).toContain(
      'permission denied',
    );
  });

  test('the exporter reads the state of each server', async () => {
    for (const [index, pod] of (await database.roles()).entries()) {
      const text = await database.ask(pod, metrics(9187));
      expect(text).toMatch(/^pg_up 1$/m);
      expect(text).toMatch(/^pg_stat_archiver_failed_count/m);
      expect(text).toContain(`\npg_replication_is_replica ${index === 0 ? 0 : 1}\n`);
      expect(cluster.pod(pod).log('metrics')).not.toMatch(/level=ERROR/);
    }
  });

  test('the container of the exporter cannot log in as the superuser', async () => {
    const pod = cluster.pod('shop-0');
    const [{ image }, { securityContext, volumeMounts }] = pod.spec.containers;
    const command = ['psql', '-w', '-h', '/var/run/postgresql', '-U', 'postgres', '-c', ''];
    const { stderr } = await pod.debug({ name: 'client', image, securityContext, volumeMounts, command });
    expect(stderr).toContain('Peer authentication failed');
  });
});

describe('standalone', () => {
  startWith(STANDALONE);

  test('an orphan that fails ends no session, and is reaped', async () => {
    // A crash of any backend resets the statistics, also where the container does not restart.
    const lastReset = () => ask(cluster, 'shop-0', 'SELECT stats_reset FROM pg_stat_bgwriter');
    const before = await lastReset();
    await database.run(0, '(sleep 1; exit 2) > /dev/null 2>&1 &');
    await pause(4);
    expect(await lastReset()).toBe(before);
    const { stdout } = await database.run(0, 'cat /proc/[0-9]*/stat');
    expect(stdout).toMatch(/^1 \(sh\) /m);
    expect(stdout).not.toMatch(/\) Z 1 /);
  });

  test('a server that is killed starts in spite of its lock files', () =>
    survives(database, 'standalone: kill -9 of the leader', () => database.kill(0)));
});
