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
export function findMergeBase(revision: string): Base {
  const problem = `${revision} is neither a file nor a directory, and this directory is not in a git repository`;
  const root = gitText(['rev-parse', '--show-toplevel'], problem);
  const noMergeBase = `${revision} and HEAD have no commit in common here: ${WHOLE_HISTORY}`;
  const commit = gitText(['merge-base', resolveCommit(revision), 'HEAD'], noMergeBase);
  return { root, commit };
}

const WHOLE_HISTORY = 'fetch the whole history, with git fetch --unshallow (actions/checkout: fetch-depth: 0)';

const isShallow = (): boolean =>
  gitText(['rev-parse', '--is-shallow-repository'], 'the repository cannot be read') === 'true';

export function resolveCommit(revision: string): string {
  const problem = `${revision} is neither a file or directory nor a commit of this repository`;
  try {
    return gitText(['rev-parse', '--verify', '--quiet', '--end-of-options', `${revision}^{commit}`], problem);
  } catch (error) {
    const branches = gitText(['for-each-ref', '--format=%(refname:short)', 'refs/heads', 'refs/remotes'], problem);
    if (isShallow()) throw new UsageError(`${problem}: ${WHOLE_HISTORY}`);
    if (branches === '') throw error;
    throw new UsageError(`${problem}; branches are ${nearest(revision, branches.split('\n')).join(', ')}`);
  }
}

/** The URLs of the remotes of a repository. None if git cannot say. */
export function listRemotes(root: string): string[] {
  try {
    const settings = gitText(['config', '--get-regexp', '^remote\\..*\\.url$'], 'there is no remote', { cwd: root });
    return settings.split('\n').flatMap((line) => /^\S+ (.+)$/.exec(line)?.[1] ?? []);
  } catch (error) {
    if (error instanceof UsageError) return [];
    throw error;
  }
}

const gitText = (args: readonly string[], problem: string, options?: GitOptions): string =>
  git(args, problem, options).toString().trimEnd();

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

/** The messages of the commits of a change. A shallow clone lacks the earlier ones. */
export const messagesSince = ({ commit }: Base): string =>
  gitText(['log', '--no-show-signature', '--format=%B', `${commit}..HEAD`, '--'], 'the commits cannot be read');
