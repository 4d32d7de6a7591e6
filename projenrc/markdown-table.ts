export type Cells = readonly (string | number)[];

const line = (cells: Cells): string => `| ${cells.join(' | ')} |`;

export const code = (text: string): string => `\`${text}\``;

export function markdownTable(head: Cells, rows: readonly Cells[]): string {
  return [line(head), `|${'---|'.repeat(head.length)}`, ...rows.map(line)].join('\n');
}
