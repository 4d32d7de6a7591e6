import { statfsSync } from 'node:fs';
import { Size } from 'cdk8s';
import { Store } from '../../continuous/store';
import { RABBITMQ_CLIENT } from './images';
import { RABBITMQ } from './target';
import { Credentials } from '../../../src';
import { snippet } from '../../docs/manual';
import { combine } from '../../fixture/example';
import { Fixture, FixtureProps } from '../../fixture/fixture';
import { survives } from '../../fixture/judge';
import { ENCRYPTED } from '../../fixture/program';
import { readSecret } from '../../fixture/secrets';
import { hostOf, PODS } from '../../fixture/target';
import { pause } from '../../nodes/processes';
import { authority, withRenewal } from '../shared/authority';
import { endedAfter, runTask } from '../shared/drill';
import { metrics } from '../shared/exporter';
import { renew, shownAt } from '../shared/renewal';
import {
  applyCopy,
  askClient,
  outputOf,
  OWN_CREDENTIALS,
  replaceVolumes,
  shellQuote,
  withDatabase,
} from '../shared/steps';
import { storeBackup, toStore } from '../shared/stored-backup';
import { pattern, PEERS_NOT_ENCRYPTED, RESTORED_ALREADY } from '../../messages';

const ODD_NAMES: FixtureProps = {
  props: OWN_CREDENTIALS,
  options: {
    databases: [
      { name: 'my/shop', user: 'shop', credentialsSecretName: 'application' },
      { name: 'another', credentialsSecretName: 'application' },
    ],
  },
  secrets: {
    application: { password: 'appli\\cation\'s\t"é\n' },
    credentials: { 'password': 'a "pass\\word\'s"', 'erlang-cookie': 'secretcookie' },
  },
};

/** Repeats a command in a client's pod until it succeeds, with the login of the administrator at the first server. */
function asAdmin(database: Fixture, command: string): Promise<string> {
  const login = `RABBITMQ_USER=admin RABBITMQ_PASSWORD=${shellQuote(database.secrets.credentials.password)}`;
  return askClient(database, RABBITMQ_CLIENT, `export RABBITMQ_HOST=${hostOf('shop-0')} ${login}; ${command}`);
}

/** A shell command that sends a request to the HTTP API. A publish request returns after the message is confirmed. */
const api = (path: string, body: object, method = 'POST'): string =>
  `curl -sf -m 60 -u "admin:$RABBITMQ_PASSWORD" -X ${method} http://$RABBITMQ_HOST:15672/api/${path} -d '${JSON.stringify(body)}'`;

const logOf = ({ cluster }: Fixture, pod: string): string => cluster.pods.get(pod)?.log('rabbitmq') ?? '';
const amqp = (command: string, host = '/'): string => `RABBITMQ_VHOST=${host} python3 /programs/amqp.py ${command}`;
const publish = (queue: string): string =>
  `${api('exchanges/%2f/amq.default/publish', { properties: { delivery_mode: 2 }, routing_key: queue, payload: 'order', payload_encoding: 'string' })} | grep '"routed":true'`;

async function expectThreeMembers(database: Fixture): Promise<void> {
  await database.settled();
  const status = JSON.parse(await database.ask(2, 'rabbitmqctl cluster_status --formatter json'));
  expect(status.running_nodes.sort()).toEqual(PODS.map((pod) => `rabbit@${hostOf(pod)}`));
}

