/** The cells and statements for the guarantees that a StatefulSet states. */
import { once } from '../../../manifest/once';
import { decideStated, isRefuted, type StatedRun } from './decide';
import { type Mistake, mistakesIn } from './mistakes';
import { inProse } from '../../../base/format';
import type { Manifests } from '../../../manifest/objects';
import { MOST_STATED_LINES, type Stated, statedBy, statedText } from '../../../manifest/stated';
import type { Subject } from '../../../subject';
import { STATED_PATH } from '../../question/guarantees/stated';
import { type Cell, isOpen, STATIC, type Statement } from '../../report';
import { claimOf } from '../../stated';
import { statedStatements, uncheckedStatement } from '../../summary/stated';
import { type Answer, answersIn, renderCell } from '../decision';
import type { Judged } from '../../caveats/caveat';
import { judge, reasonOf } from '../judge';
import { areNamed, undecidedCell } from '../named';
import { establish } from '../../facts';
import type { Figures } from '../../facts/fact';
import { evidenceIn } from '../../outages/answer';
import { strongestBelow } from './weaker';
import type { Fact } from '../../evidence';

export interface StatedResult {
  /** Absent for the mistakes in the annotation. */
  readonly stated?: Stated;
  /** A guarantee with a condition is undecided. */
  readonly verdict: Exclude<Judged['verdict'], 'conditional'> | 'not checked';
  readonly cells: readonly Cell[];
  readonly answers: readonly Answer[];
  readonly statements: readonly Statement[];
  /** Present if it is proved without a search. */
  readonly figures?: Figures;
  /** Absent if it is not checked. */
  readonly evidence?: readonly Fact[];
}

/** The advice for a refuted guarantee, if a change was found. */
export type RemedyFor = (refuted: Stated) => string | undefined;

export function proveStated(
  subject: Subject,
  manifests: Manifests,
  run: StatedRun,
  remedyFor?: RemedyFor,
): StatedResult[] {
  const lines = statedBy(subject.manifest.raw).stated.slice(0, MOST_STATED_LINES);
  if (areNamed(run.query)) return lines.map((stated) => notChecked(stated, 'the run names other guarantees'));
  const mistakes = mistakesIn(subject, manifests);
  if (mistakes.length === 0) return lines.map((stated) => resultOf(subject, manifests, stated, run, remedyFor));
  return [{ verdict: 'refuted', cells: mistakes.map((each) => byReading(subject, each)), answers: [], statements: [] }];
}

const notChecked = (stated: Stated, because: string): StatedResult => ({
  stated,
  verdict: 'not checked',
  cells: [],
  answers: [],
  statements: [uncheckedStatement(stated, because)],
});

/** For a refuted line without a proved remedy. */
function fallback(advice: string | undefined, weaker: string | undefined): string {
  if (advice) return `no change is proved to help. Try this: ${advice}${weaker ? `. Or ${weaker}` : ''}`;
  return `no field, replica or guard that was tried helps. Instead, ${weaker ?? 'remove the line'}`;
}

export const brokenMessage = ({ name }: Subject, stated: Stated): string =>
  `${name} does not keep its guarantee "${statedText(stated)}"`;

function resultOf(
  subject: Subject,
  manifests: Manifests,
  stated: Stated,
  run: StatedRun,
  remedyFor?: RemedyFor,
): StatedResult {
  const answer = decideStated(stated, { subject, manifests }, run, remedyFor !== undefined);
  const { refutedBy: reason, direct } = answer;
  const remedy = isRefuted(answer) ? remedyFor?.(stated) : undefined;
  const weaker = once(() => remedyFor && strongestBelow(stated, { subject, manifests }, run));
  const message = brokenMessage(subject, stated);
  const finding = { rule: stated.id, severity: 'error', message, where: subject.manifest.at(...STATED_PATH) } as const;
  const cells = answer.decisions.map((decision): Cell => {
    const cell = renderCell(subject, decision, { scenarios: [] });
    if (direct?.verdict === 'undecided')
      return undecidedCell(
        stated.id,
        `${direct.why}. To decide it: ${direct.advice}${weaker() ? `. Or ${weaker()}` : ''}`,
      );
    if (cell.verdict !== 'REFUTED') return cell;
    const advice = remedy ?? fallback(cell.diagnostic.advice, weaker());
    return { ...cell, severity: 'error', diagnostic: { ...finding, reason: cell.diagnostic.reason, advice } };
  });
  if (reason !== undefined) {
    const { advice, placement } = direct?.verdict === 'breaks' ? direct : {};
    const details = { reason, advice: remedy ?? fallback(advice, weaker()), ...(placement && { placement }) };
    cells.push(byReading(subject, { ...finding, ...details }));
  }
  const evidence = direct?.evidence ?? evidenceIn(establish(['controller'], { stated, subject, manifests }));
  const result = { stated, cells, answers: answer.decisions.flatMap(answersIn), statements: [], evidence };
  const judged = judge(claimOf(stated), cells, run.caveats);
  if (judged.verdict === 'refuted')
    return { ...result, verdict: 'refuted', cells: cells.filter((cell) => !isOpen(cell)) };
  const why = whyUndecided(judged);
  if (why !== undefined) return { ...result, verdict: 'undecided', cells: [...cells, undecidedCell(stated.id, why)] };
  if (cells.some(isOpen)) return { ...result, verdict: 'undecided' };
  if (judged.verdict === 'proved' && answer.leftOut.length === 0)
    return {
      ...result,
      verdict: 'proved',
      figures: direct?.verdict === 'holds' ? direct.figures : undefined,
      statements: statedStatements(stated, subject, judged, evidence),
    };
  const { verdict, statements } = notChecked(stated, `the run leaves out ${inProse(answer.leftOut)}`);
  return { ...result, verdict, statements };
}

function whyUndecided(judged: Judged): string | undefined {
  if (judged.verdict === 'conditional') return reasonOf({ effect: 'condition', words: judged.condition });
  return judged.verdict === 'undecided' ? judged.why : undefined;
}

const byReading = ({ manifest }: Subject, mistake: Mistake): Cell => ({
  guarantee: mistake.rule,
  scenario: STATIC,
  verdict: 'REFUTED',
  claim: 'By reading the manifests: the stated guarantee can hold.',
  severity: 'error',
  witnesses: [],
  diagnostic: { where: manifest.at(...STATED_PATH), ...mistake, severity: 'error' },
});
