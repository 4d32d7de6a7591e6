import { existsSync } from 'fs';
import { basename, dirname, join, posix, relative, resolve } from 'path';
import { type Disk, diskFrom, filesOn } from './disk';
import { type FetchOptions, createFetcher, NO_FETCH } from './fetch';
import type { InputFile } from './files';
import { listRemotes } from './git/git';
import { isHelmfile } from './helmfile/find';
import type { Progress } from './progress';
import { isInside, realPath } from './real-path';
import { programsOutside } from './render/program';
import { NO_RENDER, createRenderer } from './render/render';
import { isChartFile } from './charts/files';
import type { Chosen } from './units/chosen';
import { isKustomizationFile } from './kustomize/kustomization';
import { withSlashes } from './units/paths';
import { readUnits, type ReadUnits } from './units/read-units';
import { type RepositoryAccess, textOf } from './units/reader';
import { once } from '../manifest/once';

/** The programs and the network, as far as the user allows them. */
export interface MeansOptions extends Pick<Progress, 'progress'> {
  /** The version that charts are rendered for. */
  readonly kubernetes: string;
  /** Whether other programs may be run. */
  readonly renders: boolean;
  /** Present for `--fetch`. */
  readonly fetch?: FetchOptions;
}

export type Means = Pick<RepositoryAccess, 'render' | 'fetch'>;

/** @param folders those that are read, from which no program may come */
export function meansFor(folders: readonly string[], { kubernetes, renders, fetch, progress }: MeansOptions): Means {
  const programs = programsOutside(folders.filter((path) => existsSync(path)));
  return {
    render: renders ? createRenderer({ programs, kubernetes, progress }) : NO_RENDER,
    fetch: renders && fetch !== undefined ? createFetcher(programs, fetch) : NO_FETCH,
  };
}

export interface RepositoryOptions extends MeansOptions, Pick<RepositoryAccess, 'release'> {
  /** The folders of `--unit`. */
  readonly chosen?: readonly Chosen[];
}

/** Groups the files of the named folders into units that are applied together, rendered with the installed tools. */
export function readRepository(
  paths: readonly string[],
  files: readonly InputFile[],
  options: RepositoryOptions,
): ReadUnits {
  const { chosen = [], release } = options;
  const around = { ...surroundingsOf(paths, diskFrom(), chosen), ...meansFor(paths, options), isOnDisk: true, release };
  return readUnits(withSlashedPaths(files), around, chosen);
}

export const withSlashedPaths = (files: readonly InputFile[]): InputFile[] =>
  files.map(({ path, bytes }) => ({ path: withSlashes(path), bytes }));

/** The repository of the named folders, with its files on this disk. */
export function surroundingsOf(
  paths: readonly string[],
  disk: Disk,
  chosen: readonly Chosen[],
): Omit<RepositoryAccess, keyof Means> {
  const folders = paths.filter((path) => existsSync(path) || disk.kindAt(path) !== undefined);
  const repository = repositoryOf(folders[0] ?? '.');
  return {
    ...filesOn(
      disk,
      repository,
      chosen.flatMap((choice) => choice.values),
    ),
    named: paths.map((path) => posix.normalize(withSlashes(path)).replace(/(.)\/$/, '$1')),
    repository,
    isWhole: folders.some(isRepository),
    remotes: once(() => (isRepository(repository) ? listRemotes(repository) : [])),
  };
}

/** Whether other programs may render some of these files, so that the files alone do not determine the objects. */
export const mayBeRendered = (files: readonly InputFile[]): boolean =>
  withSlashedPaths(files).some(
    ({ path, bytes }) =>
      isKustomizationFile(path) ||
      isChartFile(path) ||
      /toolkit\.fluxcd\.io\/|repoURL/.test(textOf(bytes)) ||
      isHelmfile(path, textOf(bytes)),
  );

/** The folder and those above it, up to the root of the git repository, or of the file system where there is none. */
export function* foldersUpFrom(folder: string): Generator<string> {
  for (let above = posix.normalize(withSlashes(folder)); ; above = posix.join(above, '..')) {
    yield above;
    if (isRepository(above) || resolve(above) === resolve(above, '..')) return;
  }
}

export const isRepository = (folder: string): boolean => existsSync(posix.join(folder, '.git'));

/** The root of the git repository that a folder is in, or the folder itself if there is none. */
const repositoryOf = (folder: string): string =>
  [...foldersUpFrom(folder)].find(isRepository) ?? posix.normalize(withSlashes(folder));

/** Turns paths as the user sees them into paths from the root of the repository. Those outside of it stay. */
export function pathsFromRoot(): (file: string) => string {
  const root = realPath(repositoryOf('.'));
  return (file) => {
    const path = join(realPath(dirname(file)), basename(file));
    return isInside(root, path) ? withSlashes(relative(root, path)) : file;
  };
}
