import { posix } from 'path';
import { isList, mayHoldSet, namesKind } from './file-content';
import { notParsed, variableWithoutValue, withoutTemplates } from './left-out';
import { textOf } from './reader';
import { markDamagedScripts } from './script-damage';
import type { Plain, UnitResult, Variables } from './unit';
import { fillIn } from './variables';
import { isSyntaxError } from './yaml-objects';
import type { Diagnostic } from '../../manifest/diagnostic';
import { type ManifestFile, readManifests, type ReadResult } from '../../manifest/read';
import { substitutes } from '../gitops/flux-kustomization';

/** Reads the whole input as one unit, which needs no name. All mistakes are reported. */
export function readSingleUnit(files: readonly ManifestFile[], parsed: ReadResult | undefined): UnitResult {
  const { filled, missing } = fillFiles(files, undefined);
  if (filled.length === 0 && missing.length > 0) return { leftOut: missing };
  const read = readOf(filled, files, parsed);
  const harmless = harmlessRepetitions(read, (path) => posix.dirname(path));
  const diagnostics = read.diagnostics.filter((diagnostic) => !harmless.has(diagnostic));
  return { read: { files: files.length, ...read, diagnostics }, leftOut: missing };
}

/**
 * Findings about objects that are defined in several places and do not affect a set: many folders have the same
 * Namespace.
 *
 * @param scopeOf the file or folder in which a repetition is a mistake
 */
function harmlessRepetitions(
  { manifests, repeated = [] }: ReadResult,
  scopeOf: (path: string) => string,
): ReadonlySet<Diagnostic> {
  const others = new Set(manifests.others);
  return new Set(
    repeated
      .filter(
        ({ first, diagnostic }) =>
          others.has(first) && scopeOf(first.at('metadata', 'name').file) !== scopeOf(diagnostic.where!.file),
      )
      .map(({ diagnostic }) => diagnostic),
  );
}

/**
 * Reads one of several units. Mistakes are reported in files that mention a StatefulSet. Another manifest that
 * cannot be parsed makes the answer inconclusive.
 *
 * @param isAsked whether it is read also without such a file. Then mistakes are reported in all manifests.
 */
export function readPlain(
  { name, variables, parsed, declared }: Plain,
  files: readonly ManifestFile[],
  isAsked: boolean,
): UnitResult {
  const matter = ({ bytes }: ManifestFile): boolean => {
    const text = textOf(bytes);
    return !isList(text) && ((isAsked && namesKind(text)) || mayHoldSet(text));
  };
  const ofSets = new Set(files.filter(matter).map(({ path }) => path));
  if (ofSets.size === 0 && !isAsked) return {};
  const { filled, missing } = fillFiles(files, variables);
  const unsubstituted = substitutes(declared, variables) ? files.map(({ bytes }) => textOf(bytes)) : undefined;
  if (filled.length === 0 && missing.length > 0) return { leftOut: missing, unsubstituted };
  const read = readOf(filled, files, parsed);
  const harmless = harmlessRepetitions(read, (path) => path);
  const matters = (diagnostic: Diagnostic): boolean =>
    diagnostic.where !== undefined && ofSets.has(diagnostic.where.file) && !harmless.has(diagnostic);
  const diagnostics = read.diagnostics.filter(matters).map(withoutTemplates);
  for (const error of read.diagnostics.filter((found) => isSyntaxError(found) && !matters(found))) {
    const text = textOf(files.find(({ path }) => path === error.where!.file)!.bytes);
    if (!isList(text) && namesKind(text)) diagnostics.push(notParsed(error));
  }
  const manifests = unsubstituted ? markDamagedScripts(read.manifests, unsubstituted, variables!) : read.manifests;
  return {
    read: {
      unit: name,
      needsOthers: declared !== undefined,
      namespace: declared?.namespace,
      files: files.length,
      ...read,
      manifests,
      diagnostics,
    },
    leftOut: missing,
    unsubstituted,
  };
}

/** Uses what was read before if no variable was filled in: reading takes long. */
const readOf = (
  filled: readonly ManifestFile[],
  files: readonly ManifestFile[],
  parsed: ReadResult | undefined,
): ReadResult =>
  parsed !== undefined && files.every((file, index) => file === filled[index]) ? parsed : readManifests(filled);

/** Fills in variables. Files without any keep their bytes, so that mistakes in their encoding are reported. */
function fillFiles(files: readonly ManifestFile[], variables: Variables | undefined) {
  const all = files.map((file) => {
    const text = textOf(file.bytes);
    const filled = fillIn(text, variables);
    return {
      // One missing variable is enough to leave out the file.
      missing: filled.missing.slice(0, 1).map((name) => variableWithoutValue(name, file.path)),
      file: filled.text === text ? file : { path: file.path, bytes: new TextEncoder().encode(filled.text) },
    };
  });
  return {
    filled: all.filter(({ missing }) => missing.length === 0).map(({ file }) => file),
    missing: all.flatMap(({ missing }) => missing),
  };
}
