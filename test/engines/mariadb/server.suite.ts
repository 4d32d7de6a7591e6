import { Size } from 'cdk8s';
import { mariadbImage } from './images';
import { Engine, MariadbOptions, StatefulDatabaseProps } from '../../../src';
import { snippet } from '../../docs/manual';
import { commandsOfRefusal } from '../../refusals/advice';
import {
  checkApplicationAccess,
  checkBackupAndRestore,
  checkExporterAccess,
  DATABASES,
  PASSWORD,
} from '../mysql/checks';
import { authority } from '../shared/authority';
import { metrics } from '../shared/exporter';
import { backedUp, synthesized } from '../shared/synthesized';
import { Subject, testCommonFailures, Trial, withNewTrial } from '../shared/trial';
import { repeatWrites } from '../shared/writer';

const synthesize = (
  replicas: number,
  options: Partial<MariadbOptions> = {},
  props: Partial<StatefulDatabaseProps> = {},
): any[] =>
  synthesized(
    {
      name: 'shop',
      engine: Engine.mariadb({ version: '11.8', databases: DATABASES, ...options }),
      replicas,
      credentialsSecretName: 'shop',
      resources: { memory: { limit: Size.mebibytes(512) } },
      ...backedUp(),
      ...props,
    },
    'my_shop',
  );

const SUBJECT: Subject = {
  server: 'MariaDB 11.8',
  set: 'shop',
  imageOf: mariadbImage,
  secrets: {
    application: { password: PASSWORD },
    shop: { password: 'a "pass\\word\'s"\n' },
    certificate: authority('DNS:*.shop-headless, DNS:shop-client'),
  },
  synthesize,
  prepare: async (trial) => {
    await trial.ask(
      0,
      'mariadb -e "CREATE DATABASE IF NOT EXISTS shop; CREATE TABLE IF NOT EXISTS shop.written (number int PRIMARY KEY)"',
    );
  },
  // REPLACE, because the client repeats a number if the acknowledgement was lost.
  writer: repeatWrites(
    'MYSQL_PWD="$(printf %s "$PASSWORD")" timeout 5 mariadb --connect-timeout=2 -h shop-client -u root -e "REPLACE INTO shop.written VALUES ($number)" 2> /dev/null',
  ),
  environment: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'shop', key: 'password' } } }],
  read: async (trial, ordinal) =>
    (await trial.ask(ordinal, 'mariadb -NBe "SELECT number FROM shop.written"')).split('\n'),
  // Galera has no leader: all servers are equal.
  leader: async () => 'shop-0',
};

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
  const login = (password: string) =>
    trial.ask(1, `MYSQL_PWD="${password}" mariadb --skip-ssl -h shop-client -u root -NBe 'SELECT 1' 2>&1 || true`);
  expect(await login('$(printf %s "$PASSWORD")')).toBe('1');
  expect(await login('')).toContain('Access denied');
});

test('an application can use only its own database', () => checkApplicationAccess(trial, 'mariadb'));

test('a backup is restored to a new database, but only once', () =>
  checkBackupAndRestore(trial, 'mariadb', 'shop-client', (props) =>
    synthesized({
      engine: Engine.mariadb({ version: '11.8' }),
      replicas: 1,
      credentialsSecretName: 'shop',
      ...props,
    }),
  ));

