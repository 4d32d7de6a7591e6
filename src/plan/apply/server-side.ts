/**
 * Server-side apply with forced conflicts, as Flux and Argo CD send it (structured-merge-diff, merge/update.go:Apply).
 * The tool's field manager owns the fields of the old manifest, and loses those that the new one lacks. All others
 * stay: the defaults, which have no manager, and the fields of controllers, such as the volume of a claim.
 */
import { isObject, type Json, type JsonObject, objectOrEmpty } from '../../manifest/json';
import type { PlanError } from '../report';
import { type Merging, mergingOf } from './merge-keys';

/** Structs and maps with one owner, which are replaced as a whole: `+structType` and `+mapType` in k8s.io/api. */
const ATOMIC = new Set([
  'LabelSelector',
  'NodeSelector',
  'ObjectFieldSelector',
  'ResourceFieldSelector',
  'ConfigMapKeySelector',
  'SecretKeySelector',
  'LocalObjectReference',
  'TypedLocalObjectReference',
  'PodSpec.nodeSelector',
  'ServiceSpec.selector',
]);

/** Lists whose items have a second key beside the key of a strategic merge patch (`+listMapKey`), with its default. */
const SECOND_KEYS: { readonly [mergeKey: string]: readonly [field: string, unset: string] | undefined } = {
  containerPort: ['protocol', 'TCP'],
  port: ['protocol', 'TCP'],
  topologyKey: ['whenUnsatisfiable', ''],
};

/** As the API server prints it, such as `[name="MODE"]`. */
function itemKey(item: Json, mergeKey: string): string {
  if (!isObject(item)) return `[=${JSON.stringify(item)}]`;
  const first = `${mergeKey}=${JSON.stringify(item[mergeKey] ?? '')}`;
  const [field, unset] = SECOND_KEYS[mergeKey] ?? [];
  return field === undefined ? `[${first}]` : `[${first},${field}=${JSON.stringify(item[field] ?? unset)}]`;
}

/** @param owned the manifest that the same field manager applied last */
export function mergeOnServer(live: JsonObject, owned: JsonObject, manifest: JsonObject, struct: string): JsonObject {
  const merged = new Map(Object.entries(live).filter(([name]) => !Object.hasOwn(owned, name)));
  for (const [name, value] of Object.entries(manifest)) {
    if (value === undefined) continue;
    const merging = mergingOf(struct, name);
    const isAtomic = ATOMIC.has(merging.struct) || ATOMIC.has(`${struct}.${name}`);
    merged.set(name, isAtomic ? value : mergeField(live[name], owned[name], value, merging));
  }
  return Object.fromEntries(merged);
}

function mergeField(live: Json | undefined, owned: Json | undefined, value: Json, merging: Merging): Json {
  const { struct, mergeKey } = merging;
  // Unlike in a patch, null removes only what the manager owns: `rollingUpdate: null` leaves the defaults.
  if (isObject(live) && (isObject(value) || value === null)) {
    const merged = mergeOnServer(live, objectOrEmpty(owned), value ?? {}, struct);
    if (Object.keys(merged).length > 0) return merged;
    return Object.keys(live).length > 0 ? null : value;
  }
  if (mergeKey === undefined || !Array.isArray(live) || !Array.isArray(value)) return value;
  const byKey = (items: readonly Json[]) => new Map(items.map((item) => [itemKey(item, mergeKey), item]));
  const liveItems = byKey(live);
  const ownedItems = byKey(Array.isArray(owned) ? owned : []);
  const newItems = byKey(value);
  const items = [...newItems].map(([key, item]) => mergeField(liveItems.get(key), ownedItems.get(key), item, merging));
  for (const [key, item] of liveItems) {
    if (!ownedItems.has(key) && !newItems.has(key)) items.push(item);
  }
  return items;
}

/** The server refuses a list with the same key twice, such as a variable (typed/validate.go:visitListItems). */
export function duplicateErrors(value: Json | undefined, struct: string, path = ''): PlanError[] {
  if (!isObject(value) || struct === '') return [];
  const errors: PlanError[] = [];
  for (const [name, inner] of Object.entries(value)) {
    const { struct: innerStruct, mergeKey } = mergingOf(struct, name);
    const field = `${path}.${name}`;
    if (mergeKey === undefined || !Array.isArray(inner)) {
      errors.push(...duplicateErrors(inner, innerStruct, field));
      continue;
    }
    for (const [key, items] of Map.groupBy(inner, (item) => itemKey(item, mergeKey))) {
      if (items.length > 1) errors.push({ field, reason: DUPLICATE_KEY, message: `duplicate entries for key ${key}` });
      errors.push(...duplicateErrors(items[0], innerStruct, field + key));
    }
  }
  return errors;
}

export const DUPLICATE_KEY = 'DuplicateKey';
