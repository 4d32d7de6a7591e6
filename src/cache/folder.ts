import { accessSync, constants, mkdirSync, readFileSync, readdirSync, writeFileSync } from 'fs';
import { homedir } from 'os';
import { isAbsolute, join } from 'path';
import { reason } from '../input/reason';
import { UsageError } from '../input/usage-error';

/**
 * The Cache Directory Tagging Specification (bford.info/cachedir): backup programs skip a folder with this file, and we
 * recognize the folder as ours.
 */
const TAG_FILE = 'CACHEDIR.TAG';
const TAG = `Signature: 8a477f597d28d172789f06886806bc55
# Outcomes that cdk8s-stateful has kept from run to run. All of this folder can be deleted at any time.
`;

/**
 * The folder of the cache, if there is one. A folder that the user names must hold nothing else, and be writable unless
 * it is already a cache. The default folder is optional: if it cannot be written, nothing is cached.
 *
 * @param named the value of --cache; false for --no-cache
 */
export function cacheFolderIn(
  named: string | false | undefined,
  defaultFolder: string | undefined,
): string | undefined {
  if (named === false) return undefined;
  if (named === '') throw new UsageError('--cache names no directory');
  const folder = named ?? defaultFolder;
  if (folder === undefined) return undefined;
  try {
    mkdirSync(folder, { recursive: true, mode: 0o700 });
    // A read-only cache, such as one that CI restores, is still read.
    accessSync(folder, constants.R_OK + constants.X_OK + (isOurs(folder) ? 0 : constants.W_OK));
    if (named !== undefined) refuseOtherFiles(named);
    mark(folder);
  } catch (error) {
    if (error instanceof UsageError) throw error;
    if (named !== undefined)
      throw new UsageError(`--cache ${named}: it is not a writable directory (${reason(error)})`);
  }
  return folder;
}

/**
 * Refuses a folder that is neither ours nor empty. Another run may be marking it right now, beginning with an empty
 * file.
 */
function refuseOtherFiles(folder: string): void {
  const [first] = isOurs(folder) ? [] : readdirSync(folder).sort();
  if (first === undefined || isOurs(folder)) return;
  throw new UsageError(
    `--cache ${folder}: it holds other files, such as ${first}:` +
      ` name a directory for the cache alone, such as ${join(folder, '.cdk8s-stateful')}`,
  );
}

function isOurs(folder: string): boolean {
  try {
    return ['', TAG].includes(readFileSync(join(folder, TAG_FILE), 'utf8'));
  } catch {
    return false;
  }
}

function mark(folder: string): void {
  try {
    writeFileSync(join(folder, TAG_FILE), TAG, { flag: 'wx', mode: 0o600 });
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EEXIST') throw error;
  }
}

export const isCi = ({ CI }: NodeJS.ProcessEnv): boolean => CI !== undefined && !['', '0', 'false'].includes(CI);

/**
 * The default folder: the XDG base directory specification, where a relative path in the variable is ignored. None in
 * CI, where a runner begins empty.
 */
export function cacheFolder(environment: NodeJS.ProcessEnv): string | undefined {
  if (isCi(environment)) return undefined;
  const folder = environment.XDG_CACHE_HOME;
  if (folder !== undefined && isAbsolute(folder)) return join(folder, 'cdk8s-stateful');
  const home = homeFolder();
  return isAbsolute(home) ? join(home, '.cache', 'cdk8s-stateful') : undefined;
}

/** Empty for a user who has neither HOME nor an entry in /etc/passwd, as in a container with a random id. */
function homeFolder(): string {
  try {
    return homedir();
  } catch {
    return '';
  }
}
