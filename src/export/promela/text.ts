/** Marks a line to be left out, for parts that a problem does not have. */
const LEFT_OUT = '\0';

/** Lines that are left out if they are not needed. */
export const when = (needed: boolean, lines: string): string => (needed ? lines : LEFT_OUT);

/** One line for each value, such as the options of a choice. */
export const each = <T>(values: readonly T[], line: (value: T) => string): string =>
  values.length === 0 ? LEFT_OUT : values.map(line).join('\n');

/** 0, 1, ... */
export const upTo = (count: number): number[] => Array.from({ length: count }, (_, k) => k);

/**
 * Indents lines as usual in Promela: within braces, `if` and `do`. A `skip` after a statement is redundant, except
 * after a loop at the end of a d_step, where SPIN needs it.
 */
export function laidOut(text: string): string {
  let depth = 0;
  const lines: string[] = [];
  for (const line of text
    .split('\n')
    .map((raw) => raw.trim())
    .filter((raw) => !raw.includes(LEFT_OUT))) {
    if (line === '' && depth > 0) continue;
    if (line === 'skip' && lines.at(-1)?.endsWith(';')) continue;
    if (/^(fi|od)\b/.test(line) || line.startsWith('}')) depth--;
    const shown = line.startsWith('#') ? 0 : line.startsWith('::') ? depth - 1 : depth;
    lines.push(line === '' ? '' : `${'  '.repeat(shown)}${line.startsWith('*') ? ' ' : ''}${line}`);
    if (/^[*/]/.test(line)) continue;
    if (/^(.* )?(if|do)$/.test(line)) depth++;
    depth += line.split('{').length - line.split('}').length + Number(line.startsWith('}'));
  }
  return lines
    .join('\n')
    .replace(/\n{3,}/g, '\n\n')
    .trim();
}
