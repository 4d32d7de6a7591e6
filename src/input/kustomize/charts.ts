/**
 * The charts of a kustomization. helm renders them here, and kustomize gets the output as a resource: with
 * `--enable-helm` it would pull from any address, and pass text of the repository to helm as options.
 */
import { posix } from 'path';
import { wholeChart } from '../charts/copy';
import { chartOutput, type ChartOutput } from '../charts/output';
import { CHART_FILE } from '../charts/files';
import { type Kustomization, kustomizationOf } from './kustomization';
import { documentsOf } from './gaps';
import { joined } from '../units/paths';
import type { OpenedSource, Reader } from '../units/reader';
import type { Gap, RepositoryFiles } from '../units/repository-files';
import type { ChartOptions } from '../units/unit';
import { typed } from '../../manifest/api/typed';
import type { KustomizeChart, KustomizeOldChart } from '../../manifest/api/types';
import type { ChartSource, NotFetched } from '../fetch/source';
import { isMissingEverywhere } from '../units/missing';
import { syntaxError } from '../units/yaml-objects';

const GENERATOR = 'HelmChartInflationGenerator';

/** The entries of `helmCharts` and of the generators, in the spelling of `helmCharts` (api/types/helmchartargs.go). */
export function chartEntries(kustomization: Kustomization, files: Pick<RepositoryFiles, 'textAt'>): KustomizeChart[] {
  const { helmCharts = [], helmGlobals, helmChartInflationGenerator = [], generators = [] } = kustomization.fields;
  const plugins = generators.flatMap((reference) => documentsOf(reference, kustomization, files));
  return [
    ...helmCharts.map((entry) => ({ ...entry, chartHome: helmGlobals?.chartHome })),
    ...helmChartInflationGenerator.map(fromOldSpelling),
    ...plugins.filter(({ kind }) => kind === GENERATOR).map((plugin) => typed(plugin, 'KustomizeChart')),
  ];
}

const fromOldSpelling = (entry: KustomizeOldChart): KustomizeChart => ({
  ...typed(entry, 'KustomizeChart'),
  name: entry.chartName,
  version: entry.chartVersion,
  repo: entry.chartRepoUrl,
  namespace: entry.releaseNamespace,
  valuesFile: entry.values,
  valuesInline: entry.valuesLocal,
});

export const entrySource = ({ repo, name = '', version = '' }: KustomizeChart): ChartSource | undefined =>
  repo ? { kind: 'chart', repository: repo, name, version } : undefined;

/** The folder in which kustomize finds a chart without pulling it (HelmChartInflationGenerator.go:absChartHome). */
export function entryFolder(
  { name = '', version, repo, chartHome }: KustomizeChart,
  { folder }: Kustomization,
): string {
  const home = joined(folder, chartHome || 'charts');
  return posix.join(home, version && repo ? `${name}-${version}` : '.', name);
}

export function entryValues(
  { valuesFile, additionalValuesFiles = [] }: KustomizeChart,
  { folder }: Kustomization,
): string[] {
  return [valuesFile, ...additionalValuesFiles]
    .filter((file) => file !== undefined)
    .map((file) => joined(folder, file));
}

/** The results of the charts of a unit. */
export interface Charts {
  readonly outputs: ChartOutput[];
  readonly gaps: Gap[];
}

/** The same kustomization, with a resource in the place of each chart that can be had. */
export function withCharts(kustomization: Kustomization, reader: Reader, charts: Charts): Kustomization {
  const entries = chartEntries(kustomization, reader);
  if (entries.length === 0) return kustomization;
  const resources = entries.flatMap((entry) => {
    const gap = (failure: NotFetched): never[] => {
      charts.gaps.push({
        reference: entry.name ?? '',
        file: kustomization.file,
        cause: 'chart',
        role: 'objects',
        failure,
      });
      return [];
    };
    const failed = (reason: string, advice: string): never[] => gap({ cause: 'failed', reason, advice });
    const opened = openEntry(entry, kustomization, reader);
    if (opened === undefined) {
      return failed(`there is no chart in ${entryFolder(entry, kustomization)}`, 'add it, or name its repo');
    }
    if (opened.failure !== undefined) return gap(opened.failure);
    for (const file of entryValues(entry, kustomization)) {
      const text = reader.textAt(file);
      const error = text === undefined ? `its values file ${file} is not in this repository` : syntaxError(file, text);
      if (error === undefined) continue;
      const isRefused = text !== undefined || isMissingEverywhere(file, reader);
      if (isRefused) charts.outputs.push({ reason: error, refusal: { step: 'build', error } });
      return failed(error, text === undefined ? 'add it, or correct its name' : 'correct that file');
    }
    const chart = wholeChart(opened.folder, reader);
    const rendered = chartOutput(opened.folder, chartOptions(entry, kustomization, reader), chart, reader, true);
    charts.outputs.push(rendered);
    charts.gaps.push(...chart.gaps);
    if (rendered.reason !== undefined) {
      return failed(`it cannot be rendered: ${rendered.reason}`, 'correct its values or its version');
    }
    const folder = reader.add(rendered.output, new Map([['chart.yaml', Buffer.from(rendered.output)]]));
    return [posix.relative(kustomization.folder, posix.join(folder, 'chart.yaml'))];
  });
  const { helmCharts, helmChartInflationGenerator, helmGlobals, ...rest } = kustomization.raw;
  const generators = (kustomization.fields.generators ?? []).flatMap((reference) => {
    const all = documentsOf(reference, kustomization, reader);
    const others = all.filter(({ kind }) => kind !== GENERATOR);
    return others.length === all.length ? [reference] : others.map((other) => JSON.stringify(other));
  });
  // kustomize refuses a kustomization in which all fields are empty.
  return kustomizationOf(kustomization.file, {
    buildMetadata: [],
    ...rest,
    generators,
    resources: [...(kustomization.fields.resources ?? []), ...resources],
  });
}

function openEntry(entry: KustomizeChart, kustomization: Kustomization, reader: Reader): OpenedSource | undefined {
  const folder = entryFolder(entry, kustomization);
  if (reader.exists(posix.join(folder, CHART_FILE))) return { folder };
  const source = entrySource(entry);
  return source && reader.open(source);
}

/** `valuesInline` and the content of `valuesFile`, the one that wins last. */
function withInlineValues({ valuesInline, valuesMerge }: KustomizeChart, fromFile: string[]): string[] {
  if (valuesInline === undefined) return fromFile;
  const inline = JSON.stringify(valuesInline);
  if (valuesMerge === 'replace') return [inline];
  return valuesMerge === 'merge' ? [inline, ...fromFile] : [...fromFile, inline];
}

/** HelmChartInflationGenerator.go:replaceValuesInline, and helmchartargs.go:AsHelmArgs. */
function chartOptions(entry: KustomizeChart, kustomization: Kustomization, { textAt }: Reader): ChartOptions {
  const contents = entryValues(entry, kustomization).map((file) => textAt(file)!);
  const firstAdditional = entry.valuesFile === undefined ? 0 : 1;
  return {
    values: [],
    inline: [...withInlineValues(entry, contents.slice(0, firstAdditional)), ...contents.slice(firstAdditional)],
    release: entry.releaseName || undefined,
    namespace: entry.namespace ?? kustomization.fields.namespace,
    crds: entry.includeCRDs ? 'objects' : undefined,
    skipsHooks: entry.skipHooks ?? false,
    kubeVersion: entry.kubeVersion,
    apiVersions: entry.apiVersions,
    isOnlyRendered: true,
  };
}
