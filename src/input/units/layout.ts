/** Sorts the files of a repository into kustomizations, charts, helmfiles and manifests. */
import { posix } from 'path';
import { type Chosen, unitName } from './chosen';
import { holdsObject } from './file-content';
import { foldersAbove, isInFolders, pathIn } from './paths';
import type { Reader } from './reader';
import type { ChartUnit, Plain, Pointer, Rendered } from './unit';
import { groupedByAll } from '../../manifest/grouped';
import { once } from '../../manifest/once';
import { TEMPLATE_ACTION } from '../../manifest/template';
import { type Chart, chartIn, isChartFile, isEnvironment, isPartOfChart } from '../charts/files';
import { isHelmfile } from '../helmfile/find';
import { isKustomizationFile, type Kustomization, namedPaths, reachOf } from '../kustomize/kustomization';

export interface Layout {
  /** By folder. */
  readonly kustomizations: ReadonlyMap<string, Kustomization>;
  /** The charts that are part of no other, or that the user chose, by folder. */
  readonly charts: ReadonlyMap<string, Chart>;
  readonly helmfiles: readonly string[];
  /** Files that are none of these, and no part of a chart. */
  readonly manifests: readonly string[];
  readonly manifestsBelow: (folder: string) => readonly string[];
  /** The files and folders that kustomizations name. */
  readonly used: ReadonlySet<string>;
  /** The files of a chart with the values of an environment. */
  readonly environmentsOf: (chart: Chart) => readonly string[];
  readonly holdsObject: (path: string) => boolean;
}

export function layoutOf(paths: readonly string[], reader: Reader, chosen: readonly Chosen[] = []): Layout {
  const { textAt, objectsAt } = reader;
  const kustomizations = new Map(
    paths.filter(isKustomizationFile).flatMap((path) => {
      const kustomization = reader.kustomizationAt(posix.dirname(path));
      return kustomization === undefined ? [] : [[kustomization.folder, kustomization] as const];
    }),
  );
  const all = paths.filter(isChartFile).flatMap((path) => chartIn(path, objectsAt(path), reader) ?? []);
  const folders = new Set(all.map(({ folder }) => folder));
  const charts = new Map(
    all
      .filter(({ folder }) => !isPartOfChart(folders, folder) || chosen.some((choice) => choice.folder === folder))
      .map((chart) => [chart.folder, chart]),
  );
  // Templates can lie anywhere in a chart (helm.sh/docs/chart_template_guide/accessing_files).
  const isOfChart = (path: string): boolean =>
    isChartFile(path) ||
    (isInFolders(folders, path) && (isPartOfChart(folders, path) || TEMPLATE_ACTION.test(textAt(path)!)));
  const others = paths.filter(
    (path) =>
      !(isKustomizationFile(path) && kustomizations.get(posix.dirname(path))?.file === path) && !isOfChart(path),
  );
  const helmfiles = new Set(others.filter((path) => isHelmfile(path, textAt(path)!)));
  const manifests = others.filter((path) => !helmfiles.has(path) && !path.endsWith('.gotmpl'));
  const below = once(() => groupedByAll(manifests, foldersAbove));
  const manifestsBelow = (folder: string): readonly string[] => below().get(folder) ?? [];
  return {
    kustomizations,
    charts,
    helmfiles: [...helmfiles],
    manifests,
    manifestsBelow,
    used: new Set([...kustomizations.values()].flatMap(namedPaths)),
    // Not among `paths`, which have a file that a link leads to only under one of its names.
    environmentsOf: ({ folder }) =>
      reader
        .filesBelow(folder)
        .filter((path) => isEnvironment(pathIn(folder, path)) && !holdsObject(textAt(path) ?? '')),
    holdsObject: (path) => holdsObject(textAt(path)!),
  };
}

