import { existsSync, rmSync, writeFileSync } from 'fs';
import { delimiter, join, resolve } from 'path';
import { ROOT } from './files';
import { type Need, type NeedName, NEEDS } from './needs';
import { Failure, run } from './shell';

const isThere = (program: string, path: string): boolean =>
  path.split(delimiter).some((folder) => existsSync(resolve(folder, program)));

/** Installs a package of conda-forge once, in a prefix of its own. Returns the folder of its programs. */
function condaPrograms(spec: string, path: string): string {
  const prefix = join(ROOT, '.cache/programs', spec.replace('=', '-'));
  const done = join(prefix, 'installed');
  if (!existsSync(done)) {
    if (!isThere('micromamba', path))
      throw new Failure(`${spec} is installed with micromamba, which is not on the PATH: https://mamba.readthedocs.io`);
    rmSync(prefix, { recursive: true, force: true });
    run('micromamba', [
      'create',
      '--quiet',
      '--yes',
      '--override-channels',
      '--channel',
      'conda-forge',
      '--prefix',
      prefix,
      spec,
    ]);
    writeFileSync(done, '');
  }
  return join(prefix, 'bin');
}

/**
 * Returns a PATH with the programs of all needs, or throws. Debian's packages change the machine, so they are installed
 * only if `mayUseApt` is set.
 */
export function provide(
  names: readonly NeedName[],
  mayUseApt: boolean,
  machinePath: string = process.env.PATH ?? '',
): string {
  const needs: Need[] = [...new Set(names)].map((name) => NEEDS[name]);
  const own = needs.flatMap(({ conda }) => (conda === undefined ? [] : [condaPrograms(conda, machinePath)]));
  const path = [...own, machinePath].join(delimiter);
  const missing = (need: Need): string[] => need.programs.filter((program) => !isThere(program, path));
  const packages = (): string[] =>
    needs.filter((need) => missing(need).length > 0).flatMap(({ debian = [] }) => debian);
  if (mayUseApt && packages().length > 0) {
    run('apt-get', ['update', '-qq']);
    run('apt-get', ['install', '-qq', '--yes', '--no-install-recommends', ...packages()], {
      DEBIAN_FRONTEND: 'noninteractive',
    });
  }
  const absent = needs.flatMap(missing);
  if (absent.length === 0) return path;
  const remedy = packages().length > 0 ? ` On Debian 12: apt-get install ${packages().join(' ')}` : '';
  throw new Failure(`Nothing ran, because these programs are missing: ${absent.join(', ')}.${remedy}`);
}
