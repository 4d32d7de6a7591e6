/** Goal: no server starts empty beside the data of another workload, and the steps of its refusal work. */
import { execFileSync } from 'node:child_process';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { Size } from 'cdk8s';
import { ENGINES } from '.';
import { engineOf } from './shared/descriptor';
import { ask, deploy, stop, withCluster } from './shared/drill';
import { installed } from './shared/servers';
import { synthesized } from './shared/synthesized';
import { TARGETS } from './targets';
import { Claim, StatefulDatabaseProps, Credentials } from '../../src';
import { PodManagementPolicy } from '../../src/constructs/kplus';
import { diagnosisOfText } from '../diagnose/live';
import { Cluster, ClusterProps } from '../nodes/cluster';
import { pause } from '../nodes/processes';
import { followDiagnosis, liveObjects } from '../refusals/advice';

const KEYS = ['password', 'replication-password', 'system-password', 'keyfile', 'erlang-cookie'];
const secrets = { passwords: Object.fromEntries(KEYS.map((key) => [key, 'LongEnough123'])) };
const EXISTING = { claim: Claim.existing('former') };

const clusterFor = (engine: string): ClusterProps => ({
  imageOf: TARGETS.find(({ server }) => server.toLowerCase().startsWith(engine))!.imageOf,
  secrets,
});

function database(engine: string, options: object, props: Partial<StatefulDatabaseProps> = {}): any[] {
  const descriptor = ENGINES.find(({ name }) => name === engine)!;
  return synthesized({
    name: 'db',
    engine: engineOf(descriptor, options),
    replicas: 1,
    resources: { memory: { limit: Size.mebibytes(1366) } },
    credentials:
      descriptor.needsSecret !== false && !descriptor.needsTls ? Credentials.fromSecretName('passwords') : undefined,
    ...props,
  });
}

const checksumsIn = (cwd: string): string =>
  execFileSync('sh', ['-c', 'find . -type f -exec cksum {} + | sort'], { cwd, encoding: 'utf8' });

function copy(from: string, to: string): void {
  mkdirSync(to, { recursive: true });
  execFileSync('cp', ['--archive', '--no-target-directory', from, to]);
}

/** Applies a database, and expects that `diagnose` shows this refusal, and that no file of the PVC has changed. */
async function expectRefusal(cluster: Cluster, objects: any[], claim: string, id: string): Promise<void> {
  const { name } = objects.find(({ kind }) => kind === 'StatefulSet').metadata;
  const before = checksumsIn(cluster.claim(claim));
  cluster.apply(objects);
  await cluster.until(`diagnose shows ${id}`, async () => {
    await pause(2);
    const set = diagnosisOfText(await liveObjects(cluster)).sets.find((each) => each.name === name);
    expect(checksumsIn(cluster.claim(claim))).toBe(before);
    return set?.state === 'STUCK' && JSON.stringify(set).includes(`(${id})`);
  });
}

const remove = (cluster: Cluster, name: string) => cluster.type(`kubectl delete sts ${name} --cascade=foreground`);

/** Runs a script in the image of a database, with the PVC at /volume, and returns its last line. */
async function runFormer(cluster: Cluster, objects: any[], script: string, claimName = 'former'): Promise<string> {
  const { containers, securityContext } = objects.find(({ kind }) => kind === 'StatefulSet').spec.template.spec;
  const container = {
    name: 'former',
    image: containers[0].image,
    command: ['sh', '-ec', script],
    volumeMounts: [{ name: 'data', mountPath: '/volume' }],
  };
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName } }];
  const result = await cluster.run('former', { spec: { securityContext, containers: [container], volumes } });
  if (result.status !== 0) throw new Error(result.stdout + result.stderr);
  return result.stdout.trim().split('\n').at(-1)!;
}

