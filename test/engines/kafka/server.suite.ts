import { Size } from 'cdk8s';
import { kafkaImage } from './images';
import { ApplicationDatabase, Engine, KafkaOptions, StatefulDatabaseProps } from '../../../src';
import { snippet } from '../../docs/manual';
import { pause } from '../../nodes/processes';
import { commandsOfRefusal } from '../../refusals/advice';
import { recordingArguments } from '../shared/arguments';
import { authority, withRenewal } from '../shared/authority';
import { metrics } from '../shared/exporter';
import { renew } from '../shared/renewal';
import { synthesized } from '../shared/synthesized';
import { Subject, testCommonFailures, Trial, withNewTrial } from '../shared/trial';

type Props = Partial<StatefulDatabaseProps>;
const synthesize = (
  replicas: number,
  options: Partial<KafkaOptions> = {},
  props: Props = {},
  application?: string,
): any[] =>
  synthesized(
    {
      name: 'events',
      engine: Engine.kafka({ version: '4.3.1', ...options }),
      replicas,
      metrics: true,
      // With 512 MiB, a tool in the pod has the server killed.
      resources: { memory: { limit: Size.mebibytes(768) } },
      ...props,
    },
    application,
  );

const NAMES = 'DNS:*.events-headless, DNS:events-client';
const [CERTIFICATE, RENEWED] = withRenewal(NAMES);

const tool = (name: string): string => `/opt/kafka/bin/kafka-${name}.sh --bootstrap-server events-client:9092`;

/** Gives a command of the page its path and its server. */
const onServer = (command: string): string => `/opt/kafka/bin/${command.replace('SERVER', 'events-client:9092')}`;

const SUBJECT: Subject = {
  server: 'Kafka 4.3.1',
  set: 'events',
  imageOf: kafkaImage,
  secrets: {
    events: { password: 'a "pass\\word\'s" of $HOME\n' },
    application: { password: 'an "appli\\cation\'s", [$HOME]' },
    certificate: CERTIFICATE,
  },
  synthesize,
  prepare: async (trial) => {
    await trial.ask(0, `${tool('topics')} --create --if-not-exists --topic written --partitions 1`);
  },
  // Prints each record after all required replicas have acknowledged it. The sed of BusyBox has no option -u.
  writer: `${tool('verifiable-producer')} --topic written --throughput 10 --acks -1 2> /dev/null | /usr/bin/sed -un 's/.*producer_send_success.*"value":"\\([0-9]*\\)".*/\\1/p'`,
  // The consumer waits for more records, unless it is given their number.
  read: async (trial) =>
    (
      await trial.ask(
        0,
        `${tool('console-consumer')} --topic written --partition 0 --offset earliest \
    --max-messages "$(${tool('get-offsets')} --topic written 2> /dev/null | cut -d : -f 3)" 2> /dev/null`,
      )
    ).split('\n'),
  asksLeader: true,
  leader: async (trial) =>
    `events-${/^LeaderId:\s+(\d)/m.exec(await trial.ask(0, `${tool('metadata-quorum')} describe --status`))![1]}`,
};

let trial: Trial;
beforeAll(() => {
  trial = new Trial(SUBJECT);
});
afterAll(() => trial.end());

testCommonFailures(() => trial);

test('every server has metrics, also while command-line tools run in its pod', async () => {
  // The agent looks for new metrics once a minute.
  const metric = async (ordinal: number, name: string) =>
    Number((await trial.ask(ordinal, `${metrics(9464)} | grep '^kafka_${name}{'`)).split(' ').pop());
  const sum = async (name: string) =>
    (await Promise.all([0, 1, 2].map((ordinal) => metric(ordinal, name)))).reduce((total, value) => total + value);
  expect(await sum('controller_active_count')).toBe(1);
  expect(await sum('partition_underReplicated')).toBe(0);
  expect(await sum('message_count_total')).toBeGreaterThan(0);
});

test('servers can be added, and removed with the steps in the documentation', async () => {
  await trial.survives('3 to 5 servers', () => trial.deploy(5));
  const move = (brokers: string) => `cd /tmp; echo '{"version":1,"topics":[{"topic":"written"}]}' > topics
    ${tool('reassign-partitions')} --topics-to-move-json-file topics --broker-list ${brokers} --generate | tail -n 1 > plan
    ${tool('reassign-partitions')} --reassignment-json-file plan --execute
    until ${tool('reassign-partitions')} --reassignment-json-file plan --verify | grep 'is completed'; do sleep 1; done`;
  await trial.survives('a partition moved there and back', async () => {
    for (const brokers of ['2,3,4', '0,1,2']) await trial.ask(0, move(brokers));
  });
  await trial.survives('5 to 3 servers', async () => {
    await trial.deploy(3);
    for (const ordinal of [4, 3])
      await trial.ask(0, onServer(snippet('reference/engines/kafka', 'kafka-cluster.sh', { 4: ordinal })));
  });
});

