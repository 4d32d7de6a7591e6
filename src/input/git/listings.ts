/** The files of a commit and of the working tree, and the differences between them. */
import { lstatSync, readlinkSync } from 'fs';
import { join } from 'path';
import { type CommitFile, readBlobs, listCommit } from './commit';
import { type Base, git } from './git';
import { LIMITS } from '../../manifest/limits';
import { diskFrom } from '../disk';
import { unique } from '../../manifest/grouped';

/** One version, by paths from the root of the repository. Files that git ignores are in neither. */
export interface Listing {
  readonly names: readonly string[];
  /** Undefined if the file cannot be read. */
  readonly bytesOf: (name: string) => Uint8Array | undefined;
}

export interface Listings {
  readonly before: Listing;
  readonly after: Listing;
  /** Files that are added, removed or changed, committed or not. */
  readonly changed: ReadonlySet<string>;
  /** The symbolic links of both versions. */
  readonly links: ReadonlySet<string>;
}

/** Larger files are seldom the input of a unit, so they are read only if one asks for them. */
const MAX_PRELOADED_BYTES = 1024 * 1024;

/** The commit is not checked out: its unchanged files are read from the working tree. */
export function listVersions(base: Base): Listings {
  const { root, commit } = base;
  const { bytesAt } = diskFrom(root);
  const committed = new Map(listCommit(commit, root).map((file) => [file.name, file]));
  const candidates = listPossiblyChanged(base);
  const stats = new Map(candidates.map((name) => [name, statsOf(join(root, name))]));
  const preloaded = preload(
    candidates.flatMap((name) => committed.get(name) ?? []),
    root,
  );

  const isChanged = (name: string): boolean => {
    const before = preloaded.get(name);
    const stat = stats.get(name);
    if (before === undefined || stat === undefined) return true;
    const after = stat.isSymbolicLink() ? Buffer.from(readlinkSync(join(root, name))) : bytesAt(name);
    return after === undefined || Buffer.compare(before, after) !== 0;
  };
  const changed = new Set(candidates.filter(isChanged));

  const committedBytes = (name: string): Uint8Array | undefined => {
    if (!changed.has(name)) return bytesAt(name);
    const file = committed.get(name);
    if (file === undefined || file.isLink || file.size > LIMITS.bytesPerFile) return undefined;
    return preloaded.get(name) ?? readBlobs([file], root)[0];
  };
  const isInWorkingTree = (name: string): boolean => !changed.has(name) || stats.get(name)?.isDirectory() === false;
  const isLink = (name: string) =>
    committed.get(name)?.isLink || (changed.has(name) && stats.get(name)?.isSymbolicLink());
  const names = unique([...committed.keys(), ...changed]);
  return {
    before: { names: [...committed.keys()], bytesOf: committedBytes },
    after: { names: names.filter(isInWorkingTree), bytesOf: bytesAt },
    changed,
    links: new Set(names.filter(isLink)),
  };
}

/** Unlike `git diff`, this never writes the index. So it also names files of which only the time has changed. */
function listPossiblyChanged({ root, commit }: Base): string[] {
  const list = (...args: readonly string[]): string[] => {
    const output = git(args, 'the files of the repository cannot be listed', { cwd: root }).toString();
    return output.split('\0').filter((name) => name !== '');
  };
  const tracked = list('diff-index', '--name-only', '-z', commit);
  const untracked = list('ls-files', '-z', '--others', '--exclude-standard');
  return unique([...tracked, ...untracked]);
}

/** The committed contents of the small files, by their names. */
function preload(files: readonly CommitFile[], root: string): ReadonlyMap<string, Uint8Array> {
  const small = files.filter(({ size }) => size <= MAX_PRELOADED_BYTES);
  const contents = readBlobs(small, root);
  return new Map(small.map(({ name }, index) => [name, contents[index]]));
}

/** A folder of the path can have become a file. */
function statsOf(path: string): ReturnType<typeof lstatSync> {
  try {
    return lstatSync(path);
  } catch {
    return undefined;
  }
}
