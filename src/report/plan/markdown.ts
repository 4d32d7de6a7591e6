import { isLater, rowsOf } from './rows';
import { planSummary } from './summary';
import { changesText, detailsOf, titleOf } from './text';
import { affectedBy, failsRun } from '../../plan/report';
import type { Affected, Detail, Plan } from '../../plan/report';
import { comment, fenced, folded, plainText } from '../format/markdown';
import { PLAIN } from '../format/palette';
import { harmless } from '../format/safe';
import { inWords } from '../prove/finding';

/** The plan as a comment on a pull request. Objects that fail are open, the others are folded. */
export function planMarkdown(plan: Plan): string {
  const shown = harmless(plan);
  const affected = rowsOf(affectedBy(shown));
  return comment({
    title: 'What merging this does',
    heading: ['', 'object', 'change'],
    rows: affected.map((each) => [
      `**${each.consequences[0].headline}**`,
      plainText(titleOf(each)),
      plainText(changesText(each.changes)),
    ]),
    sections: [
      ...shown.diagnostics.map((diagnostic) => `- ${plainText(inWords(diagnostic))}\n`),
      ...affected.map(section),
    ],
    end: planSummary(shown, PLAIN).map(plainText).join(' '),
  });
}

function section(affected: Affected): string {
  const { consequences } = affected;
  const details = detailsOf(consequences);
  const commands = details.flatMap((detail) => detail.commands ?? []);
  return folded(
    `${titleOf(affected)}${isLater(affected) ? ', after these steps' : ''}`,
    [...details.flatMap(detailText), ...(commands.length === 0 ? [] : ['', ...fenced(commands, 'sh')])],
    consequences.some(failsRun),
  );
}

function detailText({ label, lines }: Detail): string[] {
  if (lines.length === 1) return [`- **${label}** ${plainText(lines[0])}`];
  return [`- **${label}**`, ...lines.map((line, index) => `  ${index + 1}. ${plainText(line)}`)];
}