// A real server writes the files. They are then copied to the places where other images and charts have them.
test.each<[engine: string, options: object, written: string, layouts: string[]]>([
  ['postgresql', { standalone: true }, 'pgdata', ['.', 'data', 'pgdata/pgroot/data']],
  ['postgresql', {}, 'pgdata', ['.', 'data']],

  ['mysql', {}, 'data', ['.']],
  ['mysql', { asynchronous: true }, 'data', ['.', 'mysql/data']],
  ['mariadb', {}, 'data', ['.']],
  ['mariadb', { asynchronous: true }, 'data', ['.']],
  ['mongodb', {}, '.', ['data/db']],
  ['valkey', {}, 'appendonlydir', ['data/appendonlydir']],
  ['etcd', {}, 'data', ['.', 'default.etcd']],
  ['rabbitmq', { version: '4.0' }, 'mnesia', ['mnesia', '.']],
  ['kafka', {}, 'log', ['.', 'data']],
  ['zookeeper', {}, 'version-2', ['data/version-2']],
  ['cassandra', {}, 'data', ['data', 'data/data']],
  ['opensearch', { configuration: { 'plugins.security.disabled': 'true' } }, '.', ['data']],
  ['elasticsearch', { configuration: { 'xpack.security.enabled': 'false' } }, '.', ['data']],
])('%s with %j refuses other layouts, unless it has data of its own', (engine, options, written, layouts) =>
  withCluster(clusterFor(engine), async (cluster) => {
    const own = database(engine, options);
    await deploy(cluster, own);
    await stop(cluster, own);
    const id = ['mysql', 'mariadb'].includes(engine) ? 'mysql-other-data' : 'other-data';
    for (const [index, layout] of layouts.entries()) {
      const name = `other${index}`;
      copy(join(cluster.claim('data-db-0'), written), join(cluster.claim(`data-${name}-0`), layout));
      await expectRefusal(cluster, database(engine, options, { name }), `data-${name}-0`, id);
    }
    copy(cluster.claim('data-other0-0'), join(cluster.claim('data-db-0'), layouts[0] === written ? 'former' : '.'));
    await deploy(cluster, own);
  }),
);

const INSTALL = {
  mysql: 'mysqld --no-defaults --initialize-insecure',
  mariadb: 'mariadb-install-db --no-defaults --auth-root-authentication-method=normal --skip-test-db',
};

test.each<[keyof typeof INSTALL, string]>([
  ['mysql', ''],
  ['mysql', '/data'],
  ['mariadb', ''],
])('steps: %s opens the data of a plain server in "%s"', (engine, directory) =>
  withCluster(clusterFor(engine), async (cluster) => {
    const objects = database(engine, {}, EXISTING);
    const client = `${engine} --no-defaults --socket=/tmp/socket -u root -NBe`;
    const query = (
      sql: string,
    ) => `${engine}d --no-defaults --datadir=/volume${directory} --socket=/tmp/socket 2> /tmp/log &
      until ${client} 'DO 1' 2> /dev/null; do kill -0 $!; sleep 1; done; ${client} "${sql}; SHUTDOWN"; wait`;
    const fill = `CREATE DATABASE shop; CREATE TABLE shop.orders SELECT 42 AS id;
      CREATE USER root@'%' IDENTIFIED BY 'former'; GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION`;
    const read = 'SELECT id FROM shop.orders';
    await runFormer(cluster, objects, `${INSTALL[engine]} --datadir=/volume${directory}; ${query(fill)}`);
    await expectRefusal(cluster, objects, 'former', 'mysql-other-data');
    await remove(cluster, 'db');
    expect(await runFormer(cluster, objects, query(read))).toBe('42');

    await expectRefusal(cluster, objects, 'former', 'mysql-other-data');
    const options = { asynchronous: true, configuration: { datadir: `/var/lib/mysql${directory}` } };
    expect(await liveObjects(cluster)).toContain(`datadir: '${options.configuration.datadir}'`);
    const props = { ...EXISTING, podManagementPolicy: PodManagementPolicy.PARALLEL };
    await followDiagnosis(cluster, /delete pod/, async () => cluster.apply(database(engine, options, props)));
    await cluster.settled('db');
    const login = `MYSQL_PWD=$PASSWORD ${engine} --no-defaults -h db-read-write -u root`;
    expect(await ask(cluster, 'db-0', `${login} -NBe '${read}'`)).toBe('42');
  }),
);

