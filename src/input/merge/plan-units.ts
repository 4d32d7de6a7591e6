/** Names the compared units, and pairs those that were renamed. */
import { type Compared, isJudged } from './compare';
import { declaredOf, entryIn, type Group, nameIn } from './groups';
import { groupsIn, type Touched } from './touched';
import { groupedBy } from '../../manifest/grouped';
import { byCodePoint } from '../../manifest/text';
import { pairedUnits } from '../../plan/units/pairs';
import type { PlanUnit } from '../../plan/units/unit';

const groupOf = ({ pair }: Compared): Group => groupsIn(pair).at(-1)!;

function ownName(compared: Compared): string {
  const group = groupOf(compared);
  return group.units.length === 1 ? nameIn(group.side, group.units[0]) : declaredOf(group)!.id;
}

/** Units that several clusters have in the same form are planned once. */
export function planUnits(compared: readonly Compared[], clusterOf: Touched['clusterOf']): PlanUnit[] {
  const distinct = [
    ...groupedBy<Compared, unknown>(compared.filter(isJudged), (each) => each.content ?? each).values(),
  ];
  const byName = groupedBy(
    distinct.map(([first]) => first),
    ownName,
  );
  const named = distinct.map(([each, ...same]) => {
    const namesakes = byName.get(ownName(each))!.map((other) => declaredOf(groupOf(other))?.id);
    const id = declaredOf(groupOf(each))?.id;
    const suffix =
      namesakes.length === 1 || id === undefined
        ? ''
        : namesakes.filter((other) => other === id).length === 1
          ? ` + ${id}`
          : ` in ${entryIn(groupOf(each))}`;
    return { ...each, name: ownName(each) + suffix, cluster: same.length === 0 ? clusterOf(groupOf(each)) : undefined };
  });
  const single = named.filter(({ old, new: written }) => old === undefined || written === undefined);
  // An object that leaves one cluster and enters another is not moved: its data stay behind.
  const clusters = new Set(single.flatMap(({ cluster }) => cluster ?? []));
  const byCluster = groupedBy(single, ({ cluster }) => (clusters.size > 1 ? (cluster ?? '') : ''));
  const paired = [...byCluster.values()].flatMap((all) => {
    const [removed, added] = (['old', 'new'] as const).map((version) =>
      all.flatMap((each) => (each[version] === undefined ? [] : [{ ...each[version], unit: each.name }])),
    );
    return pairedUnits(removed, added).map((unit) => ({ ...unit, cluster: all[0].cluster }));
  });
  return [
    ...named.flatMap(({ name, cluster, old, new: written }) =>
      old && written ? [{ name, cluster, before: old, after: written }] : [],
    ),
    ...paired,
  ].sort((a, b) => byCodePoint(a.name!, b.name!));
}
