/** Applications of Argo CD (argo-cd.readthedocs.io/en/stable/user-guide/application-specification). */
import { posix } from 'path';
import { withBuildVariables } from './argo-variables';
import {
  applierOf,
  type DeclarationContext,
  declarationId,
  describeBranch,
  editsOf,
  isLocalSource,
  isOwnRepository,
  pathInSource,
  pickFields,
  withoutEmpty,
  unparsableTarget,
  withPresentComponents,
} from './context';
import { typed } from '../../manifest/api/typed';
import type { ApplicationSpec, ArgoDirectory, ArgoHelm, ArgoKustomize, ArgoSource } from '../../manifest/api/types';
import type { Applier } from '../../manifest/applier';
import { deepMerge, type JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import { apiGroup } from '../../manifest/registered';
import { chartInRegistry, type ChartSource, type GitSource } from '../fetch/source';
import { glob, globBase } from '../units/glob';
import { joined } from '../units/paths';
import type { Reader } from '../units/reader';
import type { ChartOptions, Declared, Pointer, Target } from '../units/unit';
import { syntaxError } from '../units/yaml-objects';

export const isArgo = (object: WrittenObject, kind: 'Application' | 'ApplicationSet'): boolean =>
  object.kind === kind && apiGroup(object) === 'argoproj.io';

/** The source of the hydrator wins over `sources`, and that over `source`. */
function sourcesOf({ source, sources = [], sourceHydrator }: ApplicationSpec): readonly ArgoSource[] {
  if (sourceHydrator?.drySource !== undefined) return [sourceHydrator.drySource];
  return sources.length > 0 || source === undefined ? sources : [source];
}

/** The sources of an Application, or those in the template of an ApplicationSet. */
export function declaredSources(raw: JsonObject): readonly ArgoSource[] {
  const application = raw.kind === 'ApplicationSet' ? typed(raw, 'ApplicationSet').spec?.template : raw;
  return sourcesOf(typed(application?.spec, 'ApplicationSpec'));
}

/** The chart or the repository of a source. A registry is written without `oci://` if `chart` is there. */
export function argoSource({ repoURL = '', targetRevision = '', chart }: ArgoSource): ChartSource | GitSource {
  if (chart) {
    const repository = repoURL.includes('://') ? repoURL : `oci://${repoURL}`;
    return { kind: 'chart', repository, name: chart, version: targetRevision };
  }
  if (repoURL.startsWith('oci://')) return { ...chartInRegistry(repoURL, targetRevision), isTag: true };
  return { kind: 'git', repository: repoURL, revision: targetRevision };
}

/** The parts of an Application that all of its sources share. */
interface ApplicationContext {
  readonly name: string;
  readonly sources: readonly ArgoSource[];
  /** Its `target` is the cluster, or empty for the cluster of Argo CD. */
  readonly declared: Declared & Required<Pick<Declared, 'target' | 'reads'>>;
  readonly reader: Reader;
}

/** @param generated the ApplicationSet that generates it, and the files that its generators read */
export function argoTargets(
  application: WrittenObject,
  { reader, parent }: DeclarationContext,
  generated?: { readonly by: Applier; readonly reads: readonly string[] },
): Target[] {
  const spec = typed(application.raw.spec, 'ApplicationSpec');
  const cluster = spec.destination?.name ?? spec.destination?.server ?? '';
  const declared = {
    applier: applierOf('Argo CD', application, generated?.by ?? parent.declared?.applier),
    id: declarationId(application),
    parent,
    namespace: spec.destination?.namespace || undefined,
    target: IN_CLUSTER.test(cluster) ? '' : `the cluster ${cluster}`,
    reads: generated?.reads ?? [],
  };
  const sources = sourcesOf(spec).map((source) => withBuildVariables(source, application.name, spec));
  return sources.flatMap((source) => sourceTargets(source, { name: application.name, sources, declared, reader }));
}

function sourceTargets(source: ArgoSource, context: ApplicationContext): Target[] {
  const { name, sources, declared, reader } = context;
  const origin = argoSource(source);
  const pointerIn = (root: string) => sourcePointer(source, root, context);
  const remote = (): Target => {
    const reads = [...declared.reads, ...localValueFiles(source, sources, reader)];
    return { kind: 'remote', name: declared.id, declared: { ...declared, reads }, source: origin, pointerIn };
  };
  if (origin.kind === 'chart') return [remote()];
  // A repository without a path only has the values of other sources.
  if (source.path === undefined) return [];

  const local = pointerIn(reader.repository);
  // If the clone has no git remote, assume that `path: .` means this repository.
  const isRoot = local.folder === joined(reader.repository, '.') && (reader.remotes?.() ?? []).length === 0;
  if (origin.repository === '' || isRoot || isLocalSource(origin, source.path, reader, declared.parent)) {
    const target = [describeBranch(origin), declared.target].filter(Boolean).join(' in ');
    const reads = [...declared.reads, ...overrideFiles(local.folder, name)];
    if (source.plugin !== undefined) reads.push(...reader.filesBelow(local.folder));
    const place = { root: reader.repository, folder: local.folder, reader };
    reads.push(...parameterFiles(source.helm).flatMap((file) => helmFilePath(file, sources, place) ?? []));
    for (const file of overrideFiles(local.folder, name)) {
      const error = syntaxError(file, reader.textAt(file) ?? '');
      if (error !== undefined) return [unparsableTarget({ ...declared, target, reads }, error)];
    }
    return [{ ...local, declared: { ...declared, target, reads } }];
  }
  // If it pins a tag of this repository, also plan the working tree, from which the next tag is made.
  return isOwnRepository(origin, source.path, reader, declared.parent) ? [remote(), local] : [remote()];
}

/** @param root the folder with the content of the source */
function sourcePointer(
  source: ArgoSource,
  root: string,
  { name, sources, declared, reader }: ApplicationContext,
): Pointer {
  const isRelease = argoSource(source).kind === 'chart';
  const folder = pathInSource(root, isRelease ? '.' : (source.path ?? ''));
  const overrides = overrideFiles(folder, name).map((file) => reader.objectsAt(file)[0] ?? {});
  const { directory = {}, kustomize = {}, helm = {} } = typed(overrides.reduce(deepMerge, source), 'ArgoSource');
  const chart = {
    ...helmOptions(helm, name),
    namespace: helm.namespace || declared.namespace,
    ...valueFiles(helm, sources, { root, folder, reader }),
  };
  return {
    folder,
    applies: directoryFilter(directory),
    ...argoEdits(withPresentComponents(kustomize, folder, reader)),
    chart,
    isRelease,
  };
}

const IN_CLUSTER = /^(?:|in-cluster|https:\/\/kubernetes\.default\.svc\/?)$/;

/** The files in which Argo CD Image Updater overrides a source (docs/user-guide/parameters.md). */
const overrideFiles = (folder: string, name: string): string[] =>
  ['.argocd-source.yaml', `.argocd-source-${name}.yaml`].map((file) => posix.join(folder, file));

/** Tests whether a file of a plain folder is applied (argo-cd, docs/user-guide/directory.md). */
function directoryFilter({ include, exclude = '', recurse = false }: ArgoDirectory): (path: string) => boolean {
  const isIncluded = glob(include || '*', true);
  const isExcluded = glob(exclude, true);
  return (path) => (recurse || !path.includes('/')) && isIncluded(path) && !isExcluded(path);
}

/** Argo CD runs `kustomize edit` with these (util/kustomize/kustomize.go). */
function argoEdits(kustomize: ArgoKustomize): Pick<Pointer, 'edits'> {
  const {
    images = [],
    replicas = [],
    commonLabels = {},
    labelWithoutSelector,
    labelIncludeTemplates = false,
  } = kustomize;
  const labels = {
    pairs: commonLabels,
    includeSelectors: !labelWithoutSelector,
    includeTemplates: labelIncludeTemplates,
  };
  return editsOf({
    ...pickFields(kustomize, ['namePrefix', 'nameSuffix', 'namespace', 'patches', 'components', 'commonAnnotations']),
    images: images.map(parseImage),
    replicas: replicas.map(({ name, count }) => ({ name, count: Number(count) })),
    labels: Object.keys(commonLabels).length === 0 ? [] : [labels],
  });
}

/** The argument of `kustomize edit set image`: `[NAME=]IMAGE[:TAG][@DIGEST]`. */
function parseImage(argument: string): JsonObject {
  const parts = /^(?:(?<name>[^=]+)=)?(?<image>[^@]+?)(?::(?<newTag>[^:/@]+))?(?:@(?<digest>.+))?$/.exec(argument);
  const { name, image = argument, newTag = '', digest = '' } = parts?.groups ?? {};
  if (name === undefined) return withoutEmpty({ name: image, newTag, digest });
  return withoutEmpty({ name, newName: image, newTag, digest });
}

function helmOptions(helm: ArgoHelm, applicationName: string): Omit<ChartOptions, 'values'> {
  const set: string[] = [];
  const setString: string[] = [];
  for (const { name, value, forceString } of helm.parameters ?? []) {
    const target = forceString ? setString : set;
    target.push(`${name}=${escapeCommas(String(value ?? ''))}`);
  }
  // `valuesObject` wins over `values` (argo-cd, util/helm and reposerver). JSON is YAML too.
  const inline = helm.valuesObject === undefined ? helm.values : JSON.stringify(helm.valuesObject);
  return {
    release: helm.releaseName || applicationName,
    mayLackValues: helm.ignoreMissingValueFiles ?? false,
    set,
    setString,
    inline: inline === undefined ? [] : [inline],
    skipsSchema: helm.skipSchemaValidation ?? false,
    crds: helm.skipCrds ? undefined : 'objects',
    kubeVersion: helm.kubeVersion,
    apiVersions: helm.apiVersions,
    isOnlyRendered: true,
  };
}

/** A comma is part of the value, except in a list such as `{a,b}` (argo-cd, util/helm/cmd.go:cleanSetParameters). */
export const escapeCommas = (value: string): string =>
  value.startsWith('{') && value.endsWith('}') ? value : value.replace(/(?<!\\),/g, '\\,');

/** The file `$name/path` of the source with that `ref`. Undefined if that source is not the working tree. */
function resolveRefFile(file: string, sources: readonly ArgoSource[], reader: Reader): string | undefined {
  const [name, ...rest] = file.slice(1).split('/');
  const path = rest.join('/');
  const source = sources.find(({ ref }) => ref === name);
  const from = source && argoSource(source);
  const isOwn =
    from?.kind !== 'git' || isLocalSource(from, path, reader) || isLocalSource(from, posix.dirname(path), reader);
  return isOwn ? pathInSource(reader.repository, path) : undefined;
}

/** The files of the working tree from which a fetched chart gets values. */
function localValueFiles({ helm }: ArgoSource, sources: readonly ArgoSource[], reader: Reader): string[] {
  const references = [...(helm?.valueFiles ?? []), ...parameterFiles(helm)].filter((file) => file.startsWith('$'));
  const paths = references.flatMap((file) => resolveRefFile(file, sources, reader) ?? []);
  return expandGlobs(paths, reader);
}

/**
 * The matches of a pattern come in the order of their names. A file that is named by itself keeps its place
 * (argo-cd, docs/user-guide/helm.md). A pattern without a match stays, as a missing file.
 */
function expandGlobs(paths: readonly string[], { exists, filesBelow }: Reader): string[] {
  const taken = new Set(paths);
  return paths.flatMap((path) => {
    if (!/[*?[]/.test(path)) return [path];
    const folder = globBase(path);
    const matches = exists(folder) ? filesBelow(folder).filter(glob(path)) : [];
    if (matches.length === 0) return [path];
    const added = matches.filter((match) => !taken.has(match));
    for (const match of added) taken.add(match);
    return added;
  });
}

const parameterFiles = (helm: ArgoHelm | undefined): string[] => (helm?.fileParameters ?? []).map(({ path }) => path);

interface ChartPlace {
  /** The folder with the content of the source. */
  readonly root: string;
  readonly folder: string;
  readonly reader: Reader;
}

/** `/path` starts at the root of the source. Files behind a URL, such as `secrets://`, are not read. */
function helmFilePath(file: string, sources: readonly ArgoSource[], place: ChartPlace): string | undefined {
  if (file.includes('://')) return undefined;
  if (file.startsWith('$')) return resolveRefFile(file, sources, place.reader);
  return file.startsWith('/') ? pathInSource(place.root, file) : joined(place.folder, file);
}

function valueFiles(
  helm: ArgoHelm,
  sources: readonly ArgoSource[],
  place: ChartPlace,
): Pick<ChartOptions, 'values' | 'unknown'> {
  const paths: string[] = [];
  const unknown: string[] = [];
  for (const file of helm.valueFiles ?? []) {
    const path = helmFilePath(file, sources, place);
    if (path === undefined) unknown.push(file);
    else paths.push(path);
  }
  const values = expandGlobs(paths, place.reader);
  unknown.push(...parameterFiles(helm));
  return unknown.length === 0 ? { values } : { values, unknown };
}
