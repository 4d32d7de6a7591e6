import { Size } from 'cdk8s';
import { KAFKA } from './target';
import { snippet } from '../../docs/manual';
import { combine } from '../../fixture/example';
import { Fixture, FixtureProps } from '../../fixture/fixture';
import { survives } from '../../fixture/judge';
import { ENCRYPTED } from '../../fixture/program';
import { PODS } from '../../fixture/target';
import { pause } from '../../nodes/processes';
import { commandsOfRefusal } from '../../refusals/advice';
import { recordingArguments } from '../shared/arguments';
import { authority, withRenewal } from '../shared/authority';
import { metrics } from '../shared/exporter';
import { renew } from '../shared/renewal';
import { OWN_CREDENTIALS, withDatabase } from '../shared/steps';

const NAMES = 'DNS:*.shop-headless, DNS:shop-client';
const [CERTIFICATE, RENEWED] = withRenewal(NAMES);

const servers = (replicas: number): FixtureProps => ({
  // With 512 MiB, a tool in the pod has the server killed.
  props: { ...OWN_CREDENTIALS, ...ENCRYPTED.props, replicas, resources: { memory: { limit: Size.mebibytes(768) } } },
  secrets: {
    credentials: { password: 'a "pass\\word\'s" of $HOME\n' },
    application: { password: 'an "appli\\cation\'s", [$HOME]' },
    certificate: CERTIFICATE,
  },
});

/** How a tool reaches the server of its own pod, as the administrator. */
const SERVER = '"$POD_HOST:9092" --command-config /tmp/admin.properties';
const tool = (name: string): string => `/opt/kafka/bin/kafka-${name}.sh --bootstrap-server ${SERVER}`;

const logOf = ({ cluster }: Fixture, pod: string): string => cluster.pods.get(pod)?.log('kafka') ?? '';

describe('with metrics', () => {
  let database: Fixture;
  beforeAll(() => (database = new Fixture(KAFKA, combine(servers(3), { props: { metrics: true } }))).start());
  afterAll(() => database.end());

  test('every server has metrics, also while command-line tools run in its pod', async () => {
    await database.stop(await database.record());
    // The agent looks for new metrics once a minute.
    const metric = async (ordinal: number, name: string) =>
      Number((await database.ask(ordinal, `${metrics(9464)} | grep '^kafka_${name}{'`)).split(' ').pop());
    const sum = async (name: string) =>
      (await Promise.all([0, 1, 2].map((ordinal) => metric(ordinal, name)))).reduce((total, value) => total + value);
    expect(await sum('controller_active_count')).toBe(1);
    expect(await sum('partition_underReplicated')).toBe(0);
    expect(await sum('message_count_total')).toBeGreaterThan(0);
  });

  test('servers can be added, and removed with the steps in the documentation', async () => {
    await survives(database, '3 to 5 servers', () => database.deploy({ props: { replicas: 5 } }));
    const move = (brokers: string) => `cd /tmp; echo '{"version":1,"topics":[{"topic":"shop.disasters"}]}' > topics
    ${tool('reassign-partitions')} --topics-to-move-json-file topics --broker-list ${brokers} --generate | tail -n 1 > plan
    ${tool('reassign-partitions')} --reassignment-json-file plan --execute
    until ${tool('reassign-partitions')} --reassignment-json-file plan --verify | grep 'is completed'; do sleep 1; done`;
    await survives(database, 'a partition moved there and back', async () => {
      for (const brokers of ['2,3,4', '0,1,2']) await database.ask(0, move(brokers));
    });
    await survives(database, '5 to 3 servers', async () => {
      await database.deploy();
      for (const ordinal of [4, 3])
        await database.ask(
          0,
          `/opt/kafka/bin/${snippet('reference/engines/kafka', 'kafka-cluster.sh', { SERVER, 4: ordinal })}`,
        );
    });
  });
});

test('with certificates and without passwords, clients connect with TLS', () =>
  withDatabase(
    KAFKA,
    { props: { credentials: undefined }, options: { databases: [], authentication: false } },
    (database) => survives(database, 'without passwords: no fault', ({ recording }) => recording.moreWrites()),
  ));

