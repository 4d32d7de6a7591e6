/** Goal: an application in another namespace gets its own login and migrations, and nothing of its neighbours. */
import { Chart, Testing, Yaml } from 'cdk8s';
import { admitted, deployment, named, orders, podSpecOf, variablesOf } from './clients';
import { StatefulDatabaseProps, Backups } from '../../src';
import { answerTo } from '../diagnose/incidents';
import { node, pod } from '../diagnose/live';
import { backupClaim } from '../engines/shared/synthesized';
import { planOf } from '../plan/manifests';

/** The objects of each chart, by its namespace. */
function previews(branches: readonly string[], props: Partial<StatefulDatabaseProps> = {}) {
  const app = Testing.app();
  const charts = ['data', ...branches].map((namespace) => new Chart(app, namespace, { namespace }));
  const servers = orders(charts[0], { ...props });
  for (const chart of charts.slice(1)) {
    const api = deployment(chart);
    const database = servers.addDatabase(chart.namespace!);
    database.connect(api, { url: 'DATABASE_URL' });
    database.migrate(api, { args: ['migrate'] });
  }
  return Object.fromEntries(charts.map((chart) => [chart.namespace!, Testing.synth(chart)]));
}

const ofKind = (objects: any[], kind: string): any[] => objects.filter((each) => each.kind === kind);

/** What the ServiceAccounts of a namespace may do with the objects of these manifests. */
function rightsOf(namespace: string, objects: any[]): string[] {
  return ofKind(objects, 'RoleBinding')
    .filter(({ subjects, metadata }) => (subjects[0].namespace ?? metadata.namespace) === namespace)
    .flatMap(({ roleRef }) => ofKind(objects, 'Role').find(({ metadata }) => metadata.name === roleRef.name).rules)
    .map(({ verbs, resources, resourceNames }) => `${verbs} ${resources}: ${resourceNames ?? 'all'}`);
}

test('each chart has only objects of its own namespace', () => {
  for (const [namespace, objects] of Object.entries(previews(['red', 'blue'], { defaultDeny: true }))) {
    expect(new Set(objects.map(({ metadata }) => metadata.namespace))).toEqual(new Set([namespace]));
  }
});

test('the application and its migration have a login each, and pass the NetworkPolicy', () => {
  const { data, red } = previews(['red']);
  expect(variablesOf(named(red, 'api'))).toMatchObject({
    DATABASE_URL: expect.stringContaining('@orders-read-write.data.svc:5432/red'),
    DATABASE_URL_PASSWORD: 'data.orders-login-red/password-urlencoded',
  });
  const job = named(red, 'orders-red-migrate');
  expect(variablesOf(job).DATABASE_URL_PASSWORD).toBe('data.orders-login-red.migration/password-urlencoded');
  expect(admitted([...data, ...red])).toEqual(expect.arrayContaining(['api', job.metadata.name]));
});

test('the database can write only these logins, and an application can read only the rollout of the accounts', () => {
  const { data, red, blue } = previews(['red', 'blue'], { backups: Backups.toClaim(backupClaim()) });
  expect(rightsOf('data', red)).toEqual([
    'create,patch secrets: data.orders-login-red,data.orders-login-red.migration',
  ]);
  expect(rightsOf('red', data)).toEqual(['get deployments: orders-accounts']);
  expect(rightsOf('red', blue)).toEqual([]);
});

test('the copy has the CA certificate, and not the key of the servers', () => {
  const { data, red } = previews(['red'], { tlsSecretName: 'tls' });
  const items = [{ key: 'ca.crt', path: 'ca.crt' }];
  expect(podSpecOf(named(red, 'api')).volumes[0].secret).toEqual({ secretName: 'data.orders-login-red', items });
  const { volumes } = podSpecOf(named(data, 'orders-accounts'));
  expect(volumes.find(({ name }: any) => name === 'shared-authority').projected.sources).toEqual([
    { secret: { name: 'tls', items } },
  ]);
});

test('a further preview restarts no server and repeats no migration, and plan has no warning', () => {
  const [before, after] = [previews(['red']), previews(['red', 'blue'])];
  expect(ofKind(after.data, 'StatefulSet')[0].spec).toEqual(ofKind(before.data, 'StatefulSet')[0].spec);
  expect(ofKind(after.red, 'Job')).toEqual(ofKind(before.red, 'Job'));
  const [old, present] = [before, after].map((charts) => Yaml.stringify(...Object.values(charts).flat()));
  const { sets, objects } = planOf(old, present);
  const consequences = [...sets, ...objects].flatMap((each) => each.consequences ?? []);
  expect(consequences.filter(({ fails, headline }) => fails || headline === 'WARNING')).toEqual([]);
});

test('a database is migrated from one namespace', () => {
  const app = Testing.app();
  const [data, red, blue] = ['data', 'red', 'blue'].map((namespace) => new Chart(app, namespace, { namespace }));
  const shop = orders(data).addDatabase('shop');
  shop.migrate(deployment(red), { args: ['migrate'] });
  const worker = deployment(blue);
  expect(() => shop.migrate(worker, { args: ['migrate'] })).toThrow('Migrate a database from one namespace');
  shop.connect(worker);
  expect(variablesOf(named(Testing.synth(blue), 'api')).PGPASSWORD).toBe('data.orders-login-shop/password');
});

test('diagnose names the writer of a copy that is missing', () => {
  const waiting = { reason: 'CreateContainerConfigError', message: 'secret "data.orders-login-red" not found' };
  const api: any = { ...pod(0), spec: podSpecOf(named(previews(['red']).red, 'api')) };
  api.metadata.ownerReferences = [];
  api.status = { phase: 'Pending', containerStatuses: [{ name: 'api', state: { waiting } }] };
  expect(answerTo([api, node(0)])).toContain('kubectl logs deployment/orders-accounts --all-containers -n data');
});
