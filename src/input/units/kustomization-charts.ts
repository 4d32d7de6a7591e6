/**
 * The charts of a kustomization. helm renders them here, and kustomize gets the output as a resource: with
 * `--enable-helm` it would pull from any address, and pass text of the repository to helm as options.
 */
import { posix } from 'path';
import { versionIn, wholeChart } from './chart-copy';
import { type ChartOutput, chartOutput } from './chart-output';
import { CHART_FILE } from './charts';
import { type Kustomization, kustomizationOf } from './kustomization';
import { documentsOf } from './kustomization-gaps';
import { joined } from './paths';
import type { Opened, Reader } from './reader';
import type { Gap, RepositoryFiles } from './repository-files';
import type { ChartOptions } from './unit';
import { isObject, type JsonObject } from '../../manifest/objects';
import { flag, list, object, text, textIf, texts } from '../../manifest/values';
import type { ChartSource, NotFetched } from '../fetch/source';

const GENERATOR = 'HelmChartInflationGenerator';

/** The entries of `helmCharts` and of the generators, in the spelling of `helmCharts` (api/types/helmchartargs.go). */
export function chartEntries(each: Kustomization, files: Pick<RepositoryFiles, 'textAt'>): JsonObject[] {
  const { written } = each;
  const generators = texts(written, 'generators').flatMap((reference) => documentsOf(reference, each, files));
  return [
    ...list(written, 'helmCharts').map((entry) => ({ ...entry, chartHome: object(written, 'helmGlobals').chartHome })),
    ...list(written, 'helmChartInflationGenerator').map((entry) => ({
      ...entry,
      name: entry.chartName,
      version: entry.chartVersion,
      repo: entry.chartRepoUrl,
      namespace: entry.releaseNamespace,
      valuesFile: entry.values,
      valuesInline: entry.valuesLocal,
    })),
    ...generators.filter(({ kind }) => kind === GENERATOR),
  ];
}

export const entrySource = (entry: JsonObject): ChartSource | undefined =>
  text(entry, 'repo') === ''
    ? undefined
    : { kind: 'chart', repository: text(entry, 'repo'), name: text(entry, 'name'), version: versionIn(entry) };

/** The folder in which kustomize finds a chart without pulling it (HelmChartInflationGenerator.go:absChartHome). */
export function entryFolder(entry: JsonObject, { folder }: Kustomization): string {
  const [name, version] = [text(entry, 'name'), versionIn(entry)];
  const home = joined(folder, text(entry, 'chartHome') || 'charts');
  return posix.join(home, version !== '' && text(entry, 'repo') !== '' ? `${name}-${version}` : '.', name);
}

export const entryValues = (entry: JsonObject, { folder }: Kustomization): string[] =>
  [...[textIf(entry, 'valuesFile') ?? []].flat(), ...texts(entry, 'additionalValuesFiles')].map((file) =>
    joined(folder, file),
  );

/** The results of the charts of a unit. */
export interface Charts {
  readonly outputs: ChartOutput[];
  readonly gaps: Gap[];
}

/** The same kustomization, with a resource in the place of each chart that can be had. */
export function withCharts(each: Kustomization, reader: Reader, charts: Charts): Kustomization {
  const entries = chartEntries(each, reader);
  if (entries.length === 0) return each;
  const resources = entries.flatMap((entry) => {
    const gap = (failure: NotFetched): never[] => {
      charts.gaps.push({ reference: text(entry, 'name'), file: each.file, cause: 'chart', role: 'objects', failure });
      return [];
    };
    const failed = (reason: string, advice: string): never[] => gap({ cause: 'failed', reason, advice });
    const opened = openEntry(entry, each, reader);
    if (opened === undefined) {
      return failed(`there is no chart in ${entryFolder(entry, each)}`, 'add it, or name its repo');
    }
    if (opened.failure !== undefined) return gap(opened.failure);
    const missing = entryValues(entry, each).find((file) => reader.textAt(file) === undefined);
    if (missing !== undefined) {
      return failed(`its values file ${missing} is not in this repository`, 'add it, or correct its name');
    }
    const chart = wholeChart(opened.folder, reader);
    const rendered = chartOutput(opened.folder, optionsOf(entry, each, reader), chart, reader, true);
    charts.outputs.push(rendered);
    charts.gaps.push(...chart.gaps);
    if (rendered.reason !== undefined) {
      return failed(`it cannot be rendered: ${rendered.reason}`, 'correct its values or its version');
    }
    const folder = reader.add(rendered.output, new Map([['chart.yaml', Buffer.from(rendered.output)]]));
    return [posix.relative(each.folder, posix.join(folder, 'chart.yaml'))];
  });
  const { helmCharts, helmChartInflationGenerator, helmGlobals, ...rest } = each.written;
  const generators = texts(rest, 'generators').flatMap((reference) => {
    const all = documentsOf(reference, each, reader);
    const others = all.filter(({ kind }) => kind !== GENERATOR);
    return others.length === all.length ? [reference] : others.map((other) => JSON.stringify(other));
  });
  // kustomize refuses a kustomization in which all fields are empty.
  return kustomizationOf(each.file, {
    buildMetadata: [],
    ...rest,
    generators,
    resources: [...texts(rest, 'resources'), ...resources],
  });
}

function openEntry(entry: JsonObject, each: Kustomization, reader: Reader): Opened | undefined {
  const folder = entryFolder(entry, each);
  if (reader.exists(posix.join(folder, CHART_FILE))) return { folder };
  const source = entrySource(entry);
  return source && reader.open(source);
}

/** HelmChartInflationGenerator.go:replaceValuesInline, and helmchartargs.go:AsHelmArgs. */
function optionsOf(entry: JsonObject, each: Kustomization, { textAt }: Reader): ChartOptions {
  const contents = entryValues(entry, each).map((file) => textAt(file)!);
  const own = textIf(entry, 'valuesFile') === undefined ? [] : contents.splice(0, 1);
  const inline = isObject(entry.valuesInline) ? [JSON.stringify(entry.valuesInline)] : [];
  const merge = inline.length === 0 ? 'override' : text(entry, 'valuesMerge');
  const namespace = textIf(entry, 'namespace') ?? textIf(each.written, 'namespace');
  return {
    values: [],
    inline: [
      ...(merge === 'replace' ? inline : merge === 'merge' ? [...inline, ...own] : [...own, ...inline]),
      ...contents,
    ],
    ...(text(entry, 'releaseName') !== '' && { release: text(entry, 'releaseName') }),
    ...(namespace !== undefined && { namespace }),
    ...(flag(entry, 'includeCRDs') && { crds: 'objects' }),
    skipsHooks: flag(entry, 'skipHooks'),
    isOnlyRendered: true,
  };
}
