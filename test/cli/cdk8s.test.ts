import { execSync } from 'child_process';
import { existsSync, mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { dirname } from 'path';
import { type Ran, runCli, temporaryFolder } from './fake';
import type { Plan } from '../../src/plan';
import { changed, SET } from '../plan/manifests';

/** Goal: a cdk8s project whose manifests are not in git is compared with its old version, or the plan does not pass. */
const before = process.cwd();
const folder = temporaryFolder();
const git = (command: string): string =>
  execSync(`git ${command}`, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] });

function write(files: { readonly [name: string]: string }): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(name), { recursive: true });
    writeFileSync(name, text);
  }
}

const commit = (): string => git('add . && git commit -q -m change');

/** An app of one line, with the name of its set. It takes the image from a function, as apps take packages. */
const app = (name = 'db', image = '"server:1.0"'): string => `
const { mkdirSync, writeFileSync } = require('fs');
const outdir = process.env.CDK8S_OUTDIR ?? 'dist';
mkdirSync(outdir, { recursive: true });
writeFileSync(outdir + '/app.k8s.yaml', ${JSON.stringify(changed(SET, 'metadata: { name: db }', `metadata: { name: ${name} }`))}.replace('server:1.0', ${image}));
`;

beforeEach(() => {
  process.chdir(folder());
  git('init -q -b main');
  git('config user.name Test');
  git('config user.email test@example.com');
  write({
    'cdk8s.yaml': 'app: node main.js\n',
    'main.js': app(),
    '.gitignore': 'dist/\nnode_modules\nlib/\n',
    'package.json': '{}',
  });
  mkdirSync('node_modules');
  commit();
});

afterEach(() => process.chdir(before));

const plan = (...args: readonly string[]): Ran & { readonly plan: Plan } => {
  const ran = runCli(['plan', 'HEAD', ...args, '--output', 'json']);
  return { ...ran, plan: JSON.parse(ran.out) as Plan };
};
const setsOf = (...args: readonly string[]): string[] =>
  plan(...args).plan.sets.map(({ name, outcome, changes }) => [name, outcome, ...changes].join(' '));

test('both versions are synthesized, and the working folder stays as it is', () => {
  write({ 'main.js': app('db', '"server:1.1"'), 'dist/app.k8s.yaml': 'stale' });
  const {
    error,
    exitCode,
    plan: { sets },
  } = plan();
  expect(sets.map(({ outcome, changes, where }) => [outcome, changes, where.file])).toEqual([
    ['configured', ['image server:1.0 -> 1.1'], 'dist/app.k8s.yaml'],
  ]);
  expect(exitCode).toBe(0);
  expect(error).toBe(
    `Synthesized this app with "node main.js", at ${git('rev-parse --short=10 HEAD').trim()} and in the present files.\n`,
  );
  expect(git('status --short')).toBe(' M main.js\n');
  expect(readdirSync('dist')).toEqual(['app.k8s.yaml']);
  expect(setsOf('dist')).toEqual(['db configured image server:1.0 -> 1.1']);
});

test.each([
  [
    'with Windows line ends, a byte order mark and a directory of its own',
    '\uFEFFlanguage: typescript\r\napp: node main.js\r\noutput: out/prod\r\n',
  ],
  ['with quotes', 'app: "node \'main.js\'"'],
])('cdk8s.yaml %s', (_name, text) => {
  write({ 'cdk8s.yaml': text, '.gitignore': 'out\ndist\n' });
  commit();
  write({ 'main.js': app('db', '"server:1.1"') });
  expect(setsOf()).toEqual(['db configured image server:1.0 -> 1.1']);
});

test('manifests in git are compared as they are, and no code runs', () => {
  write({ '.gitignore': 'node_modules', 'dist/app.k8s.yaml': SET });
  commit();
  write({ 'cdk8s.yaml': 'app: exit 1', 'dist/app.k8s.yaml': changed(SET, 'server:1.0', 'server:1.1') });
  expect(setsOf()).toEqual(['db configured image server:1.0 -> 1.1']);
  write({ '.gitignore': 'dist', 'cdk8s.yaml': 'output: dist' });
  expect(setsOf()).toEqual(['db configured image server:1.0 -> 1.1']);
});

