import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { pack, peers, project, testConstructs } from './packed';
import { COMMON_JS, expectedManifest, SYNTHESIZED, TYPESCRIPT } from './programs';
import { succeed } from './shell';
import { snippet } from '../docs/manual';

/**
 * Checks the statements of docs/how-to/install.md about releases of cdk8s-plus that are not a peer dependency. npm installs them under the
 * name of the peer dependency: `npm install cdk8s-plus-28@npm:cdk8s-plus-33`.
 */
const expected = expectedManifest();
const tarball = pack();
const others = peers('highest').filter((peer) => !peer.startsWith('cdk8s-plus-28@'));

// `npm test` runs them with the lowest versions, which are those in the lock file.
test('the tests of the constructs pass with the highest peers', () => testConstructs(project(peers('highest'))));

describe.each(['29', '30', '31', '32', '33', '34'])('cdk8s-plus-%s instead of cdk8s-plus-28', (release) => {
  // The version numbers of releases 30 and 34 are below the range of the peer dependency, so npm would refuse them
  // without --legacy-peer-deps.
  const [, , alias] = snippet('how-to/install', 'npm install cdk8s-plus-28', { 33: release }).split(' ');
  const folder = project(['--legacy-peer-deps', tarball, ...others, alias, 'typescript@5.9', '@types/node@26']);

  test('is the installed release', () => {
    const { name } = JSON.parse(readFileSync(join(folder, 'node_modules/cdk8s-plus-28/package.json'), 'utf8'));
    expect(name).toBe(`cdk8s-plus-${release}`);
  });

  test('compiles with the program for a laptop', () => {
    writeFileSync(join(folder, 'main.ts'), TYPESCRIPT);
    const compilerOptions = {
      module: 'commonjs',
      moduleResolution: 'node10',
      strict: true,
      target: 'es2022',
      noEmit: true,
    };
    writeFileSync(join(folder, 'tsconfig.json'), JSON.stringify({ compilerOptions, files: ['main.ts'] }));
    succeed(join(folder, 'node_modules/.bin/tsc'), [], folder);
  });

  test('synthesizes the expected manifest', () => {
    writeFileSync(join(folder, 'main.cjs'), COMMON_JS);
    succeed(process.execPath, ['main.cjs'], folder);
    const documents = readFileSync(join(folder, SYNTHESIZED), 'utf8').split(/^(?=---$)/m);
    const withoutDefault = (text: string) =>
      text.replace(/^ +(shareProcessNamespace: false|revisionHistoryLimit: 10)\n/gm, '');
    expect(documents.map((each) => (/^kind: StatefulSet$/m.test(each) ? each : withoutDefault(each))).join('')).toBe(
      expected,
    );
  });

  test('passes the tests of the constructs', () => testConstructs(folder));
});
