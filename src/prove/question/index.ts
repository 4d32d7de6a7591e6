/**
 * Chooses the problems to explore. In: the traits of a set and the query of the run. Out: questions, each a problem for
 * the explorer with the guarantees to check, in the order of the report. ../verdict interprets the outcomes.
 */
import { STATED } from './guarantees/stated';
import { cutoffOf, isModelled } from './cutoffs';
import { GUARANTEES, promisedOf } from './guarantees';
import type { Guarantee } from './guarantees/guarantee';
import { SCENARIOS, type Scenario, partsOf, problemOf } from './scenarios';
import { onlyTheseReplicas, type Window, windowOf, windowProblem } from './window';
import type { Problem } from '../../cluster/problem';
import type { Traits } from '../../subject/traits';
import { EVERY_COUNT } from '../report';

/** The options of a run that apply to all of its sets. */
export interface RunQuery {
  readonly scenarios: readonly string[];
  readonly guarantees: readonly string[];
  readonly faults: number;
  readonly maxStates: number;
  /** Whether large graphs are reduced. */
  readonly reduces: boolean;
}

export interface Question {
  readonly problem: Problem;
  /** The ids of the guarantees to check. */
  readonly guarantees: readonly string[];
  /** The scenario's name, or EVERY_COUNT for a window. */
  readonly scenario: string;
}

/** The requested guarantees that apply to a set. */
export const promised = (set: Traits, { guarantees }: Pick<RunQuery, 'guarantees'>): Guarantee[] =>
  [...promisedOf(set), ...STATED].filter(({ id }) => guarantees.includes(id));

/** A window, and the guarantees that it proves for every replica count. */
export interface WindowQuestion extends Question {
  readonly window: Window;
  readonly proves: readonly Guarantee[];
}

/** One question for each window that proves a guarantee of steps for this set. */
export function windowQuestions(set: Traits, query: RunQuery): WindowQuestion[] {
  const guarantees = promised(set, query).filter(
    (guarantee) =>
      guarantee.monitor !== undefined &&
      windowOf(guarantee) !== undefined &&
      onlyTheseReplicas(set, guarantee) === undefined,
  );
  return [...new Set(guarantees.map((guarantee) => windowOf(guarantee)!))].map((window) => {
    const proves = guarantees.filter((guarantee) => windowOf(guarantee) === window);
    return {
      window,
      proves,
      problem: windowProblem(set, window),
      guarantees: proves.map(({ id }) => id),
      scenario: EVERY_COUNT,
    };
  });
}

/**
 * A scenario with the set's own number of replicas. Guarantees that do not apply are left out: their violations would
 * affect what is explored.
 */
export const scenarioQuestion = (
  set: Traits,
  scenario: Scenario,
  query: RunQuery,
  faults = query.faults,
): Question => ({
  problem: cutoffOf(set, scenario, faults) ?? problemOf(set, scenario, faults),
  guarantees: promised(set, query)
    .map(({ id }) => id)
    .filter((id) => scenario.tests?.includes(id) ?? true),
  scenario: scenario.name,
});

/** Whether a scenario decides a guarantee: by how its runs end, or by their steps. */
const decides = (scenario: Scenario, guarantee: Guarantee): boolean =>
  guarantee.monitor === undefined ? isShownIn(scenario, guarantee) : (scenario.tests?.includes(guarantee.id) ?? true);

/** Whether a scenario decides any requested guarantee. */
export const decidesAny = (scenario: Scenario, { guarantees }: RunQuery): boolean =>
  GUARANTEES.some((guarantee) => guarantees.includes(guarantee.id) && decides(scenario, guarantee));

/** Whether the scenario tests how its runs end for this guarantee. */
export const isShownIn = (
  { name, converges }: Pick<Scenario, 'name' | 'converges'>,
  { id, shownIn = [], refutedIn = [] }: Guarantee,
): boolean => id === converges || shownIn.includes(name) || refutedIn.includes(name);

/** The guarantees of a set that a scenario tests. */
export const testedIn = (scenario: Scenario, set: Traits, query: RunQuery): Guarantee[] =>
  promised(set, query).filter((guarantee) => decides(scenario, guarantee));

/**
 * The questions that every proof of a set begins with. Their outcomes may lead to others: simpler ones for a
 * counterexample, smaller ones where there are too many states.
 */
export function firstQuestions(set: Traits, query: RunQuery): Question[] {
  const scenarios = SCENARIOS.filter(({ name }) => query.scenarios.includes(name))
    .flatMap((scenario) => partsOf(scenario, set))
    .filter((scenario) => decidesAny(scenario, query) && isModelled(set, scenario, query.faults));
  return [...windowQuestions(set, query), ...scenarios.map((scenario) => scenarioQuestion(set, scenario, query))];
}
