/** Goal: a database that has lost all of its volumes stays closed, and each printed way out works. */
import { mkdirSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Size } from 'cdk8s';
import { ENGINES } from '.';
import { cassandraImage } from './cassandra/images';
import { etcdImage } from './etcd/images';
import { kafkaImage } from './kafka/images';
import { mariadbImage } from './mariadb/images';
import { mongodbImage } from './mongodb/images';
import { mysqlImage } from './mysql/images';
import { natsImage } from './nats/images';
import { opensearchImage } from './opensearch/images';
import { postgresqlImage } from './postgresql/images';
import { rabbitmqImage } from './rabbitmq/images';
import { engineOf } from './shared/descriptor';
import { ask, backupsIn, deploy, runTask, stop, withCluster } from './shared/drill';
import { backedUp, backupClaim, synthesized } from './shared/synthesized';
import { valkeyImage } from './valkey/images';
import { zookeeperImage } from './zookeeper/images';
import { Credentials, Engine, InitialData } from '../../src';
import { Cluster } from '../nodes/cluster';
import { Image } from '../nodes/image';
import { applyWithJobs, followDiagnosis } from '../refusals/advice';

const KEYS = ['password', 'replication-password', 'system-password', 'keyfile', 'erlang-cookie'];
const secrets = { passwords: Object.fromEntries(KEYS.map((key) => [key, 'LongEnough123'])) };
const COMMON = { name: 'db', resources: { memory: { limit: Size.mebibytes(1366) } } };

async function deployRecorded(cluster: Cluster, objects: any[]): Promise<void> {
  applyWithJobs(cluster, objects);
  await cluster.settled('db');
  await awaitJobs(cluster);
}

const awaitJobs = (cluster: Cluster) => cluster.type('kubectl wait --for=condition=Complete job --all --timeout=15m');

async function loseAllVolumes(cluster: Cluster, objects: any[]): Promise<void> {
  await stop(cluster, objects);
  await cluster.type('kubectl delete $(kubectl get pvc --output=name | grep -e -db-)');
  cluster.apply(objects);
}

test.each<[string, number, object, (name: string) => Image]>([
  ['postgresql', 1, { standalone: true }, postgresqlImage],
  ['postgresql', 2, {}, postgresqlImage],
  ['valkey', 1, { standalone: true }, valkeyImage],
  ['valkey', 3, {}, valkeyImage],
  ['mysql', 1, {}, mysqlImage],
  ['mariadb', 1, {}, mariadbImage],
  ['etcd', 1, {}, etcdImage],
  ['mongodb', 1, {}, mongodbImage],
  ['rabbitmq', 1, { version: '4.0' }, rabbitmqImage],
  ['kafka', 1, {}, kafkaImage],
  ['zookeeper', 1, {}, zookeeperImage],
  ['nats', 3, {}, natsImage],
  ['opensearch', 1, { configuration: { 'plugins.security.disabled': 'true' } }, opensearchImage],
  ['cassandra', 2, {}, cassandraImage],
])('%s with %d servers and %j starts empty only on purpose', async (name, replicas, options, imageOf) => {
  const descriptor = ENGINES.find((each) => each.name === name)!;
  const hasPasswords = descriptor.needsSecret !== false && !descriptor.needsTls;

  const objects = synthesized({
    ...COMMON,
    engine: engineOf(descriptor, options),
    replicas,
    credentials: hasPasswords ? Credentials.fromSecretName('passwords') : undefined,
  });
  await withCluster({ imageOf, secrets }, async (cluster) => {
    await deployRecorded(cluster, objects);
    await cluster.delete('db-0');
    await cluster.settled('db');
    await loseAllVolumes(cluster, objects);
    await followDiagnosis(cluster, /start-empty/);
    await cluster.settled('db');
  });
});

test('the first server of Cassandra deletes no rows to found a cluster', async () => {
  const engine = Engine.cassandra({ version: '5.0' });
  await withCluster({ imageOf: cassandraImage, secrets }, async (cluster) => {
    const table = join(cluster.claim('data-db-0'), 'data/shop/orders');
    mkdirSync(table, { recursive: true });
    writeFileSync(join(table, 'nb-1-big-Data.db'), '');
    cluster.apply(
      synthesized({ name: 'db', engine, replicas: 1, credentials: Credentials.fromSecretName('passwords') }),
    );
    await cluster.until('it refuses', async () =>
      (await cluster.type('kubectl events')).includes('rows-without-member'),
    );
    expect(readdirSync(table)).toHaveLength(1);
  });
});

test.each([
  { engine: Engine.nats({ version: '2.14.2' }), imageOf: natsImage },
  { engine: Engine.mongodb({ version: '8.0' }), imageOf: mongodbImage },
])('one server of $engine.applicationName that has lost its volume joins the others', async ({ engine, imageOf }) => {
  const objects = synthesized({ ...COMMON, engine, replicas: 3, credentials: Credentials.fromSecretName('passwords') });
  await withCluster({ imageOf, secrets }, async (cluster) => {
    await deployRecorded(cluster, objects);
    await cluster.delete('db-0');
    cluster.loseClaim('data-db-0');
    await cluster.settled('db');
  });
});

test('an existing database is recorded, is restored after each loss, and its record goes with the app', async () => {
  const engine = Engine.postgresql({ version: '17', standalone: true });
  const old = { name: 'db', engine, replicas: 1, credentials: Credentials.fromSecretName('passwords'), ...backedUp() };
  const props = { ...old, ...COMMON };
  const objects = synthesized(props);
  await withCluster({ imageOf: postgresqlImage, secrets }, async (cluster) => {
    const sql = (query: string) => ask(cluster, 'db-0', `psql -XAt -U postgres -c '${query}'`);
    await deploy(cluster, synthesized(old));
    await sql('CREATE TABLE orders AS SELECT 42');
    await deployRecorded(cluster, objects);
    expect(await runTask(cluster, objects, 'backup')).toMatch(/^0: /);
    const account = objects.find(({ kind }) => kind === 'ServiceAccount');
    cluster.kubectl(['replace', '--filename=-'], account);

    const restoring = synthesized({
      ...props,
      initialData: InitialData.fromBackupsInClaim(backupClaim(), { file: backupsIn(cluster)[0] }),
    });
    for (const running of [objects, restoring]) {
      await loseAllVolumes(cluster, running);
      await followDiagnosis(cluster, /delete pod -l/, async () => {
        if (running === restoring) await cluster.type('kubectl delete job --all');
        applyWithJobs(cluster, restoring);
      });
      await awaitJobs(cluster);
      expect(await sql('TABLE orders')).toBe('42');
    }

    cluster.prune(restoring, []);
    await cluster.type('kubectl wait --for=delete configmap/db-record --timeout=15m');
  });
});