test('a server that lost its volume gets its data from the others', async () => {
  await trial.survives('a lost volume', async () => {
    await trial.cluster.delete('events-1', 0);
    trial.cluster.loseClaim('data-events-1');
    await trial.cluster.settled('events');
  });
});

test('with certificates, clients connect with TLS', () =>
  withNewTrial(SUBJECT, synthesize(3, {}, { tlsSecretName: 'certificate' }), async (sealed) => {
    const settings =
      'printf "%s\\n" security.protocol=SSL ssl.truststore.type=PEM ssl.truststore.location=/certificates/ca.crt > /tmp/client';
    expect(
      await sealed.ask(
        0,
        `${settings}; ${tool('topics')} --command-config /tmp/client --create --if-not-exists --topic sealed`,
      ),
    ).toContain('Created topic sealed');
  }));

const DATABASES: ApplicationDatabase[] = [
  { name: 'shop', user: 'clerk', credentialsSecretName: 'application' },
  { name: 'shopping', credentialsSecretName: 'application' },
];

/** A shell script of an application. It has its environment variables and the certificate of the authority. */
const CLIENT = String.raw`printf %s "$1" > /tmp/ca.crt
  quoted=$(printf %s "$KAFKA_SASL_PASSWORD" | sed 's/["\\]/\\&/g; s/\\/\\\\/g')
  printf '%s\n' security.protocol=$KAFKA_SECURITY_PROTOCOL sasl.mechanism=$KAFKA_SASL_MECHANISM ssl.truststore.type=PEM ssl.truststore.location=/tmp/ca.crt \
    "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"$KAFKA_SASL_USERNAME\" password=\"$quoted\";" > /tmp/client
  tool() { name=$1; shift; /opt/kafka/bin/kafka-$name.sh --bootstrap-server "$KAFKA_BOOTSTRAP_SERVERS" "$@" 2>&1; }`;

test('an application can use only topics with its prefix, and only with its password', () => {
  const closed = synthesize(
    3,
    { databases: DATABASES },
    { tlsSecretName: 'certificate', credentialsSecretName: 'events' },
    'shop',
  );
  return withNewTrial(SUBJECT, closed, async (other) => {
    const { cluster } = other;
    const run = async (script: string, variables = '') =>
      (
        await cluster.exec(
          'application',
          'application',
          ['sh', '-c', `${variables}\n${CLIENT}\n${script}`, 'sh', CERTIFICATE['ca.crt']],
          120,
        )
      ).stdout;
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
    await cluster.delete('events-0');
    await cluster.settled('events');
    await cluster.until('the application has its new password', async () =>
      (await create('shop.returns', 'KAFKA_SASL_PASSWORD=changed')).includes('Created topic shop.returns'),
    );

    await other.ask(
      0,
      `${onServer(snippet('reference/engines/kafka', 'kafka-configs.sh', { shop: 'clerk' }))} --command-config /tmp/admin.properties`,
    );
    await cluster.until('the removed user is refused', async () =>
      (await create('shop.late', 'KAFKA_SASL_PASSWORD=changed')).includes('SaslAuthenticationException'),
    );
  });
});

const plain = (replicas: number): any[] => synthesize(replicas, {}, { metrics: false });
const sealed = (replicas: number): any[] =>
  synthesize(replicas, {}, { metrics: false, tlsSecretName: 'certificate', credentialsSecretName: 'events' });
const logOf = ({ cluster }: Trial, pod: string): string => cluster.pods.get(pod)?.log('kafka') ?? '';
const at = (ordinal: number, name: string): string =>
  tool(name).replace('events-client', `events-${ordinal}.events-headless`);

test('a controller without a majority keeps running, and elects a leader with the next one that returns', () =>
  withNewTrial(SUBJECT, plain(3), async (other) => {
    const { cluster } = other;
    await cluster.powerOff('events-0', 'events-1', 'events-2');
    cluster.bringBack('events-0');
    await cluster.until('it starts', () => logOf(other, 'events-0').includes('ControllerRegistrationManager'));
    // By default, Kafka exits after 60 seconds.
    await pause(90);
    expect(cluster.pod('events-0').restarts).toBe(0);
    cluster.bringBack('events-1');
    await cluster.until('both are ready', () => cluster.areReady('events-0', 'events-1'));
  }));

