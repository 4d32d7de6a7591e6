import { posix } from 'path';
import { git } from './git';

/**
 * The files below `folder`, by their paths in it, that are still as they were when `output` was last committed. Empty
 * without git, without a repository, or if `output` is not committed as it is.
 */
export function unchangedSinceCommitOf(output: string, folder: string): ReadonlySet<string> {
  const list = (command: string, ...args: string[]): string[] =>
    git([command, '-z', ...args], `git ${command} failed`, { cwd: folder })
      .toString()
      .split('\0')
      .filter(Boolean);
  const path = posix.relative(folder, output);
  try {
    const [commit] = list('log', '-1', '--format=%H', '--', path);
    if (commit === undefined || list('status', '--porcelain', '--ignored', '--', path).length > 0) return new Set();
    const changed = new Set(list('diff', '--name-only', '--relative', commit));
    return new Set(list('ls-files').filter((file) => !changed.has(file)));
  } catch {
    return new Set();
  }
}
