/** Goal: a program of the last release still runs, its patches still fit, and it loses no client. */
import { Chart, Cron, Size, Testing, Yaml } from 'cdk8s';
import { PROGRAMS } from './comparison/programs';
import { findRegressions } from './comparison/regressions';
import { compareWithLastRelease, releaseOf } from './comparison/releases';
import { synthesize, Variation } from './comparison/synthesis';
import { Credentials } from '../../src';
import { prove } from '../../src/prove';
import { backupClaim } from '../engines/shared/synthesized';
import { read } from '../plan/manifests';

beforeEach(() => jest.spyOn(process, 'emitWarning').mockImplementation());

test.each(PROGRAMS)('$name', (program) => {
  expect(compareWithLastRelease(program, 'as written')).toEqual([]);
});

const EARLIER = [releaseOf('1.1.0'), releaseOf('1.2.0')];

test.each<[string, Variation, RegExp]>([
  [
    'postgresql, default, with an application',
    'two stages',
    /^client: StatefulSet db:5432 loses Deployment production-api/,
  ],
  ['valkey, default, with an application', 'kustomization', /^secret: .*generator-login/],
  ['postgresql, default, plain', 'placeholders', /^refusal: .*\$\{STAGE\}/],
  ['etcd, default, plain', 'patches', /^order: .*\[etcd,members,patched\]/],
  ['a client in another namespace, with an alias of the Service', 'as written', /^client: /],
  ['a Deployment called db-accounts', 'kustomization', /^refusal: kustomize/],
  ['a number as a parameter', 'as written', /^refusal: /],
])('the comparison finds what 1.2.0 broke of 1.1.0: %s, %s, %s', (name, variation, expected) => {
  const program = PROGRAMS.find((each) => each.name === name)!;
  const [before, after] = EARLIER.map((release) => synthesize(program, release, variation));
  if (before instanceof Error) throw before;
  expect(findRegressions(before, after)).toContainEqual(expect.stringMatching(expected));
});

test('prove sees two writers of one path in the manifests of 1.3.0', () => {
  const release = releaseOf('1.3.0');
  const objects = ['production', 'staging'].flatMap((namespace) => {
    const chart = new Chart(Testing.app(), 'chart', { namespace });
    new release.library.StatefulDatabase(chart, 'db', {
      engine: release.library.Engine.postgresql({ version: '17' }),
      replicas: 1,
      storage: Size.gibibytes(1),
      credentials: Credentials.fromSecretName('passwords'),
      backup: { schedule: Cron.daily(), claim: backupClaim(), objectStore: { path: 'backups', secretName: 'store' } },
    });
    return Testing.synth(chart);
  });
  const guarantees = ['hygiene/backup-path', 'hygiene/script-variables'];
  const { sets } = prove({ ...read(Yaml.stringify(...objects)), files: 1 }, { guarantees });
  const finding = { rule: 'hygiene/backup-path', severity: 'warning' };
  expect(sets.map(({ diagnostics }) => diagnostics)).toMatchObject([[finding], [finding]]);
});
