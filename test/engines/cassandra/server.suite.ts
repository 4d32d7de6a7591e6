import { Size } from 'cdk8s';
import { cassandraImage } from './images';
import { ApplicationDatabase, CassandraOptions, Engine, StatefulDatabaseProps } from '../../../src';
import { snippet } from '../../docs/manual';
import { authority } from '../shared/authority';
import { metrics } from '../shared/exporter';
import { synthesized } from '../shared/synthesized';
import { Subject, testCommonFailures, Trial, withNewTrial } from '../shared/trial';

const DATABASES: ApplicationDatabase[] = [
  { name: 'Stock', user: 'the "clerk"', credentialsSecretName: 'application' },
  { name: 'another', credentialsSecretName: 'application' },
];

const synthesize = (
  replicas: number,
  options: Partial<CassandraOptions> = {},
  props: Partial<StatefulDatabaseProps> = {},
): any[] =>
  synthesized(
    {
      name: 'orders',
      engine: Engine.cassandra({ version: '5.0', databases: DATABASES, ...options }),
      replicas,
      credentialsSecretName: 'orders',
      metrics: true,
      resources: { memory: { limit: Size.mebibytes(1366) } },
      ...props,
    },
    'Stock',
  );

/** A shell command that runs CQL, as in the documentation of the engine. */
const cql = (text: string): string => `cqlsh -u cassandra -p "$PASSWORD" 127.0.0.1 <<'END'\n${text}\nEND`;

/**
 * Writes one number after another. The servers change their addresses with their pods, so after an error it resolves
 * the Service again.
 */
const WRITER = `import logging, os, time
from cassandra import ConsistencyLevel
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster, ExecutionProfile, EXEC_PROFILE_DEFAULT
from cassandra.policies import DCAwareRoundRobinPolicy
logging.disable()
session = None
number = 1
while True:
    try:
        if session is None:
            profile = ExecutionProfile(DCAwareRoundRobinPolicy("dc1"), consistency_level=ConsistencyLevel.LOCAL_QUORUM, request_timeout=5)
            cluster = Cluster(["orders-client"], auth_provider=PlainTextAuthProvider("cassandra", os.environ["PASSWORD"]), execution_profiles={EXEC_PROFILE_DEFAULT: profile})
            session = cluster.connect("shop")
        session.execute("INSERT INTO written (number) VALUES (%s)", [number])
        print(number, flush=True)
        number += 1
        time.sleep(0.05)
    except Exception:
        cluster.shutdown()
        session = None
        time.sleep(0.1)`;

const SUBJECT: Subject = {
  server: 'Cassandra 5.0.8',
  set: 'orders',
  imageOf: cassandraImage,
  secrets: {
    orders: { password: "it's a pass\\word" },
    application: { password: 'appli\\cation\'s; "é`$$\n' },
    certificate: authority('DNS:*.orders-headless, DNS:orders-client, DNS:localhost'),
  },
  synthesize,
  prepare: async (trial) => {
    await trial.ask(
      0,
      cql(
        "CREATE KEYSPACE IF NOT EXISTS shop WITH replication = {'class': 'NetworkTopologyStrategy'}; CREATE TABLE IF NOT EXISTS shop.written (number int PRIMARY KEY);",
      ),
    );
  },
  writer: `PYTHONPATH=/opt/cqlsh exec python3 -c '${WRITER}'`,
  environment: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'orders', key: 'password' } } }],
  read: async (trial, ordinal) =>
    (await trial.ask(ordinal, cql('CONSISTENCY LOCAL_QUORUM; SELECT number FROM shop.written;')))
      .split('\n')
      .map((line) => line.trim()),
  // Cassandra has no leader: all servers are equal.
  leader: async () => 'orders-0',
};

let trial: Trial;
beforeAll(() => {
  trial = new Trial(SUBJECT);
});
afterAll(() => trial.end());

testCommonFailures(() => trial);

test('every server has metrics', async () => {
  // The agent looks for new metrics once a minute.
  for (const ordinal of [0, 1, 2]) {
    const written = await trial.ask(
      ordinal,
      `${metrics(9464)} | grep '^cassandra_client_request_count_total{.*"write"'`,
    );
    expect(Number(written.split(' ').pop())).toBeGreaterThan(0);
  }
});

const login = (another: Trial, options: string): Promise<string> =>
  another.ask(0, `cqlsh -u cassandra ${options} -e 'SELECT cluster_name FROM system.local' 127.0.0.1 2>&1 || true`);

test('clients log in only with the password in the Secret', async () => {
  expect(await login(trial, '-p "$PASSWORD"')).toContain('orders');
  expect(await login(trial, '-p cassandra')).toContain('Bad credentials');
});

