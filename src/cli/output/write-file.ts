import { accessSync, appendFileSync, constants, lstatSync, renameSync, rmSync, writeFileSync } from 'fs';
import { basename, dirname, join } from 'path';
import { parentPort } from 'worker_threads';
import { reason } from '../../input/reason';
import { UsageError } from '../../input/usage-error';
import type { Unfinished } from '../threads/data';

/** Writes a file whole or not at all, so that no reader sees half a report. */
export function writeFile(path: string, content: string | Uint8Array | Iterable<string>): void {
  refuseUnwritable(path);
  const temporary = join(dirname(path), `.${basename(path)}.${process.pid}.tmp`);
  const begun: Unfinished = { temporary };
  parentPort?.postMessage(begun);
  try {
    writeFileSync(temporary, '', { flag: 'wx' });
    for (const piece of typeof content === 'string' || content instanceof Uint8Array ? [content] : content)
      appendFileSync(temporary, piece);
    renameSync(temporary, path);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw new UsageError(`${path} cannot be written: ${reason(error)}`);
  }
}

/** Called before a long run whose purpose is the file. */
export function refuseUnwritable(path: string): void {
  try {
    const existing = lstatSync(path, { throwIfNoEntry: false });
    if (existing && !existing.isFile())
      throw new UsageError(`${path} is not a regular file, so nothing is written over it`);
    accessSync(dirname(path), constants.W_OK + constants.X_OK);
  } catch (error) {
    throw error instanceof UsageError ? error : new UsageError(`${path} cannot be written: ${reason(error)}`);
  }
}
