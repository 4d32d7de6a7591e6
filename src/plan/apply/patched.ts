/**
 * Applies a patch to a live object, as the API server does (apimachinery,
 * util/strategicpatch/patch.go:StrategicMergePatch).
 */
import { type FieldPatch, type ItemPatch, type ListPatch, mergeKeyValue, type ObjectPatch } from './patch';
import { deepMerge } from '../../manifest/json';
import { isObject, type Json, type JsonObject } from '../../manifest/objects';

export function applyPatch(live: JsonObject, { fields, retained }: ObjectPatch): JsonObject {
  const kept = new Map(Object.entries(live).filter(([name]) => retained?.includes(name) ?? true));
  for (const [name, patch] of fields) {
    const value = patchedField(kept.get(name), patch);
    if (value === undefined) kept.delete(name);
    else kept.set(name, value);
  }
  return Object.fromEntries(kept);
}

function patchedField(live: Json | undefined, change: FieldPatch): Json | undefined {
  switch (change.kind) {
    case 'remove':
      return undefined;
    case 'set':
      return withoutNulls(change.value);
    // Removals from a missing field do not create it.
    case 'merge':
      return isObject(live) ? applyPatch(live, change.patch) : undefined;
    case 'list':
      return Array.isArray(live) ? patchedList(live, change.patch) : undefined;
  }
}

function withoutNullFields(object: JsonObject): JsonObject {
  const fields = new Map<string, Json>();
  for (const [name, value] of Object.entries(object)) {
    if (value !== null && value !== undefined) fields.set(name, withoutNulls(value));
  }
  return Object.fromEntries(fields);
}

/** A null in a patch removes a field. A new value has nothing to remove, so the null itself is dropped. */
function withoutNulls(value: Json): Json {
  if (Array.isArray(value)) return value.map(withoutNulls);
  return isObject(value) ? withoutNullFields(value) : value;
}

function patchedList(live: readonly Json[], { mergeKey, items, order }: ListPatch): Json[] {
  const deleted = new Set(items.filter(({ kind }) => kind === 'delete').map(({ key }) => key));
  const list = live.filter((item) => !deleted.has(mergeKeyValue(item, mergeKey)));
  for (const item of items) if (item.kind !== 'delete') patchItem(list, item, mergeKey);
  return inOrder(list, live, order, mergeKey);
}

/** Only the first item of a key is changed. */
function patchItem(list: Json[], item: Exclude<ItemPatch, { kind: 'delete' }>, mergeKey: string): void {
  const at = list.findIndex((candidate) => mergeKeyValue(candidate, mergeKey) === item.key);
  const found = list[at];
  if (item.kind === 'change') {
    // If an item occurred twice, one patch can delete and change it. Then it is created again from the change.
    if (found === undefined) list.push(applyPatch({ [mergeKey]: item.key }, item.patch));
    else if (isObject(found)) list[at] = applyPatch(found, item.patch);
  } else if (isObject(found) && isObject(item.value)) {
    // A second item with the same key is merged into the first.
    list[at] = deepMerge(found, withoutNullFields(item.value));
  } else if (found === undefined) {
    list.push(withoutNulls(item.value));
  }
}

/**
 * Items of the manifest keep its order, and items that only the live object has keep their relative position
 * (normalizeElementOrder).
 */
function inOrder(list: readonly Json[], live: readonly Json[], order: readonly Json[], mergeKey: string): Json[] {
  const key = (item: Json): Json => mergeKeyValue(item, mergeKey);
  const places = new Map(live.map((item, index) => [key(item), index]).reverse() as [Json, number][]);
  const named = order
    .filter((item, index) => order.indexOf(item) === index)
    .flatMap((each) => list.filter((item) => key(item) === each));
  const others = list.filter((item) => !order.includes(key(item)));
  const all: Json[] = [];
  while (named.length + others.length > 0) {
    const [place, next] = [others, named].map(([item]) => (item === undefined ? undefined : places.get(key(item))));
    const isOther = named.length === 0 || (place !== undefined && next !== undefined && place < next);
    all.push((isOther ? others : named).shift()!);
  }
  return all;
}
