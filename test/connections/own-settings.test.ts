/** An application's own names, URL and words for TLS, and the warnings if it lacks them. */
import { Chart } from 'cdk8s';
import { deployment, manifestsOf, named, orders, variablesOf, warningsOf } from './clients';
import { planned } from './planned';
import { ConnectOptions, Driver, Engine, StatefulDatabaseProps } from '../../src';

type Props = Partial<StatefulDatabaseProps>;

const TLS = { tlsSecretName: 'certificate' };
const PLAIN = { tls: false };
const VALKEY = { ...TLS, engine: Engine.valkey({ version: '9.1' }) };
const MYSQL = { ...TLS, engine: Engine.mysql({ version: '8.4' }) };
const MARIADB = { ...TLS, engine: Engine.mariadb({ version: '11.8' }) };
const CA = '/etc/orders-authority/ca.crt';
const url = 'URL';

const shopIn = (chart: Chart, props: Props) => orders(chart, { replicas: 1, ...props }).addDatabase('shop');
const program = (options: ConnectOptions, props: Props) => (chart: Chart) =>
  shopIn(chart, props).connect(deployment(chart), options);
const connected = (options: ConnectOptions, props: Props = {}) =>
  variablesOf(named(manifestsOf(program(options, props)), 'api'));

test('the variables follow the certificate', () => {
  const options = {
    variables: { address: 'ADDRESS', tls: 'TLS', sslMode: 'MODE' },
    withTls: { env: { OWN: '$(A) {caFile}', PGSSLMODE: 'require' } },
    withoutTls: { env: { OWN: 'off' } },
  };
  expect(connected(options, PLAIN)).toMatchObject({
    ADDRESS: 'orders-read-write:5432',
    TLS: 'false',
    MODE: 'disable',
    OWN: 'off',
  });
  expect(connected(options, TLS)).toMatchObject({
    TLS: 'true',
    MODE: 'verify-full',
    OWN: `$$(A) ${CA}`,
    PGSSLMODE: 'require',
  });
});

test.each<[string, ConnectOptions, Props]>([
  [
    'postgres://shop:*@orders-read-write:5432/shop?a%26b=%24(c)%20d',
    { urlScheme: 'postgres', urlParameters: { 'a&b': '$(c) d', 'connect_timeout': '', 'ca': '{caFile}' } },
    PLAIN,
  ],
  [
    `valkeys://shop:*@orders-read-write:6379?db=1&ssl_ca_certs=${CA}`,
    {
      urlScheme: 'valkey',
      urlParameters: { db: '1' },
      withTls: { urlScheme: 'valkeys', urlParameters: { ssl_ca_certs: '{caFile}' } },
    },
    VALKEY,
  ],
  [
    'jdbc:mysql://orders-read-write:3306/shop?password=*&user=shop&sslMode=REQUIRED&connectTimeout=10000',
    { driver: Driver.JDBC, withTls: {} },
    MYSQL,
  ],
  [
    `jdbc:mariadb://orders-client:3306/shop?password=*&user=shop&sslMode=verify-full&serverSslCert=${CA}&connectTimeout=10000`,
    { driver: Driver.JDBC },
    MARIADB,
  ],
])('%s', (expected, options, props) => {
  expect(connected({ url, ...options }, props).URL).toBe(expected.replace('*', '$(URL_PASSWORD)'));
});

test("MariaDB's JDBC driver gets a password that is not encoded", () => {
  expect(connected({ url, driver: Driver.JDBC }, MARIADB).URL_PASSWORD).toBe('orders-login-shop/password');
});

test.each([
  [{}, /^postgres:\/\/shop_migration:/],
  [{ url, withoutTls: { urlParameters: { sslmode: 'disable' } } }, /^postgresql:.*sslmode=disable/],
  [{ url, driver: Driver.JDBC }, /^jdbc:/],
])("a migration has its own form, or else its workload's: %j", (options, expected) => {
  const objects = manifestsOf((chart) => {
    const [shop, api] = [shopIn(chart, PLAIN), deployment(chart)];
    shop.connect(api, { url, urlScheme: 'postgres' });
    shop.addMigration({ image: 'tool:1', before: [api], ...options });
  });
  expect(variablesOf(named(objects, 'orders-shop-migrate')).URL).toMatch(expected);
});

test.each<[string, ConnectOptions, Props]>([
  ['there is urlScheme, and no url', { urlScheme: 'postgres' }, {}],
  ['there is urlParameters, and no url', { withTls: { urlParameters: { a: 'b' } } }, {}],
  ['the part before ://', { url, urlScheme: 'postgres://' }, {}],
  ['a name and a string', { url, urlParameters: { ssl: true as any } }, {}],
  ["env has 'URL'", { url, withTls: { env: { URL: 'a' } } }, {}],
  ['only PostgreSQL has that setting', { variables: { sslMode: 'MODE' } }, MYSQL],
])('refuses with "%s"', (message, options, props) => expect(() => connected(options, props)).toThrow(message));

