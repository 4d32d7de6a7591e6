/** Goal: `diagnose` names the outages that leave a single PostgreSQL running, and its commands end them. */
import { typeAll, untilAdvised, untilDiagnosis, untilWell } from './diagnosed';
import { application, askAsApi, createSite, deploy, edited, EXAMPLE, expectNextWrite, objectsOf } from './production';
import type { Diagnosis } from '../../src/diagnose';
import { Store } from '../continuous/store';
import { commandsOf, verdictsOf } from '../diagnose/promised';
import { snippet } from '../docs/manual';
import { Fixture } from '../fixture/fixture';
import { issueCertificate, readSecret, renewCertificate } from '../fixture/secrets';

const LOSES = 'loses at most 90 seconds after the loss of a volume';
const PROGRAM =
  edited(
    edited(EXAMPLE, 'replicas: 3', 'replicas: 1'),
    /orders\.require\([^;]*;/,
    'orders.require(Guarantee.losesAtMost(Duration.seconds(90), Outage.VOLUME));',
  ) + application();

let site: Fixture;
const rows: number[] = [];

/** The fixture suspends each CronJob. */
async function merge(program: string): Promise<void> {
  site.apply(objectsOf(site, program));
  await site.cluster.type(`kubectl patch cronjob orders-backup -p '{"spec":{"suspend":false}}'`);
}

beforeAll(async () => {
  site = createSite();
  new Store(site.cluster);
  await deploy(site, PROGRAM);
  await merge(PROGRAM);
  await untilWell(site, 'continuous-backups');
});
afterEach(() => expectNextWrite(site, rows));
afterAll(() => site?.end());

const inApi = (command: string) => site.cluster.type(`kubectl exec deployment/api -c main -- sh -c '${command}'`);
const apiRuns = (sql: string): Promise<boolean> =>
  inApi(`timeout 5 psql "$DATABASE_URL" -c "${sql}"`).then(
    () => true,
    () => false,
  );
const names =
  (id: string) =>
  ({ exitCode, sets }: Diagnosis) =>
    exitCode === 1 && JSON.stringify(sets[0]).includes(id);

async function blockWrites(): Promise<void> {
  await inApi('(echo "BEGIN; LOCK items;"; sleep 900) 2> /dev/null | psql "$DATABASE_URL" > /dev/null 2>&1 &');
  await site.cluster.until('writes hang', async () => !(await apiRuns('DELETE FROM items WHERE id < 0')));
}

test('a session blocks others, and the command of diagnose ends it', async () => {
  await blockWrites();
  await typeAll(site, await untilAdvised(site, 'session-blocks', /pg_terminate_backend\(\d+\)/));
  expect(await apiRuns('DELETE FROM items WHERE id < 0')).toBe(true);
  await untilWell(site);
});

test('Queries hang, and the commands of the page end the session', async () => {
  await blockWrites();
  const [, pid] = /^ *(\d+) \| shop +\| idle in transaction/m.exec(
    await site.cluster.type(snippet('how-to/on-call', 'find-blocker')),
  )!;
  await site.cluster.type(snippet('how-to/on-call', 'end-session', { PID: pid }));
  expect(await apiRuns('DELETE FROM items WHERE id < 0')).toBe(true);
});

const asSuperuser = (sql: string) =>
  site.cluster.type(`kubectl exec orders-0 -c postgresql -- psql -U postgres -c "${sql}"`);

// It comes first, because the servers also set the password when they take back another change.
test('a password that was changed by hand is named, and set back', async () => {
  await asSuperuser("ALTER ROLE shop PASSWORD 'by hand'");
  await site.cluster.until('the application logs in', () => apiRuns('SELECT'));
  expect(await site.cluster.type('kubectl logs deployment/orders-accounts -c check')).toContain('(login-refused)');
  await untilWell(site);
});

test.each(["VALID UNTIL '2020-01-01'", 'NOLOGIN', 'CONNECTION LIMIT 0'])('the servers take back %s', async (change) => {
  await asSuperuser(`ALTER ROLE shop ${change}`);
  await site.cluster.until('the application logs in', () => apiRuns('SELECT'));
  const open =
    "SELECT rolcanlogin AND rolconnlimit < 0 AND rolvaliduntil IS DISTINCT FROM '2020-01-01' FROM pg_roles WHERE rolname = 'shop'";
  expect(await asSuperuser(open)).toMatch(/^ t$/m);
});

test('the application may not connect to its database', async () => {
  await asSuperuser('ALTER DATABASE shop ALLOW_CONNECTIONS false');
  await typeAll(site, commandsOf(await untilDiagnosis(site, 'login-refused', names('login-refused'))));
  await asSuperuser('ALTER DATABASE shop ALLOW_CONNECTIONS true');
  await untilWell(site);
});

test.each(['DATABASE shop', 'ROLE shop', 'SYSTEM'])('ALTER %s makes transactions read-only', async (place) => {
  await asSuperuser(`ALTER ${place} SET default_transaction_read_only = on`);
  await asSuperuser('SELECT pg_reload_conf()');
  // The kubelet soon sends few events of a pod, so the log is the sure place.
  await untilDiagnosis(site, 'all is well', ({ sets: [{ state }] }) => state === 'STUCK');
  if (place.startsWith('DATABASE')) await untilDiagnosis(site, 'writes-refused', names('writes-refused'));
  const log = await site.cluster.type('kubectl logs deployment/orders-accounts -c check');
  const statements = log.match(/ALTER .*/g)!.at(-1)!;
  for (const statement of statements.split('; ')) await asSuperuser(statement);
  await untilWell(site);
});

test('somebody has edited the selector of the Service', async () => {
  await site.cluster.type(`kubectl patch service orders-read-write -p '{"spec":{"selector":{"tier":"database"}}}'`);
  await site.cluster.until('writes fail', async () => !(await apiRuns('SELECT')));
  await typeAll(site, await untilAdvised(site, 'selector-edited', /patch service/));
  await site.cluster.until('writes work', () => apiRuns('SELECT'));
});

test('WAL waits for the bucket longer than the guarantee allows', async () => {
  const { cluster } = site;
  const key = readSecret(cluster, 'store');
  cluster.setSecret('store', { ...key, AWS_SECRET_ACCESS_KEY: 'wrong' });
  const writer = setInterval(() => void apiRuns('SELECT txid_current()'), 10_000);
  const diagnosis = await untilDiagnosis(site, 'wal-waits', (each) => verdictsOf(each)[LOSES] === 'broken').finally(
    () => clearInterval(writer),
  );
  const waiting =
    "SELECT count(*) > 0 FROM pg_ls_archive_statusdir() WHERE name ~ 'ready' AND modification < now() - interval '30s'";
  expect(
    (await cluster.type(`kubectl exec orders-0 -c postgresql -- psql -At -U postgres -c "${waiting}"`)).trim(),
  ).toBe('t');
  await typeAll(site, commandsOf(diagnosis));
  cluster.setSecret('store', key);
  await untilWell(site);
});

test('the server has an expired certificate', async () => {
  const { cluster } = site;
  const certificate = site.objects.find(({ kind, spec }) => kind === 'Certificate' && !spec.isCA);
  cluster.setSecret(certificate.spec.secretName, issueCertificate(certificate, 0));
  // A running server would keep its valid certificate.
  await cluster.delete('orders-0');
  await untilDiagnosis(
    site,
    'certificate-expired',
    (each) => names('certificate-unusable')(each) && cluster.areReady('orders-0'),
  );
  await expect(inApi('psql "$DATABASE_URL" -c SELECT')).rejects.toThrow('certificate verify failed');
  renewCertificate(cluster, certificate);
  await askAsApi(site, 'SELECT');
  await untilWell(site);
});

test('the server cannot start, because a library is misspelt', async () => {
  await merge(edited(PROGRAM, "version: '17'", "$&, parameters: { shared_preload_libraries: 'no_such_library' }"));
  const diagnosis = await untilDiagnosis(site, 'server-not-started', names('no_such_library'));
  await merge(PROGRAM);
  await typeAll(site, commandsOf(diagnosis).slice(0, 1));
  await untilWell(site);
});
