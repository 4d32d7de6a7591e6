import { endsOf } from './ends';
import type { Traits } from '../../../subject/traits';
import { type Refutation } from '../../counterexample';
import { promised } from '../../question';
import type { Guarantee } from '../../question/guarantees/guarantee';
import { SCENARIOS } from '../../question/scenarios';
import { onlyTheseReplicas, type EndsWindow, endsProblem, exactProblem } from '../../question/window';
import { EVERY_COUNT } from '../../report';
import type { Decision } from '../decision';
import type { SetExplorer } from '../set-explorer';
import { statementForEveryEnd } from '../statement';
import { refuted } from '../window-cells';

/** The cells of guarantees about the end of runs, where a requested scenario tests them. */
export function endsCells(set: Traits, explorer: SetExplorer): Decision[] {
  const { query } = explorer;
  const shown = SCENARIOS.filter(
    ({ name, excludes }) => query.scenarios.includes(name) && excludes?.(set) === undefined,
  ).map(({ converges }) => converges);
  return promised(set, query)
    .filter(({ id, everyReplicaCount }) => everyReplicaCount !== undefined && shown.includes(id))
    .filter((guarantee) => onlyTheseReplicas(set, guarantee) === undefined)
    .flatMap((guarantee) => cellsOf(set, guarantee, explorer));
}

/** The possible changes, for the statement. */
const CHANGES: { readonly [window in EndsWindow]: string } = {
  boot: '',
  converges: 'scalings, partitions, template changes and ',
  recovers: 'scalings, template changes, also to broken ones, and ',
};

function cellsOf(set: Traits, guarantee: Guarantee, explorer: SetExplorer): Decision[] {
  const { query } = explorer;
  const window = guarantee.everyReplicaCount as EndsWindow;
  const ends = endsOf(
    endsProblem(set, window),
    Math.max(2, set.problem.maxUnavailable),
    query.maxStates,
    explorer.recall,
  );
  if (ends === undefined) return [];
  const cell = (changes: string, proved: boolean) => ({
    guarantee: guarantee.id,
    scenario: EVERY_COUNT,
    claim: statementForEveryEnd(set, guarantee.title, changes, ends, proved),
    exploration: {
      states: ends.states,
      transitions: ends.transitions,
      depth: ends.rank,
      frontier: 0,
      window: ends.together,
    },
    witnesses: [{ name: guarantee.id, reached: true }],
  });
  if (!ends.stuck) return [{ cell: { ...cell(CHANGES[window], true), verdict: 'PROVED', severity: 'error' } }];
  // With only some scenarios requested, a counterexample may involve changes of others.
  const found = query.scenarios.length === SCENARIOS.length ? refutationOf(set, guarantee, explorer) : undefined;
  if (found === undefined) return [];
  const refutation = refuted(cell(CHANGES[window], false), found, explorer);
  return [ends.stuckUnscaled ? refutation : { ...refutation, holdsUnscaled: true }];
}

/** No known stuck run needs more faults. */
const FEW_FAULTS = 2;

/** A run of a set with two replicas to a state where it is stuck, with the fewest faults. */
function refutationOf(set: Traits, guarantee: Guarantee, explorer: SetExplorer): Refutation | undefined {
  const exact = exactProblem(set, guarantee)!;
  for (let faults = 0; faults <= FEW_FAULTS; faults++) {
    const problem = { ...exact, faults };
    const [stuck] = explorer.explore({ problem, guarantees: [], scenario: EVERY_COUNT }).stuck;
    if (stuck !== undefined) return { guarantee, problem, run: stuck[1], faults, cause: stuck[0], asleep: false };
  }
  return undefined;
}
