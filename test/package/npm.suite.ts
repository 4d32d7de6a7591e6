import { existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'fs';
import { join } from 'path';
import { loadAll } from 'js-yaml';
import { emptyFolder, pack, peers, project, ROOT, type PeerVersions } from './packed';
import { COMMON_JS, expectedManifest, SYNTHESIZED, TYPESCRIPT } from './programs';
import { run, succeed } from './shell';
import { toolProgram } from '../../projenrc/tools';
import { renderedText } from '../adopt/releases';
import { snippet } from '../docs/manual';
import { NOTHING_REFUTED } from '../messages';

// Installs the packed package as users do, with different peer versions, module systems and compiler settings.
const tarball = pack();
const expected = expectedManifest();

/** Compiler settings of users: [name, settings, file extension that selects the module system]. */
const COMPILERS: [string, object, string][] = [
  ['commonjs, node10', { module: 'commonjs', moduleResolution: 'node10' }, 'ts'],
  ['node16, a CommonJS file', { module: 'node16', moduleResolution: 'node16' }, 'cts'],
  ['node16, a module', { module: 'node16', moduleResolution: 'node16' }, 'mts'],
  ['bundler', { module: 'esnext', moduleResolution: 'bundler' }, 'mts'],
];

const SUBPATHS = `
import { timeline, toBeProved, type ProveOptions } from 'cdk8s-stateful/jest';
import { StatefulValidation } from 'cdk8s-stateful/plugin';
import { expect as imported } from '@jest/globals';
const options: ProveOptions = { failOn: 'limit' };
expect(chart).toBeProved(options);
imported(chart).not.toBeProved();
export const text: string = timeline(chart, 'roll-image') + typeof toBeProved + new StatefulValidation({ failOn: 'error' });
// @ts-expect-error: an option that does not exist
expect(chart).toBeProved({ patience: 1 });
`;

const JEST_TEST = `${COMMON_JS.replace(/app\.synth\(\);\n/, '')}
const { timeline } = require('cdk8s-stateful/jest');

test('proved', () => {
  expect(chart).toBeProved({ scenarios: ['bootstrap'] });
  expect(timeline(chart, 'bootstrap')).toMatch('statefulset-controller');
  expect(() => expect(chart).not.toBeProved({ scenarios: ['bootstrap'] })).toThrow();
});
`;

const VITEST_TEST = `${TYPESCRIPT.replace(/app\.synth\(\);\n/, '')}
import { expect, test } from 'vitest';
import { timeline } from 'cdk8s-stateful/vitest';

test('proved', () => {
  expect(chart).toBeProved({ scenarios: ['bootstrap'] });
  expect(chart).toUpgradeSafelyFrom(chart);
  expect(timeline(chart, 'bootstrap')).toMatchSnapshot();
  expect(() => expect(chart).not.toBeProved({ scenarios: ['bootstrap'] })).toThrow('${NOTHING_REFUTED}');
});
`;

describe.each<PeerVersions>(['lowest', 'highest'])('with the %s peers', (versions) => {
  const folder = project([
    tarball,
    ...peers(versions),
    'typescript@5.9',
    '@types/node@26',
    'jest@30',
    '@types/jest@30',
    '@jest/globals@30',
    'expect@30',
  ]);

  /** Runs a file of the project and returns the manifest that it synthesized. */
  function synthesized(file: string): string {
    rmSync(join(folder, 'dist'), { recursive: true, force: true });
    succeed(process.execPath, [file], folder);
    return readFileSync(join(folder, SYNTHESIZED), 'utf8');
  }

  test('JavaScript with require() synthesizes the expected manifest', () => {
    writeFileSync(join(folder, 'main.cjs'), COMMON_JS);
    expect(synthesized('main.cjs')).toBe(expected);
  });

  test('JavaScript with import synthesizes the expected manifest', () => {
    writeFileSync(join(folder, 'main.mjs'), TYPESCRIPT);
    expect(synthesized('main.mjs')).toBe(expected);
  });

  test.each(COMPILERS)('TypeScript compiles and synthesizes the expected manifest: %s', (name, settings, extension) => {
    const source = `compiled-${name.replace(/\W+/g, '-')}.${extension}`;
    writeFileSync(join(folder, source), TYPESCRIPT);
    writeFileSync(join(folder, `types-${source}`), TYPESCRIPT + SUBPATHS);
    const compilerOptions = { ...settings, strict: true, target: 'es2022', types: ['node', 'jest'] };
    writeFileSync(
      join(folder, 'tsconfig.json'),
      JSON.stringify({ compilerOptions, files: [source, `types-${source}`] }),
    );
    succeed(join(folder, 'node_modules/.bin/tsc'), [], folder);
    expect(synthesized(source.replace(/ts$/, 'js'))).toBe(expected);
  });

  test('the command line proves the synthesized manifest, and reports a missing file without a stack trace', () => {
    writeFileSync(join(folder, 'main.cjs'), COMMON_JS);
    synthesized('main.cjs');
    const bin = join(folder, 'node_modules/.bin/cdk8s-stateful');
    expect(succeed(bin, ['prove', 'dist', '--scenario', 'bootstrap'], folder)).toMatch(/^Exit 0: /m);
    expect(succeed(bin, ['explain', 'order/update'], folder)).toMatch(/order\/update/);
    expect(succeed(bin, ['--version'], folder)).toBe(
      `${JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')).version}\n`,
    );
    const refused = run(bin, ['prove', 'nowhere'], folder);
    expect(refused.status).toBe(2);
    expect(refused.stderr).toMatch(/nowhere/);
    expect(refused.stderr).not.toMatch(/^\s+at /m);
  });

  test('adopt writes a program that compiles, and synthesizes the manifest of its steps', () => {
    writeFileSync(join(folder, 'release.yaml'), renderedText('postgresql-default'));
    succeed(join(folder, 'node_modules/.bin/cdk8s-stateful'), ['adopt', 'release.yaml'], folder);
    const adopted = join(folder, 'adopt-shop-postgresql');
    const manifest = (): unknown => loadAll(readFileSync(join(adopted, 'dist/shop-postgresql.k8s.yaml'), 'utf8'));
    const written = manifest();
    rmSync(join(adopted, 'dist'), { recursive: true });
    succeed(
      join(folder, 'node_modules/.bin/tsc'),
      ['--strict', '--skipLibCheck', '--module', 'node16', '--target', 'es2022', 'main.ts'],
      adopted,
    );
    succeed(process.execPath, ['main.js'], adopted);
    expect(manifest()).toEqual(written);
  });

  test("the jest matchers work in a user's project", () => {
    writeFileSync(join(folder, 'database.test.js'), JEST_TEST);
    succeed(join(folder, 'node_modules/.bin/jest'), ['--ci', 'database.test.js'], folder);
  });

  if (versions === 'highest') {
    test("the vitest matchers work in a user's project without globals", () => {
      const tests = project([tarball, ...peers(versions), 'typescript@5.9', '@types/node@26', 'vitest@4']);
      writeFileSync(join(tests, 'database.test.mts'), VITEST_TEST);
      const compilerOptions = {
        module: 'node16',
        strict: true,
        noEmit: true,
        skipLibCheck: true,
        target: 'es2022',
        types: ['node'],
      };
      writeFileSync(join(tests, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['database.test.mts'] }));
      succeed(join(tests, 'node_modules/.bin/tsc'), [], tests);
      // In CI vitest does not write missing snapshots, so write them first, as a user does before the commit.
      const vitest = (...more: string[]) =>
        succeed(
          join(tests, 'node_modules/.bin/vitest'),
          ['run', 'database.test.mts', '--testTimeout=0', ...more],
          tests,
          { CI: 'true' },
        );
      vitest('--update');
      vitest();
      expect(readFileSync(join(tests, '__snapshots__/database.test.mts.snap'), 'utf8')).toMatch(
        /^exports\[[^]*statefulset-controller/m,
      );
    });
  }

  test('Proof.inSynth accepts a correct chart and fails the synthesis of a broken one', () => {
    const proved = (edit: string) => `${COMMON_JS.replace('app.synth();', '')}${edit}
      require('cdk8s-stateful').Proof.inSynth(chart, { scenarios: ['bootstrap'] });
      app.synth();`;
    writeFileSync(join(folder, 'proved.cjs'), proved(''));
    expect(synthesized('proved.cjs')).toBe(expected);
    const noService = "require('cdk8s').JsonPatch.replace('/spec/serviceName', 'nowhere')";
    const broken = proved(`require('cdk8s').ApiObject.of(chart.node.findChild('db')).addJsonPatch(${noService});`);
    // A single server has no peers that need its name.
    writeFileSync(join(folder, 'refuted.cjs'), broken.replace('replicas: 1', 'replicas: 3'));
    const refuted = run(process.execPath, ['refuted.cjs'], folder);
    expect(refuted.status).not.toBe(0);
    expect(refuted.stderr).toContain('network/governing-service');
  });

  test('`cdk8s synth` runs the validation plugin', () => {
    writeFileSync(join(folder, 'main.cjs'), COMMON_JS);
    writeFileSync(
      join(folder, 'cdk8s.yaml'),
      snippet('how-to/prove-a-repository', 'cdk8s.yaml', { 'main.js': 'main.cjs' }),
    );
    writeFileSync(join(folder, 'cluster.yaml'), 'nodes: [{name: a, count: 4}]');
    const cli = toolProgram('cdk8s', 'cdk8s');
    expect(succeed(cli, ['synth'], folder)).toMatch(/Status +│ success[^]*Stateful sets │ 1 /);
  });
});

test('the packed file can be installed globally, and in a project', () => {
  const [folder, prefix] = [emptyFolder(), emptyFolder()];
  succeed('bash', ['-c', snippet('how-to/install', 'npm pack')], ROOT, { npm_config_pack_destination: folder });
  succeed('bash', ['-c', snippet('how-to/install', 'npm install --global')], folder, { npm_config_prefix: prefix });
  expect(succeed(join(prefix, 'bin/cdk8s-stateful'), ['explain', 'storage/kept'], folder)).toContain('# storage/kept');
  writeFileSync(join(folder, 'package.json'), '{}');
  succeed('bash', ['-c', snippet('how-to/install', 'npm install ./')], folder);
  const piped = `cat ${ROOT}/examples/web/expected.yaml | npx --no cdk8s-stateful prove - --scenario bootstrap --output json`;
  expect(JSON.parse(succeed('bash', ['-c', piped], folder)).sets).toHaveLength(2);
});

describe('the tarball', () => {
  const folder = project(['publint@0.3.25', '@arethetypeswrong/cli@0.18.5']);
  const files = succeed('tar', ['-tzf', tarball], ROOT)
    .trim()
    .split('\n')
    .map((file) => file.replace(/^package\//, ''));

  test('contains the code, its types, its scripts and its documentation, and nothing else', () => {
    const known =
      /^(package\.json|README\.md|CHANGELOG\.md|SECURITY\.md|API\.md|LICENSE|\.jsii|lib\/.*\.(js|d\.ts)|lib\/scripts\/.*\.(sh|py|sql)|vitest\/index\.(mjs|d\.mts)|docs\/reference\/(guarantees\/.*\.md|settings\.schema\.json))$/;
    expect(files.filter((file) => !known.test(file))).toEqual([]);
    expect(files).toEqual(
      expect.arrayContaining([
        'package.json',
        'README.md',
        'LICENSE',
        '.jsii',
        'lib/index.js',
        'lib/index.d.ts',
        'lib/cli/index.js',
        'lib/cli/command-line.js',
        'lib/library/index.js',
        'lib/prover.js',
        'lib/scripts/bucket/download.sh',
      ]),
    );
  });

  test.each([
    ['js-yaml', 'lib/index.js'],
    ['js-yaml', 'lib/prover.js'],
    ['commander', 'lib/cli/command-line.js'],
  ])('has the licence of %s in %s, which contains its code', (name, file) => {
    const licence = readFileSync(join(ROOT, 'node_modules', name, 'LICENSE'), 'utf8').trim();
    expect(succeed('bash', ['-c', `tar -xzOf "${tarball}" package/${file} | tail -c 10000`], ROOT)).toContain(licence);
  });

  test('does not contain paths of the machine that built it', () => {
    mkdirSync(join(folder, 'unpacked'));
    succeed('tar', ['-xzf', tarball, '-C', 'unpacked'], folder);
    expect(run('grep', ['-rlF', ROOT, 'unpacked'], folder).stdout).toBe('');
  });

  test('passes publint without warnings', () => {
    expect(succeed(join(folder, 'node_modules/.bin/publint'), ['run', tarball, '--strict'], folder)).toMatch(
      /All good!/,
    );
  });

  test('provides types for every module system', () => {
    // Only jsii reads ./.jsii, as a file. ./vitest is for ES modules only, like vitest itself.
    const answer = succeed(
      join(folder, 'node_modules/.bin/attw'),
      [tarball, '--exclude-entrypoints', './.jsii', './vitest', '--format', 'json'],
      folder,
    );
    expect(JSON.parse(answer).analysis.problems).toEqual([]);
    expect(existsSync(tarball)).toBe(true);
  });
});
