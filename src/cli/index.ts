#!/usr/bin/env node
import { readFileSync } from 'fs';
import { enableCompileCache } from 'module';
import { extname, join } from 'path';
import { isMainThread } from 'worker_threads';
import { processStreams } from './output/terminal';
import { PACKAGE_FOLDER } from './package-folder';
import { needsRestart, restartWithinLimit } from './process/address-space';
import { proveInWorker } from './threads/main-thread';
import { cacheFolder, cacheFolderIn } from '../cache/folder';

const [command, ...rest] = process.argv.slice(2);
/** ts-node (`npm run cli`) supports neither threads nor compiled code. */
const isCompiled = extname(__filename) === '.js';

if (rest.length === 0 && (command === '--version' || command === '-V')) {
  const { version } = JSON.parse(readFileSync(join(PACKAGE_FOLDER, 'package.json'), 'utf8')) as {
    version: string;
  };
  process.stdout.write(`${version}\n`);
} else if (isMainThread && isCompiled && needsRestart()) {
  restartWithinLimit();
} else if (command === 'prove' && isMainThread && isCompiled) {
  // Only `prove` runs long enough to need other threads. Each begins here.
  proveInWorker(__filename, processStreams());
} else {
  runProgram();
}

/** Loads the program only here: `--version` and the main thread of `prove` do without. */
function runProgram(): void {
  const folder = isCompiled && !rest.includes('--no-cache') && cacheFolderIn(undefined, cacheFolder(process.env));
  if (folder) enableCompileCache(join(folder, 'code'));
  module.require(join(__dirname, 'command-line'));
}
