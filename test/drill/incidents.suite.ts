/** Goal: backups heal after the incidents of a second year, and what release 1.2.0 wrote still restores. */
import { readdirSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { Cron, Duration, Size } from 'cdk8s';
import { mysqlCommands } from './mysql';
import { InitialData } from '../../src';
import * as present from '../../src';
import { releasedLibrary } from '../disasters/released-library';
import { MARIADB } from '../engines/mariadb/target';
import { MYSQL } from '../engines/mysql/target';
import { ask as askSql, execute } from '../engines/postgresql/sql';
import { POSTGRESQL } from '../engines/postgresql/target';
import { FIXED_PRIMARY } from '../engines/postgresql/variants';
import { archiveWal, untilAnswer, untilLogged } from '../engines/postgresql/waits';
import { backupsIn, runTask } from '../engines/shared/drill';
import { backupClaim } from '../engines/shared/synthesized';
import { Fixture, Target } from '../fixture/fixture';
import { earlierDefaults } from '../fixture/program';
import { Cluster } from '../nodes/cluster';
import { BACKUP_IS_EMPTY, END_OF_ARCHIVE, pattern, RECOVERS_TO, RESTORED_ALREADY } from '../messages';

const released = releasedLibrary('1.2.0');
const backup = { schedule: Cron.daily(), claim: backupClaim(), keep: 2 };
/** For programs of 1.2.0, and for servers that no bootstrap marker keeps from starting empty. */
const EARLIER = earlierDefaults(POSTGRESQL);
type Props = Partial<present.StatefulDatabaseProps>;

let database: Fixture;
let cluster: Cluster;
function create(target: Target): void {
  const secrets = { application: { password: 'secret' } };
  database = new Fixture(target, { props: { replicas: 1, backup }, secrets, heldJob: 'restore' });
  cluster = database.cluster;
}
afterEach(() => database?.end());

const program = (props: Props = {}, options = {}, library = present) =>
  database.synthesize({ props, options, library });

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
    database.keep(EARLIER);
    await database.start();
    await sql('CREATE TABLE orders AS SELECT 7');
    await backUp(program({}, {}, released));
    await backUp();
    const good = backupsIn(cluster);
    await loseVolume(program());
    const checked = program({ backup: { ...backup, keep: 1, verify: { schedule: Cron.weekly() } } });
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
    expect(await backUp(program({ backup: { ...backup, keep: 1 } }))).toMatch(/^0:/);

    database.apply(program({ backup: { ...backup, timeout: Duration.seconds(10) } }));
    await database.ask(0, "psql -d shop -c 'BEGIN; LOCK big; SELECT pg_sleep(900)' > /dev/null 2>&1 &");
    await cluster.type('kubectl create job --from=cronjob/shop-backup now');
    await cluster.type('kubectl wait job/now --for=condition=Failed --timeout=10m');
  });

  test('an abandoned slot is given up before it fills the volume, and not earlier', async () => {
    database.keep(FIXED_PRIMARY);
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

  test('a database that 1.2.0 has restored keeps its data and its logins, whatever the record says', async () => {
    database.keep(EARLIER);
    await database.deploy(program({}, {}, released));
    await sql('CREATE TABLE orders AS SELECT 7');
    await backUp(program({}, {}, released));
    const props = { initialData: InitialData.fromBackupsInClaim(backupClaim(), { file: backupsIn(cluster)[0] }) };
    await loseVolume(program(props, {}, released));
    await cluster.untilSucceeds('it is restored', () => cluster.run('shop-restore'));

    const databases = ['shop', 'stock'].map((name) => ({ name, credentialsSecretName: 'application' }));
    const updated = program(props, { databases });
    await database.deploy(updated);
    for (const name of ['shop', 'stock']) await database.ask(0, `PGPASSWORD=secret psql -U ${name} -c ''`);
    expect(await runTask(cluster, updated, 'restore')).toMatch(pattern`^0:.*${RESTORED_ALREADY}`);
    await sql("COMMENT ON DATABASE postgres IS 'restoring'");
    expect(await runTask(cluster, updated, 'restore')).toMatch(/^1:.*restore-target-has-data/s);
    expect(await backUp(updated)).toMatch(/^0:/);

    // No session can begin in this database, so nobody can count its tables.
    await sql("ALTER DATABASE shop SET session_preload_libraries = 'missing'");
    expect(await runTask(cluster, updated, 'restore')).toMatch(/^1:.*could not access file/s);
    await askSql(cluster, 'shop-0', 'ALTER DATABASE shop RESET ALL');
    expect(await sql('TABLE orders')).toBe('7');
  });

  test('an empty primary stays closed beside its archive, until it is replayed or given up', async () => {
    database.keep(EARLIER);
    const archiving = (props: Props = {}) => program({ replicas: 2, ...props }, { archive: backupClaim() });
    const loseAll = async (): Promise<string> => {
      await cluster.type('kubectl scale statefulset shop --replicas=0');
      await database.settled();
      for (const claim of ['data-shop-0', 'data-shop-1']) cluster.loseClaim(claim);
      database.apply(archiving());
      const command = await untilLogged(database, 'shop-0', 'postgresql', /kubectl .*recover\.sh.*/);
      expect((await execute(cluster, 'shop-0', 'SELECT 1')).status).not.toBe(0);
      return command;
    };
    await database.deploy(archiving());
    await backUp(archiving());
    await sql('CREATE TABLE orders AS SELECT 7');
    const recover = await loseAll();
    await cluster.type(recover);
    expect(await database.ask(1, "psql -At -d shop -c 'TABLE orders'")).toBe('7');

    await loseAll();
    database.apply(archiving({ mayStartEmpty: true }));
    await database.ask(0, "psql -d shop -c ''");

    const verifying = archiving({ backup: { ...backup, verify: { schedule: Cron.weekly() } } });
    const [backUpNow] = /kubectl .*/.exec(await runTask(cluster, verifying, 'verify'))!;
    await cluster.type(`${backUpNow} && kubectl wait job/shop-backup-now --for=condition=Complete --timeout=10m`);
    await expect(cluster.type(recover)).rejects.toThrow('archive-histories-differ');
    expect(await cluster.type(`${recover} now`)).toContain(`${RECOVERS_TO} ${END_OF_ARCHIVE}`);
  });

  test('an upgrade continues the history, so the earlier dumps and their archive rotate out', async () => {
    database.keep(FIXED_PRIMARY);
    const archive = backupClaim();
    const props = { backup: { ...backup, keep: 1 } };
    const before = program(props, { archive, version: '17.10-trixie' });
    const upgradeFrom = { version: '17' };
    const after = program(props, { archive, version: '18', upgradeFrom });
    const folders = () => readdirSync(join(cluster.claim('backups'), 'shop'));
    await database.deploy(before);
    await backUp(before);
    await database.deploy(after);
    expect(await backUp(after)).toMatch(/^0:.*Deleted shop-/s);
    expect(folders()).toHaveLength(2);
    await backUp(after);
    expect(folders()).toHaveLength(1);
  });

  test('an archive that 1.2.0 began is continued, replayed, and heals after a lower keep', async () => {
    database.keep(EARLIER);
    const options = { archive: backupClaim() };
    const order = async () => {
      await sql('CREATE TABLE IF NOT EXISTS orders (); INSERT INTO orders DEFAULT VALUES');
      await archiveWal(database, 'shop-0');
    };
    await database.deploy(program({}, options, released));
    await backUp(program({}, options, released));
    await order();
    await database.deploy(program({}, options));
    await order();
    cluster.apply(program({ name: 'again' }, options));
    await cluster.settled('again');
    await database.ask('again-0', 'sh /etc/postgresql-configuration/recover.sh shop');
    await untilAnswer(database, 'again-0', 'SELECT count(*) FROM orders', '2');

    await backUp(program({}, options));
    cluster.fillClaim('backups', 0);
    expect(await backUp(program({}, options))).toMatch(/^1:.*backup-claim-full/s);
    expect(await backUp(program({ backup: { ...backup, keep: 1 } }, options))).toMatch(/^0:/);
    const files = readdirSync(join(cluster.claim('backups'), 'shop'), { recursive: true, encoding: 'utf8' });
    expect(files.filter((name) => /\/(base-\w+|[0-9A-F]{24})$/.test(name))).toHaveLength(1);
  });
});

