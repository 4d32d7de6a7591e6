/** Goal: the comment on an ordinary pull request names the property that changed, and what happens to the database. */
import { manifestsOf, PRODUCTION, WITH_GUARANTEES } from './program';
import { affectedBy } from '../../src/plan/report';
import { planMarkdown } from '../../src/report/plan/markdown';
import { planText } from '../../src/report/plan/text';
import { verdictOf } from '../../src/report/plan/verdict';
import { prove } from '../../src/prove';
import { changed, planOf } from '../plan/manifests';
import { read } from '../prove/manifests';
import { STATIC_RULES } from '../../src/prove/rules';

const BEFORE = manifestsOf(PRODUCTION);
const planFor = (from: string, to: string, options = {}) =>
  planOf(BEFORE, manifestsOf(changed(PRODUCTION, from, to)), options);
const CHECK = 'Check before you merge:';
const STOP = 'Do not merge yet:';

test.each([
  ['replicas: 3 -> 5', 'replicas: 3', 'replicas: 5', '1 database is scaled'],
  ['replicas: 3 -> 2', 'replicas: 3', 'replicas: 2', `${STOP} orders loses 1 standby`],
  ['replicas: 3 -> 1', 'replicas: 3', 'replicas: 1', `${STOP} orders loses failover and 2 standbys`],
  ['replicas: 3 -> 0', 'replicas: 3', 'replicas: 0', `${STOP} orders stops`],
  ['shop.extensions: + citext', "'shop')", "'shop', { extensions: ['citext'] })", '1 database changes'],
  ['addDatabase: + blog', 'const shop', "orders.addDatabase('blog'); const shop", '1 database changes'],
  ['shop.roles: + report (read-only)', 'const api', "shop.addReader('report'); const api", '1 database changes'],
  [
    'shop.passwordVersion: 1 -> 2',
    "'shop')",
    "'shop', { passwordVersion: 2 })",
    '1 workload restarts, 1 database changes',
  ],
  [
    'parameters.max_connections: not set -> 200',
    "'17'",
    "'17', parameters: { max_connections: '200' }",
    '1 database restarts',
  ],
  [
    'version: 17 -> 18, upgradeFrom.version: not set -> 17',
    "'17'",
    "'18', upgradeFrom: { version: '17' }",
    '1 database restarts',
  ],
  ['resources.memory.limit: 1Gi -> 2Gi', 'limit: Size.gibibytes(1)', 'limit: Size.gibibytes(2)', '1 database restarts'],
  ['storage: 10Gi -> 20Gi', 'gibibytes(10)', 'gibibytes(20)', 'Do not merge yet: orders is rejected'],
  [
    'initialStorage: not set -> 10Gi, storage: 10Gi -> 20Gi',
    'storage:',
    'storage: Size.gibibytes(20), initialStorage:',
    '1 database changes',
  ],
  ['backups.retention: 14 days -> 30 days', 'days(14)', 'days(30)', '1 database changes'],
  ['backups: toBucket -> not set', 'backups:', '// backups:', `${STOP} orders loses its backups`],
  ['addCertificate() removed', 'orders.addCertificate();', '', `${STOP} orders breaks`],
  ['addAlerts() removed', 'orders.addAlerts', '//', `${CHECK} orders loses its alerts`],
  ['the database is removed', PRODUCTION, '', `${STOP} orders is removed`],
])('%s', (changes, from, to, heading) => {
  const plan = planFor(from, to);
  const rows = affectedBy(plan).filter(({ name }) => name !== 'api');
  expect(rows.map((row) => `${row.name}: ${row.changes.join(', ')}`)).toEqual([`orders: ${changes}`]);
  expect(verdictOf(plan)).toBe(heading);
  expect(plan.exitCode).toBe(heading.startsWith('Do not') ? 1 : 0);
  expect(planText(plan)).not.toMatch(/SETTINGS|PGDATA|orders-accounts|ConfigMap orders|annotation|Not checked/);
  expect(planMarkdown(plan)).not.toMatch(/<details>\s*<summary>[^<]*orders/);
});

