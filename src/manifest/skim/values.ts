/** Skips values. Each function returns the start of the line after the value, or UNSURE. */
import { skimBlock } from './block';
import {
  APOSTROPHE,
  CARRIAGE_RETURN,
  COLON,
  DASH,
  HASH,
  QUOTE,
  SPACE,
  UNSURE,
  isLineEnd,
  isSpaceOrLineEnd,
  meanings,
  skip,
  skipSpaces,
  decodeSpan,
} from './bytes';
import { quotedEnd, skimQuoted } from './quoted';
import { continuation, skimRest, skimText } from './rest';
import type { Source } from './rest';
import { TEMPLATE_ACTION } from '../template';

const PLAIN = meanings(':#', 'no tabs');
/** For an item between brackets. */
const ITEM = meanings(' ,[]{}:#"\'&*!|>%@`?\\', 'no tabs');
/** Characters with which a plain text cannot start, or only in some cases. */
const IS_INDICATOR = new Uint8Array(256);
for (const byte of new TextEncoder().encode('?:,[]{}#&*!|>\'"%@`')) IS_INDICATOR[byte] = 1;

const [PIPE, GREATER, COMMA, POINT, PLUS] = new TextEncoder().encode('|>,.+');
const [BRACKET, CLOSED_BRACKET, BRACE, CLOSED_BRACE] = new TextEncoder().encode('[]{}');
/** Enough bytes to recognize a template by its first action. */
const ACTION_LENGTH = 20;

/** Skips a value in a collection with this indentation. */
export function skimValue(source: Source, at: number, indentation: number): number {
  source.span = undefined;
  switch (source.bytes[at]) {
    case PIPE:
    case GREATER:
      return skimBlock(source, at, indentation);
    case QUOTE:
    case APOSTROPHE:
      return skimQuoted(source, at, indentation);
    case BRACKET:
      return skimList(source, at + 1);
    case BRACE:
      return skimBraces(source, at);
    default:
      return skimPlain(source, at, indentation);
  }
}

/**
 * Accepts only `{}`. Two opening braces and a word are an action of a template: in YAML they would be a mapping as a
 * key, which Kubernetes refuses.
 */
function skimBraces(source: Source, at: number): number {
  const { bytes, end } = source;
  if (bytes[at + 1] === CLOSED_BRACE) return skimRest(source, at + 2);
  source.isTemplate = decodeSpan(bytes, at, Math.min(at + ACTION_LENGTH, end)).search(TEMPLATE_ACTION) === 0;
  return UNSURE;
}

/** Accepts a list of scalars on one line, such as `[a, "b"]`. */
function skimList(source: Source, start: number): number {
  const { bytes, end } = source;
  let at = skipSpaces(bytes, start, end);
  while (bytes[at] !== CLOSED_BRACKET) {
    at = itemEnd(source, at);
    if (at === UNSURE) return UNSURE;
    at = skipSpaces(bytes, at, end);
    if (bytes[at] === COMMA) at = skipSpaces(bytes, at + 1, end);
    else if (bytes[at] !== CLOSED_BRACKET) return UNSURE;
  }
  return skimRest(source, at + 1);
}

function itemEnd(source: Source, start: number): number {
  const { bytes, end } = source;
  if (bytes[start] === QUOTE || bytes[start] === APOSTROPHE) return quotedEnd(source, start);
  if (bytes[start] === DASH || isInfinite(bytes, start, end)) return UNSURE;
  const at = skip(bytes, start, end, ITEM);
  return at === start ? UNSURE : at;
}

function skimPlain(source: Source, start: number, indentation: number): number {
  const { bytes, end } = source;
  const isDash = bytes[start] === DASH && isSpaceOrLineEnd(bytes, start + 1, end);
  if (IS_INDICATOR[bytes[start]] === 1 || isDash || isInfinite(bytes, start, end)) return UNSURE;
  let at = plainLineEnd(bytes, start, end);
  if (at !== UNSURE) source.span = { start, end: at, isQuoted: false };
  while (at !== UNSURE) {
    const next = isLineEnd(bytes, at, end) ? continuation(source, at, indentation) : at;
    if (next < 0) return ~next;
    if (bytes[next] === HASH) return skimText(bytes, next, end);
    source.span = undefined;
    at = plainLineEnd(bytes, next, end);
  }
  return UNSURE;
}

/** The end of a plain text on its line. A colon before a space is UNSURE, because it ends a key. */
function plainLineEnd(bytes: Uint8Array, from: number, end: number): number {
  let at = from;
  for (;;) {
    at = skip(bytes, at, end, PLAIN);
    if (at === UNSURE || isLineEnd(bytes, at, end)) return at;
    if (bytes[at] === CARRIAGE_RETURN || (bytes[at] === COLON && isSpaceOrLineEnd(bytes, at + 1, end))) return UNSURE;
    if (bytes[at] === HASH && bytes[at - 1] === SPACE) return at;
    at += 1;
  }
}

/** Whether a value is `.inf` or `.nan`, which JSON does not have. */
function isInfinite(bytes: Uint8Array, start: number, end: number): boolean {
  const point = bytes[start] === PLUS || bytes[start] === DASH ? start + 1 : start;
  if (point >= end || bytes[point] !== POINT) return false;
  return /^\.(?:inf|nan)(?:[ \r\n,\]]|$)/i.test(decodeSpan(bytes, point, Math.min(point + 5, end)));
}
