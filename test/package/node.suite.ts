import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { pack, peers, project } from './packed';
import { COMMON_JS, expectedManifest, SYNTHESIZED } from './programs';
import { run, succeed } from './shell';

// Runs the package on the lowest version that package.json allows, and on the newest of that release.
const VERSIONS = { required: '26.0.0', newest: '26' };

const expected = expectedManifest();
const folder = project([pack(), ...peers('highest')]);
// Use the packages that contain the binaries: the install script of the `node` package would keep only one version.
const binaries = Object.entries(VERSIONS).map(
  ([name, version]) => `node-${name}@npm:node-${process.platform}-${process.arch}@${version}`,
);
const nodes = project(binaries);
writeFileSync(join(folder, 'main.js'), COMMON_JS);

describe.each(Object.entries(VERSIONS))('the %s Node, %s', (name, version) => {
  const node = join(nodes, 'node_modules', `node-${name}`, 'bin/node');

  test('runs the tests below', () => {
    expect(succeed(node, ['--version'], folder).trim().startsWith(`v${version}`)).toBe(true);
  });

  test('synthesizes the expected manifest', () => {
    expect(run(node, ['main.js'], folder)).toEqual({ status: 0, stdout: '', stderr: '' });
    expect(readFileSync(join(folder, SYNTHESIZED), 'utf8')).toBe(expected);
  });

  test('prints the same report of `prove` as the Node that runs jest', () => {
    const command = ['node_modules/cdk8s-stateful/lib/cli/index.js', 'prove', 'dist', '--scenario', 'bootstrap'];
    expect(run(node, command, folder)).toEqual(run(process.execPath, command, folder));
    expect(run(node, command, folder)).toMatchObject({ status: 0, stderr: '' });
  });
});
