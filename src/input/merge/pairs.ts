import { changedInputsOf, declaredOf, type Group } from './groups';
import { unique } from '../../manifest/grouped';

/** Pairs the groups of units of the old version with the groups of the new version. */

/** One unit in both versions. A change can add or remove it. */
export interface UnitPair {
  readonly before?: Group;
  readonly after?: Group;
  /** The changed files because of which it is touched. */
  readonly files: readonly string[];
}

/** The versions that exist, the old one first. */
export const groupsIn = ({ before, after }: UnitPair): Group[] =>
  [before, after].filter((group) => group !== undefined);

/** Groups with different results are in different clusters. Undefined if the repository does not show the cluster. */
export type ClusterOf = (group: Group) => string | undefined;

function makePair(before: Group | undefined, after: Group | undefined): UnitPair {
  const groups = [before, after].filter((group) => group !== undefined);
  return { before, after, files: unique(groups.flatMap(changedInputsOf)) };
}

/** Pairs by key, and then the Kustomizations, releases and Applications that have moved to another folder. */
export function pairGroups(oldGroups: readonly Group[], newGroups: readonly Group[], clusterOf: ClusterOf): UnitPair[] {
  const unpaired = new Map(oldGroups.map((group) => [group.key, group]));
  const predecessors = new Map(newGroups.map((group) => [group, unpaired.get(group.key)]));
  for (const { key } of newGroups) unpaired.delete(key);

  const added = newGroups.filter((group) => predecessors.get(group) === undefined);
  for (const { before, after } of findNamesakes([...unpaired.values()], added)) {
    // Leaving one cluster and entering another is no move.
    if (clusterOf(before) !== undefined && clusterOf(after) !== undefined) continue;
    if (hasParent(before) && !hasParent(after)) {
      // Its parent no longer applies it, and so prunes it. The file that stays behind is no new unit.
      predecessors.delete(after);
      continue;
    }
    predecessors.set(after, before);
    unpaired.delete(before.key);
  }
  return [
    ...[...predecessors].map(([after, before]) => makePair(before, after)),
    ...[...unpaired.values()].map((before) => makePair(before, undefined)),
  ];
}

const hasParent = (group: Group): boolean => declaredOf(group)?.applier.parent !== undefined;

/** Removed and added groups whose appliers have the same name, if that is unique among each. */
function findNamesakes(removed: readonly Group[], added: readonly Group[]): { before: Group; after: Group }[] {
  const applierId = (group: Group) => declaredOf(group)?.id;
  const removedById = Map.groupBy(removed, applierId);
  return [...Map.groupBy(added, applierId)].flatMap(([id, successors]) => {
    const predecessors = removedById.get(id) ?? [];
    if (id === undefined || predecessors.length !== 1 || successors.length !== 1) return [];
    return { before: predecessors[0], after: successors[0] };
  });
}
