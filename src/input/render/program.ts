import { accessSync, constants, realpathSync, statSync } from 'fs';
import { delimiter, isAbsolute, join } from 'path';
import { isInside } from '../real-path';

/** File extensions of programs. On Windows only .exe, because scripts need a shell. */
const ENDINGS = process.platform === 'win32' ? ['.exe'] : [''];

/** The path of an installed program, by its name. */
export type Programs = (name: string) => string | undefined;

/**
 * @param untrusted the folders whose manifests are checked
 * @param path the folders to look in, in the format of PATH
 */
export function programsOutside(untrusted: readonly string[], path = process.env.PATH ?? ''): Programs {
  const found = new Map<string, string | undefined>();
  return (name) => {
    if (!found.has(name)) found.set(name, findProgram(name, untrusted, path));
    return found.get(name);
  };
}

/**
 * Finds an installed program, as a shell does. Programs in the untrusted folders, and relative paths, are
 * skipped: a pull request must not decide which program runs.
 */
function findProgram(name: string, untrusted: readonly string[], path: string): string | undefined {
  const isUntrusted = (file: string): boolean =>
    untrusted.some((folder) => isInside(realpathSync(folder), realpathSync(file)));
  return path
    .split(delimiter)
    .filter(isAbsolute)
    .flatMap((folder) => ENDINGS.map((ending) => join(folder, name + ending)))
    .find((file) => isProgram(file) && !isUntrusted(file));
}

function isProgram(file: string): boolean {
  try {
    accessSync(file, constants.X_OK);
    return statSync(file).isFile();
  } catch {
    return false;
  }
}
