/** ConfigMaps and Secrets: where the pods of a template read them, and what is in them. */
import type { Json, JsonObject, WrittenObject } from '../manifest/objects';
import { isObject } from '../manifest/objects';
import { list, object, text } from '../manifest/values';
import { type ConfigKind, IN_ENVIRONMENTS, IN_VARIABLES, IN_VOLUMES, valuesOf } from '../subject/names/configs';

export interface Reference {
  readonly kind: ConfigKind;
  readonly name: string;
  /** Files are updated within a minute or so. Variables and a `subPath` keep their values until the pod restarts. */
  readonly as: 'variables' | 'files';
  /** Absent if the pod reads all keys. */
  readonly keys?: readonly string[];
  /** The keys that the pod names, and does not start without. */
  readonly required?: readonly string[];
  /** Whether the pod also starts without it. */
  readonly isOptional: boolean;
}

/** The fields that refer to a ConfigMap or Secret, such as `configMapKeyRef`. */
const FIELDS = new Map<string, Pick<Reference, 'kind' | 'as'>>([
  ...[...IN_VARIABLES, ...IN_ENVIRONMENTS].map(([field, kind]) => [field, { kind, as: 'variables' }] as const),
  ...IN_VOLUMES.map(([field, kind]) => [field, { kind, as: 'files' }] as const),
]);

/** All references of a pod, at any depth. */
export function configReferences(pod: JsonObject): Reference[] {
  const { volumes: _, ...others } = pod;
  const mounts = ['initContainers', 'containers'].flatMap((field) =>
    list(pod, field).flatMap((container) => list(container, 'volumeMounts')),
  );
  return [
    ...referencesIn(others),
    ...list(pod, 'volumes').flatMap((volume) => {
      const paths = mounts
        .filter((mount) => text(mount, 'name') === text(volume, 'name'))
        .map((mount) => text(mount, 'subPath'));
      // The kubelet skips volumes that no container mounts.
      if (paths.length === 0) return [];
      return referencesIn(volume).map((reference) =>
        paths.includes('') ? reference : onlyPaths(reference, volume, paths),
      );
    }),
  ];
}

function referencesIn(value: Json | undefined): Reference[] {
  if (Array.isArray(value)) return value.flatMap((item) => referencesIn(item as Json));
  if (!isObject(value)) return [];
  return Object.entries(value).flatMap(([field, inner]) => {
    const found = FIELDS.get(field);
    const name = isObject(inner) ? (inner.name ?? inner.secretName) : undefined;
    if (found === undefined || !isObject(inner) || typeof name !== 'string') return referencesIn(inner);
    const items = Array.isArray(inner.items) ? list(inner, 'items').map((item) => text(item, 'key')) : undefined;
    const keys = typeof inner.key === 'string' ? [inner.key] : items;
    return [{ ...found, name, isOptional: inner.optional === true, ...(keys && { keys, required: keys }) }];
  });
}

/** A mount with a `subPath` reads only the key behind it, and only when the pod starts. */
function onlyPaths(reference: Reference, volume: JsonObject, paths: readonly string[]): Reference {
  const items = ['configMap', 'secret'].flatMap((field) => list(object(volume, field), 'items'));
  const keys = paths.map((path) => text(items.find((item) => text(item, 'path') === path) ?? {}, 'key') || path);
  return reference.as === 'files' ? { ...reference, as: 'variables', keys } : reference;
}

/** The keys whose values differ. */
export function changedKeys(old: WrittenObject, written: WrittenObject): string[] {
  const [before, after] = [old, written].map(valuesOf);
  return [...new Set([...before.keys(), ...after.keys()])].filter((key) => before.get(key) !== after.get(key));
}

export const isKeyRead = (key: string, references: readonly Reference[]): boolean =>
  references.some(({ keys }) => keys?.includes(key) ?? true);
