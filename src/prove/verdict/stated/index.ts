/** The cells and statements for the guarantees that a StatefulSet states. */
import type { DoubtOf } from './doubts';
import { undecidedCell } from '../named';
import { decideStated, isProved, isRefuted, type StatedAnswer, type StatedRun } from './decide';
import { remedyFor, STARTS } from './remedy';
import { GUARANTEES_ANNOTATION } from '../../../manifest/annotations';
import type { Diagnostic } from '../../../manifest/diagnostic';
import {
  MOST_STATED_LINES,
  type Stated,
  STATED_LINES,
  statedBy,
  statedText,
  UNKNOWN_STATED,
} from '../../../manifest/stated';
import type { Subject } from '../../../subject';
import { hasRangeOfKeda } from '../../../subject/keda';
import { STATED_PATH } from '../../question/guarantees/stated';
import { type Cell, STATIC, type Statement } from '../../report';
import { statedStatement } from '../../summary/stated';
import { type Answer, answersIn, renderCell } from '../decision';

export interface StatedResult {
  readonly stated?: Stated;
  readonly cells: readonly Cell[];
  readonly answers: readonly Answer[];
  /** Present if it is proved. */
  readonly statement?: Statement;
}

export function proveStated(subject: Subject, run: StatedRun, doubtOf: DoubtOf): StatedResult[] {
  const { stated, unknown } = statedBy(subject.manifest.raw);
  const mistakes = [
    ...(stated.length > MOST_STATED_LINES ? [tooMany()] : unknown.slice(0, MOST_STATED_LINES).map(unknownLine)),
    ...misplaced(subject),
  ];
  if (mistakes.length > 0) return [{ cells: mistakes.map((mistake) => byReading(subject, mistake)), answers: [] }];
  if (stated.length === 0) return [];
  const isUnplaced = isRefuted(
    decideStated(STARTS, subject, { ...run, query: { ...run.query, scenarios: ['placement'] } }),
  );
  return stated.map((each) => {
    const answer: StatedAnswer =
      isUnplaced && each.id !== STARTS.id
        ? { decisions: [], undecided: 'a pod gets no node or no volume' }
        : decideStated(each, subject, run);
    const others = stated.filter((other) => other !== each);
    const remedy = isRefuted(answer) ? remedyFor(each, others, subject, run) : undefined;
    return resultOf(subject, each, { ...answer, undecided: answer.undecided ?? doubtOf(each) }, remedy);
  });
}

const NO_REMEDY = 'no field, replica or guard that was tried helps. State less';

function resultOf(subject: Subject, stated: Stated, answer: StatedAnswer, remedy: string | undefined): StatedResult {
  const { decisions, switchedOff, undecided } = answer;
  const message = `${subject.name} does not keep its guarantee "${statedText(stated)}"`;
  const finding = { rule: stated.id, severity: 'error', message, where: subject.manifest.at(...STATED_PATH) } as const;
  const cells = decisions.map((decision): Cell => {
    const cell = renderCell(subject, decision, { scenarios: [] });
    if (cell.verdict !== 'REFUTED') return cell;
    const { reason, advice } = cell.diagnostic;
    return {
      ...cell,
      severity: 'error',
      diagnostic: {
        ...finding,
        reason,
        advice: remedy ?? (advice ? `no change is proved to help. Try this: ${advice}` : NO_REMEDY),
      },
    };
  });
  if (switchedOff !== undefined)
    cells.push(byReading(subject, { ...finding, reason: switchedOff, advice: remedy ?? NO_REMEDY }));
  else if (undecided !== undefined && !isRefuted(answer)) cells.push(undecidedCell(stated.id, undecided));
  return {
    stated,
    cells,
    // The checker of certificates reads no ScaledObject, so it would expect other scenarios.
    answers: hasRangeOfKeda(subject) ? [] : decisions.flatMap(answersIn),
    ...(isProved(answer) && { statement: statedStatement(stated, subject) }),
  };
}

type Mistake = Omit<Diagnostic, 'severity'>;

const byReading = ({ manifest }: Subject, mistake: Mistake): Cell => ({
  guarantee: mistake.rule,
  scenario: STATIC,
  verdict: 'REFUTED',
  claim: 'By reading the manifests: the stated guarantee can hold.',
  severity: 'error',
  witnesses: [],
  diagnostic: { where: manifest.at(...STATED_PATH), ...mistake, severity: 'error' },
});

const UNCHECKED = { rule: UNKNOWN_STATED, reason: 'no stated guarantee is checked until that is corrected' };

const unknownLine = (line: string): Mistake => ({
  ...UNCHECKED,
  message: `the annotation ${GUARANTEES_ANNOTATION} has a line that is no guarantee: ${line.slice(0, 100)}`,
  advice: `write one of these on each line: ${Object.values(STATED_LINES).join('; ')}. After "ready", you can add "during update, scale-down, drain"`,
});

const tooMany = (): Mistake => ({
  ...UNCHECKED,
  message: `the annotation ${GUARANTEES_ANNOTATION} has more than ${MOST_STATED_LINES} lines`,
  advice: 'keep only the strictest line of each guarantee',
});

function misplaced({ manifest }: Subject): Mistake[] {
  if (manifest.object.spec.template.metadata?.annotations?.[GUARANTEES_ANNOTATION] === undefined) return [];
  return [
    {
      ...UNCHECKED,
      message: `the annotation ${GUARANTEES_ANNOTATION} is in the pod template`,
      advice: 'move it to the metadata of the StatefulSet',
      where: manifest.at('spec', 'template', ...STATED_PATH),
    },
  ];
}
