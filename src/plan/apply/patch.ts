/**
 * The patch that `kubectl apply` sends: it sets the fields in which the new manifest differs from the live object, and
 * removes those that only the last applied manifest has. Fields in neither manifest stay as they are (apimachinery,
 * util/strategicpatch/patch.go:CreateThreeWayMergePatch).
 */
import { type Merging, mergingOf } from './merge-keys';
import { isExactlyEqual } from '../../manifest/compare';
import { isObject, type Json, type JsonObject } from '../../manifest/json';
import { MASK } from '../../manifest/secrets/free-text';
import { isPublicItem, stepsTo } from '../../manifest/secrets/public-values';

export interface ObjectPatch {
  readonly fields: ReadonlyMap<string, FieldPatch>;
  /** If present, the object loses all other fields. */
  readonly retained?: readonly string[];
}

export type FieldPatch =
  | { readonly kind: 'set'; readonly value: Json }
  | { readonly kind: 'remove' }
  | { readonly kind: 'merge'; readonly patch: ObjectPatch }
  | { readonly kind: 'list'; readonly patch: ListPatch };

export interface ListPatch {
  readonly mergeKey: string;
  readonly items: readonly ItemPatch[];
  /** The keys of all items in the order of the new manifest. */
  readonly order: readonly Json[];
}

/** A change of the item with this key. In a list of strings, the key is the item itself. */
export type ItemPatch = { readonly key: Json } & (
  | { readonly kind: 'add'; readonly value: Json }
  | { readonly kind: 'delete' }
  | { readonly kind: 'change'; readonly patch: ObjectPatch }
);

/** kubectl fails if an item of a list lacks its merge key. */
export class NoMergeKey extends Error {}

export const isEmptyPatch = ({ fields, retained }: ObjectPatch): boolean => fields.size === 0 && retained === undefined;

/** @param applied the manifest that was applied last */
export function createPatch(applied: JsonObject, manifest: JsonObject, live: JsonObject, struct: string): ObjectPatch {
  return mergePatches(removals(applied, manifest, struct, false), changes(live, manifest, struct, false));
}

function retainedBy(
  manifest: JsonObject,
  before: JsonObject,
  fields: ReadonlyMap<string, FieldPatch>,
): Pick<ObjectPatch, 'retained'> {
  const isNeeded = fields.size > 0 || Object.keys(before).some((key) => !Object.hasOwn(manifest, key));
  return isNeeded ? { retained: Object.keys(manifest).filter((key) => manifest[key] !== null) } : {};
}

/** The fields that the live object lacks or that differ there. */
function changes(live: JsonObject, manifest: JsonObject, struct: string, retainsKeys: boolean): ObjectPatch {
  const fields = new Map<string, FieldPatch>();
  for (const [name, value] of Object.entries(manifest)) {
    const change = value === undefined ? undefined : changeOf(live[name], value, mergingOf(struct, name));
    if (change !== undefined) fields.set(name, change);
  }
  return { fields, ...(retainsKeys ? retainedBy(manifest, live, fields) : {}) };
}

function changeOf(live: Json | undefined, manifest: Json, merging: Merging): FieldPatch | undefined {
  if (isObject(live) && isObject(manifest) && !merging.isReplaced) {
    const patch = changes(live, manifest, merging.struct, merging.retainsKeys);
    return isEmptyPatch(patch) ? undefined : { kind: 'merge', patch };
  }
  if (Array.isArray(live) && Array.isArray(manifest) && merging.mergeKey !== undefined) {
    return listChange(live, manifest, merging.mergeKey, changedItems(live, manifest, merging.mergeKey, merging), true);
  }
  if (manifest === null) return live === undefined ? undefined : { kind: 'remove' };
  return isExactlyEqual(live, manifest) ? undefined : { kind: 'set', value: manifest };
}

/** The fields that only the last applied manifest has. */
function removals(applied: JsonObject, manifest: JsonObject, struct: string, retainsKeys: boolean): ObjectPatch {
  const fields = new Map<string, FieldPatch>();
  for (const [name, value] of Object.entries(applied)) {
    if (value === undefined) continue;
    const removal = Object.hasOwn(manifest, name)
      ? removalWithin(value, manifest[name], mergingOf(struct, name))
      : ({ kind: 'remove' } as const);
    if (removal !== undefined) fields.set(name, removal);
  }
  return { fields, ...(retainsKeys ? retainedBy(manifest, applied, fields) : {}) };
}

function removalWithin(applied: Json, manifest: Json | undefined, merging: Merging): FieldPatch | undefined {
  if (isObject(applied) && isObject(manifest) && !merging.isReplaced) {
    const patch = removals(applied, manifest, merging.struct, merging.retainsKeys);
    return isEmptyPatch(patch) ? undefined : { kind: 'merge', patch };
  }
  if (!Array.isArray(applied) || !Array.isArray(manifest) || merging.mergeKey === undefined) return undefined;
  return listChange(
    applied,
    manifest,
    merging.mergeKey,
    removedItems(applied, manifest, merging.mergeKey, merging),
    false,
  );
}

function listChange(
  before: readonly Json[],
  manifest: readonly Json[],
  mergeKey: string,
  items: readonly ItemPatch[],
  ordered: boolean,
): FieldPatch | undefined {
  const order = manifest.map((item) => mergeKeyValue(item, mergeKey));
  const isReordered =
    ordered &&
    before.length > 0 &&
    !isExactlyEqual(
      before.map((item) => mergeKeyValue(item, mergeKey)),
      order,
    );
  return items.length > 0 || isReordered ? { kind: 'list', patch: { mergeKey, items, order } } : undefined;
}

