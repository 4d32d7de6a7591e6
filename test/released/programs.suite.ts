/** Goal: a program that a release synthesized still does, gets nothing that it did not ask for, and loses no client. */
import { Chart, Cron, Size, Testing, Yaml } from 'cdk8s';
import { PROGRAMS } from './comparison/programs';
import { findRegressions } from './comparison/regressions';
import { compareWithReleases, PLANNED, RELEASES } from './comparison/releases';
import { synthesize, Variation } from './comparison/synthesis';
import * as library from '../../src';
import { prove } from '../../src/prove';
import { backupClaim } from '../engines/shared/synthesized';
import { read } from '../plan/manifests';

beforeEach(() => jest.spyOn(process, 'emitWarning').mockImplementation());

test.each(PROGRAMS)('$name', (program) => {
  const variation = 'as written';
  expect(compareWithReleases(program, [{ variation }, { variation, defaults: library.Defaults.V1_3 }])).toEqual([]);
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
