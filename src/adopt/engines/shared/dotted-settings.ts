import { CORE_SCHEMA, load } from 'js-yaml';
import { isObject, type Json, type JsonObject } from '../../../manifest/json';

/**
 * The settings of a YAML file under names with dots, such as `storage.dbPath`. Undefined unless it is a mapping without
 * aliases, which could expand without bound.
 *
 * @param whole a setting whose value has to stay a mapping
 */
export function dottedSettings(text: string, whole?: string): JsonObject | undefined {
  const flattened = (value: Json | undefined, name: string): [string, Json][] => {
    if (value === null || value === undefined) return [];
    if (!isObject(value) || name === whole) return [[name, value]];
    return Object.entries(value).flatMap(([key, each]) => flattened(each, name === '' ? key : `${name}.${key}`));
  };
  try {
    const parsed = load(text, { schema: CORE_SCHEMA, maxAliases: 0 }) as Json;
    return isObject(parsed) ? Object.fromEntries(flattened(parsed, '')) : undefined;
  } catch {
    return undefined;
  }
}
