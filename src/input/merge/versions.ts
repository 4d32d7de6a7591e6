/** The two versions of a change: two files or folders, or a commit and the working tree. */
import { mkdirSync } from 'fs';
import { isAbsolute, join, posix, relative } from 'path';
import type { Diagnostic } from '../../manifest/diagnostic';
import { withSynthesized, type VersionOptions } from '../cdk8s';
import { type Disk, diskFrom, filesOn } from '../disk';
import { foundAmong, type InputFile, type InputFiles, NothingToRead, readFiles } from '../files';
import type { Base } from '../git/git';
import { listedDisk, namesFrom } from '../git/listed-disk';
import { type Listings, listingsOf } from '../git/listings';
import { realPath } from '../real-path';
import { withSlashedPaths } from '../repository';
import { mayHoldSet } from '../units/file-content';
import { ignoredFiles, notRead } from '../units/left-out';
import { isBelow, joined, withSlashes } from '../units/paths';
import { textOf } from '../units/reader';

export interface Version {
  /** The file or folder that is compared. */
  readonly path: string;
  /** The manifests in it. */
  readonly files: readonly InputFile[];
  readonly disk: Disk;
  /** Whether `disk` is the disk, from the working folder. */
  readonly isOnDisk: boolean;
  /** Whether a file differs in the other version, or only one has it. */
  readonly isChanged: (path: string) => boolean;
}

export interface Versions {
  readonly old: Version;
  readonly new: Version;
  /** The changed files in the compared folder, by their paths in it. */
  readonly changed: readonly string[];
  /** The changed paths that are links or submodules, whose old content is not known. */
  readonly opaque: readonly string[];
  /** Whether the old version is a commit. Otherwise the user has named all that is compared. */
  readonly isCommit: boolean;
  /** Whether the manifests were synthesized for this run. */
  readonly isSynthesized?: boolean;
  /** Findings about files that cannot be compared. */
  readonly diagnostics: readonly Diagnostic[];
}

export interface Finding {
  readonly stdin: () => Uint8Array;
  /** Whether the settings leave out a file or folder. */
  readonly isIgnored: (path: string) => boolean;
}

/** A path seen from the folder that is compared, which is the same in both versions. */
export const below = ({ path }: Pick<Version, 'path'>, file: string): string =>
  path === '.' && !isAbsolute(file) ? file : posix.relative(path, file) || '.';

export function twoFolders(first: string, second: string, { stdin, isIgnored }: Finding): Versions {
  const [old, written] = [first, second].map((path) => ({
    path: joined('.', withSlashes(path)),
    ...readFiles([path], stdin, { isIgnored }),
    disk: diskFrom(),
    isOnDisk: true,
  }));
  return compared(old, written, false);
}

/** A commit and the working tree, as git knows their files. */
export interface Commit {
  readonly base: Base;
  readonly listings: Listings;
  readonly nameOf: (path: string) => string;
  readonly before: Disk;
}

export function commitOf(base: Base): Commit {
  const listings = listingsOf(base);
  const nameOf = namesFrom(base.root, listings.links);
  return { base, listings, nameOf, before: listedDisk(base.root, listings.old, nameOf) };
}

/** Gives a function both versions of a path. Those of cdk8s apps exist only until it returns. */
export function withCommit<T>(
  commit: Commit,
  named: string,
  finding: Finding,
  options: Omit<VersionOptions, 'path'>,
  use: (versions: Versions) => T,
): T {
  const { base, listings } = commit;
  // A relative path leads to the same file in the old version.
  const path = joined('.', withSlashes(isAbsolute(named) ? relative(realPath('.'), realPath(named)) : named));
  return withSynthesized(base, listings, { ...options, path }, (synthesized) => {
    if (synthesized === undefined) return use(listed(path, commit, finding));
    const sides = [synthesized.trees.old, synthesized.trees.new].map((tree) => {
      const here = join(tree, relative(realPath(base.root), realPath('.')));
      mkdirSync(here, { recursive: true });
      return { path, ...inFolder(here, () => ifAny(path, finding)), disk: diskFrom(here), isOnDisk: false };
    });
    if (sides.every(({ nothing }) => nothing !== undefined)) throw sides[1].nothing;
    const versions = compared(sides[0], sides[1], true);
    return use({
      ...versions,
      isSynthesized: true,
      diagnostics: [...synthesized.notCompared, ...versions.diagnostics],
    });
  });
}

