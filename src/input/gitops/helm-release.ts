/** HelmReleases of Flux (docs/spec/v2/helmreleases.md of fluxcd/helm-controller). */
import { createHash } from 'crypto';
import { posix } from 'path';
import {
  applierOf,
  type DeclarationContext,
  declarationId,
  describeBranch,
  isLocalSource,
  pathInSource,
  pickFields,
  unknownTarget,
  withMissingFolder,
  withoutEmpty,
} from './context';
import { configMapTitles, olderPatches } from './flux-kustomization';
import { decodedData, filtersTags, gitSource, ociChart, repositoryChart } from './flux-source';
import { typed } from '../../manifest/api/typed';
import type { FluxReference, HelmPostRenderer, HelmReleaseSpec } from '../../manifest/api/types';
import type { Release } from '../../manifest/applier';
import type { JsonObject } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import { apiGroup } from '../../manifest/registered';
import { isEncrypted } from '../../plan/apply/other-kinds';
import type { Source } from '../fetch/source';
import type { ChartOptions, Declared, Pointer, Target } from '../units/unit';

export const isHelmRelease = (manifest: WrittenObject): boolean =>
  manifest.kind === 'HelmRelease' && apiGroup(manifest) === 'helm.toolkit.fluxcd.io';

export function releaseTarget(manifest: WrittenObject, context: DeclarationContext): Target {
  const { reader, parent, find } = context;
  const spec = typed(manifest.raw.spec, 'HelmReleaseSpec');
  const release = releaseOf(manifest);
  const { chart, ref, namespace, sources, helmChart } = findChart(manifest, find);
  const { kind = '', name = '' } = ref;
  const applier = Object.assign(applierOf('Flux HelmRelease', manifest, parent.declared?.applier), { release });
  const found = find(kind, namespace, name);
  const declared: Declared = {
    applier,
    id: declarationId(manifest),
    parent,
    namespace: release.namespace,
    sources: [...sources, ...configMapTitles(spec.valuesFrom)],
    sourceObjects: [found?.raw, helmChart].filter((object) => object !== undefined),
  };
  const options = {
    ...collectValues(manifest, find),
    ...renderOptions(spec),
    release: release.name,
    namespace: release.namespace,
  };
  const { chart: path = '', valuesFiles = [], ignoreMissingValuesFiles = false } = chart;
  const pointerAt = (root: string, folder: string, build?: string): Pointer => ({
    folder,
    isRelease: true,
    chart: {
      ...options,
      values: valuesFiles.map((file) => pathInSource(root, file)),
      ...(valuesFiles.length > 0 && { replacesValues: true, mayLackValues: ignoreMissingValuesFiles }),
      build,
    },
  });
  const remote = (source: Source, pointerIn: (folder: string, digest?: string) => Pointer): Target => ({
    kind: 'remote',
    name: declared.id,
    declared,
    source,
    pointerIn,
  });
  if (found !== undefined && kind === 'HelmRepository') {
    return remote(repositoryChart(found, chart), (folder) => pointerAt(folder, folder));
  }
  if (found !== undefined && kind === 'OCIRepository' && !filtersTags(found)) {
    // helm-controller, helmrelease_controller.go:mutateChartWithSourceRevision.
    return remote(ociChart(found), (folder, digest) =>
      pointerAt(folder, folder, digest?.slice('sha256:'.length).slice(0, 12)),
    );
  }

  const inSource = (root: string): Pointer => pointerAt(root, pathInSource(root, path));
  const source = found && kind === 'GitRepository' ? gitSource(found) : undefined;
  if (source !== undefined && !isLocalSource(source, path, reader)) return remote(source, inSource);
  const local = inSource(reader.repository);
  if (kind === 'GitRepository' && reader.exists(posix.join(local.folder, 'Chart.yaml'))) {
    return { ...local, declared: { ...declared, target: source && describeBranch(source) } };
  }
  const [reason, advice] = whyUnknown({ kind, name }, found !== undefined, source && local.folder);
  const depends = [found?.raw.spec ?? null, [...(options.inline ?? [])], [...(options.set ?? [])]];
  const failing = source === undefined ? declared : withMissingFolder(declared, local.folder, reader);
  return { ...unknownTarget(failing, reason, advice), depends };
}

/** @param folder the folder of this repository in which the chart should be */
function whyUnknown(
  { kind, name }: Pick<WrittenObject, 'kind' | 'name'>,
  isFound: boolean,
  folder: string | undefined,
): [reason: string, advice: string] {
  if (name === '') return ['it names no source of its chart', 'write chartRef, or chart.spec.sourceRef'];
  if (!isFound) return [`its ${kind} ${name} is not in the repository`, 'add it, or compare a directory that has it'];
  if (folder !== undefined) return [`there is no chart in ${folder}`, 'add it, or correct the path'];
  return [
    `the content of ${kind} ${name} cannot be fetched`,
    'render both versions with helm, and compare the files: plan OLD NEW',
  ];
}

