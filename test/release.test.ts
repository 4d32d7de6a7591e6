import { execFileSync } from 'child_process';
import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { temporaryFolder } from './cli/fake';
import { repositoryFiles } from '../projenrc/files';
import { TOOL_VERSION } from '../src/base/version';

/** Runs the checks of .github/workflows/release.yml on the current version. */
const ROOT = join(__dirname, '..');
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const { version } = JSON.parse(read('package.json'));
const folder = temporaryFolder();

test('reports and package.json have the same version', () => expect(TOOL_VERSION).toBe(version));

const PAGES = repositoryFiles().filter((path) => /^(?:README|API|(?:docs|examples)\/.*)\.md$/.test(path));
const FROM_CLONE = /not published yet|npm pack\b|cdk8s-stateful-\S+\.tgz|YOUR_ORG|CI_PROJECT_NAMESPACE/;
const FROM_PUBLISHED =
  /(?:github:|uses: |repo: \S+|remote: \S+)cdk8s-stateful\/cdk8s-stateful|(?:install|add) (?:-\S+ )*cdk8s-stateful/;

function linesMatching(paths: readonly string[], pattern: RegExp): string[] {
  return paths.flatMap((path) => {
    const lines = read(path).split('\n');
    return lines.filter((line) => pattern.test(line)).map((line) => `${path}: ${line}`);
  });
}

test('all pages install from where the README does', () => {
  const other = FROM_CLONE.test(read('README.md')) ? FROM_PUBLISHED : FROM_CLONE;
  expect(linesMatching(PAGES, other)).toEqual([]);
});

// If its input is no terminal, npx installs a missing package without asking.
test('no page or message gives its input to an npx that may download a package', () => {
  const sources = repositoryFiles().filter((path) => /^(?:src|web|integrations)\/|^CHANGELOG/.test(path));
  expect(linesMatching([...PAGES, ...sources], /\| *npx (?!--no )|npx cdk8s-stateful [^`]*< /)).toEqual([]);
});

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
  expect(published[0]).toContain('- repo: https://github.com/cdk8s-stateful/cdk8s-stateful\n');
  expect(published[0]).toContain(
    "/cdk8s-stateful/cdk8s-stateful/main/integrations/gitlab.yml'}\nstateful-sets:\n  variables:\n    STATEFUL_CHANGES_ONLY",
  );
  expect(published[1]).toContain('## Use it\n\n```console\n$ mkdir shop && cd shop\n$ npm init');
  for (const text of published.slice(1)) expect(text).toMatch(/npm install cdk8s-stateful\s/);
  for (const text of published) expect(text).not.toMatch(FROM_CLONE);
  const others = PAGES.filter((page) => !pages.includes(page));
  expect(linesMatching(others, FROM_CLONE)).toEqual([]);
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
  const found = licences(['commander', 'fastest-levenshtein', 'js-yaml', 're2js', 'socks']);
  expect(found.length).toBeGreaterThan(1);
  expect(found.filter(([, licence]) => !ALLOWED.includes(licence))).toEqual([]);
});