test('a controller that lost its volume does not help to elect one that was behind', () =>
  withNewTrial(SUBJECT, plain(3), async (other) => {
    const { cluster } = other;
    await cluster.powerOff('events-2');
    await other.ask(0, `${at(0, 'topics')} --create --if-not-exists --topic orders --replica-assignment 0:1`);
    await other.ask(0, `seq 500 | ${at(0, 'console-producer')} --topic orders`);
    await cluster.powerOff('events-0', 'events-1');
    cluster.loseClaim('data-events-1');
    cluster.bringBack('events-1', 'events-2');
    await cluster.until(
      'events-1 waits or serves',
      () => logOf(other, 'events-1').includes('Refused (empty-voter)') || cluster.areReady('events-1'),
    );
    expect(cluster.areReady('events-1')).toBe(false);
    cluster.bringBack('events-0');
    await cluster.settled('events');
    expect(await other.ask(1, `${at(1, 'get-offsets')} --topic orders | grep :`)).toBe('orders:0:500');
  }));

test('after a crash of all copies, the last leader of a partition is not elected again if it lost its volume', () =>
  withNewTrial(SUBJECT, plain(3), async (other) => {
    const { cluster } = other;
    await other.ask(2, `${at(2, 'topics')} --create --if-not-exists --topic orders --replica-assignment 0:1`);
    await other.ask(2, `seq 500 | ${at(2, 'console-producer')} --topic orders`);
    await cluster.powerOff('events-0');
    await other.ask(2, `${at(2, 'topics')} --describe --topic orders | grep 'Leader: 1'`);
    await cluster.powerOff('events-1');
    cluster.loseClaim('data-events-1');
    cluster.bringBack('events-0', 'events-1');
    await cluster.settled('events');
    expect(await other.ask(1, `${at(1, 'get-offsets')} --topic orders | grep :`)).toBe('orders:0:500');
  }));

test('after the loss of two of three volumes, the command in the log continues with the metadata of the third', () =>
  withNewTrial(SUBJECT, plain(3), async (other) => {
    const { cluster } = other;
    await other.ask(2, `${at(2, 'topics')} --create --if-not-exists --topic orders`);
    await other.ask(2, `${at(2, 'topics')} --list | grep orders`);
    // The last leader cannot be the one that votes: it ends when the third server tells it that it leads.
    const chosen = (await SUBJECT.leader(other)) === 'events-0' ? 1 : 0;
    await cluster.powerOff('events-0', 'events-1', 'events-2');
    for (const claim of ['data-events-0', 'data-events-1']) cluster.loseClaim(claim);
    cluster.bringBack('events-0', 'events-1', 'events-2');
    const [, vote] = await commandsOfRefusal(cluster, 'empty-voter', `events-${chosen}`);
    await cluster.type(vote);
    await cluster.settled('events');
    expect(await other.ask(1, `${at(1, 'topics')} --list`)).toBe('orders');
  }));

test('a restarted server is not ready while its copies are behind', () =>
  withNewTrial(SUBJECT, plain(3), async (other) => {
    const { cluster } = other;
    const throttled =
      '--config leader.replication.throttled.replicas=* --config follower.replication.throttled.replicas=*';
    await other.ask(
      0,
      `set -f; ${at(0, 'topics')} --create --if-not-exists --topic orders --replica-assignment 0:1:2 ${throttled}`,
    );
    const limit = (rate: number) =>
      other.ask(
        0,
        `${at(0, 'configs')} --alter --entity-type brokers --entity-name 0 --add-config leader.replication.throttled.rate=${rate}`,
      );
    cluster.absent.add('events-2');
    await cluster.delete('events-2');
    await limit(1000);
    await other.ask(0, `yes "$(printf %01000d 0)" | head -n 10000 | ${at(0, 'console-producer')} --topic orders`);
    cluster.bringBack('events-2');
    await cluster.until(
      'it is behind or ready',
      () => logOf(other, 'events-2').includes('behind in 1 partitions') || cluster.areReady('events-2'),
    );
    expect(cluster.areReady('events-2')).toBe(false);
    await limit(1e9);
    await cluster.settled('events');
    expect(await other.ask(0, `${at(0, 'topics')} --describe --under-replicated-partitions`)).toBe('');
  }));

