import { spawnSync } from 'child_process';
import { ROOT } from './files';

/** A failure whose message is all that the developer needs. */
export class Failure extends Error {}

/** Runs a program in the repository, with its output on ours. Throws unless it succeeds. */
export function run(program: string, args: readonly string[], env: Readonly<Record<string, string>> = {}): void {
  const { error, status, signal } = spawnSync(program, args, {
    cwd: ROOT,
    stdio: 'inherit',
    env: { ...process.env, ...env },
  });
  if (error !== undefined) throw new Failure(`${program} did not start: ${error.message}`);
  if (status !== 0) throw new Failure(`${[program, ...args].join(' ')} ended with ${signal ?? status}`);
}

export function runMain(main: (args: readonly string[]) => void): void {
  try {
    main(process.argv.slice(2));
  } catch (error) {
    if (!(error instanceof Failure)) throw error;
    console.error(error.message);
    process.exitCode = 1;
  }
}
