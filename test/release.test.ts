import { execFileSync } from 'child_process';
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { temporaryFolder } from './cli/fake';
import { TOOL_VERSION } from '../src/base/version';

/** Runs the checks of .github/workflows/release.yml on the current version. */
const ROOT = join(__dirname, '..');
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const { dependencies, version } = JSON.parse(read('package.json'));
const folder = temporaryFolder();

test('reports and package.json have the same version', () => expect(TOOL_VERSION).toBe(version));

test('after the first release, the pages install from npm', () => {
  const git = (...args: string[]): string => execFileSync('git', args, { cwd: folder(), encoding: 'utf8' });
  const pages = [
    'docs/how-to/review-a-change.md',
    'README.md',
    'docs/how-to/install.md',
    'docs/tutorials/first-database.md',
  ];
  const copies = pages.map((_, n) => join(folder(), `${n}.md`));
  pages.forEach((page, n) => writeFileSync(copies[n], read(page)));
  git('init', '--quiet');
  git('add', '.');
  const publish = (): string[] => {
    execFileSync(process.execPath, [join(ROOT, 'projenrc/published.js')], { cwd: folder() });
    return copies.map((copy) => readFileSync(copy, 'utf8'));
  };
  const published = publish();
  expect(published[0]).toContain(`uses: cdk8s-stateful/cdk8s-stateful@v${version.split('.')[0]}\n`);
  for (const text of published.slice(1)) {
    expect(text).toMatch(/npm install cdk8s-stateful\s/);
    expect(text).not.toMatch(/not on npm|npm install github:/);
  }
  expect(publish()).toEqual(published);
});

/** Licences that allow redistribution in the package. */
const ALLOWED = ['MIT', 'ISC', 'BSD-2-Clause', 'BSD-3-Clause', 'Apache-2.0', 'PSF-2.0'];

test('every bundled package has a licence that allows redistribution', () => {
  const licences = (names: readonly string[]): string[][] =>
    names.flatMap((name) => {
      const own = JSON.parse(read(`node_modules/${name}/package.json`));
      return [[name, own.license], ...licences(Object.keys(own.dependencies ?? {}))];
    });
  const found = licences(Object.keys(dependencies));
  expect(found.length).toBeGreaterThan(1);
  expect(found.filter(([, licence]) => !ALLOWED.includes(licence))).toEqual([]);
});
