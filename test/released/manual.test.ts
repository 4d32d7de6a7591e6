/** Goal: each program with `Defaults.V1_7` in the manual of 1.7.0 still compiles and runs, and so does its custom engine. */
import { execFileSync, spawnSync } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import * as cdk8s from 'cdk8s';
import * as library from '../../src';
import * as kplus from '../../src/constructs/kplus';
import { temporaryFolder } from '../cli/fake';
import { refusals } from '../constructs/support';
import { programsOf, ROOT } from '../docs/manual';
import { blocksOf } from '../docs/page';
import { objectsOfProgram } from '../docs/program';

const COMMIT = '84e5ca2c';
const NAMED = 'Defaults.V1_7';
const git = (...args: string[]): string => execFileSync('git', args, { cwd: ROOT, encoding: 'utf8' });

/** That page describes the options that the release had deprecated. */
const PAGES = git('grep', '-lF', NAMED, COMMIT, '--', 'README.md', 'docs', ':!docs/how-to/earlier-backups.md')
  .trim()
  .split('\n');

const BLOCKS = PAGES.flatMap((page) =>
  blocksOf(git('show', page))
    .filter(({ language }) => language === 'typescript')
    .map(({ name, text }) => ({ page, kind: 'typescript', name, text, output: '' })),
);

const CUSTOM_ENGINE = git('show', `${COMMIT}:examples/etcd/main.ts`)
  .replace('../../src', 'cdk8s-stateful')
  .replace('__dirname', "'.'")
  .replace('if (require.main === module) ', '');

const PROGRAMS = [
  ...programsOf(BLOCKS).filter(({ text }) => text.includes(NAMED)),
  { page: 'examples/etcd', text: CUSTOM_ENGINE },
];

/** Gives a program the names that the pages take for granted. */
function withImports(text: string): string {
  if (text.startsWith('import ')) return text;
  const modules = { 'cdk8s': cdk8s, 'cdk8s-plus-28': kplus, 'cdk8s-stateful': library };
  const origins = new Map(
    Object.entries(modules).flatMap(([from, all]) => Object.keys(all).map((name) => [name, from])),
  );
  const used = [...new Set(text.match(/\b[A-Z]\w+/g))].filter((name) => origins.has(name));
  return `${used.map((name) => `import { ${name} } from '${origins.get(name)}';`).join('\n')}
    declare const app: import('cdk8s').App, chart: import('cdk8s').Chart, bucket: import('cdk8s-stateful').Bucket;
    declare const backups: import('cdk8s-plus-28').IPersistentVolumeClaim;
    declare const application: (name: string, image: string, variables?: object) => import('cdk8s').ApiObject;
    { ${text} }`;
}

const folder = temporaryFolder();
const before = process.cwd();
beforeEach(() => process.chdir(folder()));
afterEach(() => process.chdir(before));

test('no program is missed', () => {
  const countIn = (all: readonly { text: string }[]): number =>
    all.reduce((sum, { text }) => sum + text.split(NAMED).length - 1, 0);
  expect(PROGRAMS.length).toBeGreaterThan(20);
  expect(countIn(PROGRAMS)).toBe(countIn([...BLOCKS, { text: CUSTOM_ENGINE }]));
});

test('the programs compile', () => {
  PROGRAMS.forEach(({ text }, index) => writeFileSync(`program-${index}.ts`, withImports(text)));
  const paths = {
    'cdk8s-stateful': [join(ROOT, 'src/index.ts')],
    'cdk8s-stateful/jest': [join(ROOT, 'src/jest/index.ts')],
  };
  const compilerOptions = { noEmit: true, declaration: false, noUnusedLocals: false, rootDir: '/', paths };
  writeFileSync(
    'tsconfig.json',
    JSON.stringify({ extends: join(ROOT, 'tsconfig.json'), compilerOptions, include: ['*.ts'] }),
  );
  symlinkSync(join(ROOT, 'node_modules'), 'node_modules');
  const tsc = join(ROOT, 'node_modules/typescript-native/bin/tsc');
  expect(spawnSync(process.execPath, [tsc], { cwd: folder(), encoding: 'utf8' })).toMatchObject({
    stdout: '',
    status: 0,
  });
}, 300_000);

test.each(PROGRAMS)('program %# of $page runs', ({ text }) => {
  // docs/programs.test.ts runs the matchers of the page about tests.
  const withoutTests = text
    .replace('Testing.app()', "new (require('cdk8s').App)()")
    .replace(/^test\([^]*/m, 'chart.node.root.synth();');
  const objects = objectsOfProgram(withoutTests);
  expect(objects.map(({ kind }) => kind)).toContain('StatefulSet');
  expect(refusals('1.34', objects)).toEqual([]);
});
