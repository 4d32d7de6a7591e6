import { ChildProcess, spawn, SpawnOptions } from 'node:child_process';

/** `status` is null if the command could not start, or ran out of time. */
export interface Result {
  readonly status: number | null;
  readonly stdout: string;
  readonly stderr: string;
}

/** The status of a shell that does not find a program. */
export const COMMAND_NOT_FOUND = 127;

export const pause = (seconds: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, seconds * 1000));

/** Starts a process that is killed when this one ends for any reason. */
export function spawnTied(command: readonly string[], options: SpawnOptions = {}): ChildProcess {
  const [program, ...args] =
    process.platform === 'linux' ? ['setpriv', '--pdeathsig', 'KILL', '--', ...command] : command;
  return spawn(program, args, options);
}

/** Collects the output of a process, and kills it after some seconds. */
export function resultOf(child: ChildProcess, seconds: number, input = ''): Promise<Result> {
  const texts = { stdout: '', stderr: '' };
  const streams = ['stdout', 'stderr'] as const;
  for (const stream of streams)
    child[stream]!.setEncoding('utf8').on('data', (text: string) => {
      texts[stream] += text;
    });
  child.stdin!.on('error', () => undefined).end(input);
  const timer = setTimeout(() => {
    texts.stderr += `killed, because it did not end within ${seconds} seconds`;
    child.kill('SIGKILL');
    // Its children may keep the streams open.
    for (const stream of streams) child[stream]!.destroy();
  }, seconds * 1000);
  return new Promise((resolve) =>
    child.on('close', (status) => {
      clearTimeout(timer);
      resolve({ status, ...texts });
    }),
  );
}
