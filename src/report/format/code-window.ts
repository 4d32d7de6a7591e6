import { presentWidth } from './layout';
import type { Palette } from './palette';
import { visible } from './safe';
import { editedAt, type Location } from '../../manifest/diagnostic';
import { publicProgramLine, publicYamlLine, type SourceLine } from '../../manifest/secrets/source-line';
import { linear } from '../../manifest/linear';

/** The lines of a file, or undefined where they are not available. */
export type Source = (file: string) => readonly string[] | undefined;

function lineAt({ file, line, column, program }: Location, source: Source): SourceLine | undefined {
  if (program !== undefined) return program.internal && publicProgramLine(program.internal.code, program.column);
  const lines = source(file);
  return lines?.[line - 1] === undefined ? undefined : publicYamlLine(lines, line, column);
}

/** The line of source that a finding is about, with a mark below it, as compilers show it. */
export function codeWindow(location: Location, source: Source, palette: Palette): string[] {
  const where = editedAt(location);
  const line = lineAt(location, source);
  if (line === undefined) return [];
  const number = String(where.line);
  const gutter = ' '.repeat(number.length);
  const width = presentWidth() - number.length - 3;
  const { text, mark, length } = clip(line.text, line.column - 1, width);
  return [
    palette.faint(`${gutter} |`),
    `${palette.faint(`${number} |`)} ${text}`,
    `${palette.faint(`${gutter} |`)} ${' '.repeat(mark)}${palette.bad('^'.repeat(length))}`,
    palette.faint(`${gutter} |`),
  ];
}

/** The source from a place to the end of its line. */
export function codeAt(where: Location, source: Source): string | undefined {
  const { text, column = 1 } = lineAt(where, source) ?? {};
  return text && visible(text.slice(column - 1, column - 1 + presentWidth()).trimEnd());
}

/** Cuts out the part around the column, because a whole JSON manifest may be one line. */
function clip(line: string, column: number, width: number): { text: string; mark: number; length: number } {
  const start = column < width - 20 ? 0 : column - 20;
  const before = visible(line.slice(start, column));
  // Other kinds of space, such as U+00A0, are part of a YAML value, and stay.
  const marked = visible(line.slice(column, start + width).replace(linear(/[ \t\r]+$/), ''));
  const text = `${before}${marked}`.slice(0, width);
  const mark = Math.min(before.length, width - 1);
  return { text, mark, length: Math.max(1, text.length - mark) };
}
