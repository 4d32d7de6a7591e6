/** Leaves out the touched units that no cluster gets in this form. */
import { isGuess, type Side } from './groups';
import { groupsIn, type Pair } from './touched';
import { below } from './versions';
import { foldersAbove, isBelow, joined } from '../units/paths';

/** `foreign` has the changed files of modules of Terraform. */
export function withoutForeign(
  pairs: readonly Pair[],
  side: Side,
): { readonly own: Pair[]; readonly foreign: string[] } {
  const chartsOf = (pair: Pair) =>
    groupsIn(pair).flatMap((group) =>
      group.units.flatMap((unit) =>
        unit.kind === 'chart' ? [{ folder: below(group.side, unit.folder), hasValues: unit.values.length > 0 }] : [],
      ),
    );
  const released = new Set(
    pairs
      .filter((pair) => !groupsIn(pair).every(isGuess))
      .flatMap(chartsOf)
      .map(({ folder }) => folder),
  );
  // The own values of a chart count only if no release says what it gets.
  const isReplaced = (pair: Pair): boolean =>
    groupsIn(pair).every(isGuess) &&
    chartsOf(pair).every(({ folder, hasValues }) => !hasValues && released.has(folder));
  const ofTerraform = (pair: Pair): readonly string[] => {
    const isLoose = groupsIn(pair).every(({ units: [unit] }) => unit.kind === 'plain' && unit.declared === undefined);
    return isLoose && pair.files.every((file) => isInModule(file, side)) ? pair.files : [];
  };
  return {
    own: pairs.filter((pair) => !isReplaced(pair) && ofTerraform(pair).length === 0),
    foreign: pairs.flatMap(ofTerraform),
  };
}

/**
 * In a repository of Flux or Argo CD, a manifest in a module of Terraform is handed to that, which has its own plan.
 */
const isInModule = (file: string, { disk, path, units }: Side): boolean =>
  units.all.some(({ declared }) => declared !== undefined) &&
  foldersAbove(joined(path, file)).some(
    (folder) =>
      folder !== path && isBelow(path, folder) && disk.namesIn(folder).some((name) => /\.(?:tf|tofu)$/.test(name)),
  );
