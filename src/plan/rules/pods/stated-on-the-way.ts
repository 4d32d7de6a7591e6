/** Stated guarantees that the new manifests keep, and that break between the old manifests and the new ones. */
import { plural } from '../../../base/format';
import type { Diagnostic } from '../../../manifest/diagnostic';
import { isSearched, type Stated } from '../../../manifest/stated';
import { hasReplicasField } from '../../../manifest/workloads';
import { FIVE } from '../../../prove/question/fewer';
import { afterEviction, afterRemoval } from '../../../prove/stated/fewest-ready';
import { subjectOf } from '../../../subject';
import { afterPruning } from '../../changes/pod-change';
import { isInPodTemplate } from '../../changes/differences';
import type { UnchangedSet, UpdatedSet } from '../../changes/set-change';
import { hasOrdinal, ordinalsOf } from '../../controller/run';
import { endingOfChange } from '../../controller/transition';
import { listPods } from '../details';
import { inheritedBy } from './inherited';
import type { DirectAnswer } from '../../../prove/outages/answer';
import { directAnswer } from '../../../prove/stated';

type Change = UpdatedSet | UnchangedSet;
type Broken = Required<Pick<Diagnostic, 'reason' | 'advice'>>;
type Check = (stated: Stated, change: Change) => Broken | undefined;

/** As in `prove`. */
const FAULTS = 1;

/** The facts of a guarantee that needs no search, for the old pods and volumes under the new manifests. */
export const answerAfter = (stated: Stated, change: Change): DirectAnswer | undefined =>
  isSearched(stated.id)
    ? undefined
    : directAnswer({
        stated,
        subject: { ...change.after, inherited: inheritedBy(change) },
        manifests: afterPruning(change.surroundings),
      });

/** A tool deletes the StatefulSet with its pods, and creates it again. */
const recreated: Check = ({ id, during }, { applied, surroundings }) =>
  (during?.includes('update') ?? id.startsWith('stated/updates-')) && surroundings.sync.recreationOf(applied)
    ? { reason: 'the tool deletes the StatefulSet with all of its pods', advice: 'apply the change without force' }
    : undefined;

/** An autoscaler raises the number again only some time after the controller has stopped the pods. */
const droppedReplicas: Check = (stated, change) => {
  const { id, pods = 0 } = stated;
  const { before, after, manifest } = change;
  if (hasReplicasField(manifest.raw) || after.replicas >= before.replicas) return undefined;
  const isTooFew =
    id === 'stated/at-least-ready'
      ? after.replicas < pods
      : stated.outage && answerAfter(stated, change)?.verdict === 'breaks';
  if (!isTooFew) return undefined;
  return {
    reason: `without replicas, the StatefulSet is scaled to ${plural(after.replicas, 'pod')} until its autoscaler acts`,
    advice: `keep replicas: ${before.replicas} beside the autoscaler`,
  };
};

/** The pods of the old range are surplus pods to the controller, whether or not their successors are ready. */
const movedOrdinals: Check = ({ id, pods = 0 }, { before, after, name }) => {
  const removed = ordinalsOf(before).filter((ordinal) => !hasOrdinal(after, ordinal));
  if (before.start === after.start || removed.length === 0) return undefined;
  const stopped = listPods(name, removed);
  if (id === 'stated/scales-down-in-order' && after.start > before.start)
    return { reason: `${stopped} must stop while higher pods run`, advice: 'keep ordinals.start' };
  const left = Math.max(0, before.replicas - removed.length - FAULTS);
  if (id !== 'stated/at-least-ready' || !after.parallel || left >= pods) return undefined;
  return {
    reason: `under Parallel, the controller stops ${stopped} before the new pods are ready`,
    advice: 'first raise replicas, so that the new pods run beside the old pods; then move ordinals.start',
  };
};

/** A pod keeps the labels of its revision until it is replaced. */
const unselectedPods: Check = ({ during = [], pods = 0 }, { before, after, surroundings }) => {
  if (!during.includes('drain') || before.replicas === 0) return undefined;
  const { kubernetes, cluster } = surroundings;
  const oldPods = subjectOf(before.manifest, kubernetes, afterPruning(surroundings), cluster);
  if (afterEviction(oldPods, Math.max(before.replicas, after.replicas)).pods >= pods) return undefined;
  return {
    reason:
      oldPods.budgets.length === 0
        ? 'no PodDisruptionBudget selects the old pods any more, so a drain during the rollout can evict them all'
        : 'the PodDisruptionBudget of the old pods lets a drain during the rollout evict too many of them',
    advice: 'let the PodDisruptionBudget select only labels that both versions have',
  };
};

/** The controller removes the highest ordinals, wherever they run. */
const unevenSpread: Check = (stated, change) => {
  const answer = change.after.replicas < change.before.replicas ? answerAfter(stated, change) : undefined;
  const isOfBackups = answer?.evidence.some(
    ({ name, isAgainst }) => isAgainst && name === 'backups' && stated.outage === 'cluster',
  );
  if (answer === undefined || answer.verdict === 'holds' || isOfBackups) return undefined;
  return {
    reason: answer.why,
    advice:
      'check with kubectl get pods -o wide that the pods which stay are spread evenly, and then accept this change',
  };
};

/** The monitor of the guarantee on the change itself. For more pods, only a scale-down can differ from the new state. */
const explored: Check = (stated, { before, after, differences, surroundings }) => {
  const { id, pods = 0, during } = stated;
  if (!isSearched(id)) return undefined;
  const rolls = differences.some(isInPodTemplate);
  const shrinks = after.replicas < before.replicas;
  if (before.start !== after.start || before.replicas === 0 || (!rolls && before.replicas === after.replicas))
    return undefined;
  if (during && ((rolls && !during.includes('update')) || (shrinks && !during.includes('scale-down'))))
    return undefined;
  const advice =
    rolls && before.replicas !== after.replicas
      ? 'change replicas in a merge of its own'
      : 'scale down only as far as one failed pod allows, or add guards: { order: true }';
  if (Math.max(before.replicas, after.replicas) > FIVE) {
    const fewest = id === 'stated/at-least-ready' && shrinks ? afterRemoval(after, after.replicas, FAULTS) : undefined;
    return fewest?.isReached && fewest.pods < pods ? { reason: fewest.why, advice } : undefined;
  }
  const ending = endingOfChange(stated, { before, after, rolls }, surroundings.explorations);
  return ending === undefined ? undefined : { reason: `when the change is applied, ${ending}`, advice };
};

export function brokenOnTheWay(stated: Stated, change: Change): Broken | undefined {
  for (const check of [recreated, droppedReplicas, movedOrdinals, unselectedPods, unevenSpread, explored]) {
    const broken = check(stated, change);
    if (broken !== undefined) return broken;
  }
  return undefined;
}
