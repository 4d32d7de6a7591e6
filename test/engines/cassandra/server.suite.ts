import { CASSANDRA } from './target';
import { snippet } from '../../docs/manual';
import { combine } from '../../fixture/example';
import { Fixture, FixtureProps } from '../../fixture/fixture';
import { survives } from '../../fixture/judge';
import { ENCRYPTED } from '../../fixture/program';
import { PODS } from '../../fixture/target';
import { authority } from '../shared/authority';
import { metrics } from '../shared/exporter';
import { OWN_CREDENTIALS, replaceVolumes, shellQuote, withDatabase } from '../shared/steps';

const ODD_NAMES: FixtureProps = {
  props: { ...OWN_CREDENTIALS, metrics: true },
  options: {
    databases: [
      { name: 'Stock', user: 'the "clerk"', credentialsSecretName: 'application' },
      { name: 'another', credentialsSecretName: 'application' },
    ],
  },
  secrets: { credentials: { password: "it's a pass\\word" }, application: { password: 'appli\\cation\'s; "é`$$\n' } },
};

/** A shell command that runs CQL, as in the documentation of the engine. */
const cql = (text: string): string => `cqlsh -u cassandra -p "$PASSWORD" 127.0.0.1 <<'END'\n${text}\nEND`;

const login = (database: Fixture, options: string): Promise<string> =>
  database.ask(0, `cqlsh -u cassandra ${options} -e 'SELECT cluster_name FROM system.local' 127.0.0.1 2>&1 || true`);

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

async function queryAsApplication(database: Fixture, statements: readonly string[], variables = ''): Promise<string[]> {
  const words = [APPLICATION, ...statements].map(shellQuote).join(' ');
  const { stdout, stderr } = await database.asApplication(
    `${variables} PYTHONPATH=/opt/cqlsh python3 -c ${words}`,
    300,
  );
  return (stdout || stderr).trim().split('\n');
}

const KEEP = [
  'CREATE TABLE IF NOT EXISTS kept (a int PRIMARY KEY)',
  'INSERT INTO kept (a) VALUES (7)',
  'SELECT a FROM kept',
];
const keeps = (database: Fixture, variables?: string): Promise<void> =>
  database.cluster.until(
    'an application keeps a row',
    async () => (await queryAsApplication(database, KEEP, variables)).join() === '[],[],[(7,)]',
  );

const CHANGED = 'changed-5f81c2';

