/** Compares what happened with what a report says. */
import type { Check } from './witness';
import { failsOn } from '../../src/manifest/diagnostic';
import { unique } from '../../src/manifest/grouped';
import type { Cell, Statement } from '../../src/prove/report';

/** The part of a StatefulSet's JSON report that the refuter reads. */
export interface Answer {
  readonly summary?: { readonly statements: readonly Statement[] };
  readonly cells: readonly Cell[];
}

export const ticksOf = ({ summary }: Answer): Statement[] =>
  summary?.statements.filter(({ status }) => status === 'proved') ?? [];

/** The ticks that the event of a check would contradict. With several guarantees, it takes a tick of each. */
function ticksAtStake(ticks: readonly Statement[], { guarantees, words = [], exception }: Check): Statement[] {
  const covering = ticks.filter(
    ({ guarantee, text, exceptions = [] }) =>
      guarantees.includes(guarantee!) &&
      words.every((word) => text.includes(word)) &&
      !exceptions.some((each) => exception !== undefined && each.includes(exception)),
  );
  return guarantees.every((id) => covering.some(({ guarantee }) => guarantee === id)) ? covering : [];
}

/** The ticks that a play could have contradicted. */
export const playedTicks = (ticks: readonly Statement[], checks: readonly Check[]): Statement[] =>
  unique(checks.flatMap((check) => ticksAtStake(ticks, check)));

/** One line for each event that has contradicted a tick. */
export function falseTicks(ticks: readonly Statement[], checks: readonly Check[]): string[] {
  const lines = checks.flatMap((check) => {
    const texts = check.isBroken ? ticksAtStake(ticks, check).map(({ text }) => text) : [];
    return texts.length === 0 ? [] : [`"${texts.join('; ')}", but ${check.event}`];
  });
  return unique(lines);
}

/** The cells that fail a run. Those without a counterexample are read from the manifests. */
export const failingCells = ({ cells }: Answer): Cell[] =>
  cells.filter((cell) => cell.verdict === 'REFUTED' && failsOn('avoidable', cell.diagnostic));
