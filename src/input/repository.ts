import { existsSync, readdirSync, statSync } from 'fs';
import { basename, dirname, join, posix, relative, resolve } from 'path';
import { isInside } from './chosen-at';
import { type InputFile, readFile } from './files';
import { realPath } from './real-path';
import { remembered } from './render/remembered';
import { rendererOn } from './render/render';
import type { Written } from './render/run-program';
import type { ChangedFolders } from './units/changed-folders';
import { isChartFile } from './units/charts';
import type { Chosen } from './units/chosen';
import { isKustomizationFile } from './units/kustomization';
import { withSlashes } from './units/paths';
import { readUnits, type ReadUnits } from './units/read-units';
import { LIMITS } from '../manifest/limits';

export interface RepositoryOptions {
  /** The version that charts are rendered for. */
  readonly kubernetes: string;
  /** Whether other programs may be run. */
  readonly renders: boolean;
  /** Results of earlier calls, such as for the old version of the files. New results are added. */
  readonly rendered?: Map<string, Written>;
  /** The folders of `--unit`. */
  readonly chosen?: readonly Chosen[];
  /** The name and namespace with which charts are rendered. @default - those of Flux or Argo CD, or of helm */
  readonly release?: { readonly name?: string; readonly namespace?: string };
  /** Folders with changes. Units in them are read even if they have no StatefulSet. */
  readonly changed?: ChangedFolders;
  /** Files that count as missing, because the version that they are compared with cannot have them. */
  readonly isHidden?: (path: string) => boolean;
}

/** Groups the files of the named folders into units that are applied together, rendered with the installed tools. */
export function readRepository(
  paths: readonly string[],
  files: readonly InputFile[],
  { kubernetes, renders, rendered, chosen = [], release, changed, isHidden = () => false }: RepositoryOptions,
): ReadUnits {
  const folders = paths.filter((path) => existsSync(path));
  const repository = repositoryOf(folders[0] ?? '.');
  const values = new Set(chosen.flatMap((each) => each.values));
  const renderer = rendererOn({ proved: folders, kubernetes });
  const render: typeof renderer.render = (unit, sources) => renderer.render(unit.kind === 'chart'
    ? { ...unit, release: release?.name ?? unit.release, namespace: release?.namespace ?? unit.namespace }
    : unit, sources);
  const rendering = rendered === undefined ? render : remembered(render, rendered);
  return readUnits(files.map(({ path, bytes }) => ({ path: withSlashes(path), bytes })), {
    named: paths.map((path) => posix.normalize(withSlashes(path)).replace(/(.)\/$/, '$1')),
    repository,
    chosen,
    ...changed && { changed },
    // Values that the user names may lie anywhere.
    bytesAt: (path) => bytesAt(path, values.has(path) ? posix.dirname(path) : repository),
    exists: (path) => existsSync(path) && (statSync(path).isDirectory() || !isHidden(path)),
    isWhole: folders.some(isRepository),
    filesBelow: (folder) => filesBelow(folder, repository),
    render: renders ? rendering : () => ({ cause: 'forbidden', reason: '--no-render forbids it' }),
  });
}

/** Whether other programs may render some of these files, so that the files alone do not determine the objects. */
export const mayBeRendered = (files: readonly InputFile[]): boolean =>
  files.some(({ path, bytes }) => (
    isKustomizationFile(withSlashes(path)) || isChartFile(withSlashes(path)) || Buffer.from(bytes).includes('kustomize.toolkit.fluxcd.io/')
  ));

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

/**
 * A file that others refer to. Undefined if it cannot be read or lies outside of the repository: kustomize
 * or helm reports that.
 */
function bytesAt(path: string, repository: string): Uint8Array | undefined {
  try {
    return isInside(realPath(repository), realPath(path)) ? readFile(path, LIMITS.bytesPerFile).bytes : undefined;
  } catch {
    return undefined;
  }
}

/** Follows links within the repository, as charts have them to their dependencies, and reads each folder once. */
function filesBelow(folder: string, repository: string, walked = new Set<string>()): string[] {
  const real = realPath(folder);
  if (walked.has(real)) return [];
  walked.add(real);
  return readdirSync(folder, { withFileTypes: true }).sort((a, b) => a.name < b.name ? -1 : 1).flatMap((entry) => {
    const path = posix.join(folder, entry.name);
    const isFolder = entry.isDirectory() || entry.isSymbolicLink()
      && isInside(realPath(repository), realPath(path)) && existsSync(path) && statSync(path).isDirectory();
    if (!isFolder) return path;
    return entry.name.startsWith('.') || entry.name === 'node_modules' ? [] : filesBelow(path, repository, walked);
  });
}
