import { Size } from 'cdk8s';
import { checkApplicationAccess, checkBackupAndRestore, checkExporterAccess, DATABASES, PASSWORD } from './checks';
import { mysqlImage } from './images';
import { Engine, MysqlOptions, StatefulDatabaseProps } from '../../../src';
import { PodManagementPolicy } from '../../../src/constructs/kplus';
import { snippet } from '../../docs/manual';
import { commandsOfRefusal } from '../../refusals/advice';
import { authority } from '../shared/authority';
import { metrics } from '../shared/exporter';
import { backedUp, synthesized } from '../shared/synthesized';
import { Subject, testCommonFailures, Trial, withEmptyCluster, withNewTrial } from '../shared/trial';
import { repeatWrites } from '../shared/writer';

const synthesize = (
  replicas: number,
  options: Partial<MysqlOptions> = {},
  props: Partial<StatefulDatabaseProps> = {},
): any[] =>
  synthesized(
    {
      name: 'shop',
      engine: Engine.mysql({ version: '9.7', databases: DATABASES, ...options }),
      replicas,
      credentialsSecretName: 'shop',
      resources: { memory: { limit: Size.gibibytes(1) } },
      ...backedUp(),
      ...props,
    },
    'my_shop',
  );

const SUBJECT: Subject = {
  server: 'MySQL 9.7.4',
  set: 'shop',
  imageOf: mysqlImage,
  secrets: {
    application: { password: PASSWORD },
    shop: { 'password': 'a "pass\\word\'s"\n', 'replication-password': 'another "pass\\word\'s"\n' },
    certificate: authority('DNS:*.shop-headless, DNS:shop-read-write, DNS:shop-read-only'),
  },
  synthesize,
  prepare: async (trial) => {
    await trial.ask(
      0,
      login('CREATE DATABASE IF NOT EXISTS shop; CREATE TABLE IF NOT EXISTS shop.written (number int PRIMARY KEY)'),
    );
  },
  // REPLACE, because the client repeats a number if the acknowledgement was lost.
  writer: repeatWrites(`${login('REPLACE INTO shop.written VALUES ($number)')} 2> /dev/null`),
  environment: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'shop', key: 'password' } } }],
  read: async (trial, ordinal) =>
    (await trial.ask(ordinal, 'mysql -NBe "SELECT number FROM shop.written"')).split('\n'),
  leader: async (trial) =>
    (
      await trial.ask(
        0,
        'mysql -NBe "SELECT MEMBER_HOST FROM performance_schema.replication_group_members WHERE MEMBER_ROLE = \'PRIMARY\'"',
      )
    ).split('.')[0],
};

/** A shell command that runs a statement as a client of the Service for writes. */
function login(statement: string): string {
  return `MYSQL_PWD="$(printf %s "$PASSWORD")" timeout 5 mysql --connect-timeout=2 -h shop-read-write -u root -NBe "${statement}"`;
}

let trial: Trial;
beforeAll(() => {
  trial = new Trial(SUBJECT);
});
afterAll(() => trial.end());

testCommonFailures(() => trial);

test('servers can be added and removed', async () => {
  await trial.survives('3 to 5 servers', () => trial.deploy(5), 5);
  await trial.survives('5 to 3 servers', () => trial.deploy(3));
});

test('a primary that lost its volume clones another server if the binary logs are incomplete', async () => {
  await trial.survives('a lost volume', async () => {
    for (const ordinal of [0, 1, 2])
      await trial.ask(ordinal, 'mysql -e "FLUSH BINARY LOGS; SELECT SLEEP(2); PURGE BINARY LOGS BEFORE NOW()"');
    const primary = await SUBJECT.leader(trial);
    await trial.cluster.delete(primary, 0);
    trial.cluster.loseClaim(`data-${primary}`);
    await trial.cluster.settled('shop');
    expect(trial.cluster.pod(primary).log('mysql')).toContain('Cloning from a remote group donor');
  });
});

test('if a majority is lost at once, the remaining server leaves the group and joins the others again', async () => {
  await trial.survives('the loss of two', async () => {
    await Promise.all([0, 1].map((ordinal) => trial.cluster.delete(`shop-${ordinal}`, 0)));
    await trial.cluster.settled('shop');
  });
});

test('no acknowledged writes are lost if all servers are shut down and one loses its volume', async () => {
  await trial.survives('a stop of all and a lost volume', async () => {
    await Promise.all(
      [0, 1, 2].map(async (ordinal) => {
        await trial.cluster.delete(`shop-${ordinal}`);
        if (ordinal === 0) trial.cluster.loseClaim('data-shop-0');
      }),
    );
    await trial.cluster.settled('shop');
  });
});

test('clients log in only with the password in the Secret', async () => {
  const answer = (password: string) =>
    trial.ask(1, `MYSQL_PWD="${password}" mysql -h shop-read-write -u root -NBe 'SELECT 1' 2>&1 || true`);
  expect(await answer('$(printf %s "$PASSWORD")')).toBe('1');
  expect(await answer('')).toContain('Access denied');
});

test('the replication password can be changed with the steps in the documentation', () =>
  trial.survives('another replication-password', async () => {
    trial.cluster.setSecret('shop', { ...SUBJECT.secrets!.shop, 'replication-password': 'a new one' });
    await trial.ask(0, "MYSQL_PWD='a new one' mysql -h shop-read-write -u replication -e ''");
    await trial.kill(await SUBJECT.leader(trial));
  }));

test('an application can use only its own database', () => checkApplicationAccess(trial, 'mysql'));

