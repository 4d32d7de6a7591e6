import { posix } from 'path';
import { same } from '../../manifest/compare';
import { mayHoldSet } from '../units/file-content';
import {
  applyEdits,
  type Kustomization,
  KUSTOMIZATION_FILES,
  kustomizationOf,
  type Reach,
  reachOf,
} from './kustomization';
import { type Charts, withCharts } from './charts';
import { copyOf } from './copy';
import { mayHideParts } from './fields';
import { gapsIn, withoutGaps } from './gaps';
import { withRemotes } from './remotes';
import { gapFinding, notRendered } from '../units/left-out';
import { kustomizeLocator } from '../units/origin';
import { readRendered } from '../units/read-rendered';
import { cached, type Reader } from '../units/reader';
import type { Gap } from '../units/repository-files';
import type { KustomizationUnit, Refusal, UnitResult } from '../units/unit';
import { documentValues, mistakeIn } from '../units/yaml-objects';
import type { WrittenObject } from '../../manifest/objects';
import { withSuccessors } from '../../manifest/successors';
import type { NotFetched } from '../fetch/source';
import type { ProgramFailure, ProgramResult } from '../render/run-program';
import { isMissingEverywhere } from '../units/missing';
import { joined } from '../units/paths';

/**
 * Renders a kustomization, and reads the objects.
 *
 * @param isAsked whether it is rendered also if its files cannot hold a StatefulSet
 */
export function readKustomization(unit: KustomizationUnit, reader: Reader, isAsked: boolean): UnitResult {
  const root = rootOf(unit, reader);
  const { reach, gaps, charts } = followRemotes(root, reader);
  // An unreadable file may hold a set: kustomize reads it, or reports why it cannot.
  const unreadable = reach.files.filter((path) => reader.textAt(path) === undefined && reader.exists(path));
  const hasSet = unreadable.length > 0 || reach.files.some((path) => mayHoldSet(reader.textAt(path) ?? ''));
  // A kustomization that Flux makes is not a file.
  const file = unit.resources === undefined ? root.file : (unit.declared?.applier.where.file ?? root.file);
  const findings = (some: readonly Gap[], isOpen: (gap: Gap) => boolean) =>
    some.map((gap) => gapFinding(unit, gap.file === root.file ? { ...gap, file } : gap, isOpen(gap), reader.textAt));
  if (!hasSet && !isAsked && !reach.kustomizations.some((each) => isMalformed(each, reader))) {
    return {
      leftOut: findings(
        gaps.filter(({ role }) => role === 'objects'),
        () => false,
      ),
    };
  }
  const { kustomizations, hidesSet } = withoutGaps(reach, gaps, reader);
  const isAsWritten = kustomizations.every(
    (kustomization) =>
      kustomization === reader.kustomizationAt(kustomization.folder) &&
      !reader.isAdded(kustomization.folder) &&
      same(kustomization.raw, reader.objectsAt(kustomization.file)[0] ?? {}),
  );
  const isInPlace = unreadable.length > 0 && isAsWritten && reader.isOnDisk === true;
  const rendered =
    unparsed(reach, reader) ??
    reader.render({
      program: 'kustomize',
      folder: unit.folder,
      copy: copyOf(kustomizations, reader),
      isInPlace,
    });
  const where = { file, line: 1, column: 1 };
  const refusal =
    charts.outputs.find((output) => output.refusal !== undefined)?.refusal ??
    missingFileRefusal(unit, gaps, reader) ??
    (unreadable.length === 0 ? buildRefusal(rendered, gaps) : undefined);
  const about = {
    gaps,
    ...(refusal && { refusal }),
    regenerated: charts.outputs.flatMap((output) => (output.reason === undefined ? output.regenerated : [])),
  };
  if (rendered.reason !== undefined) return { ...about, leftOut: [notRendered(unit, rendered, where)] };
  const textOf = (path: string): string => (reader.isAdded(path) ? '' : (reader.textAt(path) ?? ''));
  const sourceObjects = ({ kind, name }: WrittenObject): WrittenObject[] => {
    // With a prefix, a suffix or a variable, the files have another name.
    const isRenamed = kustomizations.some(({ fields }) => fields.namePrefix ?? fields.nameSuffix);
    const ofKind = reach.files.filter((path) => textOf(path).includes(kind));
    const named = isRenamed ? [] : ofKind.filter((path) => textOf(path).includes(name));
    return (named.length > 0 ? named : ofKind).flatMap((path) =>
      Object.values(withSuccessors(reader.parser.manifestsIn(path, textOf(path))).manifests).flat(),
    );
  };
  return {
    ...about,
    ...readRendered(unit, new TextDecoder().decode(rendered.output), reader, {
      file,
      files: reach.files.length,
      variables: unit.variables,
      without: findings(
        gaps,
        ({ cause, role }) =>
          hasSet && (role === 'changes' || (role === 'objects' && (hidesSet || cause === 'missing'))),
      ),
      locateLine: () => where,
      locatorFor: () => kustomizeLocator(sourceObjects, where),
    }),
  };
}