describe('with odd names and passwords', () => {
  let database: Fixture;
  beforeAll(() => (database = new Fixture(RABBITMQ, ODD_NAMES)).start());
  afterAll(() => database.end());

  test('an application can use only its own virtual host', async () => {
    const connect = async (...changes: string[]): Promise<string> => {
      const command = ['env', ...changes, 'python3', '/programs/amqp.py', 'declare', 'kept'];
      return outputOf(await database.client.exec(RABBITMQ_CLIENT, command));
    };
    const answers = (expected: string, ...changes: string[]): Promise<void> =>
      database.cluster.until(`it is answered with ${expected}`, async () =>
        (await connect(...changes)).includes(expected),
      );
    await answers('there is a queue');
    expect(await connect('RABBITMQ_VHOST=another')).toContain("access to vhost 'another' refused for user 'shop'");
    expect(await connect('RABBITMQ_PASSWORD=wrong')).toContain('ACCESS_REFUSED');
    expect(await database.ask(0, 'rabbitmqctl --silent list_queues -p my/shop name type')).toBe('kept\tquorum');
    expect(await database.ask(0, 'rabbitmqctl --silent list_users')).toMatch(/^shop\t\[\]$/m);

    database.cluster.setSecret('application', { password: 'changed' });
    await database.restart();
    await answers('there is a queue', 'RABBITMQ_PASSWORD=changed');
    expect(await connect()).toContain('ACCESS_REFUSED');
    database.client.restart();
  });

  test('a server does not stop while a queue needs it for its majority', async () => {
    const { cluster } = database;
    await asAdmin(database, amqp('declare orders'));
    await database.ask(0, 'rabbitmq-queues quorum_status orders | grep -c voter | grep 3');
    await cluster.powerOff('shop-2');
    await database.ask(1, '! rabbitmq-queues check_if_node_is_quorum_critical');
    const server = cluster.pod('shop-1');
    const stopped = cluster.delete('shop-1');
    // Much longer than a server takes to stop.
    await pause(30);
    expect(server.hasEnded).toBe(false);
    await asAdmin(database, publish('orders'));
    cluster.bringBack('shop-2');
    await stopped;
    expect(server.log('rabbitmq')).toContain('being put into maintenance');
    await database.settled();
  });

  test('servers can be added, and removed with the steps in the documentation', async () => {
    await survives(database, '3 to 5 servers', () => database.deploy({ props: { replicas: 5 } }));
    await survives(database, '5 to 3 servers', async () => {
      await database.deploy();
      for (const pod of ['shop-4', 'shop-3'])
        await database.ask(
          0,
          snippet('reference/engines/rabbitmq', 'rabbitmqctl forget', { 'work-1': pod, 'work': 'shop' }),
        );
    });
  });

  test('ordinal 0 joins the cluster again after it has lost its volume', async () => {
    await survives(database, 'a lost volume of ordinal 0', () => replaceVolumes(database, 'shop-0'));
    await expectThreeMembers(database);
  });
});

test.each(['4.0', '4.2', '4.3'])(
  'with %s, a message survives a consumer that crashes again and again, also with a policy and in a new virtual host',
  (version) =>
    withDatabase(RABBITMQ, { props: { replicas: 1 }, options: { version } }, async (database) => {
      await database.ask(0, 'rabbitmqctl add_vhost later && rabbitmqctl set_permissions -p later admin ".*" ".*" ".*"');
      await database.ask(0, "rabbitmqctl set_policy own '.*' '{\"max-length\":1000}'");
      for (const host of ['/', 'later']) {
        await asAdmin(database, amqp('declare orders', host));
        await asAdmin(database, publish('orders').replace('%2f', encodeURIComponent(host)));
        // The consumer ends without an acknowledgement. The server returns the message a moment later.
        for (let crashes = 0; crashes < 25; crashes++)
          await asAdmin(database, `${amqp('read orders', host)} | grep order`);
      }
      expect(await database.ask(0, 'rabbitmqctl --silent list_queues name type')).toBe('orders\tquorum');
    }),
);

/** Without a memory limit, whose alarm would come before that of the disk. */
const SMALL = { replicas: 1, storage: Size.mebibytes(600), resources: undefined };

test.each(['4.0', '4.3'])(
  'with %s, publishers are blocked before a volume is full, and go on when the queue is emptied',
  (version) =>
    withDatabase(RABBITMQ, { props: SMALL, options: { version } }, async (database) => {
      const { cluster } = database;
      await asAdmin(database, amqp('declare large'));
      expect(await asAdmin(database, amqp('fill large'))).toBe('blocked');
      const log = cluster.pod('shop-0').log('rabbitmq');
      expect(log).not.toContain('enospc');
      expect(log).toContain('disk resource limit alarm set');
      expect(statfsSync(cluster.claim('data-shop-0')).bfree).toBeGreaterThan(0);
      expect(await database.ask(0, metrics(15692))).toMatch(/^rabbitmq_alarms_free_disk_space_watermark 1$/m);
      expect(await database.ask(0, metrics(15692))).toMatch(/^erlang_vm_port_limit 65536$/m);
      await database.ask(0, 'rabbitmqctl delete_queue large');
      await asAdmin(database, amqp('declare orders'));
      await asAdmin(database, publish('orders'));
    }),
);

