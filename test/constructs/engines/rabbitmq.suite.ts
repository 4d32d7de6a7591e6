import { statfsSync } from 'node:fs';
import { Size } from 'cdk8s';
import { authority } from './authority';
import { rabbitmqImage } from './rabbitmq-images';
import { synthesized } from './synthesized';
import { repeatWrites, Subject, testCommonFailures, Trial, withEmptyCluster, withNewTrial } from './trial';
import { Engine, RabbitmqOptions, StatefulDatabaseProps } from '../../../src';
import { pause } from '../../kubelet/pod';

const DATABASES = [
  { name: 'my/shop', user: 'shop', credentialsSecretName: 'application' },
  { name: 'another', credentialsSecretName: 'application' },
];

const synthesize = (replicas: number, options: Partial<RabbitmqOptions> = {}, props: Partial<StatefulDatabaseProps> = {}): any[] => synthesized({
  name: 'work',
  engine: Engine.rabbitmq({ version: '4.3', databases: DATABASES, ...options }),
  replicas,
  credentialsSecretName: 'work',
  resources: { memory: { limit: Size.mebibytes(1024) } },
  ...props,
}, 'my/shop');

/** A shell command that sends a request to the HTTP API. A publish request returns after the message is confirmed. */
const api = (path: string, body: object, method = 'POST', host = 'work-management'): string =>
  `curl -sf -m 60 -u "admin:\${PASSWORD:-$RABBITMQ_DEFAULT_PASS}" -X ${method} http://${host}:15672/api/${path} -d '${JSON.stringify(body)}'`;

const SUBJECT: Subject = {
  server: 'RabbitMQ 4.3.6',
  set: 'work',
  imageOf: rabbitmqImage,
  secrets: {
    application: { password: "appli\\cation's\t\"é\n" },
    work: { 'password': 'a "pass\\word\'s"', 'erlang-cookie': 'secretcookie' },
    certificate: authority('DNS:*.work-headless, DNS:work-client, DNS:work-management'),
  },
  synthesize,
  // Without a delivery limit, because each read of a message counts as a delivery.
  prepare: async trial => { await trial.ask(0, api('queues/%2f/written', { durable: true, arguments: { 'x-queue-type': 'quorum', 'x-delivery-limit': -1 } }, 'PUT')); },
  writer: repeatWrites(`${api('exchanges/%2f/amq.default/publish', { properties: { delivery_mode: 2 }, routing_key: 'written', payload: 'NUMBER', payload_encoding: 'string' })
    .replace('NUMBER', "'$number'")} | grep -q '"routed":true'`, 0.5),
  environment: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'work', key: 'password' } } }],
  // Reads with one consumer. The HTTP API uses one for each message, and before 4.1.1 servers disagree about the order in which consumers return
  // messages: https://github.com/rabbitmq/rabbitmq-server/pull/13971
  read: async (trial, ordinal) => {
    const address = `RABBITMQ_HOST=work-${ordinal}.work-headless RABBITMQ_PORT=5672 RABBITMQ_VHOST=/`;
    const login = 'RABBITMQ_USER=admin RABBITMQ_PASSWORD="$RABBITMQ_DEFAULT_PASS"';
    return (await trial.ask(ordinal, `${address} ${login} python3 /programs/amqp.py read written`)).split('\n');
  },
  leader: async trial => /rabbit@(work-\d)/.exec(JSON.parse(await trial.ask(0, api('queues/%2f/written', {}, 'GET'))).leader)![1],
};

let trial: Trial;
beforeAll(() => { trial = new Trial(SUBJECT); });
afterAll(() => trial.end());

testCommonFailures(() => trial);

test('updates from 4.0 to 4.2 and to 4.3 lose no acknowledged writes, and end with the steps in the documentation', () => trial.updatesFrom(
  synthesize(3, { version: '4.0' }),
  async updated => { await updated.ask(0, 'rabbitmqctl enable_feature_flag all'); },
  synthesize(3, { version: '4.2' }),
));

test('an application can use only its own virtual host', async () => {
  const connect = async (...changes: string[]): Promise<string> => {
    const command = ['env', ...changes, 'python3', '/programs/amqp.py', 'declare', 'kept'];
    const { stdout, stderr } = await trial.cluster.exec('application', 'application', command);
    return stdout + stderr;
  };
  const answers = (expected: string, ...changes: string[]): Promise<void> =>
    trial.cluster.until(`it is answered with ${expected}`, async () => (await connect(...changes)).includes(expected));
  await answers('there is a queue');
  expect(await connect('RABBITMQ_VHOST=another')).toContain("access to vhost 'another' refused for user 'shop'");
  expect(await connect('RABBITMQ_PASSWORD=wrong')).toContain('ACCESS_REFUSED');
  expect(await trial.ask(0, 'rabbitmqctl --silent list_queues -p my/shop name type')).toBe('kept\tquorum');
  expect(await trial.ask(0, 'rabbitmqctl --silent list_users')).toMatch(/^shop\t\[\]$/m);

  trial.cluster.setSecret('application', { password: 'changed' });
  await trial.restart();
  await answers('there is a queue', 'RABBITMQ_PASSWORD=changed');
  expect(await connect()).toContain('ACCESS_REFUSED');
});

