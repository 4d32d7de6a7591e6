import type { Decision } from './decision';
import type { Explored } from './explored';
import type { SetExplorer } from './set-explorer';
import { statementFor, happened, witnessNames } from './statement';
import type { Problem } from '../../cluster/problem';
import type { Traits } from '../../subject/traits';
import { type Refutation, minimisedRefutation } from '../counterexample';
import { type Question, isShownIn, promised, scenarioQuestion } from '../question';
import { cutoffOf } from '../question/cutoffs';
import type { Guarantee } from '../question/guarantees/guarantee';
import type { Scenario } from '../question/scenarios';
import type { Witness } from '../report';
import type { Outcome } from '../search';
import { CAUSES, type Cause, WAITS } from '../search/causes';
import type { Run } from '../search/run';

type RunOf = (outcome: Outcome) => Run | undefined;

/** An explored scenario, from which its cells are derived. */
interface ExploredScenario {
  readonly scenario: Scenario;
  readonly explored: Explored;
  /** The set with all its replicas, even if fewer were explored. */
  readonly original: Traits;
  readonly explorer: SetExplorer;
}

/** A possible refutation: whether the outcome has such a run. */
interface PossibleRefutation {
  readonly guarantee: Guarantee;
  readonly runOf: RunOf;
  /** Whether the guarantee was tested. */
  readonly tested: boolean;
  readonly cause: Cause;
}

/** The counterexample with the fewest faults, and among those the shortest. */
function simplest(
  { scenario, explored: { set, problem, outcome, isOverfull }, explorer }: ExploredScenario,
  runOf: RunOf,
): Pick<Refutation, 'problem' | 'run' | 'faults' | 'asleep'> {
  if (isOverfull) return { problem, run: runOf(outcome)!, faults: explorer.query.faults, asleep: false };
  for (let faults = 0; faults < problem.faults; faults++) {
    const easier: Question = scenarioQuestion(set, scenario, explorer.query, faults);
    const found = explorer.explore(easier);
    const run = runOf(found);
    if (run !== undefined) return { problem: easier.problem, run, faults, asleep: found.asleep };
  }
  return { problem, run: runOf(outcome)!, faults: explorer.query.faults, asleep: outcome.asleep };
}

const faultWitnesses = (problem: Problem, outcome: Outcome): Witness[] =>
  witnessNames(problem).map(([actor, name]) => ({ name: `fault: ${name}`, reached: happened(outcome, actor) }));

/**
 * The causes of a stuck run that refute a guarantee in a scenario. Usually that is the guarantee's own cause. The
 * guarantee that the scenario converges to is refuted by every cause; if it has a cause of its own, by all but the
 * causes of the other guarantees that this scenario shows.
 */
function causesFor(scenario: Scenario, guarantee: Guarantee, others: readonly Guarantee[]): readonly Cause[] {
  if (guarantee.id !== scenario.converges) return guarantee.cause === undefined ? [] : [guarantee.cause];
  if (guarantee.cause === undefined) return CAUSES;
  const elsewhere = others
    .filter((other) => other !== guarantee && isShownIn(scenario, other))
    .map(({ cause }) => cause);
  return CAUSES.filter((cause) => !elsewhere.includes(cause));
}

/** One possible refutation for a guarantee of steps; for one about the end of runs, one for each cause. */
function possibleRefutations(
  { scenario, explored }: ExploredScenario,
  guarantee: Guarantee,
  guarantees: readonly Guarantee[],
): PossibleRefutation[] {
  const { exercised, completes, stuck, exploration } = explored.outcome;
  const cut = exploration.frontier > 0;
  const { id, monitor } = guarantee;
  if (monitor !== undefined) {
    const tested = exercised.has(id);
    // An incomplete exploration may have missed the test.
    return tested || cut ? [{ guarantee, runOf: (outcome) => outcome.violations.get(id), tested, cause: WAITS }] : [];
  }
  if (!isShownIn(scenario, guarantee)) return [];
  const causes = causesFor(scenario, guarantee, guarantees).filter((cause) => stuck.has(cause));
  if (causes.length > 0) {
    return causes.map((cause) => ({
      guarantee,
      runOf: (outcome) => outcome.stuck.get(cause),
      tested: completes,
      cause,
    }));
  }
  if (guarantee.refutedIn?.includes(scenario.name)) return [];
  // If no run ends well, for a reason of another guarantee, this one was not tested.
  if (id === scenario.converges || completes) {
    return [{ guarantee, runOf: () => undefined, tested: completes, cause: WAITS }];
  }
  return [];
}

/** The decisions of a scenario about each guarantee that it tests. */
export function scenarioCells(
  scenario: Scenario,
  explored: Explored,
  original: Traits,
  explorer: SetExplorer,
): Decision[] {
  const all: ExploredScenario = { scenario, explored, original, explorer };
  const guarantees = promised(explored.set, explorer.query);
  return guarantees
    .flatMap((guarantee) => possibleRefutations(all, guarantee, guarantees))
    .map((possible) => decisionOn(all, possible));
}

function decisionOn(all: ExploredScenario, { guarantee, runOf, tested, cause }: PossibleRefutation): Decision {
  const { scenario, original, explorer } = all;
  const { set, problem, outcome, bounded, internal } = all.explored;
  const isCounted =
    problem.nodes && !all.explored.isOverfull && cutoffOf(set, scenario, explorer.query.faults) !== undefined;
  const cell = {
    guarantee: guarantee.id,
    scenario: scenario.name,
    claim:
      statementFor(set, problem, guarantee.title, scenario.title, outcome) +
      (isCounted ? ' That all pods fit on the nodes follows from counting.' : '') +
      (bounded === undefined ? '' : ` ${bounded}.`),
    exploration: outcome.exploration,
    witnesses: [{ name: guarantee.id, reached: tested }, ...faultWitnesses(problem, outcome)],
  };
  const limit = bounded === undefined ? {} : { bounded };
  if (runOf(outcome) === undefined) {
    const isCut = outcome.exploration.frontier > 0 || bounded !== undefined;
    if (isCut) {
      return {
        cell: { ...cell, ...limit, ...(internal && { internal }), verdict: 'BOUNDED', severity: 'error' },
        problem,
      };
    }
    const capacity = isCounted ? set.capacity : undefined;
    return { cell: { ...cell, verdict: tested ? 'PROVED' : 'VACUOUS', severity: 'error' }, problem, capacity };
  }
  const fewerReplicas = set.replicas === original.replicas ? {} : { fewerReplicas: set.replicas };
  const found: Refutation = { ...simplest(all, runOf), ...fewerReplicas, guarantee, scenario, cause };
  const refutation = minimisedRefutation(found, explorer.recall);
  return { cell: { ...cell, ...limit, verdict: 'REFUTED' }, refutation };
}
