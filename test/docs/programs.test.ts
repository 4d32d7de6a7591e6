import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import * as cdk8s from 'cdk8s';
import { blocksOf } from './page';
import { runProgram } from './program';
import * as library from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { refusals } from '../constructs/support';

/** Goal: each TypeScript block of the README and the docs runs, and the API server accepts what it synthesizes. */
const ROOT = join(__dirname, '../..');
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');

/** These have tests of their own, which run their programs. */
const ELSEWHERE = ['docs/tutorials/first-database.md', 'docs/how-to/write-a-workload.md', 'docs/how-to/review-a-change.md'];
const TESTS = 'docs/how-to/prove-in-tests.md';

const blocksIn = (page: string): string[] => blocksOf(read(page)).filter(({ language }) => language === 'typescript').map(({ text }) => text);

/** A block that creates a database begins a program. Other blocks continue the one before. */
const programsOf = (page: string): string[] => blocksIn(page).reduce<string[]>((programs, text) =>
  text.includes('new StatefulDatabase(') ? [...programs, text] : [...programs.slice(0, -1), `${programs.at(-1) ?? ''}${text}`], []);

const PROGRAMS = ['README.md', ...readdirSync(join(ROOT, 'docs'), { recursive: true, encoding: 'utf8' }).map((path) => `docs/${path}`)]
  .filter((page) => page.endsWith('.md') && ![...ELSEWHERE, TESTS].includes(page))
  .flatMap((page) => programsOf(page).map((text, index) => ({ page, number: index + 1, text })));

const before = process.cwd();
beforeEach(() => process.chdir(mkdtempSync(join(tmpdir(), 'program-'))));
afterEach(() => {
  const folder = process.cwd();
  process.chdir(before);
  rmSync(folder, { recursive: true });
});

/** The objects that a program writes. One without imports gets the names that the pages take for granted. */
function synthesized(text: string): any[] {
  if (text.startsWith('import ')) {
    runProgram(text);
    return readdirSync('dist').flatMap((file) => cdk8s.Yaml.load(join('dist', file)));
  }
  const chart = new cdk8s.Chart(new cdk8s.App(), 'shop', { namespace: 'shop' });
  const [backups, logs] = ['backups', 'logs'].map((name) => kplus.PersistentVolumeClaim.fromClaimName(chart, `claim-${name}`, name));
  runProgram(text, { ...cdk8s, ...kplus, ...library, chart, backups, logs });
  return chart.toJson();
}

test.each(PROGRAMS)('program $number of $page', ({ text }) => {
  const objects = synthesized(text);
  expect(objects.map(({ kind }) => kind)).toContain('StatefulSet');
  expect(refusals('1.34', objects)).toEqual([]);
});

/** Runs the tests of a page at once. Their snapshots are returned instead of stored. */
function runTests(text: string, given: object): { names: string[]; snapshots: unknown[] } {
  const [names, snapshots]: [string[], unknown[]] = [[], []];
  runProgram(text, {
    ...given,
    test: (name: string, body: () => void) => (names.push(name), body()),
    expect: Object.assign((value: unknown) => ({ ...expect(value), toMatchSnapshot: () => snapshots.push(value) }), expect),
  });
  return { names, snapshots };
}

test(`the tests of ${TESTS} pass`, () => {
  const [text] = blocksIn(TESTS);
  mkdirSync('dist');
  const release = (chart: cdk8s.Chart) => writeFileSync('dist/released.k8s.yaml', cdk8s.Yaml.stringify(...chart.toJson()));
  const { names, snapshots } = runTests(text.replace(/^test\(/m, 'release(chart);\n$&'), { release });
  expect(names).toHaveLength(5);
  expect(snapshots).toEqual([expect.any(Array), expect.stringContaining('orders-2')]);
});
