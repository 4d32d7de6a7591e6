import { posix, sep } from 'path';

/** A path with `/` between folders, as all paths of units have it. */
export const withSlashes = (path: string): string => (sep === '/' ? path : path.replaceAll(sep, '/'));

/** A relative path without empty names, `.` or `..`. Most are such, and `posix.join` takes long to see that. */
const NORMAL = /^[^./][^/]*(?:\/[^./][^/]*)*$/;

/** `posix.join` without the slash that a folder may end in. An absolute path stays one. */
export function joined(folder: string, reference: string): string {
  if (NORMAL.test(reference) && NORMAL.test(folder)) return `${folder}/${reference}`;
  const path = posix.isAbsolute(reference) ? posix.normalize(reference) : posix.join(folder, reference);
  return path.length > 1 && path.endsWith('/') ? path.slice(0, -1) : path;
}

export const folderOf = (path: string): string => posix.dirname(path);

export function isBelow(folder: string, path: string): boolean {
  if (folder === '.') return !path.startsWith('../') && !posix.isAbsolute(path);
  return path.startsWith(folder.endsWith('/') ? folder : `${folder}/`);
}

/** Whether a path is below one of these folders. */
export function isInFolders(folders: ReadonlySet<string>, path: string): boolean {
  const above = posix.dirname(path);
  return above !== path && (folders.has(above) || isInFolders(folders, above));
}

/** The folders that a path lies in, the nearest first. */
export function foldersAbove(path: string): string[] {
  const above = posix.dirname(path);
  return above === path || posix.basename(path) === '..' ? [] : [above, ...foldersAbove(above)];
}

/**
 * The path of a file from a folder that it lies in. Faster than `posix.relative`, which asks for the working folder.
 */
export const pathIn = (folder: string, path: string): string =>
  folder === '.' ? path : path.slice(folder.length + (folder.endsWith('/') ? 0 : 1));
