/** Finds the units that a change touches, in both versions. The others are not read. */
import { posix } from 'path';
import {
  changedInputsOf,
  declaredOf,
  descriptionOf,
  entryIn,
  entryOf,
  type Group,
  groupsOf,
  inputsOf,
  keyIn,
  type Side,
} from './groups';
import { below } from './versions';
import { groupedBy, groupedByAll } from '../../manifest/grouped';
import type { WrittenObject } from '../../manifest/objects';
import { once } from '../../manifest/once';
import { same, text } from '../../manifest/values';
import { variableSources } from '../gitops/flux-kustomization';
import { lineageOf } from '../gitops/lookup';
import type { Unit } from '../units/unit';

/** One unit in both versions. A change can add or remove it. */
export interface Pair {
  readonly old?: Group;
  readonly new?: Group;
  /** The changed files because of which it is touched. */
  readonly files: readonly string[];
}

export interface Touched {
  readonly pairs: readonly Pair[];
  /** All units that were found, touched or not. */
  readonly known: readonly Pair[];
  /** Units with different results are in different clusters. Undefined if the repository does not show it. */
  readonly clusterOf: (group: Group) => string | undefined;
}

export const groupsIn = ({ old, new: written }: Pair): Group[] => [old ?? [], written ?? []].flat();

const isRead = ({ units, side }: Group): boolean =>
  units.every((unit) => {
    const { read, targets } = side.units.read(unit);
    return (read ?? targets) !== undefined;
  });

/** @param isAll whether all units count as touched, whatever has changed */
export function touchedUnits(old: Side, written: Side, isAll: boolean): Touched {
  const before = groupsOf(old.units.all, old);
  const after = groupsOf(withoutOrphans(written, before), written);
  const [oldEntries, newEntries] = [before, after].map((groups) => new Set(groups.map(entryIn)));
  const isLasting = (group: Group): boolean => oldEntries.has(entryIn(group)) && newEntries.has(entryIn(group));
  // Applications that are applied by hand lie in any folders, also those of one cluster.
  const clusterOf = (group: Group): string | undefined => {
    const applier = declaredOf(group)?.applier;
    const isOwn = applier !== undefined && (applier.parent !== undefined || applier.tool === 'Flux Kustomization');
    return isOwn && isLasting(group) ? entryIn(group) : undefined;
  };
  const isAwake = (group: Group): boolean => isLasting(group) || !isDormant(group);
  const all = matched(before.filter(isAwake), after.filter(isAwake), clusterOf);
  const isUncertain = belowUnread(all);
  const live = all.filter((pair) => !isUncertain(pair));
  const known = [...all];
  const touched = new Set(withCounterparts(live, (pair) => isAll || isTouched(pair)));
  const pairs = [...touched];
  const followed = new Set<Pair>();
  const children = { old: [] as Group[], new: [] as Group[] };
  const causes = new Map<Group, readonly string[]>();
  const follow = (pair: Pair, files: readonly string[]): void => {
    // The releases of a unit that only one version can read would look added or removed.
    if (followed.has(pair) || !groupsIn(pair).every(isRead)) return;
    followed.add(pair);
    for (const version of ['old', 'new'] as const) {
      const group = pair[version];
      const found = group === undefined ? [] : groupsOf(group.units.flatMap(group.side.units.childrenOf), group.side);
      found.forEach((child) => causes.set(child, files));
      children[version].push(...found);
    }
  };
  for (let level = [...pairs], depth = 0; level.length > 0 && depth < MOST_DEPTH; depth++) {
    level.forEach((pair) => follow(pair, pair.files));
    const users = level.flatMap((pair) => usersOf(pair, live).map((user) => ({ user, files: pair.files })));
    const substituted: Pair[] = [];
    for (const { user, files } of users.filter((each) => !touched.has(each.user) && hasOtherVariables(each.user))) {
      touched.add(user);
      substituted.push({ ...user, files });
    }
    users.forEach(({ user, files }) => follow(user, files));
    const next = matched(children.old.splice(0), children.new.splice(0), clusterOf);
    known.push(...next);
    const found = next
      .filter(isTouched)
      .map((pair) =>
        pair.files.length > 0
          ? pair
          : { ...pair, files: [...new Set(groupsIn(pair).flatMap((group) => causes.get(group)!))] },
      );
    pairs.push(...substituted, ...found);
    level = found;
  }
  return {
    pairs: pairs.map((pair) => (pair.files.length > 0 ? pair : { ...pair, files: declaringFiles(pair) })),
    known,
    clusterOf,
  };
}