function inFolder<T>(folder: string, read: () => T): T {
  const before = process.cwd();
  process.chdir(folder);
  try {
    return read();
  } finally {
    process.chdir(before);
  }
}

/** A folder that a branch adds or removes exists in one version only. */
function ifAny(path: string, { stdin, isIgnored }: Finding): InputFiles & { readonly nothing?: NothingToRead } {
  try {
    return readFiles([path], stdin, { isIgnored });
  } catch (error) {
    if (error instanceof NothingToRead) return { files: [], metadata: [], unread: [], nothing: error };
    throw error;
  }
}

type Side = Omit<Version, 'isChanged'> & Pick<InputFiles, 'unread'>;

/** Finds the changes by the contents of the files. */
function compared(old: Side, written: Side, isCommit: boolean): Versions {
  const areFolders = [old, written].every(({ disk, path }) => disk.kindAt(path) === 'folder' || isCommit);
  const differs = (name: string): boolean => {
    const [before, after] = [old, written].map(({ disk, path }) => disk.bytesAt(joined(path, name)));
    return before === undefined || after === undefined ? before !== after : Buffer.compare(before, after) !== 0;
  };
  const names = !areFolders
    ? []
    : [old, written].flatMap((side) =>
        filesOn(side.disk, side.path)
          .filesBelow(side.path)
          .map((file) => below(side, file)),
      );
  const versionOf = (side: Side): Version => ({
    ...side,
    files: withSlashedPaths(side.files),
    isChanged: (path) => !areFolders || differs(below(side, path)),
  });
  return {
    old: versionOf(old),
    new: versionOf(written),
    changed: [...new Set(names)].filter(differs).sort(),
    opaque: [],
    isCommit,
    diagnostics: [...written.unread, ...old.unread].map(notRead),
  };
}

/** Finds the changes by asking git. */
function listed(path: string, { base, before, listings, nameOf }: Commit, finding: Finding): Versions {
  const now = listedDisk(base.root, listings.new, nameOf);
  const { files: found, unread, nothing } = ifAny(path, finding);
  const isChanged = (file: string): boolean => listings.changed.has(nameOf(file));
  const folder = nameOf(path);
  const names = [...listings.changed].filter((name) => name === folder || isBelow(folder, name)).sort();
  const pathOf = (name: string): string => joined(path, posix.relative(folder, name));
  const all = withSlashedPaths(found);
  const files = all.filter((file) => now.kindAt(file.path) === 'file');
  const withOldBytes = (paths: readonly string[]): InputFile[] =>
    paths.flatMap((each) => {
      const bytes = before.kindAt(each) === 'file' ? before.bytesAt(each) : undefined;
      return bytes === undefined ? [] : [{ path: each, bytes }];
    });
  const candidates = new Set([
    ...files.map((file) => file.path).filter(isChanged),
    ...names.filter((name) => !listings.links.has(name)).map(pathOf),
  ]);
  const changed = withOldBytes(
    [...candidates].filter((each) => each === path || /\.(?:ya?ml|json|gotmpl)$|Kustomization$/.test(each)),
  );
  const oldFiles = [
    ...files.filter((file) => !isChanged(file.path)),
    ...(before.kindAt(path) === 'file' ? changed : foundAmong(changed, path, finding.isIgnored, before.namesIn)),
  ].sort((a, b) => (a.path.replaceAll('/', '\0') < b.path.replaceAll('/', '\0') ? -1 : 1));
  if (nothing !== undefined && oldFiles.length === 0) throw nothing;
  // Files that git ignores have no old version, so their workloads would look created.
  const ignored = all
    .filter((file) => now.kindAt(file.path) !== 'file')
    .filter(({ bytes }) => mayHoldSet(textOf(bytes)) || /persistentVolumeClaim/i.test(textOf(bytes)));
  const known = new Set([...listings.old.names, ...listings.new.names]);
  const relativeOf = (name: string): string => posix.relative(folder, name) || '.';
  return {
    old: { path, files: oldFiles, disk: before, isOnDisk: false, isChanged },
    new: { path, files, disk: now, isOnDisk: false, isChanged },
    changed: names.map(relativeOf),
    opaque: names
      .filter((name) => listings.links.has(name) || (!known.has(name) && diskFrom().kindAt(pathOf(name)) === 'folder'))
      .map(relativeOf),
    isCommit: true,
    diagnostics: [
      ...unread.filter((each) => names.some((name) => pathOf(name) === withSlashes(each.path))).map(notRead),
      ...ignoredFiles(ignored),
    ],
  };
}
