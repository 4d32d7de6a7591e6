import type { Diagnostic } from '../../manifest/diagnostic';
import { documentsIn, open } from '../../manifest/file';
import { isObject, type Json, type JsonObject } from '../../manifest/json';
import { LIMITS } from '../../manifest/limits';
import { readYaml, yamlValue } from '../../manifest/yaml';
import { readDocument } from '../../manifest/yaml/document';

/** The documents in a file that can be parsed. Mistakes are reported when the file is read as a manifest. */
export function documentValues(text: string): Json[] {
  const values = documentsIn(new TextEncoder().encode(text)).map((document) => yamlValue(document.text));
  return values.filter((value) => value !== undefined);
}

/** The first mistake that keeps a document of the file from being parsed. */
export const mistakeIn = (text: string): string | undefined =>
  documentsIn(new TextEncoder().encode(text)).flatMap((document) => readYaml(document.text).problem?.message ?? [])[0];

/** The documents that are mappings. */
export const objectsIn = (text: string): JsonObject[] => documentValues(text).filter(isObject);

/** The same mistake, in a sentence that names the file. */
export function syntaxError(file: string, text: string): string | undefined {
  const mistake = mistakeIn(text);
  return mistake && `${file} is not valid YAML: ${mistake}`;
}

/** Whether a finding says that text could not be parsed. */
export const isSyntaxError = ({ rule }: Diagnostic): boolean => SYNTAX_RULES.includes(rule);

const SYNTAX_RULES: readonly string[] = [
  'syntax',
  'limit',
  'alias',
  'tag',
  'key',
  'merge',
  'number',
  'unread',
  'separator',
  'encoding',
].map((name) => `manifest/${name}`);

/** The first text of a file that cannot be parsed, as it is reported for a manifest. */
export function findSyntaxError(path: string, text: string): Diagnostic | undefined {
  const bytes = new TextEncoder().encode(text);
  const { locatorOf } = open({ path, bytes });
  return documentsIn(bytes)
    .flatMap((document) => readDocument(document.text, locatorOf(document.place, document.text), LIMITS).found)
    .find(({ rule }) => rule !== 'manifest/duplicate-key');
}