test.each([{ standalone: true }, { sentinel: false }, { sentinel: true }])(
  'steps: valkey with %j loads the snapshot of a plain server',
  (options) =>
    withCluster(clusterFor('valkey'), async (cluster) => {
      const objects = database('valkey', options, EXISTING);
      const fill = 'until valkey-cli set order 42; do sleep 1; done; valkey-cli shutdown save';
      await runFormer(cluster, objects, `valkey-server --dir /volume & ${fill}; wait`);
      await expectRefusal(cluster, objects, 'former', 'valkey-snapshot-only');
      const edited = database('valkey', { ...options, configuration: { appendonly: 'no' } }, EXISTING);
      await followDiagnosis(cluster, /delete pod/, async () => cluster.apply(edited));
      await cluster.settled('db');
      expect(await ask(cluster, 'db-0', 'REDISCLI_AUTH=$PASSWORD valkey-cli get order')).toBe('42');
    }),
);

test('steps: a plain postgresql has its rows again after the refusal', () =>
  withCluster(clusterFor('postgresql'), async (cluster) => {
    const objects = database('postgresql', {}, EXISTING);
    // The entry points of the images also correct the mode that fsGroup has changed.
    const query = (sql: string) => `export PGDATA=/volume/data; chmod 700 $PGDATA
      pg_ctl -sl /tmp/log start; psql -Atc '${sql}'; pg_ctl -s stop`;
    await runFormer(cluster, objects, `initdb /volume/data; ${query('CREATE TABLE orders AS SELECT 42')}`);
    await expectRefusal(cluster, objects, 'former', 'other-data');
    await remove(cluster, 'db');
    expect(await runFormer(cluster, objects, query('TABLE orders'))).toBe('42');
  }));

test('mongodb opens the data of a plain server at the root of the volume', () =>
  withCluster(clusterFor('mongodb'), async (cluster) => {
    const objects = database('mongodb', {}, EXISTING);
    const fill = `export HOME=/tmp; unset GLIBC_TUNABLES; mongod --dbpath /volume --fork --logpath /tmp/log
      mongosh --quiet --eval 'db.orders.insertOne({ _id: 42 }, { writeConcern: { j: true } })'`;
    await runFormer(cluster, objects, fill);
    await deploy(cluster, objects);
    const login = 'mongosh --quiet -u root -p "$PASSWORD" --authenticationDatabase admin';
    expect(await ask(cluster, 'db-0', `${login} --eval 'db.orders.findOne()._id'`)).toBe('42');
  }));

test('steps: a plain nats has its streams again after the refusal', () => {
  const imageOf = (name: string) => {
    const image = clusterFor('nats').imageOf(name);
    return { ...image, folders: { ...image.folders, '/opt/natscli': installed('natscli') } };
  };
  return withCluster({ imageOf, secrets }, async (cluster) => {
    const options = { version: '2.14-alpine' };
    for (const [index, directory] of ['/volume', '/volume/jetstream', '/volume/data'].entries()) {
      const name = `other${index}`;
      const objects = database('nats', options, { name, replicas: 3 });
      const run = (command: string) => {
        const script = `export HOME=/tmp; nats-server -js -sd ${directory} -l /tmp/log &
          until /opt/natscli/nats --no-context --server=127.0.0.1 stream ${command}; do sleep 1; done; kill -INT $!; wait`;
        return runFormer(cluster, objects, script, `data-${name}-0`);
      };
      await run('add orders --subjects orders --defaults');
      await expectRefusal(cluster, objects, `data-${name}-0`, 'other-data');
      await remove(cluster, name);
      expect(await run('ls --names')).toBe('orders');
    }
    const own = database('nats', options, { replicas: 3 });
    await deploy(cluster, own);
    copy(cluster.claim('data-other2-0'), cluster.claim('data-db-0'));
    await cluster.delete('db-0');
    await cluster.settled('db');
  });
});
