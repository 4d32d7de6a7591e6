import { ApplicationDatabase, StatefulDatabaseProps } from '../../../src';
import { metrics } from '../shared/exporter';
import { backupClaim } from '../shared/synthesized';
import { Trial } from '../shared/trial';

/**
 * Databases for the tests of MySQL and MariaDB. In a GRANT, an unescaped underscore in `my_shop` would also match
 * `my-shop`.
 */
export const DATABASES: ApplicationDatabase[] = [
  { name: 'my_shop', credentialsSecretName: 'application', user: "shop's" },
  { name: 'my-shop', credentialsSecretName: 'application', user: 'another' },
];
export const PASSWORD = 'appli\\cation\'s "é`\n';
const CHANGED = 'changed-5f81c2';

/**
 * Checks that an application can log in with its environment and use only its own database, and that a changed password
 * replaces the old one.
 */
export async function checkApplicationAccess(trial: Trial, client: string): Promise<void> {
  const query = async (statement: string, password = '$MYSQL_PASSWORD'): Promise<string> => {
    const login = `MYSQL_PWD="${password}" ${client} -h "$MYSQL_HOST" -P "$MYSQL_PORT" -u "$MYSQL_USER" "$MYSQL_DATABASE" -NB`;
    const { status, stdout, stderr } = await trial.cluster.exec('application', 'application', [
      'sh',
      '-c',
      `${login} << 'END'\n${statement}\nEND`,
    ]);
    return (status === 0 ? stdout : stderr).trim();
  };
  const answers = (statement: string, expected: string, password?: string): Promise<void> =>
    trial.cluster.until(`${statement} is answered with ${expected}`, async () =>
      (await query(statement, password)).includes(expected),
    );

  await answers(
    'CREATE TABLE IF NOT EXISTS kept (a int PRIMARY KEY); REPLACE INTO kept VALUES (7); SELECT a FROM kept',
    '7',
  );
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

  trial.cluster.setSecret('application', { password: CHANGED });
  await trial.restart();
  await answers('SELECT a FROM kept', '7', CHANGED);
  expect(await query('SELECT 1')).toContain('Access denied');
  // The password must not be in a log, or in the binary logs for servers that were away.
  for (const ordinal of [0, 1, 2])
    expect(await trial.ask(ordinal, `grep -rlF ${CHANGED} /var/lib/mysql || true`)).toBe('');
}

/** Checks that the exporter reads the state of the server, and that its container can read no data. */
export async function checkExporterAccess(trial: Trial, client: string, metric: string): Promise<void> {
  await trial.ask(0, `${metrics(9104)} | grep '^${metric}'`);
  expect(await trial.ask(0, `${metrics(9104)} | grep '^mysql_exporter_collector_success'`)).not.toMatch(/ 0$/m);
  const { securityContext, env = [] } = trial.cluster
    .pod('shop-0')
    .spec.containers.find(({ name }: any) => name === 'metrics');
  expect(env).toEqual([]);
  // The image of the exporter has no client, so another one takes its place in the pod.
  const { image } = trial.cluster.pod('shop-0').spec.containers[0];
  const query = async (user: string): Promise<string> => {
    const command = [client, '-S', '/run/mysqld/mysqld.sock', '-u', user, '-e', 'SELECT * FROM mysql.user'];
    const volumeMounts = [{ name: 'socket', mountPath: '/run/mysqld' }];
    return (await trial.cluster.pod('shop-0').debug({ name: 'client', image, command, securityContext, volumeMounts }))
      .stderr;
  };
  expect(await query('nobody')).toContain('SELECT command denied');
  expect(await query('mysql')).toContain('Access denied');
}

type Synthesize = (props: Partial<StatefulDatabaseProps> & { readonly name: string }) => any[];

/**
 * Checks that a backup of the set `shop` contains databases, their data and users, and that it is restored only once, and only to a set without data.
 *
 * @param service Service for writes
 * @param synthesize synthesizes another set with one server
 */
export async function checkBackupAndRestore(
  trial: Trial,
  client: string,
  service: string,
  synthesize: Synthesize,
): Promise<void> {
  const execute = (statements: string): Promise<string> =>
    trial.ask(
      0,
      `MYSQL_PWD="$(printf %s "$PASSWORD")" ${client} -h ${service} -u root --default-character-set=utf8mb4 << 'END'\n${statements}\nEND`,
    );
  await execute(`
CREATE DATABASE \`an old 'one'\`; USE \`an old 'one'\`;
CREATE TABLE t (a int PRIMARY KEY, b blob, c text CHARACTER SET utf8mb4); INSERT INTO t VALUES (7, x'00ff0a', 'ü€😀');
CREATE VIEW v AS SELECT a + 1 AS a FROM t;
CREATE FUNCTION f() RETURNS int DETERMINISTIC RETURN 5;
CREATE ROLE reading; GRANT SELECT ON \`an old 'one'\`.* TO reading;
CREATE USER auditor@'%' IDENTIFIED BY 'secret'; GRANT reading TO auditor@'%'; SET DEFAULT ROLE reading ${client === 'mysql' ? 'TO' : 'FOR'} auditor@'%';`);
  const made = await trial.cluster.run('shop-backup');
  expect(made).toMatchObject({ status: 0, stdout: expect.stringMatching(/^Wrote shop-/) });
  const file = /^Wrote (.*)\.$/m.exec(made.stdout)![1];

  const restore = (FILE: string) => trial.cluster.run('again-restore', undefined, { FILE });
  trial.cluster.apply(synthesize({ name: 'again', replicas: 1, restore: { claim: backupClaim(), file } }));
  await trial.cluster.settled('again');
  expect(await restore('none.sql.gz')).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('There is no backup none.sql.gz'),
  });
  expect(await restore(file)).toMatchObject({
    status: 0,
    stderr: '',
    stdout: expect.stringContaining(`Restored ${file}.`),
  });
  const answer = (login: string) =>
    trial.cluster.exec('again-0', client, [
      'sh',
      '-c',
      `${login} "an old 'one'" -NBe 'SELECT t.a, HEX(b), HEX(c), v.a, f() FROM t, v'`,
    ]);
  expect((await answer(client)).stdout.trim()).toBe('7\t00FF0A\tC3BCE282ACF09F9880\t8\t5');
  expect(
    (
      await trial.cluster.exec('again-0', client, [
        'sh',
        '-c',
        `MYSQL_PWD=secret ${client} -h again-0.again-headless -u auditor "an old 'one'" -NBe 'SELECT a FROM t'`,
      ])
    ).stdout.trim(),
  ).toBe('7');
  expect(await restore(file)).toMatchObject({ status: 0, stdout: expect.stringContaining('is restored already') });

  const again = await trial.cluster.run('shop-backup');
  expect(again).toMatchObject({ status: 0 });
  expect(await restore(/^Wrote (.*)\.$/m.exec(again.stdout)![1])).toMatchObject({
    status: 1,
    stderr: expect.stringContaining('again has data'),
  });
  await execute("DROP USER auditor@'%'; DROP ROLE reading");
}
