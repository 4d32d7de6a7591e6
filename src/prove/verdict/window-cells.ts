import type { Decision, UnrenderedRefutation } from './decision';
import type { SetExplorer } from './set-explorer';
import { statementForEveryCount } from './statement';
import type { Traits } from '../../subject/traits';
import { type Refutation, minimisedRefutation } from '../counterexample';
import { type WindowQuestion, windowQuestions } from '../question';
import type { Guarantee } from '../question/guarantees/guarantee';
import { exactProblem } from '../question/window';
import { EVERY_COUNT } from '../report';
import { WAITS } from '../search/causes';

/** The cells of guarantees of steps: one exploration of each window for all guarantees that it proves. */
export const windowCells = (set: Traits, explorer: SetExplorer): Decision[] =>
  windowQuestions(set, explorer.query).flatMap((question) => cellsOf(set, question, explorer));

function cellsOf(set: Traits, question: WindowQuestion, explorer: SetExplorer): Decision[] {
  const { window, proves, problem } = question;
  const outcome = explorer.explore(question);
  return proves.flatMap((guarantee): Decision[] => {
    const { id, title, onlyProofs } = guarantee;
    const cell = {
      guarantee: id,
      scenario: EVERY_COUNT,
      claim: statementForEveryCount(set, title, window, outcome),
      exploration: { ...outcome.exploration, window: window.ordinals },
      witnesses: [{ name: id, reached: outcome.exercised.has(id) }],
    };
    if (outcome.violations.has(id)) {
      // The violation may need a run that only the over-approximation has; the scenarios decide then.
      const found = onlyProofs ? undefined : refutationOf(set, guarantee, explorer);
      return found === undefined ? [] : [refuted(cell, found, explorer)];
    }
    const isWhole = outcome.exploration.frontier === 0;
    // The scenarios decide a guarantee that the window never tests.
    if (isWhole && !outcome.exercised.has(id)) return [];
    return [{ cell: { ...cell, verdict: isWhole ? 'PROVED' : 'BOUNDED', severity: 'error' }, problem }];
  });
}

/** A refuted cell, with the run in its most readable form. */
export const refuted = (
  cell: Omit<UnrenderedRefutation['cell'], 'verdict'>,
  found: Refutation,
  { recall }: SetExplorer,
): UnrenderedRefutation => ({ cell: { ...cell, verdict: 'REFUTED' }, refutation: minimisedRefutation(found, recall) });

/**
 * The counterexample with the fewest faults, if the exact problem has one. With more than two faults, a run is no
 * easier to follow than one with any number, so no limit in between is tried.
 */
function refutationOf(set: Traits, guarantee: Guarantee, explorer: SetExplorer): Refutation | undefined {
  const exact = exactProblem(set, guarantee);
  if (exact === undefined) return undefined;
  for (const faults of [0, 1, 2, exact.faults]) {
    const problem = { ...exact, faults };
    const { violations } = explorer.explore({ problem, guarantees: [guarantee.id], scenario: EVERY_COUNT });
    const run = violations.get(guarantee.id);
    if (run !== undefined) return { problem, run, faults, guarantee, cause: WAITS, asleep: false };
  }
  return undefined;
}
