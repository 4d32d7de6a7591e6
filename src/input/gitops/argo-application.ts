/** Applications of Argo CD (argo-cd.readthedocs.io/en/stable/user-guide/application-specification). */
import { posix } from 'path';
import {
  applierOf,
  branchOf,
  type Context,
  editsOf,
  groupOf,
  idOf,
  isAtHand,
  isOwnRepository,
  merged,
  pathInSource,
  picked,
  withoutEmpty,
} from './context';
import type { Applier } from '../../manifest/applier';
import { isObject, type JsonObject, type WrittenObject } from '../../manifest/objects';
import { flag, list, object, objectIf, pairs, text, textIf, texts } from '../../manifest/values';
import { chartInRegistry, type ChartSource, type GitSource } from '../fetch/source';
import { versionIn } from '../units/chart-copy';
import { glob } from '../units/glob';
import { joined } from '../units/paths';
import type { Reader } from '../units/reader';
import type { ChartOptions, Declared, Pointer, Target } from '../units/unit';

export const isArgo = (written: WrittenObject, kind: 'Application' | 'ApplicationSet'): boolean =>
  written.kind === kind && groupOf(written) === 'argoproj.io';

/** `sources` wins over `source`. */
export const sourcesOf = (spec: JsonObject): readonly JsonObject[] =>
  list(spec, 'sources').length > 0 ? list(spec, 'sources') : [objectIf(spec, 'source') ?? []].flat();

/** The chart or the repository of a source. A registry is written without `oci://` if `chart` is there. */
export function argoSource(source: JsonObject): ChartSource | GitSource {
  const [url, revision] = [text(source, 'repoURL'), versionIn(source, 'targetRevision')];
  if (text(source, 'chart') !== '') {
    return {
      kind: 'chart',
      repository: url.includes('://') ? url : `oci://${url}`,
      name: text(source, 'chart'),
      version: revision,
    };
  }
  return url.startsWith('oci://')
    ? { ...chartInRegistry(url, revision), isTag: true }
    : { kind: 'git', repository: url, revision };
}

/** @param generated the ApplicationSet that generates it, and the files that its generators read */
export function argoTargets(
  written: WrittenObject,
  { reader, parent }: Context,
  generated?: { readonly by: Applier; readonly reads: readonly string[] },
): Target[] {
  const spec = object(written.raw, 'spec');
  const destination = object(spec, 'destination');
  const namespace = textIf(destination, 'namespace') || undefined;
  const cluster = textIf(destination, 'name') ?? text(destination, 'server');
  const applier = applierOf('Argo CD', written, generated?.by ?? parent.declared?.applier);
  const all = sourcesOf(spec);
  return all.flatMap((source): Target[] => {
    const from = argoSource(source);
    const path = text(source, 'path');
    if (from.kind === 'git' && textIf(source, 'path') === undefined) return [];
    const pointerIn = (root: string): Pointer => {
      const folder = pathInSource(root, from.kind === 'git' ? path : '.');
      const whole = overridesIn(folder, written.name).reduce(
        (each, file) => merged(each, reader.objectsAt(file)[0] ?? {}),
        source,
      );
      return {
        folder,
        applies: appliedBy(object(whole, 'directory')),
        ...argoEdits(object(whole, 'kustomize')),
        chart: {
          ...helmOptions(whole, written.name),
          ...(namespace && { namespace }),
          ...valueFiles(whole, all, { root, folder, reader }),
        },
        ...(from.kind === 'chart' && { isRelease: true }),
      };
    };
    const local = pointerIn(reader.repository);
    const declared = (isLocal: boolean): Declared => ({
      applier,
      id: idOf(written),
      parent,
      ...(namespace && { namespace }),
      target: [
        ...(isLocal && from.kind === 'git' ? [branchOf(from)] : []),
        ...(IN_CLUSTER.test(cluster) ? [] : [`the cluster ${cluster}`]),
      ].join(' in '),
      reads: [
        ...(generated?.reads ?? []),
        ...(isLocal ? overridesIn(local.folder, written.name) : ownValues(source, all, reader)),
      ],
    });
    // Without a remote, nothing says that the root of a repository is another one's.
    const isRoot = local.folder === joined(reader.repository, '.') && (reader.remotes?.() ?? []).length === 0;
    if (from.kind === 'git' && (from.repository === '' || isRoot || isAtHand(from, path, reader))) {
      return [{ ...local, declared: declared(true) }];
    }
    const remote: Target = { kind: 'remote', name: idOf(written), declared: declared(false), source: from, pointerIn };
    // The files at hand become a later tag, with the same options.
    return from.kind === 'git' && isOwnRepository(from, path, reader) ? [remote, local] : [remote];
  });
}

const IN_CLUSTER = /^(?:|in-cluster|https:\/\/kubernetes\.default\.svc\/?)$/;

/** The files in which Argo CD Image Updater overrides a source (docs/user-guide/parameters.md). */
const overridesIn = (folder: string, name: string): string[] =>
  ['.argocd-source.yaml', `.argocd-source-${name}.yaml`].map((file) => posix.join(folder, file));

