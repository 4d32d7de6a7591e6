import { statfsSync } from 'node:fs';
import { Size } from 'cdk8s';
import { rabbitmqImage } from './images';
import { Engine, RabbitmqOptions, StatefulDatabaseProps } from '../../../src';
import { snippet } from '../../docs/manual';
import { pause } from '../../nodes/processes';
import { authority, withRenewal } from '../shared/authority';
import { renew, shownAt } from '../shared/renewal';
import { runRestore, storeBackup, toStore } from '../shared/stored-backup';
import { synthesized } from '../shared/synthesized';
import { Subject, testCommonFailures, Trial, withEmptyCluster, withNewTrial } from '../shared/trial';
import { repeatWrites } from '../shared/writer';

const DATABASES = [
  { name: 'my/shop', user: 'shop', credentialsSecretName: 'application' },
  { name: 'another', credentialsSecretName: 'application' },
];

const synthesize = (
  replicas: number,
  options: Partial<RabbitmqOptions> = {},
  props: Partial<StatefulDatabaseProps> = {},
): any[] =>
  synthesized(
    {
      name: 'work',
      engine: Engine.rabbitmq({ version: '4.3', databases: DATABASES, ...options }),
      replicas,
      credentialsSecretName: 'work',
      resources: { memory: { limit: Size.mebibytes(1024) } },
      ...props,
    },
    'my/shop',
  );

/** A shell command that sends a request to the HTTP API. A publish request returns after the message is confirmed. */
const api = (path: string, body: object, method = 'POST', host = 'work-management'): string =>
  `curl -sf -m 60 -u "admin:\${PASSWORD:-$RABBITMQ_DEFAULT_PASS}" -X ${method} http://${host}:15672/api/${path} -d '${JSON.stringify(body)}'`;

const SUBJECT: Subject = {
  server: 'RabbitMQ 4.3.6',
  set: 'work',
  imageOf: rabbitmqImage,
  secrets: {
    application: { password: 'appli\\cation\'s\t"é\n' },
    work: { 'password': 'a "pass\\word\'s"', 'erlang-cookie': 'secretcookie' },
    certificate: authority('DNS:*.work-headless, DNS:work-client, DNS:work-management'),
  },
  synthesize,
  // Without a delivery limit, because each read of a message counts as a delivery.
  prepare: async (trial) => {
    await trial.ask(
      0,
      api(
        'queues/%2f/written',
        { durable: true, arguments: { 'x-queue-type': 'quorum', 'x-delivery-limit': -1 } },
        'PUT',
      ),
    );
  },
  writer: repeatWrites(
    `${api('exchanges/%2f/amq.default/publish', {
      properties: { delivery_mode: 2 },
      routing_key: 'written',
      payload: 'NUMBER',
      payload_encoding: 'string',
    }).replace('NUMBER', "'$number'")} | grep -q '"routed":true'`,
    0.5,
  ),
  environment: [{ name: 'PASSWORD', valueFrom: { secretKeyRef: { name: 'work', key: 'password' } } }],
  // Reads with one consumer. The HTTP API uses one for each message, and before 4.1.1 servers disagree about the order in which consumers return
  // messages: https://github.com/rabbitmq/rabbitmq-server/pull/13971
  read: async (trial, ordinal) => {
    const address = `RABBITMQ_HOST=work-${ordinal}.work-headless RABBITMQ_PORT=5672 RABBITMQ_VHOST=/`;
    const login = 'RABBITMQ_USER=admin RABBITMQ_PASSWORD="$RABBITMQ_DEFAULT_PASS"';
    return (await trial.ask(ordinal, `${address} ${login} python3 /programs/amqp.py read written`)).split('\n');
  },
  leader: async (trial) =>
    /rabbit@(work-\d)/.exec(JSON.parse(await trial.ask(0, api('queues/%2f/written', {}, 'GET'))).leader)![1],
};

let trial: Trial;
beforeAll(() => {
  trial = new Trial(SUBJECT);
});
afterAll(() => trial.end());

testCommonFailures(() => trial);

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

const forget = (ordinal: number): string =>
  snippet('reference/engines/rabbitmq', 'rabbitmqctl forget', { 'work-1': `work-${ordinal}` });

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
      expect(members.sort()).toEqual([0, 1, 2].map((member) => `rabbit@work-${member}.work-headless`));
    });
  }
});

