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
  const real = realPath(root);
  const here = withSlashes(relative(real, realPath('.')));
  const follow = (name: string): string => {
    const link = links.size === 0 ? undefined : [name, ...foldersAbove(name)].find((candidate) => links.has(candidate));
    if (link === undefined) return name;
    return posix.join(withSlashes(relative(real, realPath(join(real, link)))), name.slice(link.length));
  };
  return cached((path) => {
    const name = isAbsolute(path)
      ? withSlashes(relative(real, realPath(path)))
      : here === ''
        ? path
        : posix.join(here, path);
    const isOutside = name.startsWith('../');
    // A path can leave the repository and enter it again.
    const inside = isOutside ? withSlashes(relative(real, resolve(real, name))) : name;
    return follow(posix.normalize(inside).replace(/\/$/, '') || '.');
  });
}

export function listedDisk(root: string, { names, bytesOf }: Listing, nameOf: (path: string) => string): Disk {
  const files = new Set(names);
  const folders = new Map<string, Set<string>>([['.', new Set()]]);
  for (const name of names) {
    for (let path = name; path !== '.'; path = posix.dirname(path)) {
      const known = folders.get(posix.dirname(path));
      folders.set(posix.dirname(path), (known ?? new Set<string>()).add(posix.basename(path)));
      if (known !== undefined) break;
    }
  }
  const real = realPath(root);
  // Values that the user names can lie outside, and are the same for both versions.
  const outside = diskFrom(real);
  const isOutside = (name: string): boolean => name.startsWith('../');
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
