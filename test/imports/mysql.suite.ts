/** Goal: the dumps of MySQL and MariaDB, and a server without root, end up as the owner's objects, or not at all. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Declared, FROM_SERVER, fromFile, importing, obstaclesIn } from './program';
import { Entries, loopbackAddress, Sandbox } from './sandbox';
import { Credentials, Engine, InitialData } from '../../src';
import { authority } from '../engines/shared/authority';
import { installed } from '../engines/shared/servers';
import { backedUp, backupClaim, synthesized } from '../engines/shared/synthesized';
import { BEGINS_AGAIN, DUMP_TRUNCATED, pattern, RESTORED_ALREADY } from '../messages';

const VARIABLES = { MYSQL_PWD: 'secret', HOSTNAME: 'pod' };

const PRODUCTS = [
  {
    client: 'mysql',
    dump: 'mysqldump --source-data',
    engine: Engine.mysql({ version: '9.7', asynchronous: true }),
    system: 'sid',
    install: 'mysqld --no-defaults --initialize-insecure',
    server: 'mysqld --no-defaults --mysqlx=OFF --secure-file-priv=NULL --gtid-mode=ON --enforce-gtid-consistency=ON',
    position: 'GTID_PURGED',
    earlier: () => new Sandbox([join(installed('mysql-8.0'), 'programs/bin')], '/', VARIABLES),
    // Only the source has these: a tablespace, and two functions that 9.7 lacks.
    tolerated: 'CREATE TABLESPACE theirs; ALTER TABLE orders TABLESPACE theirs',
    lacking: `CREATE TABLE hashed (id int PRIMARY KEY, hash text AS (MD5(id))); CREATE TABLE packed (id int, hash text AS (SHA1(id)))`,
  },
  {
    client: 'mariadb',
    dump: 'mariadb-dump --skip-ssl --master-data --gtid',
    engine: Engine.mariadb({ version: '11.8', asynchronous: true }),
    system: 'trixie',
    install: 'mariadb-install-db --no-defaults --force --skip-test-db --auth-root-authentication-method=normal',
    server: 'mariadbd --no-defaults',
    position: 'gtid_slave_pos',
    earlier: () => new Sandbox([], installed('bookworm'), VARIABLES),
    tolerated: 'ALTER TABLE changes ENGINE = Aria',
    // Only the source has this database.
    lacking: `CREATE SEQUENCE billing.ids; CREATE TABLE hashed (id int DEFAULT NEXTVAL(billing.ids));
      CREATE TABLE packed (id int DEFAULT NEXTVAL(billing.ids)); GRANT ALL ON billing.* TO reader`,
  },
] as const;

const SHOP: Declared = { new_shop: { user: 'app' } };

const SOURCE_SQL = `
CREATE DATABASE billing; CREATE TABLE billing.invoices (id int PRIMARY KEY) SELECT 7 AS id;
CREATE DATABASE \`old-shop\` CHARACTER SET latin1; USE \`old-shop\`;
CREATE USER legacy IDENTIFIED BY 'p@ss/word'; GRANT ALL ON \`old-shop\`.* TO legacy;
CREATE TABLE orders (id int AUTO_INCREMENT PRIMARY KEY, item text CHARACTER SET utf8mb4, picture blob);
CREATE TABLE changes (id int PRIMARY KEY);
CREATE DEFINER = legacy TRIGGER noted AFTER INSERT ON orders FOR EACH ROW INSERT INTO changes VALUES (new.id);
INSERT INTO orders (item, picture) VALUES ('ü€😀', 0x00ff0d0a27), ('DEFINER=\`a\`@\`b\`', NULL), ('a\\nUSE mysql;', '');
ALTER TABLE changes ENGINE = MyISAM ROW_FORMAT = FIXED;
CREATE DEFINER = legacy VIEW latest AS SELECT MAX(id) AS id FROM orders;
CREATE DEFINER = legacy EVENT nightly ON SCHEDULE EVERY 1 DAY STARTS '2037-01-01' DO DELETE FROM changes;
CREATE DEFINER = legacy FUNCTION five() RETURNS int DETERMINISTIC RETURN 5;
DELIMITER //
CREATE DEFINER = legacy PROCEDURE tidy() BEGIN
FLUSH TABLES;
GRANT SELECT ON orders TO legacy;
END //
DELIMITER ;
ALTER DATABASE CHARACTER SET utf8mb4 COLLATE utf8mb4_bin;`;

const CONTENT = `SELECT id, HEX(item), HEX(picture) FROM orders; SELECT * FROM changes; SELECT id, five() FROM latest;
  SELECT routine_definition FROM information_schema.routines WHERE routine_schema = DATABASE() ORDER BY routine_name`;

const DEFINERS = ['views WHERE table', 'triggers WHERE trigger', 'routines WHERE routine', 'events WHERE event']
  .map((each) => `SELECT DISTINCT definer FROM information_schema.${each}_schema = DATABASE();`)
  .join('');

describe.each(PRODUCTS)('$client', ({ client, dump, engine, system, install, server, position, ...other }) => {
  const [SOURCE, TARGET] = [loopbackAddress(), loopbackAddress()];
  const DUMP = `${dump} -h ${SOURCE} -u root --routines --events`;
  const URL = `mysql://legacy:p%40ss%2Fword@${SOURCE}:3306/old-shop`;
  const CERTIFICATE = authority(`IP:${SOURCE}`);
  let sandbox: Sandbox;

  const ask = (host: string, sql: string, database = 'mysql'): Promise<string> =>
    sandbox.run(`${client} -h ${host} -u root -NB --default-character-set=utf8mb4 ${database} << 'END'\n${sql}\nEND`);

  async function startServer(host: string, options = '', machine = sandbox): Promise<void> {
    const own = `--datadir=/tmp/${host} --innodb-buffer-pool-size=32M --innodb-flush-log-at-trx-commit=0`;
    machine.write('root.sql', "CREATE USER IF NOT EXISTS root@'%' IDENTIFIED BY 'secret';\n");
    const rest = `GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;\nDROP USER IF EXISTS root@'127.0.0.1';`;
    await machine.start(
      `${install} ${own}; echo "${rest}" | cat root.sql - > ${host}.sql
      exec ${server} ${own} --bind-address=${host} --socket=/tmp/${host}.sock --skip-name-resolve --log-bin=log \\
        --sync-binlog=0 --server-id=1 --log-bin-trust-function-creators --performance-schema=OFF \\
        --init-file=/tmp/${host}.sql ${options}`,
      `${client} -h ${host} -u root -e ''`,
    );
  }

  const runImport = (initialData: InitialData, entries: Entries = {}): Promise<string> =>
    sandbox.runJob(importing(engine, initialData, SHOP), 'restore', { entries, variables: { HOST: TARGET } });

  async function importOutput(command: string): Promise<string> {
    await sandbox.run(`mkdir -p backups; ${command} > backups/dump`);
    return runImport(fromFile('dump'));
  }

  const describeTarget = (): Promise<string> =>
    ask(
      TARGET,
      `SELECT schema_name FROM information_schema.schemata WHERE schema_name NOT RLIKE '^(mysql|sys|restored)$|_schema';
      SELECT user FROM mysql.user WHERE user IN ('legacy', 'intruder')`,
    );

  async function expectImported(log: string): Promise<void> {
    expect(log).toMatch(/^0: .*new_shop has 2 tables/s);
    expect(log).not.toMatch(/p@ss|p%40ss/);
    expect(await ask(TARGET, CONTENT, 'new_shop')).toBe(await ask(SOURCE, CONTENT, 'old-shop'));
    expect(await ask(TARGET, DEFINERS, 'new_shop')).toBe('app@%\napp@%\napp@%\napp@%');
    const write = `INSERT INTO orders () VALUES (); SELECT MAX(changes.id), MAX(engine) FROM changes, information_schema.tables
      WHERE table_schema = DATABASE()`;
    expect(await ask(TARGET, write, 'new_shop')).toBe('4\tInnoDB');
    expect(await describeTarget()).toBe('new_shop');
  }

  beforeAll(async () => {
    sandbox = new Sandbox([], installed(system), VARIABLES);
    for (const [name, text] of Object.entries(CERTIFICATE)) sandbox.write(name, text);
    await startServer(SOURCE, '--ssl-cert=/tmp/tls.crt --ssl-key=/tmp/tls.key');
    await startServer(TARGET);
    await ask(SOURCE, SOURCE_SQL);
  });
  afterEach(() =>
    ask(TARGET, 'DROP DATABASE IF EXISTS new_shop; DROP DATABASE IF EXISTS restored; DROP USER IF EXISTS app'),
  );
  afterAll(() => sandbox.end());

  test('a plain dump with definers and a position in the binary log', async () => {
    await expectImported(await importOutput(`${DUMP} old-shop 2> /dev/null`));
    await sandbox.run(`grep -aq 'DEFINER=.legacy' backups/dump; grep -aq ${position} backups/dump`);
  });

  test.each([
    ['gzipped, with its database', `--databases --add-drop-database old-shop | gzip`],
    ['without comments', '--skip-comments old-shop'],
    ['from Windows', `--hex-blob old-shop | sed '1s/^/\\xef\\xbb\\xbf/; s/$/\\r/'`],
    ['with a mode of MySQL 5.7', `--hex-blob old-shop | sed "/50003 SET sql_mode/s/= '.*'/= 'NO_AUTO_CREATE_USER'/"`],
  ])('a dump %s', async (_, rest) => expectImported(await importOutput(`${DUMP} ${rest}`)));

  test('a dump of all databases needs a choice, and brings no users', async () => {
    const refusal = await importOutput(`${DUMP} --all-databases --flush-privileges`);
    expect(refusal).toMatch(/^1: .*import-databases-differ.* databases billing, old-shop, and/s);
    await expectImported(await runImport(fromFile('dump', { databases: { new_shop: 'old-shop' } })));
    expect(await ask(TARGET, 'SELECT @@collation_database', 'new_shop')).toBe('utf8mb4_bin');
  });

  /** Returns the name of the file. */
  async function backUpSource(): Promise<string> {
    const objects = synthesized({
      name: 'old',
      engine,
      replicas: 1,
      credentials: Credentials.fromSecretName('a'),
      ...backedUp(),
    });
    const log = await sandbox.runJob(objects, 'backup', { variables: { HOST: SOURCE } });
    return /Wrote (\S+)\./.exec(log)?.[1] ?? log;
  }

  test('a backup of this library', async () => {
    await ask(SOURCE, 'CREATE TABLE cdk8s_stateful_access (login varbinary(9), db varbinary(9), access text)');
    await expectImported(await runImport(fromFile(await backUpSource(), { databases: { new_shop: 'old-shop' } })));
  });

  test('a truncated dump is refused', async () => {
    const log = await importOutput(`${DUMP} old-shop > whole; sed '/^INSERT/q' whole`);
    expect(log).toMatch(pattern`^1: .*import-file-unusable.*${DUMP_TRUNCATED}`);
  });

  test.each([
    ['ERROR 1142', "DELETE FROM mysql.user WHERE user = 'root';"],
    ['ERROR 1227', 'SELECT 1; CREATE USER intruder;'],
    ['ERROR', '\\! touch /tmp/escaped\n;'],
    ['ERROR', 'system touch /tmp/escaped\n;'],
    ['ERROR', "LOAD DATA LOCAL INFILE '/proc/self/environ' INTO TABLE changes;"],
  ])('a dump has only the privileges of the owner: %s for %s', async (error, statement) => {
    sandbox.write('statement', `${statement}\n`);
    const log = await importOutput(`${DUMP} old-shop | cat - statement`);
    expect(log).toMatch(new RegExp(`^1: .*import-(failed|obstacles).*The first.*: ${error}`, 's'));
    await sandbox.run('test ! -e escaped');
    expect(await describeTarget()).toBe('');
  });

  test('an interrupted import begins again', async () => {
    const interrupted = importOutput(`{ ${DUMP} old-shop; echo 'SELECT SLEEP(600) FROM orders;'; }`);
    const sleepers = "SELECT COUNT(*) FROM information_schema.processlist WHERE info LIKE 'SELECT SLEEP%'";
    while ((await ask(TARGET, sleepers)) === '0') await sandbox.run('sleep 0.5');
    sandbox.killLatest();
    await interrupted;
    const log = await importOutput(`${DUMP} old-shop`);
    expect(log).toContain(BEGINS_AGAIN);
    await expectImported(log);
  });

  test('a server, after a wrong password, and a later run without it', async () => {
    const wrong = await runImport(FROM_SERVER, { old: { url: URL.replace('p%40ss', 'hunter2') } });
    expect(wrong).toMatch(/^1: (?!.*hunter2).*import-failed.*Access denied/s);
    expect(await describeTarget()).toBe('');
    await expectImported(await runImport(FROM_SERVER, { old: { url: `${URL}?reconnect=true\n` } }));
    expect(await runImport(FROM_SERVER)).toMatch(pattern`^0: .*${RESTORED_ALREADY}`);
  });

  test('a server is verified against the named CA', async () => {
    const source = InitialData.fromServer({ urlSecretName: 'old', caConfigMapName: 'ca' });
    const old = { url: URL };
    expect(await runImport(source, { old, ca: authority('DNS:other') })).toMatch(/^1: .*import-failed.*SSL/s);
    await expectImported(await runImport(source, { old, ca: CERTIFICATE }));
  });

  describe('an earlier release, with only the documented privileges', () => {
    const EARLIER = loopbackAddress();
    const old = { url: `mysql://reader:secret@${EARLIER}/old-shop` };
    let machine: Sandbox;
    const change = (sql: string) =>
      machine.run(`${client} -h ${EARLIER} -u root --default-character-set=utf8mb4 << 'END'\n${sql}\nEND`);

    async function importItsDump(): Promise<string> {
      await machine.run(`${DUMP.replace(SOURCE, EARLIER)} old-shop > dump`);
      sandbox.write('backups/earlier', readFileSync(join(machine.folder, 'dump')));
      return runImport(fromFile('earlier'));
    }

    beforeAll(async () => {
      machine = other.earlier();
      for (const [name, text] of Object.entries(CERTIFICATE)) machine.write(name, text);
      await startServer(EARLIER, '--ssl-cert=/tmp/tls.crt --ssl-key=/tmp/tls.key', machine);
      await change(`CREATE USER reader IDENTIFIED BY 'secret'; ${SOURCE_SQL.replace(/legacy (?=FUNCTION|PROCEDURE)/g, 'reader ')}
        GRANT SELECT, SHOW VIEW, TRIGGER, EVENT ON \`old-shop\`.* TO reader; ${other.tolerated}`);
    });
    afterAll(() => machine.end());

    test('its dump', async () => expectImported(await importItsDump()));

    test('the server', async () => {
      const log = await runImport(FROM_SERVER, { old });
      expect(log).not.toMatch(/error/i);
      await expectImported(log);
    });

    if (client === 'mysql') {
      test('a certificate of another name needs VERIFY_CA in the URL', async () => {
        const source = InitialData.fromServer({ urlSecretName: 'old', caConfigMapName: 'ca' });
        expect(await runImport(source, { old, ca: CERTIFICATE })).toMatch(/^1: .*import-failed.*SSL/s);
        await expectImported(
          await runImport(source, { old: { url: `${old.url}?ssl-mode=VERIFY_CA` }, ca: CERTIFICATE }),
        );
      });
    }

    test('all obstacles are named at once', async () => {
      await change(`USE old-shop\n${other.lacking}; INSERT INTO hashed (id) VALUES (1);
        REVOKE SHOW VIEW ON \`old-shop\`.* FROM reader`);
      const ofTables = ['hashed', 'packed'].map((name) => expect.stringContaining(`TABLE \`${name}\`: ERROR`));
      const [ofDump, ofServer] = [await importItsDump(), await runImport(FROM_SERVER, { old })];
      expect([ofDump, ofServer].map(obstaclesIn)).toEqual([
        ofTables,
        [expect.stringContaining('SHOW VIEW command denied'), ...ofTables],
      ]);
      expect(ofServer).toMatch(/^1: (?!.*Importing).*import-obstacles/s);
      expect(await describeTarget()).toBe('');
    });
  });

  // Last, because it leaves more than the other tests.
  test('unlike an import, a restore under another name brings all databases and users', async () => {
    const file = await backUpSource();
    const log = await runImport(InitialData.fromBackupsInClaim(backupClaim(), { name: 'old' }));
    expect(log).toMatch(new RegExp(`^0: .*Restored ${file}`, 's'));
    expect(await ask(TARGET, CONTENT, 'old-shop')).toBe(await ask(SOURCE, CONTENT, 'old-shop'));
    expect((await describeTarget()).split('\n').sort()).toEqual(['billing', 'legacy', 'old-shop']);
  });
});