test('with certificates, clients can connect with TLS to AMQP and to the management API', () =>
  withNewTrial(SUBJECT, synthesize(3, {}, { tlsSecretName: 'certificate' }), async (sealed) => {
    const who = api('whoami', {}, 'GET')
      .replace('http://', 'https://')
      .replace('curl', 'curl --cacert /certificates/ca.crt');
    expect(await sealed.ask(0, who)).toContain('"name":"admin"');
    expect(
      await sealed.ask(
        0,
        'echo | openssl s_client -connect work-client:5671 -CAfile /certificates/ca.crt -verify_return_error 2>&1 | grep "Verify return code"',
      ),
    ).toContain('0 (ok)');
  }));

const logOf = ({ cluster }: Trial, pod: string): string => cluster.pods.get(pod)?.log('rabbitmq') ?? '';
const amqp = (command: string, host = '/'): string =>
  `RABBITMQ_HOST=$POD_HOST RABBITMQ_PORT=5672 RABBITMQ_VHOST=${host} RABBITMQ_USER=admin RABBITMQ_PASSWORD="$RABBITMQ_DEFAULT_PASS" python3 /programs/amqp.py ${command}`;
const publish = (queue: string): string =>
  `${api('exchanges/%2f/amq.default/publish', { properties: { delivery_mode: 2 }, routing_key: queue, payload: 'order', payload_encoding: 'string' }, 'POST', '$POD_HOST')} | grep '"routed":true'`;

test.each(['4.0', '4.2', '4.3'])(
  'with %s, a message survives a consumer that crashes again and again, also with a policy and in a new virtual host',
  (version) =>
    withNewTrial(SUBJECT, synthesize(1, { version }), async (other) => {
      await other.ask(0, 'rabbitmqctl add_vhost later && rabbitmqctl set_permissions -p later admin ".*" ".*" ".*"');
      await other.ask(0, "rabbitmqctl set_policy own '.*' '{\"max-length\":1000}'");
      for (const host of ['/', 'later']) {
        await other.ask(0, amqp('declare orders', host));
        await other.ask(0, publish('orders').replace('%2f', encodeURIComponent(host)));
        // The consumer ends without an acknowledgement. The server returns the message a moment later.
        for (let crashes = 0; crashes < 25; crashes++) await other.ask(0, `${amqp('read orders', host)} | grep order`);
      }
      expect(await other.ask(0, 'rabbitmqctl --silent list_queues name type')).toBe('orders\tquorum');
    }),
);

test.each(['4.0', '4.3'])(
  'with %s, publishers are blocked before a volume is full, and go on when the queue is emptied',
  (version) =>
    withEmptyCluster(SUBJECT, async (other) => {
      const { cluster } = other;
      cluster.provision('data-work-0', 600);
      await other.deploy(1, synthesize(1, { version }, { storage: Size.mebibytes(600), resources: undefined }));
      await other.ask(0, amqp('declare large'));
      expect(await other.ask(0, amqp('fill large'))).toBe('blocked');
      const log = cluster.pod('work-0').log('rabbitmq');
      expect(log).not.toContain('enospc');
      expect(log).toContain('disk resource limit alarm set');
      expect(statfsSync(cluster.claim('data-work-0')).bfree).toBeGreaterThan(0);
      expect(await other.ask(0, 'curl -sf http://127.0.0.1:15692/metrics')).toMatch(
        /^rabbitmq_alarms_free_disk_space_watermark 1$/m,
      );
      await other.ask(0, 'rabbitmqctl delete_queue large');
      await other.ask(0, amqp('declare orders'));
      await other.ask(0, publish('orders'));
    }),
);

test('a server does not stop while a queue needs it for its majority', () =>
  withNewTrial(SUBJECT, synthesize(3), async (other) => {
    const { cluster } = other;
    await other.ask(0, amqp('declare orders'));
    await other.ask(0, 'rabbitmq-queues quorum_status orders | grep -c voter | grep 3');
    await cluster.powerOff('work-2');
    await other.ask(1, '! rabbitmq-queues check_if_node_is_quorum_critical');
    const server = cluster.pod('work-1');
    const stopped = cluster.delete('work-1');
    // Much longer than a server takes to stop.
    await pause(30);
    expect(server.hasEnded).toBe(false);
    await other.ask(0, publish('orders'));
    cluster.bringBack('work-2');
    await stopped;
    expect(server.log('rabbitmq')).toContain('being put into maintenance');
    await cluster.settled('work');
  }));

const PODS = ['work-0', 'work-1', 'work-2'];

