import { Size } from 'cdk8s';
import { patroniRoles } from './replication';
import { ask } from './sql';
import { POSTGRESQL } from './target';
import * as kplus from '../../../src/constructs/kplus';
import { Disaster } from '../../disasters/disaster';
import {
  backsUpWithoutConnections,
  diagnosisOf,
  importsDuringBackup,
  REPORTS_FULL_VOLUME,
  serverLog,
  small,
  withoutRestarts,
} from '../../disasters/limits';
import { testBusy } from '../../disasters/suite';
import { Edit } from '../../fixture/example';
import { Fixture } from '../../fixture/fixture';
import { pause } from '../../nodes/processes';
import { commandsOfRefusal } from '../../refusals/advice';
import { AWAITS_BACKUP, DUMP_GIVES_WAY, DUMP_WAITS, KEEPS_DATA_UNTIL_COPIED, REPLACES_DATA } from '../../messages';

/** Each segment has 16 MiB. `wal_keep_size` holds 6 of them, and a slot 21. */
async function skipSegments({ cluster }: Fixture, primary: string, count: number): Promise<void> {
  const skip = "SELECT pg_logical_emit_message(false, '', ''), pg_switch_wal(), pg_sleep(0.2);";
  await ask(cluster, primary, `${skip.repeat(count)} CHECKPOINT`);
}

/** Waits until the answer of `diagnose` fits. */
function untilDiagnosed(database: Fixture, what: string, fits: (diagnosis: string) => boolean): Promise<unknown> {
  return database.cluster.until(`diagnose ${what}`, async () => {
    await pause(5);
    return fits(await diagnosisOf(database));
  });
}

const WITHIN_SLOT: Disaster = {
  name: 'a standby misses more than wal_keep_size, and catches up from its slot',
  cause: async ({ database, database: { cluster } }) => {
    const [primary, , standby] = await patroniRoles(database);
    await cluster.powerOff(standby);
    await skipSegments(database, primary, 12);
    cluster.bringBack(standby);
    await database.settled();
    expect(serverLog(database, standby)).not.toContain(REPLACES_DATA);
  },
};

const FORMER_PRIMARY: Disaster = {
  name: 'a former primary misses more than its slot holds, and returns by itself',
  cause: async ({ database, database: { cluster }, recording }) => {
    const [former, successor] = await patroniRoles(database);
    await cluster.powerOff(former);
    await recording.moreWrites();
    await skipSegments(database, successor, 26);
    cluster.bringBack(former);
    await database.settled();
    expect(serverLog(database, former)).toContain(KEEPS_DATA_UNTIL_COPIED);
  },
};

const WITHOUT_ROOM: Disaster = {
  name: 'a standby without room for a second copy deletes its data only if another standby has them',
  cause: async ({ database, database: { cluster } }) => {
    const [primary, ...standbys] = await patroniRoles(database);
    await cluster.powerOff(...standbys);
    await skipSegments(database, primary, 26);
    const growths = standbys.map((standby) => cluster.fillClaim(`data-${standby}`, 0.15));
    cluster.bringBack(standbys[0]);
    const [reinit] = await commandsOfRefusal(cluster, 'standby-without-room', standbys[0]);
    await untilDiagnosed(database, 'names the refusal', (text) => text.includes('standby-without-room'));
    expect(serverLog(database, standbys[0])).not.toContain(REPLACES_DATA);
    cluster.bringBack(standbys[1]);
    await cluster.type(reinit);
    await database.settled();
    expect(serverLog(database, standbys[1])).toContain(REPLACES_DATA);
    for (const grow of growths) grow();
  },
};

const FULL_VOLUME: Disaster = {
  name: 'diagnose names the full volume of a primary, until it has grown',
  cause: async ({ database, database: { cluster } }) => {
    const [primary] = await patroniRoles(database);
    const grow = cluster.fillClaim(`data-${primary}`, 0.002);
    await untilDiagnosed(database, 'names the volume', (text) => text.includes('volume-full'));
    grow();
    await untilDiagnosed(database, 'no longer names it', (text) => !text.includes('volume-full'));
  },
};

/** Without segments to reuse, the server would crash at the next one, and its probe would not be asked. */
const RECYCLED_WAL: Disaster = {
  name: 'the server recycles its WAL',
  cause: async ({ database, database: { cluster } }) => {
    await skipSegments(database, 'shop-0', 6);
    const ahead = 'SELECT count(*) > 1 FROM pg_ls_waldir() WHERE name > pg_walfile_name(pg_current_wal_lsn())';
    await ask(cluster, 'shop-0', 'ALTER SYSTEM SET wal_keep_size = 0');
    await ask(cluster, 'shop-0', 'SELECT pg_reload_conf(), pg_sleep(1); CHECKPOINT');
    expect(await ask(cluster, 'shop-0', ahead)).toBe('t');
  },
};

const REMOVED_MEMBERS: Disaster = {
  name: 'the slots of removed members are dropped, and that of a user stays',
  cause: async ({ database, database: { cluster } }) => {
    await ask(cluster, 'shop-0', "SELECT pg_create_physical_replication_slot('elsewhere')");
    database.keep({ props: { replicas: 1 } });
    await database.deploy();
    await database.ask(0, `[ "$(psql -At -c 'SELECT slot_name FROM pg_replication_slots')" = elsewhere ]`);
  },
};

