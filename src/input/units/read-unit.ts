/** Reads one unit of any kind. */
import { isYttTemplate } from './file-content';
import { type Layout, layoutOf, unitAt } from './layout';
import { notFetched, unknownUnit } from './left-out';
import { withFields, withLocators } from './origin';
import { readPlain } from './read-plain';
import type { Reader } from './reader';
import type { ReadUnit, RemoteUnit, Unit, UnitResult, Variables } from './unit';
import type { Diagnostic } from '../../manifest/diagnostic';
import { deepMerge } from '../../manifest/json';
import { metadataOf } from '../../manifest/metadata';
import { mapLists, type WrittenObject } from '../../manifest/objects';
import type { ManifestFile } from '../../manifest/read';
import { hasNamespace } from '../../plan/apply/applied';
import { readChart } from '../charts/read-chart';
import { readHelmfile } from '../helmfile/releases';
import { isKustomizationFile } from '../kustomize/kustomization';
import { readKustomization } from '../kustomize/read-kustomization';
import { typed } from '../../manifest/api/typed';
import type { Applier } from '../../manifest/applier';

export interface ReadContext {
  readonly reader: Reader;
  readonly layout: Layout;
  /** Whether the unit is read also if its files cannot hold a StatefulSet. */
  readonly isAsked: boolean;
  /** The variables of `substituteFrom`. */
  readonly variables: Variables;
}

export function readUnit(unit: Unit, context: ReadContext): UnitResult {
  const result = readByKind(unit, context);
  if (unit.declared === undefined) return result;
  const { applier, refusal = result.refusal } = unit.declared;
  return { ...result, refusal, read: result.read && withCommonMetadata(result.read, applier) };
}

/** A Kustomization and a HelmRelease set these on their objects, and not on the templates in them. */
function withCommonMetadata(read: ReadUnit, applier: Applier): ReadUnit {
  const { labels, annotations } = typed(applier.object, 'FluxKustomization').spec?.commonMetadata ?? {};
  if (labels === undefined && annotations === undefined) return read;
  const metadata = { ...(labels && { labels }), ...(annotations && { annotations }) };
  const marked = (object: WrittenObject) =>
    withFields(object, { source: undefined, raw: deepMerge(object.raw, { metadata }) });
  return { ...read, manifests: mapLists(read.manifests, (objects) => objects.map(marked)) };
}

function readByKind(given: Unit, context: ReadContext): UnitResult {
  const { reader, layout, isAsked, variables } = context;
  const unit = withVariables(given, variables);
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
      return readRemote(unit, context);
    case 'unknown':
      return { leftOut: [unknownUnit(unit)] };
  }
}

/** Adds the variables of `substituteFrom`, if Flux substitutes at all. The variables of `substitute` win. */
function withVariables(unit: Unit, fromSources: Variables): Unit {
  if (!('variables' in unit) || unit.variables === undefined) return unit;
  return { ...unit, variables: { ...fromSources, ...unit.variables } };
}

export const isManifest = (path: string, { named, textAt }: Reader, layout: Layout): boolean =>
  named.includes(path) || (layout.holdsObject(path) && !isYttTemplate(textAt(path)!));

export const manifestsAt = (paths: readonly string[], reader: Reader, layout: Layout): ManifestFile[] =>
  paths.filter((path) => isManifest(path, reader, layout)).map((path) => ({ path, bytes: reader.bytesAt(path)! }));

function readRemote(unit: RemoteUnit, context: ReadContext): UnitResult {
  const { reader } = context;
  const { name, declared } = unit;
  const opened = reader.open(unit.source);
  if (opened.failure !== undefined) return { leftOut: [notFetched(unit, opened.failure)] };
  const pointer = { ...unit.pointerIn(opened.folder, opened.digest), declared };
  if (!reader.exists(pointer.folder)) {
    const reason = 'its path is not in its source';
    return {
      leftOut: [notFetched(unit, { cause: 'failed', reason, advice: 'correct the path or the revision' })],
      refusal: { step: 'build', error: reason, needsOldVersion: true },
    };
  }
  const files = pointer.isRelease
    ? []
    : reader.filesBelow(pointer.folder).filter((path) => /\.ya?ml$/.test(path) || isKustomizationFile(path));
  const layout = layoutOf(files, reader);
  const { read, leftOut, ...rest } = readByKind({ ...unitAt(pointer, layout), name }, { ...context, layout });
  // The user has no fetched file, so findings are at the object that names it.
  const located = (found: Diagnostic): Diagnostic =>
    found.where !== undefined && reader.isAdded(found.where.file) ? { ...found, where: declared.applier.where } : found;
  return {
    ...rest,
    ...(leftOut && { leftOut: leftOut.map(located) }),
    ...(read && {
      read: {
        ...read,
        manifests: withLocators(read.manifests, () => () => declared.applier.where),
        diagnostics: read.diagnostics.map(located),
      },
    }),
  };
}

/** Puts the objects that name no namespace into the namespace of their release or Application, as the tools do. */
export function inNamespace(read: ReadUnit, namespace: string | undefined): ReadUnit {
  if (namespace === undefined || namespace === 'default') return read;
  const moved = (object: WrittenObject): WrittenObject => {
    const isOfCluster = /^(?:Cluster.|CustomResourceDefinition)|WebhookConfiguration$/.test(object.kind);
    if (object.namespace !== 'default' || !hasNamespace(object.kind) || isOfCluster) return object;
    if (metadataOf(object.raw).namespace === 'default') return object;
    return withFields(object, {
      namespace,
      source: undefined,
      raw: deepMerge(object.raw, { metadata: { namespace } }),
    });
  };
  return { ...read, manifests: mapLists(read.manifests, (objects) => objects.map(moved)) };
}
