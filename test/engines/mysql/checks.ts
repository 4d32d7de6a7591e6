/** What the suites of MySQL and MariaDB have in common. */
import { Credentials } from '../../../src';
import { Fixture, FixtureProps } from '../../fixture/fixture';
import { PODS } from '../../fixture/target';
import { commandsOfRefusal } from '../../refusals/advice';
import { metrics } from '../shared/exporter';
import { applyCopy, backUp, outputOf, OWN_CREDENTIALS } from '../shared/steps';
import { backedUp } from '../shared/synthesized';
import { pattern, RESTORED_ALREADY } from '../../messages';

/** With a backup. In a GRANT, an unescaped underscore in `my_shop` would also match `my-shop`. */
export const ODD_NAMES: FixtureProps = {
  props: { ...OWN_CREDENTIALS, ...backedUp() },
  secrets: {
    credentials: { 'password': 'a "pass\\word\'s"\n', 'replication-password': 'another "pass\\word\'s"\n' },
    application: { password: 'appli\\cation\'s "é` 5f81c2\n' },
  },
  declare: (servers) => {
    const credentials = Credentials.fromSecretName('application');
    servers.addDatabase('my-shop', { credentials, user: 'another' });
    return servers.addDatabase('my_shop', { credentials, user: "shop's" });
  },
};

/** A command for a server's container, which logs in as root at the Service for writes. */
export function rootLogin({ target }: Fixture): string {
  const client = target.descriptor.name;
  const service = client === 'mysql' ? 'shop-read-write' : 'shop-client';
  return `MYSQL_PWD="$(printf %s "$PASSWORD")" ${client} -h ${service} -u root --default-character-set=utf8mb4 -NB`;
}

export const asRoot = (database: Fixture, statements: string): Promise<string> =>
  database.ask(0, `${rootLogin(database)} << 'END'\n${statements}\nEND`);

/** Checks that the application of `ODD_NAMES` can use only its own database, and that no file has its password. */
export async function checkApplicationAccess(database: Fixture): Promise<void> {
  const client = database.target.descriptor.name;
  const query = async (statement: string, password = '$MYSQL_PASSWORD', user = '$MYSQL_USER'): Promise<string> => {
    const login = `MYSQL_PWD="${password}" ${client} -h "$MYSQL_HOST" -P "$MYSQL_PORT" -u "${user}" "$MYSQL_DATABASE" -NB`;
    const { status, stdout, stderr } = await database.asApplication(`${login} << 'END'\n${statement}\nEND`);
    return (status === 0 ? stdout : stderr).trim();
  };
  const keep = 'CREATE TABLE IF NOT EXISTS kept (a int PRIMARY KEY); REPLACE INTO kept VALUES (7); SELECT a FROM kept';
  await database.cluster.until('the application keeps a row', async () => (await query(keep)) === '7');
  expect(await query("SHOW DATABASES LIKE 'my%'")).toBe('my_shop');
  for (const refused of [
    'CREATE DATABASE more',
    'CREATE USER more',
    'SELECT * FROM mysql.user',
    "GRANT ALL ON my_shop.* TO 'another'@'%'",
    'USE `my-shop`',
  ]) {
    expect(await query(refused)).toMatch(/denied/);
  }
  expect(await query('SELECT 1', 'wrong')).toContain('Access denied');
  expect(await query('SELECT 1', '', 'root')).toContain('Access denied');
  // The password must not be in a log, or in the binary logs for servers that were away.
  for (const pod of PODS) expect(await database.ask(pod, "grep -rlF ' 5f81c2' /var/lib/mysql || true")).toBe('');
}

