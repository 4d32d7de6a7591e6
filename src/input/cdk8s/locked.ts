import { existsSync, readFileSync } from 'fs';
import { join, posix } from 'path';
import { type App, dependenciesOf, PACKAGE, packageIn } from './apps';
import type { JsonObject } from '../../manifest/objects';
import { object, textIf } from '../../manifest/values';

/** Files with the versions of installed packages, for node and for Python. */
const LOCKS = [
  'package-lock.json',
  'npm-shrinkwrap.json',
  'pnpm-lock.yaml',
  'yarn.lock',
  'uv.lock',
  'poetry.lock',
  'Pipfile.lock',
  'requirements.txt',
];

/** The folder and those above it, up to the root of the repository. */
export const upwardsFrom = (folder: string): string[] =>
  folder === '.' ? ['.'] : [folder, ...upwardsFrom(posix.dirname(folder))];

/**
 * The lock file in which two versions of an app have different packages. In a repository with several projects, only
 * packages that the app names count.
 */
export function differentLock({ folder }: App, old: string, written: string): string | undefined {
  const path = upwardsFrom(folder)
    .flatMap((above) => LOCKS.map((name) => posix.join(above, name)))
    .find((each) => existsSync(join(written, each)));
  const textIn = (tree: string, name: string): string =>
    existsSync(join(tree, name)) ? readFileSync(join(tree, name), 'utf8').replaceAll('\r\n', '\n') : '';
  if (path === undefined || textIn(old, path) === textIn(written, path)) return undefined;
  const names = [old, written].flatMap((tree) => usedIn(packageIn(textIn(tree, posix.join(folder, PACKAGE)))));
  const isSame = (name: string): boolean =>
    versionOf(name, textIn(old, path)) === versionOf(name, textIn(written, path));
  return names.length > 0 && names.every(isSame) ? undefined : path;
}

/** The packages whose code is in the manifests. Some apps have cdk8s among their development dependencies. */
const usedIn = (written: JsonObject): string[] => [
  ...Object.keys(object(written, 'dependencies')),
  ...Object.keys(dependenciesOf(written)).filter((name) => /^(?:constructs|cdk8s(?:-plus-\d+)?)$/.test(name)),
];

/** The version of a package in a lock file: in JSON of npm, or in the lines below the name. */
function versionOf(name: string, lock: string): string {
  const packages = object(packageIn(lock), 'packages');
  const installed = textIf(object(packages, `node_modules/${name}`), 'version');
  if (installed !== undefined) return installed;
  const lines = lock.split('\n').map((line) => line.replace(/^[\s"'/]+/, ''));
  return lines
    .flatMap((line, at) => (line.startsWith(`${name}@`) || line.startsWith(`${name}:`) ? lines.slice(at, at + 3) : []))
    .join('\n');
}
