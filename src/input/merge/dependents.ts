/** Finds the units whose files are the same, but that use a changed source, ConfigMap, Secret or chart of another. */
import { posix } from 'path';
import { declaredOf, type Group, inputsOf, relativeInputs, type RepositoryVersion } from './groups';
import { groupsIn, type UnitPair } from './pairs';
import { relativePath } from './versions';
import { same } from '../../manifest/compare';
import { kindAndName, type WrittenObject } from '../../manifest/objects';
import { perObject } from '../../manifest/per-object';
import { variableSources } from '../gitops/flux-kustomization';

/** The kinds that HelmReleases and Kustomizations of other units refer to. */
const REFERRED = /^(?:(?:Helm|OCI|Git)Repository|HelmChart|ConfigMap|Secret)$/;

/** The units that may refer to an object that changes in this one, or to its chart. They are found by name alone. */
export function findDependents(changed: UnitPair, candidates: readonly UnitPair[]): UnitPair[] {
  const [{ side, units }] = groupsIn(changed);
  if (!usesFlux(side)) return [];
  const objectNames = changedObjectNames(changed);
  const charts = changed.files.length === 0 ? [] : units.filter((unit) => unit.kind === 'chart');
  const names = [...objectNames, ...charts.map(({ folder }) => posix.basename(posix.resolve(folder)))];
  if (names.length === 0) return [];

  const releaseFiles = releaseFilesNaming(names, side);
  return candidates.filter((pair) => {
    if (pair === changed || pair.before === undefined || pair.after === undefined) return false;
    if (variableSources(declaredOf(pair.after)).some(({ name }) => objectNames.includes(name))) return true;
    return releaseFiles.size > 0 && relativeInputs(pair.after).some((path) => releaseFiles.has(path));
  });
}

const usesFlux = perObject(({ files, units }: RepositoryVersion): boolean =>
  files.some(({ path }) => units.reader.textAt(path)!.includes('toolkit.fluxcd.io/')),
);

function referredObjects(group: Group | undefined): ReadonlyMap<string, readonly WrittenObject[]> {
  const objects = group?.units.flatMap((unit) => group.side.units.read(unit).read?.manifests.others ?? []) ?? [];
  const referred = objects.filter(({ kind }) => REFERRED.test(kind));
  return Map.groupBy(referred, kindAndName);
}

/** The names of the referred objects that are added, removed, or changed in more than their metadata. */
function changedObjectNames(pair: UnitPair): string[] {
  const before = referredObjects(pair.before);
  const after = referredObjects(pair.after);
  const contents = (objects: readonly WrittenObject[] = []) => objects.map(({ raw }) => ({ ...raw, metadata: null }));
  const names: string[] = [];
  for (const [key, [{ name }]] of new Map([...before, ...after])) {
    if (!same(contents(before.get(key)), contents(after.get(key)))) names.push(name);
  }
  return names;
}

const wholeWord = (name: string): RegExp => new RegExp(`(?<![\\w.-])${name.replace(/[^\w-]/g, '\\$&')}(?![\\w.-])`);

/** The files with a HelmRelease in which one of the names occurs. */
function releaseFilesNaming(names: readonly string[], version: RepositoryVersion): ReadonlySet<string> {
  const patterns = names.map(wholeWord);
  const files = version.files.filter(({ path }) => {
    const text = version.units.reader.textAt(path)!;
    return text.includes('helm.toolkit.fluxcd.io/') && patterns.some((pattern) => pattern.test(text));
  });
  return new Set(files.map(({ path }) => relativePath(version, path)));
}

/** Whether a unit uses variables, and gets other ones from `substituteFrom`. */
export function hasOtherVariables({ before, after }: UnitPair): boolean {
  if (before === undefined || after === undefined) return false;
  const variables = ({ units, side }: Group) => JSON.stringify(units.map((unit) => side.units.variablesOf(unit)));
  if (variables(before) === variables(after)) return false;
  return inputsOf(after).some((path) => after.side.units.reader.textAt(path)?.includes('${'));
}