/** Runs CQL statements as an application, and prints one line with the result or error of each. */
const APPLICATION = `import logging, os, ssl, sys
from cassandra.auth import PlainTextAuthProvider
from cassandra.cluster import Cluster, ExecutionProfile, EXEC_PROFILE_DEFAULT
from cassandra.policies import DCAwareRoundRobinPolicy
logging.disable()
profile = ExecutionProfile(DCAwareRoundRobinPolicy(os.environ["CASSANDRA_LOCAL_DATACENTER"]), request_timeout=60)
session = Cluster(
    [os.environ["CASSANDRA_CONTACT_POINTS"]], int(os.environ["CASSANDRA_PORT"]), execution_profiles={EXEC_PROFILE_DEFAULT: profile},
    auth_provider=PlainTextAuthProvider(os.environ["CASSANDRA_USERNAME"], os.environ["CASSANDRA_PASSWORD"]),
    ssl_context=ssl._create_unverified_context() if os.environ.get("ENCRYPTED") else None,
).connect(os.environ["CASSANDRA_KEYSPACE"])
for statement in sys.argv[1:]:
    try:
        print([tuple(row) for row in session.execute(statement)])
    except Exception as error:
        print(error)`;

async function queryAsApplication(another: Trial, statements: readonly string[], variables = ''): Promise<string[]> {
  const command = [
    'sh',
    '-c',
    `${variables} PYTHONPATH=/opt/cqlsh exec python3 -c '${APPLICATION}' "$@"`,
    'sh',
    ...statements,
  ];
  const { stdout, stderr } = await another.cluster.exec('application', 'application', command, 300);
  return (stdout || stderr).trim().split('\n');
}

const KEEP = [
  'CREATE TABLE IF NOT EXISTS kept (a int PRIMARY KEY)',
  'INSERT INTO kept (a) VALUES (7)',
  'SELECT a FROM kept',
];
const keeps = (another: Trial, variables?: string): Promise<void> =>
  another.cluster.until(
    'an application keeps a row',
    async () => (await queryAsApplication(another, KEEP, variables)).join() === '[],[],[(7,)]',
  );

const CHANGED = 'changed-5f81c2';

