/** HelmReleases of Flux (docs/spec/v2/helmreleases.md of fluxcd/helm-controller). */
import { createHash } from 'crypto';
import { posix } from 'path';
import {
  applierOf,
  branchOf,
  type Context,
  groupOf,
  idOf,
  isAtHand,
  pathInSource,
  picked,
  unknown,
  withoutEmpty,
} from './context';
import { olderPatches } from './flux-kustomization';
import { dataOf, gitSource, ociChart, repositoryChart } from './flux-source';
import type { Release } from '../../manifest/applier';
import type { JsonObject, WrittenObject } from '../../manifest/objects';
import { flag, list, object, objectIf, text, textIf, texts } from '../../manifest/values';
import type { Source } from '../fetch/source';
import type { ChartOptions, Declared, Pointer, Target } from '../units/unit';

export const isHelmRelease = (written: WrittenObject): boolean =>
  written.kind === 'HelmRelease' && groupOf(written) === 'helm.toolkit.fluxcd.io';

export function releaseTarget(written: WrittenObject, context: Context): Target {
  const { reader, parent, find } = context;
  const spec = object(written.raw, 'spec');
  const release = releaseOf(written);
  const { chart, ref, namespace, sources } = chartOf(written, find);
  const [kind, name] = [text(ref, 'kind'), text(ref, 'name')];
  const maps = list(spec, 'valuesFrom')
    .filter((each) => each.kind === 'ConfigMap')
    .map((each) => `ConfigMap ${text(each, 'name')}`);
  const applier = Object.assign(applierOf('Flux HelmRelease', written, parent.declared?.applier), { release });
  const declared: Declared = {
    applier,
    id: idOf(written),
    parent,
    namespace: release.namespace,
    sources: [...sources, ...maps],
  };
  const options = {
    ...valuesOf(written, find),
    ...optionsOf(spec),
    release: release.name,
    namespace: release.namespace,
  };
  const valuesFiles = texts(chart, 'valuesFiles');
  const pointerAt = (root: string, folder: string, build?: string): Pointer => ({
    folder,
    isRelease: true,
    chart: {
      ...options,
      values: valuesFiles.map((file) => pathInSource(root, file)),
      ...(valuesFiles.length > 0 && { replacesValues: true, mayLackValues: flag(chart, 'ignoreMissingValuesFiles') }),
      ...(build !== undefined && { build }),
    },
  });
  const remote = (source: Source, pointerIn: (folder: string, digest?: string) => Pointer): Target => ({
    kind: 'remote',
    name: declared.id,
    declared,
    source,
    pointerIn,
  });
  const found = find(kind, namespace, name);
  if (found !== undefined && kind === 'HelmRepository') {
    return remote(repositoryChart(found, chart), (folder) => pointerAt(folder, folder));
  }
  if (found !== undefined && kind === 'OCIRepository') {
    // helm-controller, helmrelease_controller.go:mutateChartWithSourceRevision.
    return remote(ociChart(found), (folder, digest) =>
      pointerAt(folder, folder, digest?.slice('sha256:'.length).slice(0, 12)),
    );
  }
  const path = text(chart, 'chart');
  const inSource = (root: string): Pointer => pointerAt(root, pathInSource(root, path));
  const source = found && kind === 'GitRepository' ? gitSource(found) : undefined;
  if (source !== undefined && !isAtHand(source, path, reader)) return remote(source, inSource);
  const local = inSource(reader.repository);
  if (kind === 'GitRepository' && reader.exists(posix.join(local.folder, 'Chart.yaml'))) {
    return { ...local, declared: { ...declared, ...(source && { target: branchOf(source) }) } };
  }
  const [reason, advice] = whyUnknown({ kind, name }, found !== undefined, source && local.folder);
  const depends = [found?.raw.spec ?? null, [...(options.inline ?? [])], [...(options.set ?? [])]];
  return { ...unknown(declared, reason, advice), depends };
}

/** @param folder the folder of this repository in which the chart should be */
function whyUnknown(
  { kind, name }: Pick<WrittenObject, 'kind' | 'name'>,
  isFound: boolean,
  folder: string | undefined,
): [reason: string, advice: string] {
  if (name === '') return ['it names no source of its chart', 'write chartRef, or chart.spec.sourceRef'];
  if (!isFound) return [`its ${kind} ${name} is not in the repository`, 'add it, or compare a folder that has it'];
  if (folder !== undefined) return [`there is no chart in ${folder}`, 'add it, or correct the path'];
  return [
    `the content of ${kind} ${name} cannot be fetched`,
    'render both versions with helm, and compare the files: plan OLD NEW',
  ];
}

