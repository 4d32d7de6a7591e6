/** The verdict of a guarantee that needs no search. It holds only if each fact that it needs is read or assumed. */
import { unique } from '../../manifest/grouped';
import type { Placement, Sentence } from '../../manifest/diagnostic';
import type { NamedFinding } from '../facts';
import type { Figures } from '../facts/fact';
import type { Fact } from '../evidence';

interface Evidenced {
  readonly why: Sentence;
  readonly evidence: readonly Fact[];
}

export interface Holds extends Evidenced {
  readonly verdict: 'holds';
  readonly figures: Figures;
}

export type DirectAnswer =
  | Holds
  | (Evidenced & { readonly verdict: 'breaks'; readonly advice?: Sentence; readonly placement?: Placement })
  | (Evidenced & { readonly verdict: 'undecided'; readonly advice: Sentence });

export const evidenceIn = (findings: readonly NamedFinding[]): Fact[] =>
  findings.map(({ name, state, isAgainst, text, objects }) => ({
    name,
    state,
    ...(isAgainst && { isAgainst }),
    text,
    objects,
  }));

/** The words beside a tick. */
export const assumptionsIn = (evidence: readonly Fact[]): Sentence[] =>
  unique(evidence.filter(({ state }) => state === 'assumed').map(({ text }) => text));

export function answerOf(findings: readonly NamedFinding[]): DirectAnswer {
  const evidence = evidenceIn(findings);
  const refuting = findings.find(({ isAgainst }) => isAgainst);
  if (refuting !== undefined) {
    const { text: why, advice, placement } = refuting;
    return { verdict: 'breaks', why, advice, placement, evidence };
  }
  const unknown = findings.filter(({ state }) => state === 'unknown');
  if (unknown.length > 0) {
    const [why, advice] = [unknown.map(({ text }) => text), unknown.map((each) => each.advice!)].map((all) =>
      unique(all).join('; '),
    );
    return { verdict: 'undecided', why, advice, evidence };
  }
  const { text: why, figures } = findings.find((finding) => finding.figures !== undefined)!;
  return { verdict: 'holds', why, figures: figures!, evidence };
}
