/** The forms that test/application tries with real clients, and the mistakes in them. */
import { Chart, Testing } from 'cdk8s';
import { admitted, deployment, named, orders, podSpecOf, variablesOf } from './clients';
import { ConnectOptions, Driver, Engine, RoleAttribute, StatefulDatabaseProps } from '../../src';
import { addServers } from '../application/charts';
import { refusals } from '../constructs/support';

const VALKEY = { engine: Engine.valkey({ version: '9.1' }) };
const TLS = { tlsSecretName: 'certificate' };

const url = 'URL';

function connected(options: ConnectOptions, props: Partial<StatefulDatabaseProps> = {}, env?: object[]) {
  const chart = Testing.chart();
  orders(chart, props)
    .addDatabase('shop')
    .connect(deployment(chart, 'api', env), options);
  return variablesOf(named(Testing.synth(chart), 'api'));
}

test("an application gets its own names, and libpq's variables for TLS unless it sets them", () => {
  const own = [{ name: 'PGCONNECT_TIMEOUT', value: '3' }];
  expect(connected({ variables: { host: 'DB_HOST', password: 'DB_PASS' } }, { ...TLS }, own)).toEqual({
    DB_HOST: 'orders-read-write',
    DB_PASS: 'orders-login-shop/password',
    PGCONNECT_TIMEOUT: '3',
    PGSSLMODE: 'verify-full',
    PGSSLROOTCERT: '/etc/orders-authority/ca.crt',
  });
});

test.each<[string, ConnectOptions, Partial<StatefulDatabaseProps>]>([
  ['postgresql://shop:*@orders-read-write:5432/shop?connect_timeout=10', {}, { tls: false }],
  [
    'jdbc:postgresql://orders-read-write:5432/shop?password=*&user=shop&connectTimeout=10',
    { driver: Driver.JDBC },
    { tls: false },
  ],
  ['redis+sentinel://shop:*@orders-sentinel:26379/orders/0', { service: 'sentinel' }, VALKEY],
  ['redis://shop:*@orders-read-write:6379', {}, VALKEY],
  ['rediss://shop:*@orders-read-write:6390', { driver: Driver.NODE }, VALKEY],
])('%s for %j', (expected, options, props) => {
  expect(connected({ url, ...options }, props).URL).toBe(expected.replace('*', '$(URL_PASSWORD)'));
});

test.each<[string, ConnectOptions, Partial<StatefulDatabaseProps>]>([
  ['write one of Driver.NODE, Driver.PRISMA.', { url, driver: Driver.JDBC }, VALKEY],
  ['that no other setting has', { variables: { host: 'A', port: 'A' } }, {}],
  ['there is no such setting', { variables: { username: 'A' } as any }, {}],
])('refuses with "%s": %j', (message, options, props) => {
  expect(() => connected(options, props)).toThrow(message);
});

test('Node gets the CAs of several databases in one file, from a container that has no password', () => {
  const chart = Testing.chart();
  const api = deployment(chart);
  for (const name of ['a', 'b', 'c']) {
    addServers(chart, name, VALKEY.engine, TLS).addDatabase('shop').connect(api, { url: name, driver: Driver.NODE });
  }
  const object = named(Testing.synth(chart), 'api');
  const { initContainers, containers } = podSpecOf(object);
  expect(initContainers).toEqual([expect.objectContaining({ env: [] })]);
  expect(initContainers[0].volumeMounts.map(({ name }: any) => name).sort()).toEqual([
    'a-authority',
    'b-authority',
    'c-authority',
    'database-ca-bundle',
  ]);
  expect(containers[0].env).toContainEqual({ name: 'NODE_EXTRA_CA_CERTS', value: '/etc/database-ca-bundle/ca.crt' });
  expect(refusals('1.34', [object])).toEqual([]);
});

test('a pod that uses a connection Secret is let in, and one that only has its name is not', () => {
  const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
  orders(chart).addDatabase('shop').addConnectionSecret('blog');
  deployment(chart, 'blog');
  deployment(chart, 'api', [{ name: url, valueFrom: { secretKeyRef: { name: 'blog', key: 'uri' } } }]);
  expect(admitted(Testing.synth(chart))).toEqual(['api', 'orders-accounts']);
});

test('a connection Secret needs the path of the CA, and a name of its own', () => {
  const chart = Testing.chart();
  const shop = orders(chart, TLS).addDatabase('shop');
  expect(() => shop.addConnectionSecret('shop')).toThrow('write its path as caFile');
  shop.addConnectionSecret('shop', { caFile: '/ca.crt' });
  expect(JSON.stringify(Testing.synth(chart))).toContain('sslmode=verify-full&sslrootcert=/ca.crt');
  shop.addConnectionSecret('orders-credentials', { caFile: '/ca.crt' });
  expect(() => Testing.synth(chart)).toThrow("a connection Secret is called 'orders-credentials'");
});

test('only a single database has the whole of a Valkey, and only PostgreSQL has attributes', () => {
  const declare = (props: Partial<StatefulDatabaseProps>, options = {}) => {
    const servers = orders(Testing.chart(), props);
    return () => ['shop', 'blog'].map((name) => servers.addDatabase(name, options));
  };
  expect(declare(VALKEY)).toThrow("it could read and delete the keys of 'blog'");
  expect(declare(VALKEY, { wholeServer: false })).not.toThrow();

  expect(declare({}, { wholeServer: true })).toThrow('Leave wholeServer out');
  expect(declare(VALKEY, { attributes: [RoleAttribute.CREATEDB] })).toThrow('Leave attributes out');
  expect(declare({}, { attributes: ['SUPERUSER'] })).toThrow('it cannot be declared');
});

test('MySQL 8.0 is refused as a group, with the option that runs it', () => {
  const create = (asynchronous: boolean) =>
    orders(Testing.chart(), { engine: Engine.mysql({ version: '8.0', asynchronous }) });
  expect(() => create(false)).toThrow('Write asynchronous: true');
  expect(() => create(true)).not.toThrow();
});