/** Helm's limit for the name of a release. */
const MOST_IN_NAME = 53;

/** helm-controller, api/v2/helmrelease_types.go:GetReleaseName and internal/release/name.go:ShortenName. */
function releaseOf({ raw, name, namespace }: WrittenObject): Release {
  const spec = object(raw, 'spec');
  const target = text(spec, 'targetNamespace');
  const whole = text(spec, 'releaseName') || (target === '' ? name : `${target}-${name}`);
  return {
    name:
      whole.length <= MOST_IN_NAME
        ? whole
        : `${whole.slice(0, 40)}-${createHash('sha256').update(whole).digest('hex').slice(0, 12)}`,
    namespace: target || namespace,
    storageNamespace: text(spec, 'storageNamespace') || namespace,
    // It is known when the chart has been read.
    chart: '',
  };
}

/** The `spec` of the release's HelmChart, and the reference to its source. */
function chartOf({ raw, namespace: own }: WrittenObject, find: Context['find']) {
  const spec = object(raw, 'spec');
  const direct = objectIf(spec, 'chartRef');
  const named =
    direct?.kind === 'HelmChart'
      ? find('HelmChart', textIf(direct, 'namespace') ?? own, text(direct, 'name'))
      : undefined;
  const chart = named === undefined ? object(object(spec, 'chart'), 'spec') : object(named.raw, 'spec');
  const ref = named === undefined && direct !== undefined ? direct : object(chart, 'sourceRef');
  const sources = [ref, ...(named === undefined ? [] : [direct!])].map(
    (each) => `${text(each, 'kind')} ${text(each, 'name')}`,
  );
  return { chart, ref, namespace: textIf(ref, 'namespace') ?? named?.namespace ?? own, sources };
}

/** fluxcd/pkg, chartutil/values.go:ChartValuesFromReferences. */
function valuesOf({ raw, namespace }: WrittenObject, find: Context['find']): Omit<ChartOptions, 'values'> {
  const spec = object(raw, 'spec');
  const [inline, set, setString, missing, hidden]: string[][] = [[], [], [], [], []];
  for (const each of list(spec, 'valuesFrom')) {
    const [kind, name, path] = [text(each, 'kind'), text(each, 'name'), text(each, 'targetPath')];
    const found = find(kind, namespace, name);
    const data = found && dataOf(found);
    const value = data?.[textIf(each, 'valuesKey') ?? 'values.yaml'];
    if (found !== undefined && data === undefined) hidden.push(JSON.stringify([found.raw.data, found.raw.stringData]));
    if (value === undefined) {
      if (data === undefined || !flag(each, 'optional')) missing.push(`${kind} ${name}`);
      // A chart that requires the value is rendered with a stand-in, which is the same in both versions.
      if (path !== '') setString.push(`${path}=unknown`);
    } else if (path === '') {
      inline.push(value);
    } else {
      const [, , quoted] = /^(["'])(.*)\1$/s.exec(value) ?? [];
      (quoted === undefined ? set : setString).push(`${path}=${quoted ?? value}`);
    }
  }
  return {
    inline: [...inline, JSON.stringify(object(spec, 'values'))],
    set,
    setString,
    ...(missing.length > 0 && { unknown: [...new Set(missing)], encrypted: hidden }),
  };
}

function optionsOf(spec: JsonObject): Omit<ChartOptions, 'values'> {
  const common = object(spec, 'commonMetadata');
  const postRenderers = [
    ...list(spec, 'postRenderers')
      .map((each) => object(each, 'kustomize'))
      .map((each) => ({
        ...picked(each, ['images']),
        // Flux has no `path` here, and kustomize would load it, also from a URL.
        patches: list(each, 'patches').map((patch) => picked(patch, ['patch', 'target', 'options'])),
        ...olderPatches(each),
      })),
    // internal/postrender/common.go sets these on the objects, and not on their templates.
    { labels: objectIf(common, 'labels') ? [{ pairs: common.labels }] : [] },
  ]
    .map(withoutEmpty)
    .filter((fields) => Object.keys(fields).length > 0);
  const upgrade = object(spec, 'upgrade');
  return {
    postRenderers,
    crds: 'apart',
    skipsSchema: flag(upgrade, 'disableSchemaValidation'),
    skipsHooks: flag(upgrade, 'disableHooks'),
  };
}
