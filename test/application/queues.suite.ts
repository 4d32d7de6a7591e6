/** Goal: a queue gives applications generated logins as a database does, and restarts no server for them. */
import { Cron, Size, Testing } from 'cdk8s';
import { addDeployment, certificateFor, chartFor, rolledOut } from './charts';
import { driversImage } from './drivers/image';
import { serverImage } from './images';
import { Backups, Credentials, Driver, Engine, LogicalDatabaseOptions, StatefulDatabase, InitialData } from '../../src';
import { backupsIn, runTask } from '../engines/shared/drill';
import { backupClaim } from '../engines/shared/synthesized';
import { IDLE } from '../fixture/client';
import { readSecret } from '../fixture/secrets';
import { Cluster } from '../nodes/cluster';

const IMAGE = 'drivers:1';

/** `own` stores something with the login of `shop`, and `count` prints how much of that a login sees. */
const QUEUES = [
  {
    engine: Engine.nats({ version: '2.14.2' }),
    replicas: 3,
    client: 'nats',
    refused: /Authorization Violation/,
    prelude: `const { NATS_URL: servers, NATS_USER: user, NATS_PASSWORD: pass } = process.env;
      const streams = (await (await require('nats').connect({ servers, user, pass })).jetstreamManager()).streams;`,
    own: "await streams.add({ name: 'orders', subjects: ['orders'], num_replicas: 3 })",
    count: '(await streams.names().next()).length',
  },
  {
    engine: Engine.rabbitmq({ version: '4.3' }),
    replicas: 1,
    client: 'amqplib',
    url: 'DATABASE_URL',
    refused: /ACCESS.REFUSED/,
    prelude: `const channel = await (await require('amqplib').connect(process.env.DATABASE_URL)).createChannel();
      channel.on('error', () => {});`,
    own: "await channel.assertQueue('orders')",
    count: "await channel.checkQueue('orders').then(() => 1, () => 0)",
  },
  {
    engine: Engine.kafka({ version: '4.3.1' }),
    replicas: 1,
    client: 'kafkajs',
    refused: /Authentication failed/,
    prelude: `const { KAFKA_SASL_MECHANISM: mechanism, KAFKA_SASL_USERNAME: username, KAFKA_SASL_PASSWORD: password } = process.env;
      const options = { brokers: [process.env.KAFKA_BOOTSTRAP_SERVERS], ssl: true, sasl: { mechanism, username, password } };
      const admin = new (require('kafkajs').Kafka)({ ...options, logLevel: 0 }).admin();
      await admin.connect();`,
    own: "await admin.createTopics({ topics: [{ topic: 'shop.stock' }], waitForLeaders: false })",
    count: "(await admin.listTopics()).filter((name) => name === 'shop.stock').length",
  },
].map((queue) => ({ ...queue, name: queue.engine.applicationName }));

let cluster: Cluster;
beforeEach(() => {
  cluster = new Cluster({ imageOf: (name) => (name === IMAGE ? driversImage() : serverImage(name)) });
  cluster.enforcesPolicies = true;
});
afterEach(() => cluster.end());

test.each(QUEUES)('$name', async ({ name, engine, replicas, client, url, refused, prelude, own, count }) => {
  const isKafka = name === 'kafka';

  async function deploy(set: string, databases: { [name: string]: LogicalDatabaseOptions }, restores = false) {
    const chart = chartFor(cluster);
    const claim = backupClaim();
    const servers = new StatefulDatabase(chart, set, {
      engine,
      replicas,
      storage: Size.gibibytes(1),
      ...(isKafka
        ? { credentials: Credentials.generated(), tlsSecretName: 'certificate' }
        : { backups: Backups.toClaim(claim, { schedule: Cron.annually() }) }),
      initialData: restores ? InitialData.fromBackupsInClaim(claim, { file: backupsIn(cluster)[0] }) : undefined,
    });
    for (const [database, options] of Object.entries(databases)) {
      const containers = [{ name: 'app', image: IMAGE, command: IDLE }];
      const pod = { containers, terminationGracePeriodSeconds: 1 };
      servers
        .addDatabase(database, options)
        .connect(addDeployment(chart, `${database}-of-${set}`, pod), { url, driver: Driver.NODE });
    }
    if (isKafka && !readSecret(cluster, 'certificate')['tls.crt'])
      cluster.setSecret('certificate', certificateFor(servers));
    const objects = Testing.synth(chart);
    cluster.applyAsUser(objects);
    await cluster.settled(set);
    return objects;
  }

  async function run(application: string, command: readonly string[]): Promise<string> {
    const pod = await rolledOut(cluster, application);
    const { stdout, stderr } = await cluster.exec(pod.name, 'app', command, 90);
    return `${stdout}${stderr}`.trim();
  }
  const evaluate = (application: string, expression: string) =>
    run(application, [
      'node',
      '--no-warnings',
      '-e',
      `(async () => { ${prelude} console.log(String(${expression})); process.exit(); })()`,
    ]);
  const tryClient = (application: string, variables: readonly string[] = []) =>
    run(application, ['env', ...variables, 'node', '--no-warnings', 'node.js', name, client]);
  const runs = () =>
    cluster
      .podsNamed('queue-')
      .filter(({ name: pod }) => /^queue-\d$/.test(pod))
      .map((pod) => `${pod.metadata.uid} ${pod.restarts}`);

  await deploy('queue', { shop: {} });
  expect(await tryClient('shop-of-queue')).toBe('["works"]');
  await evaluate('shop-of-queue', own);
  const first = (await run('shop-of-queue', ['printenv']))
    .split('\n')
    .filter((line) => /USER|PASSWORD|_URL=/.test(line));
  const before = runs();
  expect(before).toHaveLength(replicas);

  await deploy('queue', { shop: { passwordVersion: 2 }, blog: {} });
  expect([await evaluate('shop-of-queue', count), await evaluate('blog-of-queue', count)]).toEqual(['1', '0']);
  expect(await tryClient('shop-of-queue', first)).toBe('["works"]');

  const objects = await deploy('queue', { shop: { passwordVersion: 2, oldestPasswordVersion: 2 }, blog: {} });
  await cluster.until('the first password is refused', async () =>
    refused.test(await tryClient('shop-of-queue', first)),
  );
  expect(await tryClient('shop-of-queue')).toBe('["works"]');
  expect(runs()).toEqual(before);
  if (isKafka) return;

  expect(await runTask(cluster, objects, 'backup')).toMatch(/^0: /);
  await deploy('copy', { shop: {}, blog: {} }, true);
  await cluster.type(
    'kubectl wait --for=condition=complete job --selector app.kubernetes.io/name=restore --timeout=3m',
  );
  expect([await evaluate('shop-of-copy', count), await evaluate('blog-of-copy', count)]).toEqual(['1', '0']);
  expect(await tryClient('shop-of-copy')).toBe('["works"]');
});
