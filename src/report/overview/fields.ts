/** Every field of an object, with one line for each field of its spec, its pods and their containers. */
import { MIGRATED_VARIABLE } from '../../manifest/annotations';
import { isObject, type Json, type JsonObject, objectOrEmpty } from '../../manifest/json';
import { hiddenText, isPublicItem, stepsTo } from '../../manifest/secrets/public-values';

/** Their fields get lines of their own. */
const OPENED = ['metadata', 'spec', 'template', 'jobTemplate', 'data', 'stringData'];
const CONTAINERS = ['containers', 'initContainers'];
const CHECKSUM = /^cdk8s-stateful\/(?:accounts|commands|configuration|migration|scripts|start)$/;

/** Variables by which the library holds a pod back. They name a Job by the checksum of its scripts. */
const isGate = (item: Json): boolean =>
  isObject(item) && [MIGRATED_VARIABLE, 'CDK8S_STATEFUL_'].some((start) => String(item.name).startsWith(start));

const entriesOf = (object: JsonObject): [string, Json][] =>
  Object.keys(object)
    .filter((key) => object[key] !== undefined && !CHECKSUM.test(key))
    .sort()
    .map((key) => [key, object[key]!]);

/** @param path the fields that lead to the value, and `previous` the item before it in a list */
function flowText(value: Json, path: readonly string[], previous?: Json): string {
  if (Array.isArray(value)) {
    const items = value.map((item, index) =>
      isGate(item) ? 'after a migration' : flowText(item, path, value[index - 1]),
    );
    return `[${items.join(', ')}]`;
  }
  if (!isObject(value)) return isPublicItem(path, value, previous) ? String(value) : hiddenText(String(value));
  const fields = entriesOf(value).map(
    ([key, field]) => `${key}: ${flowText(field, [...path, ...stepsTo(key, value.name)])}`,
  );
  return `{${fields.join(', ')}}`;
}

export function fieldLines(object: JsonObject, prefix = '', above: readonly string[] = []): string[] {
  return entriesOf(object).flatMap(([key, value]) => {
    const path = [...above, key];
    if (OPENED.includes(key) && isObject(value)) {
      return fieldLines(value, ['metadata', 'spec'].includes(key) ? prefix : `${key}.`, path);
    }
    if (CONTAINERS.includes(key) && Array.isArray(value)) {
      const kind = key === 'containers' ? 'container' : 'init container';
      return value.map(objectOrEmpty).flatMap(({ name, ...fields }) => fieldLines(fields, `${kind} ${name}: `));
    }
    const text = flowText(value, path);
    return text === '{}' && key === 'annotations' ? [] : `${prefix}${key}: ${text}`;
  });
}

/** The lines of a whole object, without the fields of its title. */
export function objectLines({ apiVersion: _, kind, metadata, ...fields }: JsonObject): string[] {
  const { name: _name, namespace: _namespace, ...labels } = objectOrEmpty(metadata);
  if (kind !== 'Secret') return fieldLines({ ...labels, ...fields });
  const { data, stringData, ...rest } = fields;
  const values = entriesOf({ ...objectOrEmpty(data), ...objectOrEmpty(stringData) });
  return [
    ...fieldLines({ ...labels, ...rest }),
    ...values.map(([key, value]) => `data.${key}: ${hiddenText(String(value))}`),
  ];
}