test('a backup can be made and restored with the steps in the documentation', async () => {
  await trial.ask(
    2,
    'mariadb -e "CREATE DATABASE old; CREATE TABLE old.t (a int PRIMARY KEY); INSERT INTO old.t VALUES (7); CREATE USER reader"',
  );
  await trial.ask(
    2,
    `${snippet('reference/engines/mariadb', 'mariadb-dump', { NAME: 'old' })} > /tmp/old.sql; mariadb-dump --system=users --insert-ignore > /tmp/users.sql`,
  );
  await trial.ask(
    2,
    'mariadb -e "DROP DATABASE old; DROP USER reader"; mariadb < /tmp/old.sql; mariadb < /tmp/users.sql',
  );
  expect(await trial.ask(1, 'mariadb -NBe "SELECT a, user FROM old.t, mysql.user WHERE user = \'reader\'"')).toBe(
    '7\treader',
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
    expect(await trial.ask(ordinal, 'mariadb -NBe "SELECT COUNT(*) FROM shop.written WHERE number < 6"')).toBe('5');
});

test('with certificates, connections must be encrypted, new servers copy others over TLS, and the exporter works', async () => {
  await withNewTrial(SUBJECT, synthesize(3, {}, { tlsSecretName: 'certificate', metrics: true }), async (other) => {
    expect(other.cluster.pod('shop-1').log('mariadb')).toContain("Decrypting with cert='/certificates/tls.crt'");
    const connect = (options: string) =>
      other.ask(
        1,
        `MYSQL_PWD="$(printf %s "$PASSWORD")" mariadb -h shop-client -u root -NBe 'SELECT 1' ${options} 2>&1 || true`,
      );
    expect(await connect('--ssl-verify-server-cert --ssl-ca=/certificates/ca.crt')).toBe('1');
    expect(await other.cluster.run('shop-backup')).toMatchObject({ status: 0, stderr: '' });
    expect(await connect('--skip-ssl')).toContain('--require_secure_transport=ON');
    expect(await other.ask(0, metrics(9104))).toMatch(/^mysql_global_status_wsrep_cluster_size 3$/m);
  });
});

const PODS = ['shop-0', 'shop-1', 'shop-2'];
const insert = (...numbers: readonly number[]): string =>
  `mariadb -e "${numbers.map((number) => `INSERT INTO shop.written VALUES (${number});`).join(' ')}"`;

/** Runs a check with a new cluster whose table has the row 1. */
const withTable = (check: (other: Trial) => Promise<void>): Promise<void> =>
  withNewTrial(SUBJECT, synthesize(3), async (other) => {
    await SUBJECT.prepare!(other);
    await other.ask(0, insert(1));
    await check(other);
  });

async function expectRows(other: Trial, ...numbers: readonly number[]): Promise<void> {
  await other.cluster.settled('shop');
  for (const ordinal of [0, 1, 2]) expect(await SUBJECT.read(other, ordinal)).toEqual(numbers.map(String));
}

test('without certificates, a server that is no pod of the set cannot join', () =>
  withTable(async (other) => {
    const settings = [
      'datadir=/tmp',
      'socket=/tmp/socket',
      'binlog_format=ROW',
      'wsrep_on=ON',
      'wsrep_provider=/usr/lib/galera/libgalera_smm.so',
      'wsrep_cluster_name=shop',
      'wsrep_cluster_address=gcomm://shop-0.shop-headless,shop-1.shop-headless',
      'wsrep_sst_method=mariabackup',
      'wsrep_node_address=$(POD_IP)',
    ];
    const env = [{ name: 'POD_IP', valueFrom: { fieldRef: { fieldPath: 'status.podIP' } } }];
    const containers = [
      {
        name: 'stranger',
        image: 'mariadb:11.8',
        command: ['mariadbd', ...settings.map((setting) => `--${setting}`)],
        env,
      },
    ];
    other.cluster.apply([
      {
        kind: 'Pod',
        metadata: { name: 'stranger' },
        spec: { securityContext: { runAsUser: 999, runAsGroup: 999 }, containers },
      },
    ]);
    const outcome = (): string | undefined =>
      /Shifting OPEN -> PRIMARY|failed to reach primary view/.exec(other.cluster.pod('stranger').log('stranger'))?.[0];
    await other.cluster.until('the stranger has joined or given up', () => outcome() !== undefined);
    expect(outcome()).toBe('failed to reach primary view');
    for (const pod of ['shop-0', 'shop-1'])
      expect(other.cluster.pod(pod).log('mariadb')).toContain('not found in allowlist');
  }));

test('the cluster returns by itself after the loss of its majority', () =>
  withTable(async (other) => {
    const { cluster } = other;
    // Two are killed at once. The third one need not restart.
    await cluster.powerOff('shop-0', 'shop-1');
    await cluster.until('shop-2 has no majority', () => !cluster.areReady('shop-2'));
    cluster.bringBack('shop-0', 'shop-1');
    await expectRows(other, 1);
    expect(cluster.pod('shop-2').restarts).toBe(0);

    // One is killed while another one is drained.
    cluster.absent.add('shop-0');
    await cluster.delete('shop-0');
    await other.ask(1, insert(2));
    await cluster.powerOff('shop-1');
    cluster.bringBack('shop-0', 'shop-1');
    await expectRows(other, 1, 2);

    // Two are killed, and one of them returns without its volume.
    await other.ask(2, insert(3));
    await cluster.powerOff('shop-0', 'shop-1');
    cluster.loseClaim('data-shop-0');
    cluster.bringBack('shop-0', 'shop-1');
    await expectRows(other, 1, 2, 3);
  }));

test.each([
  ['while the others run', false],
  ['while all start', true],
])('a server that was given up returns %s, and gets their rows when its claim is deleted', (_, isCold) =>
  withTable(async (other) => {
    const { cluster } = other;
    // These two confirm transactions, but cannot apply them.
    for (const ordinal of [0, 1]) {
      await other.ask(ordinal, 'mariadb -NBe "SELECT 1 FROM shop.written" | grep 1');
      void cluster.exec(
        `shop-${ordinal}`,
        'mariadb',
        ['mariadb', '-e', 'SET GLOBAL wsrep_desync = ON; LOCK TABLES shop.written READ; SELECT SLEEP(600)'],
        600,
      );
      await other.ask(ordinal, 'mariadb -e "SHOW PROCESSLIST" | grep "User sleep"');
    }
    await other.ask(2, insert(101, 102, 103, 104, 105, 106, 107, 108, 109));
    await cluster.powerOff(...PODS);
    cluster.bringBack('shop-0', 'shop-1');
    await cluster.until(
      'the log names a command',
      () => cluster.pods.get('shop-0')?.log('mariadb').includes('touch /var/lib/mysql/first') ?? false,
    );
    await other.ask(0, 'touch /var/lib/mysql/first');
    await cluster.until('both run', () => cluster.areReady('shop-0', 'shop-1'));
    // With more transactions than shop-2 has, it would be sent only the last ones. With fewer, it would start first.
    const written = Array.from({ length: isCold ? 1 : 12 }, (__, index) => 201 + index);
    await other.ask(0, insert(...written));
    if (isCold) await cluster.powerOff('shop-0', 'shop-1');
    cluster.bringBack(...PODS);
    const [deleteData] = await commandsOfRefusal(cluster, 'other-history');
    expect(deleteData).toContain('delete pvc data-shop-2');
    await cluster.type(deleteData);
    await expectRows(other, 1, ...written);
  }),
);

test('a row that was written on one server can be read at once on another', () =>
  withTable(async (other) => {
    // The lock delays the applier of shop-1, as a high load does.
    void other.cluster.exec('shop-1', 'mariadb', [
      'mariadb',
      '-e',
      'CREATE TABLE shop.slow (a int PRIMARY KEY); LOCK TABLES shop.slow READ; SELECT SLEEP(10)',
    ]);
    await other.ask(1, 'mariadb -e "SHOW PROCESSLIST" | grep "User sleep"');
    await other.ask(0, 'mariadb -e "INSERT INTO shop.slow VALUES (1); INSERT INTO shop.written VALUES (2)"');
    expect(await SUBJECT.read(other, 1)).toEqual(['1', '2']);
  }));

test('the exporter sees no data', () =>
  withNewTrial(SUBJECT, synthesize(1, {}, { metrics: true }), (other) =>
    checkExporterAccess(other, 'mariadb', 'mysql_global_status_wsrep_cluster_size 1'),
  ));
