/** The files of a commit and of the working tree, and the differences between them. */
import { lstatSync, readlinkSync } from 'fs';
import { join } from 'path';
import { type CommitFile, contentsOf, filesAt } from './commit';
import { type Base, git } from './git';
import { LIMITS } from '../../manifest/limits';
import { diskFrom } from '../disk';

/** One version, by paths from the root of the repository. Files that git ignores are in neither. */
export interface Listing {
  readonly names: readonly string[];
  /** Undefined if the file cannot be read. */
  readonly bytesOf: (name: string) => Uint8Array | undefined;
}

export interface Listings {
  readonly old: Listing;
  readonly new: Listing;
  /** Files that are added, removed or changed, committed or not. */
  readonly changed: ReadonlySet<string>;
  /** The symbolic links of both versions. */
  readonly links: ReadonlySet<string>;
}

/** Larger files are seldom the input of a unit, so they are read only if one asks for them. */
const MAX_AT_ONCE = 1024 * 1024;

/** The commit is not checked out: its unchanged files are read from the working tree. */
export function listingsOf({ root, commit }: Base): Listings {
  const namesOf = (...args: readonly string[]): string[] =>
    git(args, 'the files of the repository cannot be listed', { cwd: root })
      .toString()
      .split('\0')
      .filter((name) => name !== '');
  const before = new Map(filesAt(commit, root).map((file) => [file.name, file]));
  // Unlike `git diff`, this never writes the index. It also names files of which only the time has changed.
  const suspects = new Set([
    ...namesOf('diff-index', '--name-only', '-z', commit),
    ...namesOf('ls-files', '-z', '--others', '--exclude-standard'),
  ]);
  const stats = new Map([...suspects].map((name) => [name, statsOf(join(root, name))]));
  const small = [...suspects].flatMap((name) => before.get(name) ?? []).filter(({ size }) => size <= MAX_AT_ONCE);
  const contents = new Map<string, Uint8Array>(contentsOf(small, root).map((bytes, at) => [small[at].name, bytes]));
  const { bytesAt } = diskFrom(root);
  const isSame = (name: string): boolean => {
    const old = contents.get(name);
    const now = stats.get(name);
    const bytes = now?.isSymbolicLink() ? Buffer.from(readlinkSync(join(root, name))) : old && now && bytesAt(name);
    return old !== undefined && bytes !== undefined && Buffer.compare(old, bytes) === 0;
  };
  const changed = new Set([...suspects].filter((name) => !isSame(name)));
  const oldBytes = (file: CommitFile | undefined): Uint8Array | undefined => {
    if (file === undefined || file.isLink || file.size > LIMITS.bytesPerFile) return undefined;
    return contents.get(file.name) ?? contentsOf([file], root)[0];
  };
  return {
    old: {
      names: [...before.keys()],
      bytesOf: (name) => (changed.has(name) ? oldBytes(before.get(name)) : bytesAt(name)),
    },
    new: {
      names: [...new Set([...before.keys(), ...changed])].filter(
        (name) => !changed.has(name) || stats.get(name)?.isDirectory() === false,
      ),
      bytesOf: bytesAt,
    },
    changed,
    links: new Set([
      ...[...before.values()].flatMap(({ name, isLink }) => (isLink ? name : [])),
      ...[...changed].filter((name) => stats.get(name)?.isSymbolicLink()),
    ]),
  };
}

/** A folder of the path can have become a file. */
function statsOf(path: string): ReturnType<typeof lstatSync> {
  try {
    return lstatSync(path);
  } catch {
    return undefined;
  }
}