const DATABASES = [
  { name: 'shop', user: 'clerk', credentialsSecretName: 'application' },
  { name: 'shopping', credentialsSecretName: 'application' },
];

/** A shell script of an application. It uses only the variables of `connect`. */
const CLIENT = String.raw`quoted=$(printf %s "$KAFKA_SASL_PASSWORD" | sed 's/["\\]/\\&/g; s/\\/\\\\/g')
  printf '%s\n' security.protocol=$KAFKA_SECURITY_PROTOCOL sasl.mechanism=$KAFKA_SASL_MECHANISM ssl.truststore.type=PEM ssl.truststore.location=$KAFKA_CA_FILE \
    "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"$KAFKA_SASL_USERNAME\" password=\"$quoted\";" > /tmp/client
  tool() { name=$1; shift; /opt/kafka/bin/kafka-$name.sh --bootstrap-server "$KAFKA_BOOTSTRAP_SERVERS" "$@" 2>&1; }`;

test('an application can use only topics with its prefix, and only with its password', () =>
  withDatabase(KAFKA, { ...servers(3), options: { databases: DATABASES } }, async (database) => {
    const { cluster } = database;
    const run = async (script: string, variables = '') =>
      (await database.asApplication(`${variables}\n${CLIENT}\n${script}`, 120)).stdout;
    const create = (topic: string, variables?: string) =>
      run(`tool topics --command-config /tmp/client --create --if-not-exists --topic ${topic}`, variables);
    await cluster.until('the application has its user', async () =>
      (await create('shop.orders')).includes('Created topic shop.orders'),
    );
    expect(
      await run(`echo sold | tool console-producer --command-config /tmp/client --topic shop.orders
      tool console-consumer --command-config /tmp/client --topic shop.orders --group shop.clerks --from-beginning --max-messages 1`),
    ).toContain('sold\n');
    for (const topic of ['shopping.lists', 'orders']) expect(await create(topic)).toContain('AuthorizationException');
    expect(await create('shopping.lists', 'KAFKA_SASL_USERNAME=shopping')).toContain('Created topic shopping.lists');
    expect(await create('shop.stolen', 'KAFKA_SASL_PASSWORD=guessed')).toContain('SaslAuthenticationException');

    cluster.setSecret('application', { password: 'changed' });
    await cluster.delete('shop-0');
    await database.settled();
    await cluster.until('the application has its new password', async () =>
      (await create('shop.returns', 'KAFKA_SASL_PASSWORD=changed')).includes('Created topic shop.returns'),
    );
  }));

test('a controller without a majority keeps running, and elects a leader with the next one that returns', () =>
  withDatabase(KAFKA, servers(3), async (database) => {
    const { cluster } = database;
    await cluster.powerOff('shop-0', 'shop-1', 'shop-2');
    cluster.bringBack('shop-0');
    await cluster.until('it starts', () => logOf(database, 'shop-0').includes('ControllerRegistrationManager'));
    // By default, Kafka exits after 60 seconds.
    await pause(90);
    expect(cluster.pod('shop-0').restarts).toBe(0);
    cluster.bringBack('shop-1');
    await cluster.until('both are ready', () => cluster.areReady('shop-0', 'shop-1'));
  }));

test('a controller that lost its volume does not help to elect one that was behind', () =>
  withDatabase(KAFKA, servers(3), async (database) => {
    const { cluster } = database;
    await cluster.powerOff('shop-2');
    await database.ask(0, `${tool('topics')} --create --if-not-exists --topic orders --replica-assignment 0:1`);
    await database.ask(0, `seq 500 | ${tool('console-producer')} --topic orders`);
    await cluster.powerOff('shop-0', 'shop-1');
    cluster.loseClaim('data-shop-1');
    cluster.bringBack('shop-1', 'shop-2');
    await cluster.until(
      'shop-1 waits or serves',
      () => logOf(database, 'shop-1').includes('Refused (empty-voter)') || cluster.areReady('shop-1'),
    );
    expect(cluster.areReady('shop-1')).toBe(false);
    cluster.bringBack('shop-0');
    await database.settled();
    expect(await database.ask(1, `${tool('get-offsets')} --topic orders | grep :`)).toBe('orders:0:500');
  }));

