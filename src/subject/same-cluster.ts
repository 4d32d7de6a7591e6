/** StatefulSets whose pods are members of one cluster, such as a primary, its secondaries and an arbiter. */
import { podNamesIn } from './names/hosts';
import { hostsIn } from './names';
import { textsOfPod } from './names/texts';
import { servicesSelecting } from './surroundings';
import { engineOf } from '../images';
import { repositoryOf } from '../images/reference';
import { groupedByAll, unique } from '../manifest/grouped';
import { nearby } from '../manifest/nearby';
import type { ManifestObject, Manifests, StatefulSet } from '../manifest/objects';
import { perObject } from '../manifest/per-object';

type Member = ManifestObject<StatefulSet>;

/** A StatefulSet that names the pods of another program is a client. */
function programOf({ object: { spec } }: Member): string {
  const { containers } = spec.template.spec;
  return containers.map(engineOf).find(Boolean)?.name ?? repositoryOf(containers.at(0)?.image ?? '');
}

/** For each StatefulSet, the others with the same governing Service, and those whose pods or Services it names. */
function linksAmong(sets: readonly Member[], manifests: Manifests): (readonly [Member, Member])[] {
  const byName = new Map(sets.map((set) => [set.name, set]));
  const byGoverning = Map.groupBy(sets, ({ object: { spec } }) => spec.serviceName);
  const byService = groupedByAll(sets, (set) => servicesSelecting(set, manifests).map(({ name }) => name));
  return sets.flatMap((set) => {
    const texts = textsOfPod({ set, manifests });
    const { serviceName } = set.object.spec;
    const others = [
      ...(serviceName ? byGoverning.get(serviceName)!.slice(0, 1) : []),
      ...texts.flatMap(podNamesIn).flatMap((name) => byName.get(name.set) ?? []),
      ...texts.flatMap(hostsIn).flatMap((host) => byService.get(host) ?? []),
    ];
    return unique(others).map((other) => [set, other] as const);
  });
}

const clustersIn = perObject((near: Manifests): ReadonlyMap<string, readonly Member[]> => {
  const clusters = new Map(near.statefulSets.map((set) => [set.name, [set]]));
  const programs = [...Map.groupBy(near.statefulSets, programOf).values()].filter((sets) => sets.length > 1);
  for (const [set, other] of programs.flatMap((sets) => linksAmong(sets, near))) {
    const [joining, cluster] = [clusters.get(set.name)!, clusters.get(other.name)!];
    if (joining === cluster) continue;
    cluster.push(...joining);
    for (const { name } of joining) clusters.set(name, cluster);
  }
  return clusters;
});

/** The other StatefulSets of the namespace that run the same program, and are linked to this one. */
export function setsOfSameCluster({ name, namespace }: Member, manifests: Manifests): Member[] {
  return (clustersIn(nearby(manifests, namespace)).get(name) ?? []).filter((other) => other.name !== name);
}
