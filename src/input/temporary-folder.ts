import { spawn } from 'child_process';
import { mkdtempSync, realpathSync, rmSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';

/** In a temporary folder, the file with the number of a process group that must not outlive this process. */
export const GROUP_FILE = 'group';

/**
 * Cleans up if this process is ended, such as by Ctrl-C: its end closes the pipe. A signal handler in this process
 * could not run while it waits for a program.
 */
const CLEANER = `
const [folder] = process.argv.slice(1);
process.stdin.resume().on('close', () => {
  const { readFileSync, rmSync } = require('fs');
  try {
    const group = Number(readFileSync(folder + '/${GROUP_FILE}', 'utf8'));
    if (group > 1) process.kill(-group, 'SIGKILL');
  } catch {}
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});`;

/** Gives a function a temporary folder, which is removed at its end, and also if this process is ended. */
export function inTemporaryFolder<T>(use: (folder: string) => T): T {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'cdk8s-stateful-')));
  const cleaner = spawn(process.execPath, ['-e', CLEANER, folder], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
    windowsHide: true,
  });
  cleaner.unref();
  try {
    return use(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
    cleaner.stdin.destroy();
  }
}
