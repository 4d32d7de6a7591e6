/**
 * Interprets the outcomes of explorations. In: the traits of a set, and an explorer for its questions. Out: decisions,
 * one for each guarantee and scenario, without the names of any set; decision.ts adds the names, set-report.ts the
 * static findings.
 */
import type { Decision } from './decision';
import { type ForEveryCount, provedForEveryCount } from './every-count/covered';
import { endsCells } from './every-count/ends-cells';
import { exploreScenario } from './explored';
import { scenarioCells } from './scenario-cells';
import type { SetExplorer } from './set-explorer';
import { windowCells } from './window-cells';
import { NAMES_NEVER, READY_NEVER } from '../../cluster/problem';
import type { Traits } from '../../subject/traits';
import { type RunQuery, decidesAny, promised, testedIn } from '../question';
import { FIVE, isUnrestricted } from '../question/fewer';
import { GUARANTEES } from '../question/guarantees';
import type { Guarantee } from '../question/guarantees/guarantee';
import { SCENARIOS, type Scenario, partsOf, problemOf } from '../question/scenarios';

/** The decisions about a set, or about all sets of its kind. */
export interface Decisions {
  readonly decisions: readonly Decision[];
  /** The scenarios that were left out, with the reasons. */
  readonly notes: readonly string[];
}

/** Whether no pod can be scheduled or become ready, so that no other scenario can begin. */
export const neverStarts = (
  { verdict, guarantee, scenario }: Pick<Decision['cell'], 'verdict' | 'guarantee' | 'scenario'>,
  { readiness: { model }, problem: { names } }: Pick<Traits, 'readiness' | 'problem'>,
): boolean =>
  verdict === 'REFUTED' &&
  (scenario === 'placement' ||
    (guarantee === 'boot/completes' && model === READY_NEVER) ||
    (guarantee === 'network/peers' && names === NAMES_NEVER));

/** Explores all questions and decides them. */
export function decide(set: Traits, explorer: SetExplorer): Decisions {
  const forAnyCount = [...windowCells(set, explorer), ...endsCells(set, explorer)];
  const forEveryCount = provedForEveryCount(forAnyCount);
  const { decisions, notes } = scenarioDecisions(set, explorer, forEveryCount);
  return { decisions: [...forAnyCount, ...decisions], notes };
}

const PLACEMENT = SCENARIOS.find(({ name }) => name === 'placement')!;

/**
 * Decisions that a pod or its volume cannot be placed. Every scenario fails then, so this is explored first, even if
 * the scenario `placement` was not requested. An unrestricted placement has room for every pod.
 */
function unplaceable(set: Traits, explorer: SetExplorer): Decision[] {
  const { query } = explorer;
  const isAsked = query.scenarios.includes(PLACEMENT.name) && decidesAny(PLACEMENT, query);
  const asksForEnds = promised(set, query).some(({ monitor }) => monitor === undefined);
  if (isAsked || !asksForEnds || PLACEMENT.excludes?.(set) !== undefined || isUnrestricted(set.placement, 0)) return [];
  const found = explorer.withQuery({ ...query, guarantees: GUARANTEES.map(({ id }) => id) }, (whole) =>
    scenarioCells(PLACEMENT, exploreScenario(set, PLACEMENT, whole), set, whole),
  );
  return found.filter(({ cell }) => neverStarts(cell, set));
}

const noteOn = ({ cell }: Decision): string => `nothing else is explored as long as ${cell.guarantee} is refuted`;

/** A note if the scenario does not apply to the set, or only its part `apart` does. */
function exclusionNotes(scenario: Scenario, set: Traits, { scenarios }: RunQuery): string[] {
  const { name, concerns, excludes, tests } = scenario;
  const excluded = excludes?.(set);
  if (excluded === undefined || (concerns?.(set) === false && scenarios.length === SCENARIOS.length)) return [];
  const isWhole = partsOf(scenario, set).length === 0;
  return [`${name} ${isWhole ? 'is left out' : `leaves out ${tests!.join(', ')}`}: ${excluded}`];
}

function scenarioDecisions(set: Traits, explorer: SetExplorer, forEveryCount: ForEveryCount): Decisions {
  const { query } = explorer;
  const unplaced = unplaceable(set, explorer);
  if (unplaced.length > 0) return { decisions: unplaced, notes: [noteOn(unplaced[0])] };
  const decisions: Decision[] = [];
  const notes: string[] = [];
  for (const scenario of SCENARIOS.filter(({ name }) => query.scenarios.includes(name))) {
    notes.push(...exclusionNotes(scenario, set, query));
    const found = partsOf(scenario, set).flatMap((part) => partDecisions(part, set, explorer, forEveryCount));
    decisions.push(...found);
    if (found.some(({ cell }) => cell.verdict === 'BOUNDED')) explorer.boundWork();
    const obstacle = found.find(({ cell }) => neverStarts(cell, set));
    if (obstacle !== undefined) return { decisions, notes: [...notes, noteOn(obstacle)] };
  }
  return { decisions, notes };
}

function partDecisions(
  part: Scenario,
  set: Traits,
  explorer: SetExplorer,
  forEveryCount: ForEveryCount,
): readonly Decision[] {
  const { query } = explorer;
  if (!decidesAny(part, query)) return [];
  const isProved = ({ id }: Guarantee) => forEveryCount(id, problemOf(set, part, query.faults));
  if (set.replicas > FIVE && testedIn(part, set, query).every(isProved)) return [];
  const explored = exploreScenario(set, part, explorer);
  // A proof for every replica count makes a bounded answer for these replicas irrelevant.
  return scenarioCells(part, explored, set, explorer).filter(
    ({ cell }) => cell.verdict !== 'BOUNDED' || !forEveryCount(cell.guarantee, explored.problem),
  );
}
