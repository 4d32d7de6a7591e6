/** The parts of a kustomization that cannot be had here, and the kustomization without them. */
import { contentsOf, isInline, isRemote, type Kustomization, kustomizationOf, type Reach } from './kustomization';
import { FIELDS, respelled } from './kustomization-fields';
import { joined } from './paths';
import type { Reader } from './reader';
import type { Gap, RepositoryFiles } from './repository-files';
import { mistakeIn, objectsIn } from './yaml-objects';
import { isObject, type Json, type JsonObject } from '../../manifest/objects';
import { list, object, same, text, textIf, texts } from '../../manifest/values';

/** Remote references, files that are not there, and plugins. */
export function gapsIn(each: Kustomization, files: Reader): Gap[] {
  const { written, folder, file } = each;
  const unavailable = (references: readonly string[], role: Gap['role']): Gap[] =>
    references.flatMap((reference) =>
      isRemote(reference)
        ? { reference, file, role, cause: 'remote' }
        : files.exists(joined(folder, reference))
          ? []
          : { reference, file, role, cause: 'missing' },
    );
  const components = texts(written, 'components');
  return [
    ...unavailable(
      each.parts.filter((part) => !components.includes(part)),
      'objects',
    ),
    ...unavailable([...components, ...each.changes], 'changes'),
    ...unavailable(each.contents, 'contents'),
    ...FIELDS.plugins.flatMap((field) =>
      texts(written, field)
        .filter((reference) => !hasLocalBuiltins(reference, each, files))
        .map((reference): Gap => ({
          reference,
          file,
          cause: 'plugin',
          role: field === 'transformers' ? 'changes' : 'objects',
        })),
    ),
  ];
}

/** The files that a built-in plugin reads, such as the patch of a PatchTransformer. */
export const filesOfPlugin = (plugin: JsonObject): string[] => [
  ...[plugin, ...list(plugin, 'replacements')].flatMap((each) => textIf(each, 'path') ?? []),
  ...[textIf(plugin, 'targetFilePath') ?? []].flat(),
  ...texts(plugin, 'paths'),
  ...contentsOf(plugin),
];

/** A built-in plugin loads a file also from a URL. */
const isLocalBuiltin = (plugin: JsonObject): boolean =>
  plugin.apiVersion === 'builtin' && !filesOfPlugin(plugin).some(isRemote) && same(respelled(plugin), plugin);

/** A folder of plugins may only list files: any other field could rewrite their settings. */
function hasLocalBuiltins(reference: string, each: Kustomization, files: Reader): boolean {
  const isLocal = (content: string): boolean =>
    mistakeIn(content) === undefined && objectsIn(content).every(isLocalBuiltin);
  if (isInline(reference)) return isLocal(reference);
  const path = joined(each.folder, reference);
  const folder = files.kustomizationAt(path);
  if (folder === undefined) return isLocal(files.textAt(path) ?? '');
  const contents = folder.parts.map((part) => files.textAt(joined(path, part)));
  return (
    Object.keys(folder.written).every((field) => ['apiVersion', 'kind', 'resources'].includes(field)) &&
    contents.every((content) => content !== undefined && isLocal(content))
  );
}

/** The objects of a patch or of the settings of a plugin. */
export const documentsOf = (
  reference: string,
  { folder }: Kustomization,
  { textAt }: Pick<RepositoryFiles, 'textAt'>,
): JsonObject[] => objectsIn(isInline(reference) ? reference : (textAt(joined(folder, reference)) ?? ''));

export interface WithoutGaps {
  readonly kustomizations: readonly Kustomization[];
  /** Whether a patch shows that a StatefulSet is among the objects that are left out. */
  readonly hidesSet: boolean;
}

/**
 * Takes out the gaps, and all entries about objects that are gone with them: kustomize refuses a patch, a replacement
 * or a number of replicas without its object.
 */