test.each<[string, ConnectOptions, Props, ConnectOptions[]]>([
  [
    'variables names no setting for it',
    { variables: { host: 'HOST' } },
    TLS,
    [{ variables: { sslMode: 'A' } }, { variables: { tls: 'A' } }, { withTls: {} }],
  ],
  ['URL does not name its CA', { url }, VALKEY, [{ driver: Driver.NODE }, { urlParameters: { ca: '{caFile}' } }]],
  ["urlScheme replaces 'rediss'", { url, urlScheme: 'valkey' }, VALKEY, [{ withTls: { urlScheme: 'valkeys' } }]],
  ['trustCertificateKeyStoreUrl', { url, driver: Driver.JDBC }, MYSQL, [{ withTls: {} }]],
  [
    'WRONGPASS',
    { variables: { password: 'A' }, withTls: {} },
    VALKEY,
    [{ variables: { password: 'A', user: 'B' } }, { url }],
  ],
])('warns with "%s", and not after a remedy', (message, options, props, remedies) => {
  expect(warningsOf(program(options, props))).toContain(message);
  for (const remedy of remedies) expect(warningsOf(program({ ...options, ...remedy }, props))).toBe('');
});

test('plan names the workloads that do not learn of a certificate', () => {
  const from = (key: string) => [{ name: 'A', valueFrom: { secretKeyRef: { name: 'chart', key } } }];
  function withClients(chart: Chart, props: Props): void {
    const shop = shopIn(chart, props);
    shop.connect(deployment(chart, 'own-names'), { variables: { host: 'HOST', password: 'WORD' } });
    shop.connect(deployment(chart, 'own-mode'), { variables: { host: 'HOST', sslMode: 'MODE' } });
    shop.connect(deployment(chart, 'own-flag'), { variables: { host: 'HOST', tls: 'DB_SSL' } });
    shop.connect(deployment(chart, 'libpq'));
    shop.connect(deployment(chart, 'url'), { url });
    shop.addConnectionSecret('chart', { caFile: '/ca.crt' });
    deployment(chart, 'chart-password', from('password'));
    deployment(chart, 'chart-uri', from('uri'));
    deployment(chart, 'address', [{ name: 'DB_HOST', value: 'orders-read-write:5432' }]);
  }
  const text = planned<Props>(withClients, PLAIN, TLS);
  const [, untold] = /no TLS setting of the application changes in (.*?):/.exec(text)!;
  expect(untold.match(/(?<=Deployment )[\w-]+/g)!.sort()).toEqual(['address', 'chart-password', 'own-names']);
  expect(text).toMatch(/the pods of Deployment chart-uri keep the connection Secret without TLS.*Exit 0/);
});

describe("MariaDB's JDBC driver, which decodes nothing,", () => {
  const urlParameters = { connectionTimeZone: '+01:00', initSql: "SET @a='$(HOME) 5%'" };
  const jdbc = { url, driver: Driver.JDBC, urlParameters, withTls: {} };

  test.each([
    [{}, MARIADB],
    [{ urlScheme: 'jdbc:mariadb:sequential' }, MYSQL],
    [{ urlScheme: 'jdbc:mysql', withTls: { urlParameters: { permitMysqlScheme: 'true' } } }, MARIADB],
  ])('gets values as they are with %j', (options, props) => {
    expect(connected({ ...jdbc, ...options }, props).URL).toContain("=+01:00&initSql=SET @a='$$(HOME) 5%'");
  });

  test("differs from MySQL's driver", () => {
    expect(connected({ ...jdbc, urlScheme: 'jdbc:mysql' }, MARIADB).URL).toContain('=%2B01%3A00&');
  });

  test.each([
    ['a&b', 'a%26b'],
    ['a\nb', 'a%0Ab'],
  ])('cannot get %j', (initSql, written) => {
    const options = { ...jdbc, urlParameters: { initSql } };
    expect(warningsOf(program(options, MARIADB))).toContain("urlParameters has 'initSql'");
    expect(connected(options, MARIADB).URL).toContain(`initSql=${written}`);
  });
});

test('a client of MongoDB gives up a lost primary, unless it has a timeout of its own', () => {
  const props = { engine: Engine.mongodb({ version: '8.0' }) };
  expect(connected({}, props).MONGODB_URI).toMatch(/&connectTimeoutMS=5000$/);
  expect(connected({ url }, props).URL).toMatch(/&connectTimeoutMS=5000$/);
  expect(connected({ url, urlParameters: { connectTimeoutMS: '9' } }, props).URL).toMatch(/ca.crt&connectTimeoutMS=9$/);
});
