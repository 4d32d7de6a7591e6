import { posix } from 'path';
import { FIELDS, respelled } from './kustomization-fields';
import { joined } from './paths';
import type { Json, JsonObject } from '../../manifest/objects';
import { list, object, text, textIf, texts } from '../../manifest/values';

/** The file names that kustomize looks for (api/konfig/general.go:RecognizedKustomizationFileNames). */
export const KUSTOMIZATION_FILES: readonly string[] = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

export const isKustomizationFile = (path: string): boolean => KUSTOMIZATION_FILES.includes(posix.basename(path));

/** A kustomization, with the fields that refer to files. */
export interface Kustomization {
  readonly folder: string;
  readonly file: string;
  readonly written: JsonObject;
  /** A Component is part of other kustomizations, and never applied by itself. */
  readonly isComponent: boolean;
  /** Sources of objects: files, and folders with a kustomization of their own. */
  readonly parts: readonly string[];
  /** Files that change these objects: patches, replacements, settings of transformers. */
  readonly changes: readonly string[];
  /** Files that become the contents of ConfigMaps and Secrets. */
  readonly contents: readonly string[];
}

/** Flux has a kind of the same name, and people save it under the same file name. It is an ordinary object. */
const isFlux = (written: JsonObject): boolean => text(written, 'apiVersion').startsWith('kustomize.toolkit.fluxcd.io/');

/** Undefined for an object of Flux. A file that cannot be parsed counts as an empty kustomization. */
export const kustomizationIn = (file: string, [written = {}]: readonly JsonObject[]): Kustomization | undefined =>
  isFlux(written) ? undefined : kustomizationOf(file, respelled(written));

export const kustomizationOf = (file: string, written: JsonObject): Kustomization => ({
  folder: posix.dirname(file),
  file,
  written,
  isComponent: written.kind === 'Component',
  parts: FIELDS.parts.flatMap((field) => texts(written, field)),
  changes: [
    ...[...FIELDS.files, ...FIELDS.plugins].flatMap((field) => texts(written, field)),
    ...[...FIELDS.paths.flatMap((field) => list(written, field)), object(written, 'openapi')].flatMap(
      (each) => textIf(each, 'path') ?? [],
    ),
  ].filter((name) => !isInline(name)),
  contents: FIELDS.generators.flatMap((field) => list(written, field)).flatMap(contentsOf),
});

/** Some fields take YAML or JSON instead of a file name. */
export const isInline = (reference: string): boolean => reference.includes('\n') || reference.startsWith('{');

/** The files that a generator reads. */
export const contentsOf = (generator: JsonObject): string[] => [
  ...texts(generator, 'files').map((named) => named.slice(named.indexOf('=') + 1)),
  ...texts(generator, 'envs'),
  ...[textIf(generator, 'env') ?? []].flat(),
];

/**
 * Adds the fields of a Flux Kustomization or an Argo CD Application, as these do before they build: texts replace those
 * of the file, lists are appended, and an entry for an image or a number of replicas replaces that of the same name.
 */
export function edited({ file, written }: Kustomization, edits: JsonObject): Kustomization {
  const merged = Object.entries(edits).map(([field, value]): [string, Json] => {
    const own = written[field];
    if (field === 'commonAnnotations') return [field, { ...object(written, field), ...object(edits, field) }];
    if (!Array.isArray(value) || !Array.isArray(own)) return [field, value!];
    if (field !== 'images' && field !== 'replicas') return [field, [...own, ...value]];
    const names = new Set(list(edits, field).map(({ name }) => name));
    return [field, [...list(written, field).filter(({ name }) => !names.has(name)), ...value]];
  });
  return kustomizationOf(file, { ...written, ...Object.fromEntries(merged) });
}

/**
 * Whether kustomize would load a reference from another machine (api/internal/git/repospec.go,
 * api/internal/loader/fileloader.go). It is never given such a reference.
 */
export const isRemote = (reference: string): boolean =>
  /^(?:git::|gh:|[a-z][a-z0-9+.-]*:\/\/|(?:www\.)?github\.com[:/]|[\w.-]+@[^/:]+[:/])/i.test(reference.trim());

/** A kustomization with all others that it refers to, directly or not. */
export interface Reach {
  readonly kustomizations: readonly Kustomization[];
  /** The files that objects come from. */
  readonly objects: readonly string[];
  /** The same and, after them, the files that change these objects. */
  readonly files: readonly string[];
}

/** @param inFolder finds the kustomization in a folder */
export function reachOf(root: Kustomization, inFolder: (folder: string) => Kustomization | undefined): Reach {
  const found = new Map([[root.folder, root]]);
  const objects = new Set<string>();
  const changes = new Set<string>();
  for (const each of found.values()) {
    for (const [references, files] of [
      [each.changes, changes],
      [each.parts, objects],
    ] as const) {
      for (const path of pathsOf(each, references)) {
        const part = inFolder(path);
        if (part === undefined) files.add(path);
        else if (!found.has(part.folder)) found.set(part.folder, part);
      }
    }
  }
  return { kustomizations: [...found.values()], objects: [...objects], files: [...objects, ...changes] };
}

/** References to local files and folders, as paths like those of all files. */
export const pathsOf = ({ folder }: Kustomization, references: readonly string[]): string[] =>
  references.filter((reference) => !isRemote(reference)).map((reference) => joined(folder, reference));

/** All local files and folders that a kustomization names. */
export const namedBy = (each: Kustomization): string[] =>
  pathsOf(each, [...each.parts, ...each.changes, ...each.contents]);
