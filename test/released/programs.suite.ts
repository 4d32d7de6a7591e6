/** Goal: a program that a release synthesized still does, gets nothing that it did not ask for, and loses no client. */
import { Chart, Cron, Size, Testing, Yaml } from 'cdk8s';
import { findObjections, findOverviewChanges } from './comparison/objections';
import { PROGRAMS } from './comparison/programs';
import { findRegressions } from './comparison/regressions';
import { Release, synthesize, Variation, VARIATIONS } from './comparison/synthesis';
import * as library from '../../src';
import { prove } from '../../src/prove';
import { releasedLibrary, releasedSurface, VERSIONS } from '../disasters/released-library';
import { backupClaim } from '../engines/shared/synthesized';
import { read } from '../plan/manifests';

const RELEASES: Release[] = VERSIONS.map((version) => ({
  version,
  library: releasedLibrary(version),
  surface: releasedSurface(version),
}));
/** A plan takes longer than the comparison. test/engines/updates.test.ts plans the samples of all releases. */
const PLANNED = RELEASES.slice(-2);
const PRESENT: Release = { version: 'present', library };

/** The first has no StatefulSet, and the API server would reject the second. */
const WITHOUT_OVERVIEW = ['examples/postgresql/first-try.ts', 'names for Helm and sed'];

/** Differences that stay. Each pattern is for a line that begins with the release. */
const ACCEPTED: readonly { readonly pattern: RegExp; readonly reason: string }[] = [
  {
    pattern: /^1\.0\.0 list: volumeMounts of metrics /,
    reason: "Since 1.1.0, MySQL's exporter logs in at the socket, which it mounts.",
  },
  {
    pattern: /^1\.2\.0 plan: db-accounts\/rejected: spec\.selector: .*production-web/,
    reason: "In 1.2.0, the library's Deployment took the place of the user's own db-accounts, which now comes back.",
  },
  {
    pattern: /^1\.[012]\.0 list: env of (upload|download) /,
    reason: 'These containers keep their variables under a patch that creates the list: database-operation.test.ts.',
  },
  {
    pattern: /^0\.0\.0 image: (postgres:\d+-trixie|\S+postgres-exporter:v0\.19\.0) /,
    reason: 'Databases run with these since 1.0.0. A tag without its system could change the collation under them.',
  },
  {
    pattern: /^1\.0\.0 image: (busybox:1\.37\.0-musl|nats:[\d.]+-alpine) /,
    reason: 'Since 1.1.0, etcd and NATS run scripts before they start, and their images have no shell.',
  },
  {
    pattern: /^1\.0\.0 pod: CronJob \S+-repair /,
    reason: 'Programs of 1.1.0 rely on the repairs of Cassandra. Without them, deleted rows reappear.',
  },
  {
    pattern: /^1\.2\.0 order: .* were \[etcd,members,patched\], and are \[etcd,patched,members\]/,
    reason:
      'The side-car has its index of 1.1.0 again. Patches with its index of 1.2.0 keep that order: container-order.test.ts.',
  },
  {
    pattern: /^1\.2\.0 right: (\S+)-(accounts may (create|get|patch)|pooler may get) secrets\/\1-pooler-logins /,
    reason: "The pooler reads this Secret instead of the one with the administrator's password.",
  },
  {
    pattern: /^1\.3\.0 overview: (lacks|adds) .*percona-distribution-postgresql:17\.(10|11\.1)-1\b/,
    reason: 'Only the pgBackRest of the newer tag can use IRSA in every region.',
  },
];

beforeAll(() => {
  jest.spyOn(process, 'emitWarning').mockImplementation(() => undefined);
});
afterAll(() => {
  jest.restoreAllMocks();
});

const RUNS: readonly { readonly variation: Variation; readonly defaults?: library.Defaults }[] = [
  ...VARIATIONS.map((variation) => ({ variation })),
  { variation: 'as written', defaults: library.Defaults.V1_3 },
  { variation: 'patches', defaults: library.Defaults.V1_3 },
];

