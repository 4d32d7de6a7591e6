import { execFileSync } from 'child_process';
import { LIMITS } from '../../manifest/limits';
import { nearest } from '../../manifest/nearest';
import { UsageError } from '../usage-error';

/** The most bytes that are read of a commit: more than the manifests of one run may have. */
export const MAX_BYTES = 2 * LIMITS.totalBytes;

/** The commit that the files are compared with. */
export interface Base {
  readonly commit: string;
  /** The folder of the repository. */
  readonly root: string;
}

/** The merge base of a revision and HEAD. */
export function baseOf(revision: string): Base {
  const problem = `${revision} is neither a file nor a folder, and this folder is not in a git repository`;
  return { root: git(['rev-parse', '--show-toplevel'], problem).toString().trimEnd(), commit: mergeBase(revision) };
}

const WHOLE_HISTORY = 'fetch the whole history, with git fetch --unshallow (actions/checkout: fetch-depth: 0)';

const isShallow = (): boolean =>
  git(['rev-parse', '--is-shallow-repository'], 'the repository cannot be read').toString().trim() === 'true';

function mergeBase(revision: string): string {
  const known = commitOf(revision);
  return git(['merge-base', known, 'HEAD'], `${revision} and HEAD have no commit in common here: ${WHOLE_HISTORY}`)
    .toString()
    .trimEnd();
}

function commitOf(revision: string): string {
  const problem = `${revision} is neither a file or folder nor a commit of this repository`;
  try {
    return git(['rev-parse', '--verify', '--quiet', '--end-of-options', `${revision}^{commit}`], problem)
      .toString()
      .trimEnd();
  } catch (error) {
    const branches = git(['for-each-ref', '--format=%(refname:short)', 'refs/heads', 'refs/remotes'], problem)
      .toString()
      .split('\n')
      .filter((branch) => branch !== '');
    if (isShallow()) throw new UsageError(`${problem}: ${WHOLE_HISTORY}`);
    throw branches.length === 0
      ? error
      : new UsageError(`${problem}; branches are ${nearest(revision, branches).join(', ')}`);
  }
}

/** The URLs of the remotes of a repository. None if git cannot say. */
export function remotesOf(root: string): string[] {
  try {
    const lines = git(['config', '--get-regexp', '^remote\\..*\\.url$'], 'there is no remote', {
      cwd: root,
    }).toString();
    return lines.split('\n').flatMap((line) => /^\S+ (.+)$/.exec(line)?.[1] ?? []);
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}

export interface GitOptions {
  readonly cwd?: string;
  readonly input?: string;
  /** Added to the environment. */
  readonly env?: NodeJS.ProcessEnv;
}

/** Runs git. Returns its output, or throws an error that begins with `problem`. */
export function git(args: readonly string[], problem: string, { env, ...options }: GitOptions = {}): Buffer {
  try {
    return execFileSync('git', args, {
      ...options,
      env: { ...process.env, ...env },
      maxBuffer: MAX_BYTES,
      stdio: ['pipe', 'pipe', 'pipe'],
    });
  } catch (error) {
    const { code, stderr } = error as { readonly code?: unknown; readonly stderr?: Buffer };
    if (code === 'ENOENT') throw new UsageError('git is needed to compare with a commit, and cannot be run');
    const gitError = String(stderr ?? '')
      .trim()
      .split('\n')[0]
      .replace(/^fatal: /, '');
    throw new UsageError(gitError === '' ? problem : `${problem} (git: ${gitError})`);
  }
}
