/** The cut-off for scenarios without nodes in which a user changes some pods of a set at rest. */
import { NAMES_PUBLISHED, type Problem, READY_MAJORITY, READY_ORDINAL_0, READY_SELF } from '../../../cluster/problem';
import type { Traits } from '../../../subject/traits';
import { FIVE, findsPeers } from '../fewer';
import { type Scenario, mostModelledReplicas, problemOf, replacesYoung } from '../scenarios';

/** Up to this size these scenarios are small, and their counterexamples name the set's own pods. */
export const MOST_EXPLORED = 9;

const ROLLOUTS = ['roll-image', 'bad-roll-then-fix', 'rollback', 'roll-young', 'canary'];
const OTHER_EDITS = [
  'pod-deleted',
  'scale-up',
  'scale-down',
  'rescale-during-termination',
  'on-delete',
  'orphan-and-readopt',
  'retention-changes',
];

/** The most pods that the edits of one scenario make unavailable, and the most that a violation involves. */
const PAIR = 2;

/** Whether no guarantee and no probe counts the pods that are ready. */
export const countsNoMembers = ({ quorum, readiness: { model } }: Traits): boolean =>
  quorum === undefined && (model === READY_SELF || model === READY_ORDINAL_0);

/** Whether a pod that returns becomes ready in the same way in each set of which a majority has kept running. */
export function rejoinsMajority(set: Traits): boolean {
  const { model } = set.readiness;
  if (model === READY_MAJORITY) return set.problem.names === NAMES_PUBLISHED;
  return model === READY_SELF || model === READY_ORDINAL_0 || findsPeers(set);
}

/** Whether a rollout has no guard that counts (cluster/guards.ts), and takes one at a time of counted members. */
function rollsAlike(set: Traits): boolean {
  const { maxUnavailable, maxUnavailableIsPercent, noRollingUpdateBlock, recreates, voters } = set.problem;
  if (recreates) return countsNoMembers(set);
  if (maxUnavailable > 1 || maxUnavailableIsPercent || noRollingUpdateBlock) return false;
  // The order guard keeps the pods that are ready and not yet available.
  if (replacesYoung(set) && !set.problem.orderGuard) return false;
  // A smaller partition would let the rollout reach other voters.
  return voters === 0 || set.partition === 0;
}

/**
 * The edits name only the lowest ordinal and the two highest, and a violation involves at most two more, so dropping
 * all others from a run leaves a run of five (window.ts).
 *
 * Where members are counted, the edits take at most two and each fault one, so twice as many and one more keep their
 * majority, as each larger set does. If only the first ordinals vote, all of them are kept.
 */
function enoughReplicas(set: Traits, faults: number): number {
  if (countsNoMembers(set)) return FIVE;
  return Math.max(2 * (PAIR + faults) + 1, set.problem.voters + 2 * PAIR);
}

/** Keeps two ordinals on each side of the partition, or as many as there are. */
function partitionAmong(count: number, { replicas, partition }: Traits): number {
  const above = Math.max(0, replicas - partition);
  return above <= PAIR ? count - above : Math.min(partition, PAIR);
}

/** The same scenario for the fewest replicas that stand for all; undefined if the argument does not apply. */
export function withFewerReplicas(set: Traits, scenario: Scenario, faults: number): Problem | undefined {
  const applies = ROLLOUTS.includes(scenario.name) ? rollsAlike(set) : OTHER_EDITS.includes(scenario.name);
  const replicas = enoughReplicas(set, faults);
  if (!applies || !rejoinsMajority(set) || replicas >= Math.min(set.replicas, mostModelledReplicas(set)))
    return undefined;
  const partition = partitionAmong(replicas, set);
  const fewer: Traits = {
    ...set,
    replicas,
    partition,
    quorum: set.quorum && Math.min(set.quorum, replicas),
    problem: { ...set.problem, replicas, slots: replicas, peers: replicas, partition },
  };
  return problemOf(fewer, scenario, faults);
}
