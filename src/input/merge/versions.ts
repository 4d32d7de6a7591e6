/** The two versions of a change: two files or folders, or a commit and the working tree. */
import { mkdirSync } from 'fs';
import { isAbsolute, join, posix, relative } from 'path';
import type { Diagnostic } from '../../manifest/diagnostic';
import { type VersionOptions, withSynthesized } from '../cdk8s';
import { type ProgramLines, readProgramLines } from '../cdk8s/program-lines';
import { creationsFileOf } from '../cdk8s/synthesize';
import { type Disk, diskFrom, filesOn } from '../disk';
import { foundAmong, type InputFile, type InputFiles, NothingToRead, readFiles } from '../files';
import type { Base } from '../git/git';
import { listedDisk, namesFrom } from '../git/listed-disk';
import { type Listings, listVersions } from '../git/listings';
import { realPath } from '../real-path';
import { withSlashedPaths } from '../repository';
import { mayHoldSet } from '../units/file-content';
import { ignoredFiles, notRead } from '../units/left-out';
import { isBelow, joined, withSlashes } from '../units/paths';
import { textOf } from '../units/reader';
import type { RefusedUnit } from '../../plan/units/unit';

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
  readonly before: Version;
  readonly after: Version;
  /** The changed files in the compared folder, by their paths in it. */
  readonly changed: readonly string[];
  /** The changed paths that are links or submodules, whose old content is not known. */
  readonly opaque: readonly string[];
  /** Whether the old version is a commit. Otherwise the user has named all that is compared. */
  readonly isCommit: boolean;
  /** Whether the manifests were synthesized for this run. */
  readonly isSynthesized?: boolean;
  /** The folders of the apps that were run for that, from the working folder. */
  readonly apps?: readonly string[];
  /** Where those apps create their constructs, in the new version. */
  readonly programLines?: ProgramLines;
  /** The cdk8s apps that the change keeps from being synthesized. */
  readonly refused?: readonly RefusedUnit[];
  /** Findings about files that cannot be compared. */
  readonly diagnostics: readonly Diagnostic[];
}

export interface FileSearchOptions {
  readonly stdin: () => Uint8Array;
  /** Whether the settings leave out a file or folder. */
  readonly isIgnored: (path: string) => boolean;
}

/** A path seen from the folder that is compared, which is the same in both versions. */
export const relativePath = ({ path }: Pick<Version, 'path'>, file: string): string =>
  path === '.' && !isAbsolute(file) ? file : posix.relative(path, file) || '.';

export function twoFolders(oldPath: string, newPath: string, { stdin, isIgnored }: FileSearchOptions): Versions {
  const readVersion = (path: string): FoundVersion => ({
    path: joined('.', withSlashes(path)),
    ...readFiles([path], stdin, { isIgnored }),
    disk: diskFrom(),
    isOnDisk: true,
  });
  return compareContents(readVersion(oldPath), readVersion(newPath), false);
}

/** A commit and the working tree, as git knows their files. */
export interface Commit {
  readonly base: Base;
  readonly listings: Listings;
  readonly nameOf: (path: string) => string;
  readonly before: Disk;
}

export function commitOf(base: Base): Commit {
  const listings = listVersions(base);
  const nameOf = namesFrom(base.root, listings.links);
  return { base, listings, nameOf, before: listedDisk(base.root, listings.before, nameOf) };
}

