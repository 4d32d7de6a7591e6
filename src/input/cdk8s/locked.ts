import { existsSync, readFileSync } from 'fs';
import { join, posix } from 'path';
import { type App, dependenciesOf, PACKAGE, packageIn, parseJson } from './apps';
import { typed } from '../../manifest/api/typed';
import type { NpmPackage } from '../../manifest/api/types';
import { isBelow } from '../units/paths';

/** Files with the versions of installed packages. */
export const LOCKS = [
  'package-lock.json',
  'npm-shrinkwrap.json',
  'pnpm-lock.yaml',
  'yarn.lock',
  'bun.lock',
  'bun.lockb',
  'deno.lock',
  'go.mod',
  'go.sum',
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
 *
 * @param files the source files of the new version
 */
export function differentLock(
  { folder }: App,
  oldTree: string,
  newTree: string,
  files: readonly string[],
): string | undefined {
  const isLock = (path: string): boolean => existsSync(join(newTree, path));
  const nearest = upwardsFrom(folder)
    .map((above) => LOCKS.map((name) => posix.join(above, name)).filter(isLock))
    .find((locks) => locks.length > 0);
  const path = nearest?.find((lock) => readText(oldTree, lock) !== readText(newTree, lock));
  if (path === undefined) return undefined;
  const before = readText(oldTree, path);
  const after = readText(newTree, path);
  const names = [oldTree, newTree].flatMap((tree) => usedIn(packageIn(readText(tree, posix.join(folder, PACKAGE)))));
  if (importsLibrary(newTree, folder, files)) names.push(LIBRARY);
  const oldVersion = lockedVersions(before);
  const newVersion = lockedVersions(after);
  const isReadable = names.some((name) => newVersion(name) !== '');
  return isReadable && names.every((name) => oldVersion(name) === newVersion(name)) ? undefined : path;
}

const LIBRARY = 'cdk8s-stateful';

/** As a development dependency, it may also be only the checker. */
const importsLibrary = (tree: string, folder: string, files: readonly string[]): boolean =>
  files.some((name) => isBelow(folder, name) && /["']cdk8s-stateful["']/.test(readText(tree, name)));

/** A package of the app whose installed version is not the version in the lock file. */
export function outdatedPackage({ folder }: App, tree: string, lock: string): string | undefined {
  const locked = lockedVersions(readText(tree, lock));
  return [...usedIn(packageIn(readText(tree, posix.join(folder, PACKAGE)))), LIBRARY].find((name) => {
    const texts = upwardsFrom(folder).map((above) => readText(tree, posix.join(above, 'node_modules', name, PACKAGE)));
    const installed = texts.flatMap((text) => packageIn(text).version ?? []);
    // Workspaces and files are locked by their paths.
    const versions: string[] = locked(name).match(/(?<![\d.^~])\d+\.\d+\.\d+(?:[-+][\w.+-]+)?/g) ?? [];
    return versions.length > 0 && installed.length > 0 && !installed.some((version) => versions.includes(version));
  });
}

/** The packages whose code is in the manifests. Some apps have cdk8s among their development dependencies. */
const usedIn = (npmPackage: NpmPackage): string[] => [
  ...Object.keys(npmPackage.dependencies ?? {}),
  ...Object.keys(dependenciesOf(npmPackage)).filter((name) => /^(?:constructs|cdk8s(?:-plus-\d+)?)$/.test(name)),
];

/** Empty if the file is missing. */
const readText = (tree: string, name: string): string =>
  existsSync(join(tree, name)) ? readFileSync(join(tree, name), 'utf8').replaceAll('\r\n', '\n') : '';

/** Finds the version of a package in a lock file: in JSON of npm, or in the lines below the name. */
function lockedVersions(lock: string): (name: string) => string {
  const { packages = {} } = typed(parseJson(lock), 'NpmLock');
  const lines = lock.split('\n').map((line) => line.replace(/^[\s"'/]+/, ''));
  return (name) => {
    const { version } = typed(packages[`node_modules/${name}`], 'NpmPackage');
    if (version !== undefined) return version;
    const namesPackage = (line: string) => ['@', ':', '":'].some((end) => line.startsWith(name + end));
    return lines.flatMap((line, index) => (namesPackage(line) ? lines.slice(index, index + 3) : [])).join('\n');
  };
}
