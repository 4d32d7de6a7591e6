/** The parts that the readers of Flux's and Argo CD's objects share. */
import { posix } from 'path';
import type { Applier, Tool } from '../../manifest/applier';
import { isObject, type JsonObject, type WrittenObject } from '../../manifest/objects';
import { addressOf, type GitSource, isPinnedRevision } from '../fetch/source';
import { joined } from '../units/paths';
import type { Reader } from '../units/reader';
import type { Declared, Pointer, Unit, UnknownUnit } from '../units/unit';

/** The place of an object that applies something. */
export interface Context {
  readonly reader: Reader;
  /** The unit that has the object. */
  readonly parent: Unit;
  /** Finds another object of the same cluster. */
  readonly find: (kind: string, namespace: string, name: string) => WrittenObject | undefined;
}

export const groupOf = ({ apiVersion }: Pick<WrittenObject, 'apiVersion'>): string => apiVersion.split('/')[0];

export const applierOf = (tool: Tool, written: WrittenObject, parent: Applier | undefined): Applier => ({
  tool,
  object: written.raw,
  // Locating an object takes longer than reading it, and most are never shown.
  get where() {
    return written.at('metadata', 'name');
  },
  ...(parent && { parent }),
});

export const idOf = ({ kind, namespace, name }: Pick<WrittenObject, 'kind' | 'namespace' | 'name'>): string =>
  `${kind} ${namespace === 'default' ? '' : `${namespace}/`}${name}`;

export const unknown = (declared: Declared, reason: string, advice: string): UnknownUnit => ({
  kind: 'unknown',
  name: declared.id,
  declared,
  reason,
  advice,
});

/** A path of Flux or Argo CD, which starts at the root of a source and cannot leave it. */
export const pathInSource = (root: string, path: string): string => joined(root, `.${posix.normalize(`/${path}`)}`);

/**
 * Whether a git source is this repository, at any revision. Clusters often know it under another address than its
 * clones do, so a folder of the same path counts, too.
 */
export function isOwnRepository({ repository }: GitSource, path: string, reader: Reader): boolean {
  const nameOf = (url: string): string | undefined =>
    addressOf({ kind: 'git', repository: url, revision: '' })
      ?.replace(/\.git$/, '')
      .split('/')
      .at(-1)
      ?.toLowerCase();
  const folder = pathInSource(reader.repository, path);
  if (folder !== joined(reader.repository, '.') && reader.exists(folder)) return true;
  return (reader.remotes?.() ?? []).some((remote) => nameOf(remote) === nameOf(repository));
}

/** Whether the files at hand are the content of a source: a tag or a commit is not changed by a merge. */
export const isAtHand = (source: GitSource, path: string, reader: Reader): boolean =>
  !isPinnedRevision(source.revision) && isOwnRepository(source, path, reader);

/** Whether two names of a branch can mean the same one. */
export const branchOf = ({ revision }: GitSource): string =>
  /^(?:|HEAD|(?:refs\/heads\/)?(?:main|master))$/.test(revision) ? 'the default branch' : `the branch ${revision}`;

export const picked = (from: JsonObject, fields: readonly string[]): JsonObject =>
  Object.fromEntries(Object.entries(from).filter(([field]) => fields.includes(field)));

export const withoutEmpty = (fields: JsonObject): JsonObject =>
  Object.fromEntries(
    Object.entries(fields).filter(
      ([, value]) => value !== null && value !== '' && !(Array.isArray(value) && value.length === 0),
    ),
  );

export function editsOf(fields: JsonObject): Pick<Pointer, 'edits'> {
  const edits = withoutEmpty(fields);
  return Object.keys(edits).length === 0 ? {} : { edits };
}

/** Merges maps at any depth. Other values of the second object replace those of the first. */
export const merged = (first: JsonObject, second: JsonObject): JsonObject =>
  Object.fromEntries([
    ...Object.entries(first),
    ...Object.entries(second).map(([field, value]) => {
      const before = Object.hasOwn(first, field) ? first[field] : undefined;
      return [field, isObject(before) && isObject(value) ? merged(before, value) : value];
    }),
  ]);
