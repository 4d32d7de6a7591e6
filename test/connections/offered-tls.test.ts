/** Goal: with the certificate that a database issues, `connect` uses TLS exactly where the driver can verify the servers. */
import { ApiObject, Chart, JsonPatch, Testing } from 'cdk8s';
import { deployment, manifestsOf, named, orders, podSpecOf, variablesOf, warningsOf } from './clients';
import { ConnectOptions, DatabaseEngine, Driver, Engine } from '../../src';

const url = 'URL';
const CA = '/etc/orders-authority/ca.crt';
const POSTGRESQL = Engine.postgresql({ version: '17' });
const MYSQL = Engine.mysql({ version: '8.4' });
const MARIADB = Engine.mariadb({ version: '11.8' });
const VALKEY = Engine.valkey({ version: '9.1' });
const RABBITMQ = Engine.rabbitmq({ version: '4.3' });
const NATS = Engine.nats({ version: '2.14.2' });

function connected(engine: DatabaseEngine, options: ConnectOptions, env?: object[], tls?: boolean): any {
  const program = (chart: Chart) =>
    orders(chart, { engine, tls })
      .addDatabase('shop')
      .connect(deployment(chart, 'api', env), options);
  return named(manifestsOf(program), 'api');
}

const noteOf = ({ metadata }: any) => metadata.annotations?.['cdk8s-stateful/plain-connections'];
const sourceOf = (workload: any) => podSpecOf(workload).volumes[0].secret;

test.each<[DatabaseEngine, ConnectOptions, string]>([
  [POSTGRESQL, { url }, '5432/shop?sslmode=verify-full&connect_timeout'],
  [POSTGRESQL, { url, urlScheme: 'postgres' }, 'sslmode=verify-full'],
  [POSTGRESQL, { url, driver: Driver.JDBC }, `sslmode=verify-full&sslrootcert=${CA}`],
  [POSTGRESQL, { variables: { host: 'HOST', sslMode: url } }, 'verify-full'],
  [Engine.mongodb({ version: '8.0' }), { url }, `tls=true&tlsCAFile=${CA}`],
  [MYSQL, { url, driver: Driver.NODE }, 'verifyIdentity'],
  [MYSQL, { variables: { host: 'HOST', caFile: url } }, CA],
  [MARIADB, { url, driver: Driver.JDBC }, 'sslMode=verify-full'],
  [VALKEY, { url, withTls: {} }, 'orders-read-write:6390'],
  [VALKEY, { variables: { port: url, tls: 'TLS' }, driver: Driver.NODE }, '6390'],
  [RABBITMQ, { url, driver: Driver.NODE }, 'orders-client:5671'],
])('%#: TLS, once all servers offer it', (engine, options, expected) => {
  const api = connected(engine, options);
  expect([variablesOf(api).URL, noteOf(api)]).toEqual([expect.stringContaining(expected), undefined]);
  expect(sourceOf(api)).toEqual({
    secretName: 'orders-issued-certificate',
    items: [{ key: 'offered-ca.crt', path: 'ca.crt' }],
  });
});

test.each<[DatabaseEngine, ConnectOptions, object[]?]>([
  [POSTGRESQL, { url, tls: false }],
  [POSTGRESQL, { url, secretName: 'copy' }],
  [POSTGRESQL, { url, urlScheme: 'jdbc:postgresql' }],
  [POSTGRESQL, { url, urlParameters: { sslmode: 'disable' } }],
  [POSTGRESQL, { variables: { host: 'HOST', tls: 'TLS' } }],
  [POSTGRESQL, { url }, [{ name: 'NODE_EXTRA_CA_CERTS', value: '/company.crt' }]],
  [POSTGRESQL, {}, [{ name: 'PGSSLROOTCERT', value: '/company.crt' }]],
  [POSTGRESQL, {}, [{ name: 'PGSSLMODE', value: 'prefer' }]],
  [MYSQL, { url }],
  [MYSQL, { url, driver: Driver.JDBC }],
  [VALKEY, {}],
  [VALKEY, { url, urlScheme: 'redis', driver: Driver.NODE }],
  [VALKEY, { url, variables: { port: 'PORT' }, driver: Driver.NODE }],
  [VALKEY, { service: 'sentinel', withTls: {} }],
  [RABBITMQ, { url }],
])(
  '%#: the pods stay as they are without a certificate, and the workload has a note',
  (engine, options, env = undefined) => {
    const api = connected(engine, options, env);
    expect([api.spec, noteOf(api)]).toEqual([connected(engine, options, env, false).spec, 'orders']);
  },
);

