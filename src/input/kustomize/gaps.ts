/** The parts of a kustomization that cannot be had here, and the kustomization without them. */
import { generatorFiles, isInline, isRemote, type Kustomization, kustomizationOf, type Reach } from './kustomization';
import { FIELDS, respelled } from './fields';
import { same } from '../../manifest/compare';
import { allStrings, isObject, type Json, type JsonObject } from '../../manifest/json';
import { joined } from '../units/paths';
import type { Reader } from '../units/reader';
import type { Gap, RepositoryFiles } from '../units/repository-files';
import { mistakeIn, objectsIn } from '../units/yaml-objects';
import { typed } from '../../manifest/api/typed';
import type { KustomizationFile, KustomizeGenerator, KustomizePatch, KustomizeTarget } from '../../manifest/api/types';
import { identify } from '../../manifest/metadata';

/** Remote references, files that are not there, and plugins. */
export function gapsIn(kustomization: Kustomization, files: Reader): Gap[] {
  const { fields, folder, file, parts, changes, contents } = kustomization;
  const { components = [] } = fields;
  const gaps: Gap[] = [];
  const check = (references: readonly string[], role: Gap['role']): void => {
    for (const reference of references) {
      if (isRemote(reference)) gaps.push({ reference, file, role, cause: 'remote' });
      else if (!files.exists(joined(folder, reference))) gaps.push({ reference, file, role, cause: 'missing' });
    }
  };
  const resources = parts.filter((part) => !components.includes(part));
  check(resources, 'objects');
  check([...components, ...changes], 'changes');
  check(contents, 'contents');
  for (const field of FIELDS.plugins) {
    const role = field === 'transformers' ? 'changes' : 'objects';
    for (const reference of fields[field] ?? []) {
      if (hasLocalBuiltins(reference, kustomization, files)) continue;
      const plugins = documentsOf(reference, kustomization, files);
      const decrypts =
        plugins.length > 0 && plugins.every(({ kind }) => kind === 'ksops' || kind === 'SopsSecretGenerator');
      const secretFiles = decrypts ? [joined(folder, reference), ...pluginInputs(kustomization, files)] : undefined;
      gaps.push({ reference, file, cause: 'plugin', role, secretFiles });
    }
  }
  return gaps;
}

/** The files that the plugins of a kustomization may read. Any text in their settings can be `[KEY=]FILE`. */
export function pluginInputs(kustomization: Kustomization, files: RepositoryFiles): string[] {
  const references = FIELDS.plugins.flatMap((field) => kustomization.fields[field] ?? []);
  const texts = allStrings(references.flatMap((reference) => documentsOf(reference, kustomization, files)));
  const paths = texts.map((text) => joined(kustomization.folder, text.slice(text.indexOf('=') + 1)));
  return paths.filter((path) => files.bytesAt(path) !== undefined);
}

/** The files that a built-in plugin reads, such as the patch of a PatchTransformer. */
export function filesOfPlugin(plugin: JsonObject): string[] {
  const { path, replacements = [], targetFilePath, paths = [] } = typed(plugin, 'KustomizePlugin');
  const named = [path, ...replacements.map((replacement) => replacement.path), targetFilePath, ...paths];
  return [...named.filter((file) => file !== undefined), ...generatorFiles(typed(plugin, 'KustomizeGenerator'))];
}

/** A built-in plugin loads a file also from a URL. */
const isLocalBuiltin = (plugin: JsonObject): boolean =>
  plugin.apiVersion === 'builtin' && !filesOfPlugin(plugin).some(isRemote) && same(respelled(plugin), plugin);

