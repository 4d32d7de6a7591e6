/**
 * Finds the type and name of a document in one pass over its bytes, without building a tree. No proof needs most
 * objects of a repository, such as custom resource definitions, but a document that Kubernetes cannot read has to be
 * reported. The skimmer understands the simple YAML that generators and people nearly always write, and accepts nothing
 * that the reader (../yaml.ts) refuses. Other documents are left to the reader. benchmarks/README.md has the gain.
 */
import { UNSURE, decodeSpan } from './bytes';
import { keyTable } from './keys';
import { DOCUMENT_COLUMN, MAX_DEPTH, SEQUENCE, skimLine } from './lines';
import type { Lines } from './lines';
import type { Span } from './rest';
import type { DocumentRange, Items } from '../file';
import { resolveScalar } from '../yaml/scalar';
import { linear } from '../linear';

export interface Skimmed {
  /** `template` is a document with an action such as `{{ .Values.name }}` where a value begins: that is never YAML. */
  readonly content: 'nothing' | 'sequence' | 'mapping' | 'template';
  /** Its first byte. */
  readonly start: number;
  /** This and the next three are '' if missing. */
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly namespace: string;
  /** The first byte of the key `metadata.name`. Undefined if there is none. */
  readonly nameStart?: number;
  /** Whether there is a field `items`. If it is a sequence, `items` has its parts. */
  readonly hasItems: boolean;
  readonly items?: Items;
  /** Whether there is a `spec.template`, as in all workloads. */
  readonly hasTemplate: boolean;
}

/** Returns undefined for a document that the reader has to parse. */
export type Skim = (
  bytes: Uint8Array,
  document: Pick<DocumentRange, 'start' | 'column' | 'end'>,
) => Skimmed | undefined;

/** The tables are made once for all documents. */
export function skimmer(): Skim {
  const keys = keyTable();
  const columns = new Int32Array(MAX_DEPTH + 1);
  const mappings = new Int32Array(MAX_DEPTH + 1);
  columns[0] = DOCUMENT_COLUMN;
  let lastMapping = 0;
  return (bytes, { start, column, end }) => {
    keys.begin();
    const lines: Lines = {
      bytes,
      end,
      span: undefined,
      isTemplate: false,
      keys,
      columns,
      mappings,
      depth: 0,
      lastMapping,
      isAwaited: true,
      key: { start: 0, end: 0, colon: 0, hash: 0, isQuoted: false },
      field: '',
      start: UNSURE,
      nameStart: undefined,
      dashes: [],
      itemsColumn: 0,
      itemsEnd: end,
      hasItems: false,
      hasTemplate: false,
      names: { apiVersion: undefined, kind: undefined, name: undefined, namespace: undefined },
    };
    let content = hasMark(bytes, start) ? start + 3 : start;
    for (let line = content - column; line < end; content = line) {
      line = skimLine(lines, line, content);
      lastMapping = lines.lastMapping;
      if (line === UNSURE) return lines.isTemplate ? nameless('template', lines.start) : undefined;
    }
    return skimmed(lines);
  };
}

/** Whether the text begins with a byte order mark of UTF-8, which is not part of it. */
function hasMark(bytes: Uint8Array, start: number): boolean {
  return bytes[start] === 0xef && bytes[start + 1] === 0xbb && bytes[start + 2] === 0xbf;
}

function nameless(content: Skimmed['content'], start: number): Skimmed {
  return { content, start, apiVersion: '', kind: '', name: '', namespace: '', hasItems: false, hasTemplate: false };
}

function skimmed({ bytes, names, mappings, depth, isAwaited, ...found }: Lines): Skimmed | undefined {
  const { start, nameStart, hasItems, hasTemplate, dashes, itemsColumn, itemsEnd } = found;
  const items = dashes.length === 0 ? undefined : { dashes, column: itemsColumn, end: itemsEnd };
  // The document is empty, or a single scalar.
  if (depth === 0) return isAwaited ? nameless('nothing', start) : undefined;
  if (mappings[1] === SEQUENCE) return nameless('sequence', start);
  const apiVersion = stringIn(bytes, names.apiVersion);
  const kind = stringIn(bytes, names.kind);
  const name = stringIn(bytes, names.name);
  const namespace = stringIn(bytes, names.namespace);
  if (apiVersion === undefined || kind === undefined || name === undefined || namespace === undefined) return undefined;
  return { content: 'mapping', start, apiVersion, kind, name, namespace, nameStart, hasItems, items, hasTemplate };
}

/** Undefined if the value is not a string, such as a number. */
function stringIn(bytes: Uint8Array, span: Span | undefined): string | undefined {
  if (span === undefined) return '';
  const text = decodeSpan(bytes, span.start, span.end);
  if (span.isQuoted) return text;
  const plain = text.replace(linear(/ +$/), '');
  return resolveScalar('', plain).kind === 'string' ? plain : undefined;
}
