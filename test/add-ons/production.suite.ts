/** Goal: the production example works with real add-ons, and so does each command of a developer's day. Each test goes on from the last. */
import { X509Certificate } from 'node:crypto';
import { statfsSync } from 'node:fs';
import { Testing } from 'cdk8s';
import { ADD_ONS, addOnsImage, query, startAddOns } from './add-ons';
import { addOn } from './programs';
import { Store } from '../continuous/store';
import { snippet } from '../docs/manual';
import { ENGINES } from '../engines';
import { ask } from '../engines/postgresql/sql';
import { untilLogged } from '../engines/postgresql/waits';
import { installed } from '../engines/shared/servers';
import { toolImage } from '../engines/shared/tool-images';
import { addExample } from '../fixture/example';
import { Fixture } from '../fixture/fixture';
import { readSecret } from '../fixture/secrets';
import { Cluster } from '../nodes/cluster';
import { pause } from '../nodes/processes';
import {
  application,
  askAsApi,
  backUp,
  createSite,
  edited,
  EXAMPLE,
  expectNextWrite,
  objectsOf,
  rolesOf,
} from '../runbooks/production';
import { BACKUPS_SINCE, HISTORY, pattern, WAL_UNTIL } from '../messages';

const PROGRAM = EXAMPLE + snippet('how-to/work-with-a-database', 'dashboard') + application();

let elsewhere: Cluster;
let site: Fixture;
let roles: Awaited<ReturnType<typeof rolesOf>>;
const rows: number[] = [];
const began = Date.now();

beforeAll(async () => {
  elsewhere = new Cluster({ imageOf: (name) => (name.startsWith(ADD_ONS) ? addOnsImage() : toolImage(name)!) });
  site = createSite(new Store(elsewhere));
  site.objects = objectsOf(site, edited(PROGRAM, "'monitoring'", `'${elsewhere.namespace}'`));
  await startAddOns(elsewhere, site.objects);
  site.cluster.applyAsUser(site.objects);
  await site.cluster.type('kubectl wait certificate --all --for=condition=Ready --timeout=2m').catch((error) => {
    throw new Error(`${error.message}\n${elsewhere.describe()}`);
  });
  roles = await rolesOf(site);
  await untilLogged(site, 'orders-', 'postgresql', /expire command end: completed/);
});
afterAll(() => Promise.all([site?.end(), elsewhere?.end()]));

/** Repeats a check until it passes. After the time limit, it fails with its own error. */
async function eventually(check: () => Promise<unknown>): Promise<void> {
  const passes = () =>
    check().then(
      () => true,
      () => pause(2).then(() => false),
    );
  await site.cluster.until('the check passes', passes).catch(check);
}

function panel(title: string): Promise<Record<string, number>> {
  const { data } = site.objects.find(({ metadata }) => metadata.name === 'orders-dashboard');
  const { panels } = JSON.parse(Object.values<string>(data)[0]);
  const [{ expr }] = panels.find((each: any) => each.title.startsWith(title)).targets;
  return query(elsewhere, expr.replaceAll('$__rate_interval', '20s'));
}

/** Those that are pending or fire. */
const alerts = async (): Promise<string[]> => Object.keys(await query(elsewhere, 'count by (alertname) (ALERTS)'));

test("the application verifies cert-manager's certificate, and the servers load the next one without a restart", async () => {
  const { cluster, runs } = site;
  expect(await cluster.type('kubectl rollout status deployment/api && kubectl exec deployment/api -- env')).toContain(
    'sslmode=verify-full',
  );
  await expectNextWrite(site, rows);
  const serial = () => new X509Certificate(readSecret(cluster, 'orders-certificate')['tls.crt']).serialNumber;
  const first = serial();
  // As `cmctl renew` does.
  const renew = [{ op: 'add', path: '/status/conditions/-', value: { type: 'Issuing', status: 'True' } }];
  cluster.kubectl([
    'patch',
    'certificate/orders-certificate',
    '--subresource=status',
    '--type=json',
    '-p',
    JSON.stringify(renew),
  ]);
  await cluster.until('it is renewed', () => serial() !== first);
  const served =
    'openssl s_client -starttls postgres -connect 127.0.0.1:5432 < /dev/null | openssl x509 -noout -serial';
  for (const pod of site.pods) await eventually(async () => expect(await site.ask(pod, served)).toContain(serial()));
  await expectNextWrite(site, rows);
  expect(site.runs).toEqual(runs);
});

