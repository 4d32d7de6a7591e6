/**
 * Decodes and encodes objects as the API server does: apimachinery's strict JSON decoder (sigs.k8s.io/json) with Go's
 * error messages, and an encoder that writes the zero values which Go does not omit.
 */
import type { WrongField } from './field';
import { PLAIN_STRUCTS, STRUCTS } from '../manifest/api/admitted-structs';
import { type Field, type Struct, StructTable } from '../manifest/api/structs';
import type { Sentence } from '../manifest/diagnostic';
import { isObject, type Json, type JsonObject } from '../manifest/json';
import { once } from '../manifest/once';
import { parseQuantity, quantityText, roundedToMilli } from '../manifest/quantity';
import { byCodePoint } from '../manifest/text';
import type { Fields } from './values';

const structs = once(() => new StructTable(STRUCTS + PLAIN_STRUCTS));

export const structOf = (name: string): Struct | undefined => structs().get(name);

/** A value that does not have the type of its field. */
export interface Misfit extends WrongField {
  /** `json: cannot unmarshal ...`. */
  readonly message: Sentence;
}

export interface Decoded {
  readonly object: JsonObject;
  /** Only the first, as in Go. */
  readonly misfit?: Misfit;
  /** Paths of fields that the version does not have. */
  readonly unknown: readonly string[];
}

interface State {
  readonly minor: number;
  misfit?: Misfit;
  readonly unknown: string[];
}

interface Position {
  readonly path: string;
  /** The field or the key of a map, which can have dots. */
  readonly name: string;
  /** The path without list indexes and map keys, as Go's messages have it. */
  readonly field: string;
  /** The innermost struct, which Go's messages name. */
  readonly struct: string;
}

export function decode(value: JsonObject, struct: string, minor: number): Decoded {
  const decoded = decodeAsWritten(value, struct, minor);
  // The order of the fields decides which error is reported. kubectl sends all keys sorted, because Go sorts the keys
  // of maps.
  return decoded.misfit === undefined && decoded.unknown.length < 2
    ? decoded
    : decodeAsWritten(sorted(value) as JsonObject, struct, minor);
}

function sorted(value: Json | undefined): Json | undefined {
  if (Array.isArray(value)) return value.map((item) => sorted(item)!);
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.keys(value)
      .sort(byCodePoint)
      .map((key) => [key, sorted(value[key])]),
  );
}

function decodeAsWritten(value: JsonObject, struct: string, minor: number): Decoded {
  const state: State = { minor, unknown: [] };
  const object = decodeValue(value, struct, { path: '', name: '', field: '', struct }, state);
  return {
    object: isObject(object) ? object : {},
    misfit: state.misfit,
    unknown: state.unknown,
  };
}

function decodeValue(value: Json | undefined, type: string, place: Position, state: State): Json | undefined {
  if (value === null || value === undefined) return undefined;
  if (type.startsWith('*')) return decodeValue(value, type.slice(1), place, state);
  if (type.startsWith('[]')) return decodeList(value, type, place, state);
  if (type.startsWith('map[')) return decodeMap(value, type, place, state);
  const fields = structOf(type);
  if (fields === undefined) return decodeScalar(value, type, place, state);
  if (!isObject(value)) return refuse(value, type, place, state);
  const object: Fields = {};
  for (const [name, item] of Object.entries(value)) {
    const field = fields.get(name);
    const path = place.path === '' ? name : `${place.path}.${name}`;
    if (field === undefined || field.since > state.minor) {
      state.unknown.push(path);
      continue;
    }
    const decoded = decodeValue(
      item,
      field.type,
      {
        path,
        name,
        field: place.field === '' ? name : `${place.field}.${embedded(type, name, state)}${name}`,
        struct: type,
      },
      state,
    );
    if (decoded !== undefined) object[name] = decoded;
  }
  return object;
}

/** From 1.35 on, messages of sigs.k8s.io/json include the embedded struct of a field. */
function embedded(struct: string, name: string, { minor }: State): string {
  if (minor < 35) return '';
  if (struct === 'Volume' && name !== 'name') return 'VolumeSource.';
  return struct === 'Probe' && ['exec', 'httpGet', 'tcpSocket', 'grpc'].includes(name) ? 'ProbeHandler.' : '';
}

function decodeList(value: Json, type: string, place: Position, state: State): Json | undefined {
  if (!Array.isArray(value)) return refuse(value, type, place, state);
  const item = type.slice(2);
  return value.map(
    (each, index) =>
      decodeValue(each as Json, item, { ...place, path: `${place.path}[${index}]` }, state) ?? zero(item),
  );
}

function decodeMap(value: Json, type: string, place: Position, state: State): Json | undefined {
  if (!isObject(value)) return refuse(value, type, place, state);
  const item = type.slice(type.indexOf(']') + 1);
  const map: Fields = {};
  for (const [key, each] of Object.entries(value)) {
    map[key] = decodeValue(each, item, { ...place, path: `${place.path}.${key}`, name: key }, state) ?? zero(item);
  }
  return map;
}

const RANGES: { readonly [type: string]: number } = { int32: 2 ** 31, int64: 2 ** 63 };

