/** Writes a value of a program as lines of properties. `plan` compares them with those of the last release. */
import { Construct } from 'constructs';
import { listText } from '../../../manifest/properties';
import { hiddenText } from '../../../manifest/secrets/public-values';
import { factoryCallOf } from '../../validation/factory-call';
import { propertyText } from '../../../subject/database/property-text';
import { linear } from '../../../manifest/linear';

export type Property = readonly [path: string, value: string];

/** The API has no deeper value, and a cycle has no end. */
const MAX_DEPTH = 6;

export function describeValue(path: string, value: unknown, depth = 0): Property[] {
  if (value === undefined || value === null || typeof value === 'function' || depth > MAX_DEPTH) return [];
  const text = scalarText(path, value);
  if (text !== undefined) return [[path, text]];
  if (Array.isArray(value)) {
    const items = value.map((item) => scalarText(path, item));
    if (!items.includes(undefined)) return [[path, listText(items.map(String))]];
  }
  const call = factoryCallOf(value);
  if (call !== undefined) return [[path, call.method], ...describeFields(`${path}.`, call.args, depth + 1)];
  // Classes such as Cpu and Topology wrap one value.
  const fields = Object.values(value);
  const isWrapper = fields.length === 1 && !['Object', 'Array', undefined].includes(value.constructor?.name);
  if (isWrapper) return describeValue(path, fields[0], depth + 1);
  const described = describeFields(`${path}.`, value, depth + 1);
  return described.length === 0 ? [[path, '{}']] : described;
}

/** Sorted, so that the order in which a program writes them changes nothing. */
export const describeFields = (prefix: string, fields: object, depth = 0): Property[] =>
  Object.entries(fields)
    .sort(([a], [b]) => (a < b ? -1 : 1))
    .flatMap(([name, value]) => describeValue(prefix + keyText(name), value, depth));

export const keyText = (key: string): string => (/^[\w./~-]+$/.test(key) ? key : hiddenText(key));

/** By their methods, because a program may have a second copy of cdk8s. */
function scalarText(path: string, value: any): string | undefined {
  if (typeof value === 'string') return textOf(path, value);
  if (typeof value !== 'object' || value === null) return textOf(path, String(value));
  if (value.toKibibytes) return value.asString();
  if (value.toHumanString) return value.toHumanString();
  if (value.produce) return scalarText(path, value.produce());
  return Construct.isConstruct(value) || value.node ? keyText(String(value.name ?? value.node.id)) : undefined;
}

/** The AWS CDK numbers its tokens in the order of their creation. */
const textOf = (path: string, written: string): string =>
  propertyText(path, written.replace(linear(/(Token\[[^\]]*\.)\d+\]/g), '$1]'));
