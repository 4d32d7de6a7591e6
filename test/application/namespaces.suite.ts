/** Goal: previews in their own namespaces share one server, and none gets at another. The tests are one history. */
import { Chart, Testing } from 'cdk8s';
import { addDeployment, addServers, certificateFor, rolledOut } from './charts';
import { serverImage } from './images';
import { Engine } from '../../src';
import { IDLE } from '../fixture/client';
import { Cluster } from '../nodes/cluster';
import { newNamespaceName } from '../nodes/namespace';
import { NAMESPACE_MISSING } from '../messages';

const NAMESPACES = { data: newNamespaceName(), red: newNamespaceName(), blue: newNamespaceName() };
type Name = keyof typeof NAMESPACES;

const clusters: { [name: string]: Cluster } = {};
const create = (name: Name): Cluster =>
  (clusters[name] = new Cluster({ imageOf: serverImage, namespace: NAMESPACES[name] }));
afterAll(() => Promise.all(Object.values(clusters).map((cluster) => cluster.end())));

function program(table: string, passwordVersion = 1) {
  const app = Testing.app();
  const chartOf = (name: Name) => new Chart(app, name, { namespace: NAMESPACES[name] });
  const charts = { data: chartOf('data'), red: chartOf('red'), blue: chartOf('blue') };
  const engine = Engine.postgresql({ version: '17' });
  const servers = addServers(charts.data, 'db', engine, { tlsSecretName: 'db-tls' });
  for (const branch of ['blue', 'red'] as const) {
    const containers = [{ name: 'api', image: engine.image, command: IDLE }];
    const api = addDeployment(charts[branch], 'api', { containers, terminationGracePeriodSeconds: 1 });
    const database = servers.addDatabase(branch, { passwordVersion });
    database.connect(api);
    database.migrate(api, { command: ['psql', '-c', `CREATE TABLE IF NOT EXISTS ${table} (id int)`] });
  }
  const apply = (...names: Name[]) => names.forEach((name) => clusters[name].applyAsUser(Testing.synth(charts[name])));
  return { servers, apply };
}

async function asApi(name: Name, ...args: string[]) {
  const api = await rolledOut(clusters[name], 'api');
  return clusters[name].exec(api.name, 'api', ['psql', '-XAtq', ...args]);
}

test('a preview migrates and writes, while the namespace of another is missing', async () => {
  const { servers, apply } = program('orders');
  create('data').setSecret('db-tls', certificateFor(servers));
  clusters.data.enforcesPolicies = true;
  create('red');
  apply('data', 'red');
  const written = await asApi('red', '-c', 'INSERT INTO orders VALUES (1) RETURNING current_user');
  expect(written).toMatchObject({ status: 0, stdout: 'red\n' });
  expect(clusters.data.podsNamed('db-accounts')[0].log('share')).toContain(NAMESPACE_MISSING);
});

test('the other preview works as soon as its namespace and its chart are there', async () => {
  create('blue');
  program('orders').apply('blue');
  expect(await asApi('blue', '-c', 'SELECT count(*) FROM orders')).toMatchObject({ status: 0, stdout: '0\n' });
});

test('a preview has only its own logins, and gets neither the Secrets nor the tables of another', async () => {
  const { data, red, blue } = NAMESPACES;
  const secrets = await clusters.red.type('kubectl get secrets --output=name');
  expect(secrets.trim().split('\n')).toEqual([`secret/${data}.db-login-red`, `secret/${data}.db-login-red.migration`]);
  const mayRead = (account: string, namespace: string, secret: string) =>
    clusters.red.type(
      `kubectl auth can-i get secret/${secret} -n ${namespace} --as=system:serviceaccount:${account} || true`,
    );
  const migrations = `${red}:${data}.db-red-migrations`;
  expect(await mayRead(`${data}:db-accounts`, data, 'db-login-blue')).toBe('yes\n');
  expect(await mayRead(migrations, data, 'db-login-blue')).toBe('no\n');
  expect(await mayRead(migrations, blue, `${data}.db-login-blue`)).toBe('no\n');
  expect((await asApi('red', '-d', 'blue', '-c', 'TABLE orders')).stderr).toContain('permission denied');
});

test('a release with a rotation reaches both', async () => {
  program('invoices', 2).apply('data', 'red', 'blue');
  for (const name of ['red', 'blue'] as const) {
    const written = await asApi(name, '-c', 'INSERT INTO invoices VALUES (1) RETURNING session_user');
    expect(written).toMatchObject({ status: 0, stdout: `${name}_v2\n` });
  }
});
