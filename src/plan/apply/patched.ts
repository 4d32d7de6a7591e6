/**
 * Applies a patch to a live object, as the API server does (apimachinery,
 * util/strategicpatch/patch.go:StrategicMergePatch).
 */
import { type FieldPatch, type ItemPatch, type ListPatch, mergeKeyValue, type ObjectPatch } from './patch';
import { deepMerge, isObject, type Json, type JsonObject } from '../../manifest/json';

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
  const keyOf = (item: Json): Json => mergeKeyValue(item, mergeKey);
  const liveKeys = live.map(keyOf);
  const wasEarlier = (first: Json, second: Json): boolean => {
    const position = liveKeys.indexOf(keyOf(first));
    return position >= 0 && position < liveKeys.indexOf(keyOf(second));
  };
  const [byKey, ordered] = [Map.groupBy(list, keyOf), new Set(order)];
  const inManifest = [...ordered].flatMap((key) => byKey.get(key) ?? []);
  const onlyLive = list.filter((item) => !ordered.has(keyOf(item)));
  const merged: Json[] = [];
  while (inManifest.length > 0 && onlyLive.length > 0) {
    const source = wasEarlier(onlyLive[0], inManifest[0]) ? onlyLive : inManifest;
    merged.push(source.shift()!);
  }
  return [...merged, ...inManifest, ...onlyLive];
}
