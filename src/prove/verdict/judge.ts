/** The one verdict about a guarantee, from the search and the caveats. src/verify/stated.ts repeats it independently. */
import { judgedCell } from './accept';
import { failsOn } from '../../manifest/diagnostic';
import { unique } from '../../manifest/grouped';
import { affects, type Caveat, type Claim, type Judged, type RunFacts } from '../caveats/caveat';
import { exceptionOf } from '../caveats/events';
import type { Cell } from '../report';

/** @param cells all cells of the guarantee. Only the cells of `scenarios` have to be proofs. */
export function judge(
  claim: Claim & { readonly scenarios?: readonly string[] },
  cells: readonly Cell[],
  caveats: readonly Caveat[],
): Judged {
  const inScope = cells.filter(({ scenario }) => claim.scenarios?.includes(scenario) ?? true);
  const meant = inScope.filter((cell) => exceptionOf(cell) === undefined);
  if (meant.some(({ verdict }) => verdict === 'REFUTED')) return { verdict: 'refuted' };
  const own = caveats.filter((caveat) => affects(caveat, claim));
  const wordsOf = (effect: Caveat['effect']): string[] =>
    own.filter((caveat) => caveat.effect === effect && caveat.limit === undefined).map(({ words }) => words);
  if (meant.length === 0 && inScope.length > 0)
    return { verdict: 'undecided', why: `it can break with ${exceptionOf(inScope[0])}`, isShown: true };
  if (meant.length === 0 || meant.some(({ verdict }) => verdict !== 'PROVED')) return { verdict: 'undecided' };
  const doubt = own.find(({ effect }) => effect === 'no tick');
  if (doubt !== undefined) return { verdict: 'undecided', why: doubt.words, isShown: doubt.limit !== undefined };
  const conditions = wordsOf('condition');
  if (conditions.length > 0) return { verdict: 'conditional', condition: conditions.join(', and if ') };
  const exceptions = unique([...cells.flatMap((cell) => exceptionOf(cell) ?? []), ...wordsOf('exception')]);
  return { verdict: 'proved', exceptions, limits: own.filter(({ limit }) => limit !== undefined) };
}

/** The caveat on which a counterexample depends, so that it refutes nothing. */
export const doubtAbout = (run: RunFacts, caveats: readonly Caveat[], claim?: Claim): Caveat | undefined =>
  caveats.find(
    (caveat) =>
      caveat.doubtsRun?.(run) && (claim === undefined || caveat.claims.length === 0 || affects(caveat, claim)),
  );

/** Why a stated guarantee has no proof. */
export const reasonOf = ({ effect, words }: Pick<Caveat, 'effect' | 'words'>): string =>
  effect === 'condition' ? `it holds only if ${words}` : words;

/** A counterexample of a scenario fails no run if it depends on a condition. */
export function withCondition(cell: Cell, caveats: readonly Caveat[]): Cell {
  if (cell.verdict !== 'REFUTED' || cell.counterexample === undefined) return cell;
  const { counterexample: run, scenario } = cell;
  const waitsForNode = (): boolean =>
    run.stuck && run.timeline.steps.at(-1)?.after.pods.some(({ status }) => status === 'Pending') === true;
  const conditions = caveats.filter(({ effect }) => effect === 'condition');
  const doubt = doubtAbout({ scenario, waitsForNode }, conditions);
  if (doubt === undefined) return cell;
  const reason = `${cell.diagnostic.reason}. That run is possible only if ${doubt.words}`;
  const conditional: Cell = { ...cell, diagnostic: { ...cell.diagnostic, reason } };
  return failsOn('avoidable', cell.diagnostic) ? judgedCell(conditional, { [cell.guarantee]: 'warning' }) : conditional;
}
