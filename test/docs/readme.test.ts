/** Goal: the commands of the README print what it shows. */
import { execSync } from 'child_process';
import { mkdirSync, symlinkSync, writeFileSync } from 'fs';
import { join, resolve } from 'path';
import { Yaml } from 'cdk8s';
import { buildSync } from 'esbuild';
import { ROOT, snippet, snippets, textOf } from './manual';
import { shows } from './page';
import { synthesized } from './program';
import { initGit } from './repository';
import { CORE } from '../../src/cli/core';
import { runCli, temporaryFolder } from '../cli/fake';

const README = textOf('README').replace(/\s+/g, ' ');
const [LIST, PLAN, ...OTHERS] = snippets('README', 'console', 'npx cdk8s-stateful ');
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

test('the first program gives the objects and the list below it', () => {
  const objects = synthesized(snippet('README', 'new StatefulDatabase'));
  expect(objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`)).toEqual(
    expect.arrayContaining([
      'Service db-headless',
      'Service db-read-write',
      'Service db-read-only',
      'PodDisruptionBudget db-disruption-budget',
      'NetworkPolicy db',
    ]),
  );
  const { spec } = objects.find(({ kind }) => kind === 'StatefulSet');
  expect(spec.template.spec).toHaveProperty('affinity.podAntiAffinity');
  expect(spec.template.spec).toHaveProperty('containers.0.readinessProbe');
  process.chdir(folder());
  mkdirSync('dist');
  writeFileSync('dist/shop.k8s.yaml', Yaml.stringify(...objects));
  expect(expectShown(LIST)).toContain('Exit 0');
});

test.each([
  ['Proof.inSynth(app)', 'how-to/write-a-workload'],
  ['expect(guarantees(chart)).toMatchSnapshot()', 'how-to/prove-in-tests'],
])('%s is a line of the program in %s, which its test runs', (line, page) => {
  expect(README).toContain(`\`${line}\``);
  expect(textOf(page)).toContain(`${line};\n`);
});

test('`plan main` stops the pull request, in a project without dist/', () => {
  const program = snippet('README', 'import ');
  const [, old, written] = /changes `(.+?)` to `(.+?)`/.exec(README)!;
  process.chdir(folder());
  initGit('.');
  initProject();
  writeFileSync('main.ts', program);
  execSync('git add . && git commit -q -m "Run a database"');
  writeFileSync('main.ts', program.replace(old, written));
  expectShown(PLAN);
  expect(OTHERS).toEqual([]);
});

test('`prove` prints the finding of the picture: after a change of its words, run `npm run generate -- pictures`', () => {
  process.chdir(ROOT);
  const [, finding] = /alt="A report: ([^.]+)\./.exec(README)!;
  expect(expectShown(PROVE)).toContain(`! ${finding}\n`);
});