test('several apps in folders, one of them new, and one with a script instead of cdk8s.yaml', () => {
  rmSync('cdk8s.yaml');
  const script = JSON.stringify({ scripts: { synth: 'node main.js' }, devDependencies: { cdk8s: '1' } });
  write({
    'apps/a/cdk8s.yaml': 'app: node main.js',
    'apps/a/main.js': app('a'),
    'apps/b/package.json': script,
    'apps/b/main.js': app('b'),
  });
  commit();
  write({
    'apps/b/main.js': app('b', '"server:1.1"'),
    'apps/c/cdk8s.yaml': 'app: node main.js',
    'apps/c/main.js': app('c'),
  });
  expect(setsOf().sort()).toEqual(['a configured', 'b configured image server:1.0 -> 1.1', 'c created']);
  expect(setsOf('apps/b')).toEqual(['b configured image server:1.0 -> 1.1']);
});

test('JavaScript that is not in git is compiled first, also that of workspaces, from the files of each version', () => {
  const compiled = (main: string): string =>
    JSON.stringify({
      main,
      scripts: { compile: `node -e "fs.cpSync('source.js', 'lib/index.js')"` },
      dependencies: { images: '*' },
    });
  write({
    'cdk8s.yaml': 'app: node lib',
    'source.js': app('db', 'require("images")'),
    'package.json': compiled('lib'),
    'images/package.json': compiled('lib/index.js'),
    'images/source.js': 'module.exports = "server:1.0";',
  });
  symlinkSync('../images', 'node_modules/images');
  commit();
  write({ 'images/source.js': 'module.exports = "server:1.1";' });
  expect(setsOf()).toEqual(['db configured image server:1.0 -> 1.1']);
  expect(existsSync('lib')).toBe(false);
});

test("a command of pnpm finds its package in pnpm's store", () => {
  write({
    'cdk8s.yaml': 'app: node node_modules/.bin/../.pnpm/runner.js',
    'node_modules/.pnpm/runner.js': 'require(process.cwd() + "/main.js");',
  });
  commit();
  write({ 'main.js': app('db', '"server:1.1"') });
  expect(setsOf()).toEqual(['db configured image server:1.0 -> 1.1']);
});

test('a change that breaks the synthesis fails', () => {
  write({ 'main.js': 'const a = ;' });
  const errors = [{ message: expect.stringContaining("SyntaxError: Unexpected token ';'") }];
  expect(plan().plan).toMatchObject({ exitCode: 1, sets: [], objects: [{ outcome: 'refused', errors }] });
});

test('an old version that needs its types is synthesized with them', () => {
  write({ 'main.js': `if (process.env.TS_NODE_TRANSPILE_ONLY) throw new Error('const enum');${app()}` });
  commit();
  write({ 'main.js': app('db', '"server:1.1"') });
  expect(setsOf()).toEqual(['db configured image server:1.0 -> 1.1']);
});

test('an app that cannot run is not named for a change of other manifests', () => {
  write({ 'trial/cdk8s.yaml': 'app: exit 1', 'apps/web.yaml': changed(SET, 'name: db }', 'name: web }') });
  commit();
  rmSync('apps/web.yaml');
  expect(plan().plan.diagnostics).toEqual([]);
});

const finding = (...args: readonly string[]): string => {
  const {
    exitCode,
    plan: { sets, diagnostics },
  } = plan(...args);
  expect([exitCode, sets]).toEqual([3, []]);
  return diagnostics.map(({ message, advice }) => `${message}: ${advice}`).join('\n');
};

describe('without a comparison the plan is inconclusive, and says why and what helps:', () => {
  test('--no-render', () => {
    expect(finding('--no-render')).toBe(
      'this app is not compared, because its manifests are not in git, and --no-render forbids to run its code: ' +
        'synthesize the old version in a checkout with its own packages, and compare the directories: npx cdk8s-stateful plan OLD/dist dist',
    );
  });

  test('packages that are not installed', () => {
    rmSync('node_modules', { recursive: true });
    expect(finding()).toMatch(/and its packages are not installed: install them: npm ci$/);
  });

  test('a mistake in both versions', () => {
    write({ 'main.js': 'const a = ;' });
    commit();
    expect(finding()).toMatch(
      /and node main\.js fails in the present files: SyntaxError: Unexpected token ';': correct it, and see that this works: node main\.js$/,
    );
  });

  test('an old version that cannot run', () => {
    write({ 'main.js': 'throw new Error("there is no network");' });
    commit();
    write({ 'main.js': app() });
    expect(finding()).toMatch(
      /fails at [0-9a-f]{10}: Error: there is no network: synthesize the old version in a checkout/,
    );
  });

  test('manifests that git ignores, and no command that makes them', () => {
    rmSync('cdk8s.yaml');
    commit();
    write({ 'dist/app.k8s.yaml': SET, 'dist/other.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: {name: db}\n' });
    expect(finding()).toMatch(
      /^dist\/app\.k8s\.yaml is not compared, because git ignores such files.* write a cdk8s\.yaml/,
    );
  });

  test('an app that writes nothing, beside a package with manifests', () => {
    write({ 'main.js': '', 'node_modules/library/example.k8s.yaml': SET });
    expect(finding()).toContain('node main.js fails in the present files: it writes no manifests into dist');
  });

  test('a workflow with the secrets of the repository', () => {
    process.env.GITHUB_EVENT_NAME = 'pull_request_target';
    try {
      expect(finding()).toContain('must not run code of the pull request: run it on pull_request');
    } finally {
      delete process.env.GITHUB_EVENT_NAME;
    }
  });
});