test('after a crash of all copies, the last leader of a partition is not elected again if it lost its volume', () =>
  withDatabase(KAFKA, servers(3), async (database) => {
    const { cluster } = database;
    await database.ask(2, `${tool('topics')} --create --if-not-exists --topic orders --replica-assignment 0:1`);
    await database.ask(2, `seq 500 | ${tool('console-producer')} --topic orders`);
    await cluster.powerOff('shop-0');
    await database.ask(2, `${tool('topics')} --describe --topic orders | grep 'Leader: 1'`);
    await cluster.powerOff('shop-1');
    cluster.loseClaim('data-shop-1');
    cluster.bringBack('shop-0', 'shop-1');
    await database.settled();
    expect(await database.ask(1, `${tool('get-offsets')} --topic orders | grep :`)).toBe('orders:0:500');
  }));

test('after the loss of two of three volumes, the command in the log continues with the metadata of the third', () =>
  withDatabase(KAFKA, servers(3), async (database) => {
    const { cluster } = database;
    await database.ask(2, `${tool('topics')} --create --if-not-exists --topic orders`);
    await database.ask(2, `${tool('topics')} --list | grep orders`);
    // The last leader cannot be the one that votes: it ends when the third server tells it that it leads.
    const chosen = /^LeaderId:\s+0/m.test(await database.ask(0, `${tool('metadata-quorum')} describe --status`))
      ? 1
      : 0;
    await cluster.powerOff('shop-0', 'shop-1', 'shop-2');
    for (const claim of ['data-shop-0', 'data-shop-1']) cluster.loseClaim(claim);
    cluster.bringBack('shop-0', 'shop-1', 'shop-2');
    const [, vote] = await commandsOfRefusal(cluster, 'empty-voter', `shop-${chosen}`);
    await cluster.type(vote);
    await database.settled();
    expect(await database.ask(1, `${tool('topics')} --list`)).toBe('orders');
  }));

test('a restarted server is not ready while its copies are behind', () =>
  withDatabase(KAFKA, servers(3), async (database) => {
    const { cluster } = database;
    const throttled =
      '--config leader.replication.throttled.replicas=* --config follower.replication.throttled.replicas=*';
    await database.ask(
      0,
      `set -f; ${tool('topics')} --create --if-not-exists --topic orders --replica-assignment 0:1:2 ${throttled}`,
    );
    const limit = (rate: number) =>
      database.ask(
        0,
        `${tool('configs')} --alter --entity-type brokers --entity-name 0 --add-config leader.replication.throttled.rate=${rate}`,
      );
    cluster.absent.add('shop-2');
    await cluster.delete('shop-2');
    await limit(1000);
    await database.ask(0, `yes "$(printf %01000d 0)" | head -n 10000 | ${tool('console-producer')} --topic orders`);
    cluster.bringBack('shop-2');
    await cluster.until(
      'it is behind or ready',
      () => logOf(database, 'shop-2').includes('behind in 1 partitions') || cluster.areReady('shop-2'),
    );
    expect(cluster.areReady('shop-2')).toBe(false);
    await limit(1e9);
    await database.settled();
    expect(await database.ask(0, `${tool('topics')} --describe --under-replicated-partitions`)).toBe('');
  }));

