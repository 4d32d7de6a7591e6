/** Goal: backups heal after the incidents of a second year, and what release 1.2.0 wrote still restores. */
import { truncateSync } from 'node:fs';
import { join } from 'node:path';
import { Cron, Duration, Size } from 'cdk8s';
import { combine } from '../fixture/example';
import { mysqlCommands } from './mysql';
import { Backups, ClaimBackupOptions, InitialData, StatefulDatabaseProps } from '../../src';

import { releasedLibrary } from '../disasters/released-library';
import { MARIADB } from '../engines/mariadb/target';
import { MYSQL } from '../engines/mysql/target';
import { ask as askSql } from '../engines/postgresql/sql';
import { POSTGRESQL } from '../engines/postgresql/target';
import { untilRelease } from '../engines/postgresql/waits';
import { backupsIn, runTask } from '../engines/shared/drill';
import { backupClaim } from '../engines/shared/synthesized';
import { Fixture, Target } from '../fixture/fixture';
import { ownSecrets } from '../fixture/program';
import { Cluster } from '../nodes/cluster';
import { BACKUP_IS_EMPTY, pattern } from '../messages';

const released = releasedLibrary('1.2.0');
const inClaim = (options: ClaimBackupOptions = {}): Props => ({
  backups: Backups.toClaim(backupClaim(), { keep: 2, ...options }),
});

type Props = Partial<StatefulDatabaseProps>;

let database: Fixture;
let cluster: Cluster;
function create(target: Target): void {
  const secrets = { application: { password: 'secret' } };
  database = new Fixture(target, { props: { replicas: 1, ...inClaim() }, secrets, heldJob: 'restore' });
  cluster = database.cluster;
}
afterEach(() => database?.end());

const program = (props: Props = {}, options = {}) => database.synthesize({ props, options });

/** The same database in a program of 1.2.0, for its backup Job. */
function releasedProgram(): any[] {
  const props: any = {
    backups: undefined,
    mayStartEmpty: undefined,
    backup: { schedule: Cron.daily(), claim: backupClaim() },
  };
  return database.synthesize({ props, library: released });
}

async function loseVolume(objects: any[]): Promise<void> {
  await cluster.powerOff('shop-0');
  cluster.loseClaim('data-shop-0');
  database.apply(objects);
  cluster.bringBack('shop-0');
  await cluster.rolledOut('shop');
}

describe('PostgreSQL', () => {
  beforeEach(() => create(POSTGRESQL));
  const sql = (statement: string) => askSql(cluster, 'shop-0', statement, 'shop');
  const backUp = (objects = program()) => runTask(cluster, objects, 'backup');

  test('the backups of a server that lost its volume neither replace nor hide the good ones', async () => {
    database.keep(combine(ownSecrets(POSTGRESQL), { props: { mayStartEmpty: true } }));
    await database.start();
    await sql('CREATE TABLE orders AS SELECT 7');
    await backUp(releasedProgram());
    await backUp();
    const good = backupsIn(cluster);
    await loseVolume(program());
    const checked = program(inClaim({ keep: 1, verify: { schedule: Cron.weekly() } }));
    await backUp(checked);
    await backUp(checked);
    expect(backupsIn(cluster)).toEqual([...good, expect.any(String)]);
    expect(await runTask(cluster, checked, 'verify')).toMatch(pattern`^1:.*${BACKUP_IS_EMPTY}.*backup-not-restorable`);
    truncateSync(join(cluster.claim('backups'), backupsIn(cluster)[2]), 500);
    expect(await runTask(cluster, checked, 'verify')).toMatch(/^1:.*backup-damaged/s);

    const restoring = (file?: string) =>
      program({ initialData: InitialData.fromBackupsInClaim(backupClaim(), { file }) });
    await database.deploy(restoring());
    expect(await runTask(cluster, restoring(), 'restore')).toMatch(/^1:.*backup-histories-differ/s);
    expect(await runTask(cluster, restoring(good[0]), 'restore')).toMatch(/^0:/);
    expect(await sql('TABLE orders')).toBe('7');
  });

  test('a full claim heals after a lower keep, and a dump that hangs ends', async () => {
    cluster.provision('backups', 32);
    await database.start();
    await sql('CREATE TABLE big AS SELECT gen_random_uuid() FROM generate_series(1, 450000)');
    await backUp();
    await backUp();
    expect(await backUp()).toMatch(/^1:.*backup-claim-full/s);
    expect(await backUp(program(inClaim({ keep: 1 })))).toMatch(/^0:/);

    database.apply(program(inClaim({ timeout: Duration.seconds(10) })));
    await database.ask(0, "psql -d shop -c 'BEGIN; LOCK big; SELECT pg_sleep(900)' > /dev/null 2>&1 &");
    await cluster.type('kubectl create job --from=cronjob/shop-backup now');
    await cluster.type('kubectl wait job/now --for=condition=Failed --timeout=10m');
  });

  test('an abandoned slot is given up before it fills the volume, and not earlier', async () => {
    await database.deploy(program({ storage: Size.mebibytes(400) }, { parameters: { wal_level: 'logical' } }));
    const write = (segments: number) =>
      sql("SELECT pg_logical_emit_message(true, '', ''), pg_switch_wal(); CHECKPOINT;".repeat(segments));
    await sql("SELECT pg_create_logical_replication_slot('gone', 'pgoutput')");
    await write(11);
    expect(await sql('SELECT wal_status FROM pg_replication_slots')).toBe('extended');
    await write(20);
    expect(await sql('SELECT wal_status FROM pg_replication_slots')).toBe('lost');
    expect(cluster.pod('shop-0').restarts).toBe(0);
  });

  test('an upgrade continues the history, so the earlier dumps rotate out', async () => {
    const before = program(inClaim({ keep: 1 }), { version: '17.10-trixie' });
    await database.deploy(before);
    await backUp(before);
    const after = program(inClaim({ keep: 1 }), { version: '18', upgradeFrom: { version: '17' } });
    database.apply(after);
    await untilRelease(database, '18');
    expect(await backUp(after)).toMatch(/^0:.*Deleted shop-/s);
  });
});

test.each([
  ['mysql', MYSQL],
  ['mariadb', MARIADB],
] as const)('a file of 1.2.0 with grants on tables, columns and routines restores to %s', async (name, target) => {
  create(target);
  database.keep(ownSecrets(target));
  database.keep({ options: { asynchronous: true } });
  const { client, server } = mysqlCommands(name, 'shop-read-write');
  const asOwner = (command: string) => database.ask(0, `MYSQL_USER=shop MYSQL_PASSWORD=secret; ${command}`);
  await database.start();
  await asOwner(client.migrate);
  await database.ask(0, server.age);
  const description = await database.ask(0, server.describe);
  expect(await runTask(cluster, releasedProgram(), 'backup')).toMatch(/^0:/);
  const [file] = backupsIn(cluster);

  const restoring = program({
    initialData: InitialData.fromBackupsInClaim(backupClaim(), { file }),
    ...inClaim({ keep: 1 }),
  });
  await loseVolume(restoring);
  expect(await runTask(cluster, restoring, 'restore')).toMatch(/^0:/);
  await database.settled();
  expect(await database.ask(0, server.describe)).toBe(description);
  expect(await asOwner(client.write)).toBe('1001');
  expect(await runTask(cluster, restoring, 'backup')).toMatch(/^0:/);
  expect(backupsIn(cluster)).toContain(file);
});
