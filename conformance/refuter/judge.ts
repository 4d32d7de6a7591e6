/** Compares what happened with what a report says. */
import type { Violation } from './play';
import type { Statement } from '../../src/prove/report';

/** The part of a StatefulSet's JSON report that the refuter reads. */
export interface Answer {
  readonly summary?: { readonly statements: readonly Statement[] };
  readonly cells: readonly { readonly guarantee: string; readonly verdict: string; readonly severity?: string }[];
}

/** One line for each tick that an event has contradicted. */
export function falseTicks({ summary }: Answer, violations: readonly Violation[]): string[] {
  const ticks = summary?.statements.filter(({ status }) => status === 'proved') ?? [];
  const lines = violations.flatMap(({ guarantees, word = '', exception, event }) => {
    const covering = ticks.filter(
      ({ text, exceptions = [] }) =>
        text.includes(word) && !exceptions.some((each) => exception !== undefined && each.includes(exception)),
    );
    const texts = guarantees.map((id) => covering.find(({ guarantee }) => guarantee === id)?.text);
    return texts.includes(undefined) ? [] : [`"${texts.join('; ')}", but ${event}`];
  });
  return [...new Set(lines)];
}

/** The guarantees whose counterexample fails the run, each with whether the play has broken it too. */
export function refutations({ cells }: Answer, violations: readonly Violation[]): Map<string, boolean> {
  const broken = violations.flatMap(({ guarantees }) => guarantees);
  const failing = cells.filter(({ verdict, severity }) => verdict === 'REFUTED' && severity === 'error');
  return new Map(failing.map(({ guarantee }) => [guarantee, broken.includes(guarantee)]));
}
