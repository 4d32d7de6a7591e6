/** Goal: where the checker runs a program, a finding names the line that created the construct. */
import { execSync } from 'child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'fs';
import { join, relative, resolve } from 'path';
import { ApiObject, Chart, Testing } from 'cdk8s';
import { buildSync } from 'esbuild';
import * as ts from 'typescript';
import { runCli, temporaryFolder } from './fake';
import { AnyStatefulSet, Assertions, Guarantee, Outage, StatefulWorkload } from '../../src';
import { CORE } from '../../src/cli/core';
import { callSiteIn } from '../../src/input/cdk8s/call-site';
import { CREATIONS_FILE } from '../../src/manifest/creations';
import { ROOT } from '../docs/manual';
import { initGit } from '../docs/repository';

const folder = temporaryFolder();
const before = process.cwd();
beforeEach(() => process.chdir(folder()));
afterEach(() => process.chdir(before));

/** The compiler removes the blank lines and the interface, so `second` has another line in JavaScript. */
const program = (spread: string): string => `import { App, Chart } from 'cdk8s';
import { Topology } from 'cdk8s-plus-28';
import { Guarantee, Outage, StatefulWorkload } from 'cdk8s-stateful';

interface Unused {
  readonly field: string;
}

const app = new App();
const chart = new Chart(app, 'shop');
const props = { replicas: 3, containers: [{ image: 'server:1.0' }] };
// Not this new StatefulWorkload(...).
new StatefulWorkload(chart, 'first', props);

const second = new StatefulWorkload(chart, 'second', { ...props, ${spread} });
second.require(Guarantee.survives(Outage.ZONE));
app.synth();
`;
const SPREAD = 'topologySpreadConstraints: [{ topology: Topology.ZONE, minDomains: 3 }]';

function write(source: string): void {
  writeFileSync('main.ts', source);
  writeFileSync('main.js', ts.transpile(source, { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022 }));
}

function initProject(): void {
  initGit('.');
  writeFileSync('cdk8s.yaml', 'app: node main.js\n');
  writeFileSync('.gitignore', 'node_modules\ndist\n');
  mkdirSync('node_modules');
  const peers = ['cdk8s', 'cdk8s-plus-28', 'constructs'];
  for (const name of peers) symlinkSync(join(ROOT, 'node_modules', name), join('node_modules', name));
  const outfile = resolve('node_modules/cdk8s-stateful/index.js');
  buildSync({ entryPoints: [join(ROOT, 'src/index.ts')], outfile, bundle: true, platform: 'node', external: peers });
}

const physicalLocationIn = (sarif: string): object =>
  JSON.parse(sarif).runs[0].results[0].locations[0].physicalLocation;
const IN_SARIF = { artifactLocation: { uri: 'main.ts' }, region: { startLine: 15, startColumn: 16 } };

test('`plan` names the line of TypeScript in each format, and keeps the manifest in JSON', () => {
  initProject();
  write(program(SPREAD));
  execSync('git add . && git commit -q -m Spread');
  write(program(''));
  const formats = ['sarif', 'markdown', 'json', 'gitlab'].flatMap((each) => ['--output', `${each}=reports/${each}`]);
  mkdirSync('reports');
  const { out } = runCli(['plan', 'HEAD', '--output', 'github', ...formats]);
  const report = (format: string): string => readFileSync(`reports/${format}`, 'utf8');
  expect(out).toMatch(/^ {2}at +main\.ts:15:16$/m);
  expect(out).toContain('::error file=main.ts,line=15,col=16,');
  expect(physicalLocationIn(report('sarif'))).toMatchObject(IN_SARIF);
  expect(report('markdown')).toMatch(/\*\*at:\*\* main\.ts.*15/);
  expect(JSON.parse(report('gitlab'))[0].location).toEqual({ path: 'main.ts', lines: { begin: 15 } });
  const { where } = JSON.parse(report('json')).sets.find(({ name }: { name: string }) => name === 'second');
  expect(where).toMatchObject({ file: 'dist/shop.k8s.yaml' });
  expect(where.program).toEqual({ file: 'main.ts', line: 15, column: 16 });
});

test('`prove` names it after the synthesis of a CI job, whose manifests have the same bytes', () => {
  initProject();
  write(program(''));
  const synthesized = (env: object): string => {
    execSync('node main.js', { env: { ...process.env, ...env } });
    return readFileSync('dist/shop.k8s.yaml', 'utf8');
  };
  const environment = { [CREATIONS_FILE]: resolve('creations') };
  expect(synthesized(environment)).toBe(synthesized({}));
  const prove = (format: string): string => runCli(['prove', 'dist', '--output', format], CORE, { environment }).out;
  expect(prove('text')).toMatch(/at +main\.ts:15:16\n +15 \| const second = new StatefulWorkload/);
  expect(physicalLocationIn(prove('sarif'))).toMatchObject(IN_SARIF);
  expect(runCli(['prove', 'dist'], CORE).out).toMatch(/at +dist\/shop\.k8s\.yaml:\d+/);
});

function lineOfThisFile(code: string): string {
  const line = readFileSync(__filename, 'utf8')
    .split('\n')
    .findIndex((each) => each.trim().startsWith(code));
  return `${relative('.', __filename)}:${line + 1}:`;
}

test('a proof within the program names the line of a subclass, and that of AnyStatefulSet', () => {
  class Server extends StatefulWorkload {}
  const chart = new Chart(Testing.app(), 'shop');
  const server = new Server(chart, 'db', { replicas: 3, containers: [{ image: 'server:1.0' }] });
  server.require(Guarantee.survives(Outage.ZONE));
  expect(() => Assertions.of(chart).isProved()).toThrow(lineOfThisFile('const server = new Server('));

  const other = new Chart(Testing.app(), 'other');
  const set = new ApiObject(
    other,
    'set',
    chart.toJson().find(({ kind }) => kind === 'StatefulSet'),
  );
  AnyStatefulSet.require(set, { guarantees: [Guarantee.survives(Outage.NODE)] });
  expect(() => Assertions.of(other).isProved()).toThrow(lineOfThisFile('AnyStatefulSet.require(set'));
});

describe('a call stack', () => {
  const CALL = 'new lib.StatefulWorkload(chart);\n';
  const siteOf = (...frames: string[]) =>
    callSiteIn(['Error', ...frames.map((each) => `    at ${each}`)].join('\n'), '.');

  test('leads from the output directory of tsc to the source, past the frames of packages', () => {
    ['lib', 'src'].forEach((name) => mkdirSync(name));
    writeFileSync('lib/a.js', CALL);
    writeFileSync('src/a.ts', `\n\n${CALL}`);
    const site = siteOf(`new Wrapper (${resolve('node_modules/x/index.js')}:1:1)`, `${resolve('lib/a.js')}:1:1`);
    expect(site).toMatchObject({ file: 'src/a.ts', line: 3 });
  });

  test.each<[string, { [file: string]: string }, string?]>([
    ['a source with other calls', { 'a.js': CALL, 'a.ts': CALL + CALL }],
    ['compiled code without its source', { 'a.js': `${CALL}exports.__esModule = true;` }],
    ['a program in another language', { 'a.js': CALL }, 'Kernel.create'],
    ['a missing file', {}],
  ])('gives no line for %s', (_, files, caller = 'main') => {
    for (const [name, text] of Object.entries(files)) writeFileSync(name, text);
    expect(siteOf(`${caller} (${resolve('a.js')}:1:1)`)).toBeUndefined();
  });
});
