import { documentsIn } from '../../manifest/file';
import { toValue } from '../../manifest/node';
import { isObject, type Json, type JsonObject } from '../../manifest/objects';
import { readYaml } from '../../manifest/yaml';

/** The documents in a file that can be parsed. Mistakes are reported when the file is read as a manifest. */
export function documentValues(text: string): Json[] {
  return documentsIn(new TextEncoder().encode(text)).flatMap((document) => {
    const read = readYaml(document.text);
    return read.problem === undefined && read.node !== undefined ? [toValue(read.node)] : [];
  });
}

/** The first mistake that keeps a document of the file from being parsed. */
export const mistakeIn = (text: string): string | undefined =>
  documentsIn(new TextEncoder().encode(text)).flatMap((document) => readYaml(document.text).problem?.message ?? [])[0];

/** The documents that are mappings. */
export const objectsIn = (text: string): JsonObject[] => documentValues(text).filter(isObject);