export function mergeKeyValue(item: Json, mergeKey: string): Json {
  if (mergeKey === '') return item;
  const key = isObject(item) ? item[mergeKey] : undefined;
  if (key === undefined) {
    throw new NoMergeKey(`map: ${asGoPrints(withoutSecrets(item))} does not contain declared merge key: ${mergeKey}`);
  }
  return key;
}

/** An item without its key can be anything, such as a variable without a name. */
function withoutSecrets(value: Json, path: readonly string[] = [], previous?: Json): Json {
  if (Array.isArray(value)) return value.map((item, index) => withoutSecrets(item, path, value[index - 1]));
  if (!isObject(value)) return isPublicItem(path, value, previous) ? value : MASK;
  const fields = Object.entries(value).map(([key, field = null]) => [
    key,
    withoutSecrets(field, [...path, ...stepsTo(key, value.name)]),
  ]);
  return Object.fromEntries(fields);
}

/** Formats a value like Go's `%v`, with sorted keys and without quotes, because the message is kubectl's. */
function asGoPrints(value: Json): string {
  if (Array.isArray(value)) return `[${value.map(asGoPrints).join(' ')}]`;
  if (!isObject(value)) return value === null ? '<nil>' : String(value);
  const fields = Object.keys(value)
    .sort()
    .map((key) => `${key}:${asGoPrints(value[key] ?? null)}`);
  return `map[${fields.join(' ')}]`;
}

interface ItemPair {
  readonly key: Json;
  readonly before?: Json;
  readonly after?: Json;
}

/**
 * Pairs items of both lists by their keys. If a key occurs twice, upstream pairs from the end. So an environment
 * variable that occurred twice and now occurs once is removed completely.
 */
function pairItems(before: readonly Json[], after: readonly Json[], mergeKey: string): ItemPair[] {
  const left = sortByKey(before, mergeKey);
  const right = sortByKey(after, mergeKey);
  const pairs: ItemPair[] = [];
  for (let i = 0, j = 0; i < left.length || j < right.length;) {
    const isLeft = j >= right.length || (i < left.length && left[i].text <= right[j].text);
    const isRight = i >= left.length || (j < right.length && right[j].text <= left[i].text);
    const { key } = isLeft ? left[i] : right[j];
    pairs.push({ key, before: isLeft ? left[i++].item : undefined, after: isRight ? right[j++].item : undefined });
  }
  return pairs;
}

function sortByKey(
  list: readonly Json[],
  mergeKey: string,
): { readonly key: Json; readonly text: string; readonly item: Json }[] {
  const keyed = list.map((item) => ({
    key: mergeKeyValue(item, mergeKey),
    text: asGoPrints(mergeKeyValue(item, mergeKey)),
    item,
  }));
  return keyed.reverse().sort((a, b) => {
    if (a.text === b.text) return 0;
    if (a.text < b.text) return -1;
    return 1;
  });
}

function changedItems(
  live: readonly Json[],
  manifest: readonly Json[],
  mergeKey: string,
  { struct, retainsKeys }: Merging,
): ItemPatch[] {
  return pairItems(live, manifest, mergeKey).flatMap(({ key, before, after }): ItemPatch[] => {
    if (after === undefined) return [];
    if (before === undefined) return [{ key, kind: 'add', value: after }];
    if (!isObject(before) || !isObject(after)) return [];
    const patch = changes(before, after, struct, retainsKeys);
    return isEmptyPatch(patch) ? [] : [{ key, kind: 'change', patch }];
  });
}

function removedItems(
  applied: readonly Json[],
  manifest: readonly Json[],
  mergeKey: string,
  { struct, retainsKeys }: Merging,
): ItemPatch[] {
  return pairItems(applied, manifest, mergeKey).flatMap(({ key, before, after }): ItemPatch[] => {
    if (before === undefined) return [];
    if (after === undefined) return [{ key, kind: 'delete' }];
    if (!isObject(before) || !isObject(after)) return [];
    const patch = removals(before, after, struct, retainsKeys);
    return isEmptyPatch(patch) ? [] : [{ key, kind: 'change', patch }];
  });
}

/** Both patches as one. */
function mergePatches(removed: ObjectPatch, changed: ObjectPatch): ObjectPatch {
  const fields = new Map(removed.fields);
  for (const [name, change] of changed.fields) fields.set(name, mergedField(fields.get(name), change));
  const retained = changed.retained ?? removed.retained;
  return { fields, retained };
}

function mergedField(removed: FieldPatch | undefined, changed: FieldPatch): FieldPatch {
  if (removed?.kind === 'merge' && changed.kind === 'merge') {
    return { kind: 'merge', patch: mergePatches(removed.patch, changed.patch) };
  }
  if (removed?.kind !== 'list' || changed.kind !== 'list') return changed;
  return { kind: 'list', patch: { ...changed.patch, items: mergedItems(removed.patch.items, changed.patch.items) } };
}

/** Each key has one change in the result. A deletion wins. */
function mergedItems(removed: readonly ItemPatch[], changed: readonly ItemPatch[]): ItemPatch[] {
  const items = [...removed];
  for (const item of changed) {
    const at = items.findIndex(({ key }) => key === item.key);
    const before = items[at];
    if (before === undefined) {
      items.push(item);
    } else if (before.kind === 'change' && item.kind === 'change') {
      items[at] = { ...item, patch: mergePatches(before.patch, item.patch) };
    } else if (before.kind !== 'delete') {
      items.push(item);
    }
  }
  return items;
}
