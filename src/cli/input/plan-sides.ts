import { existsSync } from 'fs';
import { type ClusterOptions, whereOf } from '../../environment/options';
import { findMergeBase, messagesSince, resolveCommit } from '../../input/git/git';
import { type Merge, readMerge } from '../../input/merge';
import { commitOf, twoFolders, type Versions, withCommit } from '../../input/merge/versions';
import { meansFor } from '../../input/repository';
import { UsageError } from '../../input/usage-error';
import { fetchOptions } from '../flags/fetch';
import type { Terminal } from '../output/terminal';
import { type EarlierSettings, earlierSettingsIn, ignoredBy, type SettingsFlags } from '../settings';

interface Request {
  readonly flags: SettingsFlags;
  readonly where: ClusterOptions;
  readonly terminal: Terminal;
}

/** The commits of a change. */
export interface Commits {
  readonly messages: string;
  /** Whether the target branch lets them accept a consequence. */
  readonly mayAccept: boolean;
}

/** Reads two files or folders; or a commit, and the part of the repository that is compared with it. */
export function withMerge<T>(
  first: string,
  second: string | undefined,
  { flags, where, terminal }: Request,
  use: (merge: Merge, earlier: EarlierSettings, commits?: Commits) => T,
): T {
  const { render: renders = true, unit = [], settings } = flags;
  const finding = { stdin: terminal.stdin, isIgnored: ignoredBy(settings) };
  const fetches = ({ fetch = false }: EarlierSettings): boolean => flags.fetch ?? fetch;
  const read = (versions: Versions, earlier: EarlierSettings, commits?: Commits): T => {
    const means = meansFor([versions.before.path, versions.after.path], {
      kubernetes: whereOf(where).kubernetes.version,
      renders,
      progress: terminal.progress,
      ...(fetches(earlier) && { fetch: fetchOptions(terminal) }),
    });
    const { fetchFrom } = earlier;
    return use(readMerge(versions, { ...means, unit, fetchFrom, isIgnored: finding.isIgnored }), earlier, commits);
  };
  if (existsSync(first)) {
    if (second === undefined) {
      throw new UsageError(
        `${first} is a file or directory: name what it is compared with, as in plan OLD NEW, or a commit`,
      );
    }
    const versions = twoFolders(first, second, finding);
    return read(versions, earlierSettingsIn(versions.before.disk, first));
  }
  const commit = commitOf(findMergeBase(first));
  const earlier = earlierSettingsIn(commit.before, '.');
  // Not from the merge base, which an author can choose by starting from an old commit.
  const tip = resolveCommit(first);
  const target = tip === commit.base.commit ? commit : commitOf({ ...commit.base, commit: tip });
  const mayAccept = earlierSettingsIn(target.before, '.').acceptInCommits ?? true;
  const mayInstall = fetches(earlier) || process.env.CDK8S_STATEFUL_INSTALL === 'true';
  const options = { mayRun: renders, needsOldApp: fetches(earlier), mayInstall, terminal };
  return withCommit(commit, second ?? '.', finding, options, (versions) =>
    read(versions, earlier, { messages: messagesSince(commit.base), mayAccept }),
  );
}