test('psql reaches the primary, and the application can use its table', async () => {
  const sql = `${snippet('how-to/work-with-a-database', 'SET ROLE')} CREATE TABLE load (filler text);\n`;
  expect(await site.cluster.type(snippet('how-to/work-with-a-database', 'psql'), sql)).toContain('CREATE TABLE');
  expect(await askAsApi(site, "SELECT tableowner FROM pg_tables WHERE tablename = 'load'")).toBe('shop');
});

test('a program outside of the cluster connects through the forwarded port, again and again', async () => {
  const psql = `${installed('postgresql-on-host')}/programs/bin/psql`;
  const output = await site.cluster.type(`set -m
    (${snippet('how-to/work-with-a-database', 'forward')}) > /dev/null 2>&1 &
    trap "kill -- -$!" EXIT
    url=$(${snippet('how-to/work-with-a-database', 'url')})
    for mode in prefer require prefer; do
      for _ in $(seq 20); do PGSSLMODE=$mode ${psql} "$url" -Atc 'SELECT user, pg_is_in_recovery()' && break; sleep 1; done
    done`);
  expect(output).toMatch(/(^shop\|f$[^]*){3}/m);
});

test('the label and Patroni name the primary', async () => {
  const { cluster } = site;
  expect(await ask(cluster, roles.primary, 'SELECT pg_is_in_recovery()')).toBe('f');
  const labels = await cluster.type(snippet('how-to/work-with-a-database', 'roles'));
  expect(labels.match(/^\S+(?= .* primary$)/gm)).toEqual([roles.primary]);
  const members = await cluster.type(snippet('how-to/work-with-a-database', 'lag'));
  expect(members).toMatch(new RegExp(`${roles.primary} .*Leader`));
  expect(members).toMatch(/Receive LSN.*Lag.*Replay LSN.*Lag[^]*(Sync|Quorum) Standby/);
});

test('the times of a restore lie within the life of the database', async () => {
  const output = await site.cluster.type(snippet('how-to/work-with-a-database', 'restore-times'));
  const line = pattern`^${HISTORY} \S+ has ${BACKUPS_SINCE} (\S+), ${WAL_UNTIL} (\S+)\.\n$`;
  expect(output).toMatch(line);
  const times = [began, ...line.exec(output)!.slice(1).map(Date.parse), Date.now()];
  expect(times).toEqual([...times].sort());
});

test("Grafana's SDK reads the exported dashboard", async () => {
  const output = await site.cluster.type(`set -e; cd "$(mktemp -d)"; trap 'rm -r "$PWD"' EXIT
    ${snippet('how-to/work-with-a-database', 'export-dashboard')}
    ${addOn('read-dashboard')}/read-dashboard < dashboard.json; grep -m 1 title dashboard.json`);
  expect(output).toContain(`Database orders.${site.cluster.namespace}`);
});

test.each(ENGINES)('the SDK accepts the dashboard of $title, and Prometheus its queries', async (engine) => {
  const { servers } = addExample(Testing.chart(), engine, { props: { metrics: true } });
  const [text] = Object.values<string>(servers.addDashboard().toJson().data);
  const read = (input: string) => elsewhere.type(`${addOn('read-dashboard')}/read-dashboard`, input);
  expect(await read(text)).toBe('');
  await expect(read(text.replace('gridPos', 'position'))).rejects.toThrow("unexpected field 'position'");
  const { panels } = JSON.parse(text.replaceAll('$__rate_interval', '1m'));
  for (const { targets } of panels) expect(await query(elsewhere, targets[0].expr)).toEqual({});
});