test('each client of NATS gets the CA for Node, which uses TLS unasked', () => {
  const api = connected(NATS, {});
  expect(variablesOf(api)).toMatchObject({ NATS_URL: 'nats://orders-client:4222', NODE_EXTRA_CA_CERTS: CA });
  expect([noteOf(api), noteOf(connected(NATS, { driver: Driver.NODE }))]).toEqual(['orders', undefined]);
});

test.each([
  [{}, { url }],
  [{ url }, {}],
])('two PostgreSQL with %j and %j share the variables for their CAs', (...forms) => {
  const program = (chart: Chart) => {
    const api = deployment(chart);
    for (const [index, form] of forms.entries())
      orders(new Chart(chart, `${index}`), { name: `db${index}` })
        .addDatabase('shop')
        .connect(api, form);
  };
  const bundle = '/etc/database-ca-bundle/ca.crt';
  const { containers, initContainers } = podSpecOf(named(manifestsOf(program), 'api'));
  expect(containers[0].env.filter(({ value }: any) => value?.endsWith('ca.crt'))).toEqual([
    { name: 'PGSSLROOTCERT', value: bundle },
    { name: 'NODE_EXTRA_CA_CERTS', value: bundle },
  ]);
  expect(initContainers[0].volumeMounts.map(({ name }: any) => name)).toEqual(
    expect.arrayContaining(['db0-authority', 'db1-authority']),
  );
  expect(warningsOf(program)).toBe('');
});

test('the variables of one PostgreSQL do not demand TLS of another that has none', () => {
  const objects = manifestsOf((chart) => {
    const api = deployment(chart);
    orders(chart).addDatabase('shop').connect(api);
    orders(new Chart(chart, 'other'), { name: 'open', tls: false }).addDatabase('shop').connect(api, { url });
  });
  expect(variablesOf(named(objects, 'api'))).not.toHaveProperty('PGSSLMODE');
});

test('a CA that a container takes from a ConfigMap stays', () => {
  const objects = manifestsOf((chart) => {
    const data = { NODE_EXTRA_CA_CERTS: '/company.crt' };
    new ApiObject(chart, 'own', { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'own' }, data });
    const api = deployment(chart);
    api.addJsonPatch(JsonPatch.add('/spec/template/spec/containers/0/envFrom', [{ configMapRef: { name: 'own' } }]));
    orders(chart).addDatabase('shop').connect(api, { url, driver: Driver.NODE });
  });
  expect(Object.keys(variablesOf(named(objects, 'api')))).toEqual(['URL_PASSWORD', 'URL']);
});

test('a patch that creates the list of mounts keeps the CA, also in a migration', () => {
  const own = { name: 'own', mountPath: '/own' };
  const objects = manifestsOf((chart) => {
    const [shop, api] = [orders(chart).addDatabase('shop'), deployment(chart)];
    shop.connect(api, { url });
    api.addJsonPatch(JsonPatch.add('/spec/template/spec/containers/0/volumeMounts', [own]));
    const job = shop.addMigration({ image: 'tool:1', before: [api] });
    job.addJsonPatch(JsonPatch.add('/spec/template/spec/initContainers/0/volumeMounts', [own]));
  });
  const migration = podSpecOf(named(objects, 'orders-shop-migrate')).initContainers.at(-1);
  for (const { volumeMounts } of [podSpecOf(named(objects, 'api')).containers[0], migration])
    expect(volumeMounts.map(({ name }: any) => name)).toEqual(['own', 'orders-authority']);
});