test.each(PROGRAMS)('$name', (program) => {
  const found: string[] = [];
  for (const { variation, defaults } of RUNS) {
    if (program.needsDefaults && defaults === undefined) continue;
    const after = synthesize(program, PRESENT, variation, defaults);
    // Otherwise a program that no release can run would pass.
    const mustRun = variation === 'as written' && (defaults === undefined || program.needsDefaults);
    if (mustRun && after instanceof Error) throw after;
    const run = defaults === undefined ? variation : `${variation}, defaults ${defaults}`;
    for (const release of RELEASES) {
      const before = synthesize(program, release, variation, defaults);
      if (before instanceof Error) continue;
      const regressions = findRegressions(before, after);
      const isPlanned = variation === 'as written' && !program.isPartial && PLANNED.includes(release);
      if (isPlanned && !(after instanceof Error)) {
        regressions.push(...findObjections(before, after));
        // 1.3.0 is the first release with `overview`. Without `defaults`, it gave a right that was not asked for.
        const hasOverview = release.version === '1.3.0' && defaults && !WITHOUT_OVERVIEW.includes(program.name);
        if (hasOverview) regressions.push(...findOverviewChanges(before, after));
      }
      found.push(...regressions.map((regression) => `${release.version} ${regression} (${run})`));
    }
  }
  expect(found.filter((line) => !ACCEPTED.some(({ pattern }) => pattern.test(line)))).toEqual([]);
});

test.each<[string, Variation, RegExp]>([
  [
    'postgresql, default, with an application',
    'two stages',
    /^client: StatefulSet db:5432 loses Deployment production-api/,
  ],
  ['valkey, default, with an application', 'kustomization', /^secret: .*generator-login/],
  ['postgresql, default, plain', 'placeholders', /^refusal: .*\$\{STAGE\}/],
  ['etcd, default, plain', 'patches', /^order: .*\[etcd,members,patched\]/],
  ['a mirrored image', 'as written', /^image: .*curl/],
  ['a mirrored image', 'as written', /^pod: Deployment db-accounts/],
  ['the ServiceAccount of the application', 'as written', /^right: web may get secrets\/stock/],
  ['a client in another namespace, with an alias of the Service', 'as written', /^client: /],
  ['a Deployment called db-accounts', 'kustomization', /^refusal: kustomize/],
  ['a number as a parameter', 'as written', /^refusal: /],
])('the comparison finds what 1.2.0 broke of 1.1.0: %s, %s, %s', (name, variation, expected) => {
  const program = PROGRAMS.find((each) => each.name === name)!;
  const withRelease = (wanted: string) =>
    synthesize(
      program,
      RELEASES.find(({ version }) => version === wanted)!,
      variation,
    );
  const before = withRelease('1.1.0');
  if (before instanceof Error) throw before;
  expect(findRegressions(before, withRelease('1.2.0'))).toContainEqual(expect.stringMatching(expected));
});

test('the comparison gives `defaults` to 1.3.0, and finds the pod that they add', () => {
  const program = PROGRAMS.find(({ name }) => name === 'postgresql, default, plain')!;
  const release = RELEASES.find(({ version }) => version === '1.3.0')!;
  const before = synthesize(program, release, 'as written');
  if (before instanceof Error) throw before;
  const after = synthesize(program, release, 'as written', library.Defaults.V1_3);
  expect(findRegressions(before, after)).toContainEqual(expect.stringMatching(/^pod: Job db-record/));
});

test.each(PLANNED)('prove sees two writers of one path in the manifests of $version', (release) => {
  const objects = ['production', 'staging'].flatMap((namespace) => {
    const chart = new Chart(Testing.app(), 'chart', { namespace });
    new release.library.StatefulDatabase(chart, 'db', {
      engine: release.library.Engine.postgresql({ version: '17' }),
      replicas: 1,
      storage: Size.gibibytes(1),
      credentialsSecretName: 'passwords',
      backup: { schedule: Cron.daily(), claim: backupClaim(), objectStore: { path: 'backups', secretName: 'store' } },
    });
    return Testing.synth(chart);
  });
  const guarantees = ['hygiene/backup-path', 'hygiene/script-variables'];
  const { sets } = prove({ ...read(Yaml.stringify(...objects)), files: 1 }, { guarantees });
  const finding = { rule: 'hygiene/backup-path', severity: 'warning' };
  expect(sets.map(({ diagnostics }) => diagnostics)).toMatchObject([[finding], [finding]]);
});