/** Gives a function both versions of a path. The versions of cdk8s apps exist only until it returns. */
export function withCommit<T>(
  commit: Commit,
  named: string,
  search: FileSearchOptions,
  options: Omit<VersionOptions, 'path'>,
  use: (versions: Versions) => T,
): T {
  const { base, listings } = commit;
  // A relative path leads to the same file in the old version.
  const path = joined('.', withSlashes(isAbsolute(named) ? relative(realPath('.'), realPath(named)) : named));
  return withSynthesized(base, listings, { ...options, path }, (synthesized) => {
    if (synthesized === undefined) return use(compareByGit(path, commit, search));
    const { trees } = synthesized;
    const hereIn = (tree: string): string => join(tree, relative(realPath(base.root), realPath('.')));
    const sides = [trees.old, trees.new].map((tree) => {
      const here = hereIn(tree);
      mkdirSync(here, { recursive: true });
      return { path, ...inFolder(here, () => readFilesIfAny(path, search)), disk: diskFrom(here), isOnDisk: false };
    });
    if (synthesized.refused.length === 0 && sides.every(({ nothing }) => nothing !== undefined)) throw sides[1].nothing;
    const versions = compareContents(sides[0], sides[1], true);
    return use({
      ...versions,
      isSynthesized: true,
      apps: synthesized.apps.map((app) => withSlashes(relative(realPath('.'), join(realPath(base.root), app))) || '.'),
      programLines: readProgramLines(creationsFileOf(trees.new), hereIn(trees.new), trees.new),
      refused: synthesized.refused,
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
function readFilesIfAny(
  path: string,
  { stdin, isIgnored }: FileSearchOptions,
): InputFiles & { readonly nothing?: NothingToRead } {
  try {
    return readFiles([path], stdin, { isIgnored });
  } catch (error) {
    if (error instanceof NothingToRead) return { files: [], metadata: [], packages: [], unread: [], nothing: error };
    throw error;
  }
}

type FoundVersion = Omit<Version, 'isChanged'> & Pick<InputFiles, 'unread'>;

/** Finds the changes by the contents of the files. */
function compareContents(before: FoundVersion, after: FoundVersion, isCommit: boolean): Versions {
  const areFolders = [before, after].every(({ disk, path }) => disk.kindAt(path) === 'folder' || isCommit);
  const differs = (name: string): boolean => {
    const oldBytes = before.disk.bytesAt(joined(before.path, name));
    const newBytes = after.disk.bytesAt(joined(after.path, name));
    if (oldBytes === undefined || newBytes === undefined) return oldBytes !== newBytes;
    return Buffer.compare(oldBytes, newBytes) !== 0;
  };
  const names = !areFolders
    ? []
    : [before, after].flatMap((side) =>
        filesOn(side.disk, side.path)
          .filesBelow(side.path)
          .map((file) => relativePath(side, file)),
      );
  const versionOf = (side: FoundVersion): Version => ({
    ...side,
    files: withSlashedPaths(side.files),
    isChanged: (path) => !areFolders || differs(relativePath(side, path)),
  });
  return {
    before: versionOf(before),
    after: versionOf(after),
    changed: [...new Set(names)].filter(differs).sort(),
    opaque: [],
    isCommit,
    diagnostics: [...after.unread, ...before.unread].map(notRead),
  };
}

/** Finds the changes by asking git. */
function compareByGit(path: string, { base, before, listings, nameOf }: Commit, search: FileSearchOptions): Versions {
  const after = listedDisk(base.root, listings.after, nameOf);
  const { files: found, unread, nothing } = readFilesIfAny(path, search);
  const isChanged = (file: string): boolean => listings.changed.has(nameOf(file));
  const folder = nameOf(path);
  const names = [...listings.changed].filter((name) => name === folder || isBelow(folder, name)).sort();
  const pathOf = (name: string): string => joined(path, posix.relative(folder, name));
  const all = withSlashedPaths(found);
  const files = all.filter((file) => after.kindAt(file.path) === 'file');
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
    [...candidates].filter(
      (candidate) => candidate === path || /\.(?:ya?ml|json|gotmpl)$|Kustomization$/.test(candidate),
    ),
  );
  const oldFiles = [
    ...files.filter((file) => !isChanged(file.path)),
    ...(before.kindAt(path) === 'file' ? changed : foundAmong(changed, path, search.isIgnored, before.namesIn)),
  ].sort((a, b) => (a.path.replaceAll('/', '\0') < b.path.replaceAll('/', '\0') ? -1 : 1));
  if (nothing !== undefined && oldFiles.length === 0) throw nothing;
  // Files that git ignores have no old version, so their workloads would look created.
  const ignored = all
    .filter((file) => after.kindAt(file.path) !== 'file')
    .filter(({ bytes }) => mayHoldSet(textOf(bytes)) || /persistentVolumeClaim/i.test(textOf(bytes)));
  const known = new Set([...listings.before.names, ...listings.after.names]);
  const relativeOf = (name: string): string => posix.relative(folder, name) || '.';
  return {
    before: { path, files: oldFiles, disk: before, isOnDisk: false, isChanged },
    after: { path, files, disk: after, isOnDisk: false, isChanged },
    changed: names.map(relativeOf),
    opaque: names
      .filter((name) => listings.links.has(name) || (!known.has(name) && diskFrom().kindAt(pathOf(name)) === 'folder'))
      .map(relativeOf),
    isCommit: true,
    diagnostics: [
      ...unread.filter((candidate) => names.some((name) => pathOf(name) === withSlashes(candidate.path))).map(notRead),
      ...ignoredFiles(ignored),
    ],
  };
}
