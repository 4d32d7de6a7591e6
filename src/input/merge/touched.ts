/**
 * Finds the units that a change touches, in both versions. A unit is touched if one of its files or its declaration
 * changes, or if it gets other variables. Only these are rendered, and the releases in them are then judged alike.
 */
import { findDependents, hasOtherVariables } from './dependents';
import {
  buildFingerprint,
  changedInputsOf,
  declaredOf,
  type Group,
  groupsOf,
  isLoose,
  relativeInputs,
  type RepositoryVersion,
  rootName,
  rootUnit,
  unitKey,
} from './groups';
import { type ClusterOf, groupsIn, pairGroups, type UnitPair } from './pairs';
import { relativePath } from './versions';
import { same } from '../../manifest/compare';
import { groupedByAll, unique } from '../../manifest/grouped';
import { once } from '../../manifest/once';
import { lineageOf } from '../gitops/lookup';
import type { Unit } from '../units/unit';

export interface Touched {
  readonly pairs: readonly UnitPair[];
  /** All units that were found, touched or not. */
  readonly known: readonly UnitPair[];
  readonly clusterOf: ClusterOf;
}

/** Releases within releases, such as a chart of Applications whose charts have HelmReleases. */
const MAX_DEPTH = 8;

/** @param isAll whether all units count as touched, whatever has changed */
export function touchedUnits(before: RepositoryVersion, after: RepositoryVersion, isAll: boolean): Touched {
  const { pairs, clusterOf } = pairVersions(before, after);
  const comparable = withoutUnreadableParents(pairs);
  const direct = withCounterparts(isAll ? comparable : comparable.filter(isTouched), comparable);
  const { indirect, children } = followChanges(direct, comparable, clusterOf);
  return {
    pairs: [...direct, ...indirect].map((pair) => withCauses(pair, declaringFiles)),
    known: [...pairs, ...children],
    clusterOf,
  };
}

/** Pairs all units that the files show. A root is the unit that somebody applies by hand, and stands for a cluster. */
function pairVersions(before: RepositoryVersion, after: RepositoryVersion): Omit<Touched, 'known'> {
  const oldGroups = groupsOf(before.units.all, before);
  const newGroups = groupsOf(withoutOrphans(after, oldGroups), after);
  const oldRoots = new Set(oldGroups.map(rootName));
  const newRoots = new Set(newGroups.map(rootName));
  const hasRootInBoth = (group: Group) => oldRoots.has(rootName(group)) && newRoots.has(rootName(group));
  const clusterOf: ClusterOf = (group) => {
    const applier = declaredOf(group)?.applier;
    // The folder of an Application without a parent says nothing: one cluster can have them in many folders.
    const showsCluster = applier?.parent !== undefined || applier?.tool === 'Flux Kustomization';
    return showsCluster && hasRootInBoth(group) ? rootName(group) : undefined;
  };
  const isActive = (group: Group) => hasRootInBoth(group) || !isSwitchedOff(group);
  return { pairs: pairGroups(oldGroups.filter(isActive), newGroups.filter(isActive), clusterOf), clusterOf };
}

/** Leaves out unchanged files that Flux or Argo CD applied only in the old version. They would be planned as new. */
function withoutOrphans(after: RepositoryVersion, oldGroups: readonly Group[]): Unit[] {
  const appliedBefore = once(() => {
    const applied = new Set(oldGroups.filter(declaredOf).flatMap(relativeInputs));
    // A manifest beside a Chart.yaml is an input of the chart, and a loose manifest in both versions.
    for (const file of oldGroups.filter(isLoose).flatMap(relativeInputs)) applied.delete(file);
    return applied;
  });
  return after.units.all.flatMap((unit): Unit[] => {
    if (unit.kind !== 'plain' || unit.declared !== undefined) return [unit];
    const files = unit.files.filter((path) => after.isChanged(path) || !appliedBefore().has(relativePath(after, path)));
    if (files.length === unit.files.length) return [unit];
    return files.length === 0 ? [] : [{ kind: 'plain', name: unit.name, files }];
  });
}

/**
 * An unchanged kustomization that is a root in only one version is listed by a parent in the other. Where it looks like
 * a root, it is commented out there, and nobody applies it.
 */
function isSwitchedOff(group: Group): boolean {
  const root = rootUnit(group);
  if (declaredOf(group) === undefined || root.kind !== 'kustomization') return false;
  return !group.side.units.inputsOf(root).some(group.side.isChanged);
}

function isReadable({ units, side }: Group): boolean {
  return units.every((unit) => {
    const { read, targets } = side.units.read(unit);
    return read !== undefined || targets !== undefined;
  });
}

/** Leaves out the units below a changed one that a version cannot render. They would look added or removed. */
function withoutUnreadableParents(pairs: readonly UnitPair[]): readonly UnitPair[] {
  const ancestorKeys = (pair: UnitPair): string[] =>
    groupsIn(pair).flatMap(({ units, side }) => {
      const [, ...ancestors] = lineageOf(units[0]);
      return ancestors.map((unit) => unitKey(side, unit));
    });
  const parents = new Set(pairs.flatMap(ancestorKeys));
  const unreadable = new Set<string>();
  for (const { before, after, files } of pairs) {
    if (before === undefined || after === undefined || !parents.has(before.key)) continue;
    const isChanged = files.length > 0 || before.units[0].kind !== after.units[0].kind;
    if (isChanged && !(isReadable(before) && isReadable(after))) unreadable.add(before.key);
  }
  if (unreadable.size === 0) return pairs;
  const below = new Set(pairs.filter((pair) => ancestorKeys(pair).some((key) => unreadable.has(key))));
  // Without its declaration, the folder of such a unit is found as another one that nothing applies.
  const theirFiles = new Set([...below].flatMap(groupsIn).flatMap(relativeInputs));
  const isUndeclaredTwin = (pair: UnitPair): boolean => {
    const [group, other] = groupsIn(pair);
    if (other !== undefined || declaredOf(group) !== undefined) return false;
    return relativeInputs(group).every((file) => theirFiles.has(file));
  };
  return pairs.filter((pair) => !below.has(pair) && !isUndeclaredTwin(pair));
}

