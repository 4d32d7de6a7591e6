/** Goal: a migration that waits for a lock lets the application write, and finishes once it gets the lock. */
import { Testing } from 'cdk8s';
import { addDeployment, addServers, chartFor, rolledOut } from './charts';
import { serverImage } from './images';
import { DatabaseEngine, Engine } from '../../src';
import { IDLE } from '../fixture/client';
import { Cluster } from '../nodes/cluster';

const mysqlClient = (program: string): string =>
  `MYSQL_PWD=$MYSQL_PASSWORD ${program} -h $MYSQL_HOST -u $MYSQL_USER -NB --unbuffered $MYSQL_DATABASE`;
const POSTGRESQL = { client: 'psql -XAtq -v ON_ERROR_STOP=1', sleep: 'pg_sleep', timeout: 'lock timeout' };
const MYSQL = { client: mysqlClient('mysql'), sleep: 'sleep', timeout: 'ERROR 1205' };
const MARIADB = { ...MYSQL, client: mysqlClient('mariadb') };

let cluster: Cluster;
beforeEach(() => void (cluster = new Cluster({ imageOf: serverImage })));
afterEach(() => cluster.end());

/** Applies a server, an idle application, and a migration with these statements. */
function deploy(engine: DatabaseEngine, client: string, statements: string): void {
  const chart = chartFor(cluster);
  const containers = [{ name: 'api', image: engine.image, command: IDLE }];
  const api = addDeployment(chart, 'api', { containers, terminationGracePeriodSeconds: 1 });
  const shop = addServers(chart, 'db', engine, {}).addDatabase('shop');
  shop.connect(api);
  shop.migrate(api, { command: ['sh', '-c', `echo '${statements}' | ${client}`] });
  cluster.applyAsUser(Testing.synth(chart));
}

const CREATE = 'CREATE TABLE items (id int PRIMARY KEY);';

test.each([
  ['PostgreSQL', Engine.postgresql({ version: '17' }), POSTGRESQL],
  ['a MySQL group', Engine.mysql({ version: '9.7' }), MYSQL],
  ['asynchronous MariaDB', Engine.mariadb({ version: '11.8', asynchronous: true }), MARIADB],
])('%s', async (_, engine, { client, sleep, timeout }) => {
  deploy(engine, client, CREATE);
  const api = await rolledOut(cluster, 'api');
  const shell = (command: string) => cluster.exec(api.name, 'api', ['sh', '-c', command], 400);
  const reader = shell(`{ echo 'BEGIN; SELECT count(*) FROM items;'; until [ -e /tmp/end ]; do sleep 1; done; } |
    ${client} > /tmp/read`);
  await shell('until [ -s /tmp/read ]; do sleep 1; done');

  deploy(engine, client, `ALTER TABLE items ADD note int; SELECT ${sleep}(8);`);
  const hasGivenUp = (): boolean =>
    cluster.podsNamed('db-shop-migrate').some((pod) => pod.log('migrate').includes(timeout));
  await cluster.until('the migration gives up', hasGivenUp);
  expect(await shell(`echo 'INSERT INTO items VALUES (1)' | ${client}`)).toMatchObject({ status: 0 });

  await shell('touch /tmp/end');
  await reader;
  const next = await rolledOut(cluster, 'api');
  const read = await cluster.exec(next.name, 'api', [
    'sh',
    '-c',
    `echo 'SELECT count(note), count(id) FROM items' | ${client}`,
  ]);
  expect(read.stdout).toMatch(/^0\W1\n$/);
});

test('in Galera, a migration has the timeout, and the application does not', async () => {
  const ask = 'SELECT @@lock_wait_timeout AS seconds';
  deploy(Engine.mariadb({ version: '11.8' }), MARIADB.client, `CREATE TABLE seen (PRIMARY KEY (seconds)) ${ask};`);
  const api = await rolledOut(cluster, 'api');
  const command = `echo 'SELECT seconds FROM seen; ${ask}' | ${MARIADB.client}`;
  expect((await cluster.exec(api.name, 'api', ['sh', '-c', command])).stdout).toBe('5\n86400\n');
});

test('a MySQL group takes writes to a table without a primary key, with the limits that its page names', async () => {
  deploy(Engine.mysql({ version: '9.7' }), MYSQL.client, 'CREATE TABLE log (id int);');
  const api = await rolledOut(cluster, 'api');
  const sql = (text: string) => cluster.exec(api.name, 'api', ['sh', '-c', `echo '${text}' | ${MYSQL.client}`]);
  expect(await sql('INSERT INTO log VALUES (7); SELECT * FROM log')).toMatchObject({ status: 0, stdout: '7\n' });
  expect((await sql('ALTER TABLE log ADD PRIMARY KEY (id)')).stderr).toContain('ERROR 1068');
  expect((await sql('CREATE TABLE b (id int AUTO_INCREMENT, KEY (id))')).stderr).toContain('ERROR 4109');
  const unique = await sql('CREATE TABLE c (id int AUTO_INCREMENT UNIQUE); INSERT INTO c VALUES (7); SELECT * FROM c');
  expect(unique).toMatchObject({ status: 0, stdout: '7\n' });
});
