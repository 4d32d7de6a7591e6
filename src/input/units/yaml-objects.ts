import { documentsIn } from '../../manifest/file';
import { isObject, type Json, type JsonObject } from '../../manifest/json';
import { readYaml, yamlValue } from '../../manifest/yaml';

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