/** The unit that a tool makes of a folder. */
export function unitAt(pointer: Pointer, layout: Layout): Rendered | Plain {
  const { folder, declared, variables, edits, applies, chart = { values: [] }, isRelease } = pointer;
  if (isRelease) return { kind: 'chart', name: declared!.id, declared, folder, ...chart };
  const hasKustomization = layout.kustomizations.has(folder);
  if (layout.charts.has(folder) && (pointer.chart !== undefined || !hasKustomization)) {
    return { kind: 'chart', name: unitName({ folder, values: chart.values }), declared, folder, ...chart };
  }
  const resources = hasKustomization ? undefined : builtByFlux(pointer, layout);
  if (hasKustomization || resources !== undefined) {
    return { kind: 'kustomization', name: folder, declared, folder, variables, edits, resources };
  }
  const unused = layout.manifestsBelow(folder).filter((path) => !layout.used.has(path));
  const files = applies === undefined ? unused : unused.filter((path) => applies(pathIn(folder, path)));
  return { kind: 'plain', name: folder, declared, files, variables };
}

/**
 * Flux makes a kustomization for a folder without one: of all manifests below it, and of the kustomizations in it
 * instead of their files (fluxcd/pkg, kustomize/kustomize_generator.go:generateKustomization). Returns its resources,
 * or undefined if the manifests are applied as they are.
 */
function builtByFlux({ folder, applies, edits }: Pointer, layout: Layout): string[] | undefined {
  if (applies !== undefined) return undefined;
  const inner = new Set(
    [...layout.kustomizations.keys()].filter((candidate) => foldersAbove(candidate).includes(folder)),
  );
  if (inner.size === 0 && edits === undefined) return undefined;
  const resources = [...layout.manifestsBelow(folder), ...inner]
    .filter(
      (path) => !isInFolders(inner, path) && (inner.has(path) || (/\.ya?ml$/.test(path) && layout.holdsObject(path))),
    )
    .map((path) => pathIn(folder, path))
    .sort();
  return resources.length === 0 ? undefined : resources;
}

/**
 * The kustomizations that no other refers to. Of those that refer to each other in a circle, one: kustomize refuses it.
 *
 * @param applied the folders that Flux or Argo CD applies, by themselves or as a part
 */
export function rootsOf({ kustomizations, used }: Layout, applied: readonly string[] = []): string[] {
  const all = [...kustomizations.values()].filter(({ isComponent }) => !isComponent);
  const roots: string[] = [];
  const reached = new Set<string>();
  const unreached = (folder: string): Kustomization | undefined =>
    reached.has(folder) ? undefined : kustomizations.get(folder);
  const visit = (kustomization: Kustomization): void =>
    reachOf(kustomization, unreached).kustomizations.forEach(({ folder }) => reached.add(folder));
  applied.flatMap((path) => kustomizations.get(path) ?? []).forEach(visit);
  for (const kustomization of [...all.filter(({ folder }) => !used.has(folder)), ...all]) {
    if (reached.has(kustomization.folder)) continue;
    roots.push(kustomization.folder);
    visit(kustomization);
  }
  return roots;
}

/** The units of a chart that nothing points at: with its own values, and with the values of each environment. */
export function guessedUnits(chart: Chart, layout: Layout): ChartUnit[] {
  if (chart.isLibrary) return [];
  const { folder } = chart;
  const environments = layout.environmentsOf(chart);
  return [[], ...environments.map((file) => [file])].map((values) => ({
    kind: 'chart',
    name: unitName({ folder, values }),
    folder,
    values,
    ...(environments.length > 0 && { isGuessed: true }),
  }));
}

/**
 * Tests whether a file that no kustomization names lies in the folder of one. A kustomization at the root of the
 * repository speaks only for the folders from which it takes files.
 */
export function unreferencedIn({ kustomizations, used }: Layout, repository: string): (path: string) => boolean {
  const inner = new Set([...kustomizations.keys()].filter((folder) => folder !== repository));
  const folders = once(() => new Set([...kustomizations.keys(), ...[...used].map((path) => posix.dirname(path))]));
  return (path) => isInFolders(inner, path) || (kustomizations.has(repository) && folders().has(posix.dirname(path)));
}
