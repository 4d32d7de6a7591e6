/** Objects that go from one unit to another. The cluster has them already, so the second unit updates them. */
import type { PlanUnit } from './unit';
import { groupedByAll, unique } from '../../manifest/grouped';
import { allObjects, mapLists, type WrittenManifests } from '../../manifest/objects';
import { identityOf } from '../apply/applied';

export const mayShareCluster = (one: PlanUnit, other: PlanUnit): boolean =>
  one !== other && (one.cluster === undefined || other.cluster === undefined || one.cluster === other.cluster);

function onlyIn(manifests: WrittenManifests, other: WrittenManifests): string[] {
  const known = new Set(allObjects(other).map(identityOf));
  return allObjects(manifests)
    .map(identityOf)
    .filter((identity) => !known.has(identity));
}

/** The identities of the objects that only the new version of a unit declares. */
export const addedObjects = ({ before, after, received = [] }: PlanUnit): string[] => [
  ...onlyIn(after.manifests, before.manifests),
  ...received,
];

/** Helm refuses the objects of others, and deletes its own whoever has applied them since. */
const isRelease = ({ before, after }: PlanUnit): boolean => (before.applier ?? after.applier)?.release !== undefined;

/** Gives each unit that gets a StatefulSet from another unit the old versions of all objects that come from there. */
export function withMovedObjects(units: readonly PlanUnit[]): readonly PlanUnit[] {
  if (units.length < 2) return units;
  const giversOf = groupedByAll(
    units.filter((unit) => !isRelease(unit)),
    ({ before, after }) =>
      before.manifests.statefulSets.length === 0 ? [] : onlyIn(before.manifests, after.manifests),
  );
  return units.map((unit) => {
    const giverOf = (identity: string): PlanUnit | undefined => {
      const givers = (giversOf.get(identity) ?? []).filter((other) => mayShareCluster(other, unit));
      return givers.length === 1 ? givers[0] : undefined;
    };
    const givers = unique(unit.after.manifests.statefulSets.flatMap((set) => giverOf(identityOf(set)) ?? []));
    if (givers.length === 0 || isRelease(unit)) return unit;
    const added = new Set(addedObjects(unit));
    const moved = mapLists(unit.before.manifests, (_, list) =>
      givers.flatMap((giver) =>
        giver.before.manifests[list].filter(
          (object) =>
            object.kind !== 'Namespace' && added.has(identityOf(object)) && giverOf(identityOf(object)) === giver,
        ),
      ),
    );
    const manifests = mapLists(unit.before.manifests, (objects, list) => [...objects, ...moved[list]]);
    return { ...unit, before: { ...unit.before, manifests }, received: allObjects(moved).map(identityOf) };
  });
}
