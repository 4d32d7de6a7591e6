/** Leaves out the touched units that no cluster gets in this form. */
import { isGuess, type RepositoryVersion } from './groups';
import { groupsIn, type UnitPair } from './pairs';
import { relativePath } from './versions';
import { foldersAbove, isBelow, joined } from '../units/paths';

/** `foreign` has the changed files of modules of Terraform. */
export function withoutForeign(
  pairs: readonly UnitPair[],
  side: RepositoryVersion,
): { readonly own: UnitPair[]; readonly foreign: string[] } {
  const chartsOf = (pair: UnitPair) =>
    groupsIn(pair).flatMap((group) =>
      group.units.flatMap((unit) => {
        if (unit.kind !== 'chart') return [];
        return [{ folder: relativePath(group.side, unit.folder), hasValues: unit.values.length > 0 }];
      }),
    );
  const released = new Set(
    pairs
      .filter((pair) => !groupsIn(pair).every(isGuess))
      .flatMap(chartsOf)
      .map(({ folder }) => folder),
  );
  // The own values of a chart count only if no release says what it gets.
  const isReplaced = (pair: UnitPair): boolean =>
    groupsIn(pair).every(isGuess) &&
    chartsOf(pair).every(({ folder, hasValues }) => !hasValues && released.has(folder));
  const ofTerraform = (pair: UnitPair): readonly string[] => {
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
const isInModule = (file: string, { disk, path, units }: RepositoryVersion): boolean =>
  units.all.some(({ declared }) => declared !== undefined) &&
  foldersAbove(joined(path, file)).some(
    (folder) =>
      folder !== path && isBelow(path, folder) && disk.namesIn(folder).some((name) => /\.(?:tf|tofu)$/.test(name)),
  );