/** A folder of plugins may only list files: any other field could rewrite their settings. */
function hasLocalBuiltins(reference: string, kustomization: Kustomization, files: Reader): boolean {
  const isLocal = (content: string): boolean =>
    mistakeIn(content) === undefined && objectsIn(content).every(isLocalBuiltin);
  if (isInline(reference)) return isLocal(reference);
  const path = joined(kustomization.folder, reference);
  const folder = files.kustomizationAt(path);
  if (folder === undefined) return isLocal(files.textAt(path) ?? '');
  const contents = folder.parts.map((part) => files.textAt(joined(path, part)));
  return (
    Object.keys(folder.raw).every((field) => ['apiVersion', 'kind', 'resources'].includes(field)) &&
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
  const generators = reach.kustomizations.flatMap((kustomization) =>
    generatorsOf(kustomization).map((found) => ({
      ...found,
      isWhole: !generatorFiles(found.generator).some((reference) => isGap(kustomization, reference)),
    })),
  );
  // A ConfigMap or a Secret is left out as a whole: with some of its keys, it would seem to lack the others.
  const partial = new Set(generators.filter(({ isWhole }) => !isWhole).map(({ kind, name }) => `${kind}/${name}`));
  const isWhole = ({ kind, name }: Named): boolean => !partial.has(`${kind}/${name}`);
  const isThere = presenceOf(
    reach,
    generators.filter((generator) => isWhole(generator) && !isMerged(generator.generator)),
    files,
  );
  let hidesSet = false;
  const isPatched = (patch: JsonObject): boolean => {
    const isKept = isThere(identify(patch));
    hidesSet ||= !isKept && patch.kind === 'StatefulSet';
    return isKept;
  };
  const kustomizations = reach.kustomizations.map((kustomization) => {
    const available = withoutReferences(kustomization.raw, (reference) => isGap(kustomization, reference));
    const generated = FIELDS.generators.map((field) => [
      field,
      generatorsOf(kustomization)
        .filter((found) => found.field === field && isWhole(found) && isThere(found))
        .map(({ generator }) => generator),
    ]);
    const read = (reference: string): JsonObject[] => documentsOf(reference, kustomization, files);
    return kustomizationOf(kustomization.file, {
      ...available,
      ...Object.fromEntries(generated),
      ...withoutOrphans(typed(available, 'KustomizationFile'), { isThere, isPatched, read }),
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

/** Drops the entries of any field that are such a reference, or have one as their `path`. */
function withoutReferences(raw: JsonObject, isDropped: (reference: Json | undefined) => boolean): JsonObject {
  const remaining = (value: Json | undefined): Json | undefined => {
    if (Array.isArray(value)) return value.filter((item) => !isDropped(isObject(item) ? item.path : item));
    return isObject(value) && isDropped(value.path) ? {} : value;
  };
  return Object.fromEntries(Object.entries(raw).map(([field, value]) => [field, remaining(value)]));
}

const generatorsOf = ({ fields }: Kustomization) =>
  FIELDS.generators.flatMap((field) => {
    const kind = field === 'secretGenerator' ? 'Secret' : 'ConfigMap';
    return (fields[field] ?? []).map((generator) => ({ field, generator, kind, name: generator.name ?? '' }));
  });

const isMerged = ({ behavior }: KustomizeGenerator): boolean => behavior === 'merge' || behavior === 'replace';

/** Tests whether an object is among those that remain. */
function presenceOf(reach: Reach, generated: readonly Named[], { textAt }: RepositoryFiles): (named: Named) => boolean {
  const documents = reach.objects.flatMap((path) => objectsIn(textAt(path) ?? ''));
  const objects = documents.flatMap((document) => {
    const { kind, items = [] } = typed(document, 'KubernetesList');
    return kind?.endsWith('List') ? items : [document];
  });
  const remaining = [...objects.map(identify), ...generated];
  const renames = reach.kustomizations.some(({ fields }) => fields.namePrefix ?? fields.nameSuffix);
  return ({ kind, name }) =>
    remaining.some((object) => {
      if (kind !== '' && kind !== object.kind) return false;
      return name === '' || name === object.name || (renames && name.includes(object.name));
    });
}

interface Remaining {
  readonly isThere: (named: Named) => boolean;
  /** Whether the object of a strategic merge patch is there. */
  readonly isPatched: (patch: JsonObject) => boolean;
  readonly read: (reference: string) => JsonObject[];
}

/** The fields that are about single objects, without the entries whose object is gone. */
function withoutOrphans(fields: KustomizationFile, { isThere, isPatched, read }: Remaining): KustomizationFile {
  const { patchesStrategicMerge = [], patches = [], replicas = [], vars = [], replacements = [] } = fields;
  /** Undefined if all patches in the text or file stay. */
  const remaining = (reference: string): string[] | undefined => {
    const all = read(reference);
    const kept = all.filter(isPatched);
    return kept.length === all.length ? undefined : kept.map((patch) => JSON.stringify(patch));
  };
  const exists = ({ kind = '', name = '' }: KustomizeTarget = {}): boolean => isThere({ kind, name });
  return {
    patchesStrategicMerge: patchesStrategicMerge.flatMap((reference) => remaining(reference) ?? reference),
    patches: patches.flatMap((entry): KustomizePatch[] => {
      if (entry.target !== undefined) return [entry];
      return remaining(entry.path ?? `${entry.patch ?? ''}\n`)?.map((patch) => ({ patch })) ?? [entry];
    }),
    replicas: replicas.filter(exists),
    vars: vars.filter(({ objref }) => exists(objref)),
    replacements: replacements.filter(({ path, source }) => {
      if (path === undefined) return exists(source);
      return read(path).every((document) => exists(typed(document, 'KustomizeReplacement').source));
    }),
  };
}
