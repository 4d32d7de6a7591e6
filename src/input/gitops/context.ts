/** The parts that the readers of Flux's and Argo CD's objects share. */
import { posix } from 'path';
import type { Applier, Tool } from '../../manifest/applier';
import type { JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import { addressOf, type GitSource, isPinnedRevision } from '../fetch/source';
import { isBelow, joined } from '../units/paths';
import type { Reader } from '../units/reader';
import type { Declared, Pointer, Unit, UnknownUnit } from '../units/unit';
import { isMissingEverywhere } from '../units/missing';
import { typed } from '../../manifest/api/typed';
import type { ArgoKustomize, FluxKustomizationSpec } from '../../manifest/api/types';
import { isRemote } from '../kustomize/kustomization';

/** The surroundings of a Kustomization, HelmRelease or Application. */
export interface DeclarationContext {
  readonly reader: Reader;
  /** The unit that has the object. */
  readonly parent: Unit;
  /** Finds another object of the same cluster. */
  readonly find: (kind: string, namespace: string, name: string) => WrittenObject | undefined;
}

export const applierOf = (tool: Tool, manifest: WrittenObject, parent: Applier | undefined): Applier => ({
  tool,
  object: manifest.raw,
  // Locating an object takes longer than reading it, and most are never shown.
  get where() {
    return manifest.at('metadata', 'name');
  },
  ...(parent && { parent }),
});

export const declarationId = ({ kind, namespace, name }: Pick<WrittenObject, 'kind' | 'namespace' | 'name'>): string =>
  `${kind} ${namespace === 'default' ? '' : `${namespace}/`}${name}`;

export const unknownTarget = (declared: Declared, reason: string, advice: string): UnknownUnit => ({
  kind: 'unknown',
  name: declared.id,
  declared,
  reason,
  advice,
});

/** A declaration that needs YAML which cannot be parsed. */
export const unparsableTarget = (declared: Declared, error: string): UnknownUnit => ({
  ...unknownTarget({ ...declared, refusal: { step: 'build', error } }, error, 'correct that YAML'),
  hasSyntaxError: true,
});

/** Adds the error of a tool that does not find its folder. Another branch may have it. */
export function withMissingFolder(declared: Declared, folder: string, reader: Reader): Declared {
  if (!isMissingEverywhere(folder, reader)) return declared;
  // If the path of the parent leads to its folder, paths do start at this root.
  const isCertain = declared.parent.declared !== undefined && declared.target === declared.parent.declared.target;
  return {
    ...declared,
    refusal: { step: 'build', error: `there is no directory ${folder}`, needsOldVersion: !isCertain },
  };
}

/** A path of Flux or Argo CD, which starts at the root of a source and cannot leave it. */
export const pathInSource = (root: string, path: string): string => joined(root, `.${posix.normalize(`/${path}`)}`);

/**
 * Whether a git source is this repository, at any revision. Clusters often know it under another address than its
 * clones do, so a folder of the same path counts, too.
 *
 * @param parent the unit with the declaration, if the declaration applies the whole path
 */
export function isOwnRepository({ repository }: GitSource, path: string, reader: Reader, parent?: Unit): boolean {
  const nameOf = (url: string): string | undefined =>
    addressOf({ kind: 'git', repository: url, revision: '' })
      ?.replace(/\.git$/, '')
      .split('/')
      .at(-1)
      ?.toLowerCase();
  const remotes = reader.remotes?.() ?? [];
  if (remotes.some((remote) => nameOf(remote) === nameOf(repository))) return true;
  const folder = pathInSource(reader.repository, path);
  if (folder === joined(reader.repository, '.') || !reader.exists(folder)) return false;
  // Many repositories have a folder such as `deploy`. Only the root of a cluster applies a folder above its own file.
  if (parent === undefined || !isBelow(folder, 'folder' in parent ? parent.folder : parent.name)) return true;
  return parent.declared === undefined && remotes.length === 0;
}

/** Whether a git source is read from the working tree. A tag or a commit is not, because no merge changes it. */
export const isLocalSource = (source: GitSource, path: string, reader: Reader, parent?: Unit): boolean =>
  !isPinnedRevision(source.revision) && isOwnRepository(source, path, reader, parent);

/** The branch in words. All usual names of the default branch give the same words. */
export const describeBranch = ({ revision }: GitSource): string =>
  /^(?:|HEAD|(?:refs\/heads\/)?(?:main|master))$/.test(revision) ? 'the default branch' : `the branch ${revision}`;

export const pickFields = <T extends JsonObject>(object: T, names: readonly (keyof T)[]): JsonObject =>
  Object.fromEntries(Object.entries(object).filter(([name]) => names.includes(name)));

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

/** Applies `ignoreMissingComponents`, which Flux and Argo CD both have. */
export function withPresentComponents<T extends FluxKustomizationSpec | ArgoKustomize>(
  options: T,
  folder: string,
  reader: Reader,
): T {
  if (!options.ignoreMissingComponents) return options;
  const { components = [] } = typed(options, 'KustomizationFile');
  return { ...options, components: components.filter((path) => isRemote(path) || reader.exists(joined(folder, path))) };
}
