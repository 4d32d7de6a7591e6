/** Goal: the Deployment of the accounts has no more rights than it needs. */
import { ApiObject, Chart, JsonPatch, Size, Testing } from 'cdk8s';
import { ServiceAccount, Volume } from 'cdk8s-plus-28';
import { Backups, Credentials, Engine, InitialData, StatefulDatabase, StatefulDatabaseProps } from '../../src';
import { deployment, named, podSpecOf, variablesOf } from '../connections/clients';
import { backupClaim } from '../engines/shared/synthesized';

type Props = Partial<StatefulDatabaseProps>;
type More = (orders: StatefulDatabase, chart: Chart) => unknown;

const newChart = () => new Chart(Testing.app(), 'chart', { namespace: 'shop' });

function synthesize(props: Props = {}, more?: More, chart = newChart()): any[] {
  const engine = Engine.postgresql({ version: '17' });
  const orders = new StatefulDatabase(chart, 'orders', {
    engine,
    replicas: 3,
    storage: Size.gibibytes(1),
    credentials: Credentials.fromSecretName('passwords'),
    ...props,
  });
  orders.addDatabase('shop', { credentials: Credentials.fromSecretName('shop-login') });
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

describe('a database with accounts', () => {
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
      credentials: Credentials.generated(),
      backups: Backups.toClaim(claim),
      initialData: InitialData.fromBackupsInClaim(claim, { file: 'old.sql.gz' }),
    });
    expect(variablesOf(named(objects, 'orders-backup')).PGUSER).toBe('backup');
  });
});

describe('the Deployment', () => {
  test.each(['application', 'default', 'orders-accounts'])(
    "gives the user's ServiceAccount %s no right, and keeps its pull secrets",
    (name) => {
      const chart = newChart();
      const serviceAccount = new ServiceAccount(chart, 'account', { metadata: { name } });
      ApiObject.of(serviceAccount).addJsonPatch(JsonPatch.add('/imagePullSecrets', [{ name: 'registry' }]));
      const objects = synthesize({ serviceAccount }, undefined, chart);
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
    const accounts = named(synthesize(), 'orders-accounts');
    const { automountServiceAccountToken, containers } = podSpecOf(accounts);
    expect(automountServiceAccountToken).toBe(false);
    expect(containers[1].volumeMounts.map(({ name }: any) => name)).toEqual([
      'accounts',
      'logins',
      'database-scripts',
      'database-scripts',
    ]);
    const volumes = podSpecOf(accounts).volumes.filter(({ name }: any) => name !== 'database-scripts');
    expect(JSON.stringify(volumes).match(/(?<="path":")[^"]+/g)).toEqual([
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
    expect(() => synthesize({}, (_, chart) => deployment(chart, 'orders-accounts'))).toThrow(
      "chart/orders-accounts is a Deployment named 'orders-accounts' as well",
    );
    const renamed = JsonPatch.replace('/metadata/name', 'ledger');
    expect(
      named(
        synthesize({}, (_, chart) => deployment(chart, 'orders-accounts').addJsonPatch(renamed)),
        'ledger',
      ),
    ).toBeDefined();
  });

  test('may watch the Secrets that it may read', () => {
    const { rules } = find(synthesize(), 'Role', 'orders-accounts');
    expect(
      rules
        .filter(({ resources }: any) => resources.includes('secrets'))
        .map(({ verbs }: any) => verbs.includes('watch')),
    ).toEqual([true, true]);
  });

  test('writes a Secret for the pooler, which may read nothing else', () => {
    const objects = synthesize({}, (orders) => orders.addPooler());
    expect(variablesOf(named(objects, 'orders-accounts')).POOLER_SECRET).toBe('orders-pooler-logins');
    expect(find(objects, 'Role', 'orders-pooler').rules).toEqual([
      { apiGroups: [''], resources: ['secrets'], resourceNames: ['orders-pooler-logins'], verbs: ['get'] },
    ]);
  });
});