function isTouched(pair: UnitPair): boolean {
  const { before, after, files } = pair;
  if (files.length > 0) return true;
  if (before === undefined || after === undefined) return groupsIn(pair).some(declaredOf);
  if (buildFingerprint(before) !== buildFingerprint(after)) return true;
  // An ancestor that gets another name is removed, and can take the unit along.
  return !same(applierIds(before), applierIds(after));
}

const applierIds = ({ units }: Group): string[] => lineageOf(units[0]).flatMap(({ declared }) => declared?.id ?? []);

/**
 * Adds the units that only the other version has, and that share a file with a touched one, as when a folder gets or
 * loses its kustomization. If a tool stops applying a folder, it prunes it: the files that stay are not added.
 */
function withCounterparts(touched: readonly UnitPair[], pairs: readonly UnitPair[]): UnitPair[] {
  const loose = pairs.filter((pair) => groupsIn(pair).length === 1 && !groupsIn(pair).some(declaredOf));
  const looseByFile = once(() => groupedByAll(loose, (pair) => groupsIn(pair).flatMap(relativeInputs)));
  const counterpartsOf = (group: Group): UnitPair[] =>
    relativeInputs(group)
      .flatMap((file) => looseByFile().get(file) ?? [])
      .filter((other) => groupsIn(other)[0].side !== group.side);

  const found = new Set(touched);
  const pruned = new Set<UnitPair>();
  // The loop also visits the pairs that it adds.
  for (const pair of found) {
    const { before, after } = pair;
    if (before && after && (declaredOf(after) || buildFingerprint(before) === buildFingerprint(after))) continue;
    const target = after === undefined && groupsIn(pair).some(declaredOf) ? pruned : found;
    for (const other of groupsIn(pair).flatMap(counterpartsOf)) target.add(other);
  }
  return [...found].filter((pair) => !pruned.has(pair));
}

/** A unit to render, with the changed files because of which its releases may differ. */
interface Visit {
  readonly pair: UnitPair;
  readonly files: readonly string[];
}

/**
 * Follows a change level by level: into the units that depend on a touched one, and into the releases of both.
 * `indirect` has those that turn out to be touched, and `children` all releases that were found.
 */
function followChanges(direct: readonly UnitPair[], comparable: readonly UnitPair[], clusterOf: ClusterOf) {
  const touched = new Set(direct);
  const visited = new Set<UnitPair>();
  const indirect: UnitPair[] = [];
  const children: UnitPair[] = [];
  let level = direct;
  for (let depth = 0; level.length > 0 && depth < MAX_DEPTH; depth++) {
    const found: Children = { before: [], after: [], causes: new Map() };
    const visit = (next: Visit): void => {
      if (!visited.has(next.pair)) collectChildren(next, found);
      visited.add(next.pair);
    };
    for (const pair of level) visit({ pair, files: pair.files });

    const dependents = level.flatMap((changed) =>
      findDependents(changed, comparable).map((pair): Visit => ({ pair, files: changed.files })),
    );
    const substituted = dependents.filter(({ pair }) => !touched.has(pair) && hasOtherVariables(pair));
    for (const { pair, files } of substituted) {
      touched.add(pair);
      indirect.push({ ...pair, files });
    }
    dependents.forEach(visit);

    const pairs = pairGroups(found.before, found.after, clusterOf);
    children.push(...pairs);
    level = pairs.filter(isTouched).map((pair) => withCauses(pair, (group) => found.causes.get(group)!));
    indirect.push(...level);
  }
  return { indirect, children };
}

/** The releases and other units that rendering has shown, each with the changed files that led to its parent. */
interface Children {
  readonly before: Group[];
  readonly after: Group[];
  readonly causes: Map<Group, readonly string[]>;
}

function collectChildren({ pair, files }: Visit, children: Children): void {
  // The releases of a unit that only one version can render would look added or removed.
  if (!groupsIn(pair).every(isReadable)) return;
  for (const version of ['before', 'after'] as const) {
    const parent = pair[version];
    if (parent === undefined) continue;
    for (const child of groupsOf(parent.units.flatMap(parent.side.units.childrenOf), parent.side)) {
      children[version].push(child);
      children.causes.set(child, files);
    }
  }
}

/** Gives a touched unit without changed files of its own those that have caused its change. */
const withCauses = (pair: UnitPair, causesOf: (group: Group) => readonly string[]): UnitPair =>
  pair.files.length > 0 ? pair : { ...pair, files: unique(groupsIn(pair).flatMap(causesOf)) };

/** The changed files of the nearest ancestor that has some: they have changed the declaration. */
function declaringFiles(group: Group): string[] {
  for (const unit of lineageOf(group.units[0])) {
    const files = changedInputsOf({ ...group, units: [unit] });
    if (files.length > 0) return files;
  }
  return [];
}