/** Whether only kustomize can tell what its file includes, or why it is invalid. */
function isMalformed({ file, raw }: Kustomization, { textAt }: Reader): boolean {
  const documents = Object.keys(raw).length > 0 ? [raw] : documentValues(textAt(file) ?? '');
  return documents.some(mayHideParts);
}

function missingFileRefusal(
  { declared }: KustomizationUnit,
  gaps: readonly Gap[],
  reader: Reader,
): Refusal | undefined {
  const missing = gaps.find(({ cause, role, file, reference }) => {
    // A pipeline that runs kustomize itself often writes the files of Secrets first.
    if (cause !== 'missing' || (role === 'contents' && declared === undefined)) return false;
    return isMissingEverywhere(joined(posix.dirname(file), reference), reader);
  });
  return missing && { step: 'build', error: `${missing.file} names ${missing.reference}, which is not there` };
}

/** Undefined if kustomize may fail only for the lack of a part that cannot be had. */
function buildRefusal(result: ProgramResult, gaps: readonly Gap[]): Refusal | undefined {
  if (result.reason === undefined || result.cause !== undefined) return undefined;
  const isWhole = gaps.every(({ secretFiles }) => secretFiles !== undefined);
  if (!isWhole && !/MalformedYAMLError|already registered id|invalid Kustomization/.test(result.reason))
    return undefined;
  return { step: 'build', error: result.reason };
}

/** kustomize does not get a file that cannot be parsed here: it might find addresses in it. */
function unparsed({ kustomizations }: Reach, { textAt }: Reader): ProgramFailure | undefined {
  const file = kustomizations.find(({ raw }) => Object.keys(raw).length === 0)?.file;
  if (file === undefined) return undefined;
  return { reason: `${file}: ${mistakeIn(textAt(file) ?? '') ?? 'it has no fields'}` };
}

/** The kustomization of the folder, as Flux or Argo CD builds it. */
export function rootOf(
  { folder, resources, edits, declared }: KustomizationUnit,
  { kustomizationAt }: Reader,
): Kustomization {
  const own =
    resources === undefined
      ? kustomizationAt(folder)!
      : kustomizationOf(posix.join(folder, KUSTOMIZATION_FILES[0]), { resources: [...resources] });
  // kustomize refuses a file whose fields are all empty. Flux adds one (fluxcd/pkg, kustomize/kustomize_generator.go).
  const isEmptied = own.parts.length === 0 && Object.keys(own.raw).length > 0;
  if (isEmptied && declared?.applier.tool === 'Flux Kustomization')
    return applyEdits(own, { ...edits, buildMetadata: [] });
  return edits === undefined ? own : applyEdits(own, edits);
}

/** Follows a kustomization into remote bases and charts, as far as these can be had. */
function followRemotes(root: Kustomization, reader: Reader): { reach: Reach; gaps: Gap[]; charts: Charts } {
  const failures = new Map<string, NotFetched>();
  const charts: Charts = { outputs: [], gaps: [] };
  const opened = cached((folder): Kustomization | undefined => {
    const kustomization = folder === root.folder ? root : reader.kustomizationAt(folder);
    return kustomization && withCharts(withRemotes(kustomization, reader, failures), reader, charts);
  });
  const reach = reachOf(opened(root.folder)!, opened);
  const gaps = reach.kustomizations
    .flatMap((kustomization) => gapsIn(kustomization, reader))
    .map((gap): Gap => (failures.has(gap.reference) ? { ...gap, failure: failures.get(gap.reference) } : gap));
  return { reach, gaps: [...gaps, ...charts.gaps], charts };
}
