/** Follows the structure of a document line by line: the open collections, and the fields that identify an object. */
import {
  APOSTROPHE,
  COLON,
  DASH,
  HASH,
  QUOTE,
  UNSURE,
  afterLineEnd,
  isLineEnd,
  isSpaceOrLineEnd,
  skipSpaces,
  decodeSpan,
} from './bytes';
import type { Keys } from './keys';
import { skimRest, skimText } from './rest';
import type { Source, Span } from './rest';
import { skimValue } from './values';
import { WORDS, resolveScalar } from '../yaml/scalar';

export interface Lines extends Source {
  readonly keys: Keys;
  /** The columns of the open collections, the outermost first. Index 0 is the document itself. */
  readonly columns: Int32Array;
  /** For each open collection: the number of the mapping, or SEQUENCE. */
  readonly mappings: Int32Array;
  depth: number;
  /** The number of the last mapping. */
  lastMapping: number;
  /** Whether the last key or dash has no value yet. */
  isAwaited: boolean;
  /** The offsets of the last key, and a hash of its text. */
  readonly key: { start: number; end: number; colon: number; hash: number; isQuoted: boolean };
  /** The current top-level field. */
  field: string;
  /** The offset of the first character that is neither a space nor in a comment. */
  start: number;
  nameStart: number | undefined;
  hasItems: boolean;
  /** The dashes of the items, the column in which they stand, and the first line after the items. */
  readonly dashes: number[];
  itemsColumn: number;
  itemsEnd: number;
  hasTemplate: boolean;
  readonly names: { [Name in 'apiVersion' | 'kind' | 'name' | 'namespace']: Span | undefined };
}

/** Far deeper than manifests, and less than the reader's own limit. */
export const MAX_DEPTH = 60;
export const DOCUMENT_COLUMN = -1;
/** Stands for a sequence among the numbers of mappings. */
export const SEQUENCE = 0;
/** Longer keys are left to the reader: libyaml limits the length of a key. */
const MAX_KEY = 256;

/** The characters that the skimmer accepts in keys. */
const IN_KEY = new Uint8Array(256);
const LETTERS = 'abcdefghijklmnopqrstuvwxyz';
for (const byte of new TextEncoder().encode(`${LETTERS}${LETTERS.toUpperCase()}0123456789_./-$:`)) IN_KEY[byte] = 1;

const hashed = (hash: number, byte: number): number => Math.imul(hash ^ byte, 0x01000193);
/** Hashes of the words that are not strings in YAML, such as `true`. */
const WORD_HASHES = new Set([...WORDS.keys()].map((word) => [...new TextEncoder().encode(word)].reduce(hashed, 0)));

/**
 * Reads a line, and further ones if a value takes several. Returns the start of the next line, or UNSURE if the full
 * reader has to read the document.
 *
 * @param from the first offset to read: an item starts behind its dash
 */
export function skimLine(lines: Lines, line: number, from: number): number {
  const { bytes, end } = lines;
  let at = skipSpaces(bytes, from, end);
  if (isLineEnd(bytes, at, end)) return afterLineEnd(bytes, at, end);
  if (bytes[at] === HASH) return skimText(bytes, at, end);
  if (lines.start === UNSURE) lines.start = at;
  while (bytes[at] === DASH && isSpaceOrLineEnd(bytes, at + 1, end)) {
    if (!enterSequence(lines, at - line)) return UNSURE;
    if (lines.depth === 2 && lines.field === 'items') noteItem(lines, at, at - line);
    lines.isAwaited = true;
    at = skipSpaces(bytes, at + 1, end);
    if (isLineEnd(bytes, at, end) || bytes[at] === HASH) return skimRest(lines, at);
  }
  if (findKey(lines, at)) return enterMapping(lines, at - line) ? skimField(lines) : UNSURE;
  // A value without a key: an item of a list, or the value of a key on an earlier line.
  const column = lines.columns[lines.depth];
  if (!lines.isAwaited || at - line <= column) return UNSURE;
  lines.isAwaited = false;
  return skimValue(lines, at, column);
}

