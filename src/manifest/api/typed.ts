/** The edge between JSON of any shape and typed objects. */
import { allStructs, isRequired, parseShape, type Scalar, type Shape } from './schema';
import type { Structs } from './types';
import { emptyObject, isObject, type Json, type JsonObject } from '../json';

interface StructCheck {
  readonly shapes: ReadonlyMap<string, Shape>;
  readonly required: ReadonlyMap<string, Shape>;
  readonly results: WeakMap<JsonObject, JsonObject>;
}

const NO_FIELDS: JsonObject = Object.freeze(emptyObject());

/**
 * A value as a struct, such as `typed(raw, 'Deployment').spec?.replicas`. Each object is checked once. Never throws:
 *
 * - A field of another type is left out, and so is null. Unknown fields stay.
 * - A required field that is missing, and an item of another type in a list, get the zero value of their type.
 * - In a list or map of strings, other values become text, such as the label `version: 1`.
 *
 * The value is not changed, and only parts that do not fit are copied. It is admission that reports such parts.
 */
export function typed<Name extends keyof Structs>(value: Json | undefined, struct: Name): Structs[Name] {
  const object = isObject(value) ? value : NO_FIELDS;
  const check = structCheck(struct);
  let result = check.results.get(object);
  if (result === undefined) {
    result = fitStruct(object, check);
    check.results.set(object, result);
  }
  // The types are generated from the same structs.
  return result as Structs[Name];
}

const checks = new Map<string, StructCheck>();

function structCheck(struct: string): StructCheck {
  const known = checks.get(struct);
  if (known !== undefined) return known;
  const shapes = new Map<string, Shape>();
  const required = new Map<string, Shape>();
  for (const field of allStructs().get(struct)!.values()) {
    const shape = parseShape(field.type);
    shapes.set(field.name, shape);
    if (isRequired(struct, field)) required.set(field.name, shape);
  }
  const check = { shapes, required, results: new WeakMap<JsonObject, JsonObject>() };
  checks.set(struct, check);
  return check;
}

/** Undefined if the value has another type. */
function fit(value: Json | undefined, shape: Shape): Json | undefined {
  switch (shape.kind) {
    case 'scalar':
      return fitScalar(value, shape.name);
    case 'struct':
      return isObject(value) ? fitStruct(value, structCheck(shape.name)) : undefined;
    case 'map':
      return isObject(value) ? mapFields(value, (item) => fitItem(item, shape.item)) : undefined;
    case 'list':
      return Array.isArray(value) ? fitList(value, shape.item) : undefined;
  }
}

function fitScalar(value: Json | undefined, scalar: Scalar): Json | undefined {
  const isNumberOrString = typeof value === 'string' || typeof value === 'number';
  switch (scalar) {
    case 'any':
      return value;
    case 'object':
      return isObject(value) ? value : undefined;
    case 'numberOrString':
      return isNumberOrString ? value : undefined;
    case 'version':
      return isNumberOrString ? String(value) : undefined;
    default:
      return typeof value === scalar ? value : undefined;
  }
}

function fitStruct(object: JsonObject, { shapes, required }: StructCheck): JsonObject {
  let result = mapFields(object, (value, name) => {
    const shape = shapes.get(name);
    return shape === undefined ? value : fit(value, shape);
  });
  for (const [name, shape] of required) {
    if (result[name] === undefined) result = Object.assign(emptyObject(), result, { [name]: zeroValue(shape) });
  }
  return result;
}

function fitList(list: Json[], shape: Shape): Json[] {
  const items = list.map((item) => fitItem(item, shape));
  return items.every((item, index) => item === list[index]) ? list : items;
}

/** An item is never left out, so that indexes still locate the others. */
function fitItem(item: Json, shape: Shape): Json {
  const fitted = fit(item, shape);
  if (fitted !== undefined) return fitted;
  const takesText = shape.kind === 'scalar' && (shape.name === 'string' || shape.name === 'numberOrString');
  return takesText && item !== null ? JSON.stringify(item) : zeroValue(shape);
}

/** Returns the same object if no field changes. A field that becomes undefined is left out. */
function mapFields(object: JsonObject, change: (value: Json, name: string) => Json | undefined): JsonObject {
  let copy: ReturnType<typeof emptyObject> | undefined;
  for (const name of Object.keys(object)) {
    const value = object[name];
    const changed = value === undefined ? undefined : change(value, name);
    if (changed !== undefined && changed === value) continue;
    copy ??= Object.assign(emptyObject(), object);
    if (changed === undefined) delete copy[name];
    else copy[name] = changed;
  }
  return copy ?? object;
}

const ZERO_SCALARS: { readonly [scalar in Scalar]: Json } = {
  string: '',
  version: '',
  number: 0,
  numberOrString: 0,
  boolean: false,
  object: NO_FIELDS,
  any: null,
};

function zeroValue(shape: Shape): Json {
  if (shape.kind === 'scalar') return ZERO_SCALARS[shape.name];
  if (shape.kind === 'struct') return fitStruct(NO_FIELDS, structCheck(shape.name));
  return shape.kind === 'list' ? [] : NO_FIELDS;
}
