/** Bytes to text, offsets in it to lines and columns, and the order of texts. */

export type Decoded =
  | { readonly text: string }
  | { readonly problem: string; readonly offset: number; readonly advice: string };

/**
 * What go-yaml reads: UTF-8 with or without a byte order mark, and UTF-16 with one
 * (readerc.go:yaml_parser_determine_encoding).
 */
function encodingOf([first, second]: Uint8Array): 'utf-8' | 'utf-16le' | 'utf-16be' {
  if (first === 0xff && second === 0xfe) return 'utf-16le';
  return first === 0xfe && second === 0xff ? 'utf-16be' : 'utf-8';
}

export const isUtf16 = (bytes: Uint8Array): boolean => encodingOf(bytes) !== 'utf-8';

/** The text of a file in which to search, or to quote. Invalid bytes become replacement characters. */
export const searchableText = (bytes: Uint8Array): string => new TextDecoder(encodingOf(bytes)).decode(bytes);

/** @param before the number of bytes before these in their file */
export function decodeUtf8(bytes: Uint8Array, before = 0): Decoded {
  try {
    return { text: new TextDecoder(encodingOf(bytes), { fatal: true }).decode(bytes) };
  } catch {
    const advice = 'save the file as UTF-8';
    if (isUtf16(bytes)) return { problem: 'invalid UTF-16', offset: 0, advice };
    const repaired = new TextEncoder().encode(new TextDecoder('utf-8', { ignoreBOM: true }).decode(bytes));
    const offset = bytes.findIndex((byte, at) => byte !== repaired[at] || at === bytes.length - 1);
    return { problem: `invalid UTF-8 at byte ${before + offset}`, offset, advice };
  }
}

/**
 * The length of the well-formed UTF-8 sequence that starts here, 0 where none does (Unicode 15, table 3-7). Go replaces
 * each invalid byte, where TextDecoder replaces a whole sequence.
 */
export function sequenceLength(bytes: Uint8Array, index: number): 0 | 1 | 2 | 3 | 4 {
  const first = bytes[index];
  if (first < 0x80) return 1;
  if (first < 0xc2 || first > 0xf4) return 0;
  const second = bytes[index + 1];
  const lowest = first === 0xe0 ? 0xa0 : first === 0xf0 ? 0x90 : 0x80;
  const highest = first === 0xed ? 0x9f : first === 0xf4 ? 0x8f : 0xbf;
  if (!(second >= lowest && second <= highest)) return 0;
  if (first < 0xe0) return 2;
  if (!isContinuation(bytes[index + 2])) return 0;
  if (first < 0xf0) return 3;
  return isContinuation(bytes[index + 3]) ? 4 : 0;
}

/** Whether a byte of UTF-8 is not the first of its character. */
export const isContinuation = (byte: number): boolean => byte >= 0x80 && byte <= 0xbf;

/** The offsets at which the lines of a text start: after a line feed, a carriage return, or both. */
export function lineStarts(text: string): number[] {
  const starts = [0];
  if (text.includes('\r')) for (const match of text.matchAll(/\r\n|\n|\r/g)) starts.push(match.index + match[0].length);
  else for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) starts.push(at + 1);
  return starts;
}

/** The same for bytes of UTF-8. */
export function byteLineStarts(bytes: Uint8Array): number[] {
  const starts = [0];
  for (let at = 0; at < bytes.length; at += 1) {
    if (bytes[at] === 0x0a || (bytes[at] === 0x0d && bytes[at + 1] !== 0x0a)) starts.push(at + 1);
  }
  return starts;
}

/** Line and column of an offset, both from 1. */
export function positionAt(
  starts: readonly number[],
  offset: number,
): { readonly line: number; readonly column: number } {
  let low = 0;
  let high = starts.length - 1;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if (starts[middle] <= offset) low = middle;
    else high = middle - 1;
  }
  return { line: low + 1, column: offset - starts[low] + 1 };
}

/** Go sorts the bytes of UTF-8, which is by code point; JavaScript sorts UTF-16 code units. */
export function byCodePoint(a: string, b: string): number {
  let index = 0;
  while (index < a.length && a.charCodeAt(index) === b.charCodeAt(index)) index += 1;
  return (a.codePointAt(index) ?? -1) - (b.codePointAt(index) ?? -1);
}
