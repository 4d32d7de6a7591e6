import { posix } from 'path';
import { mayHoldSet } from './file-content';
import { edited, KUSTOMIZATION_FILES, type Kustomization, kustomizationOf, type Reach, reachOf } from './kustomization';
import { type Charts, withCharts } from './kustomization-charts';
import { copyOf } from './kustomization-copy';
import { gapsIn, withoutGaps } from './kustomization-gaps';
import { withRemotes } from './kustomization-remotes';
import { gapFinding, notRendered } from './left-out';
import { placesInParts } from './origin';
import { readRendered } from './read-rendered';
import { cached, type Reader } from './reader';
import type { Gap } from './repository-files';
import type { KustomizationUnit, UnitResult } from './unit';
import { mistakeIn } from './yaml-objects';
import type { WrittenObject } from '../../manifest/objects';
import { withSuccessors } from '../../manifest/successors';
import { same } from '../../manifest/values';
import type { NotFetched } from '../fetch/source';
import type { NotWritten } from '../render/run-program';

/**
 * Renders a kustomization, and reads the objects.
 *
 * @param isAsked whether it is rendered also if its files cannot hold a StatefulSet
 */
export function readKustomization(unit: KustomizationUnit, reader: Reader, isAsked: boolean): UnitResult {
  const root = rootOf(unit, reader);
  const { reach, gaps, charts } = withElsewhere(root, reader);
  // An unreadable file may hold a set: kustomize reads it, or reports why it cannot.
  const unreadable = reach.files.filter((path) => reader.textAt(path) === undefined && reader.exists(path));
  const hasSet = unreadable.length > 0 || reach.files.some((path) => mayHoldSet(reader.textAt(path) ?? ''));
  // A kustomization that Flux makes is not a file.
  const file = unit.resources === undefined ? root.file : (unit.declared?.applier.where.file ?? root.file);
  const findings = (some: readonly Gap[], isOpen: (gap: Gap) => boolean) =>
    some.map((gap) => gapFinding(unit, gap.file === root.file ? { ...gap, file } : gap, isOpen(gap), reader.textAt));
  if (!hasSet && !isAsked) {
    return {
      leftOut: findings(
        gaps.filter(({ role, cause }) => role === 'objects' && cause !== 'missing'),
        () => false,
      ),
    };
  }
  const { kustomizations, hidesSet } = withoutGaps(reach, gaps, reader);
  const isAsWritten = kustomizations.every(
    (each) =>
      each === reader.kustomizationAt(each.folder) &&
      !reader.isAdded(each.folder) &&
      same(each.written, reader.objectsAt(each.file)[0] ?? {}),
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
  const { refusal } = charts.outputs.find((each) => each.refusal !== undefined) ?? {};
  const about = {
    gaps,
    ...(refusal && { refusal }),
    regenerated: charts.outputs.flatMap((each) => (each.reason === undefined ? each.regenerated : [])),
  };
  if (rendered.reason !== undefined) return { ...about, leftOut: [notRendered(unit, rendered, where)] };
  const textOf = (path: string): string => (reader.isAdded(path) ? '' : (reader.textAt(path) ?? ''));
  const writtenOf = ({ kind, name }: WrittenObject): WrittenObject[] => {
    // With a prefix, a suffix or a variable, the files have another name.
    const isRenamed = kustomizations.some(({ written }) => written.namePrefix ?? written.nameSuffix);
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
      placeOfLine: () => where,
      placesIn: () => placesInParts(writtenOf, where),
    }),
  };
}

/** kustomize does not get a file that cannot be parsed here: it might find addresses in it. */
const unparsed = ({ kustomizations }: Reach, { textAt }: Reader): NotWritten | undefined =>
  kustomizations
    .filter(({ written }) => Object.keys(written).length === 0)
    .map(({ file }) => ({ reason: `${file}: ${mistakeIn(textAt(file) ?? '') ?? 'it has no fields'}` }))[0];

/** The kustomization of the folder, as Flux or Argo CD builds it. */
export function rootOf({ folder, resources, edits }: KustomizationUnit, { kustomizationAt }: Reader): Kustomization {
  const own =
    resources === undefined
      ? kustomizationAt(folder)!
      : kustomizationOf(posix.join(folder, KUSTOMIZATION_FILES[0]), { resources: [...resources] });
  return edits === undefined ? own : edited(own, edits);
}

/** Follows a kustomization into remote bases and charts, as far as these can be had. */
function withElsewhere(root: Kustomization, reader: Reader): { reach: Reach; gaps: Gap[]; charts: Charts } {
  const failures = new Map<string, NotFetched>();
  const charts: Charts = { outputs: [], gaps: [] };
  const opened = cached((folder): Kustomization | undefined => {
    const each = folder === root.folder ? root : reader.kustomizationAt(folder);
    return each && withCharts(withRemotes(each, reader, failures), reader, charts);
  });
  const reach = reachOf(opened(root.folder)!, opened);
  const gaps = reach.kustomizations
    .flatMap((each) => gapsIn(each, reader))
    .map((gap): Gap => (failures.has(gap.reference) ? { ...gap, failure: failures.get(gap.reference) } : gap));
  return { reach, gaps: [...gaps, ...charts.gaps], charts };
}
