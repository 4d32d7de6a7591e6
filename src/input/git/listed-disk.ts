/** A version of a repository as files and folders, without a checkout. */
import { isAbsolute, join, posix, relative, resolve } from 'path';
import type { Listing } from './listings';
import { type Disk, diskFrom } from '../disk';
import { realPath } from '../real-path';
import { foldersAbove, withSlashes } from '../units/paths';
import { cached } from '../units/reader';

/**
 * Makes a function from paths as the user sees them to those from the root of the repository. Links are followed as the
 * working tree has them.
 */
export function namesFrom(root: string, links: ReadonlySet<string>): (path: string) => string {
  const realRoot = realPath(root);
  const fromRoot = (absolute: string): string => withSlashes(relative(realRoot, absolute));
  const workingFolder = fromRoot(realPath('.'));
  const followLink = (name: string): string => {
    if (links.size === 0) return name;
    const link = [name, ...foldersAbove(name)].find((candidate) => links.has(candidate));
    if (link === undefined) return name;
    const target = fromRoot(realPath(join(realRoot, link)));
    return posix.join(target, name.slice(link.length));
  };
  return cached((path) => {
    let name = path;
    if (isAbsolute(path)) name = fromRoot(realPath(path));
    else if (workingFolder !== '') name = posix.join(workingFolder, path);
    // A path can leave the repository and enter it again.
    if (isOutside(name)) name = fromRoot(resolve(realRoot, name));
    return followLink(posix.normalize(name).replace(/\/$/, '') || '.');
  });
}

const isOutside = (name: string): boolean => name.startsWith('../');

/** The entries of each folder that has one of the files, at any depth. */
function listFolders(files: readonly string[]): ReadonlyMap<string, ReadonlySet<string>> {
  const folders = new Map<string, Set<string>>([['.', new Set()]]);
  for (const file of files) {
    for (let path = file; path !== '.'; path = posix.dirname(path)) {
      const entries = folders.get(posix.dirname(path));
      if (entries !== undefined) {
        entries.add(posix.basename(path));
        break;
      }
      folders.set(posix.dirname(path), new Set([posix.basename(path)]));
    }
  }
  return folders;
}

/** @param nameOf leads from a path as the user sees it to that from the root of the repository */
export function listedDisk(root: string, { names, bytesOf }: Listing, nameOf: (path: string) => string): Disk {
  const files = new Set(names);
  const folders = listFolders(names);
  const real = realPath(root);
  // Values that the user names can lie outside, and are the same for both versions.
  const outside = diskFrom(real);
  return {
    kindAt: (path) => {
      const name = nameOf(path);
      if (isOutside(name)) return outside.kindAt(name) === 'file' ? 'file' : undefined;
      if (folders.has(name)) return 'folder';
      if (!files.has(name)) return undefined;
      return 'file';
    },
    namesIn: (folder) => [...(folders.get(nameOf(folder)) ?? [])].sort(),
    bytesAt: (path) => (isOutside(nameOf(path)) ? outside.bytesAt(nameOf(path)) : bytesOf(nameOf(path))),
    realPathOf: (path) => join(real, nameOf(path)),
  };
}