/** Checks that the exporter reads the state of the server, and that its container can read no data. */
export async function checkExporterAccess(database: Fixture, metric: string): Promise<void> {
  const client = database.target.descriptor.name;
  await database.ask(0, `${metrics(9104)} | grep '^${metric}'`);
  expect(await database.ask(0, `${metrics(9104)} | grep '^mysql_exporter_collector_success'`)).not.toMatch(/ 0$/m);
  const { securityContext, env = [] } = database.cluster
    .pod('shop-0')
    .spec.containers.find(({ name }: any) => name === 'metrics');
  expect(env.filter(({ valueFrom }: any) => valueFrom?.secretKeyRef)).toEqual([]);
  // The image of the exporter has no client, so another one takes its place in the pod.
  const { image } = database.cluster.pod('shop-0').spec.containers[0];
  const query = async (user: string): Promise<string> => {
    const command = [client, '-S', '/run/mysqld/mysqld.sock', '-u', user, '-e', 'SELECT * FROM mysql.user'];
    const volumeMounts = [{ name: 'socket', mountPath: '/run/mysqld' }];
    return (
      await database.cluster.pod('shop-0').debug({ name: 'client', image, command, securityContext, volumeMounts })
    ).stderr;
  };
  expect(await query('nobody')).toContain('SELECT command denied');
  expect(await query('mysql')).toContain('Access denied');
}

/** Checks that a backup has databases, their data and users, and that it is restored only once, and only to an empty set. */
export async function checkBackupAndRestore(database: Fixture): Promise<void> {
  const client = database.target.descriptor.name;
  const statements = `
CREATE DATABASE \`an old 'one'\`; USE \`an old 'one'\`;
CREATE TABLE t (a int PRIMARY KEY, b blob, c text CHARACTER SET utf8mb4); INSERT INTO t VALUES (7, x'00ff0a', 'ü€😀');
CREATE VIEW v AS SELECT a + 1 AS a FROM t;
CREATE FUNCTION f() RETURNS int DETERMINISTIC RETURN 5;
CREATE ROLE reading; GRANT SELECT ON \`an old 'one'\`.* TO reading;
CREATE USER auditor@'%' IDENTIFIED BY 'secret'; GRANT reading TO auditor@'%'; SET DEFAULT ROLE reading ${client === 'mysql' ? 'TO' : 'FOR'} auditor@'%';`;
  await asRoot(database, statements);
  const backup = await backUp(database);
  const copy = applyCopy(database, backup);
  const restore = async (FILE = backup) => {
    const result = await database.cluster.run('again-restore', undefined, { FILE });
    return `${result.status}: ${outputOf(result)}`;
  };
  expect(await restore('none.sql.gz')).toMatch(/^1: .*Refused \(backup-missing\).*none\.sql\.gz/s);
  expect(await restore()).toMatch(/^0: .*Restored shop-\S+$/s);
  await copy.settled();
  const read = (login: string, columns: string) =>
    copy.ask(0, `${login} "an old 'one'" -NBe 'SELECT ${columns} FROM t, v'`);
  expect(await read(client, 't.a, HEX(b), HEX(c), v.a, f()')).toBe('7\t00FF0A\tC3BCE282ACF09F9880\t8\t5');
  expect(await read(`MYSQL_PWD=secret ${client} -h again-0.again-headless -u auditor`, 't.a')).toBe('7');
  expect(await restore()).toMatch(pattern`^0: .*${RESTORED_ALREADY}`);
  expect(await restore(await backUp(database))).toMatch(/^1: .*Refused \(restore-target-has-data\)/s);
  await asRoot(database, "DROP USER auditor@'%'; DROP ROLE reading");
}

/** Kills all servers. The last returns only after the command in the log of the others has given it up. */
export async function giveUpLastServer(database: Fixture): Promise<void> {
  const { cluster } = database;
  await cluster.powerOff(...PODS);
  await cluster.type('kubectl scale statefulset/shop --replicas=2');
  cluster.bringBack(...PODS);
  const [, giveUp] = await commandsOfRefusal(cluster, 'members-silent');
  await cluster.type(giveUp);
  await database.deploy();
}
