/**
 * Cuts a file into documents, as kubectl does before it parses YAML. They stay bytes, because most are never parsed.
 */
import type { Location } from './diagnostic';
import type { Locate } from './yaml/locate';
import { once } from './once';
import { byteLineStarts, type Decoded, decodeUtf8, lineStarts, positionAt } from './text';

export interface ManifestFile {
  /** As it is shown: relative to the folder in which the command runs. */
  readonly path: string;
  readonly bytes: Uint8Array;
}

/** The part of a file that is a document, in bytes. The end is exclusive. */
export interface DocumentRange {
  readonly kind: 'document';
  readonly start: number;
  /** The columns before it in its first line: an item of a list is read like a document, from behind its dash. */
  readonly column: number;
  /** More columns before it, which do not count as indentation: those before an item in JSON. */
  readonly columnsBefore?: number;
  readonly end: number;
  /** The number of lines before it in the file. */
  readonly linesBefore: number;
}

/** The items of a block sequence, whose dashes are all in one column. */
export interface Items {
  readonly dashes: readonly number[];
  readonly column: number;
  readonly end: number;
}

/** A line that starts with `---` and goes on with more than a comment. */
export interface BadSeparator extends Omit<DocumentRange, 'kind' | 'end'> {
  readonly kind: 'separator';
  readonly found: string;
}

const LINE_FEED = 0x0a;
const DASH = 0x2d;

/**
 * Cuts at lines that start with `---`. Only spaces and a comment may follow; anything else kubectl refuses
 * (apimachinery, pkg/util/yaml/decoder.go:YAMLReader).
 */
export function* cut(bytes: Uint8Array): Generator<DocumentRange | BadSeparator> {
  let document = { start: 0, column: 0, linesBefore: 0 };
  let linesBefore = 0;
  for (let line = 0; line < bytes.length; linesBefore += 1) {
    const next = nextLine(bytes, line);
    if (next - line >= '---'.length && bytes[line] === DASH && bytes[line + 1] === DASH && bytes[line + 2] === DASH) {
      yield { kind: 'document', ...document, end: line };
      const found = new TextDecoder().decode(bytes.subarray(line + '---'.length, next)).trim();
      if (found !== '' && !found.startsWith('#'))
        yield { kind: 'separator', found, start: line, column: 0, linesBefore };
      document = { start: next, column: 0, linesBefore: linesBefore + 1 };
    }
    line = next;
  }
  yield { kind: 'document', ...document, end: bytes.length };
}

/** The documents with their texts, for files other than manifests. */
export const documentsIn = (bytes: Uint8Array): { readonly place: DocumentRange; readonly text: string }[] =>
  [...cut(bytes)].flatMap((place) => {
    if (place.kind !== 'document') return [];
    return [{ place, text: new TextDecoder().decode(bytes.subarray(place.start, place.end)) }];
  });

/** A loop, because Buffer.indexOf takes three times as long for short lines. */
function nextLine(bytes: Uint8Array, from: number): number {
  let at = from;
  while (at < bytes.length && bytes[at] !== LINE_FEED) at += 1;
  return Math.min(at + 1, bytes.length);
}

export interface OpenFile {
  /** The location of a byte in a document. Only ASCII may precede it in its line. */
  readonly locationOf: (document: Omit<DocumentRange, 'kind' | 'end'>, offset: number) => Location;
  readonly decodeDocument: (document: DocumentRange) => Decoded;
  /** Locates offsets in the text of a document. */
  readonly locatorOf: (document: DocumentRange, text: string) => Locate;
}

export function open({ path, bytes }: ManifestFile): OpenFile {
  const placeIn = (
    { linesBefore, columnsBefore = 0 }: Omit<DocumentRange, 'kind' | 'end'>,
    { line, column }: { readonly line: number; readonly column: number },
  ): Location => ({ file: path, line: linesBefore + line, column: line === 1 ? column + columnsBefore : column });
  return {
    locationOf: (document, offset) => {
      const firstLine = document.start - document.column;
      return placeIn(document, positionAt(byteLineStarts(bytes.subarray(firstLine, offset)), offset - firstLine));
    },
    decodeDocument: ({ start, column, end }) => {
      const decoded = decodeUtf8(bytes.subarray(start, end), start);
      return column === 0 || 'problem' in decoded ? decoded : { text: ' '.repeat(column) + decoded.text };
    },
    locatorOf: (document, text) => {
      const starts = once(() => lineStarts(text));
      return (offset) => placeIn(document, positionAt(starts(), offset));
    },
  };
}

/** The items of a list, each as a document of its own. */
export function* itemsOf(bytes: Uint8Array, list: DocumentRange, items: Items): Generator<DocumentRange> {
  let line = list.start;
  let linesBefore = list.linesBefore;
  for (const [index, dash] of items.dashes.entries()) {
    for (; line <= dash - items.column; linesBefore += 1) line = nextLine(bytes, line);
    const end = index + 1 < items.dashes.length ? items.dashes[index + 1] - items.column : items.end;
    yield { kind: 'document', start: dash + 1, column: items.column + 1, end, linesBefore: linesBefore - 1 };
  }
}
