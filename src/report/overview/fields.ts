/** Every field of an object, with one line for each field of its spec, its pods and their containers. */
import { MIGRATED_VARIABLE } from '../../manifest/annotations';
import { isObject, type Json, type JsonObject, objectOrEmpty } from '../../manifest/json';
import { hiddenText, publicText } from '../../manifest/public-text';

/** Their fields get lines of their own. */
const OPENED = ['metadata', 'spec', 'template', 'jobTemplate', 'data', 'stringData'];
const CONTAINERS = ['containers', 'initContainers'];
/** Texts below these fields can be secrets. */
const FREE_TEXT = ['annotations', 'args', 'binaryData', 'command', 'data', 'encryptedData', 'value', 'values'];
const CHECKSUM = /^cdk8s-stateful\/(?:accounts|commands|configuration|migration|scripts|start)$/;

/** Variables by which the library holds a pod back. They name a Job by the checksum of its scripts. */
const isGate = (item: Json): boolean =>
  isObject(item) && [MIGRATED_VARIABLE, 'CDK8S_STATEFUL_'].some((start) => String(item.name).startsWith(start));

const entriesOf = (object: JsonObject): [string, Json][] =>
  Object.keys(object)
    .filter((key) => object[key] !== undefined && !CHECKSUM.test(key))
    .sort()
    .map((key) => [key, object[key]!]);

/** @param name the key or the variable that the value belongs to */
function flowText(value: Json, name: string, isFree: boolean): string {
  if (Array.isArray(value)) {
    // An argument is named by the one before it, such as `--password`.
    const nameAt = (index: number): string => (isFree ? JSON.stringify([name, value[index - 1], value[index]]) : name);
    const items = value.map((item, index) =>
      isGate(item) ? 'after a migration' : flowText(item, nameAt(index), isFree),
    );
    return `[${items.join(', ')}]`;
  }
  if (!isObject(value)) {
    const isDoubtful =
      typeof value === 'string' && (isFree || /password$|token$/i.test(name) || /\n|:\/\/.*@/.test(value));
    return isDoubtful ? publicText(name, value) : String(value);
  }
  const fields = entriesOf(value).map(([key, field]) => {
    const owner = key === 'value' ? String(value.name) : key;
    return `${key}: ${flowText(field, owner, isFree || FREE_TEXT.includes(key))}`;
  });
  return `{${fields.join(', ')}}`;
}

export function fieldLines(object: JsonObject, prefix = '', isFree = false): string[] {
  return entriesOf(object).flatMap(([key, value]) => {
    const isFreeBelow = isFree || FREE_TEXT.includes(key);
    if (OPENED.includes(key) && isObject(value)) {
      return fieldLines(value, ['metadata', 'spec'].includes(key) ? prefix : `${key}.`, isFreeBelow);
    }
    if (CONTAINERS.includes(key) && Array.isArray(value)) {
      const kind = key === 'containers' ? 'container' : 'init container';
      return value.map(objectOrEmpty).flatMap(({ name, ...fields }) => fieldLines(fields, `${kind} ${name}: `));
    }
    const text = flowText(value, key, isFreeBelow);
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
