/** Access to one version of a repository: its files, fetched content beside them, and the programs that render. */
import { createHash } from 'crypto';
import { posix } from 'path';
import { searchableText } from '../../manifest/text';
import type { JsonObject } from '../../manifest/json';
import { type Kustomization, KUSTOMIZATION_FILES, kustomizationIn } from '../kustomize/kustomization';
import { isBelow, joined } from './paths';
import type { RepositoryFiles } from './repository-files';
import { objectsIn } from './yaml-objects';
import { perObject } from '../../manifest/per-object';
import { type ManifestFile, readManifests, type ReadResult } from '../../manifest/read';
import type { Fetch } from '../fetch';
import type { Files, NotFetched, Source } from '../fetch/source';
import type { Render } from '../render/render';

/** One version of the files, and the ways to what they refer to. */
export interface RepositoryAccess extends Omit<RepositoryFiles, 'textAt'> {
  /** The paths that the user gave. A file among them is read even if it does not look like a manifest. */
  readonly named: readonly string[];
  /** The folder that the paths of Flux and Argo CD start from. */
  readonly repository: string;
  /** Whether the user named the root of a git repository. Its files need not be applied together, or at all. */
  readonly isWhole?: boolean;
  /** Whether programs find these files at their paths. The files of a commit are only in memory. */
  readonly isOnDisk?: boolean;
  /** The URLs of the git remotes of the repository. */
  readonly remotes?: () => readonly string[];
  /**
   * The name and namespace with which charts are rendered.
   * @default - the name and namespace of Flux or Argo CD, or of helm
   */
  readonly release?: { readonly name?: string; readonly namespace?: string };
  readonly render: Render;
  readonly fetch: Fetch;
  /** @default - a parser of its own */
  readonly parser?: Parser;
}

/** Parses each text once. Both versions of a change share it, because most of their files are equal. */
export interface Parser {
  readonly objectsIn: (text: string) => readonly JsonObject[];
  readonly manifestsIn: (path: string, text: string) => ReadResult;
}

export function newParser(): Parser {
  const objects = cached(objectsIn);
  const manifests = cached((path: string) =>
    cached((text: string) => readManifests([{ path, bytes: Buffer.from(text) }])),
  );
  return { objectsIn: objects, manifestsIn: (path, text) => manifests(path)(text) };
}

export function cached<V>(make: (key: string) => V): (key: string) => V {
  const made = new Map<string, V>();
  return (key) => {
    if (!made.has(key)) made.set(key, make(key));
    return made.get(key)!;
  };
}

export type OpenedSource =
  | { readonly folder: string; readonly digest?: string; readonly failure?: undefined }
  | { readonly failure: NotFetched };

export interface Reader extends RepositoryAccess, RepositoryFiles {
  readonly parser: Parser;
  /** The mappings in a file that can be parsed. */
  readonly objectsAt: (path: string) => readonly JsonObject[];
  readonly kustomizationAt: (folder: string) => Kustomization | undefined;
  /** Fetches a source, and adds its files in a folder of their own. */
  readonly open: (source: Source) => OpenedSource;
  /** Adds files that are not of the repository. Returns their folder, which is the same for the same key. */
  readonly add: (key: string, files: Files) => string;
  readonly isAdded: (path: string) => boolean;
}

/** Both versions of a change have the same bytes for an unchanged file. */
export const textOf = perObject(searchableText);

/** @param files those that are read already */
export function readerOf(files: readonly ManifestFile[], access: RepositoryAccess): Reader {
  const { parser = newParser(), repository } = access;
  const known = new Map(files.map(({ path, bytes }) => [path, bytes]));
  const elsewhere = joined(repository, '.fetched');
  const added = new Map<string, Uint8Array>();
  const folders = new Set<string>();
  const isAdded = (path: string): boolean => isBelow(elsewhere, path);
  const ofRepository = cached((path) => known.get(path) ?? access.bytesAt(path));
  const bytesAt = (path: string): Uint8Array | undefined => (isAdded(path) ? added.get(path) : ofRepository(path));
  const textAt = (path: string): string | undefined => {
    const bytes = bytesAt(path);
    return bytes && textOf(bytes);
  };
  const objectsAt = (path: string): readonly JsonObject[] => parser.objectsIn(textAt(path) ?? '');
  const add: Reader['add'] = (key, content) => {
    const root = posix.join(elsewhere, createHash('sha256').update(key).digest('hex').slice(0, 16));
    if (folders.has(root)) return root;
    folders.add(root);
    content.forEach((bytes, name) => {
      added.set(`${root}/${name}`, bytes);
      for (let folder = posix.dirname(`${root}/${name}`); !folders.has(folder); folder = posix.dirname(folder)) {
        folders.add(folder);
      }
    });
    return root;
  };
  return {
    ...access,
    parser,
    bytesAt,
    textAt,
    objectsAt,
    add,
    isAdded,
    exists: (path) => (isAdded(path) ? added.has(path) || folders.has(path) : known.has(path) || access.exists(path)),
    filesBelow: cached((folder) =>
      isAdded(folder) ? [...added.keys()].filter((path) => isBelow(folder, path)) : access.filesBelow(folder),
    ),
    kustomizationAt: cached((folder) => {
      const isThere = (path: string): boolean => known.has(path) || added.has(path);
      const paths = isThere(folder) ? [] : KUSTOMIZATION_FILES.map((name) => posix.join(folder, name));
      const file = paths.find(isThere) ?? paths.find((path) => bytesAt(path) !== undefined);
      return file === undefined ? undefined : kustomizationIn(file, objectsAt(file));
    }),
    open: (source) => {
      const fetched = access.fetch(source);
      if (fetched.failure !== undefined) return fetched;
      return { folder: add(JSON.stringify(source), fetched.files), ...(fetched.digest && { digest: fetched.digest }) };
    },
  };
}