/** Publishes messages of 4 MB through the HTTP API until one is refused, and prints the number of the others. */
const FLOOD = `printf '{"properties":{"delivery_mode":2},"routing_key":"large","payload":"%04000000d","payload_encoding":"string"}' 0 > /tmp/body
  count=0
  while ${api('exchanges/%2f/amq.default/publish', {}, 'POST', '$POD_HOST').replace("'{}'", '@/tmp/body')} | grep -q '"routed":true'; do count=$((count + 1)); done
  echo $count`;

test.each(['4.0', '4.3'])('with %s, the HTTP API publishes nothing during a disk alarm', (version) =>
  withEmptyCluster(SUBJECT, async (other) => {
    other.cluster.provision('data-work-0', 600);
    await other.deploy(1, synthesize(1, { version }, { storage: Size.mebibytes(600), resources: undefined }));
    await other.ask(0, amqp('declare large'));
    // The server first looks at its volume 10 seconds after its start.
    await pause(10);
    expect(Number(await other.ask(0, FLOOD))).toBeGreaterThan(10);
    expect(logOf(other, 'work-0')).not.toContain('enospc');
    // Before 4.2.5, the API refuses this request, too.
    await other.ask(0, version === '4.0' ? 'rabbitmqctl delete_queue large' : api('queues/%2f/large', {}, 'DELETE'));
    await other.ask(0, amqp('declare orders'));
    await other.ask(0, publish('orders'));
  }),
);

test('a cluster whose volumes did fill comes back with the steps in the documentation', () =>
  withEmptyCluster(SUBJECT, async (other) => {
    const { cluster } = other;
    for (const pod of PODS) cluster.provision(`data-${pod}`, 1500);
    const growths = PODS.map((pod) => cluster.fillClaim(`data-${pod}`, 200 / 1500));
    await other.deploy(
      3,
      synthesize(3, { configuration: { 'disk_free_limit.absolute': '1' } }, { resources: undefined }),
    );
    await other.ask(0, `${amqp('declare large')} && rabbitmq-queues quorum_status large | grep -c voter | grep 3`);
    const confirmed = Number(await other.ask(0, FLOOD));
    expect(PODS.map((pod) => logOf(other, pod)).join()).toContain('enospc');

    for (const grow of growths) grow();
    await Promise.all(PODS.map((pod) => cluster.delete(pod)));
    await cluster.settled('work');
    await other.ask(0, publish('large'));
    await other.ask(0, `[ "$(rabbitmqctl --silent list_queues messages)" -gt ${confirmed} ]`);
  }));

const NAMES = 'DNS:*.work-headless, DNS:work-client, DNS:work-management, DNS:*.again-headless, DNS:again-management';

test.each(['4.0', '4.3'])(
  'with %s, servers encrypt their own traffic after a stop of all, and take a renewed certificate',
  (version) => {
    const [certificate, renewed] = withRenewal(NAMES);
    const sealed = (replicas: number): any[] => synthesize(replicas, { version }, { tlsSecretName: 'certificate' });
    return withNewTrial(
      { ...SUBJECT, secrets: { ...SUBJECT.secrets, certificate } },
      synthesize(3, { version }),
      async (other) => {
        const { cluster } = other;
        const expectWhole = async (): Promise<void> => {
          await cluster.settled('work');
          expect(
            JSON.parse(await other.ask(2, 'rabbitmqctl cluster_status --formatter json')).running_nodes,
          ).toHaveLength(3);
          await other.ask(2, 'rabbitmqctl --silent list_queues name messages | grep -x "orders.1"');
        };
        await other.ask(0, amqp('declare orders'));
        await other.ask(0, publish('orders'));
        await other.deploy(3, sealed(3));
        await expectWhole();
        const stop = `kubectl -n ${cluster.namespace} scale statefulset/work --replicas=0`;
        expect(logOf(other, 'work-0')).toContain(stop);

        expect(await cluster.type(stop)).toContain('statefulset.apps/work scaled');
        await cluster.type(`set -e\n${snippet('reference/engines/rabbitmq', 'kubectl scale')}`);
        await expectWhole();
        for (const pod of PODS) expect(await shownAt(cluster, pod, 25672)).toBe(certificate['tls.crt']);

        await renew(cluster, renewed, PODS, [5671, 15672, 25672]);
        await renew(cluster, authority(NAMES), PODS, [5671, 15672, 25672]);
        expect(PODS.map((pod) => cluster.pod(pod).restarts)).toEqual([0, 0, 0]);
        await cluster.delete('work-1');
        await expectWhole();
      },
    );
  },
);

