/** The comparison of two objects. A caller says which values are equal, and which items of lists belong together. */
import { isObject, type Json } from './json';

/** The two values at one path. A side that lacks the path is undefined. */
export interface Pair<Key = string> {
  readonly path: readonly Key[];
  readonly before?: Json;
  readonly after?: Json;
}

export interface Comparison<P> {
  readonly isSame: (pair: P) => boolean;
  /** The pairs of fields or items. Undefined if the values differ as a whole. */
  readonly children: (pair: P) => readonly P[] | undefined;
  /** Whether values differ although none of their children does, as lists in another order. @default - they do not */
  readonly differsItself?: (pair: P) => boolean;
}

/** The innermost pairs that differ. */
export function compare<P extends Pair<unknown>>(pair: P, comparison: Comparison<P>): P[] {
  if (comparison.isSame(pair)) return [];
  const children = comparison.children(pair);
  if (children === undefined) return [pair];
  const differences = children.flatMap((child) => compare(child, comparison));
  return differences.length === 0 && comparison.differsItself?.(pair) ? [pair] : differences;
}

/** Identifies an item of a list, such as a container by its name. */
export type ItemKey = (item: Json) => string | undefined;

/** The fields of a map, or the items of a list in which each has a key of its own. */
export function childrenByKey(value: Json | undefined, itemKey?: ItemKey): ReadonlyMap<string, Json> | undefined {
  const children = new Map<string, Json>();
  if (isObject(value)) {
    for (const [name, field] of Object.entries(value)) {
      if (field !== undefined) children.set(name, field);
    }
    return children;
  }
  if (!Array.isArray(value) || itemKey === undefined) return undefined;
  for (const item of value) {
    const key = itemKey(item);
    if (key === undefined || children.has(key)) return undefined;
    children.set(key, item);
  }
  return children;
}

/** Pairs the children with the same key, in the order of `before`. Without `itemKey`, lists have no children. */
export function pairByKey<Key>(pair: Pair<Key>, itemKey?: ItemKey): Pair<Key | string>[] | undefined {
  const before = childrenByKey(pair.before, itemKey);
  const after = childrenByKey(pair.after, itemKey);
  if (before === undefined || after === undefined) return undefined;
  const keys = new Set([...before.keys(), ...after.keys()]);
  return [...keys].map((key) => ({ path: [...pair.path, key], before: before.get(key), after: after.get(key) }));
}

/** Equality to the byte: the order of keys counts, and an empty map is not a missing one. */
export const isIdentical = ({ before, after }: Pair<unknown>): boolean =>
  before === after || JSON.stringify(before) === JSON.stringify(after);

/**
 * Deep equality, whatever the order of keys. An empty map or list equals a missing one, as in apimachinery's
 * equality.Semantic.
 */
export function same(a: Json | undefined, b: Json | undefined): boolean {
  if (isEmpty(a) && isEmpty(b)) return true;
  if (Array.isArray(a) && Array.isArray(b)) {
    return a.length === b.length && a.every((item, index) => same(item, b[index]));
  }
  if (isObject(a) && isObject(b)) {
    return [...new Set([...Object.keys(a), ...Object.keys(b)])].every((key) => same(a[key], b[key]));
  }
  return a === b;
}

function isEmpty(value: Json | undefined): boolean {
  return (
    value === undefined ||
    value === null ||
    (Array.isArray(value) && value.length === 0) ||
    (isObject(value) && Object.keys(value).length === 0)
  );
}

/** Deep equality as kubectl sees it: the order of keys is ignored, but an empty list is not a missing one. */
export function isExactlyEqual(a: Json | undefined, b: Json | undefined): boolean {
  if (Array.isArray(a) && Array.isArray(b)) {
    return a.length === b.length && a.every((item, index) => isExactlyEqual(item, b[index]));
  }
  if (!isObject(a) || !isObject(b)) return a === b;
  const keys = Object.keys(a);
  return (
    keys.length === Object.keys(b).length &&
    keys.every((key) => Object.hasOwn(b, key) && isExactlyEqual(a[key], b[key]))
  );
}
