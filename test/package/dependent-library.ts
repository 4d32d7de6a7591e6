import { mkdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { ROOT } from './packed';
import { succeed } from './shell';

const SOURCE = `import { StatefulDatabase } from 'cdk8s-stateful';

export interface ShopProps {
  readonly database: StatefulDatabase;
}
`;

/**
 * Compiles a construct library with jsii, in a project that has installed the package. Returns the type that jsii found
 * for a property of our class.
 */
export function compileDependentLibrary(project: string): string {
  const folder = join(project, 'library');
  const versionOf = (name: string): string =>
    JSON.parse(readFileSync(join(project, 'node_modules', name, 'package.json'), 'utf8')).version;
  const versions = Object.fromEntries(
    ['cdk8s-stateful', 'cdk8s', 'cdk8s-plus-28', 'constructs'].map((name) => [name, versionOf(name)]),
  );
  mkdirSync(folder);
  writeFileSync(join(folder, 'index.ts'), SOURCE);
  writeFileSync(
    join(folder, 'package.json'),
    JSON.stringify({
      name: 'shop',
      version: '1.0.0',
      license: 'Apache-2.0',
      author: 'shop',
      repository: { type: 'git', url: 'https://example.com/shop.git' },
      main: 'index.js',
      types: 'index.d.ts',
      peerDependencies: versions,
      devDependencies: versions,
      jsii: { outdir: 'dist', targets: {}, tsc: { types: [] } },
    }),
  );
  succeed(join(ROOT, 'node_modules/.bin/jsii'), [], folder);
  return JSON.parse(readFileSync(join(folder, '.jsii'), 'utf8')).types['shop.ShopProps'].properties[0].type.fqn;
}
