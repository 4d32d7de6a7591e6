import { spawnSync } from 'child_process';
import { readFileSync, rmSync } from 'fs';
import { dirname, join } from 'path';
import { diskFrom } from '../disk';
import { CREDENTIALS } from '../fetch/credentials';
import { GROUP_FILE } from '../temporary-folder';
import { maskText } from '../../manifest/secrets/free-text';
import { linear } from '../../manifest/linear';

/** A large TypeScript app takes a minute on a slow machine. */
const SECONDS = 300;

export interface Command {
  /** For a shell. */
  readonly command: string;
  /** A copy of the repository in a temporary folder. */
  readonly tree: string;
  /** Relative to the copy. */
  readonly folder: string;
  /** Added to the environment. */
  readonly env: NodeJS.ProcessEnv;
}

/** The variables that npm sets for its scripts. The npm of another folder would take them for its own. */
const NPM_VARIABLES = /^(?:INIT_CWD|npm_(?:package|lifecycle)_.*|npm_config_local_prefix)$/i;

export interface CommandFailure {
  readonly reason: string;
  /** Whether it was ended from outside, as at the time limit. */
  readonly isKilled: boolean;
}

/**
 * Starts the commands side by side, and prints a line as each one ends. It is a process of its own, because the checker
 * is synchronous.
 */
const RUNNER = `
const { openSync, readFileSync, writeFileSync, writeSync } = require('fs');
const { groupFile, jobs } = JSON.parse(readFileSync(0, 'utf8'));
writeFileSync(groupFile, String(process.pid));
jobs.forEach(({ command, cwd, env, log }, index) => {
  const output = openSync(log, 'w');
  const report = (end) => writeSync(1, JSON.stringify({ index, ...end }) + '\\n');
  require('child_process')
    .spawn(command, { cwd, env, shell: true, stdio: ['ignore', output, output], windowsHide: true })
    .on('error', ({ message }) => report({ signal: message }))
    .on('exit', (status, signal) => report({ status, signal }));
});`;

interface CommandEnd {
  readonly index: number;
  readonly status?: number | null;
  readonly signal: string | null;
}

/**
 * Runs commands at the same time, each in another copy within one temporary folder, and returns why each has failed, if
 * it has. All their programs are one process group, so that none of them outlives the time limit.
 */
export function runCommands(commands: readonly Command[], seconds = SECONDS): (CommandFailure | undefined)[] {
  const isPosix = process.platform !== 'win32';
  const groupFile = join(dirname(commands[0].tree), GROUP_FILE);
  const inherited = Object.entries(process.env).filter(([name]) => !NPM_VARIABLES.test(name) && name !== CREDENTIALS);
  const jobs = commands.map(({ command, tree, folder, env }) => ({
    command,
    cwd: join(tree, folder),
    env: { ...Object.fromEntries(inherited), ...env },
    log: `${tree}.log`,
  }));
  const { error, stdout } = spawnSync(process.execPath, ['-e', RUNNER], {
    input: JSON.stringify({ groupFile, jobs }),
    env: { ...Object.fromEntries(inherited), NODE_OPTIONS: undefined },
    // An option of the asynchronous `spawn` that this one takes, too.
    ...{ detached: isPosix },
    timeout: seconds * 1000,
    killSignal: 'SIGKILL',
    windowsHide: true,
  });
  if (isPosix) endGroup(groupFile);
  const isLate = (error as NodeJS.ErrnoException | undefined)?.code === 'ETIMEDOUT';
  const lines = String(stdout).match(/^\{.*\}$/gm) ?? [];
  const ends = lines.map((line): CommandEnd => JSON.parse(line));
  return commands.map(({ tree }, index) => {
    const end = ends.find((candidate) => candidate.index === index);
    if (end === undefined) {
      return { reason: isLate ? `it took more than ${seconds} s` : (error?.message ?? 'it was ended'), isKilled: true };
    }
    if (end.status === 0) return undefined;
    const output = Buffer.from(diskFrom().bytesAt(jobs[index].log) ?? []).toString();
    const reason = maskText(errorIn(output, tree) ?? `it ended with ${end.signal ?? `exit code ${end.status}`}`);
    // A shell reports the signal of its program as 128 and its number.
    return { reason, isKilled: end.signal !== null || Number(end.status) > 128 };
  });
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

/** The error in the output of a compiler, node, Bun, Go or Python, with paths as in the repository. */
function errorIn(output: string, tree: string): string | undefined {
  const lines = output
    .replaceAll(`${tree}/`, '')
    .split(/\r?\n/)
    .map((line) => line.trim())
    .filter((line) => line !== '');
  return (
    lines.find((line) => /\berror TS\d+:/.test(line)) ??
    lines.filter((line) => linear(/^(?:[\w.]*(?:Error|Exception)|npm error)\b.*:/).test(line)).at(-1) ??
    lines.find((line) => /^(?:error|panic): /.test(line)) ??
    lines.at(-1)
  );
}
