/** The StatefulSet that a change leaves: the new manifests, with the old pods, volumes and backups. */
import type { Place } from '../../../environment/outages/ground';
import { limitOf } from '../../../environment/outages/limit';
import { hardSpreads } from '../../../environment/placement/topology';
import { ZONE_KEYS } from '../../../environment/profile';
import { typed } from '../../../manifest/api/typed';
import type { Sentence } from '../../../manifest/diagnostic';
import { selects } from '../../../manifest/selector';
import { backupCronJob } from '../../../prove/losses/last-copy';
import type { Subject } from '../../../subject';
import { fullestOf, scalesDownEvenly, whyUneven } from '../../../subject/fullest';
import { groundOfServers, staysIn } from '../../../subject/grounds';
import type { Crowd, Inherited } from '../../../subject/inherited';
import { helperPods, serverPods } from '../../../subject/pod-groups';
import { spreadAtRisk } from '../../../subject/uneven-spread';
import { isInPodTemplate } from '../../changes/differences';
import { afterPruning } from '../../changes/pod-change';
import type { UnchangedSet, UpdatedSet } from '../../changes/set-change';
import type { CronJobSpec } from '../../../manifest/api/types';
import type { Manifests } from '../../../manifest/objects';
import { resticJobOf } from '../../../subject/volume-backups';

type Change = UpdatedSet | UnchangedSet;

/** The old pods that no update replaces. */
function podsLeftAlone({ before, after, differences }: Change): number {
  const pods = Math.min(before.replicas, after.replicas);
  return differences.some(isInPodTemplate) && !after.onDelete ? Math.min(pods, after.partition) : pods;
}

/** Whether the required rules of the new pods count pods with the old labels. */
function countsOldPods({ before, after }: Change): boolean {
  const { spec } = serverPods(after);
  const terms = spec.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution ?? [];
  return [...terms, ...hardSpreads(spec)].every(
    ({ labelSelector }) =>
      selects(labelSelector, serverPods(before).labels) || !selects(labelSelector, serverPods(after).labels),
  );
}

function crowdIn(place: Place, change: Change): Crowd | undefined {
  const { before, after, surroundings, differences } = change;
  const stay = staysIn(after, place) ? Math.min(before.replicas, after.replicas) : podsLeftAlone(change);
  if (stay === 0) return undefined;
  // The old pods get no assumption that the new tick leaves out.
  const mayAssume = fullestOf(place, after, afterPruning(surroundings)).assumes !== undefined;
  const oldLimit = (pods: number): number =>
    limitOf(groundOfServers(before, surroundings.before, pods), place, mayAssume).most;
  const [asNew, asOld] = [oldLimit(stay), oldLimit(before.replicas)];
  const most = Math.min(stay, scalesDownEvenly(before, place) ? asNew : asOld);
  if (before.replicas > after.replicas && most > asNew)
    return { most, why: whyUneven(before.replicas, after.replicas, most, place) };
  const old = differences.some(isInPodTemplate) ? podsLeftAlone(change) : 0;
  if (old > 0 && old < after.replicas && !countsOldPods(change)) {
    const beside = Math.min(old, most) + fullestOf(place, after, afterPruning(surroundings)).most;
    return {
      most: Math.max(most, beside),
      why: `the rules do not select the old pods, so a new pod can join an old pod in one ${place}`,
    };
  }
  const keeper = staysIn(after, place) ? 'their volumes keep them there' : 'no update replaces them';
  return { most, why: `the old rules allowed ${most} pods in one ${place}, and ${keeper}` };
}

const zoneSkewOf = (subject: Subject): number =>
  Math.min(
    ...hardSpreads(serverPods(subject).spec).flatMap(({ topologyKey, maxSkew }) =>
      ZONE_KEYS.includes(topologyKey) ? maxSkew : [],
    ),
  );

function unevennessOf({ before, after }: Change): Sentence | undefined {
  if (before.parallel && after.replicas < before.replicas && spreadAtRisk(after, before.replicas, after.replicas))
    return `a scale-down from ${before.replicas} to ${after.replicas} pods can leave the volumes too uneven for the required spread`;
  const isStricter = zoneSkewOf(after) < Math.min(zoneSkewOf(before), before.replicas, after.replicas);
  return isStricter && staysIn(after, 'zone')
    ? 'the volumes were placed without this spread, and may be too uneven for it'
    : undefined;
}

function scheduleOf({ before, after, surroundings }: Change): Inherited['schedule'] {
  const specOf = (set: Subject, manifests: Manifests): CronJobSpec | undefined => {
    const pods = backupCronJob(helperPods(set, manifests)) ?? resticJobOf(set.manifest, manifests)?.pods;
    return pods && typed(pods.written.raw, 'CronJob').spec;
  };
  const [old, present] = [specOf(before, surroundings.before), specOf(after, afterPruning(surroundings))];
  return old?.schedule === present?.schedule && old?.timeZone === present?.timeZone ? undefined : old;
}

export const inheritedBy = (change: Change): Inherited => ({
  crowdIn: (place) => crowdIn(place, change),
  unevenness: unevennessOf(change),
  schedule: scheduleOf(change),
});