/** Publishes messages of 4 MB through the HTTP API until one is refused, and prints the number of the others. */
const FLOOD = `printf '{"properties":{"delivery_mode":2},"routing_key":"large","payload":"%04000000d","payload_encoding":"string"}' 0 > /tmp/body
  count=0
  while ${api('exchanges/%2f/amq.default/publish', {}).replace("'{}'", '@/tmp/body')} | grep -q '"routed":true'; do count=$((count + 1)); done
  echo $count`;

test.each(['4.0', '4.3'])('with %s, the HTTP API publishes nothing during a disk alarm', (version) =>
  withDatabase(RABBITMQ, { props: SMALL, options: { version } }, async (database) => {
    await asAdmin(database, amqp('declare large'));
    // The server first looks at its volume 10 seconds after its start.
    await pause(10);
    expect(Number(await asAdmin(database, FLOOD))).toBeGreaterThan(10);
    expect(logOf(database, 'shop-0')).not.toContain('enospc');
    // Before 4.2.5, the API refuses this request, too.
    if (version === '4.0') await database.ask(0, 'rabbitmqctl delete_queue large');
    else await asAdmin(database, api('queues/%2f/large', {}, 'DELETE'));
    await asAdmin(database, amqp('declare orders'));
    await asAdmin(database, publish('orders'));
  }),
);

test('a cluster whose volumes did fill comes back with the steps in the documentation', () =>
  endedAfter(new Fixture(RABBITMQ, { props: { resources: undefined } }), async (database) => {
    const { cluster } = database;
    for (const pod of PODS) cluster.provision(`data-${pod}`, 1500);
    const growths = PODS.map((pod) => cluster.fillClaim(`data-${pod}`, 200 / 1500));
    await database.start({ options: { configuration: { 'disk_free_limit.absolute': '1' } } });
    await asAdmin(database, amqp('declare large'));
    await database.ask(0, 'rabbitmq-queues quorum_status large | grep -c voter | grep 3');
    const confirmed = Number(await asAdmin(database, FLOOD));
    expect(PODS.map((pod) => logOf(database, pod)).join()).toContain('enospc');

    for (const grow of growths) grow();
    await Promise.all(PODS.map((pod) => cluster.delete(pod)));
    await database.settled();
    await asAdmin(database, publish('large'));
    await database.ask(0, `[ "$(rabbitmqctl --silent list_queues messages)" -gt ${confirmed} ]`);
  }));

const NAMES = 'DNS:*.shop-headless, DNS:shop-client, DNS:shop-management';

test.each(['4.0', '4.3'])(
  'with %s, servers encrypt their own traffic after a stop of all, and take a renewed certificate',
  (version) => {
    const [certificate, renewed] = withRenewal(NAMES);
    return withDatabase(RABBITMQ, { options: { version }, secrets: { certificate } }, async (database) => {
      const { cluster } = database;
      const expectWhole = async (): Promise<void> => {
        await expectThreeMembers(database);
        await database.ask(2, 'rabbitmqctl --silent list_queues name messages | grep -x "orders.1"');
      };
      await asAdmin(database, amqp('declare orders'));
      await asAdmin(database, publish('orders'));
      await database.deploy(ENCRYPTED);
      await expectWhole();
      const stop = `kubectl -n ${cluster.namespace} scale statefulset/shop --replicas=0`;
      expect(logOf(database, 'shop-0')).toContain(stop);

      expect(await cluster.type(stop)).toContain('statefulset.apps/shop scaled');
      await cluster.type(`set -e\n${snippet('reference/engines/rabbitmq', 'kubectl scale', { work: 'shop' })}`);
      await expectWhole();
      for (const pod of PODS) expect(await shownAt(cluster, pod, 25672)).toBe(certificate['tls.crt']);

      await renew(cluster, renewed, PODS, [5671, 15672, 25672]);
      await renew(cluster, authority(NAMES), PODS, [5671, 15672, 25672]);
      expect(PODS.map((pod) => cluster.pod(pod).restarts)).toEqual([0, 0, 0]);
      await cluster.delete('shop-1');
      await expectWhole();
    });
  },
);

