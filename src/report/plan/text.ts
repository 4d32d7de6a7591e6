import { labelText } from './labels';
import { rowsOf } from './rows';
import { planSummary } from './summary';
import { affectedBy, failsRun, isSerious, qualifiedName } from '../../plan/report';
import type { Affected, Consequence, Detail, Plan } from '../../plan/report';
import { presentWidth, wrap } from '../format/layout';
import { PLAIN, type Palette } from '../format/palette';
import { harmless, join } from '../format/safe';
import { place, warning } from '../prove/finding';

/** The width of the first column: of headlines, and of labels below them. */
const COLUMN = 10;

/** The plan as text: objects with consequences, and a summary. */
export function planText(plan: Plan, palette: Palette = PLAIN): string {
  const shown = harmless(plan);
  const affected = rowsOf(affectedBy(shown));
  const width = Math.max(0, ...affected.map((each) => titleOf(each).length).filter(leavesRoom)) + 2;
  const blocks = [
    ...shown.diagnostics.map((diagnostic) => warning(diagnostic, palette)),
    ...affected.map((each) => affectedLines(each, width, palette)),
  ];
  return join([...blocks.flatMap((lines) => [...lines, '']), ...planSummary(shown, palette)]);
}

/** After a longer title, such as one with a release, the changes get a line of their own. */
const leavesRoom = (length: number): boolean => COLUMN + length <= 0.6 * presentWidth();

function affectedLines(affected: Affected, width: number, palette: Palette): string[] {
  const { changes, consequences } = affected;
  const [{ headline }] = consequences;
  const paint = consequences.some(failsRun) ? palette.bad : palette.strong;
  const title = `${headline.padEnd(COLUMN)}${headline.length < COLUMN ? '' : '  '}${titleOf(affected)}`;
  const [first, ...rest] = leavesRoom(titleOf(affected).length)
    ? wrap(changesText(changes), title + ' '.repeat(width - titleOf(affected).length))
    : [title, ...(changes.length === 0 ? [] : detailLines({ label: 'changes', lines: [changesText(changes)] }))];
  return [
    `${paint(headline)}${first.slice(headline.length)}`,
    ...rest,
    ...[...detailsOf(consequences), ...programDetail(affected)].flatMap(detailLines),
  ];
}

/** The line to change, if the checker has run the program. A routine change needs none. */
export const programDetail = ({ consequences, where }: Affected): Detail[] =>
  where.program !== undefined && consequences.some(isSerious) ? [{ label: 'at', lines: [place(where)] }] : [];

/** An object of the same name can be in several units. */
export const titleOf = ({
  kind,
  unit,
  ...named
}: Pick<Affected, 'kind' | 'name' | 'namespace' | 'unit' | 'internal'>): string =>
  `${kind === undefined ? '' : `${kind} `}${qualifiedName(named)}${unit === undefined ? '' : ` (${unit})`}`;

/** For a heading: with the unit only if another unit has the same object. */
export const shortTitle = (affected: Affected): string =>
  titleOf(affected.internal?.needsUnit ? affected : { ...affected, unit: undefined });

/** A consequence in one line. */
export function headlineOf(
  { headline, afterSteps, details }: Consequence,
  { changes }: Pick<Affected, 'changes'>,
): string {
  // Its row only says that it comes after the steps.
  const words = afterSteps ? details[0].lines : changes;
  return words.length === 0 ? headline : `${headline}: ${words.join(', ')}`;
}

/** Further changes are only counted. */
const MOST_CHANGES = 4;

export function changesText(changes: readonly string[]): string {
  const more = changes.length - MOST_CHANGES;
  return more <= 1 ? changes.join(', ') : [...changes.slice(0, MOST_CHANGES), `${more} more`].join(', ');
}

export function detailsOf(consequences: readonly Consequence[]): Detail[] {
  return consequences.flatMap(({ rule, details, accepted }) => [
    ...details,
    ...(accepted === undefined ? [] : [{ label: 'accepted', lines: [`${rule}: ${accepted}`] }]),
  ]);
}

/** Several lines are steps. A command stays on one line, so that it can be copied. */
function detailLines({ label, lines, commands = [] }: Detail): string[] {
  const lead = `  ${labelText(label).padEnd(COLUMN - 1)} `;
  return lines.flatMap((line, index) => {
    const start = index === 0 ? lead : ' '.repeat(lead.length);
    const first = lines.length === 1 ? start : `${start}${index + 1}. `;
    return commands.includes(line) ? [`${first}${line}`] : wrap(line, first);
  });
}
