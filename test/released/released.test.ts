import { readFileSync, readdirSync, writeFileSync } from 'fs';
import { join } from 'path';
import { Yaml } from 'cdk8s';
import { ModuleKind, ScriptTarget, transpileModule } from 'typescript';
import { frozenText } from './frozen';
import { TOOL_VERSION } from '../../src/base/version';
import { CORE } from '../../src/cli/core';
import { inputFrom } from '../../src/input';
import { prove, replayToken } from '../../src/prove';
import type { ProveInput, ProveOptions } from '../../src/prove';
import { runCli, temporaryFolder } from '../cli/fake';

const RELEASES = readdirSync(__dirname).filter((name) => /^\d+\.\d+\.\d+$/.test(name));
const manifest = (name: string): string => join(__dirname, 'manifests', `${name}.yaml`);
const linesOf = (release: string, file: string): string[] =>
  readFileSync(join(__dirname, release, file), 'utf8')
    .trim()
    .split('\n');
const CLUSTER = { path: 'cluster.yaml', bytes: readFileSync(manifest('cluster')) };
const folder = temporaryFolder();

/** The manifests, with only the sets of one namespace if it is given. */
function inputOf(name: string, namespace?: string): ProveInput {
  const { input } = inputFrom([{ path: `${name}.yaml`, bytes: readFileSync(manifest(name)) }]);
  const statefulSets = input.manifests.statefulSets.filter((set) => [undefined, set.namespace].includes(namespace));
  return { ...input, manifests: { ...input.manifests, statefulSets } };
}

test('every release in the changelog but the next one has its files here', () => {
  const described = [...readFileSync(join(__dirname, '../../CHANGELOG.md'), 'utf8').matchAll(/^## (\S+)$/gm)].map(
    ([, version]) => version,
  );
  expect(described[0]).toBe(TOOL_VERSION);
  expect(RELEASES).toEqual(expect.arrayContaining(described.slice(1)));
});

describe.each(RELEASES)('release %s', (release) => {
  const path = (...names: string[]): string => join(__dirname, release, ...names);

  describe('certificates', () => {
    const NAMES = readdirSync(path('certificates')).map((file) => file.replace('.certificate', ''));

    test.each(NAMES)('%s: the released certificate still verifies and matches its manifests', (name) => {
      const { exitCode, out, error } = runCli(['verify', path('certificates', `${name}.certificate`), manifest(name)]);
      expect(error).toBe('');
      expect(out).toContain('The certificate is about these manifests.');
      expect(out).toContain('every statement holds');
      // In these files, one set is rejected or lacks its guarantees. So it has no proof, and `verify` says so.
      expect(exitCode).toBe(['refused', 'outages'].includes(name) ? 3 : 0);
    });
  });

  test.each(linesOf(release, 'tokens.tsv').map((line) => line.split('\t')))(
    'the released token of %s %s %s still gives the same counterexample',
    (name, set, token) => {
      const input = inputOf(name, set.split('/')[0]);
      const options = { token, set: set.split('/')[1], ...(name === 'search' ? { cluster: CLUSTER } : {}) };
      expect(replayToken(input, options)).toMatchObject({ sameProblem: true, counterexample: { token } });
    },
  );

  test('merging the released shard reports gives the released merged report', () => {
    const shards = ['2.json', '1.json'].map((name) => {
      const file = join(folder(), name);
      writeFileSync(file, frozenText(path('shards', `${name}.gz`)));
      return file;
    });
    const merged = runCli(['merge', ...shards, '--output', 'json']);
    expect(merged).toEqual({ exitCode: 1, error: '', out: frozenText(path('shards', 'merged.json.gz')) });
    expect(runCli(['merge', ...shards]).out).toMatch(
      /^4 StatefulSets in 2 files, for Kubernetes 1\.34\.4: 3 passed, 1 failed\.$/m,
    );
  });
});

describe('release 1.1.0', () => {
  const stored = (name: string): Buffer => readFileSync(join(__dirname, '1.1.0', name));

  test('`merge` reads all sets of a report in format 1.1', () => {
    const file = join(folder(), 'many.json');
    writeFileSync(file, frozenText(join(__dirname, '1.1.0/shards/many.json.gz')));
    expect(runCli(['merge', file])).toMatchObject({
      exitCode: 3,
      error: '',
      out: expect.stringContaining('101 StatefulSets in 1 file'),
    });
  });

  test('a program that `adopt` wrote synthesizes the same objects', () => {
    const { outputText } = transpileModule(stored('adopted/main.ts.txt').toString(), {
      compilerOptions: { module: ModuleKind.CommonJS, target: ScriptTarget.ES2022 },
    });
    const replaced = jest.replaceProperty(process, 'env', { ...process.env, CDK8S_OUTDIR: folder() });
    try {
      new Function('require', 'exports', outputText)(
        (name: string) => jest.requireActual(name === 'cdk8s-stateful' ? '../../src' : name),
        {},
      );
    } finally {
      replaced.restore();
    }
    expect(Yaml.load(join(folder(), 'web.k8s.yaml'))).toEqual(Yaml.load(join(__dirname, '1.1.0/adopted/web.k8s.yaml')));
  });
});

/** The path and type of each field in a JSON value, such as `sets[].name string`. */
function fieldsOf(value: unknown, at = ''): string[] {
  if (Array.isArray(value)) return [`${at}[]`, ...value.flatMap((item) => fieldsOf(item, `${at}[]`))];
  if (typeof value !== 'object' || value === null) return [`${at} ${typeof value}`];
  return Object.entries(value).flatMap(([name, each]) => fieldsOf(each, at === '' ? name : `${at}.${name}`));
}

test('a report still has every field of the released reports', () => {
  const asked: [string, ProveOptions][] = [
    [
      'queue',
      {
        scenarios: ['drain-each-node', 'force-deletion'],
        guarantees: ['availability/drainable', 'identity/at-most-one'],
      },
    ],
    ['search', { scenarios: ['placement'], cluster: CLUSTER }],
    ['shop', { scenarios: ['scale-down', 'rescale-during-termination'], guarantees: ['storage/kept'] }],
    [
      'refused',
      { guarantees: ['boot/completes', 'rollout/recovers', 'rollout/admitted', 'network/governing-service'] },
    ],
    ['stated', {}],
    ['outages', {}],
  ];
  const shard = JSON.parse(
    runCli(
      [
        'prove',
        manifest('web'),
        '--scenario',
        'bootstrap',
        '--guarantee',
        'order/create',
        '--shard',
        '1/1',
        '--output',
        'json',
      ],
      CORE,
    ).out,
  );
  const reports = asked.map(([name, options]) => JSON.parse(JSON.stringify(prove(inputOf(name), options))));
  const fields = new Set([shard, ...reports].flatMap((report) => fieldsOf(report)));
  expect(
    RELEASES.flatMap((release) => linesOf(release, 'report-fields.txt')).filter((field) => !fields.has(field)),
  ).toEqual([]);
});

test.each([
  ['plan', ['plan', manifest('web'), manifest('web-changed')]],
  ['diagnosis', ['diagnose', manifest('live')]],
])('a %s still has every field of the released ones', (name, command) => {
  const fields = new Set(fieldsOf(JSON.parse(runCli([...command, '--output', 'json'], CORE).out)));
  // 0.0.0 had neither command.
  const released = RELEASES.filter((release) => release !== '0.0.0').flatMap((release) =>
    linesOf(release, `${name}-fields.txt`),
  );
  expect(released.filter((field) => !fields.has(field))).toEqual([]);
});