const forget = (ordinal: number): string => `rabbitmqctl forget_cluster_node rabbit@work-${ordinal}.work-headless`;

test('servers can be added, and removed with the steps in the documentation', async () => {
  await trial.survives('3 to 5 servers', () => trial.deploy(5), 5);
  await trial.survives('5 to 3 servers', async () => {
    await trial.deploy(3);
    for (const ordinal of [4, 3]) await trial.ask(0, forget(ordinal));
  });
});

test('a server that lost its volume joins the cluster again, also ordinal 0', async () => {
  for (const ordinal of [1, 0]) {
    await trial.survives(`a lost volume of ordinal ${ordinal}`, async () => {
      const pod = `work-${ordinal}`;
      await trial.cluster.delete(pod, 0);
      trial.cluster.loseClaim(`data-${pod}`);
      await trial.cluster.settled('work');
      const members = JSON.parse(await trial.ask(2, 'rabbitmqctl cluster_status --formatter json')).running_nodes;
      expect(members.sort()).toEqual([0, 1, 2].map(member => `rabbit@work-${member}.work-headless`));
    });
  }
});

test('with certificates, clients can connect with TLS to AMQP and to the management API', () => withNewTrial(SUBJECT, synthesize(3, {}, { tlsSecretName: 'certificate' }), async sealed => {
  const who = api('whoami', {}, 'GET').replace('http://', 'https://').replace('curl', 'curl --cacert /certificates/ca.crt');
  expect(await sealed.ask(0, who)).toContain('"name":"admin"');
  expect(await sealed.ask(0, 'echo | openssl s_client -connect work-client:5671 -CAfile /certificates/ca.crt -verify_return_error 2>&1 | grep "Verify return code"')).toContain('0 (ok)');
}));

test('an update from the manifests of 1.0.0, and its revert, lose no acknowledged writes', () => trial.updatesFromRelease('rabbitmq'));

const amqp = (command: string): string =>
  `RABBITMQ_HOST=$POD_HOST RABBITMQ_PORT=5672 RABBITMQ_VHOST=/ RABBITMQ_USER=admin RABBITMQ_PASSWORD="$RABBITMQ_DEFAULT_PASS" python3 /programs/amqp.py ${command}`;
const publish = (queue: string): string =>
  `${api('exchanges/%2f/amq.default/publish', { properties: { delivery_mode: 2 }, routing_key: queue, payload: 'order', payload_encoding: 'string' }, 'POST', '$POD_HOST')} | grep '"routed":true'`;

test.each(['4.0', '4.2', '4.3'])('with %s, a message survives a consumer that crashes again and again', version =>
  withNewTrial(SUBJECT, synthesize(1, { version }), async other => {
    await other.ask(0, amqp('declare orders'));
    await other.ask(0, publish('orders'));
    await other.ask(0, 'rabbitmqctl --silent list_queues name policy | grep keep-messages');
    // The consumer ends without an acknowledgement. The server returns the message a moment later.
    for (let crashes = 0; crashes < 25; crashes++) await other.ask(0, `${amqp('read orders')} | grep order`);
    expect(await other.ask(0, 'rabbitmqctl --silent list_queues name type')).toBe('orders\tquorum');
  }));

test('publishers are blocked before a volume is full, and go on when the queue is emptied', () => withEmptyCluster(SUBJECT, async other => {
  const { cluster } = other;
  cluster.provision('data-work-0', 600);
  await other.deploy(1, synthesize(1, {}, { storage: Size.mebibytes(600), resources: undefined }));
  await other.ask(0, amqp('declare large'));
  expect(await other.ask(0, amqp('fill large'))).toBe('blocked');
  const log = cluster.pod('work-0').log('rabbitmq');
  expect(log).not.toContain('enospc');
  expect(log).toContain('disk resource limit alarm set');
  expect(statfsSync(cluster.claim('data-work-0')).bfree).toBeGreaterThan(0);
  expect(await other.ask(0, 'curl -sf http://127.0.0.1:15692/metrics')).toMatch(/^rabbitmq_alarms_free_disk_space_watermark 1$/m);
  await other.ask(0, 'rabbitmqctl delete_queue large');
  await other.ask(0, amqp('declare orders'));
  await other.ask(0, publish('orders'));
}));

test('a server does not stop while a queue needs it for its majority', () => withNewTrial(SUBJECT, synthesize(3), async other => {
  const { cluster } = other;
  await other.ask(0, amqp('declare orders'));
  await other.ask(0, 'rabbitmq-queues quorum_status orders | grep -c voter | grep 3');
  await cluster.powerOff('work-2');
  await other.ask(1, '! rabbitmq-queues check_if_node_is_quorum_critical');
  const server = cluster.pod('work-1').container('rabbitmq');
  const stopped = cluster.delete('work-1');
  // Much longer than a server takes to stop.
  await pause(30);
  expect(server.result).toBeUndefined();
  await other.ask(0, publish('orders'));
  cluster.bringBack('work-2');
  await stopped;
  await cluster.settled('work');
}));
