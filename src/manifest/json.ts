/** A plain JSON value, as Kubernetes reads YAML. Maps are made by emptyObject. */
export type Json = null | boolean | number | string | Json[] | JsonObject;
export interface JsonObject {
  readonly [key: string]: Json | undefined;
  readonly [UNCHECKED]?: true;
}

/** Exists only for the compiler, which would otherwise accept any JsonObject for a type whose fields are optional. */
declare const UNCHECKED: unique symbol;

/** A part of each generated type. Such an object is a JsonObject, but a JsonObject becomes one only through `typed`. */
export type Checked = { readonly [UNCHECKED]?: never };

const NO_FIELDS = Object.freeze(Object.create(null) as object);

/**
 * Inherits no fields, so `constructor` and `__proto__` are keys like any other. Its prototype is an object without one:
 * V8 stores objects that have no prototype themselves as hash tables, in four times the memory.
 */
export const emptyObject = (): { [key: string]: Json | undefined } =>
  Object.create(NO_FIELDS) as { [key: string]: Json | undefined };

export function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Merges maps at any depth. Other values of the second object replace the values of the first object. */
export function deepMerge(first: JsonObject, second: JsonObject): JsonObject {
  const fields = new Map(Object.entries(first));
  for (const [name, value] of Object.entries(second)) {
    const existing = fields.get(name);
    fields.set(name, isObject(existing) && isObject(value) ? deepMerge(existing, value) : value);
  }
  return Object.fromEntries(fields);
}

/** All strings in a value, at any depth. */
export function allStrings(value: unknown): string[] {
  if (typeof value === 'string') return [value];
  return typeof value === 'object' && value !== null ? Object.values(value).flatMap(allStrings) : [];
}

/** Follows a path that is data, such as a template's `.Values.image.tag`. */
export function fieldAt(root: Json | undefined, path: readonly string[]): Json | undefined {
  let value = root;
  for (const name of path) value = isObject(value) && Object.hasOwn(value, name) ? value[name] : undefined;
  return value;
}

/** A map as it is written, for a copy in which nothing else may change. Empty for any other value. */
export const objectOrEmpty = (value: Json | undefined): JsonObject => (isObject(value) ? value : {});
