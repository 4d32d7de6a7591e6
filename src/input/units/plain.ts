import { posix } from 'path';
import type { Plain } from './unit';
import { type ManifestFile, readManifests } from '../../manifest/read';
import { isWorkload } from '../../manifest/workloads';

/** The identities of the objects in each file, for the kinds that can affect a set. */
type Defined = ReadonlyMap<string, readonly string[]>;

export interface Folders {
  /**
   * The folders that the user named. The files directly in one stay together, so that a repeated object is reported.
   */
  readonly named: readonly string[];
  /** The folders of kustomizations, charts and `--unit`. Other files in them are not part of those units. */
  readonly taken: ReadonlySet<string>;
}

/**
 * Groups manifests that no kustomization, chart or tool refers to into units without duplicate objects: the whole tree,
 * else each folder of it, else each file.
 */
export function plainUnits(files: readonly ManifestFile[], folders: Folders): Plain[] {
  const paths = files.map(({ path }) => path);
  if (paths.length === 0) return [];
  // A single file is not split, whatever it defines.
  const parsed = files.length > 1 ? readManifests(files) : undefined;
  const isTwice = parsed?.diagnostics.some(({ rule }) => rule === 'manifest/duplicate-object');
  const units = split(paths, isTwice ? new Map(files.map((file) => [file.path, definedIn(file)])) : new Map(), folders);
  return units.length === 1 && parsed !== undefined ? [{ ...units[0], parsed }] : units;
}

function split(files: readonly string[], defined: Defined, folders: Folders): Plain[] {
  const folder = commonFolder(files);
  const isTaken = folders.taken.has(folder);
  if (!isTaken && !definesTwice(files, defined)) return [{ kind: 'plain', name: folder, files }];
  const direct = files.filter((file) => posix.dirname(file) === folder);
  const below = files.filter((file) => posix.dirname(file) !== folder);
  const isOne = !isTaken && (folders.named.includes(folder) || !definesTwice(direct, defined));
  const here: Plain[] =
    isOne && direct.length > 0
      ? [{ kind: 'plain', name: folder, files: direct }]
      : direct.map((file) => ({ kind: 'plain', name: file, files: [file] }));
  const inside = Map.groupBy(below, (file) => posix.relative(folder, file).split('/')[0]);
  return [...here, ...[...inside.values()].flatMap((each) => split(each, defined, folders))];
}

/** The deepest folder that all files are in. */
function commonFolder(files: readonly string[]): string {
  return files
    .map((file) => posix.dirname(file))
    .reduce((common, folder) => {
      let shared = common;
      while (shared !== folder && !folder.startsWith(shared === '.' || shared === '/' ? '' : `${shared}/`)) {
        shared = posix.dirname(shared);
      }
      return shared;
    });
}

/**
 * The identity of each object to an API server. Kinds without pods that cannot affect a set are left out: many folders
 * have the same Namespace.
 */
function definedIn(file: ManifestFile): string[] {
  const { others, ...lists } = readManifests([file]).manifests;
  return [...Object.values(lists).flat(), ...others.filter(isWorkload)].map(({ kind, namespace, name }) =>
    JSON.stringify([kind, namespace, name]),
  );
}

function definesTwice(files: readonly string[], defined: Defined): boolean {
  const all = files.flatMap((file) => [...new Set(defined.get(file))]);
  return new Set(all).size < all.length;
}
