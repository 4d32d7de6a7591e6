/**
 * Leaves out touched units that no cluster gets in this form: a released chart's own values, and files of Terraform.
 */
import { isGuess, isLoose, type RepositoryVersion } from './groups';
import { groupsIn, type UnitPair } from './pairs';
import { relativePath } from './versions';
import { foldersAbove, isBelow, joined } from '../units/paths';
import type { Diagnostic } from '../../manifest/diagnostic';
import { SETTINGS_FILE } from '../files';
import { asNote, notEvaluated } from '../units/left-out';

/** `foreign` has the changed files of modules of Terraform. */
export function withoutForeign(
  pairs: readonly UnitPair[],
  version: RepositoryVersion,
): { readonly own: UnitPair[]; readonly foreign: string[] } {
  const releases = pairs.filter((pair) => !groupsIn(pair).every(isGuess));
  const releasedCharts = new Set(releases.flatMap(chartsOf).map(({ folder }) => folder));
  const own: UnitPair[] = [];
  const foreign: string[] = [];
  for (const pair of pairs) {
    if (isAppliedByTerraform(pair, version)) foreign.push(...pair.files);
    else if (!isCoveredByRelease(pair, releasedCharts)) own.push(pair);
  }
  return { own, foreign };
}

function chartsOf(pair: UnitPair): { readonly folder: string; readonly hasValues: boolean }[] {
  return groupsIn(pair).flatMap(({ units, side }) => {
    const charts = units.filter((unit) => unit.kind === 'chart');
    return charts.map(({ folder, values }) => ({ folder: relativePath(side, folder), hasValues: values.length > 0 }));
  });
}

/** A chart is planned with its own values only if no release says which values it gets. */
function isCoveredByRelease(pair: UnitPair, releasedCharts: ReadonlySet<string>): boolean {
  if (!groupsIn(pair).every(isGuess)) return false;
  return chartsOf(pair).every(({ folder, hasValues }) => !hasValues && releasedCharts.has(folder));
}

/** In a repository of Flux or Argo CD, a manifest that neither applies may be input of Terraform. */
function isAppliedByTerraform(pair: UnitPair, version: RepositoryVersion): boolean {
  if (!groupsIn(pair).every(isLoose) || pair.files.length === 0) return false;
  const usesGitOps = version.units.all.some(({ declared }) => declared !== undefined);
  return usesGitOps && pair.files.every((file) => isInTerraformModule(file, version));
}

function isInTerraformModule(file: string, { disk, path }: RepositoryVersion): boolean {
  const folders = foldersAbove(joined(path, file)).filter((folder) => folder !== path && isBelow(path, folder));
  return folders.some((folder) => disk.namesIn(folder).some((name) => /\.(?:tf|tofu)$/.test(name)));
}

/**
 * Settings of other programs have a `kind` too, such as the settings of Omni or Drone. They must not fail every change.
 */
export function excuseOtherProgram(diagnostic: Diagnostic, { units }: RepositoryVersion): Diagnostic {
  if (diagnostic.rule !== 'manifest/not-an-object' || diagnostic.where === undefined) return diagnostic;
  const { file } = diagnostic.where;
  if (units.reader.objectsAt(file).some(({ apiVersion, metadata }) => apiVersion ?? metadata)) return diagnostic;
  const advice = `if it is no manifest, name it under ignore in ${SETTINGS_FILE}`;
  return asNote(notEvaluated(file, 'it has neither apiVersion nor metadata', advice));
}