/** A file that its tool applies no more stays in the repository. It must not look like a new manifest for kubectl. */
function withoutOrphans(written: Side, before: readonly Group[]): Unit[] {
  const applied = once(
    () => new Set(before.filter(declaredOf).flatMap((group) => inputsOf(group).map((path) => below(group.side, path)))),
  );
  return written.units.all.flatMap((unit): Unit[] => {
    if (unit.kind !== 'plain' || unit.declared !== undefined) return [unit];
    const files = unit.files.filter((path) => written.isChanged(path) || !applied().has(below(written, path)));
    if (files.length === unit.files.length) return [unit];
    return files.length === 0 ? [] : [{ kind: 'plain', name: unit.name, files }];
  });
}

/** Releases within releases, such as a chart of Applications whose charts have HelmReleases. */
const MOST_DEPTH = 8;

const pairOf = (old: Group | undefined, written: Group | undefined): Pair => ({
  old,
  new: written,
  files: [...new Set([old, written].flatMap((group) => (group === undefined ? [] : changedInputsOf(group))))],
});

/** Pairs by key, and then the appliers of one name that have moved to another folder. */
function matched(old: readonly Group[], written: readonly Group[], clusterOf: Touched['clusterOf']): Pair[] {
  const rest = new Map(old.map((group) => [group.key, group]));
  const counterparts = new Map(written.map((group) => [group, rest.get(group.key)]));
  written.forEach(({ key }) => rest.delete(key));
  const idOf = (group: Group): string => declaredOf(group)?.id ?? '';
  const [gone, added] = [[...rest.values()], written.filter((group) => counterparts.get(group) === undefined)].map(
    (groups) => groupedBy(groups, idOf),
  );
  for (const [id, [group, ...more]] of added) {
    const [before, ...others] = id === '' ? [] : (gone.get(id) ?? []);
    // An object that its parent no longer applies is pruned, also if its file stays.
    const isDropped =
      before !== undefined &&
      declaredOf(before)!.applier.parent !== undefined &&
      declaredOf(group)!.applier.parent === undefined;
    if (before === undefined || more.length + others.length > 0) continue;
    if (clusterOf(before) !== undefined && clusterOf(group) !== undefined) continue;
    if (isDropped) {
      counterparts.delete(group);
    } else {
      counterparts.set(group, before);
      rest.delete(before.key);
    }
  }
  return [
    ...[...counterparts].map(([group, before]) => pairOf(before, group)),
    ...[...rest.values()].map((group) => pairOf(group, undefined)),
  ];
}

/** An ancestor that gets another name is removed, and can take the unit along. */
const ancestorsOf = ({ units: [first] }: Group): string =>
  lineageOf(first)
    .flatMap(({ declared }) => declared?.id ?? [])
    .join();

function isTouched({ old, new: written, files }: Pair): boolean {
  if (files.length > 0) return true;
  if (old !== undefined && written !== undefined) {
    return descriptionOf(old) !== descriptionOf(written) || ancestorsOf(old) !== ancestorsOf(written);
  }
  return declaredOf((old ?? written)!) !== undefined;
}

/**
 * Adds the units that only the other version has, and that share a file with a touched one: a folder got or lost its
 * kustomization, or its pointer. A folder that its tool has applied and applies no more is pruned, so it is not added.
 */
function withCounterparts(pairs: readonly Pair[], isChosen: (pair: Pair) => boolean): Pair[] {
  const single = pairs.filter((pair) => groupsIn(pair).length === 1);
  const filesOf = (group: Group): string[] => inputsOf(group).map((path) => below(group.side, path));
  const byFile = once(() => groupedByAll(single, (pair) => filesOf(groupsIn(pair)[0])));
  const chosen = new Set(pairs.filter(isChosen));
  const pruned = new Set<Pair>();
  for (const pair of chosen) {
    const { old, new: written } = pair;
    if (old && written && (declaredOf(written) !== undefined || descriptionOf(old) === descriptionOf(written))) {
      continue;
    }
    const others = groupsIn(pair).flatMap((group) =>
      filesOf(group)
        .flatMap((file) => byFile().get(file) ?? [])
        .filter((other) => groupsIn(other)[0].side !== group.side && declaredOf(groupsIn(other)[0]) === undefined),
    );
    const isPruned = pair.new === undefined && declaredOf(pair.old!) !== undefined;
    others.forEach((other) => (isPruned ? pruned : chosen).add(other));
  }
  return [...chosen].filter((pair) => !pruned.has(pair));
}

