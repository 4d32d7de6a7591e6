/** Skips a block of text after `|` or `>`. */
import { DASH, TAB, UNSURE, isLineEnd, skipSpaces } from './bytes';
import { skimRest, skimText } from './rest';
import type { Source } from './rest';

const PLUS = 0x2b;
const ONE = 0x31;
const NINE = 0x39;

export function skimBlock(source: Source, indicator: number, indentation: number): number {
  const { bytes } = source;
  let header = indicator + 1;
  let given = 0;
  // The header has at most one digit, for the indentation of the text, and one sign before or after it.
  if (isSign(bytes[header])) header += 1;
  if (bytes[header] >= ONE && bytes[header] <= NINE) {
    given = Math.max(indentation, 0) + bytes[header] - ONE + 1;
    header += 1;
    if (isSign(bytes[header]) && !isSign(bytes[header - 2])) header += 1;
  }
  const first = skimRest(source, header);
  return first === UNSURE ? UNSURE : skimLines(source, first, indentation, given);
}

const isSign = (byte: number): boolean => byte === DASH || byte === PLUS;

/** @param given the column in which the text starts, 0 if the first line decides */
function skimLines({ bytes, end }: Source, first: number, indentation: number, given: number): number {
  let column = given;
  let widestEmpty = 0;
  for (let line = first; line < end;) {
    const at = skipSpaces(bytes, line, end);
    if (isLineEnd(bytes, at, end)) {
      widestEmpty = Math.max(widestEmpty, at - line);
    } else {
      if (at - line <= indentation) return line;
      // Before the first line, an empty one must not be longer than its indentation. No tab may follow the indentation.
      if (column === 0 && (widestEmpty > at - line || bytes[at] === TAB)) return UNSURE;
      if (column === 0) column = at - line;
      if (at - line < column) return UNSURE;
    }
    line = skimText(bytes, at, end);
    if (line === UNSURE) return UNSURE;
  }
  return end;
}
