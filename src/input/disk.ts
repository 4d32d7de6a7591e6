/** Files and folders by the paths that the user sees: on the disk, or as git knows them. */
import { readdirSync, statSync } from 'fs';
import { posix, resolve } from 'path';
import { readFile } from './files';
import { isInside, realPath } from './real-path';
import { cached } from './units/reader';
import type { RepositoryFiles } from './units/repository-files';
import { LIMITS } from '../manifest/limits';

/** All functions follow links. */
export interface Disk {
  readonly kindAt: (path: string) => 'file' | 'folder' | undefined;
  readonly namesIn: (folder: string) => readonly string[];
  /** Undefined if the file cannot be read. */
  readonly bytesAt: (path: string) => Uint8Array | undefined;
  /** An absolute path without links. */
  readonly realPathOf: (path: string) => string;
}

/** @param base the folder that relative paths start from */
export const diskFrom = (base = '.'): Disk => ({
  kindAt: cached((path) => ifPossible(() => (statSync(resolve(base, path)).isDirectory() ? 'folder' : 'file'))),
  namesIn: (folder) => ifPossible(() => readdirSync(resolve(base, folder)).sort()) ?? [],
  bytesAt: cached((path) => ifPossible(() => readFile(resolve(base, path), LIMITS.bytesPerFile).bytes)),
  realPathOf: cached((path) => realPath(resolve(base, path))),
});

function ifPossible<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/**
 * The files that units may refer to. A change must not choose which files of the machine are read, so those outside of
 * the repository have no content.
 *
 * @param allowed files that the user named, which may lie anywhere
 */
export function filesOn(
  disk: Disk,
  repository: string,
  allowed: readonly string[] = [],
): Omit<RepositoryFiles, 'textAt'> {
  const { kindAt, namesIn, realPathOf } = disk;
  const root = realPathOf(repository);
  const isWithin = (path: string): boolean => isInside(root, realPathOf(path));
  /** Follows links within the repository, as charts have them to their dependencies, and reads each folder once. */
  const filesBelow = (folder: string, walked: Set<string>): string[] => {
    if (walked.has(realPathOf(folder))) return [];
    walked.add(realPathOf(folder));
    return namesIn(folder).flatMap((name) => {
      const path = posix.join(folder, name);
      if (kindAt(path) !== 'folder') return path;
      return name.startsWith('.') || name === 'node_modules' || !isWithin(path) ? [] : filesBelow(path, walked);
    });
  };
  return {
    bytesAt: (path) =>
      kindAt(path) === 'file' && (allowed.includes(path) || isWithin(path)) ? disk.bytesAt(path) : undefined,
    exists: (path) => kindAt(path) !== undefined,
    filesBelow: (folder) => filesBelow(folder, new Set()),
  };
}