function decodeScalar(value: Json, type: string, place: Position, state: State): Json | undefined {
  const kind = type.split('=')[0];
  switch (kind) {
    case 'int32':
    case 'int64':
      return isInteger(value, RANGES[kind]) ? value : refuse(value, type, place, state);
    case 'intOrString':
      return typeof value === 'string' || isInteger(value, RANGES.int32) ? value : refuse(value, 'int32', place, state);
    case 'quantity':
      return decodeQuantity(value, place, state);
    case 'bool':
      return typeof value === 'boolean' ? value : refuse(value, type, place, state);
    case 'string':
    case 'bytes':
      return typeof value === 'string' ? value : refuse(value, type, place, state);
    default:
      return value;
  }
}

function isInteger(value: Json, size: number): value is number {
  return typeof value === 'number' && Number.isInteger(value) && value >= -size && value < size;
}

function decodeQuantity(value: Json, { path: field, name }: Position, state: State): Json | undefined {
  const quantity = parseQuantity(typeof value === 'string' ? value.trim() : JSON.stringify(value));
  if (typeof quantity !== 'string') return quantityText(roundedToMilli(quantity));
  return keepFirst({ field, value, mistake: { kind: 'quantity', name }, message: quantity }, state);
}

function refuse(value: Json, type: string, { path, name, field, struct }: Position, state: State): undefined {
  const isNumber = typeof value === 'number' && (type === 'int32' || type === 'int64');
  const found = isNumber ? `number ${value}` : jsonType(value);
  const wanted = goType(type);
  const message = `json: cannot unmarshal ${found} into Go struct field ${struct.split('/')[0]}.${field} of type ${wanted}`;
  return keepFirst({ field: path, value, mistake: { kind: 'type', name, wanted }, message }, state);
}

function keepFirst(misfit: Misfit, state: State): undefined {
  state.misfit ??= misfit;
}

function jsonType(value: Json): string {
  if (Array.isArray(value)) return 'array';
  return typeof value === 'boolean' ? 'bool' : typeof value;
}

function goType(type: string): string {
  if (type.startsWith('*')) return goType(type.slice(1));
  if (type.startsWith('[]')) return `[]${goType(type.slice(2))}`;
  if (type === 'bytes') return '[]uint8';
  const map = /^map\[(\w*)\](.*)$/.exec(type);
  if (map !== null) return map[1] === '' ? `map[string]${goType(map[2])}` : `v1.${map[1]}`;
  if (type.startsWith('string=')) return type === 'string=UID' ? 'types.UID' : `v1.${type.slice('string='.length)}`;
  return structOf(type) === undefined ? type : `v1.${type}`;
}

function zero(type: string): Json {
  switch (type.split('=')[0]) {
    case 'string':
    case 'bytes':
      return '';
    case 'bool':
      return false;
    case 'int32':
    case 'int64':
    case 'intOrString':
      return 0;
    case 'quantity':
      return '0';
    default:
      return structOf(type) === undefined ? null : {};
  }
}

/** The empty values to write. */
interface Writes {
  /** Write a time that is not set as null. */
  readonly nullTimestamps?: boolean;
  /**
   * Write empty maps and lists. In the server's memory `labels: {}` differs from missing labels, and error messages
   * show the difference.
   */
  readonly emptyValues?: boolean;
}

/**
 * Encodes an object as the server does: an empty field is left out if its type has omitempty, and otherwise written as
 * the zero value of its type.
 */
export function encode(value: JsonObject, struct: string, writes: Writes): JsonObject {
  const object: Fields = {};
  for (const field of fieldsOf(struct)) {
    const item = value[field.name];
    // A shortcut: most fields of an object are missing.
    if (item === undefined && field.optional && !field.always && field.type !== 'time') continue;
    const written = encodeField(item, field, writes);
    if (written !== undefined) object[field.name] = written;
  }
  return object;
}

const fieldLists = new Map<string, readonly Field[]>();

function fieldsOf(struct: string): readonly Field[] {
  const known = fieldLists.get(struct) ?? [...(structOf(struct)?.values() ?? [])];
  fieldLists.set(struct, known);
  return known;
}

function encodeField(value: Json | undefined, field: Field, writes: Writes): Json | undefined {
  const { type, optional, always } = field;
  if (value === undefined || value === null) {
    if (type === 'time') return !optional || always || writes.nullTimestamps ? null : undefined;
    if (optional && !always) return undefined;
    // The server writes null for a missing list. Here it is an empty list, so that code can iterate over it: up to 1.33
    // the server accepts a set without containers.
    if (type.startsWith('[]') && !writes.emptyValues) return [];
    return structOf(type) === undefined ? zero(type) : encode({}, type, writes);
  }
  const written = encodeValue(value, type, writes);
  return optional && isOmitted(written, type, writes) ? undefined : written;
}

function isOmitted(value: Json, type: string, { emptyValues }: Writes): boolean {
  if (type.startsWith('*') || structOf(type) !== undefined) return false;
  if (Array.isArray(value)) return !emptyValues && value.length === 0;
  if (isObject(value)) return !emptyValues && Object.keys(value).length === 0;
  return value === '' || value === 0 || value === false;
}

function encodeValue(value: Json, type: string, writes: Writes): Json {
  if (type.startsWith('*')) return encodeValue(value, type.slice(1), writes);
  if (type.startsWith('[]') && Array.isArray(value)) {
    return value.map((item) => encodeValue(item as Json, type.slice(2), writes));
  }
  return isObject(value) && structOf(type) !== undefined ? encode(value, type, writes) : value;
}