export function withoutGaps(reach: Reach, gaps: readonly Gap[], files: RepositoryFiles): WithoutGaps {
  if (gaps.length === 0) return { kustomizations: reach.kustomizations, hidesSet: false };
  const isGap = ({ file }: Kustomization, reference: Json | undefined): boolean =>
    gaps.some((gap) => gap.cause !== 'chart' && gap.file === file && gap.reference === reference);
  const generators = reach.kustomizations.flatMap((each) =>
    generatorsOf(each).map((found) => ({
      ...found,
      isWhole: !contentsOf(found.generator).some((reference) => isGap(each, reference)),
    })),
  );
  // A ConfigMap or a Secret is left out as a whole: with some of its keys, it would seem to lack the others.
  const partial = new Set(generators.filter(({ isWhole }) => !isWhole).map(({ kind, name }) => `${kind}/${name}`));
  const isWhole = ({ kind, name }: Named): boolean => !partial.has(`${kind}/${name}`);
  const isThere = presenceOf(
    reach,
    generators.filter((each) => isWhole(each) && !isMerged(each.generator)),
    files,
  );
  let hidesSet = false;
  const isPatched = (patch: JsonObject): boolean => {
    const isKept = isThere(namedIn(patch));
    hidesSet ||= !isKept && patch.kind === 'StatefulSet';
    return isKept;
  };
  const kustomizations = reach.kustomizations.map((each) => {
    const available = Object.fromEntries(
      Object.entries(each.written).map(([field, value]) => [
        field,
        Array.isArray(value)
          ? value.filter((item) => !isGap(each, isObject(item) ? item.path : item))
          : isObject(value) && isGap(each, value.path)
            ? {}
            : value,
      ]),
    );
    const generated = FIELDS.generators.map((field) => [
      field,
      generatorsOf(each)
        .filter((found) => found.field === field && isWhole(found) && isThere(found))
        .map(({ generator }) => generator),
    ]);
    const read = (reference: string): JsonObject[] => documentsOf(reference, each, files);
    return kustomizationOf(each.file, {
      ...available,
      ...Object.fromEntries(generated),
      ...withoutOrphans(available, { isThere, isPatched, read }),
      // kustomize refuses a kustomization in which all fields are empty.
      buildMetadata: available.buildMetadata ?? [],
    });
  });
  return { kustomizations, hidesSet };
}

interface Named {
  /** Empty if any kind will do. */
  readonly kind: string;
  readonly name: string;
}

const namedIn = (whole: JsonObject): Named => ({
  kind: text(whole, 'kind'),
  name: text(object(whole, 'metadata'), 'name'),
});

const generatorsOf = ({ written }: Kustomization) =>
  FIELDS.generators.flatMap((field) =>
    list(written, field).map((generator) => ({
      field,
      generator,
      kind: field === 'secretGenerator' ? 'Secret' : 'ConfigMap',
      name: text(generator, 'name'),
    })),
  );

const isMerged = (generator: JsonObject): boolean => ['merge', 'replace'].includes(text(generator, 'behavior'));

/** Tests whether an object is among those that remain. */
function presenceOf(reach: Reach, generated: readonly Named[], { textAt }: RepositoryFiles): (named: Named) => boolean {
  const written = reach.objects
    .flatMap((path) => objectsIn(textAt(path) ?? ''))
    .flatMap((each) => (text(each, 'kind').endsWith('List') ? list(each, 'items') : each));
  const all = [...written.map(namedIn), ...generated];
  const renames = reach.kustomizations.some(({ written: { namePrefix, nameSuffix } }) => namePrefix ?? nameSuffix);
  return ({ kind, name }) =>
    all.some(
      (each) =>
        (kind === '' || kind === each.kind) &&
        (name === '' || name === each.name || (renames && name.includes(each.name))),
    );
}

interface Remaining {
  readonly isThere: (named: Named) => boolean;
  /** Whether the object of a strategic merge patch is there. */
  readonly isPatched: (patch: JsonObject) => boolean;
  readonly read: (reference: string) => JsonObject[];
}

/** The fields that are about single objects, without the entries whose object is gone. */
function withoutOrphans(written: JsonObject, { isThere, isPatched, read }: Remaining): JsonObject {
  /** Undefined if all patches in the text or file stay. */
  const remaining = (reference: string): string[] | undefined => {
    const all = read(reference);
    const kept = all.filter(isPatched);
    return kept.length === all.length ? undefined : kept.map((patch) => JSON.stringify(patch));
  };
  const has = (named: JsonObject): boolean => isThere({ kind: text(named, 'kind'), name: text(named, 'name') });
  return {
    patchesStrategicMerge: texts(written, 'patchesStrategicMerge').flatMap((each) => remaining(each) ?? each),
    patches: list(written, 'patches').flatMap((each): JsonObject[] => {
      const kept =
        each.target === undefined ? remaining(textIf(each, 'path') ?? `${text(each, 'patch')}\n`) : undefined;
      return kept?.map((patch) => ({ patch })) ?? [each];
    }),
    replicas: list(written, 'replicas').filter(has),
    vars: list(written, 'vars').filter((each) => has(object(each, 'objref'))),
    replacements: list(written, 'replacements').filter((each) =>
      (each.path === undefined ? [each] : read(text(each, 'path'))).every((one) => has(object(one, 'source'))),
    ),
  };
}