test('the messages of the controller are in the log of the container, and the password is in no arguments', () => {
  const recording = recordingArguments(kafkaImage('apache/kafka:4.3.1'), 'java', '/var/lib/kafka/data/arguments');
  const objects = sealed(1);
  return withNewTrial({ ...SUBJECT, imageOf: () => recording }, objects, async (other) => {
    expect(await other.ask(0, 'cat /var/lib/kafka/data/arguments')).not.toContain('of $HOME');
    expect(logOf(other, 'events-0')).toMatch(/ INFO .*\(org\.apache\.kafka\.controller\./);
    expect(logOf(other, 'events-0')).not.toContain('Cannot check');
    expect(
      await other.ask(0, `${tool('topics')} --command-config /tmp/admin.properties --create --topic orders`),
    ).toContain('Created');
  });
});

const PODS = ['events-0', 'events-1', 'events-2'];

test('after a renewal the servers restart one by one, also for a new authority, and a broken certificate stops only the first', () => {
  const objects = sealed(3);
  return withNewTrial(SUBJECT, objects, async (other) => {
    const { cluster } = other;
    const admin = (name: string): string => `${at(1, name)} --command-config /tmp/admin.properties`;
    const restarts = (): number[] => PODS.map((pod) => cluster.pod(pod).restarts);
    await other.ask(
      1,
      `${admin('topics')} --create --if-not-exists --topic orders; seq 500 | ${admin('console-producer')} --topic orders`,
    );
    let fewest = PODS.length;
    const timer = setInterval(() => {
      fewest = Math.min(fewest, PODS.filter((pod) => cluster.areReady(pod)).length);
    }, 100);
    await renew(cluster, RENEWED, PODS, [9092, 9093]).finally(() => clearInterval(timer));
    await cluster.settled('events');
    expect([fewest, restarts()]).toEqual([2, [1, 1, 1]]);

    cluster.setSecret('certificate', { ...RENEWED, 'tls.crt': authority(NAMES)['tls.crt'] });
    cluster.apply([]);
    await cluster.until('events-0 has failed again and again', () => restarts()[0] > 4);
    expect(restarts().slice(1)).toEqual([1, 1]);

    await renew(cluster, authority(NAMES), PODS, [9092, 9093]);
    await cluster.settled('events');
    expect(await other.ask(1, `${admin('get-offsets')} --topic orders | grep :`)).toBe('orders:0:500');
  });
});

test('after a change of ca.crt alone, the command in the log restarts the server', () => {
  const objects = sealed(1);
  return withNewTrial(SUBJECT, objects, async (other) => {
    const { cluster } = other;
    const restart = `kubectl -n ${cluster.namespace} rollout restart statefulset/events`;
    const added = authority(NAMES)['ca.crt'];
    cluster.setSecret('certificate', { ...CERTIFICATE, 'ca.crt': CERTIFICATE['ca.crt'] + added });
    await cluster.until('the log has the command', () => logOf(other, 'events-0').includes(restart));
    expect(cluster.pod('events-0').restarts).toBe(0);

    const before = cluster.pod('events-0').metadata.uid;
    await cluster.type(restart);
    await cluster.settled('events');
    expect(cluster.pod('events-0').metadata.uid).not.toBe(before);
    expect(
      await other.ask(0, `${tool('topics')} --command-config /tmp/admin.properties --create --topic orders`),
    ).toContain('Created');
  });
});

/** Server 3 leads, and loses its volume. Server 0 has the first 300 records, and lacks the last 500. */
async function loseLastLeader(other: Trial): Promise<void> {
  const { cluster } = other;
  await other.ask(2, `${at(2, 'topics')} --create --if-not-exists --topic orders --replica-assignment 3:0:1`);
  await other.ask(2, `seq 300 | ${at(2, 'console-producer')} --topic orders`);
  cluster.absent.add('events-0');
  await cluster.delete('events-0');
  await other.ask(2, `seq 500 | ${at(2, 'console-producer')} --topic orders`);
  await cluster.powerOff('events-1', 'events-3');
  cluster.loseClaim('data-events-3');
  cluster.bringBack('events-0', 'events-3');
  await cluster.until('it waits', () =>
    logOf(other, 'events-3').includes('would lead orders-0. It waits to compare the copies of: events-1.'),
  );
}

test('an emptied last leader waits for all other copies, has the latest elected, and gets the partition back', () =>
  withNewTrial(SUBJECT, plain(4), async (other) => {
    await loseLastLeader(other);
    other.cluster.bringBack('events-1');
    await other.cluster.settled('events');
    expect(await other.ask(2, `${at(2, 'get-offsets')} | grep orders:0:`)).toBe('orders:0:800');
    expect(await other.ask(2, `${at(2, 'topics')} --describe --topic orders`)).toMatch(
      /Replicas: 3,0,1\tIsr: \d,\d,\d\t/,
    );
  }));

test('if a copy never comes back, the command in the log elects another', () =>
  withNewTrial(SUBJECT, plain(4), async (other) => {
    await loseLastLeader(other);
    const [elect] = await commandsOfRefusal(other.cluster, 'kafka-copies-away');
    await other.cluster.type(elect);
    await other.cluster.until('it is ready', () => other.cluster.areReady('events-3'));
    expect(await other.ask(2, `${at(2, 'get-offsets')} | grep orders:0:`)).toBe('orders:0:300');
  }));
