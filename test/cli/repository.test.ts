/** `prove .` and `plan` in repositories as they are: which files count, and how much is printed. */
import { readFileSync } from 'fs';
import { join } from 'path';
import { runCli } from './fake';
import { git, inScratchRepository, write } from './scratch-repository';
import { manyManifests } from './sets';
import { CORE } from '../../src/cli/core';
import type { Report } from '../../src/prove/report';

const folder = inScratchRepository();

const QUICK = ['--scenario', 'bootstrap'];
const prove = (...args: string[]) => runCli(['prove', ...args, ...QUICK], CORE);
const [ONE_POD, GOOD] = manyManifests(2);
const withoutPeers = (text: string): string =>
  text.replace(/selector: \{app: \w+\}, ports/, 'selector: {app: other}, ports');
const BROKEN = withoutPeers(GOOD);

test.each([
  ['no manifests', { 'README.md': '' }],
  ['no StatefulSet', { 'apps/web.yaml': 'apiVersion: v1\nkind: Service\nmetadata: {name: web}\n' }],
  [
    'templates without a StatefulSet',
    { 'roles/web.yaml': 'apiVersion: v1\nkind: Service\nmetadata:\n  name: {{ name }}\n' },
  ],
  ['a remote base', { 'kustomization.yaml': 'resources: [https://example.com/crds.yaml]\n' }],
  [
    'a chart that only wraps another',
    { 'Chart.yaml': 'name: a\ndependencies: [{name: b, repository: "oci://example.com"}]\n' },
  ],
  [
    'a template of ytt',
    { 'db.yaml': `#@ load("@ytt:data", "data")\n${GOOD.replace('replicas: 2', 'replicas: #@ data.values.n')}` },
  ],
  [
    'the libraries of jsonnet and ytt',
    { 'jsonnetfile.json': '{}', 'vendor/a/db.yaml': BROKEN, 'config/_ytt_lib/db.yaml': BROKEN },
  ],
  ['a JSON patch', { 'db.yaml': GOOD, 'patch.yaml': '- op: test\n  kind: StatefulSet\n' }],
  ['one file for each way to install', { 'all.yaml': GOOD, 'quickstart.yaml': GOOD }],
])('a repository with %s passes', (_name, files) => {
  write(files);
  expect(prove('.')).toMatchObject({ exitCode: 0, error: '' });
});

test.each([
  ['another workload', 'mesh', 0],
  ['the StatefulSet', 'app1', 1],
])('a removed API version of a budget for %s', (_name, app, exitCode) => {
  write({
    'db.yaml': GOOD.replace('policy/v1', 'policy/v1beta1').replace(
      '2, selector: {matchLabels: {app: app1',
      `2, selector: {matchLabels: {app: ${app}`,
    ),
  });
  expect(prove('.')).toMatchObject({ exitCode, out: expect.stringContaining('is gone since') });
});

test('a changed file that has only an apiVersion does not fail a plan', () => {
  write({ 'db.yaml': GOOD, 'index.yaml': 'apiVersion: v1\nentries: {}\n' });
  git('add', '.');
  git('commit', '-qm', 'one');
  write({ 'index.yaml': 'apiVersion: v1\nentries: {db: []}\n' });
  expect(runCli(['plan', 'HEAD']).exitCode).toBe(0);
});

test('a set that cannot be rendered, and an app that is not synthesized, are not judged', () => {
  write({
    'db/kustomization.yaml': 'resources: [db.yaml]\n',
    'db/db.yaml': GOOD,
    'app/cdk8s.yaml': 'app: node main.js\n',
  });
  expect(prove('db', '--no-render').exitCode).toBe(3);
  expect(prove('app')).toMatchObject({ exitCode: 3, out: expect.stringContaining('run cd app && npx cdk8s synth') });
});