test('the certificate has the name of a later pooler, whose clients would not wait for a renewal', () => {
  const { data } = manifestsOf(orders).find((each) => each.data?.['certificate-names']);
  expect(data['certificate-names']).toContain('\norders-pooler\n');
});

test('a client of the pooler waits for the pooler, which waits for the servers', () => {
  const objects = manifestsOf((chart) => {
    const servers = orders(chart);
    servers.addDatabase('shop').connect(deployment(chart));
    servers.addPooler();
  });
  expect(sourceOf(named(objects, 'api')).items[0].key).toBe('pooled-ca.crt');
  expect(JSON.stringify(podSpecOf(named(objects, 'orders-pooler')).volumes)).toContain('"key":"offered-ca.crt"');
});

test.each([
  Engine.postgresql({ version: '17', parameters: { ssl: 'on', ssl_cert_file: '/own/tls.crt' } }),
  Engine.mysql({ version: '8.4', configuration: { 'ssl-cert': '/own/tls.crt' } }),
  Engine.valkey({ version: '9.1', configurationLines: ['tls-port 6390', 'tls-cert-file /own/tls.crt'] }),
])('%#: nothing is issued if the settings name a certificate', (engine) => {
  expect(JSON.stringify(manifestsOf((chart) => orders(chart, { engine })))).not.toContain('orders-issued');
});

describe('etcd and ZooKeeper', () => {
  const etcd = { engine: Engine.etcd({ version: '3.7.1' }), credentials: undefined };
  const program = (props: object, options?: ConnectOptions) => (chart: Chart) =>
    orders(chart, { ...etcd, ...props }).connect(deployment(chart), options);

  test("a client gets a certificate, and not the servers' key", () => {
    const api = named(manifestsOf(program({})), 'api');
    expect(sourceOf(api)).toEqual({ secretName: 'orders-issued-client' });
    expect(variablesOf(api)).toEqual({
      ETCDCTL_ENDPOINTS: 'https://orders-client:2379',
      ETCDCTL_CACERT: CA,
      ETCDCTL_CERT: '/etc/orders-authority/tls.crt',
      ETCDCTL_KEY: '/etc/orders-authority/tls.key',
    });
  });

  test('without TLS, it gets only the address', () => {
    const api = named(manifestsOf(program({ engine: Engine.zookeeper(), tls: false })), 'api');
    expect([variablesOf(api), podSpecOf(api).volumes]).toEqual([
      { ZOOKEEPER_SERVERS: 'orders-client:2181' },
      undefined,
    ]);
  });

  test('in another namespace, it gets a copy', () => {
    const app = Testing.app();
    const [chart, other] = ['db', 'other'].map((namespace) => new Chart(app, namespace, { namespace }));
    orders(chart, etcd).connect(deployment(other));
    expect(sourceOf(named(other.toJson(), 'api'))).toEqual({ secretName: 'db.orders-issued-client' });
    expect(JSON.stringify(chart.toJson())).toContain('orders-issued-client\\tother\\tdb.orders-issued-client');
  });

  test.each<[string, object, ConnectOptions?]>([
    ["addDatabase('shop').connect", { engine: POSTGRESQL }],
    ['comes from your own issuer', { tlsSecretName: 'own' }],
    ['Leave password out', {}, { variables: { password: 'WORD' } }],
    ['refuses clients without TLS', {}, { tls: false }],
    ['tls is false, and the servers are given a certificate', { tls: false, tlsSecretName: 'own' }],
  ])('is refused with "%s"', (message, props, options = undefined) => {
    expect(() => manifestsOf(program(props, options))).toThrow(message);
  });
});
