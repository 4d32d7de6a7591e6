/**
 * The fewest pods that stay ready when Kubernetes stops a ready pod, for any number of replicas. Only an eviction and a
 * deletion by the controller stop a pod, and each has a condition that counts the others.
 */
import { desiredHealthy } from '../../cluster/disruption';
import { READY_MAJORITY, READY_SELF, SEVERAL_BUDGETS } from '../../cluster/problem';
import type { Traits } from '../../subject/traits';
import { replacesYoung } from '../question/scenarios';

export interface Fewest {
  /** No run leaves fewer. */
  readonly pods: number;
  /** Whether some run leaves so few. */
  readonly isReached: boolean;
  readonly why: string;
}

/** The API server evicts a ready pod only while more pods are ready than the budget needs, whatever else happens. */
export function afterEviction({ problem }: Traits, replicas: number): Fewest {
  const pods = problem.budget === SEVERAL_BUDGETS ? replicas : Math.min(replicas, desiredHealthy(replicas, problem));
  const why =
    pods === 0
      ? 'no PodDisruptionBudget keeps a pod from being evicted'
      : `the PodDisruptionBudget keeps ${pods} of ${replicas} pods ready`;
  return { pods, isReached: pods < replicas, why };
}

/** The pods that an update takes at once (getStatefulSetMaxUnavailable). */
export function takenByUpdate({ replicas, problem: { maxUnavailable, maxUnavailableIsPercent } }: Traits): number {
  return Math.max(1, maxUnavailableIsPercent ? Math.floor((maxUnavailable * replicas) / 100) : maxUnavailable);
}

/** Whether no pod is replaced before all are ready. So says OrderedReady, and the order guard. */
export const waitsForAll = ({ parallel, problem }: Traits): boolean => !parallel || problem.orderGuard === true;

/** Whether the pods that still run stay ready when only so many do. */
const stayReady = ({ readiness: { model }, problem }: Traits, pods: number): boolean =>
  model === READY_SELF || (model === READY_MAJORITY && 2 * pods > problem.peers);

/** The same bound once voters that are left without a majority have lost their readiness too. */
export function afterLostMajority(set: Traits, fewest: Fewest): Fewest {
  if (set.readiness.model !== READY_MAJORITY || stayReady(set, fewest.pods)) return fewest;
  return { ...fewest, pods: 0, why: `${fewest.why}. Those that are left lack a majority, so none of them stays ready` };
}

/**
 * Undefined if counting does not decide it.
 *
 * @param down the most pods that faults or evictions take meanwhile
 * @param changes the changes of the template
 */
export function afterReplacement(set: Traits, down: number, changes: number): Fewest | undefined {
  const { replicas, partition, problem } = set;
  if (problem.recreates) return { pods: 0, isReached: true, why: 'Recreate stops all pods' };
  const taken = Math.min(replicas, takenByUpdate(set));
  const alone = { pods: replicas - taken, isReached: partition === 0 };
  if (waitsForAll(set))
    return { ...alone, why: `an update stops ${taken} of ${replicas} pods, and only while all are ready` };
  if (replacesYoung(set)) return undefined;
  if (problem.maxUnavailable > 0 && !problem.budgetsFromPartition)
    return { ...alone, why: `maxUnavailable lets an update leave ${replicas - taken} of ${replicas} pods ready` };
  // The controller looks only at the pods above the pod that it replaces, and begins at the top with each change.
  const own = problem.maxUnavailable > 0 ? taken : changes;
  const pods = Math.max(0, replicas - own - down);
  if (!stayReady(set, pods)) return undefined;
  const why = `under Parallel, an update stops ${own} of ${replicas} pods, also while ${down} more ${down === 1 ? 'is' : 'are'} down`;
  return { pods, isReached: problem.maxUnavailable === 0 && partition === 0, why };
}

/**
 * Undefined if counting does not decide it.
 *
 * @param down the most of the remaining pods that faults or evictions take meanwhile
 */
export function afterRemoval(set: Traits, to: number, down: number): Fewest | undefined {
  const { parallel, problem } = set;
  // Where the controller removes surplus pods first, the order guard cannot wait for a missing pod.
  if (!parallel || (problem.orderGuard && !problem.scalesDownFirst))
    return { pods: to, isReached: true, why: `a scale-down to ${to} waits until those pods are ready` };
  const pods = Math.max(0, to - down);
  if (!stayReady(set, pods)) return undefined;
  const why = `under Parallel, a scale-down to ${to} goes on while ${Math.min(to, down)} of those pods ${down === 1 ? 'is' : 'are'} down`;
  return { pods, isReached: !problem.orderGuard || problem.orderGuardYields === true, why };
}