test('an application can use only its own keyspace, with the password in its Secret', async () => {
  await keeps(trial);
  expect(await queryAsApplication(trial, ['LIST ROLES'])).toEqual([
    expect.stringMatching(/^\[\('the "clerk"', False, True, [^(]*\(\[\]\), 'ALL'\)\]$/),
  ]);
  const refused = [
    'SELECT * FROM shop.written',
    'SELECT * FROM system_auth.roles',
    'SELECT * FROM system_views.clients',
    'CREATE TABLE another.t (a int PRIMARY KEY)',
    'DROP KEYSPACE another',
    "CREATE KEYSPACE more WITH replication = {'class': 'NetworkTopologyStrategy'}",
    'CREATE ROLE more',
    "ALTER ROLE another WITH PASSWORD = 'x'",
  ];
  for (const answer of await queryAsApplication(trial, refused)) expect(answer).toContain('[Unauthorized]');

  trial.cluster.setSecret('application', { password: CHANGED });
  await trial.restart();
  await keeps(trial, `CASSANDRA_PASSWORD=${CHANGED}`);
  expect((await queryAsApplication(trial, KEEP)).join()).toContain('Bad credentials');
  for (const ordinal of [0, 1, 2]) {
    expect(await trial.ask(ordinal, `grep -rlF ${CHANGED} /var/lib/cassandra /tmp || true`)).toBe('');
    expect(trial.cluster.pod(`orders-${ordinal}`).log('cassandra')).not.toContain(CHANGED);
  }
});

test('servers that create a keyspace at the same time agree on its schema', async () => {
  const variables = 'DATABASES=1 DATABASE_1_NAME=at_once DATABASE_1_USER=at_once DATABASE_1_PASSWORD=x';
  await Promise.all([0, 1, 2].map((ordinal) => trial.ask(ordinal, `${variables} bash /scripts/databases.sh`)));
  await trial.cluster.until(
    'there is one schema',
    async () => (await trial.ask(0, 'nodetool describecluster')).match(/[\da-f-]{36}: \[/g)?.length === 1,
  );
  expect(await trial.ask(2, cql('DESCRIBE KEYSPACE at_once;'))).toContain("'dc1': '3'");
});

test('with certificates, connections must be encrypted, and the servers log in with the current password in the Secret', () =>
  withNewTrial(SUBJECT, synthesize(2, {}, { tlsSecretName: 'certificate' }), async (sealed) => {
    const sealedCql = (statement: string): Promise<string> =>
      sealed.ask(
        1,
        `SSL_CERTFILE=/certificates/ca.crt cqlsh --ssl -u cassandra -p "$PASSWORD" -e "${statement}" localhost`,
      );
    expect(await login(sealed, '-p "$PASSWORD"')).toContain('Unable to connect');
    expect(await sealedCql('SELECT data_center FROM system.peers')).toContain('(1 rows)');
    await keeps(sealed, 'ENCRYPTED=1');

    await sealedCql(`ALTER ROLE cassandra WITH PASSWORD = '${CHANGED}'`);
    for (const secret of ['orders', 'application']) sealed.cluster.setSecret(secret, { password: CHANGED });
    await sealed.kill('orders-1');
    await keeps(sealed, `ENCRYPTED=1 CASSANDRA_PASSWORD=${CHANGED}`);
  }));

test('the scheduled repair loses no acknowledged writes', () =>
  trial.survives('a repair', async () => {
    expect(await trial.cluster.run('orders-repair')).toMatchObject({ status: 0 });
  }));

test('after all servers stop and the first does not return, the others continue', () =>
  trial.survives('a stop of all, and one that stays away', async () => {
    trial.cluster.absent.add('orders-0');
    await Promise.all([0, 1, 2].map((ordinal) => trial.cluster.delete(`orders-${ordinal}`, 0)));
    await trial.cluster.until('the others are ready', () =>
      [1, 2].every((ordinal) => trial.cluster.pods.get(`orders-${ordinal}`)?.ready),
    );
    expect(
      await trial.ask(1, cql('CONSISTENCY LOCAL_QUORUM; SELECT number FROM shop.written WHERE number = 1;')),
    ).toContain('(1 rows)');
    trial.cluster.absent.clear();
    await trial.cluster.settled('orders');
  }));

test('one server can be extended to three with the steps in the documentation', () =>
  withNewTrial(SUBJECT, synthesize(1), async (other) => {
    const copies = (number: number): string =>
      `WITH replication = {'class': 'NetworkTopologyStrategy', 'replication_factor': ${number}};`;
    await other.ask(
      0,
      cql(`CREATE KEYSPACE old ${copies(1)} CREATE TABLE old.t (a int PRIMARY KEY); INSERT INTO old.t (a) VALUES (7);`),
    );
    await other.deploy();
    await other.ask(0, cql(['system_auth', 'old'].map((name) => `ALTER KEYSPACE ${name} ${copies(3)}`).join('\n')));
    for (const ordinal of [0, 1, 2])
      await other.ask(ordinal, snippet('reference/engines/cassandra', 'nodetool repair'));
    // cqlsh asks one server, which answers from its own copy if it has one.
    for (const ordinal of [0, 1, 2])
      expect(await other.ask(ordinal, cql('SELECT a FROM old.t;'))).toContain('(1 rows)');
  }));

/** Removes servers. Each one first moves its data to the others. */
async function removeServers(ordinals: readonly number[], left: number): Promise<void> {
  for (const ordinal of ordinals)
    await trial.ask(ordinal, snippet('reference/engines/cassandra', 'nodetool decommission'));
  await trial.deploy(left);
  for (const ordinal of ordinals) trial.cluster.loseClaim(`data-orders-${ordinal}`);
}

test('servers can be added, and removed with the steps in the documentation', async () => {
  await trial.survives(
    '3 to 5 servers',
    async () => {
      await trial.deploy(5);
      for (const ordinal of [0, 1, 2])
        await trial.ask(ordinal, snippet('reference/engines/cassandra', 'nodetool cleanup'));
    },
    5,
  );
  await trial.survives('5 to 3 servers', () => removeServers([4, 3], 3));
});

test('a server can be added again after a removal, and removed again', async () => {
  await trial.survives('3 to 4 servers', () => trial.deploy(4), 4);
  await trial.survives('4 to 3 servers', () => removeServers([3], 3));
});

test('a server that lost its volume joins again with the steps in the documentation', async () => {
  await trial.survives('a lost volume', async () => {
    await trial.cluster.delete('orders-0', 0);
    trial.cluster.loseClaim('data-orders-0');
    const ID = await trial.ask(
      1,
      `${snippet('reference/engines/cassandra', 'nodetool status')} | grep ^DN | grep -oE "[0-9a-f-]{36}"`,
    );
    await trial.ask(1, snippet('reference/engines/cassandra', 'nodetool removenode', { ID }));
    await trial.cluster.settled('orders');
    await trial.ask(0, snippet('reference/engines/cassandra', 'nodetool repair'));
  });
});
