/** Puts a chart together with its dependencies, as `helm dependency build` does. */
import { posix } from 'path';
import { CHART_FILE } from './charts';
import { joined, pathIn } from './paths';
import type { Opened, Reader } from './reader';
import type { Copy, Gap } from './repository-files';
import type { JsonObject } from '../../manifest/objects';
import { list, text } from '../../manifest/values';
import type { ChartSource } from '../fetch/source';

/** The files that list dependencies, each with its lock file. The second pair is of charts of apiVersion v1. */
export const DEPENDENCY_FILES = [
  [CHART_FILE, 'Chart.lock'],
  ['requirements.yaml', 'requirements.lock'],
] as const;
const LOCAL = 'file://';
/** Charts that each depend on several others multiply. Further dependencies are left out. */
const MOST_CHARTS = 500;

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

export function wholeChart(root: string, reader: Reader): WholeChart {
  const files = new Map<string, string>();
  const folders = new Map<string, string>();
  const rewritten = new Map<string, string>();
  const gaps: Gap[] = [];
  const add = (folder: string, at: string, above: readonly string[]): void => {
    const own = reader.filesBelow(folder).map((path) => pathIn(folder, path));
    for (const name of own) files.set(at === '.' ? name : `${at}/${name}`, folder === '.' ? name : `${folder}/${name}`);
    folders.set(at, folder);
    const isVendored = vendoredIn(folder, own, reader);
    for (const [name, lock] of DEPENDENCY_FILES.filter(([each]) => own.includes(each))) {
      const file = posix.join(folder, name);
      const [written = {}] = reader.objectsAt(file);
      const locked = own.includes(lock)
        ? list(reader.objectsAt(posix.join(folder, lock))[0] ?? {}, 'dependencies')
        : [];
      const dependencies = list(written, 'dependencies').filter((each) => {
        if (isVendored(text(each, 'name'))) return true;
        const found = folders.size < MOST_CHARTS ? dependencyOf(each, locked, folder, reader) : undefined;
        if (found === undefined || found.failure !== undefined || [...above, folder].includes(found.folder)) {
          gaps.push({
            reference: text(each, 'name'),
            file,
            cause: 'dependency',
            role: 'objects',
            ...(found?.failure && found),
          });
          return false;
        }
        // One chart can be there in two versions, under two aliases.
        const first = posix.join(at, 'charts', text(each, 'name').replace(/[^\w-]/g, '_'));
        const inner = [undefined, found.folder].includes(folders.get(first)) ? first : `${first}-${folders.size}`;
        if (!folders.has(inner)) add(found.folder, inner, [...above, folder]);
        if (text(each, 'alias') !== '') folders.set(posix.join(at, 'charts', text(each, 'alias')), found.folder);
        return true;
      });
      if (dependencies.length < list(written, 'dependencies').length) {
        rewritten.set(posix.join(at, name), JSON.stringify({ ...written, dependencies }));
      }
    }
  };
  add(root, '.', []);
  const copy = (): Copy =>
    new Map(
      [...files].flatMap(([name, path]) => {
        const content = rewritten.get(name) ?? reader.bytesAt(path);
        return content === undefined ? [] : [[posix.join(root, name), content] as const];
      }),
    );
  return { files, folders, gaps, copy };
}

/** Tests whether a dependency is in the folder `charts`, packed or not. */
function vendoredIn(folder: string, own: readonly string[], { objectsAt }: Reader): (name: string) => boolean {
  const packed = own.flatMap((path) => /^charts\/([^/]+?)-v?\d+\.\d+[^/]*\.tgz$/.exec(path)?.[1] ?? []);
  const unpacked = own
    .filter((path) => /^charts\/[^/]+\/Chart\.yaml$/.test(path))
    .flatMap((path) => objectsAt(posix.join(folder, path)).map((chart) => text(chart, 'name')));
  return (name) => packed.includes(name) || unpacked.includes(name);
}

/** Undefined if the dependency has no address, or that of a folder without a chart. */
function dependencyOf(
  dependency: JsonObject,
  locked: readonly JsonObject[],
  folder: string,
  reader: Reader,
): Opened | undefined {
  const address = text(dependency, 'repository');
  if (address.startsWith(LOCAL)) {
    const local = joined(folder, address.slice(LOCAL.length));
    return reader.textAt(posix.join(local, CHART_FILE)) === undefined ? undefined : { folder: local };
  }
  const source = dependencySource(dependency);
  if (source === undefined) return undefined;
  // A lock file decides within a range. Bots that raise an exact version often leave it behind.
  const lock = /[<>~^*xX|]/.test(source.version) ? locked.find(({ name }) => name === source.name) : undefined;
  return reader.open(lock === undefined ? source : { ...source, version: versionIn(lock) });
}

/** Undefined for a dependency in a folder, or in a repository that only the user's helm knows by name. */
export function dependencySource(dependency: JsonObject): ChartSource | undefined {
  const repository = text(dependency, 'repository');
  if (!/^(?:https?|oci):\/\//.test(repository)) return undefined;
  return { kind: 'chart', repository, name: text(dependency, 'name'), version: versionIn(dependency) };
}

/** People write `version: 2` without quotes. */
export const versionIn = (written: JsonObject, field = 'version'): string =>
  typeof written[field] === 'number' ? String(written[field]) : text(written, field);
