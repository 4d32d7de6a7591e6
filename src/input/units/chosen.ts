import { posix } from 'path';
import { isBelow, joined } from './paths';
import type { ChartUnit, Plain, Pointer } from './unit';
import type { Chart } from '../charts/files';
import { type Kustomization, pathsOf } from '../kustomize/kustomization';
import { UsageError } from '../usage-error';

/** A folder that the user declares to be one unit. */
export interface Chosen {
  /** The value of `--unit`. */
  readonly argument: string;
  /** In the form that the paths of the files have. */
  readonly folder: string;
  /** Files of values for a chart, over its own. */
  readonly values: readonly string[];
}

/** The content of the files, without regard to `--unit`. */
export interface RepositoryContent {
  readonly kustomizations: ReadonlyMap<string, Kustomization>;
  readonly charts: readonly Chart[];
  /** Files that belong neither to a chart nor are a kustomization. */
  readonly manifests: readonly string[];
  readonly pointers: readonly Pointer[];
}

/** `PATH` or `PATH=VALUES,...`. */
export function chosenIn(argument: string): Chosen {
  const [folder, ...rest] = argument.split('=');
  const values = rest.length === 0 ? [] : rest.join('=').split(',');
  if (folder === '') throw unitError(argument, 'it names no directory', 'write one, such as --unit deploy/prod');
  if (values.includes('')) {
    const named = values.filter((file) => file !== '').join(',');
    throw unitError(
      argument,
      'the name of a values file is empty',
      `write --unit ${folder}${named === '' ? '' : `=${named}`}`,
    );
  }
  return { argument, folder: joined('.', folder), values: values.map((file) => joined('.', file)) };
}

export const unitError = (argument: string, wrong: string, instead: string): UsageError =>
  new UsageError(`--unit ${argument}: ${wrong}: ${instead}`);

/**
 * Replaces the pointers to chosen folders: the user's values count instead of the values of Argo CD. The variables that
 * Flux fills in there are kept, and the fields that Flux and Argo CD add to a kustomization.
 */
export function withChosen(pointers: readonly Pointer[], chosen: readonly Chosen[]): Pointer[] {
  const folders = new Set(chosen.map(({ folder }) => folder));
  const added = chosen.flatMap(({ folder, values }): Pointer[] => {
    const replacing = pointers.filter((pointer) =>
      pointer.folder === folder
        ? (pointer.variables ?? pointer.edits)
        : pointer.variables && isBelow(pointer.folder, folder),
    );
    // The tool stays known, also where nothing else of its pointer counts.
    const { declared } = pointers.find((pointer) => pointer.folder === folder && values.length === 0) ?? {};
    if (replacing.length === 0) return [{ folder, chart: { values }, declared }];
    return replacing.map(({ variables, edits, declared: own, folder: at }) => ({
      folder,
      chart: { values },
      variables,
      ...(at === folder && { edits, declared: own }),
    }));
  });
  return [...pointers.filter(({ folder }) => !folders.has(folder)), ...added];
}

/**
 * The chosen folders of plain manifests, each without the chosen folders in it.
 *
 * @throws UsageError for a folder without manifests, and for values where there is no chart
 */
export function chosenFolders(chosen: readonly Chosen[], found: RepositoryContent): Plain[] {
  const { kustomizations, charts } = found;
  const plain = chosen.filter((choice) => {
    const isChart = charts.some(({ folder }) => folder === choice.folder);
    if (!isChart && choice.values.length > 0) throw noChart(choice, found);
    return !isChart && !kustomizations.has(choice.folder);
  });
  const folders = [...new Set(plain.map(({ folder }) => folder))];
  const pointers = withChosen(found.pointers, plain).filter(({ folder }) => folders.includes(folder));
  const filesOf = new Map(
    plain.map((choice) => {
      const files = manifestsIn(choice.folder, found);
      if (files.length === 0) throw noManifests(choice, found);
      const inner = folders.filter((folder) => folder !== choice.folder && isBelow(choice.folder, folder));
      return [choice.folder, files.filter((path) => !inner.some((folder) => isBelow(folder, path)))];
    }),
  );
  const units = pointers.map(({ folder, variables, declared }): Plain => ({
    kind: 'plain',
    name: folder,
    files: filesOf.get(folder)!,
    variables,
    declared,
  }));
  return [...new Map(units.map((unit) => [JSON.stringify([unit.name, unit.variables]), unit])).values()];
}

/** The plain manifests in a folder, without patches and without the resources of kustomizations in it. */
function manifestsIn(folder: string, { kustomizations, manifests }: RepositoryContent): string[] {
  const used = new Set(
    [...kustomizations.values()].flatMap((kustomization) =>
      pathsOf(kustomization, [
        ...kustomization.changes,
        ...kustomization.contents,
        ...(isBelow(folder, kustomization.folder) ? kustomization.parts : []),
      ]),
    ),
  );
  return manifests.filter((path) => isBelow(folder, path) && !used.has(path));
}

function noChart({ argument, folder }: Chosen, { charts }: RepositoryContent): UsageError {
  const chart =
    charts.find((candidate) => isBelow(folder, candidate.folder)) ??
    charts.find((candidate) => isBelow(candidate.folder, folder));
  const instead =
    chart === undefined
      ? `leave them out: --unit ${folder}`
      : `name the chart: --unit ${chart.folder}${argument.slice(argument.indexOf('='))}`;
  return unitError(argument, `only a chart takes values, and no Chart.yaml of one is in ${folder}`, instead);
}

function noManifests(
  { argument, folder }: Chosen,
  { kustomizations, charts, manifests }: RepositoryContent,
): UsageError {
  const units = [...kustomizations.keys(), ...charts.map((chart) => chart.folder)];
  const inside = units.find((unit) => isBelow(folder, unit));
  if (inside !== undefined) {
    return unitError(
      argument,
      'all manifests in it belong to kustomizations or charts further down',
      `name one of these, such as --unit ${inside}`,
    );
  }
  const above =
    units.filter((unit) => isBelow(unit, folder)).sort((a, b) => b.length - a.length)[0] ??
    posix.dirname(manifests[0] ?? '.');
  return unitError(
    argument,
    'no manifest of a unit lies there, among those that are read',
    `name a directory that has some, such as --unit ${above}`,
  );
}

/** Such as `charts/db + prod.yaml`. */
export const unitName = ({ folder, values }: Pick<ChartUnit, 'folder' | 'values'>): string =>
  [folder, ...values.map((file) => posix.relative(folder, file))].join(' + ');
