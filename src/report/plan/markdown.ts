/** The plan as a comment on a pull request: the verdict, the objects with the worst first, and the details. */
import { labelText } from './labels';
import { notCheckedLines } from './not-checked';
import { momentsOf, rowsOf } from './rows';
import { type LabelledSteps, labelledSteps } from './steps';
import { exitLine, hasUnknownStart, idsToAccept, planNotes } from './summary';
import { changesText, detailsOf, programDetail, shortTitle, titleOf } from './text';
import { verdictOf, worstFirst, worstOf } from './verdict';
import type { Step } from '../../advice/step';
import { EXIT } from '../../manifest/exit-code';
import { ACCEPT_TRAILER } from '../../plan/acceptance';
import { type Affected, affectedBy, isSerious, type Plan } from '../../plan/report';
import { counted } from '../format/layout';
import { comment, fenced, folded, inlineCode, plainText } from '../format/markdown';
import { harmless, inert } from '../format/safe';
import { inWords } from '../prove/finding';

/** The most restarts and unchecked parts that one line names. */
const MAX_IN_ONE_LINE = 3;
/** Further objects that fail by the same rule are folded. */
const MAX_OPEN_ALIKE = 2;

export function planMarkdown(unescaped: Plan): string {
  const plan = harmless(unescaped);
  const affected = worstFirst(affectedBy(plan));
  // Each of these needs its own commands. The same routine change in several overlays has one row.
  const serious = affected.filter(({ consequences }) => consequences.some(isSerious));
  const routine = rowsOf(affected.filter(({ consequences }) => !consequences.some(isSerious)));
  const isBump = routine.length + notCheckedLines(plan).length <= MAX_IN_ONE_LINE && routine.every(onlyRestarts);
  if (plan.exitCode === EXIT.passed && serious.length + plan.diagnostics.length === 0 && isBump)
    return oneLine(plan, routine);

  const notes = [...plan.diagnostics.map(inWords), ...planNotes(plan)].map((note) => `- ${plainText(note)}`);
  // Routine rows would push the causes of the serious ones out of sight.
  const inTable = serious.length > 0 ? serious : routine;
  return comment({
    title: plainText(verdictOf(plan)),
    heading: ['result', 'object', 'change'],
    rows: inTable.map((object) => [resultCell(object), plainText(titleOf(object)), changeCell(object)]),
    sections: [
      ...seriousSections(serious),
      ...(notes.length === 0 ? [] : ['#### Scope of this check\n', ...notes, '']),
      routineSection(routine),
    ],
    end:
      plan.exitCode === EXIT.failed && plan.internal?.readsCommits ? acceptInCommit(plan) : exitLine(plan, inlineCode),
  });
}

/** The next comment has the further ones. */
const MAX_ACCEPTANCES = 20;

function acceptInCommit(plan: Plan): string {
  const lines = idsToAccept(plan)
    .slice(0, MAX_ACCEPTANCES)
    .map((id) => `${ACCEPT_TRAILER}: ${id}=REASON`);
  const advice = 'Exit 1: change the manifests, or push a commit with this in its message, and your reason:';
  return [advice, '', ...fenced(lines, 'text')].join('\n');
}

const onlyRestarts = ({ consequences }: Affected): boolean =>
  consequences.every(({ headline }) => headline === 'ROLLS');

function oneLine(plan: Plan, restarted: readonly Affected[]): string {
  const restarts = restarted.map((object) => {
    const { changes, consequences } = object;
    const details = detailsOf(consequences).map(({ label, lines }) => `${labelText(label)}: ${lines.join(', ')}`);
    return `${shortTitle(object)}: ${changesText(changes)} (${details.join('; ')}).`;
  });
  const sentences = [...restarts, ...notCheckedLines(plan)];
  const rows = [...plan.sets, ...plan.objects];
  const unknown: string[] = [];
  if (rows.some(hasUnknownStart)) unknown.push('whether the new pods start');
  if (rows.some(({ unknownForData }) => unknownForData)) unknown.push('the effect on the data');
  if (unknown.length > 0) sentences.push(`Not known: ${unknown.join(', and ')}.`);
  if (sentences.length === 0) sentences.push(exitLine(plan));
  return inert(`**${verdictOf(plan)}.** ${plainText(sentences.join(' '))}\n`);
}

/** Such as `REJECTED, then DATA LOSS`, if the steps that replace a refused change lose data. */
function resultCell(object: Affected): string {
  const moments = momentsOf([object]).map(worstOf);
  return moments.map(({ headline, accepted }) => `**${headline}**${accepted ? ' (accepted)' : ''}`).join(', then ');
}

/** An object can be affected without a change of its own. */
function changeCell(object: Affected): string {
  const [cause] = worstOf(object).details;
  return plainText(changesText(object.changes) || (cause ? `${labelText(cause.label)}: ${cause.lines[0]}` : ''));
}

function seriousSections(objects: readonly Affected[]): string[] {
  const counts = new Map<string, number>();
  return objects.map((object) => {
    const { rule, accepted } = worstOf(object);
    const count = (counts.get(rule) ?? 0) + 1;
    counts.set(rule, count);
    const hasWarning = object.consequences.some(({ headline }) => headline === 'WARNING');
    return section(object, hasWarning || (accepted === undefined && count <= MAX_OPEN_ALIKE));
  });
}

function routineSection(objects: readonly Affected[]): string {
  if (objects.length === 0) return '';
  const lines = objects.flatMap((object) => {
    const title = [titleOf(object), changesText(object.changes)].filter(Boolean).join(': ');
    const details = detailsWithCommands(object).map((line) => `> ${line}`.trimEnd());
    return [`${resultCell(object)} ${plainText(title)}`, '', ...details, ''];
  });
  // The lines of a StatefulDatabase say what its changed property does.
  const isOpen = objects.length <= MAX_IN_ONE_LINE && objects.some(({ internal }) => internal?.isInOwnWords);
  return folded(`${counted(objects.length, 'change')} without a finding`, lines, isOpen);
}

function section(object: Affected, isOpen: boolean): string {
  const [now, afterSteps] = momentsOf([object]);
  const lines = detailsWithCommands(now);
  if (afterSteps !== undefined) lines.push('', 'After these steps:', '', ...detailsWithCommands(afterSteps));
  lines.push(...programDetail(object).flatMap(({ label, lines: [at] }) => ['', `**${label}:** ${plainText(at)}`]));
  return folded(`${worstOf(object).headline}: ${titleOf(object)}`, lines, isOpen);
}

/** Paragraphs, and not items: GitHub gives a list within a list Roman numerals. */
function detailsWithCommands({ consequences }: Affected): string[] {
  const paragraphs = labelledSteps(consequences).map(detailLines);
  return paragraphs.flatMap((lines, index) => (index === 0 ? lines : ['', ...lines]));
}

function detailLines({ label, steps }: LabelledSteps): string[] {
  const lead = `**${plainText(label)}:**`;
  if (steps.length === 1) return stepLines(steps[0], `${lead} `, '');
  const items = steps.flatMap((step, index) => {
    const number = `${index + 1}. `;
    return stepLines(step, number, ' '.repeat(number.length));
  });
  return [lead, '', ...items];
}

function stepLines({ words = 'run', commands = [] }: Step, lead: string, indent: string): string[] {
  const block = commands.length === 0 ? [] : fenced(commands, 'sh');
  return [`${lead}${plainText(words)}`, ...block.map((line) => `${indent}${line}`)];
}
