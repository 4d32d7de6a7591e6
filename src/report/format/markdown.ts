import { inert } from './safe';

/** A comment on a pull request, or a summary of a CI job: a table, sections that fold, and a last line. */
export interface Comment {
  readonly title: string;
  readonly heading: readonly string[];
  readonly rows: readonly (readonly string[])[];
  readonly sections: readonly string[];
  readonly end: string;
}

/** GitHub refuses comments of more than 65,536 characters; a marker and a link have to fit too. */
export const MOST_CHARACTERS = 65_000;

/** With more rows, the table alone would fill the comment. */
const MOST_ROWS = 200;

/** Renders a comment. If it is too long, the last sections are left out. */
export function comment({ title, heading, rows, sections, end }: Comment): string {
  const cells = (row: readonly string[]): string => `| ${row.join(' | ')} |`;
  const more = rows.length - MOST_ROWS;
  const lines = [
    `### ${title}`,
    '',
    ...(rows.length === 0
      ? []
      : [cells(heading), cells(heading.map(() => '---')), ...rows.slice(0, MOST_ROWS).map(cells)]),
    ...(more > 0 ? [`\n${more} more are in the log of this job.`] : []),
    '',
  ];
  const last = `${end}\n`;
  // 100 characters are for the line that counts the sections left out.
  let charactersLeft = MOST_CHARACTERS - lines.join('\n').length - last.length - 100;
  const shown: string[] = [];
  for (const section of sections) {
    charactersLeft -= section.length + 1;
    if (charactersLeft < 0) break;
    shown.push(section);
  }
  const left = sections.length - shown.length;
  return inert(
    [
      ...lines,
      ...shown,
      ...(left === 0 ? [] : [`The details of ${left} more are in the log of this job.\n`]),
      last,
    ].join('\n'),
  );
}

export const folded = (summary: string, lines: readonly string[], isOpen: boolean): string =>
  [
    `<details${isOpen ? ' open' : ''}><summary>${plainText(summary)}</summary>`,
    '',
    ...lines,
    '',
    '</details>',
    '',
  ].join('\n');

/** Escapes everything that Markdown, HTML or GitHub would interpret: tags, links, emphasis, mentions, references. */
export const plainText = (text: string): string =>
  text.replace(/[\\`*_{}[\]<>()#+!|~@&]/g, (character) => `&#${character.charCodeAt(0)};`).replace(/:\/\//g, '&#58;//');

function mostBackticks(text: string): number {
  const runs = text.match(/`+/g) ?? [];
  return Math.max(0, ...runs.map((run) => run.length));
}

/** Code within a line, which no backtick of the text can end. Not for the cells of a table. */
export function inlineCode(text: string): string {
  const ticks = '`'.repeat(mostBackticks(text) + 1);
  const padding = ticks.length > 1 ? ' ' : '';
  return `${ticks}${padding}${text}${padding}${ticks}`;
}

/** A code block whose fence is longer than any run of backticks in the text. */
export function fenced(lines: readonly string[], language = ''): string[] {
  const fence = '`'.repeat(Math.max(2, ...lines.map(mostBackticks)) + 1);
  return [`${fence}${language}`, ...lines, fence];
}
