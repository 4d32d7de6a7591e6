import {
  type Dirent,
  type Stats,
  closeSync,
  constants,
  existsSync,
  fstatSync,
  lstatSync,
  openSync,
  readdirSync,
  readSync,
  realpathSync,
} from 'fs';
import { basename, join, relative, sep } from 'path';
import { searchableText } from '../manifest/text';
import { METADATA_FILE } from './construct-paths';
import { readToEnd } from './read-to-end';
import { reason } from './reason';
import { UsageError } from './usage-error';
import { LIMITS } from '../manifest/limits';

/** The user named a path that does not exist, or a folder without manifests. */
export class NothingToRead extends UsageError {}

/** Limit for the files of one run. */
export const MAX_FILES = 10_000;

export interface InputFile {
  readonly path: string;
  readonly bytes: Uint8Array;
}

export interface InputFiles {
  readonly files: InputFile[];
  /** The construct metadata of cdk8s-cli, found beside the manifests. */
  readonly metadata: InputFile[];
  /** The files package.json in the folders. They are no manifests, but may declare a cdk8s app. */
  readonly packages: InputFile[];
  /** Files in folders that look like manifests and cannot be read, each with a message of one line. */
  readonly unread: readonly Unread[];
}

export interface Unread {
  readonly path: string;
  readonly message: string;
}

/** The settings of this tool. The file may lie among the manifests. */
export const SETTINGS_FILE = 'cdk8s-stateful.yaml';
/** Besides the settings: the libraries of npm, ytt and vendir, which are input of other programs. */
const IGNORED: readonly string[] = [SETTINGS_FILE, 'node_modules', '_ytt_lib', '_vendir'];

/** Beside one of these files, the folder `vendor` has the libraries of jsonnet-bundler or Go. */
const VENDORING: readonly string[] = ['jsonnetfile.json', 'go.mod'];

/** Files that end in .gotmpl are no manifests, but helmfile declares releases in them. */
const MANIFEST = /\.(ya?ml|json|ya?ml\.gotmpl)$|^Kustomization$/;
const STANDARD_INPUT = '-';

/**
 * Whether a shell wrote this path for `<(command)`: then the pipe has a writer. Another pipe may have none, and reading
 * it would hang the run.
 */
const isSubstitution = (path: string): boolean => /^\/(?:dev|proc\/self)\/fd\/\d+$/.test(path);

/** Parameters, so that tests can use small ones. */
export interface ReadLimits {
  readonly files: number;
  readonly bytesPerFile: number;
  readonly totalBytes: number;
}

export interface ReadOptions extends ReadLimits {
  /** Whether a file or folder that is found in a folder is skipped. */
  readonly isIgnored: (path: string) => boolean;
}

const READ_LIMITS: ReadLimits = { files: MAX_FILES, bytesPerFile: LIMITS.bytesPerFile, totalBytes: LIMITS.totalBytes };

/**
 * Reads the files and folders that the user named. Every file that looks like a manifest and cannot be read is
 * reported: skipping it silently would make a CI job pass without checking it.
 */
export function readFiles(
  paths: readonly string[],
  stdin: () => Uint8Array,
  options: Partial<ReadOptions> = {},
): InputFiles {
  const { isIgnored = () => false, ...limits } = { ...READ_LIMITS, ...options };
  const unread: Unread[] = [];
  const walked = paths.flatMap((path) =>
    path === STANDARD_INPUT ? [{ path, real: path }] : find(path, { unread, isIgnored }),
  );
  const found = withoutRepeated(walked).map(({ path }) => path);
  if (found.length > limits.files)
    throw new UsageError(
      `there are ${found.length} files, and at most ${limits.files} are read:` +
        ` name a smaller directory, or list directories under ignore in ${SETTINGS_FILE}`,
    );
  let total = 0;
  const packages: InputFile[] = [];
  const files = found.flatMap((path): InputFile[] => {
    const file =
      path === STANDARD_INPUT
        ? { path: '<stdin>', bytes: stdin() }
        : readFound(path, limits, paths.includes(path) ? undefined : unread);
    if (file !== undefined && basename(path) === 'package.json') packages.push(file);
    if (file === undefined || (!isMetadata(path) && !paths.includes(path) && !isManifest(file))) return [];
    total += file.bytes.length;
    if (total > limits.totalBytes)
      throw new UsageError(`the files have more than ${limits.totalBytes} bytes together: name a smaller directory`);
    return [file];
  });
  return {
    files: files.filter(({ path }) => !isMetadata(path)),
    metadata: files.filter(({ path }) => isMetadata(path)),
    packages,
    unread,
  };
}

