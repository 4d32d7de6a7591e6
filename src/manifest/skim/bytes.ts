/** Scans runs of UTF-8 bytes by table. */
import { sequenceLength } from '../text';

/** Returned instead of an offset for text that the skimmer does not understand. */
export const UNSURE = -1;

export const TAB = 0x09;
const LINE_FEED = 0x0a;
export const CARRIAGE_RETURN = 0x0d;
export const SPACE = 0x20;
export const QUOTE = 0x22;
export const HASH = 0x23;
export const APOSTROPHE = 0x27;
export const DASH = 0x2d;
export const COLON = 0x3a;

const ORDINARY = 0;
const STOP = 1;
const MULTIBYTE = 2;
const REFUSED = 3;
export type Meanings = Uint8Array;

/**
 * A table for `skip`, which stops at line breaks and at the characters in `stops`. Tabs are refused where YAML gives
 * them a meaning.
 */
export function meanings(stops: string, tabs: 'tabs' | 'no tabs'): Meanings {
  const table = new Uint8Array(256).fill(MULTIBYTE, 0x80).fill(REFUSED, 0, SPACE);
  table[0x7f] = REFUSED;
  table[TAB] = tabs === 'tabs' ? ORDINARY : REFUSED;
  for (const stop of `\r\n${stops}`) table[stop.charCodeAt(0)] = STOP;
  return table;
}

/** The offset of the next byte that stops the text, or the end. */
export function skip(bytes: Uint8Array, from: number, end: number, table: Meanings): number {
  let at = from;
  while (at < end) {
    const meaning = table[bytes[at]];
    if (meaning === STOP) return at;
    const length = meaning === ORDINARY ? 1 : meaning === MULTIBYTE ? textLength(bytes, at) : 0;
    if (length === 0) return UNSURE;
    at += length;
  }
  return at;
}

/**
 * The length of a character beyond ASCII. 0 for a control character, a line break of YAML 1.1 and a byte order mark,
 * which are not only text.
 */
function textLength(bytes: Uint8Array, at: number): number {
  const length = sequenceLength(bytes, at);
  const first = bytes[at];
  const second = bytes[at + 1];
  const third = bytes[at + 2];
  const isControl = first === 0xc2 && second < 0xa0;
  const isSeparator = first === 0xe2 && second === 0x80 && (third === 0xa8 || third === 0xa9);
  const isMark = first === 0xef && ((second === 0xbb && third === 0xbf) || (second === 0xbf && third >= 0xbe));
  return isControl || isSeparator || isMark ? 0 : length;
}

export function skipSpaces(bytes: Uint8Array, from: number, end: number): number {
  let at = from;
  while (at < end && bytes[at] === SPACE) at += 1;
  return at;
}

/** Whether a line ends here: at a line feed, with or without a carriage return before it. */
export function isLineEnd(bytes: Uint8Array, at: number, end: number): boolean {
  if (at >= end || bytes[at] === LINE_FEED) return true;
  return bytes[at] === CARRIAGE_RETURN && at + 1 < end && bytes[at + 1] === LINE_FEED;
}

export function isSpaceOrLineEnd(bytes: Uint8Array, at: number, end: number): boolean {
  return isLineEnd(bytes, at, end) || bytes[at] === SPACE;
}

/** The start of the next line, from where one ends. */
export function afterLineEnd(bytes: Uint8Array, at: number, end: number): number {
  return at >= end ? end : at + (bytes[at] === LINE_FEED ? 1 : 2);
}

const DECODER = new TextDecoder('utf-8', { ignoreBOM: true });

export function decodeSpan(bytes: Uint8Array, start: number, end: number): string {
  return DECODER.decode(bytes.subarray(start, end));
}
