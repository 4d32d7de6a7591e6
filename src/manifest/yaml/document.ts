/** Parses one document, and reports the mistakes in its text. */
import type { Diagnostic } from '../diagnostic';
import * as findings from '../findings';
import { HIDDEN, hiddenIn } from './hidden';
import type { Limits } from '../limits';
import type { Locate } from './locate';
import type { Node } from './node';
import { readYaml } from '.';

export interface LocatedDocument {
  /** Undefined if the document is empty or cannot be parsed. */
  readonly node?: Node;
  /** Locates the offsets of its nodes. */
  readonly locate: Locate;
  readonly found: readonly Diagnostic[];
}

export function readDocument(text: string, locate: Locate, limits: Limits): LocatedDocument {
  const document = readYaml(text, limits);
  if (document.problem !== undefined) {
    const { problem } = document;
    const advice = problem.name === 'syntax' ? adviceFor(text, problem.offset, locate) : undefined;
    const advised = advice === undefined ? problem : { ...problem, advice };
    return { locate, found: [findings.unreadableDocument(advised, locate(problem.offset))] };
  }
  const { node, duplicates, original, end } = document;
  const locateRead: Locate = (offset) => locate(original(offset));
  const found = duplicates.map(({ message, offset }) => findings.duplicateKey(message, locateRead(offset)));
  const unread = /^(?!\.\.\.|[ \t\r]*(?:#|$))[ \t]*/m.exec(text.slice(end));
  if (unread !== null) {
    found.push(findings.textAfterEnd(locate(end + unread.index + unread[0].length)));
  }
  if (node === undefined || node.kind === 'null') return { locate: locateRead, found };
  return { node, locate: locateRead, found };
}

/** Advice on characters that are often copied along with a manifest. */
const adviceFor = (text: string, offset: number, locate: Locate): string | undefined =>
  /^[ \t]*```/m.test(text) ? 'leave out the lines with ```, which are Markdown' : hiddenBefore(text, offset, locate);

/** With a no-break space after its colon, a key does not end for YAML, and the parser reports the next line. */
function hiddenBefore(text: string, offset: number, locate: Locate): string | undefined {
  const lineBefore = text.lastIndexOf('\n', text.lastIndexOf('\n', offset - 1) - 1) + 1;
  const near = text.slice(lineBefore, offset);
  const hidden = hiddenIn(near);
  if (hidden === undefined) return undefined;
  const { line, column } = locate(lineBefore + near.search(HIDDEN));
  return `write a space for the ${hidden} in line ${line}, column ${column}`;
}
