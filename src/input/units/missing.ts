import { posix } from 'path';
import { isBelow, joined } from './paths';
import type { Reader } from './reader';

/** Whether every clone lacks a path: it is in the repository, in no submodule, and no URL or template. */
export function isMissingEverywhere(path: string, { repository, exists, textAt, isAdded }: Reader): boolean {
  if (exists(path) || isAdded(path) || /[${:]/.test(path)) return false;
  const fromRoot = posix.relative(repository, path);
  if (fromRoot.startsWith('..')) return false;
  const settings = textAt(joined(repository, '.gitmodules')) ?? '';
  const submodules = [...settings.matchAll(/^[ \t]*path *= *(\S(?:.*\S)?)/gm)].map(([, folder]) => folder);
  return !submodules.some((folder) => folder === fromRoot || isBelow(folder, fromRoot));
}