test('a healthy database has no alert, and the panels show its servers, disks and backup', async () => {
  const { cluster } = site;
  await backUp(site);
  const status = cluster.kubectl(['get', 'cronjob/orders-backup', '--output=jsonpath={.status.lastSuccessfulTime}']);
  await eventually(async () => {
    expect(await alerts()).toEqual([]);
    expect(await panel('Ready servers')).toEqual({ '': 3 });
    const { '': age } = await panel('Age of the last backup');
    expect(Date.now() / 1000 - age).toBeCloseTo(Date.parse(status) / 1000, -1);
    const disks = await panel('Disk');
    expect(Object.keys(disks).sort()).toEqual(site.pods.map((pod) => `data-${pod}`));
    const { bavail, blocks } = statfsSync(cluster.claim('data-orders-0'));
    expect(disks['data-orders-0']).toBeCloseTo(1 - bavail / blocks, 1);
  });
});

test('the panels and alerts show the writes, connections and lag of a busy database', async () => {
  const { cluster } = site;
  const { primary, synchronous, other } = roles;
  const limit = Number(await ask(cluster, primary, 'SHOW max_connections'));
  const load = `echo "INSERT INTO load SELECT md5(n::text) FROM generate_series(1, 100) n" |
    pgbench --no-vacuum --file=- --client=${Math.ceil(limit * 0.81)} --rate=10 --time=600 "$DATABASE_URL"`;
  // Patroni would undo pg_wal_replay_pause().
  const replay = await ask(cluster, other, "SELECT pid FROM pg_stat_activity WHERE backend_type = 'startup'");
  await site.ask(other, `kill -STOP ${replay}`);
  await cluster.exec(cluster.podsNamed('api-')[0].name, 'main', ['sh', '-c', `(${load}) > /dev/null 2>&1 &`]);
  await eventually(async () => {
    const [writes, lag, connections] = await Promise.all(['Writes', 'Lag', 'Connections'].map(panel));
    expect(writes).toEqual({ [primary]: expect.closeTo(1000, -3), [synchronous]: 0, [other]: 0 });
    expect(lag[other]).toBeGreaterThan(lag[synchronous] + 2 ** 20);
    expect(connections[primary]).toBeGreaterThan(0.8);
    expect(connections[other]).toBeLessThan(0.2);
    expect(await alerts()).toEqual(expect.arrayContaining(['DatabaseConnectionsNearLimit', 'DatabaseCopiesBehind']));
  }).finally(() => site.ask(other, `kill -CONT ${replay}`));
});

test('a deleted database comes back until its data are deleted, and then leaves nothing behind', async () => {
  const { cluster } = site;
  const deleteObjects = `set -e; kubectl delete deployment api\n${snippet('how-to/work-with-a-database', 'delete-objects')}`;
  await cluster.type(deleteObjects);
  cluster.applyAsUser(site.objects);
  await expectNextWrite(site, rows);
  await cluster.type(`${deleteObjects}\n${snippet('how-to/work-with-a-database', 'delete-data')}`);
  const names = { shop: cluster.namespace, db: 'orders' };
  await cluster.type(`set -e\n${snippet('how-to/guard-a-database', 'release-all', names)}`);
  const policies = await cluster.type('kubectl get validatingadmissionpolicy,validatingadmissionpolicybinding -o name');
  expect(policies).not.toContain('orders');
  const kinds = 'kubectl api-resources --namespaced --verbs=list --output=name | grep -v ^events | paste -sd,';
  await eventually(async () => expect(await cluster.type(`kubectl get $(${kinds}) -o name`)).not.toContain('orders'));
});

test('the database for CI starts in its place', async () => {
  site.cluster.applyAsUser(objectsOf(site, snippet('how-to/work-with-a-database', 'ci') + application()));
  await site.cluster.type(snippet('how-to/work-with-a-database', 'await-logins'));
  await expectNextWrite(site, []);
});
