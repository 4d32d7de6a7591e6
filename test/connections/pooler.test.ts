import { Chart, Testing } from 'cdk8s';
import { admitted, deployment, named, orders, variablesOf } from './clients';
import { Engine, PoolerOptions, PoolMode, StatefulDatabase } from '../../src';
import { refusals } from '../constructs/support';

function pooled(more: (servers: StatefulDatabase, chart: Chart) => void, options?: PoolerOptions, props = {}): any[] {
  const chart = new Chart(Testing.app(), 'shop', { namespace: 'shop' });
  const servers = orders(chart, props);
  more(servers, chart);
  servers.addPooler(options);
  return Testing.synth(chart);
}

const settingsOf = (objects: any[]) =>
  objects.find(({ kind, metadata }) => kind === 'ConfigMap' && metadata.name === 'orders-pooler');

test('applications go through the pooler, unless they opt out; migrations do not', () => {
  const objects = pooled((servers, chart) => {
    const shop = servers.addDatabase('shop');
    shop.connect(deployment(chart, 'api'));
    shop.connect(deployment(chart, 'listener'), { pooled: false });
    shop.addReader('reports').connect(deployment(chart, 'dashboard'), { service: 'read-only' });
    shop.addMigration({ image: 'shop:1' });
    deployment(chart, 'stranger');
  });
  expect(
    ['api', 'listener', 'dashboard', 'orders-shop-migrate'].map((name) => variablesOf(named(objects, name)).PGHOST),
  ).toEqual(['orders-pooler', 'orders-read-write', 'orders-read-only', 'orders-read-write']);
  expect(admitted(objects)).toContain('orders-pooler');
  expect(admitted(objects, 'orders-pooler')).toContain('api');
  expect(admitted(objects, 'orders-pooler')).not.toContain('stranger');
  for (const version of ['1.28', '1.36']) expect(refusals(version, objects)).toEqual([]);
});

test('new roles and passwords reach the pooler without a new pod, and new settings with one', () => {
  const before = pooled((servers) => servers.addDatabase('shop'));
  const after = pooled((servers) => servers.addDatabase('shop', { passwordVersion: 2 }).addReader('reports'));
  expect(named(after, 'orders-pooler')).toEqual(named(before, 'orders-pooler'));
  const session = pooled((servers) => servers.addDatabase('shop'), {
    mode: PoolMode.SESSION,
    parameters: { max_client_conn: '50' },
  });
  expect(settingsOf(session).data['pgbouncer.ini']).toMatch(/^pool_mode = session\nmax_client_conn = 50$/m);
  expect(named(session, 'orders-pooler')).not.toEqual(named(before, 'orders-pooler'));
});

test('with certificates, both sides are encrypted, and the certificate needs the name of the pooler', () => {
  let names: string[] = [];
  const objects = pooled((servers) => (names = servers.certificateNames), {}, { tlsSecretName: 'certificate' });
  expect(settingsOf(objects).data['pgbouncer.ini']).toMatch(
    /client_tls_sslmode = require[^]*server_tls_sslmode = verify-full/,
  );
  expect(names).toContain('orders-pooler');
});

test.each<[string, PoolerOptions, object?]>([
  ['a parameter is "a = 1\\nauth_type = trust"', { parameters: { a: '1\nauth_type = trust' } }],
  ['parameters has listen_port', { parameters: { listen_port: '6432' } }],
  ['replicas is -1', { replicas: -1 }],
  ['the engine valkey has no pooler', {}, { engine: Engine.valkey({ version: '9.1' }) }],
])('refuses: %s', (message, options, props = {}) => expect(() => pooled(() => {}, options, props)).toThrow(message));

test('refuses a second pooler', () =>
  expect(() => pooled((servers) => servers.addPooler())).toThrow('there are two poolers'));
