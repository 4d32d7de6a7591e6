import { copyFileSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { pack, project, ROOT } from './packed';
import { run, succeed } from './shell';
import { installTools } from '../../projenrc/tools';
import { blocksOf } from '../docs/page';

/**
 * Goal: the package works in a project of `cdk8s init`. That command downloads schemas from GitHub, so the project is
 * made of its template, with the packages that it installs.
 */
const TEMPLATE = join(installTools('cdk8s'), 'cdk8s-cli/templates/typescript-app');
const PACKAGES = [
  'cdk8s',
  'constructs',
  'cdk8s-plus-33',
  '@types/node@14',
  '@types/jest@29',
  'jest@29',
  'ts-jest@29',
  'typescript@5.9',
];

const folder = project([pack(), ...PACKAGES]);
for (const file of ['tsconfig.json', 'jest.config.js']) copyFileSync(join(TEMPLATE, file), join(folder, file));
const program = (name: string): string => join(folder, 'node_modules/.bin', name);

const TUTORIAL = readFileSync(join(ROOT, 'docs/tutorials/first-database.md'), 'utf8');
const MAIN = blocksOf(TUTORIAL)
  .filter(({ language }) => language === 'typescript')
  .at(-1)!.text;

const WITH_33 = MAIN.replace('cdk8s-plus-28', 'cdk8s-plus-33');

test('a Deployment of cdk8s-plus-33 in clients gives the error that the page quotes, and Peer.of removes it', () => {
  const errorsWith = (client: string): string => {
    const more = `new StatefulDatabase(chart, 'other', { engine: Engine.etcd({ version: '3.7.1' }), replicas: 1, storage: Size.gibibytes(1), clients: [${client}] });`;
    writeFileSync(
      join(folder, 'main.ts'),
      `import * as stateful from 'cdk8s-stateful';\n${WITH_33}${more}\nexport { stateful };\n`,
    );
    return run(program('tsc'), ['--noEmit'], folder).stdout;
  };
  expect(errorsWith('api')).toContain('Types have separate declarations of a private property');
  expect(errorsWith('stateful.Peer.of(api)')).toBe('');
});

test('the program of the tutorial, with cdk8s-plus-33, compiles and is proved', () => {
  writeFileSync(join(folder, 'main.ts'), `${WITH_33}export { chart as shop };\n`);
  writeFileSync(
    join(folder, 'main.test.ts'),
    "import 'cdk8s-stateful/jest';\nimport { shop } from './main';\ntest('proved', () => expect(shop).toBeProved());\n",
  );
  succeed(program('tsc'), ['--build'], folder);
  succeed(process.execPath, ['main.js'], folder);
  expect(succeed(program('cdk8s-stateful'), ['prove', 'dist'], folder)).toMatch(/^orders: PASSED/);
  succeed(program('jest'), [], folder);
});
