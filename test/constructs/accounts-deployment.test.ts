/** Goal: only a program that asks for it gets the Deployment of the accounts, and that has no more rights than it needs. */
import { ApiObject, Chart, JsonPatch, Size, Testing } from 'cdk8s';
import { ServiceAccount, Volume } from 'cdk8s-plus-28';
import {
  Backups,
  Credentials,
  Defaults,
  Engine,
  InitialData,
  StatefulDatabase,
  StatefulDatabaseProps,
} from '../../src';
import { deployment, named, podSpecOf, variablesOf } from '../connections/clients';
import { backupClaim } from '../engines/shared/synthesized';

type Props = Partial<StatefulDatabaseProps>;
type More = (orders: StatefulDatabase, chart: Chart) => unknown;

const databases = [{ name: 'shop', credentialsSecretName: 'shop-login' }];
const newChart = () => new Chart(Testing.app(), 'chart', { namespace: 'shop' });

function synthesize(props: Props = {}, more?: More, chart = newChart()): any[] {
  const engine = Engine.postgresql({ version: '17', databases });
  const orders = new StatefulDatabase(chart, 'orders', {
    engine,
    replicas: 3,
    storage: Size.gibibytes(1),
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });
  more?.(orders, chart);
  return Testing.synth(chart);
}

const find = (objects: any[], kind: string, name: string) =>
  objects.find((each) => each.kind === kind && each.metadata.name === name);
const projectedSecrets = (workload: any): any[] =>
  podSpecOf(workload)
    .volumes.flatMap(({ projected }: any) => projected?.sources ?? [])
    .flatMap(({ secret }: any) => secret ?? []);
const SHOP_PASSWORD = { name: 'shop-login', optional: true, items: [{ key: 'password', path: 'login.shop' }] };

describe('a program with only `databases`', () => {
  test.each([
    Engine.postgresql({ version: '17', databases }),
    Engine.mysql({ version: '8.4', databases }),
    Engine.mariadb({ version: '11.8', databases }),
    Engine.mongodb({ version: '8.0', databases }),
    Engine.valkey({ version: '8', databases }),
    Engine.redis({ version: '8', databases }),
  ])("has no other pod and no right, and the servers of $applicationName mount the user's Secret", (engine) => {
    const objects = synthesize({ engine });
    expect(objects.map(({ kind }) => kind).filter((kind) => /Deployment|Role|ServiceAccount/.test(kind))).toEqual([]);
    expect(projectedSecrets(find(objects, 'StatefulSet', 'orders'))).toContainEqual(SHOP_PASSWORD);
  });

  test('leaves the name orders-accounts to the user', () => {
    expect(JSON.stringify(synthesize())).not.toContain('orders-accounts');
  });

  test('can have a volume called accounts', () => {
    const objects = synthesize({}, (orders, chart) =>
      orders.workload.containers[0].mount('/ledger', Volume.fromEmptyDir(chart, 'volume', 'accounts')),
    );
    expect(podSpecOf(find(objects, 'StatefulSet', 'orders')).volumes).toContainEqual(
      expect.objectContaining({ name: 'accounts', emptyDir: {} }),
    );
  });

  test('makes its backups with the role that only reads, also beside a restore', () => {
    const claim = backupClaim();
    const objects = synthesize({
      backups: Backups.toClaim(claim),
      initialData: InitialData.fromBackupsInClaim(claim, { file: 'old.sql.gz' }),
    });
    expect(variablesOf(named(objects, 'orders-backup')).PGUSER).toBe('backup');
  });

  test.each<[string, Props, More?]>([
    ['accounts: {}', { accounts: {} }, undefined],
    ['generated passwords', { credentials: Credentials.generated() }, undefined],
    ['database()', {}, (orders) => orders.database('shop')],
    ['addDatabase', {}, (orders) => orders.addDatabase('stock')],
    ['addPooler', {}, (orders) => orders.addPooler()],
    [
      'a pod that names the Secret of a login',
      {},
      (_, chart) =>
        deployment(chart, 'api', [
          { name: 'USER', valueFrom: { secretKeyRef: { name: 'orders-login-shop', key: 'username' } } },
        ]),
    ],
  ])('gets the Deployment with %s', (_name, props, more) => {
    const objects = synthesize(props, more);
    expect(podSpecOf(named(objects, 'orders-accounts')).containers.map(({ name }: any) => name)).toEqual([
      'passwords',
      'check',
    ]);
    expect(projectedSecrets(find(objects, 'StatefulSet', 'orders'))[0].name).toBe('orders-accounts');
    expect(objects.filter(({ data }) => data?.declared)).toHaveLength(1);
  });
});