test.each([
  ['mysql', MYSQL],
  ['mariadb', MARIADB],
] as const)('a file of 1.2.0 with grants on tables, columns and routines restores to %s', async (name, target) => {
  create(target);
  database.keep(earlierDefaults(target));
  database.keep({ options: { asynchronous: true } });
  const { client, server } = mysqlCommands(name, 'shop-read-write');
  const asOwner = (command: string) => database.ask(0, `MYSQL_USER=shop MYSQL_PASSWORD=secret; ${command}`);
  await database.start();
  await asOwner(client.migrate);
  await database.ask(0, server.age);
  const description = await database.ask(0, server.describe);
  expect(await runTask(cluster, program({}, {}, released), 'backup')).toMatch(/^0:/);
  const [file] = backupsIn(cluster);

  const restoring = program({
    initialData: InitialData.fromBackupsInClaim(backupClaim(), { file }),
    backup: { ...backup, keep: 1 },
  });
  await loseVolume(restoring);
  expect(await runTask(cluster, restoring, 'restore')).toMatch(/^0:/);
  await database.settled();
  expect(await database.ask(0, server.describe)).toBe(description);
  expect(await asOwner(client.write)).toBe('1001');
  expect(await runTask(cluster, restoring, 'backup')).toMatch(/^0:/);
  expect(backupsIn(cluster)).toContain(file);
});
