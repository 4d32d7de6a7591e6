/** Goal: backups heal after the incidents of a second year, and what release 1.2.0 wrote still restores. */
import { readdirSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { Cron, Duration, Size, Testing } from 'cdk8s';
import { mysqlCommands } from './mysql';
import * as present from '../../src';
import { releasedLibrary } from '../disasters/released-library';
import { mariadbImage } from '../engines/mariadb/images';
import { mysqlImage } from '../engines/mysql/images';
import { postgresqlImage } from '../engines/postgresql/images';
import { ask as askSql, execute } from '../engines/postgresql/sql';
import { ask, backupsIn, deploy, runTask, stop } from '../engines/shared/drill';
import { backupClaim } from '../engines/shared/synthesized';
import { Cluster, ClusterProps } from '../nodes/cluster';

const released = releasedLibrary('1.2.0');
const backup = { schedule: Cron.daily(), claim: backupClaim(), keep: 2 };
const databases = [{ name: 'shop', credentialsSecretName: 'passwords' }];
type Props = Partial<present.StatefulDatabaseProps>;

let cluster: Cluster;
function start(imageOf: ClusterProps['imageOf']): void {
  cluster = new Cluster({ imageOf, secrets: { passwords: { 'password': 'secret', 'replication-password': 'other' } } });
}
afterEach(() => cluster.end());

function synthesize(library: typeof present, engine: present.DatabaseEngine, props: Props): any[] {
  const chart = Testing.chart();
  const common = { replicas: 1, storage: Size.gibibytes(1), credentialsSecretName: 'passwords' };
  new library.StatefulDatabase(chart, 'db', { ...common, engine, backup, ...props });
  return Testing.synth(chart);
}

async function loseVolume(objects: any[]): Promise<void> {
  cluster.absent.add('db-0');
  await cluster.delete('db-0', 0);
  cluster.loseClaim('data-db-0');
  cluster.apply(objects);
  cluster.bringBack('db-0');
  await cluster.settled('db');
}

describe('PostgreSQL', () => {
  beforeEach(() => start(postgresqlImage));
  const program = (props: Props = {}, options = {}, library = present) =>
    synthesize(library, library.Engine.postgresql({ version: '17', databases, ...options }), props);
  const sql = (statement: string) => askSql(cluster, 'db-0', statement, 'shop');
  const backUp = (objects = program()) => runTask(cluster, objects, 'backup');

  test('the backups of a server that lost its volume neither replace nor hide the good ones', async () => {
    await deploy(cluster, program());
    await sql('CREATE TABLE orders AS SELECT 7');
    await backUp(program({}, {}, released));
    await backUp();
    const good = backupsIn(cluster);
    await loseVolume(program());
    const checked = program({ backup: { ...backup, keep: 1, verify: { schedule: Cron.weekly() } } });
    await backUp(checked);
    await backUp(checked);
    expect(backupsIn(cluster)).toEqual([...good, expect.any(String)]);
    expect(await runTask(cluster, checked, 'verify')).toMatch(/^1:.*has no data.*backup-not-restorable/s);
    truncateSync(join(cluster.claim('backups'), backupsIn(cluster)[2]), 500);
    expect(await runTask(cluster, checked, 'verify')).toMatch(/^1:.*backup-damaged/s);

    const restoring = (file?: string) => program({ restore: { claim: backupClaim(), file } });
    await deploy(cluster, restoring());
    expect(await runTask(cluster, restoring(), 'restore')).toMatch(/^1:.*backup-histories-differ/s);
    expect(await runTask(cluster, restoring(good[0]), 'restore')).toMatch(/^0:/);
    expect(await sql('TABLE orders')).toBe('7');
  });

  test('a full claim heals after a lower keep, and a dump that hangs ends', async () => {
    cluster.provision('backups', 32);
    await deploy(cluster, program());
    await sql('CREATE TABLE big AS SELECT gen_random_uuid() FROM generate_series(1, 450000)');
    await backUp();
    await backUp();
    expect(await backUp()).toMatch(/^1:.*backup-claim-full/s);
    expect(await backUp(program({ backup: { ...backup, keep: 1 } }))).toMatch(/^0:/);

    cluster.apply(program({ backup: { ...backup, timeout: Duration.seconds(10) } }));
    await ask(cluster, 'db-0', "psql -d shop -c 'BEGIN; LOCK big; SELECT pg_sleep(900)' > /dev/null 2>&1 &");
    await cluster.type('kubectl create job --from=cronjob/db-backup now');
    await cluster.type('kubectl wait job/now --for=condition=Failed --timeout=10m');
  });

  test('an abandoned slot is given up before it fills the volume, and not earlier', async () => {
    await deploy(cluster, program({ storage: Size.mebibytes(400) }, { parameters: { wal_level: 'logical' } }));
    const write = (segments: number) =>
      sql("SELECT pg_logical_emit_message(true, '', ''), pg_switch_wal(); CHECKPOINT;".repeat(segments));
    await sql("SELECT pg_create_logical_replication_slot('gone', 'pgoutput')");
    await write(11);
    expect(await sql('SELECT wal_status FROM pg_replication_slots')).toBe('extended');
    await write(20);
    expect(await sql('SELECT wal_status FROM pg_replication_slots')).toBe('lost');
    expect(cluster.pod('db-0').restarts).toBe(0);
  });

  test('a database that 1.2.0 has restored keeps its data and its logins, whatever the record says', async () => {
    await deploy(cluster, program({}, {}, released));
    await sql('CREATE TABLE orders AS SELECT 7');
    await backUp(program({}, {}, released));
    const props = { restore: { claim: backupClaim(), file: backupsIn(cluster)[0] } };
    await loseVolume(program(props, {}, released));
    await cluster.untilSucceeds('it is restored', () => cluster.run('db-restore'));

    const updated = program(props, { databases: [...databases, { ...databases[0], name: 'stock' }] });
    await deploy(cluster, updated);
    for (const name of ['shop', 'stock']) await ask(cluster, 'db-0', `PGPASSWORD=secret psql -U ${name} -c ''`);
    expect(await runTask(cluster, updated, 'restore')).toMatch(/^0:.*is restored already/s);
    await sql("COMMENT ON DATABASE postgres IS 'restoring'");
    expect(await runTask(cluster, updated, 'restore')).toMatch(/^1:.*restore-target-has-data/s);
    expect(await backUp(updated)).toMatch(/^0:/);

    // No session can begin in this database, so nobody can count its tables.
    await sql("ALTER DATABASE shop SET session_preload_libraries = 'missing'");
    expect(await runTask(cluster, updated, 'restore')).toMatch(/^1:.*could not access file/s);
    await askSql(cluster, 'db-0', 'ALTER DATABASE shop RESET ALL');
    expect(await sql('TABLE orders')).toBe('7');
  });

  test('an empty primary stays closed beside its archive, until it is replayed or given up', async () => {
    const archiving = (props: Props = {}) => program({ replicas: 2, ...props }, { archive: backupClaim() });
    const loseAll = async (): Promise<string> => {
      await stop(cluster, archiving());
      for (const claim of ['data-db-0', 'data-db-1']) cluster.loseClaim(claim);
      cluster.apply(archiving());
      const command = () => /kubectl .*recover\.sh.*/.exec(cluster.pods.get('db-0')?.log('postgresql') ?? '')?.[0];
      await cluster.until('the primary refuses', () => command() !== undefined);
      expect((await execute(cluster, 'db-0', 'SELECT 1')).status).not.toBe(0);
      return command()!;
    };
    await deploy(cluster, archiving());
    await backUp(archiving());
    await sql('CREATE TABLE orders AS SELECT 7');
    const recover = await loseAll();
    await cluster.type(recover);
    expect(await ask(cluster, 'db-1', "psql -At -d shop -c 'TABLE orders'")).toBe('7');

    await loseAll();
    cluster.apply(archiving({ mayStartEmpty: true }));
    await ask(cluster, 'db-0', "psql -d shop -c ''");

    const verifying = archiving({ backup: { ...backup, verify: { schedule: Cron.weekly() } } });
    const [backUpNow] = /kubectl .*/.exec(await runTask(cluster, verifying, 'verify'))!;
    await cluster.type(`${backUpNow} && kubectl wait job/db-backup-now --for=condition=Complete --timeout=10m`);
    await expect(cluster.type(recover)).rejects.toThrow('archive-histories-differ');
    expect(await cluster.type(`${recover} now`)).toContain('recovers to the end of the archive');
  });

  test('an upgrade continues the history, so the earlier dumps and their archive rotate out', async () => {
    const archive = backupClaim();
    const props = { backup: { ...backup, keep: 1 } };
    const before = program(props, { archive, version: '17.10-trixie' });
    const upgradeFrom = { version: '17' };
    const after = program(props, { archive, version: '18', upgradeFrom });
    const folders = () => readdirSync(join(cluster.claim('backups'), 'db'));
    await deploy(cluster, before);
    await backUp(before);
    await deploy(cluster, after);
    expect(await backUp(after)).toMatch(/^0:.*Deleted db-/s);
    expect(folders()).toHaveLength(2);
    await backUp(after);
    expect(folders()).toHaveLength(1);
  });

  test('an archive that 1.2.0 began is continued, replayed, and heals after a lower keep', async () => {
    const options = { archive: backupClaim() };
    const order = async () => {
      await sql('CREATE TABLE IF NOT EXISTS orders (); INSERT INTO orders DEFAULT VALUES');
      const segment = await sql('SELECT pg_walfile_name(pg_switch_wal())');
      await ask(cluster, 'db-0', `ls /archive/db/*/${segment}*`);
    };
    await deploy(cluster, program({}, options, released));
    await backUp(program({}, options, released));
    await order();
    await deploy(cluster, program({}, options));
    await order();
    await deploy(cluster, program({ name: 'again' }, options));
    await ask(cluster, 'again-0', 'sh /etc/postgresql-configuration/recover.sh db');
    const count = () => execute(cluster, 'again-0', 'SELECT count(*) FROM orders', 'shop');
    await cluster.until('both orders are back', async () => (await count()).stdout === '2\n');

    await backUp(program({}, options));
    cluster.fillClaim('backups', 0);
    expect(await backUp(program({}, options))).toMatch(/^1:.*backup-claim-full/s);
    expect(await backUp(program({ backup: { ...backup, keep: 1 } }, options))).toMatch(/^0:/);
    const files = readdirSync(join(cluster.claim('backups'), 'db'), { recursive: true, encoding: 'utf8' });
    expect(files.filter((name) => /\/(base-\w+|[0-9A-F]{24})$/.test(name))).toHaveLength(1);
  });
});

test.each([
  ['mysql', '9.7', mysqlImage],
  ['mariadb', '11.8', mariadbImage],
] as const)(
  'a file of 1.2.0 with grants on tables, columns and routines restores to %s',
  async (name, version, image) => {
    start(image);
    const program = (props: Props = {}, library = present) =>
      synthesize(library, library.Engine[name]({ version, databases, asynchronous: true }), props);
    const { client, server } = mysqlCommands(name, 'db-read-write');
    const asOwner = (command: string) => ask(cluster, 'db-0', `MYSQL_USER=shop MYSQL_PASSWORD=secret; ${command}`);
    await deploy(cluster, program());
    await asOwner(client.migrate);
    await ask(cluster, 'db-0', server.age);
    const description = await ask(cluster, 'db-0', server.describe);
    expect(await runTask(cluster, program({}, released), 'backup')).toMatch(/^0:/);
    const [file] = backupsIn(cluster);

    const restoring = program({ restore: { claim: backupClaim(), file }, backup: { ...backup, keep: 1 } });
    await loseVolume(restoring);
    expect(await runTask(cluster, restoring, 'restore')).toMatch(/^0:/);
    expect(await ask(cluster, 'db-0', server.describe)).toBe(description);
    expect(await asOwner(client.write)).toBe('1001');
    expect(await runTask(cluster, restoring, 'backup')).toMatch(/^0:/);
    expect(backupsIn(cluster)).toContain(file);
  },
);
