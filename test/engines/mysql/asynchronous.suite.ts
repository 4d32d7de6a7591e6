/** MariaDB and MySQL with `asynchronous`. test/adopt/bench runs them on the volumes of other images, and with metrics. */
import { checkApplicationAccess, DATABASES, PASSWORD } from './checks';
import { mysqlImage } from './images';
import { Engine, StatefulDatabaseProps } from '../../../src';
import { mariadbImage } from '../mariadb/images';
import { authority } from '../shared/authority';
import { backedUp, backupClaim, synthesized } from '../shared/synthesized';
import { Trial } from '../shared/trial';
import { repeatWrites } from '../shared/writer';

const LOGIN = 'MYSQL_PWD="$(printf %s "$PASSWORD")"';

describe.each([
  { title: 'MariaDB', client: 'mariadb', version: '11.8', imageOf: mariadbImage },
  { title: 'MySQL', client: 'mysql', version: '8.4', imageOf: mysqlImage },
] as const)('$client', ({ title, client, version, imageOf }) => {
  const synthesize = (replicas: number, props: Partial<StatefulDatabaseProps> = {}): any[] =>
    synthesized(
      {
        name: 'shop',
        engine: Engine[client]({ version, asynchronous: true, databases: DATABASES }),
        replicas,
        credentialsSecretName: 'shop',
        ...backedUp(),
        ...props,
      },
      'my_shop',
    );
  const sql = (statement: string, host = 'localhost'): string =>
    `${LOGIN} timeout 20 ${client} --connect-timeout=2 -h ${host} -u root -NBe "${statement}"`;

  let trial: Trial;
  beforeAll(() => {
    trial = new Trial({
      server: `${title} ${version}, asynchronous`,
      set: 'shop',
      imageOf,
      secrets: {
        application: { password: PASSWORD },
        shop: { 'password': 'a "pass\\word\'s"\n', 'replication-password': 'another "pass\\word\'s"\n' },
        certificate: authority('DNS:secure-read-write, DNS:secure-read-only'),
      },
      synthesize,
      // Without a primary key, and with an engine that Galera and groups do not replicate.
      prepare: async () =>
        void (await trial.ask(
          0,
          sql(
            'CREATE DATABASE shop; CREATE TABLE shop.written (number int); CREATE TABLE shop.old (a int) ENGINE MyISAM',
          ),
        )),
      writer: repeatWrites(`${sql('INSERT INTO shop.written VALUES ($number)', 'shop-read-write')} 2> /dev/null`, 0.2),
      environment: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'shop', key: 'password' } } }],
      read: async (_, ordinal) => (await trial.ask(ordinal, sql('SELECT number FROM shop.written'))).split('\n'),
      leader: async () => 'shop-0',
    });
  });
  afterAll(() => trial.cluster.end());

  test('replicas get all writes, refuse their own, and go on after a restart and after a crash of the primary', async () => {
    await trial.bootstrap();
    expect(await trial.ask(1, sql('SELECT @@read_only'))).toBe('1');
    await trial.survives('rolling restart', () => checkApplicationAccess(trial, client));
    await trial.survives('kill -9 of the leader', () => trial.kill('shop-0'));
  });

  test('a replica that loses its volume copies the primary while a client writes', async () => {
    await trial.survives('a lost volume', async () => {
      await trial.cluster.powerOff('shop-2');
      trial.cluster.loseClaim('data-shop-2');
      trial.cluster.bringBack('shop-2');
      await trial.cluster.settled('shop');
    });
  });

  test('a backup is restored to servers with certificates', async () => {
    const file = /^Wrote (.*)\.$/m.exec((await trial.cluster.run('shop-backup')).stdout)![1];
    trial.cluster.apply(
      synthesize(2, { name: 'secure', tlsSecretName: 'certificate', restore: { claim: backupClaim(), file } }).filter(
        ({ kind }) => kind !== 'Pod',
      ),
    );
    await trial.cluster.settled('secure');
    expect(await trial.cluster.run('secure-restore')).toMatchObject({ status: 0 });
    await trial.cluster.until(
      'the replica has the rows',
      async () =>
        Number(
          (await trial.cluster.exec('secure-1', client, ['sh', '-c', sql('SELECT COUNT(*) FROM shop.written')])).stdout,
        ) > 5,
    );
  });

  test('a replica whose replication has stopped is not ready', async () => {
    await trial.ask(2, sql('STOP REPLICA'));
    await trial.cluster.until('shop-2 is not ready', () => !trial.cluster.areReady('shop-2'));
  });
});
