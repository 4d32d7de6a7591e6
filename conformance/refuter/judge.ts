/** Compares what happened with what a report says. */
import type { Violation } from './witness';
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

/** One line for each tick that an event has contradicted. */
export function falseTicks(answer: Answer, violations: readonly Violation[]): string[] {
  const lines = violations.flatMap(({ guarantees, word = '', exception, event }) => {
    const covering = ticksOf(answer).filter(
      ({ text, exceptions = [] }) =>
        text.includes(word) && !exceptions.some((each) => exception !== undefined && each.includes(exception)),
    );
    const texts = guarantees.map((id) => covering.find(({ guarantee }) => guarantee === id)?.text);
    return texts.includes(undefined) ? [] : [`"${texts.join('; ')}", but ${event}`];
  });
  return unique(lines);
}

/** The cells that fail a run. Those without a counterexample are read from the manifests. */
export const failingCells = ({ cells }: Answer): Cell[] =>
  cells.filter((cell) => cell.verdict === 'REFUTED' && failsOn('avoidable', cell.diagnostic));