/** @param unread collects errors. Without it they end the run, as for a file that the user named. */
function readFound(path: string, limits: ReadLimits, unread: Unread[] | undefined): InputFile | undefined {
  try {
    return { path, bytes: readRegular(path, limits.bytesPerFile, ': use - to read standard input') };
  } catch (error) {
    if (unread === undefined || !(error instanceof UsageError)) throw error;
    unread.push({ path, message: error.message });
    return undefined;
  }
}

/** Reads a file that the user named and that is not a manifest, such as a certificate. */
export function readFile(path: string, limit: number = LIMITS.bytesPerDocument): InputFile {
  if (path === '') throw new UsageError('a path is empty');
  if (path === STANDARD_INPUT)
    throw new UsageError(
      'only manifests can come from standard input: save this one as a file, and write its name instead of -',
    );
  return { path, bytes: readRegular(path, limit) };
}

/**
 * The files that `readFiles` would find in a folder, among files that are not on the disk.
 *
 * @param namesAt lists a folder
 */
export function foundAmong(
  files: readonly InputFile[],
  folder: string,
  isIgnored: ReadOptions['isIgnored'],
  namesAt: (path: string) => readonly string[],
): InputFile[] {
  return files.filter((file) => {
    const names = relative(folder, file.path).split(sep);
    const isWalked = names.every((name, depth) => {
      const above = join(folder, ...names.slice(0, depth));
      return !isSkipped(above, name, () => namesAt(above), isIgnored);
    });
    return isWalked && MANIFEST.test(basename(file.path)) && !isMetadata(file.path) && isManifest(file);
  });
}

const isSkipped = (
  folder: string,
  name: string,
  beside: () => readonly string[],
  isIgnored: ReadOptions['isIgnored'],
): boolean =>
  (name === 'vendor' && VENDORING.some((candidate) => beside().includes(candidate))) ||
  name.startsWith('.') ||
  IGNORED.includes(name) ||
  isIgnored(join(folder, name));

/** JSON in a folder is a manifest only if it has an apiVersion: package.json is not. */
function isManifest({ path, bytes }: InputFile): boolean {
  return !path.endsWith('.json') || searchableText(bytes).includes('"apiVersion"');
}

function isMetadata(path: string): boolean {
  return path === METADATA_FILE || path.endsWith(`${sep}${METADATA_FILE}`);
}

/** A file with the path under which it was found, and its real path. */
interface Found {
  readonly path: string;
  readonly real: string;
}

/** The files at a path that the user gave. A file may have any extension; in a folder only manifests are found. */
function find(path: string, { unread, isIgnored }: Pick<Walk, 'unread' | 'isIgnored'>): Found[] {
  if (path === '') throw new UsageError('a path is empty');
  if (isSubstitution(path)) return [{ path, real: path }];
  const real = resolve(path);
  if (!stat(path, real).isDirectory()) return [{ path, real }];
  const found = walk(path, real, { root: real, walked: new Set(), unread, isIgnored });
  // A repository may have no manifests yet. For another folder, the path is more likely wrong.
  const isEmpty =
    unread.length === 0 && found.every((file) => isMetadata(file.path)) && !existsSync(join(real, '.git'));
  if (isEmpty) throw new NothingToRead(`${path} holds no *.yaml, *.yml or *.json`);
  return found;
}

