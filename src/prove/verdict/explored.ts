/** Chooses the number of replicas with which a scenario is explored, within a bound of work. */
import type { SetExplorer } from './set-explorer';
import { thousands } from '../../base/format';
import { MAX_NODES } from '../../cluster/placement';
import type { Problem } from '../../cluster/problem';
import { podsThatFit } from '../../environment/placement/capacity';
import type { Traits } from '../../subject/traits';
import { scenarioQuestion } from '../question';
import { isModelled } from '../question/cutoffs';
import { mostEvicted } from '../question/fewer';
import { type Scenario, mostModelledReplicas, problemOf } from '../question/scenarios';
import { spareWork, workOf } from '../question/work';
import type { BoundedCell } from '../report';
import { type Outcome, UNEXPLORED } from '../search/outcome';
import { placeUntilStuck } from '../search/overfull';

/** A scenario as it was explored: with the set's own replicas, or with fewer where there are too many states. */
export interface Explored extends Pick<BoundedCell, 'internal'> {
  readonly set: Traits;
  readonly problem: Problem;
  readonly outcome: Outcome;
  /** The reason why fewer replicas were explored, if they were. */
  readonly bounded?: string;
  /** Whether one run stands for all, because the pods outnumber the room on the nodes. */
  readonly isOverfull?: true;
}

/**
 * Explores the set's own replicas; where there are too many states, the largest smaller number that can be explored
 * completely.
 */
export function exploreScenario(set: Traits, scenario: Scenario, explorer: SetExplorer): Explored {
  const refuted = overfull(set, scenario, explorer);
  if (refuted !== undefined) return refuted;
  const { faults, maxStates } = explorer.query;
  if (!isModelled(set, scenario, faults)) {
    const own = { set, problem: problemOf(set, scenario, faults), outcome: UNEXPLORED };
    const most = mostModelledReplicas(set);
    return countUp(
      { ...own, internal: { mostReplicas: most } },
      scenario,
      explorer,
      `of the ${most} that the model holds`,
    );
  }
  const own = exploreWith(set, scenario, explorer);
  if (own.outcome.exploration.frontier === 0 || isOver(own)) return own;
  if (own.outcome.exploration.stopped === 'out of memory') {
    return countUp(
      { ...own, internal: { outOfMemory: true } },
      scenario,
      explorer,
      'within the memory that the run may take',
    );
  }
  return countUp(own, scenario, explorer, `within the budget of ${thousands(maxStates)} states a scenario`);
}

/** A counterexample without a search, if counting shows that the described nodes do not take all pods. */
function overfull(set: Traits, scenario: Scenario, explorer: SetExplorer): Explored | undefined {
  if (set.capacity === undefined || !set.hasKnownNodes) return undefined;
  const { faults } = explorer.query;
  const { onlyPlacing, replicas } = problemOf(set, scenario, faults);
  if (!onlyPlacing || replicas <= podsThatFit(set.capacity)) return undefined;
  const most = mostModelledReplicas(set);
  const shown = set.replicas > most ? explorer.withReplicas(most) : set;
  const problem = problemOf(shown, scenario, faults);
  const outcome = placeUntilStuck(problem);
  return outcome && { set: shown, problem, outcome, isOverfull: true };
}

/** The largest complete exploration of fewer replicas, unless an incomplete one has found a violation. */
function countUp(own: Explored, scenario: Scenario, explorer: SetExplorer, limit: string): Explored {
  if (scenario.isExact) return own;
  const smaller = smallerOnes(own, scenario, explorer);
  const complete = smaller.filter(({ outcome }) => outcome.exploration.frontier === 0).at(-1);
  const last = smaller.at(-1) ?? own;
  const shown = [own, last].find((each) => each.outcome.violations.size > 0 || isOver(each)) ?? complete ?? last;
  const isProved = complete !== undefined && refutesNoMore(complete.outcome, shown.outcome);
  const internal = { ...own.internal, ...(isProved && { provedReplicas: complete.set.replicas }) };
  if (shown === own) return { ...own, internal };
  const { stopped, states } = shown.outcome.exploration;
  const part = `${shown.set.replicas} of ${own.set.replicas} replicas`;
  if (isOver(shown)) return { ...shown, bounded: `${stopped} at ${thousands(states)} states of ${part}` };
  return { ...shown, bounded: `${part} were explored, ${limit}`, internal };
}

/** Explores 1, 2, 3 ... replicas, until one search is incomplete or the spare work is used up. */
function smallerOnes(own: Explored, scenario: Scenario, explorer: SetExplorer): Explored[] {
  const all: Explored[] = [];
  let work = spareWork(explorer.query.maxStates);
  for (let replicas = 1; replicas <= mostCounted(own) && work > 0; replicas++) {
    const fewer = explorer.withReplicas(replicas);
    if (!isComparable(fewer, own.set, scenario)) continue;
    const explored = exploreWith(fewer, scenario, explorer, work);
    all.push(explored);
    const { frontier, states } = explored.outcome.exploration;
    if (frontier > 0) break;
    work -= states * workOf(explored.problem);
  }
  return all;
}

const refutesNoMore = ({ violations, stuck }: Outcome, than: Outcome): boolean =>
  [...violations.keys()].every((id) => than.violations.has(id)) &&
  [...stuck.keys()].every((cause) => than.stuck.has(cause));

/** If the model has only a part of the nodes, more pods than these could lack a node that the cluster has. */
function mostCounted({ set, problem }: Explored): number {
  const hasAllNodes = !problem.nodes || set.placement.zones.length < MAX_NODES;
  const added = Math.max(0, problem.slots - set.replicas);
  return Math.min(set.replicas - 1, hasAllNodes ? mostModelledReplicas(set) : MAX_NODES - 1 - added);
}

/**
 * Whether the scenario means the same for fewer replicas. It does not if it scales below the majority of the whole set,
 * or if a budget that was written for all replicas blocks each drain of the few, or lets their majority go.
 */
function isComparable(fewer: Traits, set: Traits, scenario: Scenario): boolean {
  if (scenario.excludes?.(fewer) !== undefined) return false;
  if (scenario.name !== 'drain-each-node') return true;
  const blocks = ({ problem }: Traits): boolean => mostEvicted(problem) < 1;
  const losesMajority = ({ problem, quorum, replicas }: Traits): boolean =>
    quorum !== undefined && 2 * mostEvicted(problem) >= Math.min(quorum, replicas);
  return blocks(fewer) === blocks(set) && losesMajority(fewer) === losesMajority(set);
}

/** Stopped by the user or the clock, which also ends smaller explorations. */
function isOver({ outcome }: Explored): boolean {
  const { stopped } = outcome.exploration;
  return stopped === 'interrupted' || stopped === 'out of time';
}

function exploreWith(set: Traits, scenario: Scenario, explorer: SetExplorer, work?: number): Explored {
  const question = scenarioQuestion(set, scenario, explorer.query);
  return { set, problem: question.problem, outcome: explorer.explore(question, work) };
}
