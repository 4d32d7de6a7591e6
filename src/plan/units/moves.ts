/** Objects that go from one unit to another. The cluster has them already, so the second unit updates them. */
import type { PlanUnit } from './unit';
import type { Applier } from '../../manifest/applier';
import { groupedByAll, unique } from '../../manifest/grouped';
import { fieldAt } from '../../manifest/json';
import { allObjects, mapLists, type WrittenManifests, type WrittenObject } from '../../manifest/objects';
import { identityOf } from '../apply/applied';

export const mayShareCluster = (one: PlanUnit, other: PlanUnit): boolean =>
  one !== other && (one.cluster === undefined || other.cluster === undefined || one.cluster === other.cluster);

const OWN_CLUSTER = ['', 'in-cluster', 'https://kubernetes.default.svc'];

/** The cluster that an applier names. Empty for the cluster in which the tool runs. */
function destinationOf({ object }: Applier): string {
  const paths = ['destination.server', 'destination.name', 'kubeConfig.secretRef.name', 'kubeConfig.configMapRef.name'];
  const named = String(paths.map((path) => fieldAt(object, ['spec', ...path.split('.')])).find(Boolean) ?? '');
  return OWN_CLUSTER.includes(named.replace(/\/$/, '')) ? '' : named;
}

/** In another cluster, an object of the same name is a new one, without the data. */
export function mayHandOver(giver: PlanUnit, receiver: PlanUnit): boolean {
  const [from, to] = [giver.before.applier, receiver.after.applier];
  return mayShareCluster(giver, receiver) && (!from || !to || destinationOf(from) === destinationOf(to));
}

const withData = ({ statefulSets, claims }: WrittenManifests): WrittenObject[] => [...statefulSets, ...claims];

function onlyIn(manifests: WrittenManifests, other: WrittenManifests): string[] {
  const known = new Set(allObjects(other).map(identityOf));
  return allObjects(manifests)
    .map(identityOf)
    .filter((identity) => !known.has(identity));
}

/** The identities of the objects that only the new version of a unit declares. */
export const addedObjects = ({ before, after, received }: PlanUnit): string[] => [
  ...onlyIn(after.manifests, before.manifests),
  ...(received ?? []),
];

/** Helm refuses the objects of others, and deletes its own whoever has applied them since. */
const isRelease = ({ before, after }: PlanUnit): boolean => (before.applier ?? after.applier)?.release !== undefined;

/** Gives each unit that gets a StatefulSet or a PVC from another unit the old versions of all objects that come from there. */
export function withMovedObjects(units: readonly PlanUnit[]): readonly PlanUnit[] {
  if (units.length < 2) return units;
  const giversOf = groupedByAll(
    units.filter((unit) => !isRelease(unit)),
    ({ before, after }) => (withData(before.manifests).length === 0 ? [] : onlyIn(before.manifests, after.manifests)),
  );
  return units.map((unit) => {
    const giverOf = (identity: string): PlanUnit | undefined => {
      const givers = (giversOf.get(identity) ?? []).filter((other) => mayHandOver(other, unit));
      return givers.length === 1 ? givers[0] : undefined;
    };
    const givers = unique(withData(unit.after.manifests).flatMap((object) => giverOf(identityOf(object)) ?? []));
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
    return { ...unit, before: { ...unit.before, manifests }, received: new Set(allObjects(moved).map(identityOf)) };
  });
}
