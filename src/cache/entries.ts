import { createHash, randomUUID } from 'crypto';
import { mkdirSync, readFileSync, readdirSync, renameSync, writeFileSync } from 'fs';
import { dirname, extname, join } from 'path';
import { remove } from './keep-within';

// Cache files: each holds a text after its digest. An unreadable entry counts as absent, and a failed write is ignored.

export const sha256 = (text: string | Uint8Array): string => createHash('sha256').update(text).digest('hex');

/** The text of an entry, or undefined where it is missing or corrupt. */
export function readEntry(file: string): string | undefined {
  try {
    const whole = readFileSync(file, 'utf8');
    const end = whole.indexOf('\n');
    const text = whole.slice(end + 1);
    return whole.slice(0, end) === sha256(text) ? text : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Writes under a temporary name first, so that no reader sees half an entry; of two concurrent writers, either may win.
 */
export function writeEntry(file: string, text: string): void {
  const temporary = `${file}.${randomUUID()}.tmp`;
  try {
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    writeFileSync(temporary, `${sha256(text)}\n${text}`, { flag: 'wx', mode: 0o600 });
    renameSync(temporary, file);
  } catch {
    remove(temporary);
  }
}

/** The digest of the published code, which projenrc/bundle.js writes into it. Absent if run from source. */
declare const CODE_DIGEST: string | undefined;

/**
 * A digest of the code in these folders and of these dependencies, so that a change of the code invalidates the cache.
 * In the package, it is one of all code.
 */
export function codeDigest(folders: readonly string[], modules: readonly string[] = []): string {
  if (typeof CODE_DIGEST === 'string') return CODE_DIGEST;
  const hash = createHash('sha256');
  const ending = extname(__filename);
  for (const folder of folders) {
    const root = join(__dirname, '..', folder);
    const files = readdirSync(root, { recursive: true, encoding: 'utf8' })
      .filter((file) => extname(file) === ending && !file.endsWith('.d.ts'))
      .sort();
    for (const file of files) hash.update(file).update(readFileSync(join(root, file)));
  }
  for (const name of modules) hash.update(name).update(readFileSync(require.resolve(name)));
  return hash.digest('hex');
}
