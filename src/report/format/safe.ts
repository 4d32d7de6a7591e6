import { mapLazily } from '../../prove/counterexample/lazy-counterexample';

/**
 * Characters that a terminal obeys or hides. Names, images and annotations may come from a stranger's pull request, and
 * are printed on a maintainer's terminal.
 *
 * These are controls (they move the cursor and set the clipboard), format characters (bidirectional overrides,
 * zero-width and tag characters, soft hyphens), line and paragraph separators, halves of surrogate pairs, the Hangul
 * fillers (invisible letters), and all spaces that only look like the ordinary one.
 */
const HIDDEN = /[\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Cs}\u{115F}\u{1160}\u{3164}\u{FFA0}]|(?! )\p{Zs}/gu;

const PRINTABLE = /^[ -~]*$/;

/** `##[error]` and `##vso[task.setvariable]`, which runners obey wherever they stand. */
const COMMAND = /##(?=\w*\[)/g;

/** The longest string that is printed whole, in UTF-16 code units: a manifest may hold a name of a megabyte. */
export const MAX_TEXT = 1000;

/** Shows every character that a terminal or a CI runner would obey, or a terminal would hide, as `\u{..}`. */
export function visible(text: string): string {
  // Most texts are plain ASCII, and this test is faster.
  const shown = PRINTABLE.test(text)
    ? text
    : text.replace(HIDDEN, (character) => `\\u{${character.codePointAt(0)!.toString(16)}}`);
  return shown.includes('##') ? shown.replace(COMMAND, '#\\u{23}') : shown;
}

/** Makes a user's text harmless for a terminal: visible, on one line, and of limited length. */
export function safe(text: string): string {
  return text.length <= MAX_TEXT ? visible(text) : `${visible(text.slice(0, MAX_TEXT))}... (${text.length} characters)`;
}

/**
 * Makes every string of a record harmless. Each function that prints a record begins with this, so that no name is
 * missed.
 */
export function harmless<T>(record: T): T {
  return mapStrings(record, safe, new Map()) as T;
}

/**
 * Returns unchanged objects as they are, so that the report on a thousand sets is not in memory twice.
 *
 * @param known the objects mapped so far: reports on sets of one kind share most of their objects
 */
function mapStrings(value: unknown, change: (text: string) => string, known: Map<object, unknown>): unknown {
  if (typeof value === 'string') return change(value);
  if (typeof value !== 'object' || value === null) return value;
  const mapped =
    known.get(value) ??
    mapLazily(value, (part) => mapStrings(part, change, known) as typeof part) ??
    mapItems(value, change, known);
  known.set(value, mapped);
  return mapped;
}

function mapItems(value: object, change: (text: string) => string, known: Map<object, unknown>): object {
  const items: readonly unknown[] = Object.values(value);
  const changed = items.map((item) => mapStrings(item, change, known));
  if (changed.every((item, at) => item === items[at])) return value;
  return Array.isArray(value) ? changed : Object.fromEntries(Object.keys(value).map((key, at) => [key, changed[at]]));
}

/**
 * Makes a text harmless for a CI runner, which obeys lines that begin with `::`, and `##[` or `##vso[` anywhere.
 * Wrapping can move any word of a message to the start of a line.
 */
export const inert = (text: string): string =>
  text.replace(/^([^\S\r\n\u2028\u2029]*):(?=:)/gm, '$1\\u{3a}').replace(COMMAND, '#\\u{23}');

/** Joins lines into a text that is harmless for a CI runner. */
export const join = (lines: readonly string[]): string => lines.map((line) => `${inert(line).trimEnd()}\n`).join('');

/** Makes JSON harmless with JSON's own escapes, so that parsers get the original text. */
export function safeJson(json: string): string {
  return json
    .replace(HIDDEN, (character) =>
      character === '\n'
        ? character
        : Array.from({ length: character.length }, (_, i) => unit(character.charCodeAt(i))).join(''),
    )
    .replace(COMMAND, '#\\u0023');
}

function unit(code: number): string {
  return `\\u${code.toString(16).padStart(4, '0')}`;
}
