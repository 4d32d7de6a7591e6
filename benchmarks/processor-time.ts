import { spawnSync } from 'child_process';

/** A finished process. */
export interface Run {
  /** Processor time: user and system. */
  readonly seconds: number;
  /** The time that the user waits. */
  readonly elapsed: number;
  readonly output: string;
}

/**
 * Runs a program to its end. bash's `time` prints its processor time to the millisecond. Node reports only its own.
 *
 * @throws Error if the program fails
 */
export function timed(folder: string, program: string, ...args: string[]): Run {
  const script = 'TIMEFORMAT="%3U %3S %3R"; time "$@"';
  const { error, status, stdout, stderr } = spawnSync('bash', ['-c', script, 'bash', program, ...args], {
    cwd: folder,
    encoding: 'utf8',
    env: { ...process.env, LC_ALL: 'C' },
    maxBuffer: 1 << 26,
  });
  if (error !== undefined) throw error;
  if (status !== 0) throw new Error(`${program} ${args.join(' ')} ended with ${status}: ${stdout}${stderr}`);
  const [user, system, elapsed] = stderr.trimEnd().split('\n').at(-1)!.split(' ').map(Number);
  return { seconds: user + system, elapsed, output: stdout };
}

/** The version that a program reports, or undefined if it is not installed. */
export function versionOf(program: string, argument: string): string | undefined {
  const { error, status, stdout } = spawnSync(program, [argument], { encoding: 'utf8' });
  return error !== undefined || status !== 0 ? undefined : stdout.split('\n')[0];
}