test('definitions are restored from an object store, only to an empty cluster, and its users keep their passwords', () =>
  withDatabase(
    RABBITMQ,
    combine(ODD_NAMES, ENCRYPTED, { props: { replicas: 1, backups: toStore() } }),
    async (database) => {
      const { cluster } = database;
      const declare = api('queues/%2f/orders', { durable: true }, 'PUT').replace('http:', 'https:');
      await asAdmin(database, `${declare} --cacert /etc/shop-authority/ca.crt`);
      await database.ask(0, 'rabbitmqctl add_user clerk 1234');
      expect(await shownAt(cluster, 'shop-0', 25672)).toBe(readSecret(cluster, 'certificate')['tls.crt']);
      new Store(cluster);
      const initialData = await storeBackup(cluster, database.objects);
      expect(await runTask(cluster, database.synthesize({ props: { initialData } }), 'restore')).toMatch(
        /^1: .*shop has data/s,
      );

      cluster.setSecret('application', { password: 'changed' });
      cluster.setSecret('again', { 'password': 'another', 'erlang-cookie': 'anothercookie' });
      const copy = applyCopy(database, initialData, {
        props: { replicas: 3, credentials: Credentials.fromSecretName('again') },
      });
      expect(await runTask(cluster, copy.objects, 'restore')).toMatch(/^0: .*Restored shop-/s);
      const run = async (script: string): Promise<string> => (await copy.run(2, script, 120)).stdout;
      expect(await run('rabbitmq-queues quorum_status orders | grep -c voter')).toBe('3\n');
      expect(
        await run(
          'for each in "admin another" "shop changed" "clerk 1234"; do rabbitmqctl --silent authenticate_user $each; done',
        ),
      ).toBe('Success\n'.repeat(3));
      expect(await run('rabbitmqctl --silent list_users | cut -f 1 | sort | xargs')).toBe('admin another clerk shop\n');
      expect(await runTask(cluster, copy.objects, 'restore')).toMatch(pattern`^0: .*${RESTORED_ALREADY}`);
    },
  ));

const awaitsVoters = (database: Fixture, pod: string): boolean =>
  logOf(database, pod).includes('Refused (empty-voter)');

test('a server that lost its volume does not help to elect one that was behind', () =>
  withDatabase(RABBITMQ, {}, async (database) => {
    const { cluster } = database;
    await asAdmin(database, amqp('declare orders'));
    await database.ask(0, 'rabbitmq-queues quorum_status orders | grep -c voter | grep 3');
    await cluster.powerOff('shop-2');
    await asAdmin(database, publish('orders'));
    await asAdmin(database, amqp('declare later'));
    await cluster.powerOff('shop-0', 'shop-1');
    cluster.loseClaim('data-shop-1');
    cluster.bringBack('shop-1', 'shop-2');
    const end = Date.now() + 120_000;
    await cluster.until(
      'shop-1 waits or serves',
      () => awaitsVoters(database, 'shop-1') || cluster.areReady('shop-1', 'shop-2') || Date.now() > end,
    );
    cluster.bringBack('shop-0');
    await database.settled();
    expect(await database.ask(1, 'rabbitmqctl --silent list_queues name | sort | xargs')).toBe('later orders');
    expect(await asAdmin(database, amqp('read orders'))).toContain('order');
  }));

test('two servers that lost their volumes do not found a second cluster while the third is away', () =>
  withDatabase(RABBITMQ, {}, async (database) => {
    const { cluster } = database;
    await cluster.powerOff(...PODS);
    for (const claim of ['data-shop-0', 'data-shop-1']) cluster.loseClaim(claim);
    cluster.bringBack('shop-0', 'shop-1');
    await cluster.until('they wait or serve', () =>
      ['shop-0', 'shop-1'].every((pod) => awaitsVoters(database, pod) || cluster.areReady(pod)),
    );
    expect([cluster.areReady('shop-0'), cluster.areReady('shop-1')]).toEqual([false, false]);
  }));

test('a certificate that is only for the Services still serves clients, and the log names what it lacks', () => {
  const secrets = { certificate: authority('DNS:shop-client') };
  return withDatabase(RABBITMQ, { secrets, props: { ...ENCRYPTED.props, replicas: 1 } }, async (database) => {
    expect(logOf(database, 'shop-0')).toMatch(pattern`${PEERS_NOT_ENCRYPTED}[^\n]* \*\.shop-headless,`);
    expect(await shownAt(database.cluster, 'shop-0', 5671)).toBe(secrets.certificate['tls.crt']);
  });
});
