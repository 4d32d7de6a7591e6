import { spawnSync } from 'child_process';
import { readFileSync, rmSync } from 'fs';
import { dirname, join } from 'path';
import { LIMITS } from '../../manifest/limits';
import { CREDENTIALS } from '../fetch/credentials';
import { GROUP_FILE } from '../temporary-folder';

/** A large TypeScript app takes a minute on a slow machine. */
const SECONDS = 300;

export interface CommandContext {
  /** A copy of the repository in a temporary folder. */
  readonly tree: string;
  /** Relative to the copy. */
  readonly folder: string;
  /** Added to the environment. */
  readonly env: NodeJS.ProcessEnv;
}

/** The variables that npm sets for its scripts. The npm of another folder would take them for its own. */
const OF_NPM = /^(?:INIT_CWD|npm_(?:package|lifecycle)_.*|npm_config_local_prefix)$/i;

/**
 * Runs a shell command, and returns why it has failed, if it has. The shell and all programs that it starts are a group
 * of their own, so that none of them outlives the time limit.
 */
export function runCommand(
  command: string,
  { tree, folder, env }: CommandContext,
  seconds = SECONDS,
): string | undefined {
  const isPosix = process.platform !== 'win32';
  const groupFile = join(dirname(tree), GROUP_FILE);
  const inherited = Object.entries(process.env).filter(([name]) => !OF_NPM.test(name) && name !== CREDENTIALS);
  const { status, signal, error, stdout, stderr } = spawnSync(
    isPosix ? `echo $$ > "$CDK8S_STATEFUL_GROUP"\n${command}` : command,
    {
      cwd: join(tree, folder),
      shell: true,
      // An option of the asynchronous `spawn` that this one takes, too.
      ...{ detached: isPosix },
      env: { ...Object.fromEntries(inherited), CDK8S_STATEFUL_GROUP: groupFile, ...env },
      stdio: ['ignore', 'pipe', 'pipe'],
      timeout: seconds * 1000,
      killSignal: 'SIGKILL',
      maxBuffer: LIMITS.totalBytes,
      windowsHide: true,
    },
  );
  if (isPosix) endGroup(groupFile);
  if ((error as NodeJS.ErrnoException | undefined)?.code === 'ETIMEDOUT') return `it took more than ${seconds} s`;
  if (error !== undefined) return error.message;
  if (status === 0) return undefined;
  return errorIn(`${stdout}\n${stderr}`, tree) ?? `it ended with ${signal ?? `exit code ${status}`}`;
}

/** Ends what the command has left behind. */
function endGroup(file: string): void {
  try {
    const group = Number(readFileSync(file, 'utf8'));
    if (group > 1) process.kill(-group, 'SIGKILL');
  } catch {
    // Usually nothing is left.
  }
  rmSync(file, { force: true });
}

/** The error in the output of a compiler, node or python, with paths as in the repository. */
function errorIn(output: string, tree: string): string | undefined {
  const lines = output
    .replaceAll(`${tree}/`, '')
    .split(/\r?\n/)
    .map((line) => line.trim())
    .filter((line) => line !== '');
  return (
    lines.find((line) => /\berror TS\d+:/.test(line)) ??
    lines.filter((line) => /^(?:[\w.]*(?:Error|Exception)|npm error)\b.*:/.test(line)).at(-1) ??
    lines.at(-1)
  );
}