/** argo-cd, docs/user-guide/directory.md. */
function appliedBy(directory: JsonObject): (path: string) => boolean {
  const isIncluded = glob(text(directory, 'include') || '*', true);
  const isExcluded = glob(text(directory, 'exclude'), true);
  return (path) => (flag(directory, 'recurse') || !path.includes('/')) && isIncluded(path) && !isExcluded(path);
}

/** Argo CD runs `kustomize edit` with these (util/kustomize/kustomize.go). */
const argoEdits = (kustomize: JsonObject): Pick<Pointer, 'edits'> =>
  editsOf({
    ...picked(kustomize, ['namePrefix', 'nameSuffix', 'namespace', 'patches', 'components', 'commonAnnotations']),
    images: texts(kustomize, 'images').map(imageIn),
    replicas: list(kustomize, 'replicas').map((each) => ({ name: text(each, 'name'), count: Number(each.count) })),
    labels:
      pairs(kustomize, 'commonLabels').length === 0
        ? []
        : [
            {
              pairs: object(kustomize, 'commonLabels'),
              includeSelectors: !flag(kustomize, 'labelWithoutSelector'),
              includeTemplates: flag(kustomize, 'labelIncludeTemplates'),
            },
          ],
  });

/** The argument of `kustomize edit set image`: `[NAME=]IMAGE[:TAG][@DIGEST]`. */
function imageIn(written: string): JsonObject {
  const parts = /^(?:([^=]+)=)?([^@]+?)(?::([^:/@]+))?(?:@(.+))?$/.exec(written);
  const [, name, image = written, newTag, digest] = parts ?? [];
  return withoutEmpty({
    name: name ?? image,
    newName: name === undefined ? '' : image,
    newTag: newTag ?? '',
    digest: digest ?? '',
  });
}

function helmOptions(source: JsonObject, name: string): Omit<ChartOptions, 'values'> {
  const helm = object(source, 'helm');
  const [setString, set] = [true, false].map((isString) =>
    list(helm, 'parameters')
      .filter((each) => flag(each, 'forceString') === isString)
      .map((each) => `${text(each, 'name')}=${escaped(String(each.value ?? ''))}`),
  );
  // `valuesObject` wins over `values` (argo-cd, util/helm and reposerver). JSON is YAML too.
  const inline = isObject(helm.valuesObject) ? JSON.stringify(helm.valuesObject) : textIf(helm, 'values');
  return {
    release: text(helm, 'releaseName') || name,
    ...(flag(helm, 'ignoreMissingValueFiles') && { mayLackValues: true }),
    ...(set.length > 0 && { set }),
    ...(setString.length > 0 && { setString }),
    ...(inline !== undefined && { inline: [inline] }),
    ...(flag(helm, 'skipSchemaValidation') && { skipsSchema: true }),
    ...(!flag(helm, 'skipCrds') && { crds: 'objects' }),
    isOnlyRendered: true,
  };
}

/** A comma is part of the value, except in a list such as `{a,b}` (argo-cd, util/helm/cmd.go:cleanSetParameters). */
export const escaped = (value: string): string =>
  value.startsWith('{') && value.endsWith('}') ? value : value.replace(/(?<!\\),/g, '\\,');

/** The file `$name/path` of the source with that `ref`. Undefined if that source is not the files at hand. */
function referenced(file: string, sources: readonly JsonObject[], reader: Reader): string | undefined {
  const [name, ...rest] = file.slice(1).split('/');
  const path = rest.join('/');
  const source = sources.find(({ ref }) => ref === name);
  const from = source && argoSource(source);
  const isOwn = from?.kind !== 'git' || isAtHand(from, path, reader) || isAtHand(from, posix.dirname(path), reader);
  return isOwn ? pathInSource(reader.repository, path) : undefined;
}

const ownValues = (source: JsonObject, sources: readonly JsonObject[], reader: Reader): string[] =>
  texts(object(source, 'helm'), 'valueFiles').flatMap(
    (file) => (file.startsWith('$') && referenced(file, sources, reader)) || [],
  );

/** `/path` starts at the root of the source. Files behind a URL, such as `secrets://`, are not read. */
function valueFiles(
  source: JsonObject,
  sources: readonly JsonObject[],
  { root, folder, reader }: { root: string; folder: string; reader: Reader },
): Pick<ChartOptions, 'values' | 'unknown'> {
  const helm = object(source, 'helm');
  const pathOf = (file: string): string | undefined => {
    if (file.includes('://')) return undefined;
    if (file.startsWith('$')) return referenced(file, sources, reader);
    return file.startsWith('/') ? pathInSource(root, file) : joined(folder, file);
  };
  const files = texts(helm, 'valueFiles').map((file) => ({ file, path: pathOf(file) }));
  const unknown = [
    ...files.flatMap(({ file, path }) => (path === undefined ? file : [])),
    ...list(helm, 'fileParameters').map((each) => text(each, 'path')),
  ];
  return { values: files.flatMap(({ path }) => path ?? []), ...(unknown.length > 0 && { unknown }) };
}