test('definitions are restored from an object store, only to an empty cluster, and its users keep their passwords', () => {
  const secrets = {
    ...SUBJECT.secrets,
    certificate: authority(NAMES),
    again: { 'password': 'another', 'erlang-cookie': 'anothercookie' },
  };
  const tls = { tlsSecretName: 'certificate' };
  return withNewTrial({ ...SUBJECT, secrets }, synthesize(1, {}, { ...tls, backup: toStore() }), async (other) => {
    const { cluster } = other;
    await other.ask(
      0,
      api('queues/%2f/orders', { durable: true }, 'PUT')
        .replace('http://', 'https://')
        .replace('curl', 'curl --cacert /certificates/ca.crt'),
    );
    await other.ask(0, 'rabbitmqctl add_user clerk 1234');
    expect(await shownAt(cluster, 'work-0', 25672)).toBe(secrets.certificate['tls.crt']);
    const restore = await storeBackup(cluster, 'work');
    expect(await runRestore(cluster, synthesize(1, {}, { ...tls, restore }))).toMatch(/^1: .*work has data/s);

    cluster.setSecret('application', { password: 'changed' });
    const again = synthesize(3, {}, { ...tls, name: 'again', credentialsSecretName: 'again', restore });
    cluster.apply(again);
    expect(await runRestore(cluster, again)).toMatch(/^0: .*Restored work-/s);
    const run = async (script: string): Promise<string> =>
      (await cluster.exec('again-2', 'rabbitmq', ['sh', '-c', script], 120)).stdout;
    expect(await run('rabbitmq-queues quorum_status orders | grep -c voter')).toBe('3\n');
    expect(
      await run(
        'for each in "admin another" "shop changed" "clerk 1234"; do rabbitmqctl --silent authenticate_user $each; done',
      ),
    ).toBe('Success\n'.repeat(3));
    expect(await run('rabbitmqctl --silent list_users | cut -f 1 | sort | xargs')).toBe('admin another clerk shop\n');
    expect(await runRestore(cluster, again)).toMatch(/^0: .*is restored already/s);
  });
});

const awaitsVoters = (other: Trial, pod: string): boolean => logOf(other, pod).includes('Refused (empty-voter)');

test('a server that lost its volume does not help to elect one that was behind', () =>
  withNewTrial(SUBJECT, synthesize(3), async (other) => {
    const { cluster } = other;
    await other.ask(0, `${amqp('declare orders')} && rabbitmq-queues quorum_status orders | grep -c voter | grep 3`);
    await cluster.powerOff('work-2');
    await other.ask(0, publish('orders'));
    await other.ask(0, amqp('declare later'));
    await cluster.powerOff('work-0', 'work-1');
    cluster.loseClaim('data-work-1');
    cluster.bringBack('work-1', 'work-2');
    const end = Date.now() + 120_000;
    await cluster.until(
      'work-1 waits or serves',
      () => awaitsVoters(other, 'work-1') || cluster.areReady('work-1', 'work-2') || Date.now() > end,
    );
    cluster.bringBack('work-0');
    await cluster.settled('work');
    expect(await other.ask(1, 'rabbitmqctl --silent list_queues name | sort | xargs')).toBe('later orders');
    expect(await other.ask(1, amqp('read orders'))).toContain('order');
  }));

test('two servers that lost their volumes do not found a second cluster while the third is away', () =>
  withNewTrial(SUBJECT, synthesize(3), async (other) => {
    const { cluster } = other;
    await cluster.powerOff(...PODS);
    for (const claim of ['data-work-0', 'data-work-1']) cluster.loseClaim(claim);
    cluster.bringBack('work-0', 'work-1');
    await cluster.until('they wait or serve', () =>
      ['work-0', 'work-1'].every((pod) => awaitsVoters(other, pod) || cluster.areReady(pod)),
    );
    expect([cluster.areReady('work-0'), cluster.areReady('work-1')]).toEqual([false, false]);
  }));

test('a certificate that is only for the Services still serves clients, and the log names what it lacks', () => {
  const secrets = { ...SUBJECT.secrets, certificate: authority('DNS:work-client') };
  return withNewTrial({ ...SUBJECT, secrets }, synthesize(1, {}, { tlsSecretName: 'certificate' }), async (other) => {
    expect(logOf(other, 'work-0')).toMatch(/is not encrypted.* for the name \*\.work-headless,/);
    expect(await shownAt(other.cluster, 'work-0', 5671)).toBe(secrets.certificate['tls.crt']);
  });
});
