/**
 * The conditions under which a small problem stands for a large set, written independently of the prover from
 * docs/explanation/how-the-search-works.md.
 */
import type { Claim, SetFields } from './certificate';
import {
  MAX_UNAVAILABLE,
  NAMES_PUBLISHED,
  type Problem,
  READY_MAJORITY,
  READY_ORDINAL_0,
  remembersPeers,
  READY_SELF,
  SEVERAL_BUDGETS,
} from '../cluster/problem';

const ROLLOUTS = new Set(['roll-image', 'bad-roll-then-fix', 'rollback', 'roll-young', 'canary']);
const EDITS = new Set([
  'pod-deleted',
  'on-delete',
  'orphan-and-readopt',
  'retention-changes',
  'scale-up',
  'scale-down',
  'rescale-during-termination',
]);
const FIVE = 5;
const SEVEN = 7;

/** Whether a rollout depends on the number of pods, or takes several at once. */
const countsPods = (problem: Problem): boolean =>
  problem.noRollingUpdateBlock ||
  problem.maxUnavailableIsPercent ||
  problem.maxUnavailable > 1 ||
  (!problem.recreates &&
    !problem.orderGuard &&
    problem.parallel &&
    problem.minReady &&
    problem.maxUnavailable > 0 &&
    problem.replacesUnavailableFirst) ||
  (problem.voters > 0 && problem.partition > 0);

/** The fewest replicas that stand for more in a scenario without nodes. */
function fewestReplicas({ scenario, guarantee }: Claim, problem: Problem): number {
  const { readiness, names, parallel, faults, voters } = problem;
  if (!EDITS.has(scenario) && (!ROLLOUTS.has(scenario) || countsPods(problem))) return Infinity;
  const members = problem.recreates && ROLLOUTS.has(scenario) ? Infinity : Math.max(FIVE + 2 * faults, voters + 4);
  if (readiness === READY_SELF || readiness === READY_ORDINAL_0)
    return guarantee.startsWith('availability/') ? members : FIVE;
  const rejoins = readiness === READY_MAJORITY || (remembersPeers(readiness) && parallel);
  return rejoins && names === NAMES_PUBLISHED ? members : Infinity;
}

/** The smaller sets that may stand for this one in a statement. */
export function smallerSets(set: SetFields, claim: Claim, problem: Problem): SetFields[] {
  if (problem.nodes) {
    const counts = claim.capacity === undefined ? [] : [FIVE, SEVEN];
    return counts.map((replicas) => ({
      ...set,
      replicas,
      partition: set.partition && Math.min(set.partition, replicas),
    }));
  }
  const { replicas } = problem;
  if (replicas >= set.replicas || replicas < fewestReplicas(claim, problem)) return [];
  if (set.partition === null) return [{ ...set, replicas }];
  // Two ordinals stay on each side of the partition.
  const updated = set.replicas - Math.min(set.partition, set.replicas);
  return [{ ...set, replicas, partition: updated > 2 ? Math.min(set.partition, 2) : replicas - updated }];
}

type Capacity = NonNullable<Claim['capacity']>;

/** Whether the scheduler can be left without a zone before it has placed so many pods. */
function runsOut({ zones, spread }: Capacity, pods: number): boolean {
  const filledTo = (level: number): number => zones.reduce((sum, { room }) => sum + Math.min(room, level), 0);
  if (spread === undefined) return filledTo(pods) < pods;
  if (zones.length < Math.max(1, spread.minDomains)) return filledTo(spread.maxSkew) < pods;
  // A full zone holds all others back.
  return zones.some(({ room }) => filledTo(room + spread.maxSkew) < pods);
}

/** Whether a zone can get more pods than it holds without its largest node. */
const needsEveryNode = ({ zones, spread }: Capacity, pods: number): boolean =>
  zones.some(({ room, largest }) => {
    const tooMany = room - largest + 1;
    const inEachOther = spread === undefined ? 0 : Math.max(0, tooMany - spread.maxSkew);
    return room > 0 && tooMany + inEachOther * (zones.length - 1) <= pods;
  });

function drainObjection(capacity: Capacity, pods: number, problem: Problem): string | undefined {
  const { placement, parallel, edits, budget, budgetAmount } = problem;
  if (placement.apart === 0 && needsEveryNode(capacity, pods))
    return 'a zone has no room for the pods of a drained node';
  const takesOne = budget === SEVERAL_BUDGETS || (budget === MAX_UNAVAILABLE && budgetAmount <= 1);
  const returnsInOrder = !parallel && capacity.spread !== undefined && edits.length > 1 && !takesOne;
  return returnsInOrder ? 'pods of two zones can wait for each other under OrderedReady' : undefined;
}

/** The objection if the counted nodes of a statement do not show that every pod finds one. */
export function countObjection(
  { replicas }: SetFields,
  { capacity, scenario }: Claim,
  problem: Problem,
): string | undefined {
  if (capacity === undefined) return undefined;
  const pods = scenario === 'scale-up' ? replicas + 2 : replicas;
  if (runsOut(capacity, pods)) return `its nodes have no room for ${pods} pods`;
  if (problem.onlyPlacing) return undefined;
  if (problem.placement.apart !== 0 && capacity.zones.some(({ largest }) => largest > 1)) {
    return 'its problem has one pod on a node, and its nodes take more';
  }
  if (problem.noGracePeriod || problem.faults !== 0) return 'a pod can be replaced while its node is away';
  return scenario === 'drain-each-node' ? drainObjection(capacity, pods, problem) : undefined;
}