describe('the Deployment', () => {
  test.each(['application', 'default', 'orders-accounts'])(
    "gives the user's ServiceAccount %s no right, and keeps its pull secrets",
    (name) => {
      const chart = newChart();
      const serviceAccount = new ServiceAccount(chart, 'account', { metadata: { name } });
      ApiObject.of(serviceAccount).addJsonPatch(JsonPatch.add('/imagePullSecrets', [{ name: 'registry' }]));
      const objects = synthesize({ accounts: {}, serviceAccount }, undefined, chart);
      const { serviceAccountName, imagePullSecrets } = podSpecOf(named(objects, 'orders-accounts'));
      expect(serviceAccountName).not.toBe(name);
      expect(find(objects, 'ServiceAccount', serviceAccountName)).toBeDefined();
      expect(find(objects, 'RoleBinding', 'orders-accounts').subjects).toEqual([
        { kind: 'ServiceAccount', name: serviceAccountName },
      ]);
      expect(imagePullSecrets).toEqual([{ name: 'registry' }]);
    },
  );

  test("gives its token and the user's Secrets only to the container that copies passwords", () => {
    const accounts = named(synthesize({ accounts: {} }), 'orders-accounts');
    const { automountServiceAccountToken, containers } = podSpecOf(accounts);
    expect(automountServiceAccountToken).toBe(false);
    expect(containers[1].volumeMounts.map(({ name }: any) => name)).toEqual(['accounts', 'logins']);
    expect(JSON.stringify(podSpecOf(accounts).volumes).match(/(?<="path":")[^"]+/g)).toEqual([
      'token',
      'ca.crt',
      'namespace',
      'login.shop',
    ]);
    expect(projectedSecrets(accounts)).toEqual([SHOP_PASSWORD]);
  });

  test("copies no password into the user's Secret orders-accounts", () => {
    const objects = synthesize({}, (orders) =>
      orders.addDatabase('accounts', { credentials: Credentials.fromSecretName('orders-accounts') }),
    );
    const { SECRET } = variablesOf(named(objects, 'orders-accounts'));
    const writable = find(objects, 'Role', 'orders-accounts').rules.find(({ verbs }: any) =>
      verbs.includes('patch'),
    ).resourceNames;
    expect(writable).not.toContain('orders-accounts');
    expect(writable).toContain(SECRET);
    expect(projectedSecrets(find(objects, 'StatefulSet', 'orders'))[0].name).toBe(SECRET);
  });

  test("is refused beside the user's Deployment of that name, until that has another", () => {
    expect(() => synthesize({ accounts: {} }, (_, chart) => deployment(chart, 'orders-accounts'))).toThrow(
      "chart/orders-accounts is a Deployment named 'orders-accounts' as well",
    );
    const renamed = JsonPatch.replace('/metadata/name', 'ledger');
    expect(
      named(
        synthesize({ accounts: {} }, (_, chart) => deployment(chart, 'orders-accounts').addJsonPatch(renamed)),
        'ledger',
      ),
    ).toBeDefined();
  });

  test.each([
    [undefined, false],
    [Defaults.V1_3, true],
  ])('with the defaults %s, may watch Secrets: %s', (defaults, mayWatch) => {
    const { rules } = find(synthesize({ accounts: {}, defaults }), 'Role', 'orders-accounts');
    expect(rules.map(({ verbs }: any) => verbs.includes('watch'))).toEqual([mayWatch, mayWatch]);
  });

  test('writes a Secret for the pooler, which may read nothing else', () => {
    const objects = synthesize({}, (orders) => orders.addPooler());
    expect(variablesOf(named(objects, 'orders-accounts')).POOLER_SECRET).toBe('orders-pooler-logins');
    expect(find(objects, 'Role', 'orders-pooler').rules).toEqual([
      { apiGroups: [''], resources: ['secrets'], resourceNames: ['orders-pooler-logins'], verbs: ['get'] },
    ]);
  });
});
