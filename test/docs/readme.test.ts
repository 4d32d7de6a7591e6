/** Goal: the commands of the README print what it shows. */
import { execSync } from 'child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'fs';
import { join, resolve } from 'path';
import { buildSync } from 'esbuild';
import { ROOT, snippet, snippets, textOf } from './manual';
import { shows } from './page';
import { runProgram } from './program';
import { initGit } from './repository';
import { CORE } from '../../src/cli/core';
import { runCli, temporaryFolder } from '../cli/fake';

const README = textOf('README').replace(/\s+/g, ' ');
const PROGRAM = snippet('README', 'import ');
const [ANSWER, PLAN, LAST_STEP, ...OTHERS] = snippets('README', 'console', 'npx cdk8s-stateful ');
const [PROVE] = snippets('how-to/prove-a-repository', 'console', 'npx cdk8s-stateful prove examples/');
const folder = temporaryFolder();
const before = process.cwd();
afterEach(() => process.chdir(before));

function expectShown({ text, output }: typeof PLAN): string {
  const { out } = runCli(text.split(' ').slice(2), CORE);
  if (!shows(output, out)) expect(out).toBe(output);
  return out;
}

/** A project as `cdk8s init typescript-app` makes it, with the packages of this one. */
function initProject(): void {
  writeFileSync('cdk8s.yaml', 'language: typescript\napp: npm exec ts-node main.ts\nimports:\n  - k8s\n');
  writeFileSync('.gitignore', '*.d.ts\n*.js\n!jest.config.js\nnode_modules\ndist/\n');
  // Types are checked in test/package, with the compiled package.
  const compilerOptions = { module: 'commonjs', target: 'es2022' };
  writeFileSync('tsconfig.json', JSON.stringify({ compilerOptions, 'ts-node': { transpileOnly: true } }));
  mkdirSync('node_modules');
  const peers = ['cdk8s', 'cdk8s-plus-28', 'constructs'];
  for (const name of [...peers, '.bin', 'ts-node', 'typescript']) {
    symlinkSync(join(ROOT, 'node_modules', name), join('node_modules', name));
  }
  const outfile = resolve('node_modules/cdk8s-stateful/index.js');
  buildSync({ entryPoints: [join(ROOT, 'src/index.ts')], outfile, bundle: true, platform: 'node', external: peers });
}

test('the program gives the answer below it, which is printed whole', () => {
  process.chdir(folder());
  runProgram(PROGRAM);
  expect(ANSWER.output).not.toContain('...');
  expectShown(ANSWER);
  expect(expectShown(LAST_STEP)).toContain('Exit 0');
});

test.each([30, 31, 32, 33, 34, 35, 36, 37, 38])('the program keeps its guarantees on Kubernetes 1.%d', (minor) => {
  process.chdir(folder());
  runProgram(PROGRAM);
  const { exitCode, out } = runCli(['prove', 'dist', '--kubernetes', `1.${minor}`], CORE);
  expect(out.match(/^ {2}[✓≈] stated/gm)).toHaveLength(2);
  expect(exitCode).toBe(0);
});

test.each([
  ['Proof.inSynth(app)', 'how-to/write-a-workload'],
  ['expect(guarantees(chart)).toMatchSnapshot()', 'how-to/prove-in-tests'],
])('%s is a line of the program in %s, which its test runs', (line, page) => {
  expect(README).toContain(`\`${line}\``);
  expect(textOf(page)).toContain(`${line};\n`);
});

test('`plan main` stops the pull request, in a project without dist/', () => {
  const [, removed] = /removes the line with `(.+?)`/.exec(README)!;
  process.chdir(folder());
  initGit('.');
  initProject();
  writeFileSync('main.ts', PROGRAM);
  execSync('git add . && git commit -q -m "Run a database"');
  writeFileSync('main.ts', PROGRAM.replace(new RegExp(`.*${removed}.*\n`), ''));
  expectShown(PLAN);
  expect(OTHERS).toEqual([]);
});

test('`prove` prints the finding of the picture: after a change of its words, run `npm run generate -- pictures`', () => {
  process.chdir(ROOT);
  const [, finding] = /alt="A report: ([^.]+)\./.exec(README)!;
  expect(expectShown(PROVE)).toContain(`✗ ${finding}\n`);
});
