/** The ways in which a server of PostgreSQL hangs while its Patroni goes on, and those in which it is only slow. */
import { patroniRoles } from './replication';
import { ask } from './sql';
import { Disaster } from '../../disasters/disaster';
import { withoutRestarts } from '../../disasters/limits';
import { outlastStall } from '../../disasters/stalls';
import { snippet } from '../../docs/manual';

export const STALLED_STANDBY: Disaster = {
  name: 'the volume of the synchronous standby stalls, and is replaced as the on-call page says',
  cause: async (scene) => {
    const { database, byHand } = scene;
    const { cluster } = database;
    const [, standby] = await patroniRoles(database);
    await outlastStall(scene, standby, async () => {
      byHand();
      await cluster.type(snippet('how-to/on-call', 'replace-stalled', { 'orders-2': standby }));
      await database.settled();
    });
  },
};

/** @param pid a query for the process that stops */
const stoppedProcess = (name: string, pid: string, role = 0): Disaster => ({
  name: `${name} of ${role === 0 ? 'the primary' : 'a standby'} hangs`,
  cause: async ({ database, database: { cluster }, recording }) => {
    const pod = cluster.pod((await patroniRoles(database))[role]);
    const { restarts } = pod;
    await database.run(pod.name, `kill -STOP ${await ask(cluster, pod.name, pid)}`);
    await cluster.until('its container is started again', () => pod.restarts > restarts);
    expect(pod.log('postgresql')).toContain('(server-hangs)');
    await recording.moreWrites();
  },
});

export const STOPPED_PROCESSES: readonly Disaster[] = [
  stoppedProcess('the postmaster', "SELECT split_part(pg_read_file('postmaster.pid'), chr(10), 1)"),
  stoppedProcess('the WAL sender', "SELECT pid FROM pg_stat_replication WHERE sync_state = 'sync'"),
  stoppedProcess('the WAL receiver', 'SELECT pid FROM pg_stat_wal_receiver', 2),
  {
    name: 'a lock on a catalog holds up new sessions, and kills no server',
    cause: async ({ database, database: { cluster } }) => {
      const [primary] = await patroniRoles(database);
      await withoutRestarts(database, () => ask(cluster, primary, 'LOCK pg_authid; SELECT pg_sleep(40)'));
    },
  },
];

/** The queue of the volume is a minute long, and each commit and each check of the volume waits in it. */
export const SLOW_VOLUME: Disaster = {
  name: 'a slow volume causes no failover',
  cause: async ({ database, database: { cluster } }) => {
    const [primary] = await patroniRoles(database);
    await withoutRestarts(database, () =>
      cluster.pod(primary).withSlowVolume(2 ** 20, async () => {
        const write = 'dd if=/dev/zero "of=$PGDATA.import-$n" bs=1M count=1 conv=fsync';
        const imported = await database.run(primary, `for n in $(seq 70); do ${write} & done; wait`, 300);
        expect(imported.status).toBe(0);
      }),
    );
    expect((await patroniRoles(database))[0]).toBe(primary);
  },
};
