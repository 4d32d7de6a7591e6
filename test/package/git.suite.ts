import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { pathToFileURL } from 'url';
import { compileDependentLibrary } from './dependent-library';
import { peers, project, ROOT } from './packed';
import { COMMON_JS, expectedManifest, SYNTHESIZED } from './programs';
import { succeed } from './shell';

// Installs the package from its git repository, as npm clones and builds it. npm uses the last commit, not the work tree.
const folder = project([`git+${pathToFileURL(ROOT).href}`, ...peers('lowest')]);

test('the package installed from git synthesizes the expected manifest and runs `prove`', () => {
  writeFileSync(join(folder, 'main.cjs'), COMMON_JS);
  succeed(process.execPath, ['main.cjs'], folder);
  expect(readFileSync(join(folder, SYNTHESIZED), 'utf8')).toBe(expectedManifest());
  expect(
    succeed(join(folder, 'node_modules/.bin/cdk8s-stateful'), ['prove', 'dist', '--scenario', 'bootstrap'], folder),
  ).toMatch(/^Exit 0: /m);
});

test('a construct library can depend on it', () => {
  expect(compileDependentLibrary(folder)).toBe('cdk8s-stateful.StatefulDatabase');
});

test('it describes the same types as the package that jsii compiles as a whole', () => {
  const typesIn = (root: string): unknown => JSON.parse(readFileSync(join(root, '.jsii'), 'utf8')).types;
  expect(typesIn(join(folder, 'node_modules/cdk8s-stateful'))).toEqual(typesIn(ROOT));
});
