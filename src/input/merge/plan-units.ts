/** Names the compared units, and pairs those that were renamed. */
import { type Compared, isJudged } from './compare';
import { declaredOf, type Group, relativeName, rootName } from './groups';
import { type ClusterOf, groupsIn } from './pairs';
import { byCodePoint } from '../../manifest/text';
import { pairedUnits } from '../../plan/units/pairs';
import type { PlanUnit } from '../../plan/units/unit';

const groupOf = ({ pair }: Compared): Group => groupsIn(pair).at(-1)!;

function ownName(compared: Compared): string {
  const group = groupOf(compared);
  return group.units.length === 1 ? relativeName(group.side, group.units[0]) : declaredOf(group)!.id;
}

/** The own name, and if other units have that too, also the applier, or else the cluster. */
function distinctName(compared: Compared, namesakes: readonly Compared[]): string {
  const name = ownName(compared);
  const id = declaredOf(groupOf(compared))?.id;
  if (namesakes.length === 1 || id === undefined) return name;
  const withSameId = namesakes.filter((other) => declaredOf(groupOf(other))?.id === id);
  return withSameId.length === 1 ? `${name} + ${id}` : `${name} in ${rootName(groupOf(compared))}`;
}

/** Pairs the units that only one version has, by the objects that they have in common. */
function pairRenamed(units: readonly Partial<PlanUnit>[]): PlanUnit[] {
  // An object that leaves one cluster and enters another is not moved: its data stay behind.
  const clusters = new Set(units.flatMap(({ cluster }) => cluster ?? []));
  const byCluster = Map.groupBy(units, ({ cluster }) => (clusters.size > 1 ? cluster : undefined));
  return [...byCluster.values()].flatMap((group) => {
    const removed = group.flatMap(({ name, before }) => (before ? { ...before, unit: name } : []));
    const added = group.flatMap(({ name, after }) => (after ? { ...after, unit: name } : []));
    return pairedUnits(removed, added).map((unit) => ({ ...unit, cluster: group[0].cluster }));
  });
}

/** Units that several clusters have in the same form are planned once. */
export function planUnits(compared: readonly Compared[], clusterOf: ClusterOf): PlanUnit[] {
  const byContent = Map.groupBy(compared.filter(isJudged), (unit) => unit.content ?? unit);
  const distinct = [...byContent.values()].map(([first]) => first);
  const byName = Map.groupBy(distinct, ownName);
  const inBoth: PlanUnit[] = [];
  const inOne: Partial<PlanUnit>[] = [];
  for (const [unit, ...copies] of byContent.values()) {
    const { before, after } = unit;
    const name = distinctName(unit, byName.get(ownName(unit))!);
    const cluster = copies.length === 0 ? clusterOf(groupOf(unit)) : undefined;
    if (before && after) inBoth.push({ name, cluster, before, after });
    else inOne.push({ name, cluster, before, after });
  }
  return [...inBoth, ...pairRenamed(inOne)].sort((a, b) => byCodePoint(a.name!, b.name!));
}
