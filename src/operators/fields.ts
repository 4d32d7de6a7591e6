/** Reads fields of custom resources by their paths. Rows of `resources/` are written with these functions. */
import type { FieldChange } from './resource';
import { childrenByKey } from '../manifest/compare';
import { isObject, type Json, type JsonObject } from '../manifest/json';
import { parseQuantity } from '../manifest/quantity';

/** The keys of labels and annotations have dots of their own. */
export function segmentsOf(path: string): string[] {
  const [, map, key] = /^metadata\.(labels|annotations)\.(.+)$/.exec(path) ?? [];
  return key === undefined ? path.split('.') : ['metadata', map, key];
}

/** The fields of a map, or the items of a list by their `name`, `id` or `metadata.name` if each has its own. */
export const childrenOf = (value: Json | undefined): ReadonlyMap<string, Json> | undefined =>
  childrenByKey(value, keyOfItem);

export function keyOfItem(item: Json): string | undefined {
  const key = isObject(item) ? (item.name ?? item.id ?? valueAt(item, 'metadata.name')) : undefined;
  const isKey = typeof key === 'number' || (typeof key === 'string' && key !== '');
  return isKey ? String(key) : undefined;
}

/** Undefined also for null, which the API server drops. */
export function valueAt(root: Json | undefined, path: string | readonly string[]): Json | undefined {
  const segments = typeof path === 'string' ? segmentsOf(path) : path;
  return segments.reduce<Json | undefined>((value, key) => childrenOf(value)?.get(key), root) ?? undefined;
}

/** A string, number or boolean as text. Empty for other values. */
export function textAt(root: Json | undefined, path: string | readonly string[]): string {
  const value = valueAt(root, path);
  return value === undefined || typeof value === 'object' ? '' : String(value);
}

export const numberAt = (root: Json | undefined, path: string): number => Number(textAt(root, path)) || 0;

export function itemsAt(root: Json | undefined, path: string): JsonObject[] {
  const value = valueAt(root, path);
  return Array.isArray(value) ? value.filter(isObject) : [];
}

export const nameOf = (object: JsonObject): string => textAt(object, 'metadata.name');

/** No operator runs more replicas. The limit keeps a mistyped count from exhausting memory. */
const MOST_REPLICAS = 10_000;

export const numbered = (prefix: string, count: number, first = 0, suffix = ''): string[] =>
  Array.from({ length: Math.min(count, MOST_REPLICAS) }, (_, index) => `${prefix}-${first + index}${suffix}`);

/** Below 0 if the first size is smaller. NaN if either is no quantity. */
export function compareSizes(a: Json | undefined, b: Json | undefined): number {
  const [left, right] = [a, b].map((size) => parseQuantity(textAt(size, [])));
  return typeof left === 'string' || typeof right === 'string' ? NaN : Number(left.nanos - right.nanos);
}

export const isAdded = ({ from }: FieldChange): boolean => from === undefined;
export const isRemoved = ({ to }: FieldChange): boolean => to === undefined;
export const shrinks = ({ from, to }: FieldChange): boolean => compareSizes(to, from) < 0;
export const grows = ({ from, to }: FieldChange): boolean => compareSizes(to, from) > 0;
export const isSameSize = ({ from, to }: FieldChange): boolean => compareSizes(to, from) === 0;

/** `['spec.a', 'spec.b']` for `below('spec', 'a b')`. */
export const below = (parent: string, names: string): string[] =>
  names
    .trim()
    .split(/\s+/)
    .map((name) => `${parent}.${name}`);
