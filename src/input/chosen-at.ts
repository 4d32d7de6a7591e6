import { posix, relative, resolve } from 'path';
import type { Disk } from './disk';
import { isInside } from './real-path';
import { type Chosen, chosenIn, unitError } from './units/chosen';
import { joined, withSlashes } from './units/paths';

/**
 * Parses a `--unit`, and checks that its folder and its values files exist. The folder is returned as the path under
 * which its files were read.
 *
 * @param paths the paths that the user gave to read
 */
export function chosenAt(written: string, paths: readonly string[], { kindAt }: Disk): Chosen {
  const isFile = (path: string): boolean => kindAt(path) === 'file';
  const chosen = chosenIn(withSlashes(written));
  const { folder, values } = chosen;
  if (kindAt(folder) === undefined) {
    throw unitError(written, `there is no directory ${folder}`, 'write its path as seen from here');
  }
  if (isFile(folder))
    throw unitError(written, `${folder} is a file`, `name its directory: --unit ${posix.dirname(folder)}`);
  const named = paths
    .filter((path) => kindAt(path) !== undefined)
    .find((path) => isInside(resolve(path), resolve(folder)));
  if (named === undefined) {
    throw unitError(
      written,
      `${folder} is not among what is read`,
      `have it read too, or choose a directory in ${paths.join(' or ')}`,
    );
  }
  for (const file of values.filter((value) => !isFile(value))) {
    const beside = posix.join(folder, file);
    const instead = isFile(beside)
      ? `write its path as seen from here: ${beside}`
      : 'write the path of a values file as seen from here';
    throw unitError(written, `there is no file ${file}`, instead);
  }
  return { ...chosen, folder: joined(withSlashes(named), withSlashes(relative(resolve(named), resolve(folder)))) };
}