test('the messages of the controller are in the log of the container, and the password is in no arguments', () => {
  const recording = recordingArguments(KAFKA.imageOf('apache/kafka:4.3.1'), 'java', '/var/lib/kafka/data/arguments');
  const imageOf = (name: string) => (name.startsWith('apache/kafka') ? recording : KAFKA.imageOf(name));
  return withDatabase({ ...KAFKA, imageOf }, servers(1), async (database) => {
    expect(await database.ask(0, 'cat /var/lib/kafka/data/arguments')).not.toContain('of $HOME');
    expect(logOf(database, 'shop-0')).toMatch(/ INFO .*\(org\.apache\.kafka\.controller\./);
    expect(logOf(database, 'shop-0')).not.toContain('Cannot check');
    expect(await database.ask(0, `${tool('topics')} --create --topic orders`)).toContain('Created');
  });
});

test('after a renewal the servers restart one by one, also for a new authority, and a broken certificate stops only the first', () =>
  withDatabase(KAFKA, servers(3), async (database) => {
    const { cluster } = database;
    const restarts = (): number[] => PODS.map((pod) => cluster.pod(pod).restarts);
    await database.ask(
      1,
      `${tool('topics')} --create --if-not-exists --topic orders; seq 500 | ${tool('console-producer')} --topic orders`,
    );
    let fewest = PODS.length;
    const timer = setInterval(() => {
      fewest = Math.min(fewest, PODS.filter((pod) => cluster.areReady(pod)).length);
    }, 100);
    await renew(cluster, RENEWED, PODS, [9092, 9093]).finally(() => clearInterval(timer));
    await database.settled();
    expect([fewest, restarts()]).toEqual([2, [1, 1, 1]]);

    cluster.setSecret('certificate', { ...RENEWED, 'tls.crt': authority(NAMES)['tls.crt'] });
    await cluster.until('shop-0 has failed again and again', () => restarts()[0] > 4);
    expect(restarts().slice(1)).toEqual([1, 1]);

    await renew(cluster, authority(NAMES), PODS, [9092, 9093]);
    await database.settled();
    expect(await database.ask(1, `${tool('get-offsets')} --topic orders | grep :`)).toBe('orders:0:500');
  }));

test('after a change of ca.crt alone, the command in the log restarts the server', () =>
  withDatabase(KAFKA, servers(1), async (database) => {
    const { cluster } = database;
    const restart = `kubectl -n ${cluster.namespace} rollout restart statefulset/shop`;
    const added = authority(NAMES)['ca.crt'];
    cluster.setSecret('certificate', { ...CERTIFICATE, 'ca.crt': CERTIFICATE['ca.crt'] + added });
    await cluster.until('the log has the command', () => logOf(database, 'shop-0').includes(restart));
    expect(cluster.pod('shop-0').restarts).toBe(0);

    const before = cluster.pod('shop-0').metadata.uid;
    await cluster.type(restart);
    await database.settled();
    expect(cluster.pod('shop-0').metadata.uid).not.toBe(before);
    expect(await database.ask(0, `${tool('topics')} --create --topic orders`)).toContain('Created');
  }));

/** Server 3 leads, and loses its volume. Server 0 has the first 300 records, and lacks the last 500. */
async function loseLastLeader(database: Fixture): Promise<void> {
  const { cluster } = database;
  await database.ask(2, `${tool('topics')} --create --if-not-exists --topic orders --replica-assignment 3:0:1`);
  await database.ask(2, `seq 300 | ${tool('console-producer')} --topic orders`);
  cluster.absent.add('shop-0');
  await cluster.delete('shop-0');
  await database.ask(2, `seq 500 | ${tool('console-producer')} --topic orders`);
  await cluster.powerOff('shop-1', 'shop-3');
  cluster.loseClaim('data-shop-3');
  cluster.bringBack('shop-0', 'shop-3');
  await cluster.until('it waits', () =>
    /Refused \(kafka-copies-away\).* orders-0\b.*: shop-1\./.test(logOf(database, 'shop-3')),
  );
}

test('an emptied last leader waits for all other copies, has the latest elected, and gets the partition back', () =>
  withDatabase(KAFKA, servers(4), async (database) => {
    await loseLastLeader(database);
    database.cluster.bringBack('shop-1');
    await database.settled();
    expect(await database.ask(2, `${tool('get-offsets')} | grep orders:0:`)).toBe('orders:0:800');
    expect(await database.ask(2, `${tool('topics')} --describe --topic orders`)).toMatch(
      /Replicas: 3,0,1\tIsr: \d,\d,\d\t/,
    );
  }));

test('if a copy never comes back, the command in the log elects another', () =>
  withDatabase(KAFKA, servers(4), async (database) => {
    await loseLastLeader(database);
    const [elect] = await commandsOfRefusal(database.cluster, 'kafka-copies-away');
    await database.cluster.type(elect);
    await database.cluster.until('it is ready', () => database.cluster.areReady('shop-3'));
    expect(await database.ask(2, `${tool('get-offsets')} | grep orders:0:`)).toBe('orders:0:300');
  }));
