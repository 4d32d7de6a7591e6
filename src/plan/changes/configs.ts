/** ConfigMaps and Secrets: where the pods of a template read them, and what is in them. */
import { typed } from '../../manifest/api/typed';
import type { EnvFromSource, EnvVarSource, PodSpec, Volume } from '../../manifest/api/types';
import { unique } from '../../manifest/grouped';
import { isObject, type Json } from '../../manifest/json';
import type { WrittenObject } from '../../manifest/objects';
import { allContainers } from '../../manifest/workloads';
import { type ConfigKind, valuesOf } from '../../subject/names/configs';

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

type Usage = Pick<Reference, 'kind' | 'as'>;

/** The fields that refer to a ConfigMap or Secret, such as `configMapKeyRef`. */
const FIELDS: ReadonlyMap<string, Usage> = new Map<keyof (EnvVarSource & EnvFromSource & Volume) & string, Usage>([
  ['secretKeyRef', { kind: 'Secret', as: 'variables' }],
  ['secretRef', { kind: 'Secret', as: 'variables' }],
  ['secret', { kind: 'Secret', as: 'files' }],
  ['configMapKeyRef', { kind: 'ConfigMap', as: 'variables' }],
  ['configMapRef', { kind: 'ConfigMap', as: 'variables' }],
  ['configMap', { kind: 'ConfigMap', as: 'files' }],
]);

/** All references of a pod, at any depth. */
export function configReferences({ volumes = [], ...pod }: PodSpec): Reference[] {
  const mounts = allContainers(pod).flatMap(({ volumeMounts = [] }) => volumeMounts);
  const references = referencesIn(pod);
  for (const volume of volumes) {
    const subPaths = mounts.filter(({ name }) => name === volume.name).map(({ subPath = '' }) => subPath);
    // The kubelet skips volumes that no container mounts.
    if (subPaths.length === 0) continue;
    for (const reference of referencesIn(volume)) {
      references.push(subPaths.includes('') ? reference : onlyPaths(reference, volume, subPaths));
    }
  }
  return references;
}

/** Undefined if the field is no reference. */
function readReference(field: string, value: Json | undefined): Reference | undefined {
  const usage = FIELDS.get(field);
  if (usage === undefined) return undefined;
  // Between them, these two structs have the fields of all references.
  const { secretName, items, optional = false } = typed(value, 'SecretVolumeSource');
  const { name = secretName, key } = typed(value, 'SecretKeySelector');
  if (name === undefined) return undefined;
  const keys = key === '' ? items?.map((item) => item.key) : [key];
  return { ...usage, name, isOptional: optional, keys, required: keys };
}

/** Searches at any depth, because many kinds of volumes have a `secretRef`. */
function referencesIn(value: Json | undefined): Reference[] {
  if (Array.isArray(value)) return value.flatMap(referencesIn);
  if (!isObject(value)) return [];
  return Object.entries(value).flatMap(([field, inner]) => readReference(field, inner) ?? referencesIn(inner));
}

/** A mount with a `subPath` reads only the key behind it, and only when the pod starts. */
function onlyPaths(reference: Reference, { configMap, secret }: Volume, subPaths: readonly string[]): Reference {
  if (reference.as !== 'files') return reference;
  const items = configMap?.items ?? secret?.items ?? [];
  const keys = subPaths.map((subPath) => items.find(({ path }) => path === subPath)?.key || subPath);
  return { ...reference, as: 'variables', keys };
}

/** The keys whose values differ. */
export function changedKeys(before: WrittenObject, after: WrittenObject): string[] {
  const oldValues = valuesOf(before);
  const newValues = valuesOf(after);
  return unique([...oldValues.keys(), ...newValues.keys()]).filter((key) => oldValues.get(key) !== newValues.get(key));
}

export const isKeyRead = (key: string, references: readonly Reference[]): boolean =>
  references.some(({ keys }) => keys?.includes(key) ?? true);
