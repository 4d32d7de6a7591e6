/** Goal: a program of the last release still runs, its patches still fit, and it loses no client. */
import { Chart, Cron, Size, Testing, Yaml } from 'cdk8s';
import { releasedLibrary } from '../disasters/released-library';
import { PROGRAMS } from './comparison/programs';
import { findRegressions } from './comparison/regressions';
import { compareWithLastRelease, LAST } from './comparison/releases';
import { synthesize } from './comparison/synthesis';
import { prove } from '../../src/prove';
import { backupClaim } from '../engines/shared/synthesized';
import { read } from '../plan/manifests';

beforeEach(() => jest.spyOn(process, 'emitWarning').mockImplementation());

test.each(PROGRAMS)('$name', (program) => {
  expect(compareWithLastRelease(program, 'as written')).toEqual([]);
});

const named = (objects: any[], kind: string): any => objects.find((object) => object.kind === kind);
const podOf = (objects: any[]): any => named(objects, 'StatefulSet').spec.template.spec;

test.each<[RegExp, (objects: any[]) => unknown]>([
  [/^order: /, (objects) => podOf(objects).containers.unshift({ name: 'first' })],
  [/^list: envFrom/, (objects) => (podOf(objects).containers[0].envFrom = [])],
  [/^secret: /, (objects) => podOf(objects).volumes.push({ secret: { secretName: 'generator-login-end' } })],
  [
    /^client: StatefulSet db:5432 loses Deployment/,
    (objects) => objects.filter(({ kind }) => kind === 'NetworkPolicy').forEach(({ spec }) => delete spec.ingress),
  ],
])('the comparison finds %s', (expected, damage) => {
  const program = PROGRAMS.find(({ name }) => name === 'postgresql, default, with an application')!;
  const before = synthesize(program, LAST, 'as written') as any[];
  const after = JSON.parse(JSON.stringify(before));
  damage(after);
  expect(findRegressions(before, after)).toContainEqual(expect.stringMatching(expected));
});

test('prove sees two writers of one path in the manifests of 1.3.0', () => {
  const { StatefulDatabase, Engine }: any = releasedLibrary('1.3.0');
  const objects = ['production', 'staging'].flatMap((namespace) => {
    const chart = new Chart(Testing.app(), 'chart', { namespace });
    new StatefulDatabase(chart, 'db', {
      engine: Engine.postgresql({ version: '17' }),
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