const migrating = (statement: string): Edit => ({
  declare: (servers) => {
    const shop = servers.addDatabase('shop');
    shop.addMigration({ image: 'postgres:17-trixie', command: ['psql', '-c', statement] });
    return shop;
  },
});

const TURNS: Disaster = {
  name: 'a backup waits for a migration, the next migration for that backup, and a dump yields to one that did not wait',
  cause: async ({ database, database: { cluster } }) => {
    const hasSession = (condition: string) =>
      database.ask(0, `psql -At -c "SELECT pid FROM pg_stat_activity WHERE ${condition}" | grep .`);
    const untilLogged = (prefix: string, container: string, text: string) =>
      cluster.until(text, () => cluster.podsNamed(prefix).some((pod) => pod.log(container).includes(text)));
    await database.client.import(40, 40);
    await database.deploy(
      migrating('DO $do$ BEGIN PERFORM pg_sleep(900); EXCEPTION WHEN query_canceled THEN END $do$'),
    );
    const sleeper = await hasSession("wait_event = 'PgSleep' AND usename = 'shop_migration'");
    cluster.provision('backups', 500);
    await cluster.type('kubectl create job slow --from=cronjob/shop-backup');
    await untilLogged('slow', 'backup', DUMP_WAITS);
    cluster.podsNamed('slow')[0].throttle('1mbit');
    await ask(cluster, 'shop-0', `SELECT pg_cancel_backend(${sleeper})`);
    await hasSession("query ~ '^COPY public.*bulk'");

    await database.deploy(migrating('ALTER TABLE disasters_bulk ADD IF NOT EXISTS note text'));
    await untilLogged('shop-shop-migrate', 'wait', AWAITS_BACKUP);

    const password = await cluster.type(
      "kubectl get secret -o go-template='{{.data.password | base64decode}}' " + migrationSecret(database),
    );
    // On the throttled link, the dump can take longer to notice than the lock timeout of the role allows.
    const lock = 'SET lock_timeout = 0; BEGIN; LOCK disasters_bulk; COMMIT';
    const early = `PGUSER=shop_migration PGPASSWORD='${password}' psql -c '${lock}'`;
    expect(await database.asApplication(early)).toMatchObject({ status: 0 });
    await untilLogged('slow', 'backup', DUMP_GIVES_WAY);
    cluster.podsNamed('slow')[0].throttle();
    await untilLogged('slow', 'backup', 'Wrote shop-');
    await untilLogged('shop-shop-migrate', 'migrate', 'ALTER TABLE');
  },
};

const REVOKED_RESERVE: Disaster = {
  name: 'the role of migrations loses the reserved connections for good when an administrator revokes them',
  cause: async ({ database, database: { cluster } }) => {
    const hasReserve = "SELECT pg_has_role('shop_migration', 'pg_use_reserved_connections', 'USAGE')";
    await database.deploy(migrating('SELECT 1'));
    expect(await ask(cluster, 'shop-0', hasReserve)).toBe('t');
    await ask(cluster, 'shop-0', 'REVOKE pg_use_reserved_connections FROM shop_migration');
    await database.ask(0, 'sh /pinned-scripts/accounts.sh once');
    expect(await ask(cluster, 'shop-0', hasReserve)).toBe('f');
  },
};

function migrationSecret({ objects }: Fixture): string {
  const job = objects.find(({ metadata }) => metadata.name.startsWith('shop-shop-migrate-'));
  const { env } = job.spec.template.spec.initContainers.at(-1);
  return env.find(({ name }: any) => name === 'PGPASSWORD').valueFrom.secretKeyRef.name;
}

const CPU_LIMIT: Disaster = {
  name: 'the primary stays while 180 sessions compete with Patroni for its CPU limit',
  cause: ({ database }) =>
    withoutRestarts(database, async () => {
      const work = "echo 'SELECT count(*) FROM (SELECT generate_series(1, 500000)) AS numbers' > /tmp/work";
      // pgbench fails if it loses a connection.
      expect(await database.asApplication(`${work}; pgbench -n -c 180 -T 70 -f /tmp/work`, 400)).toMatchObject({
        status: 0,
      });
    }),
};

testBusy(POSTGRESQL, 'three servers', small(), [
  WITHIN_SLOT,
  FORMER_PRIMARY,
  importsDuringBackup(300, 150),
  WITHOUT_ROOM,
  FULL_VOLUME,
  REMOVED_MEMBERS,
]);
testBusy(POSTGRESQL, 'standalone', small({ options: { standalone: true }, props: { replicas: 1 } }), [
  RECYCLED_WAL,
  REPORTS_FULL_VOLUME,
]);
testBusy(POSTGRESQL, 'Jobs', small({ props: { replicas: 1 } }), [
  TURNS,
  REVOKED_RESERVE,
  backsUpWithoutConnections(95, 'sleep 900 | psql', 'connection slots'),
]);

const resources = { cpu: { limit: kplus.Cpu.millis(500) }, memory: { limit: Size.gibibytes(2) } };
const limited = { props: { replicas: 2, resources }, options: { parameters: { max_connections: '220' } } };
testBusy(POSTGRESQL, 'a CPU limit', limited, [CPU_LIMIT]);
