/** Reads one unit of any kind. */
import { isYttTemplate } from './file-content';
import { isKustomizationFile } from './kustomization';
import { type Layout, layoutOf, unitAt } from './layout';
import { notFetched, unknownUnit } from './left-out';
import { withFields, withPlaces } from './origin';
import { readChart } from './read-chart';
import { readKustomization } from './read-kustomization';
import { readPlain } from './read-plain';
import type { Reader } from './reader';
import type { ReadUnit, RemoteUnit, Unit, UnitResult, Variables } from './unit';
import type { Diagnostic } from '../../manifest/diagnostic';
import { mapLists, type WrittenObject } from '../../manifest/objects';
import type { ManifestFile } from '../../manifest/read';
import { object } from '../../manifest/values';
import { hasNamespace } from '../../plan/apply/applied';
import { readHelmfile } from '../helmfile/releases';

export interface Reading {
  readonly reader: Reader;
  readonly layout: Layout;
  /** Whether the unit is read also if its files cannot hold a StatefulSet. */
  readonly isAsked: boolean;
  /** The variables of `substituteFrom`. */
  readonly variables: Variables;
}

export function readUnit(written: Unit, reading: Reading): UnitResult {
  const { reader, layout, isAsked, variables } = reading;
  const unit = 'variables' in written ? { ...written, variables: { ...variables, ...written.variables } } : written;
  switch (unit.kind) {
    case 'plain':
      return readPlain(unit, manifestsAt(unit.files, reader, layout), isAsked);
    case 'kustomization':
      return readKustomization(unit, reader, isAsked);
    case 'chart':
      return readChart(unit, reader, isAsked);
    case 'helmfile':
      return readHelmfile(unit, reader, layout);
    case 'remote':
      return readRemote(unit, reading);
    case 'unknown':
      return { leftOut: [unknownUnit(unit)] };
  }
}

export const isManifest = (path: string, { named, textAt }: Reader, layout: Layout): boolean =>
  named.includes(path) || (layout.holdsObject(path) && !isYttTemplate(textAt(path)!));

export const manifestsAt = (paths: readonly string[], reader: Reader, layout: Layout): ManifestFile[] =>
  paths.filter((path) => isManifest(path, reader, layout)).map((path) => ({ path, bytes: reader.bytesAt(path)! }));

function readRemote(unit: RemoteUnit, reading: Reading): UnitResult {
  const { reader } = reading;
  const { name, declared } = unit;
  const opened = reader.open(unit.source);
  if (opened.failure !== undefined) return { leftOut: [notFetched(unit, opened.failure)] };
  const pointer = { ...unit.pointerIn(opened.folder, opened.digest), declared };
  if (!reader.exists(pointer.folder)) {
    return {
      leftOut: [
        notFetched(unit, {
          cause: 'failed',
          reason: 'its path is not in its source',
          advice: 'correct the path or the revision',
        }),
      ],
    };
  }
  const files = pointer.isRelease
    ? []
    : reader.filesBelow(pointer.folder).filter((path) => /\.ya?ml$/.test(path) || isKustomizationFile(path));
  const layout = layoutOf(files, reader);
  const { read, leftOut, ...rest } = readUnit({ ...unitAt(pointer, layout), name }, { ...reading, layout });
  // The user has no fetched file, so findings are at the object that names it.
  const located = (found: Diagnostic): Diagnostic =>
    found.where !== undefined && reader.isAdded(found.where.file) ? { ...found, where: declared.applier.where } : found;
  return {
    ...rest,
    ...(leftOut && { leftOut: leftOut.map(located) }),
    ...(read && {
      read: {
        ...read,
        manifests: withPlaces(read.manifests, () => () => declared.applier.where),
        diagnostics: read.diagnostics.map(located),
      },
    }),
  };
}

/** Puts the objects that name no namespace into that of their release or Application, as the tools do. */
export function inNamespace(read: ReadUnit, namespace: string | undefined): ReadUnit {
  if (namespace === undefined || namespace === 'default') return read;
  const moved = (each: WrittenObject): WrittenObject => {
    const isOfCluster = /^(?:Cluster.|CustomResourceDefinition)|WebhookConfiguration$/.test(each.kind);
    if (each.namespace !== 'default' || !hasNamespace(each.kind) || isOfCluster) return each;
    const metadata = object(each.raw, 'metadata');
    return metadata.namespace === 'default'
      ? each
      : withFields(each, { namespace, source: undefined, raw: { ...each.raw, metadata: { ...metadata, namespace } } });
  };
  return { ...read, manifests: mapLists(read.manifests, (objects) => objects.map(moved)) };
}