/** Closes collections down to the sequence of an item in this column, or opens a new one. */
function enterSequence(lines: Lines, column: number): boolean {
  const { columns, mappings, depth } = lines;
  const isBelowKey = column === columns[depth] && mappings[depth] !== SEQUENCE;
  if (lines.isAwaited && (column > columns[depth] || isBelowKey)) return open(lines, column, SEQUENCE);
  while (columns[lines.depth] > column) lines.depth -= 1;
  return columns[lines.depth] === column && mappings[lines.depth] === SEQUENCE;
}

function enterMapping(lines: Lines, column: number): boolean {
  const { columns, mappings } = lines;
  if (lines.isAwaited && column > columns[lines.depth]) {
    lines.lastMapping += 1;
    return open(lines, column, lines.lastMapping);
  }
  while (columns[lines.depth] > column) lines.depth -= 1;
  if (columns[lines.depth] === column && mappings[lines.depth] === SEQUENCE) lines.depth -= 1;
  return columns[lines.depth] === column && mappings[lines.depth] !== SEQUENCE;
}

function open(lines: Lines, column: number, mapping: number): boolean {
  if (lines.depth === MAX_DEPTH) return false;
  lines.depth += 1;
  lines.columns[lines.depth] = column;
  lines.mappings[lines.depth] = mapping;
  return true;
}

/** Whether a key starts here: it may be quoted, and a colon and a space or line end follow it. */
function findKey({ bytes, end, key }: Lines, from: number): boolean {
  key.isQuoted = bytes[from] === QUOTE || bytes[from] === APOSTROPHE;
  key.start = key.isQuoted ? from + 1 : from;
  let at = key.start;
  let hash = 0;
  while (at < end && IN_KEY[bytes[at]] === 1 && !(bytes[at] === COLON && isSpaceOrLineEnd(bytes, at + 1, end))) {
    hash = hashed(hash, bytes[at]);
    at += 1;
  }
  key.end = at;
  key.hash = hash;
  key.colon = key.isQuoted ? at + 1 : at;
  if (at === key.start || key.colon >= end || (key.isQuoted && bytes[at] !== bytes[from])) return false;
  return bytes[key.colon] === COLON && isSpaceOrLineEnd(bytes, key.colon + 1, end);
}

function skimField(lines: Lines): number {
  const { bytes, end, names, depth } = lines;
  const { colon, hash } = lines.key;
  if (!isTextKey(lines) || !lines.keys.add(lines.mappings[depth], hash)) return UNSURE;
  const name = depth > 2 ? undefined : noteField(lines);
  const at = skipSpaces(bytes, colon + 1, end);
  lines.isAwaited = isLineEnd(bytes, at, end) || bytes[at] === HASH;
  if (lines.isAwaited) return name === undefined ? skimRest(lines, at) : UNSURE;
  const next = skimValue(lines, at, lines.columns[depth]);
  if (name === undefined) return next;
  names[name] = lines.span;
  return lines.span === undefined ? UNSURE : next;
}

/** Whether the last key is a string, and not a number or a word such as `true`. */
function isTextKey({ bytes, key: { start, end, hash, isQuoted } }: Lines): boolean {
  if (end - start > MAX_KEY || bytes[start] === COLON) return false;
  if (isQuoted) return true;
  if (bytes[start] > COLON) return !WORD_HASHES.has(hash);
  return resolveScalar('', decodeSpan(bytes, start, end)).kind === 'string';
}

/** Records fields that matter. Returns the name under which the value of the last key has to be kept, if any. */
function noteField(lines: Lines): keyof Lines['names'] | undefined {
  const { bytes, depth } = lines;
  const { start, end, isQuoted } = lines.key;
  const key = decodeSpan(bytes, start, end);
  if (depth === 1) {
    if (lines.field === 'items') lines.itemsEnd = start - (isQuoted ? 1 : 0) - lines.columns[1];
    lines.field = key;
    if (key === 'items') lines.hasItems = true;
    return key === 'apiVersion' || key === 'kind' ? key : undefined;
  }
  if (lines.field === 'spec' && key === 'template') lines.hasTemplate = true;
  if (lines.field !== 'metadata' || (key !== 'name' && key !== 'namespace')) return undefined;
  if (key === 'name') lines.nameStart = isQuoted ? start - 1 : start;
  return key;
}

function noteItem(lines: Lines, dash: number, column: number): void {
  lines.dashes.push(dash);
  lines.itemsColumn = column;
}