test.each([
  ['topologySpreadConstraints:', '// topologySpreadConstraints:', 'survives the loss of a zone'],
  ['backups:', '// backups:', 'loses at most 5 minutes'],
  ["version: '17'", "version: '17', parameters: { fsync: 'off' }", 'loses at most 5 minutes'],
])('the stated guarantees of the example stop a change of %s', (from, to, line) => {
  const plan = planOf(manifestsOf(WITH_GUARANTEES), manifestsOf(changed(WITH_GUARANTEES, from, to)));
  expect([plan.exitCode, verdictOf(plan)]).toEqual([1, expect.stringMatching(/^Do not merge yet/)]);
  expect(planText(plan).replace(/\s+/g, ' ')).toContain(`orders does not keep its guarantee "${line}`);
});

test('a lost protection fails with --fail-on warning, until it is accepted', () => {
  const accept = ['orders/protection', 'orders/losses'].map((id) => ({ id, reason: 'a copy for tests' }));
  const exitCodeOf = (options: object) =>
    planFor('backups:', '// backups:', { failOn: 'warning', ...options }).exitCode;
  expect([exitCodeOf({}), exitCodeOf({ accept })]).toEqual([1, 0]);
});

test('the verdict follows from the objects, whatever the properties say', () => {
  const more = manifestsOf(changed(PRODUCTION, 'days(14)', 'days(30)'));
  const plan = planOf(BEFORE, more.replaceAll('postgres:17-trixie', 'postgres:16-trixie'));
  expect(plan.exitCode).toBe(1);
  expect(plan.sets[0].changes).toEqual([
    'backups.retention: 14 days -> 30 days',
    'image postgres:17-trixie -> 16-trixie',
  ]);
});

test('a workload of the user is no part of the database, even with its labels', () => {
  const labels =
    "{ 'app.kubernetes.io/name': 'backup', 'app.kubernetes.io/instance': 'orders-backup', 'app.kubernetes.io/part-of': 'orders' }";
  const plan = planFor(
    'const api',
    `new Deployment(chart, 'own', { metadata: { name: 'own', labels: ${labels} }, containers }); const api`,
  );
  expect(affectedBy(plan).map(({ name }) => name)).toEqual(['own']);
});

test.each([
  [
    'persistentVolumeClaimRetentionPolicy: { whenScaled: ClaimRetention.DELETE }',
    'whenScaled: ClaimRetention.DELETE',
    'whenScaled: ClaimRetention.RETAIN',
  ],
  ['terminationGracePeriod: Duration.seconds(5)', '', 'terminationGracePeriod: Duration.seconds(120)'],
  ['antiAffinity: AntiAffinity.NONE', '', 'antiAffinity: AntiAffinity.REQUIRED'],
  ['securityContext: { user: 5, fsGroup: 999 }', 'user: 5', 'user: 999'],
  [
    'replicas: 9, antiAffinity: AntiAffinity.NONE, labels: {}',
    'labels: {}',
    'topologySpreadConstraints: [{ topology: Topology.HOSTNAME }]',
  ],
  [
    'storage: Size.tebibytes(2), maxStorage: Size.tebibytes(4), securityContext: { user: 999, fsGroup: 999, fsGroupChangePolicy: FsGroupChangePolicy.ALWAYS }',
    'fsGroupChangePolicy: FsGroupChangePolicy.ALWAYS',
    'fsGroupChangePolicy: FsGroupChangePolicy.ON_ROOT_MISMATCH',
  ],
  [
    "engine: Engine.postgresql({ version: '17', parameters: { shared_buffers: '1GB' } }), labels: {}",
    'labels: {}',
    'resources: { memory: { limit: Size.mebibytes(1536) } }',
  ],
])('the fix for %s is TypeScript, and works', (mistake, wrong, fix) => {
  const answerTo = (property: string): string => {
    const after = manifestsOf(
      changed(changed(PRODUCTION, ', deletionProtection: true', ''), 'metricsClients', `${property}, metricsClients`),
    );
    return JSON.stringify([
      planOf(BEFORE, after).sets[0].consequences,
      prove(read(after), { guarantees: STATIC_RULES.map(({ id }) => id) }).sets[0].diagnostics,
    ]);
  };
  expect(answerTo(mistake)).toContain(`write ${fix}`);
  expect(answerTo(mistake.replace(wrong || mistake, fix))).not.toContain(`write ${fix}`);
});
