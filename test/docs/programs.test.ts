/** Goal: each TypeScript block of the README and the docs runs, and the API server accepts what it synthesizes. */
import { writeFileSync } from 'fs';
import * as cdk8s from 'cdk8s';
import { programsOf, snippet, snippets, textOf } from './manual';
import { changed } from './page';
import { objectsOfProgram, runProgram, synthesized } from './program';
import { requestsOf } from '../../src/environment/placement/room';
import { quantityOf } from '../../src/manifest/quantity';
import { losses } from '../../src/jest';
import { temporaryFolder } from '../cli/fake';
import { refusals } from '../constructs/support';
import { planOf } from '../plan/manifests';

const PROGRAMS = programsOf(snippets('', 'typescript'));
const isTest = ({ text }: { text: string }): boolean => /^test\(/m.test(text);

const folder = temporaryFolder();
const before = process.cwd();
beforeEach(() => process.chdir(folder()));
afterEach(() => process.chdir(before));

test.each(PROGRAMS.filter((each) => !isTest(each)))('program %# of $page', ({ page, text }) => {
  const objects = objectsOfProgram(text);
  expect(objects.map(({ kind }) => kind)).toContain(text.includes('new VolumeBackups') ? 'Deployment' : 'StatefulSet');
  expect(refusals('1.34', objects)).toEqual([]);
  if (page.startsWith('reference/engines/')) {
    // Only the clients can reach the servers.
    expect(objects.find(({ kind }) => kind === 'NetworkPolicy').spec.ingress.filter(({ from }: any) => !from)).toEqual(
      [],
    );
  }
});

test.each([
  ['a larger volume', snippet('how-to/grow-claims', '-  storage'), /20Gi/],
  ['the next major version', snippet('reference/engines/postgresql', '-  engine'), /postgres:18/],
])('`plan` accepts the edit for %s', (_, diff, written) => {
  const { text } = PROGRAMS.find(({ page }) => page === 'reference/engines/postgresql')!;
  const [old, next] = [text, changed(text, diff)].map((program) => cdk8s.Yaml.stringify(...synthesized(program)));
  expect(next).toMatch(written);
  expect(planOf(old, next).exitCode).toBe(0);
});

test('`plan` prints the steps of the page for the rollback of an upgrade', () => {
  const { text } = PROGRAMS.find(({ page }) => page === 'reference/engines/postgresql')!;
  const programs = [changed(text, snippet('reference/engines/postgresql', '-  engine')), text];
  const [upgraded, reverted] = programs.map((program) => cdk8s.Yaml.stringify(...synthesized(program)));
  const details = planOf(upgraded, reverted).sets[0].consequences.flatMap((consequence) => consequence.details);
  const { commands } = details.find(({ label }) => label === 'first')!;
  expect(commands!.map((command) => command.replace(' -n shop', ''))).toEqual([
    snippet('reference/engines/postgresql', 'rollback'),
    snippet('reference/engines/postgresql', 'await-rollback'),
  ]);
});

test.each(['replicas: 1', 'replicas: 3, antiAffinity: AntiAffinity.PREFERRED'])(
  'the database for production can be written for a laptop: %s',
  (servers) => {
    const program = snippet('how-to/run-a-database', 'const bucket', {
      'replicas: 3': servers,
    });
    const withoutCrds = program.replace(/^orders\.add.*\n/gm, '');
    expect(refusals('1.34', synthesized(withoutCrds))).toEqual([]);
  },
);

test('PostgreSQL with failover keeps the writes that the README says it keeps', () => {
  const { pod, node, volume } = losses(synthesized(snippet('how-to/run-a-database', 'const bucket')));
  expect([pod.writes, node.writes, volume.writes]).toEqual(['kept', 'kept', 'kept']);
});

test.each(PROGRAMS.filter(isTest))('the tests of $page pass', ({ text }) => {
  const [names, snapshots]: [string[], unknown[]] = [[], []];
  // Runs the tests at once, and keeps their snapshots here.
  runProgram(text.replace(/^test\(/m, 'release(chart);\n$&'), {
    release: (chart: cdk8s.Chart) => writeFileSync('released.k8s.yaml', cdk8s.Yaml.stringify(...chart.toJson())),
    test: (name: string, body: () => void) => (names.push(name), body()),
    expect: Object.assign(
      (value: unknown) => ({ ...expect(value), toMatchSnapshot: () => snapshots.push(value) }),
      expect,
    ),
  });
  expect(names).toHaveLength(4);
  expect(snapshots).toEqual([
    expect.stringContaining('postgres:17'),
    expect.stringContaining('✓ order'),
    expect.stringContaining('orders-2'),
  ]);
});

test('the production example requests what its page says', () => {
  const workloads = synthesized(snippet('how-to/run-a-database', 'const bucket')).filter(({ spec }) => spec?.replicas);
  const total = (resource: string, unit: string): string =>
    workloads
      .reduce(
        (sum, { spec }) =>
          sum + spec.replicas * Number(requestsOf(spec.template.spec).get(resource)! / quantityOf(unit).nanos),
        0,
      )
      .toLocaleString('en');
  expect(textOf('how-to/run-a-database').match(/requests \S+ of CPU and \S+ MiB/)![0]).toBe(
    `requests ${total('cpu', '1m')}m of CPU and ${total('memory', '1Mi')} MiB`,
  );
});
