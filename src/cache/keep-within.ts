import { readdirSync, rmSync, statSync } from 'fs';
import { join } from 'path';

/** `force` does not cover a missing parent folder. */
export function remove(file: string): void {
  try {
    rmSync(file, { force: true });
  } catch {
    // Nothing was written there.
  }
}

/**
 * Deletes the oldest entries, and the temporary files of killed runs. Another run may do the same at the same time.
 *
 * @param isEntry matches the names of entries and of their temporary files: the folder may hold other files
 */
export function keepWithin(folders: readonly string[], isEntry: RegExp, maxBytes: number): void {
  const entries = folders.flatMap((folder) => entriesIn(folder, isEntry));
  let total = entries.reduce((sum, { bytes }) => sum + bytes, 0);
  for (const { file, bytes } of entries.sort((a, b) => a.time - b.time)) {
    if (total <= maxBytes) break;
    remove(file);
    total -= bytes;
  }
}

function entriesIn(folder: string, isEntry: RegExp): { file: string; bytes: number; time: number }[] {
  return namesIn(folder)
    .filter((name) => isEntry.test(name))
    .flatMap((name) => {
      const stats = statSync(join(folder, name), { throwIfNoEntry: false });
      return stats === undefined ? [] : [{ file: join(folder, name), bytes: stats.size, time: stats.mtimeMs }];
    });
}

/** Empty where the folder does not exist or is removed meanwhile. */
export function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