describe('with odd names and passwords', () => {
  let database: Fixture;
  beforeAll(() => (database = new Fixture(CASSANDRA, ODD_NAMES)).start());
  afterAll(() => database.end());

  test('every server has metrics', async () => {
    await database.stop(await database.record());
    // The agent looks for new metrics once a minute.
    for (const ordinal of [0, 1, 2]) {
      const written = await database.ask(
        ordinal,
        `${metrics(9464)} | grep '^cassandra_client_request_count_total{.*"write"'`,
      );
      expect(Number(written.split(' ').pop())).toBeGreaterThan(0);
    }
  });

  test('nodetool works beside the agent for metrics', async () => {
    expect(await database.cluster.exec('shop-0', 'cassandra', ['nodetool', 'status'], 300)).toMatchObject({
      status: 0,
    });
  });

  test('clients log in only with the password in the Secret', async () => {
    expect(await login(database, '-p "$PASSWORD"')).toContain('shop');
    expect(await login(database, '-p cassandra')).toContain('Bad credentials');
  });

  test('an application can use only its own keyspace, with the password in its Secret', async () => {
    await keeps(database);
    expect(await queryAsApplication(database, ['LIST ROLES'])).toEqual([
      expect.stringMatching(/^\[\('the "clerk"', False, True, [^(]*\(\[\]\), 'ALL'\)\]$/),
    ]);
    await database.ask(0, cql('CREATE TABLE IF NOT EXISTS another.kept (a int PRIMARY KEY);'));
    const refused = [
      'SELECT * FROM another.kept',
      'SELECT * FROM system_auth.roles',
      'SELECT * FROM system_views.clients',
      'CREATE TABLE another.t (a int PRIMARY KEY)',
      'DROP KEYSPACE another',
      "CREATE KEYSPACE more WITH replication = {'class': 'NetworkTopologyStrategy'}",
      'CREATE ROLE more',
      "ALTER ROLE another WITH PASSWORD = 'x'",
    ];
    for (const answer of await queryAsApplication(database, refused)) expect(answer).toContain('[Unauthorized]');

    database.cluster.setSecret('application', { password: CHANGED });
    await database.restart();
    await keeps(database, `CASSANDRA_PASSWORD=${CHANGED}`);
    expect((await queryAsApplication(database, KEEP)).join()).toContain('Bad credentials');
    database.client.restart();
    for (const ordinal of [0, 1, 2]) {
      expect(await database.ask(ordinal, `grep -rlF ${CHANGED} /var/lib/cassandra /tmp || true`)).toBe('');
      expect(database.cluster.pod(`shop-${ordinal}`).log('cassandra')).not.toContain(CHANGED);
    }
  });

  test('servers that create a keyspace at the same time agree on its schema', async () => {
    const variables = 'DATABASES=1 DATABASE_1_NAME=at_once DATABASE_1_USER=at_once DATABASE_1_PASSWORD=x';
    await Promise.all([0, 1, 2].map((ordinal) => database.ask(ordinal, `${variables} bash /scripts/databases.sh`)));
    await database.cluster.until(
      'there is one schema',
      async () => (await database.ask(0, 'nodetool describecluster')).match(/[\da-f-]{36}: \[/g)?.length === 1,
    );
    expect(await database.ask(2, cql('DESCRIBE KEYSPACE at_once;'))).toContain("'dc1': '3'");
  });

  test('the scheduled repair loses no acknowledged writes', () =>
    survives(database, 'a repair', async () => {
      expect(await database.cluster.run('shop-repair')).toMatchObject({ status: 0 });
    }));

  test('after all servers stop and the first does not return, the others continue', () =>
    survives(database, 'a stop of all, and one that stays away', async ({ recording }) => {
      const { cluster } = database;
      await cluster.powerOff(...PODS);
      cluster.bringBack('shop-1', 'shop-2');
      await cluster.until('the others are ready', () => cluster.areReady('shop-1', 'shop-2'));
      await recording.moreWrites();
      cluster.bringBack('shop-0');
    }));

  // The second round adds a server that the first has removed.
  test.each([5, 4])(
    'the cluster grows to %d servers, and shrinks with the steps in the documentation',
    async (replicas) => {
      await survives(database, `3 to ${replicas} servers`, async () => {
        await database.deploy({ props: { replicas } });
        for (const pod of PODS) await database.ask(pod, snippet('reference/engines/cassandra', 'nodetool cleanup'));
      });
      await survives(database, `${replicas} to 3 servers`, async () => {
        const added = database.pods.slice(3).reverse();
        for (const pod of added)
          await database.ask(pod, snippet('reference/engines/cassandra', 'nodetool decommission'));
        await database.deploy();
        for (const pod of added) database.cluster.loseClaim(`data-${pod}`);
      });
    },
  );

  test('a server that lost its volume joins again with the steps in the documentation', async () => {
    await survives(database, 'a lost volume', async () => {
      await replaceVolumes(database, 'shop-0');
      const ID = await database.ask(
        1,
        `${snippet('reference/engines/cassandra', 'nodetool status')} | grep ^DN | grep -oE "[0-9a-f-]{36}"`,
      );
      await database.ask(1, snippet('reference/engines/cassandra', 'nodetool removenode', { ID }));
      await database.settled();
      await database.ask(0, snippet('reference/engines/cassandra', 'nodetool repair'));
    });
  });
});

test('with certificates, connections must be encrypted, and the servers log in with the current password in the Secret', () => {
  const certificate = authority('DNS:*.shop-headless, DNS:shop-client, DNS:localhost');
  const edit = combine(ODD_NAMES, ENCRYPTED, { props: { replicas: 2 } });
  return withDatabase(CASSANDRA, { ...edit, secrets: { ...ODD_NAMES.secrets, certificate } }, async (database) => {
    const sealedCql = (statement: string): Promise<string> =>
      database.ask(
        1,
        `SSL_CERTFILE=/certificates/ca.crt cqlsh --ssl -u cassandra -p "$PASSWORD" -e "${statement}" localhost`,
      );
    expect(await login(database, '-p "$PASSWORD"')).toContain('Unable to connect');
    expect(await sealedCql('SELECT data_center FROM system.peers')).toContain('(1 rows)');
    await keeps(database, 'ENCRYPTED=1');

    await sealedCql(`ALTER ROLE cassandra WITH PASSWORD = '${CHANGED}'`);
    for (const secret of ['credentials', 'application']) database.cluster.setSecret(secret, { password: CHANGED });
    await database.kill('shop-1');
    await database.settled();
    await keeps(database, `ENCRYPTED=1 CASSANDRA_PASSWORD=${CHANGED}`);
  });
});

test('one server can be extended to three with the steps in the documentation', () =>
  withDatabase(CASSANDRA, { props: { replicas: 1 } }, async (database) => {
    const copies = (number: number): string =>
      `WITH replication = {'class': 'NetworkTopologyStrategy', 'replication_factor': ${number}};`;
    await database.ask(
      0,
      cql(`CREATE KEYSPACE old ${copies(1)} CREATE TABLE old.t (a int PRIMARY KEY); INSERT INTO old.t (a) VALUES (7);`),
    );
    await database.deploy({ props: { replicas: 3 } });
    await database.ask(0, cql(['system_auth', 'old'].map((name) => `ALTER KEYSPACE ${name} ${copies(3)}`).join('\n')));
    for (const ordinal of [0, 1, 2])
      await database.ask(ordinal, snippet('reference/engines/cassandra', 'nodetool repair'));
    // cqlsh asks one server, which answers from its own copy if it has one.
    for (const ordinal of [0, 1, 2])
      expect(await database.ask(ordinal, cql('SELECT a FROM old.t;'))).toContain('(1 rows)');
  }));
