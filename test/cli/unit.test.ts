import { mkdirSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { fakeCore, runCli, STATEFUL_SET, temporaryFolder } from './fake';
import { CORE } from '../../src/cli/core';
import { replayCommandOf } from '../../src/cli/flags/prove-flags';
import { chosenIn } from '../../src/input/units/chosen';

const here = process.cwd();
const folder = temporaryFolder();
beforeEach(() => {
  process.chdir(folder());
  const files = {
    'deploy/dev/web.yaml': STATEFUL_SET,
    'deploy/web.yaml': STATEFUL_SET.replace('name: web', 'name: shop'),
    'other/web.yaml': STATEFUL_SET,
    'charts/db/Chart.yaml': 'name: db\n',
    'charts/db/prod.yaml': 'replicas: 5\n',
    'charts/db/templates/db.yaml': STATEFUL_SET.replace('name: web', 'name: {{ .Release.Name }}'),
  };
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
});
afterEach(() => process.chdir(here));

function unitsOf(...args: readonly string[]) {
  const core = fakeCore();
  const { error } = runCli(['prove', '--no-render', ...args], core);
  return {
    error,
    units: core.input?.units?.map(({ unit }) => unit),
    leftOut: core.input?.diagnostics.map(({ message }) => message.split(' is not proved')[0]),
  };
}

test.each([
  ['deploy', 'deploy/dev'],
  ['./deploy/', './deploy/dev/'],
  ['deploy', 'other/../deploy/dev'],
])('of %s, %s is a unit, however the path is written', (path, unit) => {
  expect(unitsOf(path, '--unit', unit)).toEqual({ error: '', units: ['deploy', 'deploy/dev'], leftOut: [] });
});

test('an absolute path works too', () => {
  expect(unitsOf('deploy', '--unit', join(folder(), 'deploy/dev'))).toMatchObject({ units: ['deploy', 'deploy/dev'] });
});

test('a chart is rendered with each choice of values', () => {
  const { leftOut } = unitsOf('.', '--unit', 'charts/db', '--unit', 'charts/db=charts/db/prod.yaml');
  expect(leftOut).toEqual(['charts/db', 'charts/db + prod.yaml']);
});

test.each([
  [
    'a directory that is not there',
    ['deploy', '--unit', 'deploy/test'],
    '--unit deploy/test: there is no directory deploy/test: write its path as seen from here',
  ],
  [
    'a directory that is not read',
    ['deploy', '--unit', 'other'],
    '--unit other: other is not among what is read: have it read too, or choose a directory in deploy',
  ],
  [
    'a file',
    ['deploy', '--unit', 'deploy/dev/web.yaml'],
    '--unit deploy/dev/web.yaml: deploy/dev/web.yaml is a file: name its directory: --unit deploy/dev',
  ],
  [
    'values by their path in the chart',
    ['charts', '--unit', 'charts/db=prod.yaml'],
    '--unit charts/db=prod.yaml: there is no file prod.yaml: write its path as seen from here: charts/db/prod.yaml',
  ],
  [
    'values that are not there',
    ['charts', '--unit', 'charts/db=test.yaml'],
    '--unit charts/db=test.yaml: there is no file test.yaml: write the path of a values file as seen from here',
  ],
  [
    'values for plain manifests',
    ['.', '--unit', 'deploy/dev=charts/db/prod.yaml'],
    '--unit deploy/dev=charts/db/prod.yaml: only a chart takes values, and no Chart.yaml of one is in deploy/dev: leave them out: --unit deploy/dev',
  ],
])('%s is refused, by each command', (_name, [path, ...unit], message) => {
  for (const command of [['prove'], ['replay', '--scenario', 'bootstrap'], ['export', '--promela', '-']]) {
    expect(runCli([...command, path, ...unit])).toEqual({ exitCode: 2, out: '', error: `error: ${message}\n` });
  }
});

test('the options that these messages propose are accepted', () => {
  expect(unitsOf('deploy', 'other', '--unit', 'other')).toMatchObject({ error: '', units: ['deploy', 'other'] });
  expect(unitsOf('charts', '--unit', 'charts/db=charts/db/prod.yaml')).toMatchObject({
    leftOut: ['charts/db + prod.yaml'],
  });
  expect(unitsOf('.', '--unit', 'deploy/dev').error).toBe('');
});

test('if the only set may be in a chart that is fetched, the chart is named in a note', () => {
  writeFileSync('other/web.yaml', 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: web}\n');
  const nothing = runCli(['prove', 'other'], CORE);
  expect(nothing.exitCode).toBe(2);
  expect(nothing.error).toContain('no StatefulSet among 1 object in 1 file. Name the directory that');
  writeFileSync(
    'other/release.yaml',
    'apiVersion: helm.toolkit.fluxcd.io/v2\nkind: HelmRelease\nmetadata: {name: db}\n',
  );
  const { out, exitCode } = runCli(['prove', 'other'], CORE);
  expect(out).toMatch(/^Other findings:\n {2}- HelmRelease db is not proved, because its chart is not here: /);
  expect(exitCode).toBe(0);
  const application = (source: string) =>
    `apiVersion: argoproj.io/v1alpha1\nkind: Application\nmetadata: {name: shop}\nspec: {source: {${source}}}\n`;
  writeFileSync('other/shop.yaml', application('chart: postgresql'));
  expect(runCli(['prove', 'other'], CORE).out).toMatch(
    /HelmRelease db and 1 other are not proved, because their charts are not\s+here/,
  );
  writeFileSync('other/release.yaml', application('path: other'));
  writeFileSync('other/shop.yaml', application('path: shop'));
  expect(runCli(['prove', 'other'], CORE).exitCode).toBe(2);
});

test('a report tells how to replay a set of a chosen unit', () => {
  const chosen = [chosenIn('charts/db=charts/db/prod.yaml'), chosenIn('deploy/dev')];
  const command = (unit?: string) =>
    replayCommandOf({ paths: ['.'], unit, chosen }, {}).replace('npx cdk8s-stateful replay ', '');
  expect(command('charts/db + prod.yaml')).toBe('charts/db --unit charts/db=charts/db/prod.yaml');
  expect(command('deploy')).toBe('deploy --unit deploy/dev');
  expect(command('deploy/dev')).toBe('deploy/dev --unit deploy/dev');
  expect(command('other')).toBe('other');
  expect(command()).toBe('. --unit charts/db=charts/db/prod.yaml --unit deploy/dev');
});