test('a backup is restored to a new database, but only once', () =>
  checkBackupAndRestore(trial, 'mysql', 'shop-read-write', (props) =>
    synthesized({
      engine: Engine.mysql({ version: '9.7' }),
      replicas: 1,
      credentialsSecretName: 'shop',
      ...props,
    }),
  ));

test('a backup can be made and restored with the steps in the documentation', async () => {
  await trial.ask(
    2,
    `${login('CREATE DATABASE old; CREATE TABLE old.t (a int PRIMARY KEY); INSERT INTO old.t VALUES (7)')}`,
  );
  await trial.ask(2, `${snippet('reference/engines/mysql', 'mysqldump', { NAME: 'old' })} > /tmp/old.sql`);
  await trial.ask(2, `${login('DROP DATABASE old')}`);
  await trial.ask(2, 'MYSQL_PWD="$(printf %s "$PASSWORD")" mysql -h shop-read-write -u root < /tmp/old.sql');
  await trial.cluster.until(
    'another server has it',
    async () => (await trial.ask(1, 'mysql -NBe "SELECT a FROM old.t"')) === '7',
  );
});

test('if one server does not return after all stopped, a user can choose the server that starts first', async () => {
  const objects = synthesize(3);
  objects.find(({ kind }) => kind === 'StatefulSet').spec.replicas = 2;
  trial.apply(objects);
  await Promise.all([0, 1, 2].map((ordinal) => trial.cluster.delete(`shop-${ordinal}`, 0)));
  const [, giveUp] = await commandsOfRefusal(trial.cluster, 'members-silent');
  await trial.cluster.type(giveUp);
  await trial.deploy();
  // Writes that only the lost server had are lost, so check only the first ones.
  for (const ordinal of [0, 1, 2])
    expect(await trial.ask(ordinal, 'mysql -NBe "SELECT COUNT(*) FROM shop.written WHERE number < 6"')).toBe('5');
});

test('with certificates, connections must be encrypted, and the exporter works', async () => {
  await withNewTrial(SUBJECT, synthesize(3, {}, { tlsSecretName: 'certificate', metrics: true }), async (other) => {
    const connect = (options: string) => other.ask(0, `${login('SELECT 1')} ${options} 2>&1 || true`);
    expect(await connect('--ssl-mode=VERIFY_IDENTITY --ssl-ca=/certificates/ca.crt')).toBe('1');
    expect(await other.cluster.run('shop-backup')).toMatchObject({ status: 0, stderr: '' });
    expect(await connect('--ssl-mode=DISABLED')).toContain('--require_secure_transport=ON');
    expect(await other.ask(0, metrics(9104))).toMatch(/^mysql_up 1$/m);
  });
});

test('binary logs stay within a fifth of the storage, and a server that needs a deleted log catches up', () =>
  withEmptyCluster(SUBJECT, async (other) => {
    const { cluster } = other;
    // A volume of 200 MiB is full before MySQL has initialized it.
    await other.deploy(3, synthesize(3, {}, { storage: Size.mebibytes(600) }));
    const primary = Number((await SUBJECT.leader(other)).slice(-1));
    const away = (primary + 1) % 3;
    await other.ask(
      primary,
      'mysql -e "CREATE DATABASE shop; CREATE TABLE shop.t (a int PRIMARY KEY, b int, c longblob); INSERT INTO shop.t VALUES (1, 0, REPEAT(\'x\', 1000000))"',
    );
    cluster.absent.add(`shop-${away}`);
    await cluster.delete(`shop-${away}`);
    // Each update logs the row twice, which makes 180 MB.
    await other.ask(primary, 'yes "UPDATE shop.t SET b = b + 1;" | head -n 90 | mysql');
    const logged = async (): Promise<number> =>
      Number(await other.ask(primary, 'cat /var/lib/mysql/data/binlog.0* | wc -c'));
    await cluster.until('the logs fit', async () => (await logged()) <= 120 * 2 ** 20);
    cluster.bringBack(`shop-${away}`);
    await cluster.settled('shop');
    expect(await other.ask(away, 'mysql -NBe "SELECT b FROM shop.t"')).toBe('90');
  }));

test('only the ports of the manifest are open to other pods', () =>
  withNewTrial(SUBJECT, synthesize(1), async (other) => {
    const sockets = await other.ask(0, 'cat /proc/net/tcp /proc/net/tcp6');
    const open = [...sockets.matchAll(/^ *\d+: 0+:(\w+) \S+ 0A /gm)].map(([, port]) => parseInt(port, 16));
    expect([...new Set(open)].sort()).toEqual([3306, 3307]);
  }));

test('a group of one server becomes asynchronous with the steps in the documentation', () =>
  withNewTrial(SUBJECT, synthesize(1), async (other) => {
    await other.ask(
      0,
      login('CREATE DATABASE shop; CREATE TABLE shop.kept (a int PRIMARY KEY); INSERT INTO shop.kept VALUES (7)'),
    );
    await other.deploy(1, synthesize(1, { asynchronous: true }, { podManagementPolicy: PodManagementPolicy.PARALLEL }));
    await other.ask(0, login(snippet('reference/engines/mysql', 'UNINSTALL')));
    await other.cluster.delete('shop-0');
    await other.cluster.settled('shop');
    expect(await other.ask(0, login('INSERT IGNORE INTO shop.kept VALUES (8); SELECT a FROM shop.kept'))).toBe('7\n8');
    expect(other.cluster.pod('shop-0').log('mysql')).not.toContain('[ERROR]');
  }));

test('the exporter sees no data', () =>
  withNewTrial(SUBJECT, synthesize(1, {}, { metrics: true }), (other) =>
    checkExporterAccess(other, 'mysql', 'mysql_perf_schema_replication_group_member_info'),
  ));