describe('a set that nothing applies', () => {
  test.each(['pkg/testdata/db.yaml', 'test/db.yaml', 'e2e/fixtures/db.yaml', 'out/db.golden.yaml', 'base/off/db.yaml'])(
    'in %s fails only if it is named',
    (path) => {
      write({ [path]: BROKEN, 'apps/db.yaml': ONE_POD, 'base/kustomization.yaml': 'resources: []\n' });
      const { exitCode, out } = prove('.');
      expect(out).not.toContain('FAILED');
      expect(exitCode).toBe(0);
      const [, named] = /^Not counted: 1 StatefulSet in .*, 1 with something to change\.[^]*? prove\s+(\S+)$/m.exec(
        out,
      )!;
      expect(prove(named).exitCode).toBe(1);
    },
  );

  test.each([
    ['an overlay', { 'overlays/test/db.yaml': BROKEN }],
    ['one of several environments', { 'deploy/test/db.yaml': BROKEN, 'deploy/prod/db.yaml': GOOD }],
    [
      'applied by Flux',
      {
        'tests/db.yaml': BROKEN,
        'flux.yaml': 'apiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nspec: {path: tests}\n',
      },
    ],
  ])('is not one in a folder for tests that is %s', (_name, files) => {
    write(files);
    expect(prove('.').exitCode).toBe(1);
  });

  test('is not compared, and the plan says so', () => {
    write({ 'testdata/db.yaml': GOOD });
    git('add', '.');
    git('commit', '-qm', 'one');
    write({ 'testdata/db.yaml': GOOD.replace('serviceName: app1', 'serviceName: other') });
    expect(runCli(['plan', 'HEAD'])).toMatchObject({
      exitCode: 0,
      out: expect.stringContaining('Not checked: testdata/db.yaml, because it is test data'),
    });
    expect(runCli(['plan', 'HEAD', 'testdata']).exitCode).toBe(1);
  });
});

test('the settings leave folders out of both commands, from any working directory', () => {
  write({ 'apps/legacy/db.yaml': BROKEN, 'apps/db.yaml': ONE_POD, 'cdk8s-stateful.yaml': 'ignore: [apps/leg*/]\n' });
  git('add', '.');
  git('commit', '-qm', 'one');
  write({ 'apps/legacy/db.yaml': BROKEN.replace('OrderedReady', 'Parallel') });
  expect([prove('.'), runCli(['plan', 'HEAD']), prove('apps/legacy')].map(({ exitCode }) => exitCode)).toEqual([
    0, 0, 1,
  ]);
  process.chdir('apps');
  expect(prove('.').exitCode).toBe(0);
});

describe('a finding in three environments', () => {
  const environments = () =>
    write(Object.fromEntries(['eu', 'us', 'asia'].map((name) => [`${name}/db.yaml`, BROKEN.replaceAll('team', name)])));

  test('is told once, also where the namespace differs', () => {
    environments();
    const { out } = prove('.');
    expect(out.match(/FAILED/g)).toHaveLength(1);
    expect(out).toContain('the same in 3: asia/app1, eu/app1, us/app1');
  });

  // GitLab shows one finding for a fingerprint (https://gitlab.com/cromefire/detekt-gitlab-report/-/issues/10), and
  // GitHub needs the same path in every run (docs.github.com, "SARIF support for code scanning").
  test('is marked in each file, with its path from the root and a fingerprint of its own', () => {
    environments();
    const findingsOf = (path: string): any[] =>
      JSON.parse(prove(path, '--output', 'gitlab').out).filter(({ severity }: any) => severity === 'major');
    const all = findingsOf(folder());
    expect(all.map(({ location }) => location.path)).toEqual(['asia/db.yaml', 'eu/db.yaml', 'us/db.yaml']);
    expect(new Set(all.map(({ fingerprint }) => fingerprint)).size).toBe(3);
    process.chdir('eu');
    expect(findingsOf('.')).toEqual([all[1]]);
  });
});

test('a green run has at most twenty lines, and names serious suggestions in full', () => {
  write(Object.fromEntries(manyManifests(5).map((text, at) => [`apps/${at}.yaml`, text])));
  expect(prove('.').out.trimEnd().split('\n').length).toBeLessThanOrEqual(20);
  write({ 'apps/0.yaml': withoutPeers(ONE_POD).replace('registry.example/app0:1.0', 'postgres:17') });
  const { out } = prove(
    '.',
    '--guarantee',
    'hygiene/data-volume',
    '--guarantee',
    'network/governing-service',
    '--fail-on',
    'avoidable',
  );
  expect(out).toMatch(
    /no volume that outlives its pod[^]*smaller suggestions, in --verbose: network\/governing-service/,
  );
});

