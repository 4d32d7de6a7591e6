import { posix } from 'path';
import { isInline, type Kustomization } from './kustomization';
import { FIELDS } from './kustomization-fields';
import { documentsOf, filesOfPlugin } from './kustomization-gaps';
import { isBelow, joined } from './paths';
import { type Copy, type RepositoryFiles, SLASH } from './repository-files';
import { isObject, type Json, type JsonObject } from '../../manifest/objects';
import { texts } from '../../manifest/values';

/** The limit of file systems is 255 bytes. */
const MOST_IN_NAME = 80;

const isPath = (reference: string): boolean => !isInline(reference) && reference.includes('../');

/**
 * The kustomizations and the files that they name. Flux loads files from anywhere in the repository (fluxcd/pkg,
 * kustomize/kustomize_generator.go:SecureBuild). Such a file is put into the folder that names it, so that kustomize
 * keeps its restrictions: without them it would read any file of the machine. So are the files of its subfolders:
 * making and removing hundreds of folders takes longer than the rest of a plan.
 */
export function copyOf(kustomizations: readonly Kustomization[], files: RepositoryFiles): Copy {
  const copy = new Map<string, Uint8Array | string>();
  for (const each of kustomizations) {
    const copied = (reference: string, isKey = false): string => {
      const path = joined(each.folder, reference);
      const bytes = isInline(reference) ? undefined : files.bytesAt(path);
      // The file system drops a `..` at its root. From the copy, the same path would lead out of it.
      if (bytes === undefined) return isPath(reference) ? posix.relative(each.folder, path) || '.' : reference;
      const flat = posix.normalize(reference).replaceAll('/', SLASH);
      const inside =
        !isKey && flat.length <= MOST_IN_NAME
          ? flat
          : isBelow(each.folder, path)
            ? reference
            : `.outside/${copy.size}/${posix.basename(path)}`;
      copy.set(joined(each.folder, inside), bytes);
      return inside;
    };
    filesOfPlugins(each, files).forEach((reference) => copied(reference, true));
    copy.set(each.file, JSON.stringify(withReferences(each.written, copied)));
  }
  return copy;
}

/** The files that the built-in plugins of a kustomization read. */
export const filesOfPlugins = (each: Kustomization, files: RepositoryFiles): string[] =>
  FIELDS.plugins
    .flatMap((field) => texts(each.written, field))
    .flatMap((reference) => documentsOf(reference, each, files))
    .flatMap(filesOfPlugin);

/** Replaces each name of a file. That of a generator's file is also the key of its content. */
function withReferences(written: JsonObject, replace: (reference: string, isKey?: boolean) => string): JsonObject {
  const name = (value: Json): Json => (typeof value === 'string' ? replace(value) : value);
  const keyed = (value: Json): Json =>
    typeof value === 'string' ? value.replace(/[^=]*$/, (file) => replace(file, true)) : value;
  const all =
    (change: (value: Json) => Json) =>
    (value: Json): Json =>
      Array.isArray(value) ? value.map(change) : value;
  const inFields =
    (changes: { readonly [field: string]: (value: Json) => Json }) =>
    (value: Json): Json =>
      !isObject(value)
        ? value
        : Object.fromEntries(
            Object.entries(value).map(([field, each]) => [
              field,
              Object.hasOwn(changes, field) ? changes[field](each!) : each,
            ]),
          );
  const forAll = (fields: readonly string[], change: (value: Json) => Json) =>
    Object.fromEntries(fields.map((field) => [field, all(change)]));
  return inFields({
    ...forAll([...FIELDS.parts, ...FIELDS.plugins, ...FIELDS.files], name),
    ...forAll(FIELDS.paths, inFields({ path: name })),
    ...forAll(FIELDS.generators, inFields({ files: all(keyed), envs: all(name), env: name })),
    openapi: inFields({ path: name }),
  })(written) as JsonObject;
}
