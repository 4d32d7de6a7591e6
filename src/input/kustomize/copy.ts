import { posix } from 'path';
import { isInline, type Kustomization } from './kustomization';
import { FIELDS } from './fields';
import { documentsOf, filesOfPlugin } from './gaps';
import { isObject, type Json, type JsonObject } from '../../manifest/json';
import { isBelow, joined } from '../units/paths';
import { type Copy, type RepositoryFiles, SLASH } from '../units/repository-files';
import { linear } from '../../manifest/linear';

/** The limit of file systems is 255 bytes. */
const MAX_FILE_NAME_LENGTH = 80;

const isPath = (reference: string): boolean => !isInline(reference) && reference.includes('../');

/**
 * The kustomizations and the files that they name. Flux loads files from anywhere in the repository (fluxcd/pkg,
 * kustomize/kustomize_generator.go:SecureBuild). Such a file is put into the folder that names it, so that kustomize
 * keeps its restrictions: without them it would read any file of the machine. So are the files of its subfolders:
 * making and removing hundreds of folders takes longer than the rest of a plan.
 */
export function copyOf(kustomizations: readonly Kustomization[], files: RepositoryFiles): Copy {
  const copy = new Map<string, Uint8Array | string>();
  for (const kustomization of kustomizations) {
    const copyFile = (reference: string, isKey = false): string => {
      const path = joined(kustomization.folder, reference);
      const bytes = isInline(reference) ? undefined : files.bytesAt(path);
      // The file system drops a `..` at its root. From the copy, the same path would lead out of it.
      if (bytes === undefined) return isPath(reference) ? posix.relative(kustomization.folder, path) || '.' : reference;
      const flat = posix.normalize(reference).replaceAll('/', SLASH);
      const nested = isBelow(kustomization.folder, path) ? reference : `.outside/${copy.size}/${posix.basename(path)}`;
      const inside = !isKey && flat.length <= MAX_FILE_NAME_LENGTH ? flat : nested;
      copy.set(joined(kustomization.folder, inside), bytes);
      return inside;
    };
    filesOfPlugins(kustomization, files).forEach((reference) => copyFile(reference, true));
    copy.set(kustomization.file, JSON.stringify(withReferences(kustomization.raw, copyFile)));
  }
  return copy;
}

/** The files that the built-in plugins of a kustomization read. */
const filesOfPlugins = (kustomization: Kustomization, files: RepositoryFiles): string[] =>
  FIELDS.plugins
    .flatMap((field) => kustomization.fields[field] ?? [])
    .flatMap((reference) => documentsOf(reference, kustomization, files))
    .flatMap(filesOfPlugin);

/** Replaces each name of a file. The name of a generator's file is also the key of its content. */
function withReferences(raw: JsonObject, replace: (reference: string, isKey?: boolean) => string): Json {
  const name = (value: Json): Json => (typeof value === 'string' ? replace(value) : value);
  const keyed = (value: Json): Json =>
    typeof value === 'string' ? value.replace(linear(/[^=]*$/), (file) => replace(file, true)) : value;
  const all =
    (change: (value: Json) => Json) =>
    (value: Json): Json =>
      Array.isArray(value) ? value.map(change) : value;
  const inFields =
    (changes: { readonly [field: string]: (value: Json) => Json }) =>
    (value: Json): Json => {
      if (!isObject(value)) return value;
      return Object.fromEntries(
        Object.entries(value).map(([field, each]) => [
          field,
          Object.hasOwn(changes, field) ? changes[field](each!) : each,
        ]),
      );
    };
  const forAll = (fields: readonly string[], change: (value: Json) => Json) =>
    Object.fromEntries(fields.map((field) => [field, all(change)]));
  return inFields({
    ...forAll([...FIELDS.parts, ...FIELDS.plugins, ...FIELDS.files], name),
    ...forAll(FIELDS.paths, inFields({ path: name })),
    ...forAll(FIELDS.generators, inFields({ files: all(keyed), envs: all(name), env: name })),
    openapi: inFields({ path: name }),
  })(raw);
}
