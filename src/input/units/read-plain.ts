import { posix } from 'path';
import { isList, mayHoldSet, namesKind } from './file-content';
import { variableWithoutValue, withoutTemplates } from './left-out';
import { textOf } from './reader';
import { markDamagedScripts } from './script-damage';
import type { Plain, UnitResult, Variables } from './unit';
import { fillIn } from './variables';
import type { Diagnostic } from '../../manifest/diagnostic';
import { type ManifestFile, type ReadResult, readManifests } from '../../manifest/read';
import { substitutes } from '../gitops/flux-kustomization';

/** Reads the whole input as one unit, which needs no name. All mistakes are reported. */
export function readOnly(files: readonly ManifestFile[], written: ReadResult | undefined): UnitResult {
  const { filled, missing } = filledIn(files, undefined);
  if (filled.length === 0 && missing.length > 0) return { leftOut: missing };
  const read = readOf(filled, files, written);
  const harmless = harmlessRepetitions(read, (path) => posix.dirname(path));
  const diagnostics = read.diagnostics.filter((each) => !harmless.has(each));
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
 * Reads one of several units. Mistakes are reported in files that mention a StatefulSet.
 *
 * @param isAsked whether it is read also without such a file. Then mistakes are reported in all manifests.
 */
export function readPlain(
  { name, variables, written, declared }: Plain,
  files: readonly ManifestFile[],
  isAsked: boolean,
): UnitResult {
  const matter = ({ bytes }: ManifestFile): boolean => {
    const text = textOf(bytes);
    return !isList(text) && ((isAsked && namesKind(text)) || mayHoldSet(text));
  };
  const ofSets = new Set(files.filter(matter).map(({ path }) => path));
  if (ofSets.size === 0 && !isAsked) return {};
  const { filled, missing } = filledIn(files, variables);
  if (filled.length === 0 && missing.length > 0) return { leftOut: missing };
  const read = readOf(filled, files, written);
  const harmless = harmlessRepetitions(read, (path) => path);
  const matters = (each: Diagnostic): boolean =>
    each.where !== undefined && ofSets.has(each.where.file) && !harmless.has(each);
  const diagnostics = read.diagnostics.filter(matters).map(withoutTemplates);
  const manifests = substitutes(declared, variables)
    ? markDamagedScripts(
        read.manifests,
        files.map(({ bytes }) => textOf(bytes)),
        variables,
      )
    : read.manifests;
  return {
    read: { unit: name, needsOthers: declared !== undefined, files: files.length, ...read, manifests, diagnostics },
    leftOut: missing,
  };
}

/** Uses what was read before if no variable was filled in: reading takes long. */
const readOf = (
  filled: readonly ManifestFile[],
  files: readonly ManifestFile[],
  written: ReadResult | undefined,
): ReadResult =>
  written !== undefined && files.every((file, index) => file === filled[index]) ? written : readManifests(filled);

/** Fills in variables. Files without any keep their bytes, so that mistakes in their encoding are reported. */
function filledIn(files: readonly ManifestFile[], variables: Variables | undefined) {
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
