/** The lines of source that a report shows below a finding, without the values that are not known to be harmless. */
import { MASK, maskSpans, maskText, type Span } from './free-text';
import { isPublicItem, isPublicValue, stepsTo } from './public-values';
import type { Json } from '../json';
import { LIMITS } from '../limits';
import { lineStarts } from '../text';
import { readYaml } from '../yaml';
import { type Node, toValue } from '../yaml/node';

export interface SourceLine {
  readonly text: string;
  /** The place of the finding in it, from 1. */
  readonly column: number;
}

/** The keys and the public values of a document, and the hidden values. */
interface Parts {
  readonly shown: Span[];
  readonly hidden: Span[];
}

function addParts(node: Node, path: readonly string[], isSecret: boolean, parts: Parts, previous?: Node): void {
  if (node.kind === 'sequence') {
    node.items.forEach((item, index) => addParts(item, path, isSecret, parts, node.items[index - 1]));
  } else if (node.kind === 'mapping') {
    const scalar = (key: string): Json | undefined => scalarOf(node.entries.get(key)?.value);
    for (const [name, { key, value }] of node.entries) {
      parts.shown.push([key.start, key.end]);
      const holdsSecrets = scalar('kind') === 'Secret' && ['data', 'stringData'].includes(name);
      addParts(value, [...path, ...stepsTo(name, scalar('name'))], isSecret || holdsSecrets, parts);
    }
  } else {
    const isPublic = !isSecret && isPublicItem(path, toValue(node), scalarOf(previous));
    // The name of an option stays.
    const [option = ''] = node.kind === 'string' && !isSecret ? (/^--[a-z][\w.-]{0,99}=/.exec(node.value) ?? []) : [];
    const valueStart = isPublic ? node.end : node.start + option.length;
    parts.shown.push([node.start, valueStart]);
    parts.hidden.push([valueStart, node.end]);
  }
}

const scalarOf = (node: Node | undefined): Json | undefined =>
  node === undefined || node.kind === 'mapping' || node.kind === 'sequence' ? undefined : toValue(node);

/** The document around a line, and the offset of the line in it. */
function documentAround(lines: readonly string[], index: number): { readonly text: string; readonly offset: number } {
  let first = index;
  while (first > 0 && !lines[first - 1].startsWith('---')) first -= 1;
  let last = index;
  while (last + 1 < lines.length && !lines[last + 1].startsWith('---')) last += 1;
  const text = lines.slice(first, last + 1).join('\n');
  return { text, offset: lineStarts(text.replaceAll('\r', ' '))[index - first] };
}

/** The hidden parts of a line of valid YAML: values, and a comment. Undefined if the document cannot be parsed. */
function hiddenInDocument(lines: readonly string[], index: number): Span[] | undefined {
  const { text, offset } = documentAround(lines, index);
  if (text.length > LIMITS.bytesPerDocument || lines[index].startsWith('---')) return undefined;
  const document = readYaml(text);
  const end = offset + lines[index].length;
  if (document.problem !== undefined || document.node?.kind !== 'mapping' || document.end < end) return undefined;
  const parts: Parts = { shown: [], hidden: [] };
  addParts(document.node, [], false, parts);
  // 0 for a character of no key or value, such as that of a comment, or of the first of two values with one key.
  const marks = new Uint8Array(end - offset);
  for (const [mark, spans] of [parts.shown, parts.hidden].entries()) {
    for (const span of spans) marks.fill(mark + 1, ...span.map((at) => Math.max(0, document.original(at) - offset)));
  }
  const hidden: [number, number][] = [];
  let isOpen = false;
  for (const [at, mark] of marks.entries()) {
    if (mark === 1 || /\s/.test(lines[index][at])) {
      isOpen &&= mark !== 1;
    } else if (mark === 0 && /[-:,[\]{}|>#"']/.test(lines[index][at])) {
      isOpen = false;
    } else {
      if (isOpen) hidden.at(-1)![1] = at + 1;
      else hidden.push([at, at + 1]);
      isOpen = true;
    }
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

/** @param line from 1 */
export function publicYamlLine(lines: readonly string[], line: number, column: number): SourceLine {
  const text = lines[line - 1];
  const spans =
    hiddenInDocument(lines, line - 1) ??
    hiddenInBrokenLine(text, /\b(?:data|stringData|annotations)"?:/.test(documentAround(lines, line - 1).text));
  return withSpansMasked(text, column, spans);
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
