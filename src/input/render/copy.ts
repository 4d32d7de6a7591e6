import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join, parse, relative, resolve, sep } from 'path';
import type { ProgramFailure, ProgramResult } from './run-program';
import { reason } from '../reason';
import { type Copy, SLASH } from '../units/repository-files';

/** Gives a function an empty folder, which is removed at its end. */
export function inScratchFolder<T>(use: (folder: string) => T): T | ProgramFailure {
  let folder: string | undefined;
  try {
    folder = realpathSync(mkdtempSync(join(tmpdir(), 'cdk8s-stateful-')));
    return use(folder);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    return { cause: 'no room', reason: `a copy of it cannot be written to ${tmpdir()}: ${reason(error)}` };
  } finally {
    if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
  }
}

/**
 * Renders among files that are written to a temporary folder. An error names them by their own paths.
 *
 * @param render gets the function that leads from a path to its copy
 */
export const inCopy = (copy: Copy, render: (copied: (path: string) => string) => ProgramResult): ProgramResult =>
  inScratchFolder((root) => {
    // With the whole path, references such as ../base lead to the same files as in the repository.
    const copied = (path: string): string => join(root, resolve(path).slice(parse(resolve(path)).root.length));
    const files = [...copy].map(([path, content]) => ({ file: copied(path), content }));
    for (const folder of new Set(files.map(({ file }) => dirname(file)))) mkdirSync(folder, { recursive: true });
    for (const { file, content } of files) writeFileSync(file, content);
    const result = render(copied);
    if (result.reason === undefined) return result;
    let message = result.reason;
    const prefixes = [relative('.', copied('.')) + sep, copied('.') + sep, relative('.', root), root];
    for (const prefix of prefixes) message = message.replaceAll(prefix, '');
    // A file from another folder has its whole path in its name, with escaped slashes.
    return { ...result, reason: message.replaceAll(SLASH, '/') };
  });