test('with one pod, a Service that is not headless is a suggestion, unless the settings say otherwise', () => {
  write({ 'db.yaml': ONE_POD.replace('selector: {app: app0}, ports', 'selector: {app: other}, ports') });
  expect(prove('db.yaml')).toMatchObject({ exitCode: 0, out: expect.stringContaining('does not select its pods') });
  write({ 'cdk8s-stateful.yaml': 'severities: {network/governing-service: error}\n' });
  expect(prove('db.yaml').exitCode).toBe(1);
});

test('the report says where a namespace gets fewer suggestions', () => {
  write({ 'a.yaml': GOOD, 'b.yaml': GOOD.replaceAll('team', 'dev') });
  expect(['a.yaml', 'b.yaml'].map((file) => prove(file).out.includes('fewer suggestions, because'))).toEqual([
    false,
    true,
  ]);
});

test('the command that replays a finding works in a folder that Flux applies with variables', () => {
  const flux = (name: string, replicas: number) =>
    `---\napiVersion: kustomize.toolkit.fluxcd.io/v1\nkind: Kustomization\nmetadata: {name: ${name}}\nspec: {path: apps, postBuild: {substitute: {COUNT: "${replicas}"}}}\n`;
  write({
    'apps/db.yaml': GOOD.replace('replicas: 2', 'replicas: ${COUNT}').replace('maxUnavailable: 2', 'minAvailable: 2'),
    'flux.yaml': flux('a', 3) + flux('b', 2),
  });
  const { out } = runCli(['prove', '.', '--scenario', 'drain-each-node'], CORE);
  const [, command] = /replay +npx cdk8s-stateful (.*)$/m.exec(out)!;
  const args = command.match(/'[^']*'|\S+/g)!.map((word) => word.replaceAll("'", ''));
  expect(runCli(args, CORE)).toMatchObject({ exitCode: 0, error: '' });
});

describe('the JSON of more than 100 sets', () => {
  const json = (...args: string[]): string =>
    runCli(['prove', 'all.yaml', '--guarantee', 'identity/at-most-one', '--output', 'json', ...args], CORE).out;
  beforeEach(() => write({ 'all.yaml': manyManifests(101).join('---\n') }));

  const typesOf = (value: unknown, at = ''): string[] =>
    typeof value !== 'object'
      ? [`${at} ${typeof value}`]
      : Array.isArray(value)
        ? [`${at}[]`]
        : Object.entries(value!).flatMap(([name, each]) => typesOf(each, `${at}.${name}`));

  test('has the runs and proofs of a kind once, and every field of format 1.0 for every set', () => {
    const { formatVersion, sets } = JSON.parse(json()) as Report;
    const [first, later] = [sets[1].cells, sets[31].cells];
    expect(formatVersion).toBe('1.1');
    expect(later.map(({ verdict }) => verdict)).toEqual(first.map(({ verdict }) => verdict));
    const runs = [first, later].map((cells) => cells.find(({ everySet }) => everySet)!.counterexample!);
    expect(runs[1]).toMatchObject({
      token: runs[0].token,
      omittedSteps: runs[0].timeline.steps.length,
      timeline: { steps: [] },
    });
    const required = (cell: unknown) => typesOf(cell).filter((field) => !/\.(cluster|partition|nodes)\b/.test(field));
    later.forEach((cell, at) => expect(typesOf(cell)).toEqual(expect.arrayContaining(required(first[at]))));
    const at = later.findIndex((cell) => 'sameAs' in cell);
    const [set, cell] = (later[at] as any).sameAs;
    expect(sets[set].cells[cell]).toMatchObject({
      guarantee: later[at].guarantee,
      exploration: later[at].exploration,
      claim: expect.stringContaining('frontier empty'),
    });
  });

  test('is the same if it is merged from shards', () => {
    write({ '1.json': json('--shard', '1/2'), '2.json': json('--shard', '2/2') });
    expect(
      runCli(['merge', '2.json', '1.json', '--output', 'json=merged.json', '--output', 'html=merged.html']).error,
    ).toBe('');
    expect(readFileSync(join(folder(), 'merged.json'), 'utf8') === json()).toBe(true);
  });
});
