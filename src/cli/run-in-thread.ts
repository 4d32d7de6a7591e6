import { readFileSync } from 'fs';
import { join } from 'path';
import { type Streams, terminalOn } from './output/terminal';
import { PACKAGE_FOLDER } from './package-folder';
import { availableMemory, type Machine, now } from './process/machine';
import { run } from './program';
import { cacheFolder } from '../cache/folder';
import { openCache } from '../cache/outcomes';

/** Runs the command line in this thread, and returns the exit code. */
export function runInThread(
  streams: Streams,
  threads: Pick<Machine, 'interrupted' | 'processors' | 'startHelpers'>,
): number {
  const { version } = JSON.parse(readFileSync(join(PACKAGE_FOLDER, 'package.json'), 'utf8')) as {
    version: string;
  };
  const core = () => (module.require('./core') as typeof import('./core')).CORE;
  const folder = cacheFolder(process.env);
  const machine: Machine = {
    now,
    memoryUsed: process.memoryUsage.rss,
    memory: availableMemory(),
    openCache,
    ...(folder === undefined ? {} : { cacheFolder: folder }),
    ...threads,
  };
  return run(process.argv.slice(2), core, { ...terminalOn(streams), machine }, version);
}

/** Runs the command line in the main thread. It handles no signals: Ctrl-C ends the process. */
export function runInMainThread(streams: Streams): void {
  const exitCode = runInThread(streams, { interrupted: () => false, processors: 1 });
  // Not process.exit(): it would drop output that a slow reader has not taken yet. An output error has set an exit code
  // of its own by now.
  process.exitCode ??= exitCode;
}
