/** Writes a value of a program as lines of properties. Users have these in snapshots: change them only if they are wrong. */
import { Construct } from 'constructs';
import { listText } from '../../../manifest/properties';
import { hiddenText, publicText } from '../../../manifest/public-text';
import { factoryCallOf } from '../../validation/factory-call';

export type Property = readonly [path: string, value: string];

/** Maps whose keys and values are the user's own. */
const FREE_MAP = /(?:^|\.)(?:parameters|configuration|annotations|encryptedData)\./;
/** Fields of the API that name something. Any other text is shown only if it cannot be a secret. */
const NAMING = /(?:^|\.)(?:name|path|file|time|endpoint|topology|version|image|remoteKey|\w+(?:Names?|Image|Ranges))$/;
/** Without a login in a URL, and without the signs by which Flux, Helm and resolvers find their placeholders. */
const NAME = /^[\w./:+ -]{0,200}(?:@sha256:\w+)?$/;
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
  if (typeof value !== 'object' || value === null) return String(value);
  if (value.toKibibytes) return value.asString();
  if (value.toHumanString) return value.toHumanString();
  if (value.produce) return scalarText(path, value.produce());
  return Construct.isConstruct(value) || value.node ? keyText(String(value.name ?? value.node.id)) : undefined;
}

function textOf(path: string, written: string): string {
  // The AWS CDK numbers its tokens in the order of their creation.
  const text = written.replace(/(?<=Token\[[^\]]*\.)\d+(?=\])/g, '');
  if (NAMING.test(path) && !FREE_MAP.test(path)) return NAME.test(text) ? text : hiddenText(text);
  // A line of configuration has the name of its setting in it.
  return publicText(path.endsWith('Lines') ? text : path, text);
}