test.each([
  ['another version of cdk8s', '2.1.0', '1.0.0', 3],
  ['another version of a test tool', '2.0.0', '1.1.0', 0],
])('the branch installs %s', (_name, cdk8s, jest, exitCode) => {
  const lock = (...[first, second]: readonly string[]): string =>
    JSON.stringify({
      packages: { 'node_modules/cdk8s': { version: first }, 'node_modules/jest': { version: second } },
    });
  write({
    'package.json': '{"devDependencies": {"cdk8s": "^2", "jest": "^1"}}',
    'package-lock.json': lock('2.0.0', '1.0.0'),
  });
  commit();
  write({ 'package-lock.json': lock(cdk8s, jest) });
  const ran = plan();
  expect(ran.exitCode).toBe(exitCode);
  expect(ran.plan.sets).toHaveLength(1);
  expect(ran.plan.diagnostics.map(({ message }) => message)).toEqual(
    exitCode === 0 ? [] : [expect.stringContaining('package-lock.json changes packages of this app')],
  );
});

test('a shallow clone names the option that fetches the rest', () => {
  write({ 'main.js': app('db', '"server:1.1"') });
  commit();
  const old = git('rev-parse HEAD~1').trim();
  git(`clone -q --depth 1 file://${folder()} clone`);
  process.chdir('clone');
  expect(runCli(['plan', old]).error).toMatch(
    /fetch the whole history, with git fetch --unshallow \(actions\/checkout: fetch-depth: 0\)/,
  );
  git('fetch -q --unshallow');
  expect(runCli(['plan', old, '--no-render']).error).toBe('');
});

describe('a package of a workspace that depends on cdk8s, and names no command', () => {
  const SETTINGS = { 'cdk8s-stateful.yaml': 'apps: [{path: infra, command: node main.js, output: dist}]' };
  const lock = (version: string) => ({ 'bun.lock': `{\n "packages": {\n  "cdk8s": ["cdk8s@${version}"],\n }\n}` });
  const EDIT = { 'infra/main.js': app('db', '"server:1.1"') };

  beforeEach(() => {
    git('rm -q cdk8s.yaml main.js');
    write({
      'infra/package.json': '{"dependencies": {"cdk8s": "^2"}}',
      'infra/main.js': app(),
      'infra/cdk8s.yaml': 'language: typescript',
      ...lock('2.1.0'),
    });
    commit();
  });

  test.each([EDIT, lock('2.2.0')])('has no verdict for a source or lock file (%#)', (files) => {
    write({ ...files, 'web/page.js': '' });
    expect(plan().plan).toMatchObject({ exitCode: 3, files: [{ status: 'not checked' }, { status: 'no input' }] });
    write({ 'cdk8s-stateful.yaml': 'ignore: [infra]', 'db.yaml': SET });
    expect(plan().exitCode).toBe(0);
  });

  test('is compared in the change that names it in the settings', () => {
    write({ ...EDIT, ...SETTINGS });
    expect(plan().plan).toMatchObject({
      sets: [{ changes: ['image server:1.0 -> 1.1'] }],
      files: expect.arrayContaining([{ path: 'infra/main.js', status: 'judged' }]),
    });
    write(lock('2.2.0'));
    expect(plan().plan.diagnostics).toMatchObject([{ message: expect.stringContaining('bun.lock changes packages') }]);
  });

  test('is not checked if its manifests are in git, and stay as they are', () => {
    write({ 'infra/out/app.k8s.yaml': SET });
    commit();
    write(EDIT);
    expect(plan().plan).toMatchObject({ exitCode: 0, files: [{ status: 'not checked' }] });
    write({ 'infra/out/app.k8s.yaml': changed(SET, ':1.0', ':1.1') });
    expect(plan().plan.files).toMatchObject([{ status: 'judged' }, { status: 'judged' }]);
  });
});
