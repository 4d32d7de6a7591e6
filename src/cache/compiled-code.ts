import { readFileSync, renameSync, statSync, writeFileSync } from 'fs';
import { createRequire } from 'module';
import { basename, dirname, join, resolve } from 'path';
import { Script } from 'vm';
import { crc32 } from 'zlib';
import { cacheFolderIn } from './folder';
import { keepWithin, remove } from './keep-within';
import { makeFolder } from './make-folder';
import { EXIT } from '../manifest/exit-code';

/** Each command has two entries, of 1 to 2 MB together. */
const MAX_BYTES = 32 * 2 ** 20;
const ENTRY = /^(?=.+\.js-.)[\w.-]+$/;
/** An entry begins with the checksum of the code. */
const CHECKSUM = 4;

/**
 * Loads a bundle as `require` does, with the code that V8 compiled for it in an earlier run. What
 * `module.enableCompileCache` does, but from Node.js 20 on.
 *
 * @param file the path of the bundle. It may load other bundles, with their extension: `require("../prover.js")`
 * @param folder the cache folder of the user
 * @param use such as the name of the command: V8 compiles only functions that are called, so each use has its entries
 */
export function loadCompiled(file: string, folder: string, use: string): void {
  const loaded = new Map<string, { readonly exports: object }>();
  const load = (path: string): object => {
    const known = loaded.get(path);
    if (known !== undefined) return known.exports;
    const module = { exports: {} };
    loaded.set(path, module);
    const others = createRequire(path);
    const require = (name: string): unknown =>
      name.endsWith('.js') ? load(resolve(dirname(path), name)) : others(name);
    scriptOf(path, folder, use).runInThisContext()(module.exports, require, module, path, dirname(path));
    return module.exports;
  };
  load(file);
}

function scriptOf(path: string, folder: string, use: string): Script {
  const text = readFileSync(path, 'utf8');
  // V8 compares its version and flags, but only the length of the text.
  const entry = join(folder, 'code', `${basename(path)}-${use}-${process.version}-${process.arch}-${crc32(text)}`);
  const cachedData = readCode(entry);
  const script = new Script(`(function (exports, require, module, __filename, __dirname) {${text}\n})`, {
    filename: path,
    ...(cachedData === undefined ? {} : { cachedData }),
  });
  if (cachedData === undefined || script.cachedDataRejected) {
    // At the end, when all functions that the command needs are compiled. After a usage error, they are not.
    process.on('exit', (code) => {
      if (code !== EXIT.unreadable) writeCode(entry, folder, script.createCachedData());
    });
  }
  return script;
}

function readCode(entry: string): Buffer | undefined {
  try {
    // V8 trusts the code, so take it only from the user.
    if (statSync(entry).uid !== (process.getuid?.() ?? 0)) return undefined;
    const whole = readFileSync(entry);
    const code = whole.subarray(CHECKSUM);
    return whole.readUInt32LE() === crc32(code) ? code : undefined;
  } catch {
    return undefined;
  }
}

/** Writes under a temporary name first, so that no reader sees half an entry. A failure is ignored. */
function writeCode(entry: string, folder: string, code: Buffer): void {
  const temporary = `${entry}.${process.pid}`;
  try {
    cacheFolderIn(undefined, folder);
    makeFolder(dirname(entry));
    const checksum = Buffer.alloc(CHECKSUM);
    checksum.writeUInt32LE(crc32(code));
    writeFileSync(temporary, Buffer.concat([checksum, code]), { flag: 'wx', mode: 0o600 });
    renameSync(temporary, entry);
    keepWithin([dirname(entry)], ENTRY, MAX_BYTES);
  } catch {
    remove(temporary);
  }
}
