import { spawnSync } from 'child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { builtinModules } from 'module';
import { tmpdir } from 'os';
import { join } from 'path';
import { compiledInto } from './compiled';
import { runCli, STATEFUL_SET } from './fake';
import * as constructs from '../../src';
import { CORE } from '../../src/cli/core';

// The package has the prover as bundles (projenrc/bundle.js). They are complete, and answer like the source.

const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-'));
const command = compiledInto(folder);
const lib = join(folder, 'lib');
const files = readdirSync(lib, { recursive: true, encoding: 'utf8' })
  .filter((name) => name.endsWith('.js') && name !== 'index.js' && !/^(constructs|scripts)/.test(name))
  .sort();
const texts = files.map((name) => readFileSync(join(lib, name), 'utf8'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

const TESTDATA = join(__dirname, '..');
const manifest = join(folder, 'web.yaml');
writeFileSync(manifest, STATEFUL_SET);

test('the prover is five files, which need nothing but Node.js and the cdk8s of the user', () => {
  expect(files).toEqual(['cli/command-line.js', 'cli/index.js', 'cli/socks.js', 'library/index.js', 'prover.js']);
  const loaded = texts.flatMap((text) => [...text.matchAll(/require\)?\("([^"]+)"\)/g)].map(([, name]) => name));
  const others = loaded.filter((name) => !builtinModules.includes(name.replace(/^node:/, '')));
  expect([...new Set(others)].sort()).toEqual(['../prover.js', 'cdk8s']);
});

test('the relay finds the SOCKS client beside its own bundle', () => {
  expect(files.filter((_, at) => texts[at].includes('${__dirname}/socks.js'))).toEqual(['cli/command-line.js']);
  expect(jest.requireActual(join(lib, 'cli/socks.js')).SocksClient.createConnection).toBeInstanceOf(Function);
});

test('the constructs are one file, which has the exports of the source with their types for jsii', () => {
  const program = `const all = require(${JSON.stringify(lib)});
    const loaded = Object.keys(require.cache).filter((path) => !path.includes('node_modules'));
    console.log(JSON.stringify([Object.keys(all).sort(), all.Engine[Symbol.for('jsii.rtti')].fqn, loaded.length]))`;
  const env = { NODE_PATH: join(TESTDATA, '../node_modules') };
  const { stdout } = spawnSync(process.execPath, ['-e', program], { encoding: 'utf8', env });
  expect(JSON.parse(stdout)).toEqual([Object.keys(constructs).sort(), 'cdk8s-stateful.Engine', 1]);
});

test('an ES module can import each export of the constructs by its name', () => {
  const program = `const url = require('url').pathToFileURL(${JSON.stringify(join(lib, 'index.js'))});
    import(url).then((all) => console.log(JSON.stringify(Object.keys(all))))`;
  const env = { NODE_PATH: join(TESTDATA, '../node_modules') };
  const { stdout } = spawnSync(process.execPath, ['-e', program], { encoding: 'utf8', env });
  expect(JSON.parse(stdout)).toEqual(expect.arrayContaining(Object.keys(constructs)));
});

test('the scripts of pods are there with their comments', () => {
  expect(readFileSync(join(lib, 'scripts/shared/await-turn.sh'), 'utf8')).toContain('# Variables');
  expect(readFileSync(join(lib, 'scripts/mongodb/shrink.js'), 'utf8')).toMatch(/^\/\/ /);
});

test('the modules of a file share one scope, because calls within a scope are faster', () => {
  expect(texts.map((text) => text.match(/^var init_\w+ = /gm))).toEqual(texts.map(() => null));
});

test('the files are ASCII, so that V8 reads one byte for each character', () => {
  expect(texts.flatMap((text) => text.match(/^.*[^\0-\x7f].*$/gm) ?? [])).toEqual([]);
});

test('the files have the licences of the dependencies that are in them', () => {
  const licences = texts.flatMap((text) => [...text.matchAll(/^\/\*! (\S+)$/gm)].map(([, name]) => name));
  expect(licences.join(' ')).toBe('commander ip-address smart-buffer socks fastest-levenshtein js-yaml re2js');
});

test.each([
  ['--help'],
  ['prove', '--help'],
  // Its results come with the package.
  ['prove', manifest, '--output', 'json'],
  ['prove', manifest, '--scenario', 'roll-image', '--output', 'json'],
  ['plan', join(TESTDATA, 'plan/testdata/claim-grows/old.yaml'), join(TESTDATA, 'plan/testdata/claim-grows/new.yaml')],
  ['diagnose', join(TESTDATA, 'diagnose/testdata/budget-blocks-drain/live.yaml'), '--output', 'json'],
  ['replay', manifest, '--scenario', 'roll-image', '--output', 'html'],
  ['export', manifest, '--promela', '-'],
  ['explain'],
  ['prove', 'missing.yaml'],
])('the bundled command answers like the source: %s %s', (...args) => {
  const { status, stdout, stderr } = spawnSync(process.execPath, [command, ...args], {
    encoding: 'utf8',
    env: { CI: 'true' },
    maxBuffer: 1e8,
  });
  expect({ exitCode: status, out: stdout, error: stderr }).toEqual(runCli(args, CORE));
});
