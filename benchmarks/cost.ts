/** The processor time and the peak memory of the bundled command line. */
import { spawnSync } from 'child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { compiledInto, ENVIRONMENT } from '../test/cli/compiled';
import makeRunFolders from '../test/explored-once-folder';

/** Prints both when the process ends. */
const COUNTER = `if (require('worker_threads').isMainThread) process.on('exit', () => {
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  require('fs').writeSync(2, '\\n' + (userCPUTime + systemCPUTime) / 1e6 + ' ' + maxRSS / 1e3);
});`;

export interface Cost {
  readonly exitCode: number | null;
  readonly seconds: number;
  readonly megabytes: number;
}

/** Bundles the package into a temporary folder. */
export function withPackage(use: (folder: string, program: string) => void): void {
  makeRunFolders();
  const folder = mkdtempSync(join(tmpdir(), 'benchmark-'));
  try {
    writeFileSync(join(folder, 'counter.js'), COUNTER);
    use(folder, compiledInto(folder));
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** Runs Node with these arguments. The folder is that of `withPackage`. */
export function costOf(folder: string, ...args: string[]): Cost {
  const { status, stderr } = spawnSync(process.execPath, ['--require', join(folder, 'counter.js'), ...args], {
    encoding: 'utf8',
    env: ENVIRONMENT,
    maxBuffer: 1 << 28,
  });
  const [seconds, megabytes] = stderr.trimEnd().split('\n').at(-1)!.split(' ').map(Number);
  return { exitCode: status, seconds, megabytes };
}
