/** Goal: declarations never change the servers' pods, and mistakes are refused. accounts.suite.ts runs the servers. */
import { Chart, Duration, Size, Testing } from 'cdk8s';
import { dump } from 'js-yaml';
import { Access, Credentials, Engine, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import { dnsSubdomain } from '../../src/admission/names';
import { slugOf } from '../../src/constructs/model/names';
import { ENGINES } from '../engines';
import { engineOf, secretsOf } from '../engines/shared/descriptor';
import { planOf } from '../plan/manifests';

type Declare = (orders: StatefulDatabase) => unknown;

function synthesize(props: Partial<StatefulDatabaseProps> = {}, declare: Declare = () => {}): any[] {
  const chart = new Chart(Testing.app(), 'chart', { namespace: 'shop' });
  const defaults = {
    engine: Engine.postgresql({ version: '17' }),
    replicas: 3,
    storage: Size.gibibytes(1),
    credentials: Credentials.generated(),
  };
  declare(new StatefulDatabase(chart, 'orders', { ...defaults, ...props }));
  return Testing.synth(chart);
}

const find = (objects: any[], kind: string, name?: string) =>
  objects.find((each) => each.kind === kind && (name ?? each.metadata.name) === each.metadata.name);
const linesOf = (objects: any[], file: string): string[] =>
  find(objects, 'ConfigMap', 'orders-accounts').data[file].replaceAll('\t', ' ').trim().split('\n');
const yamlOf = (objects: any[]) => objects.map((each) => dump(each)).join('---\n');
const OWN = { credentials: Credentials.fromSecretName('passwords') };
const declaring =
  (...names: string[]): Declare =>
  (orders) =>
    names.map((name) => orders.addDatabase(name, { credentials: Credentials.fromSecretName(name) }));

describe('no server restarts', () => {
  test.each<[string, any[], any[]]>([
    [
      'the first database',
      synthesize(OWN),
      synthesize(OWN, (orders) => orders.addDatabase('shop', { extensions: ['vector'] }).addReader('reports')),
    ],
    [
      'a rotation',
      synthesize({}, (orders) => orders.addDatabase('shop')),
      synthesize({}, (orders) => orders.addDatabase('shop', { passwordVersion: 2 })),
    ],
    [
      'a second database with a Secret',
      synthesize(OWN, declaring('shop')),
      synthesize(OWN, declaring('shop', 'stock')),
    ],
  ])('for %s, and plan asks for no restart', (_name, before, after) => {
    expect(find(after, 'StatefulSet').spec).toEqual(find(before, 'StatefulSet').spec);
    const plan = planOf(yamlOf(before), yamlOf(after));
    expect(plan.accepted).toBe(true);
    expect(JSON.stringify(plan)).not.toContain('rollout restart');
  });
});

test('without declarations and generated Secrets, there is no Deployment and no right', () => {
  expect(synthesize({ ...OWN, tls: false }).filter(({ metadata }) => metadata.name === 'orders-accounts')).toEqual([]);
});

test('roles, grants and versions are declared, and the rights name each Secret', () => {
  const objects = synthesize({}, (orders) => {
    const shop = orders.addDatabase('shop', { passwordVersion: 3, extensions: ['vector'] });
    const reports = shop.addReader('reports', { credentials: Credentials.fromSecretName('own', { password: 'word' }) });
    orders.addDatabase('old', { user: 'reports' }).grant(shop.owner, Access.READ_WRITE);
    expect([shop.owner.user, shop.owner.secretName, reports.secretName]).toEqual([
      'shop_v3',
      'orders-login-shop.v3',
      'orders-login-reports',
    ]);
    expect(orders.database('shop')).toBe(shop);
  });
  expect(linesOf(objects, 'declared')).toEqual([
    'database shop shop',
    'extension shop vector',
    'database old reports',
    'login shop_v2 shop login.shop.v2',
    'grant shop_v2 shop owner',
    'grant shop_v2 old read-write',
    'login shop_v3 shop login.shop.v3',
    'grant shop_v3 shop owner',
    'grant shop_v3 old read-write',
    'revoked shop',
    'login reports reports login.reports',
    'grant reports shop read-only',
    'grant reports old owner',
  ]);
  const { rules } = find(objects, 'Role', 'orders-accounts');
  expect(rules.map(({ verbs, resourceNames }: any) => `${verbs}: ${resourceNames}`)).toEqual([
    'get,watch,create,patch: orders-accounts,orders-credentials,orders-login-shop.v2,orders-login-shop.v3,orders-login-reports,orders-issued-certificate,orders-issued-ca',
    'get,watch: own',
    'get: orders',
  ]);
});

test.each(ENGINES.filter(({ needsSecret = true }) => needsSecret))(
  'each key that $title requires is generated',
  (descriptor) => {
    const objects = synthesize({
      ...secretsOf(descriptor),
      credentials: Credentials.generated(),
      engine: engineOf(descriptor),
      metrics: true,
    });
    const read = [
      ...JSON.stringify(objects).matchAll(/"key":"([\w-]+)","(?:name":"orders-credentials"}|path":"admin)/g),
    ].map(([, key]) => key);
    expect(read).toContain('password');
    expect(
      linesOf(objects, 'sources')
        .map((line) => line.split(' ')[2])
        .sort(),
    ).toEqual([...new Set(read)].sort());
    expect(find(objects, 'Secret')).toBeUndefined();
  },
);

