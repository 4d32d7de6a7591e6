/** Finds the row for each changed field of a custom resource. */
import { keyOfItem, segmentsOf, valueAt } from './fields';
import type { FieldChange, FieldRule, Rows } from './resource';
import { compare, type Comparison, isIdentical, type Pair, pairByKey, same } from '../manifest/compare';
import { isObject, type Json, type JsonObject } from '../manifest/json';

export interface Match {
  readonly rule: FieldRule;
  readonly change: FieldChange;
}

export interface Changes {
  /** In the order of the rows. */
  readonly matches: readonly Match[];
  /** The paths of changed fields that no row covers. */
  readonly unknown: readonly Path[];
}

type Path = readonly string[];

export function changesOf(resource: Rows, before: JsonObject, after: JsonObject): Changes {
  const [old, now] = [before, after].map((each) => withDefaults(resource, each));
  const patterns = resource.fields.flatMap((rule) => rule.paths.map((path) => ({ rule, pattern: segmentsOf(path) })));
  const matches = new Map<string, Match>();
  const unknown = changedPaths(old, now).filter(
    (changed) =>
      !patterns.some(({ rule, pattern }, index) => {
        if (pattern.length > changed.length || pattern.some((key, at) => key !== '*' && key !== changed[at]))
          return false;
        const path = changed.slice(0, pattern.length);
        const key = JSON.stringify([index, path]);
        if (matches.has(key)) return true;
        const change = { path, from: valueAt(old, path), to: valueAt(now, path), old, new: now };
        if (rule.when?.(change) === false) return false;
        matches.set(key, { rule, change });
        return true;
      }),
  );
  const placeOf = ({ rule }: Match): number => resource.fields.indexOf(rule);
  return { matches: [...matches.values()].sort((a, b) => placeOf(a) - placeOf(b)), unknown };
}

export const sentenceOf = ({ rule: { says }, change }: Match): string =>
  typeof says === 'string' ? says : says(change);

export const withDefaults = ({ defaults = {} }: Rows, object: JsonObject): JsonObject =>
  Object.entries(defaults).reduce((result, [path, value]) => withValue(result, segmentsOf(path), value), object);

function withValue(object: JsonObject, [key, ...rest]: Path, value: Json): JsonObject {
  const own = object[key] ?? undefined;
  if (rest.length === 0) return own === undefined ? { ...object, [key]: value } : object;
  return own === undefined || isObject(own) ? { ...object, [key]: withValue(own ?? {}, rest, value) } : object;
}

/** The fields that a manifest can set. Another version of the API is the same object. */
const settable = ({ apiVersion: _version, status: _status, metadata, ...rest }: JsonObject): JsonObject => {
  const fields: JsonObject = isObject(metadata) ? metadata : {};
  const { labels = null, annotations = null, finalizers = null, ownerReferences = null } = fields;
  return { ...rest, metadata: { labels, annotations, finalizers, ownerReferences } };
};

const BY_FIELD: Comparison<Pair> = {
  isSame,
  children: ({ path, before, after }) => pairByKey({ path, before: before ?? {}, after: after ?? {} }, keyOfItem),
  // The order of a list differs, or an empty map is added or removed.
  differsItself: ({ path, before, after }) => path[0] !== 'metadata' && !(isObject(before) && isObject(after)),
};

/** The innermost fields that differ between two objects, also below a field that only one of them has. */
export const changedPaths = (before: JsonObject, after: JsonObject): Path[] =>
  compare<Pair>({ path: [], before: settable(before), after: settable(after) }, BY_FIELD).map(({ path }) => path);

/** An empty map is not a missing one in a spec: `emptyDir: {}` chooses a volume, and `selector: {}` selects all. */
function isSame(pair: Pair): boolean {
  const { path, before, after } = pair;
  const isMapInSpec = path[0] !== 'metadata' && (isObject(before) || isObject(after));
  return isMapInSpec ? isIdentical(pair) : same(before, after);
}
