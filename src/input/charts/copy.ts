/** Puts a chart together with its dependencies, as `helm dependency build` does. */
import { posix } from 'path';
import { CHART_FILE } from './files';
import { joined, pathIn } from '../units/paths';
import type { OpenedSource, Reader } from '../units/reader';
import type { Copy, Gap } from '../units/repository-files';
import { typed } from '../../manifest/api/typed';
import type { ChartDependency, ChartFile } from '../../manifest/api/types';
import type { ChartSource } from '../fetch/source';
import { linear } from '../../manifest/linear';

/** The files that list dependencies, each with its lock file. The second pair is of charts of apiVersion v1. */
export const DEPENDENCY_FILES = [
  [CHART_FILE, 'Chart.lock'],
  ['requirements.yaml', 'requirements.lock'],
] as const;
const LOCAL = 'file://';
/** Charts that each depend on several others multiply. Further dependencies are left out. */
const MAX_CHARTS = 500;

export interface WholeChart {
  /** The files of the chart and of its dependencies, by their paths in the chart. */
  readonly files: ReadonlyMap<string, string>;
  /** The folders of these charts, by the paths at which helm's output has them. */
  readonly folders: ReadonlyMap<string, string>;
  /** The dependencies that cannot be had. */
  readonly gaps: readonly Gap[];
  /** Makes the files for helm. */
  readonly copy: () => Copy;
}

/** Empty if the file is missing. Lock files and requirements.yaml have a part of the same fields. */
export const readChartFile = (folder: string, reader: Reader, name: string = CHART_FILE): ChartFile =>
  typed(reader.objectsAt(posix.join(folder, name))[0], 'ChartFile');

export function wholeChart(root: string, reader: Reader): WholeChart {
  const files = new Map<string, string>();
  const folders = new Map<string, string>();
  const rewritten = new Map<string, string>();
  const gaps: Gap[] = [];

  /** @param at the path of the chart in the root chart */
  function addChart(folder: string, at: string, ancestors: readonly string[]): void {
    const own = reader.filesBelow(folder).map((path) => pathIn(folder, path));
    for (const name of own) files.set(at === '.' ? name : `${at}/${name}`, folder === '.' ? name : `${folder}/${name}`);
    folders.set(at, folder);
    const isVendored = vendoredIn(folder, own, reader);
    const chain = [...ancestors, folder];
    for (const [name, lock] of DEPENDENCY_FILES) {
      if (!own.includes(name)) continue;
      const chartFile = readChartFile(folder, reader, name);
      const locked = own.includes(lock) ? readChartFile(folder, reader, lock).dependencies : undefined;
      const available = new Set(chartFile.dependencies);
      for (const dependency of available) {
        if (isVendored(dependency.name)) continue;
        const opened = folders.size < MAX_CHARTS ? openDependency(dependency, locked ?? [], folder, reader) : undefined;
        if (opened !== undefined && opened.failure === undefined && !chain.includes(opened.folder)) {
          addDependency(dependency, opened.folder, at, chain);
          continue;
        }
        const file = posix.join(folder, name);
        gaps.push({ reference: dependency.name, file, cause: 'dependency', role: 'objects', failure: opened?.failure });
        available.delete(dependency);
      }
      // helm refuses a chart that lists a dependency which it lacks.
      if (available.size < (chartFile.dependencies ?? []).length) {
        rewritten.set(posix.join(at, name), JSON.stringify({ ...chartFile, dependencies: [...available] }));
      }
    }
  }

  function addDependency(
    { name, alias }: ChartDependency,
    folder: string,
    parentAt: string,
    ancestors: readonly string[],
  ): void {
    let at = posix.join(parentAt, 'charts', name.replace(/[^\w-]/g, '_'));
    // One chart can be there in two versions, under two aliases.
    if (folders.has(at) && folders.get(at) !== folder) at += `-${folders.size}`;
    if (!folders.has(at)) addChart(folder, at, ancestors);
    if (alias) folders.set(posix.join(parentAt, 'charts', alias), folder);
  }

  function copy(): Copy {
    const contents = new Map<string, Uint8Array | string>();
    for (const [name, path] of files) {
      const content = rewritten.get(name) ?? reader.bytesAt(path);
      if (content !== undefined) contents.set(posix.join(root, name), content);
    }
    return contents;
  }

  addChart(root, '.', []);
  return { files, folders, gaps, copy };
}

/** Tests whether a dependency is in the folder `charts`, packed or not. */
function vendoredIn(folder: string, own: readonly string[], { objectsAt }: Reader): (name: string) => boolean {
  const packed = own.flatMap((path) => linear(/^charts\/([^/]+?)-v?\d+\.\d+[^/]*\.tgz$/).exec(path)?.[1] ?? []);
  const unpacked = own
    .filter((path) => /^charts\/[^/]+\/Chart\.yaml$/.test(path))
    .flatMap((path) => objectsAt(posix.join(folder, path)).map((chart) => typed(chart, 'ChartFile').name));
  return (name) => packed.includes(name) || unpacked.includes(name);
}

/** Undefined if the dependency has no address, or has the address of a folder without a chart. */
function openDependency(
  dependency: ChartDependency,
  locked: readonly ChartDependency[],
  folder: string,
  reader: Reader,
): OpenedSource | undefined {
  const address = dependency.repository ?? '';
  if (address.startsWith(LOCAL)) {
    const local = joined(folder, address.slice(LOCAL.length));
    return reader.textAt(posix.join(local, CHART_FILE)) === undefined ? undefined : { folder: local };
  }
  const source = dependencySource(dependency);
  if (source === undefined) return undefined;
  // A lock file decides within a range. Bots that raise an exact version often leave it behind.
  const lock = /[<>~^*xX|]/.test(source.version) ? locked.find(({ name }) => name === source.name) : undefined;
  return reader.open(lock === undefined ? source : { ...source, version: lock.version ?? '' });
}

/** Undefined for a dependency in a folder, or in a repository that only the user's helm knows by name. */
export function dependencySource({ repository = '', name, version = '' }: ChartDependency): ChartSource | undefined {
  return /^(?:https?|oci):\/\//.test(repository) ? { kind: 'chart', repository, name, version } : undefined;
}

/** The file of a template that helm names by the chart's name and its path in it, such as `db/templates/set.yaml`. */
export function templateFile({ folders }: WholeChart, source: string): string {
  const path = source.slice(source.indexOf('/') + 1);
  const [at, folder] = [...folders].reverse().find(([prefix]) => prefix === '.' || path.startsWith(`${prefix}/`))!;
  return posix.join(folder, posix.relative(at, path));
}