test('generated Secrets get the labels, except the one by which Argo CD prunes', () => {
  const { env } = find(synthesize({ labels: { 'team': 'shop', 'app.kubernetes.io/instance': 'orders' } }), 'Deployment')
    .spec.template.spec.containers[0];
  expect(JSON.parse(env.find(({ name }: any) => name === 'LABELS').value)).toEqual({
    'team': 'shop',
    'cdk8s-stateful/passwords-of': 'orders',
  });
});

test('an ExternalSecret has each key of the engine, and leaves its Secret', () => {
  const options = {
    storeName: 'vault',
    remoteKey: 'shop/orders',
    properties: { password: 'admin' },
    refreshInterval: Duration.minutes(1),
  };
  expect(
    find(synthesize({ credentials: Credentials.fromExternalSecret(options) }), 'ExternalSecret').spec,
  ).toMatchObject({
    secretStoreRef: { kind: 'SecretStore', name: 'vault' },
    refreshInterval: '60s',
    target: { name: 'orders-credentials', creationPolicy: 'Orphan' },
    data: [
      { secretKey: 'replication-password', remoteRef: { key: 'shop/orders', property: 'replication-password' } },
      { secretKey: 'password', remoteRef: { key: 'shop/orders', property: 'admin' } },
    ],
  });
});

test('a SealedSecret needs each key of the engine', () => {
  const sealed = (data: { [key: string]: string }) =>
    synthesize({ credentials: Credentials.fromSealedSecret('sealed', data) });
  expect(() => sealed({ password: 'AgA' })).toThrow("the SealedSecret 'sealed' has no key 'replication-password'");
  expect(find(sealed({ 'password': 'AgA', 'replication-password': 'AgB' }), 'SealedSecret').metadata).toMatchObject({
    name: 'sealed',
    namespace: 'shop',
  });
});

test.each<[string, Partial<StatefulDatabaseProps>, Declare | undefined, boolean]>([
  ['a Secret of the user', OWN, undefined, true],
  ['that and addDatabase', OWN, (orders) => orders.addDatabase('shop'), true],

  ['generated passwords', {}, undefined, false],
  ['superuserAccess', { engine: Engine.postgresql({ version: '17', superuserAccess: true }) }, undefined, true],
])('whether the superuser may connect, with %s', (_name, props, declare, isOpen) => {
  expect(
    !find(synthesize(props, declare), 'ConfigMap', 'orders-configuration').data['pg_hba.conf'].includes('reject'),
  ).toBe(isOpen);
});

test('any name of a role gives a valid name of a Secret, and its own', () => {
  const names = ['shop', 'Shop', 'a_b', 'a.b', 'a-b', 'a__b', '_a', 'a-_b', 'ü', '$', 'x'.repeat(300)];
  expect(names.flatMap((name) => dnsSubdomain(`orders-login-${slugOf(name)}`))).toEqual([]);
  expect(new Set(names.map(slugOf)).size).toBe(names.length);
});

test('names reach the servers as they are written', () => {
  expect(
    linesOf(
      synthesize({}, (orders) => orders.addDatabase('a$$b$(PASSWORD)', { user: 'u' })),
      'declared',
    )[0],
  ).toBe('database a$$b$(PASSWORD) u');
  const engine = Engine.cassandra({
    version: '5.0',
    databases: [{ name: 'shop', user: 'a$$b', credentialsSecretName: 'shop' }],
  });
  expect(JSON.stringify(synthesize({ engine }))).toMatch(/"a\$\$\$b"|\\ta\$\$b\\t/);
});

test.each<[string, Partial<StatefulDatabaseProps>, Declare]>([
  [
    'do not apply databases and roles',
    { engine: Engine.nats({ version: '2.14.2' }), image: 'example.com/nats:2.14.2' },
    (orders) => orders.addDatabase('shop'),
  ],
  ["there are two databases 'shop'", OWN, declaring('shop', 'shop')],
  ["no database 'stock' is declared", {}, (orders) => orders.database('stock')],
  ["a role for an application is called 'postgres'", {}, (orders) => orders.addDatabase('shop').addReader('postgres')],
  ['without tabs', {}, (orders) => orders.addDatabase('a\tb')],
  ["an extension is called ''", {}, (orders) => orders.addDatabase('shop', { extensions: [''] })],
  ["the role 'shop' is declared twice", {}, (orders) => orders.addDatabase('shop').addReader('shop')],
  [
    "the role 'shop_v2' is declared twice",
    {},
    (orders) => orders.addDatabase('shop', { passwordVersion: 2 }).addReader('shop_v2'),
  ],
  ['takes names of 1 to 63 bytes', {}, (orders) => orders.addDatabase('x'.repeat(63), { passwordVersion: 2 })],
  ['passwordVersion is 0', {}, (orders) => orders.addDatabase('shop', { passwordVersion: 0 })],
  ['passwordVersion is 20260101', {}, (orders) => orders.addDatabase('shop', { passwordVersion: 20260101 })],
  ['nobody could log in', {}, (orders) => orders.addDatabase('shop', { oldestPasswordVersion: 2 })],
  [
    'one level of access',
    {},
    (orders) => orders.addDatabase('shop').grant(orders.database('shop').owner, Access.READ_ONLY),
  ],
  [
    'belongs to other servers',
    {},
    (orders) => synthesize({}, (other) => orders.addDatabase('a').grant(other.addDatabase('b').owner, Access.OWNER)),
  ],
])('refused: %s', (message, props, declare) => {
  expect(() => synthesize(props, declare)).toThrow(message);
});