/** Helm's limit for the name of a release. */
const MAX_RELEASE_NAME_LENGTH = 53;

/** helm-controller, internal/release/name.go:ShortenName. */
function shortenName(name: string): string {
  if (name.length <= MAX_RELEASE_NAME_LENGTH) return name;
  return `${name.slice(0, 40)}-${createHash('sha256').update(name).digest('hex').slice(0, 12)}`;
}

/** helm-controller, api/v2/helmrelease_types.go:GetReleaseName. */
function releaseOf({ raw, name, namespace }: WrittenObject): Release {
  const { releaseName, targetNamespace, storageNamespace } = typed(raw.spec, 'HelmReleaseSpec');
  const defaultName = targetNamespace ? `${targetNamespace}-${name}` : name;
  return {
    name: shortenName(releaseName || defaultName),
    namespace: targetNamespace || namespace,
    storageNamespace: storageNamespace || namespace,
    // The name in Chart.yaml is known only once the chart has been read.
    chart: '',
  };
}

const referenceTitle = ({ kind = '', name = '' }: FluxReference): string => `${kind} ${name}`;

/** The `spec` of the release's HelmChart, and the reference to its source. */
function findChart(release: WrittenObject, find: DeclarationContext['find']) {
  const { chartRef, chart: template } = typed(release.raw.spec, 'HelmReleaseSpec');
  const helmChart =
    chartRef?.kind === 'HelmChart' && find('HelmChart', chartRef.namespace ?? release.namespace, chartRef.name ?? '');
  if (helmChart) {
    const chart = typed(helmChart.raw.spec, 'HelmChartSpec');
    const ref = chart.sourceRef ?? {};
    return {
      helmChart: helmChart.raw,
      chart,
      ref,
      namespace: ref.namespace ?? helmChart.namespace,
      sources: [ref, chartRef].map(referenceTitle),
    };
  }
  const chart = template?.spec ?? {};
  const ref = chartRef ?? chart.sourceRef ?? {};
  return { chart, ref, namespace: ref.namespace ?? release.namespace, sources: [referenceTitle(ref)] };
}

/** fluxcd/pkg, chartutil/values.go:ChartValuesFromReferences. */
function collectValues(
  { raw, namespace }: WrittenObject,
  find: DeclarationContext['find'],
): Omit<ChartOptions, 'values'> {
  const { valuesFrom = [], values = {} } = typed(raw.spec, 'HelmReleaseSpec');
  const inline: string[] = [];
  const set: string[] = [];
  const setString: string[] = [];
  const unknown = new Set<string>();
  const encrypted: string[] = [];
  for (const { kind, name, targetPath, valuesKey = 'values.yaml', optional, literal } of valuesFrom) {
    const config = find(kind, namespace, name);
    if (config && isEncrypted(config)) encrypted.push(JSON.stringify([config.raw.data, config.raw.stringData]));
    const data = config && decodedData(config);
    const value = data?.get(valuesKey);
    if (value === undefined) {
      if (data === undefined || !optional) unknown.add(`${kind} ${name}`);
      // A chart that requires the value is rendered with a stand-in, which is the same in both versions.
      if (targetPath) setString.push(`${targetPath}=unknown`);
    } else if (!targetPath) {
      inline.push(value);
    } else if (literal) {
      setString.push(`${targetPath}=${value.replace(/[\\,[\]{}=]/g, '\\$&')}`);
    } else if (/^(["']).*\1$/s.test(value)) {
      setString.push(`${targetPath}=${value.slice(1, -1)}`);
    } else {
      set.push(`${targetPath}=${value}`);
    }
  }
  inline.push(JSON.stringify(values));
  if (unknown.size === 0) return { inline, set, setString };
  return { inline, set, setString, unknown: [...unknown], encrypted };
}

function postRendererFields({ kustomize = {} }: HelmPostRenderer): JsonObject {
  // Flux has no `path` here, and kustomize would load it, also from a URL.
  const patches = (kustomize.patches ?? []).map((patch) => pickFields(patch, ['patch', 'target', 'options']));
  return withoutEmpty({ images: kustomize.images ?? [], patches, ...olderPatches(kustomize) });
}

function renderOptions({ postRenderers = [], upgrade }: HelmReleaseSpec): Omit<ChartOptions, 'values'> {
  const kustomizations = postRenderers.map(postRendererFields).filter((fields) => Object.keys(fields).length > 0);
  return {
    postRenderers: kustomizations,
    crds: 'apart',
    skipsSchema: upgrade?.disableSchemaValidation ?? false,
    skipsHooks: upgrade?.disableHooks ?? false,
  };
}
