/** The lines of source that a report shows below a finding, without the values that are not known to be harmless. */
import { MASK, maskSpans, maskText, type Span } from './free-text';
import { isPublicItem, isPublicValue, stepsTo } from './public-values';
import type { Json } from '../json';
import { LIMITS } from '../limits';
import { once } from '../once';
import { perObject } from '../per-object';
import { readYaml } from '../yaml';
import { type Node, toValue } from '../yaml/node';

export interface SourceLine {
  readonly text: string;
  /** The place of the finding in it, from 1. */
  readonly column: number;
}

/** What a character belongs to. A comment has no mark, and neither has the first of two values with one key. */
const [UNMARKED, SHOWN, HIDDEN] = [0, 1, 2];

type Mark = (mark: number, start: number, end: number) => void;

function markParts(node: Node, path: readonly string[], isSecret: boolean, mark: Mark, previous?: Node): void {
  if (node.kind === 'sequence') {
    node.items.forEach((item, index) => markParts(item, path, isSecret, mark, node.items[index - 1]));
  } else if (node.kind === 'mapping') {
    const scalar = (key: string): Json | undefined => scalarOf(node.entries.get(key)?.value);
    for (const [name, { key, value }] of node.entries) {
      // YAML reads the password in `value: {PASSWORD}` as a key.
      mark(scalarOf(value) === null && path.at(-1) === 'value' ? HIDDEN : SHOWN, key.start, key.end);
      const holdsSecrets = scalar('kind') === 'Secret' && ['data', 'stringData'].includes(name);
      markParts(value, [...path, ...stepsTo(name, scalar('name'))], isSecret || holdsSecrets, mark);
    }
  } else if (!isSecret && isPublicItem(path, toValue(node), scalarOf(previous))) {
    mark(SHOWN, node.start, node.end);
  } else {
    // The name of an option stays.
    const text = String(toValue(node));
    const [option = ''] = /^--[a-z][\w.-]{0,99}=/.exec(isSecret ? '' : text) ?? [];
    const quote = option !== '' && node.end - node.start === text.length + 2 ? 1 : 0;
    mark(SHOWN, node.start, node.start + quote + option.length);
    mark(HIDDEN, node.start + quote + option.length, node.end - quote);
  }
}

const scalarOf = (node: Node | undefined): Json | undefined =>
  node === undefined || node.kind === 'mapping' || node.kind === 'sequence' ? undefined : toValue(node);

/** The mark of each character of a document. Undefined if it cannot be parsed. */
function marksOf(text: string): Uint8Array | undefined {
  const document = text.length > LIMITS.bytesPerDocument ? undefined : readYaml(text);
  if (document === undefined || document.problem !== undefined || document.node?.kind !== 'mapping') return undefined;
  const marks = new Uint8Array(text.length);
  markParts(document.node, [], false, (mark, start, end) => {
    // An alias can bring a value to a public field and to a secret one.
    for (let at = document.original(start), last = document.original(end); at < last; at += 1)
      marks[at] = Math.max(marks[at], mark);
  });
  return marks;
}

interface Document {
  readonly marks: () => Uint8Array | undefined;
  readonly hasFreeKeys: () => boolean;
}

/** For each line of a file: its document, and its offset there. A document is parsed once, for its first finding. */
const placesOf = perObject((lines: readonly string[]) => {
  const places: { readonly document: Document; readonly offset: number }[] = [];
  const isSeparator = (index: number): boolean => lines[index].startsWith('---');
  for (let first = 0; first < lines.length; first = places.length) {
    let end = first + 1;
    while (!isSeparator(first) && end < lines.length && !isSeparator(end)) end += 1;
    const own = lines.slice(first, end);
    const document = {
      marks: once(() => marksOf(own.join('\n'))),
      hasFreeKeys: once(() => own.some((line) => /\b(?:data|stringData|annotations)"?:/.test(line))),
    };
    let offset = 0;
    for (const line of own) {
      places.push({ document, offset });
      offset += line.length + 1;
    }
  }
  return places;
});

/** The values and the comment that are hidden in a part of valid YAML. Its punctuation stays. */
function hiddenByMarks(text: string, marks: Uint8Array): Span[] {
  const hidden: [number, number][] = [];
  let isOpen = false;
  for (const [at, mark] of marks.entries()) {
    if (/\s/.test(text[at])) continue;
    const isHidden = mark === HIDDEN || (mark === UNMARKED && !/[-:,[\]{}|>#"']/.test(text[at]));
    if (isHidden && isOpen) hidden.at(-1)![1] = at + 1;
    else if (isHidden) hidden.push([at, at + 1]);
    isOpen = isHidden;
  }
  return hidden;
}

/** Nothing says what a line of invalid YAML belongs to, so only its first key stays, and a value that it names. */
function hiddenInBrokenLine(line: string, mayBeSecret: boolean): Span[] {
  const [start, key] = /^\s{0,200}(?:-\s{1,9})?(?:"?([\w./-]{1,253})"?:(?:\s{1,40}|$))?/.exec(line)!;
  const rest = line.slice(start.length).trimEnd();
  const value = rest.replace(/^["'[{]|["'\]}],?$/g, '');
  const isPublic = key !== undefined && !mayBeSecret && !value.includes(' ') && isPublicValue([key], value);
  return isPublic || !/\w/.test(rest) ? [] : [[start.length, start.length + rest.length]];
}

function withSpansMasked(text: string, column: number, spans: readonly Span[]): SourceLine {
  const before = spans.filter(([start]) => start < column - 1);
  const shift = before.reduce(
    (sum, [start, end]) => sum + Math.min(end, column - 1) - start - (end < column ? MASK.length : 0),
    0,
  );
  return { text: maskText(maskSpans(text, spans)), column: column - shift };
}

/** A whole manifest can be one line. No report shows more than this on each side of a finding. */
const MAX_AROUND = 1000;

/** @param line from 1 */
export function publicYamlLine(lines: readonly string[], line: number, column: number): SourceLine {
  const start = Math.max(0, column - MAX_AROUND);
  const text = lines[line - 1].slice(start, column + MAX_AROUND);
  const { document, offset } = placesOf(lines)[line - 1];
  const marks = document.marks()?.subarray(offset + start, offset + start + text.length);
  // The first of two fields with one key has no marks.
  const isMarked = marks !== undefined && (start > 0 || marks[text.search(/\w/)] !== UNMARKED);
  if (isMarked) return withSpansMasked(text, column - start, hiddenByMarks(text, marks));
  return withSpansMasked(
    text,
    column - start,
    start > 0 ? [[0, text.length]] : hiddenInBrokenLine(text, document.hasFreeKeys()),
  );
}

/** The line of a program that creates a construct. Its id stays, and a string after a key that names something. */
export function publicProgramLine(text: string, column: number): SourceLine {
  const spans: Span[] = [];
  for (let at = 0; at < text.length; at += 1) {
    if (!`'"\``.includes(text[at])) continue;
    const before = text.slice(Math.max(0, at - 80), at);
    const start = at + 1;
    for (at = start; at < text.length && text[at] !== text[start - 1];) at += text[at] === '\\' ? 2 : 1;
    const [, key = ''] = /\b(\w{1,64}) ?[:=] ?$/.exec(before) ?? [];
    const isId = /\(\w{1,64}, (?:\w{1,20}\.String\()?$/.test(before);
    if (!isId && !isPublicValue([key], text.slice(start, at))) spans.push([start, at]);
  }
  return withSpansMasked(text, column, spans);
}
