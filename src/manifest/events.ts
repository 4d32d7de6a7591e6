/**
 * Makes js-yaml parse what libyaml accepts. js-yaml follows YAML 1.2, and refuses two things that manifests in use
 * have:
 *
 * - inside brackets and quotes, lines without indentation, such as a closing bracket in the first column;
 * - text after the end of the first document, which Kubernetes ignores (decode.go:parser.parse).
 *
 * js-yaml reports where it stopped. The text is changed there, and parsed again.
 */
import { YAMLException, parseEvents } from 'js-yaml';
import type { Event } from 'js-yaml';
import { firstLine } from './yaml/first-document';
import type { Limits } from './limits';
import { failure } from './yaml/problem';

export interface Parsed {
  readonly events: readonly Event[];
  /** The text to which the offsets of the events refer. */
  readonly text: string;
  /** Converts such an offset to one in the original text. */
  readonly original: (offset: number) => number;
}

/** More than any indentation that the depth limit allows. */
const INDENTATION = ' '.repeat(64);

export function eventsOf(text: string, limits: Limits): Parsed {
  /** The offsets of indented lines in the repaired text, ascending. */
  const indented: number[] = [];
  const original = (offset: number) => offset - INDENTATION.length * indented.filter((line) => line < offset).length;
  let repaired = text;
  for (let reread = 0; ; reread += repaired.length) {
    const result = tryEvents(repaired, limits);
    if ('events' in result) return { ...result, text: repaired, original };
    const { reason, position } = result;
    const isBudgetLeft = reread + repaired.length <= limits.rereadLength;
    const line = startOfLine(repaired, position);
    if (
      isBudgetLeft &&
      reason === 'deficient indentation' &&
      isBlank(repaired.slice(line, position)) &&
      indented.at(-1) !== line
    ) {
      repaired = repaired.slice(0, line) + INDENTATION + repaired.slice(line);
      indented.push(line);
    } else if (
      isBudgetLeft &&
      reason === 'end of the stream or a document separator is expected' &&
      hasEnded(repaired, position)
    ) {
      repaired = repaired.slice(0, position);
    } else {
      throw unreadable(reason, original(position));
    }
  }
}

function tryEvents(
  text: string,
  limits: Limits,
): { readonly events: Event[] } | { readonly reason: string; readonly position: number } {
  try {
    // The parser's own depth counts nodes, not collections, so it gets more; decoding applies the limit exactly.
    return { events: parseEvents(text, { maxDepth: limits.depth + 2 }) };
  } catch (error) {
    if (!(error instanceof YAMLException)) throw error;
    return { reason: error.reason, position: error.mark?.position ?? 0 };
  }
}

function unreadable(reason: string, offset: number): Error {
  // js-yaml quotes a tag, which can be a password that begins with an exclamation mark.
  const [message] = /\btag\b/.test(reason) ? reason.split(/: | "/) : [reason];
  if (!reason.startsWith('nesting exceeded')) return failure({ name: 'syntax', message, offset });
  return failure({
    name: 'limit',
    message: 'collections are nested too deeply',
    offset,
    advice: 'flatten the document',
  });
}

/** Whether the document's one value has ended here: after the bracket that closes it, or left of where it began. */
function hasEnded(text: string, position: number): boolean {
  if (position >= text.length) return false;
  const line = firstLine(text, /^[ \t]*(?:#.*|%.*|---[ \t]*)?$/);
  const before = line + (/^(?:---)?[ \t\ufeff]*/.exec(text.slice(line))?.[0].length ?? 0);
  if (text[before] === '{' || text[before] === '[') return position > before;
  return position - startOfLine(text, position) < before - startOfLine(text, before);
}

function startOfLine(text: string, offset: number): number {
  return Math.max(text.lastIndexOf('\n', offset - 1), text.lastIndexOf('\r', offset - 1)) + 1;
}

function isBlank(text: string): boolean {
  return /^[ \t]*$/.test(text);
}