/** Tests whether a unit descends from one that only one version can read: what that declares is then not comparable. */
function belowUnread(pairs: readonly Pair[]): (pair: Pair) => boolean {
  const groups = pairs.flatMap(groupsIn);
  const parentsOf = ({ units: [first], side }: Group) =>
    lineageOf(first)
      .slice(1)
      .map((unit) => ({ unit, side, key: keyIn(side, unit) }));
  const parents = new Set(
    groups.flatMap((group) => (declaredOf(group) === undefined ? [] : parentsOf(group).map(({ key }) => key))),
  );
  const unread = new Set(
    pairs
      .filter(({ old, new: written }) => old && written && parents.has(old.key))
      .filter(({ old, new: written, files }) => files.length > 0 || old!.units[0].kind !== written!.units[0].kind)
      .filter((pair) => !groupsIn(pair).every(isRead))
      .map(({ old }) => old!.key),
  );
  return (pair) =>
    unread.size > 0 && groupsIn(pair).some((group) => parentsOf(group).some(({ key }) => unread.has(key)));
}

/**
 * For a unit whose entry only one version has: whether that folder only looks applied by hand. The other version has
 * it, unchanged, as a part of another, so it was switched on or off there.
 */
function isDormant(group: Group): boolean {
  const entry = entryOf(group);
  return (
    declaredOf(group) !== undefined &&
    entry.kind === 'kustomization' &&
    !group.side.units.inputsOf(entry).some(group.side.isChanged)
  );
}

/** The kinds that HelmReleases and Kustomizations of other units refer to. */
const REFERRED = /^(?:(?:Helm|OCI|Git)Repository|HelmChart|ConfigMap|Secret)$/;

function objectsOf(group: Group | undefined): WrittenObject[] {
  return group?.units.flatMap((unit) => group.side.units.read(unit).read?.manifests.others ?? []) ?? [];
}

/** The units that may refer to an object that changes in this one, or to its chart. */
function usersOf(pair: Pair, all: readonly Pair[]): Pair[] {
  const { side, units } = groupsIn(pair)[0];
  const hasFlux = side.files.some(({ path }) => side.units.reader.textAt(path)!.includes('toolkit.fluxcd.io/'));
  if (!hasFlux) return [];
  const [before, after] = [pair.old, pair.new]
    .map((group) => objectsOf(group).filter(({ kind }) => REFERRED.test(kind)))
    .map((objects) => groupedBy(objects, ({ kind, name }) => `${kind} ${name}`));
  const contentOf = (objects: readonly WrittenObject[] = []) => objects.map(({ raw }) => ({ ...raw, metadata: null }));
  const names = [...new Set([...before.keys(), ...after.keys()])]
    .filter((key) => !same(contentOf(before.get(key)), contentOf(after.get(key))))
    .map((key) => key.slice(key.indexOf(' ') + 1));
  const charts = units.flatMap((unit) =>
    unit.kind === 'chart' && pair.files.length > 0 ? [posix.basename(posix.resolve(unit.folder))] : [],
  );
  if (names.length + charts.length === 0) return [];
  const word = (name: string): RegExp => new RegExp(`(?<![\\w.-])${name.replace(/[^\w-]/g, '\\$&')}(?![\\w.-])`);
  const patterns = [...names, ...charts].map(word);
  const releasing = new Set(
    side.files
      .map(({ path }) => path)
      .filter((path) => {
        const content = side.units.reader.textAt(path)!;
        return content.includes('helm.toolkit.fluxcd.io/') && patterns.some((pattern) => pattern.test(content));
      })
      .map((path) => below(side, path)),
  );
  return all.filter(
    (other) =>
      other !== pair &&
      other.old !== undefined &&
      other.new !== undefined &&
      (variableSources(declaredOf(other.new)).some((each) => names.includes(text(each, 'name'))) ||
        (releasing.size > 0 && inputsOf(other.new).some((path) => releasing.has(below(other.new!.side, path))))),
  );
}

/** Whether a unit whose files are the same has other objects, because of `substituteFrom`. */
function hasOtherVariables(pair: Pair): boolean {
  const [before, after] = groupsIn(pair).map(({ units, side }) =>
    JSON.stringify(units.map((unit) => side.units.variablesOf(unit))),
  );
  return (
    before !== after && inputsOf(pair.new!).some((path) => pair.new!.side.units.reader.textAt(path)?.includes('${'))
  );
}

/** The changed files of the nearest ancestor that has some: they have changed the declaration. */
function declaringFiles(pair: Pair): string[] {
  return [
    ...new Set(
      groupsIn(pair).flatMap(
        ({ units: [first], side }) =>
          lineageOf(first)
            .map((unit) => changedInputsOf({ key: '', units: [unit], side }))
            .find((files) => files.length > 0) ?? [],
      ),
    ),
  ];
}
