import { type Chosen, chosenFolders, withChosen } from './chosen';
import { guessedUnits, type Layout, rootsOf, unitAt, unreferencedIn } from './layout';
import { joined } from './paths';
import type { ChartUnit, KustomizationUnit, Plain, Pointer, Rendered } from './unit';
import { typed } from '../../manifest/api/typed';

export interface Units {
  readonly rendered: readonly Rendered[];
  /** Folders without a kustomization that Flux or Argo CD applies, or that the user chose. */
  readonly pointed: readonly Plain[];
  /** Manifests that belong to none of these. */
  readonly rest: readonly string[];
  /** Manifests that lie in a kustomization which does not name them. */
  readonly unreferenced: readonly string[];
}

/**
 * Finds the units that are applied together: the folders that Flux and Argo CD point at, each other kustomization that
 * none refers to, and each other chart.
 *
 * @param repository the root of the repository
 * @param chosen the folders of `--unit`
 */
export function findUnits(
  layout: Layout,
  found: readonly Pointer[],
  repository: string,
  chosen: readonly Chosen[],
): Units {
  const { kustomizations, manifests, used } = layout;
  const own = chosenFolders(chosen, {
    kustomizations,
    charts: [...layout.charts.values()],
    manifests,
    pointers: found,
  });
  const ofOwn = new Set(own.flatMap((unit) => unit.files));
  const withoutOwn: Layout =
    ofOwn.size === 0
      ? layout
      : { ...layout, manifestsBelow: (folder) => layout.manifestsBelow(folder).filter((path) => !ofOwn.has(path)) };
  const units = withChosen(found, chosen)
    .filter(({ folder }) => !own.some(({ name }) => name === folder))
    .map((pointer) => unitAt(pointer, withoutOwn));
  const pointed = units.filter((unit) => unit.kind === 'plain');
  const built = units.filter((unit) => unit.kind === 'kustomization');
  const applied = built.flatMap(({ folder, resources = ['.'], edits = {} }) => {
    const { components = [] } = typed(edits, 'KustomizationFile');
    return [...resources, ...components].map((part) => joined(folder, part));
  });
  const roots = rootsOf(layout, applied).map((folder): KustomizationUnit => ({
    kind: 'kustomization',
    name: folder,
    folder,
  }));
  const byFolder = Map.groupBy([...built, ...roots], ({ folder }) => folder);
  const taken = new Set([...pointed.flatMap((unit) => unit.files), ...applied]);
  const rest = manifests.filter((path) => !used.has(path) && !ofOwn.has(path) && !taken.has(path));
  const isUnreferenced = unreferencedIn(layout, repository);
  return {
    rendered: [
      ...[...kustomizations.keys()].flatMap((folder) => byFolder.get(folder) ?? []),
      ...built.filter(({ resources }) => resources !== undefined),
      ...chartUnits(
        units.filter((unit) => unit.kind === 'chart'),
        layout,
        chosen,
      ),
    ],
    pointed: [...own, ...pointed],
    rest: rest.filter((path) => !isUnreferenced(path)),
    unreferenced: rest.filter(isUnreferenced),
  };
}

/** The units that are pointed at, and the units of the charts and environments that are not. */
function chartUnits(pointed: readonly ChartUnit[], layout: Layout, chosen: readonly Chosen[]): ChartUnit[] {
  const byFolder = Map.groupBy(pointed, ({ folder }) => folder);
  const usedValues = new Set(pointed.flatMap(({ values }) => values));
  return [...layout.charts.values()].flatMap((chart) => {
    const own = chart.isLibrary ? [] : (byFolder.get(chart.folder) ?? []);
    if (chosen.some(({ folder }) => folder === chart.folder)) return own;
    const isLeft = ({ values: [file] }: ChartUnit): boolean =>
      file === undefined ? own.length === 0 : !usedValues.has(file);
    return [...own, ...guessedUnits(chart, layout).filter(isLeft)];
  });
}
