import { isObject, type Json, type JsonObject } from '../../src/manifest/json';
import { readDocument } from '../../src/manifest/yaml/document';
import { LIMITS } from '../../src/manifest/limits';
import { toValue } from '../../src/manifest/yaml/node';
import { skimmer } from '../../src/manifest/skim';
import type { Skimmed } from '../../src/manifest/skim';

const skim = skimmer();
export const skimmed = (text: string): Skimmed | undefined => {
  const bytes = new TextEncoder().encode(text);
  return skim(bytes, { start: 0, column: 0, end: bytes.length });
};

const objectIn = (value: Json | undefined): JsonObject => (isObject(value) ? value : {});

/** The result of the reader for a text, in the format of the skimmer. */
function whole(text: string): Partial<Skimmed> | string {
  const { node, found } = readDocument(text, () => ({ file: '', line: 1, column: 1 }), LIMITS);
  if (found.length > 0) return `refused: ${found[0].message}`;
  if (node === undefined) return { content: 'nothing' };
  const value = toValue(node);
  const start = new TextEncoder().encode(text.slice(0, node.start)).length;
  if (Array.isArray(value)) return { content: 'sequence', start };
  const { apiVersion = '', kind = '', metadata, spec, ...fields } = objectIn(value);
  const { name = '', namespace = '' } = objectIn(metadata);
  const names = { apiVersion, kind, name, namespace } as Pick<Skimmed, 'apiVersion' | 'kind' | 'name' | 'namespace'>;
  const has = { hasItems: 'items' in fields, hasTemplate: 'template' in objectIn(spec) };
  return { content: 'mapping', start, ...names, ...has };
}

/** Undefined if both agree, or if the skimmer leaves the text to the reader. */
export function difference(text: string): object | undefined {
  const answer = skimmed(text);
  if (answer === undefined) return undefined;
  const read = whole(text);
  if (answer.content === 'template') return typeof read === 'string' ? undefined : { text, answer, read };
  if (typeof read === 'string') return { text, answer, read };
  const isSame = Object.entries(read).every(([field, value]) => answer[field as keyof Skimmed] === value);
  return isSame ? undefined : { text, answer, read };
}