interface Walk extends Pick<ReadOptions, 'isIgnored'> {
  readonly root: string;
  readonly walked: Set<string>;
  readonly unread: Unread[];
}

function walk(folder: string, real: string, tree: Walk): Found[] {
  if (tree.walked.has(real)) return [];
  tree.walked.add(real);
  const entries = entriesIn(folder, real).sort((a, b) => (a.name < b.name ? -1 : 1));
  return entries.flatMap((entry) => {
    const { name } = entry;
    if (isSkipped(folder, name, () => entries.map((dirent) => dirent.name), tree.isIgnored)) return [];
    const found = { path: join(folder, name), real: join(real, name) };
    if (entry.isSymbolicLink()) return follow(found.path, tree);
    if (entry.isDirectory()) return walk(found.path, found.real, tree);
    return MANIFEST.test(name) ? [found] : [];
  });
}

/**
 * A link may stay in the folder, as in a mounted ConfigMap, but not lead out of it: a pull request must not choose
 * which files of the machine are read.
 */
function follow(path: string, tree: Walk): Found[] {
  const { root, unread } = tree;
  const real = linkTarget(path);
  const folder = real !== undefined && stat(path, real).isDirectory();
  if (!folder && !MANIFEST.test(basename(path))) return [];
  const isInside = real !== undefined && (real === root || real.startsWith(root.endsWith(sep) ? root : root + sep));
  if (isInside) return folder ? walk(path, real, tree) : [{ path, real }];
  unread.push({
    path,
    message:
      real === undefined
        ? `${path} is a link to nothing`
        : `${path} is a link that leads out of the directory: name what it points to`,
  });
  return [];
}

function entriesIn(folder: string, real: string): Dirent[] {
  try {
    return readdirSync(real, { withFileTypes: true });
  } catch (error) {
    throw new UsageError(`${folder} cannot be read: ${reason(error)}`);
  }
}

function stat(path: string, real: string): Stats {
  try {
    return lstatSync(real);
  } catch (error) {
    throw new UsageError(`${path} cannot be read: ${reason(error)}`);
  }
}

function linkTarget(path: string): string | undefined {
  try {
    return realpathSync(path);
  } catch {
    return undefined;
  }
}

/** A file found under two paths is read once. Otherwise each of its objects would be reported as a duplicate. */
function withoutRepeated(found: readonly Found[]): Found[] {
  const seen = new Set<string>();
  return found.filter(({ real }) => !seen.has(real) && seen.add(real));
}

function resolve(path: string): string {
  try {
    return realpathSync(path);
  } catch (error) {
    const Cause = lstatSync(path, { throwIfNoEntry: false }) === undefined ? NothingToRead : UsageError;
    throw new Cause(`${path} cannot be read: ${reason(error)}`);
  }
}

/**
 * Opens before it checks the type, so that the file cannot be swapped in between; non-blocking, so that a pipe cannot
 * hang the run.
 */
function readRegular(path: string, limit: number, instead = ''): Uint8Array {
  const descriptor = open(path);
  try {
    if (isSubstitution(path)) return readToEnd(descriptor, path, limit);
    const status = fstatSync(descriptor);
    if (!status.isFile()) throw new UsageError(`${path} is not a regular file${instead}`);
    const bytes = Buffer.alloc(Math.min(status.size, limit) + 1);
    let length = 0;
    for (let part = -1; part !== 0 && length < bytes.length; length += part) {
      part = readSync(descriptor, bytes, length, bytes.length - length, null);
    }
    if (length > limit) throw new UsageError(`${path} has more than ${limit} bytes`);
    return bytes.subarray(0, length);
  } finally {
    closeSync(descriptor);
  }
}

function open(path: string): number {
  try {
    return openSync(path, constants.O_RDONLY + constants.O_NONBLOCK);
  } catch (error) {
    throw new UsageError(`${path} cannot be read: ${reason(error)}`);
  }
}
