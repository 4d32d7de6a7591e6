import { posix } from 'path';
import { FIELDS, respelled } from './fields';
import type { Json, JsonObject } from '../../manifest/json';
import { joined } from '../units/paths';
import { typed } from '../../manifest/api/typed';
import type { KustomizationFile, KustomizeGenerator } from '../../manifest/api/types';
import { apiGroup } from '../../manifest/registered';

/** The file names that kustomize looks for (api/konfig/general.go:RecognizedKustomizationFileNames). */
export const KUSTOMIZATION_FILES: readonly string[] = ['kustomization.yaml', 'kustomization.yml', 'Kustomization'];

export const isKustomizationFile = (path: string): boolean => KUSTOMIZATION_FILES.includes(posix.basename(path));

/** A kustomization, with the fields that refer to files. */
export interface Kustomization {
  readonly folder: string;
  readonly file: string;
  /** As it is written, for the copy that kustomize gets. */
  readonly raw: JsonObject;
  readonly fields: KustomizationFile;
  /** A Component is part of other kustomizations, and never applied by itself. */
  readonly isComponent: boolean;
  /** Sources of objects: files, and folders with a kustomization of their own. */
  readonly parts: readonly string[];
  /** Files that change these objects: patches, replacements, settings of transformers. */
  readonly changes: readonly string[];
  /** Files that become the contents of ConfigMaps and Secrets. */
  readonly contents: readonly string[];
}

/** Undefined for an object of Flux. If the file cannot be parsed, it names nothing, and is reported as a syntax error. */
export function kustomizationIn(file: string, [raw = {}]: readonly JsonObject[]): Kustomization | undefined {
  // Flux has a kind of the same name, and people save it under the same file name.
  if (apiGroup(typed(raw, 'KubernetesObject')) === 'kustomize.toolkit.fluxcd.io') return undefined;
  return kustomizationOf(file, respelled(raw));
}

export function kustomizationOf(file: string, raw: JsonObject): Kustomization {
  const fields = typed(raw, 'KustomizationFile');
  const listed = [...FIELDS.files, ...FIELDS.plugins].flatMap((field) => fields[field] ?? []);
  const withPath = [...FIELDS.paths.flatMap((field) => fields[field] ?? []), fields.openapi];
  const changes = [...listed, ...withPath.flatMap((entry) => entry?.path ?? [])];
  return {
    folder: posix.dirname(file),
    file,
    raw,
    fields,
    isComponent: fields.kind === 'Component',
    parts: FIELDS.parts.flatMap((field) => fields[field] ?? []),
    changes: changes.filter((reference) => !isInline(reference)),
    contents: FIELDS.generators.flatMap((field) => fields[field] ?? []).flatMap(generatorFiles),
  };
}

/** Some fields take YAML or JSON instead of a file name. */
export const isInline = (reference: string): boolean => reference.includes('\n') || reference.startsWith('{');

/** The files that a generator reads. An entry of `files` is `[KEY=]FILE`. */
export function generatorFiles({ files = [], envs = [], env }: KustomizeGenerator): string[] {
  const paths = [...files.map((entry) => entry.slice(entry.indexOf('=') + 1)), ...envs];
  return env === undefined ? paths : [...paths, env];
}

/**
 * Adds the fields of a Flux Kustomization or an Argo CD Application, as these do before they build: texts replace the
 * texts of the file, lists are appended, and an entry for an image or a number of replicas replaces the entry of the
 * same name.
 */
export function applyEdits({ file, raw, fields }: Kustomization, edits: JsonObject): Kustomization {
  const added = typed(edits, 'KustomizationFile');
  const merge = (field: string, value: Json | undefined): Json | undefined => {
    if (field === 'commonAnnotations') return { ...fields.commonAnnotations, ...added.commonAnnotations };
    const own = raw[field];
    if (!Array.isArray(value) || !Array.isArray(own)) return value;
    if (field !== 'images' && field !== 'replicas') return [...own, ...value];
    const replaced = new Set(added[field]?.map(({ name }) => name));
    return [...(fields[field] ?? []).filter(({ name }) => !replaced.has(name)), ...value];
  };
  const merged = Object.entries(edits).map(([field, value]) => [field, merge(field, value)]);
  return kustomizationOf(file, { ...raw, ...Object.fromEntries(merged) });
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
  const visit = (paths: readonly string[], files: Set<string>): void => {
    for (const path of paths) {
      const part = inFolder(path);
      if (part === undefined) files.add(path);
      else if (!found.has(part.folder)) found.set(part.folder, part);
    }
  };
  for (const kustomization of found.values()) {
    visit(pathsOf(kustomization, kustomization.changes), changes);
    visit(pathsOf(kustomization, kustomization.parts), objects);
  }
  return { kustomizations: [...found.values()], objects: [...objects], files: [...objects, ...changes] };
}

/** References to local files and folders, as paths in the same form as the paths of all files. */
export const pathsOf = ({ folder }: Kustomization, references: readonly string[]): string[] =>
  references.filter((reference) => !isRemote(reference)).map((reference) => joined(folder, reference));

/** All local files and folders that a kustomization names. */
export const namedPaths = (kustomization: Kustomization): string[] =>
  pathsOf(kustomization, [...kustomization.parts, ...kustomization.changes, ...kustomization.contents]);
