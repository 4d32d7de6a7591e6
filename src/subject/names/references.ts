/** Where the pods of a template read ConfigMaps and Secrets. */
import type { ConfigKind } from './configs';
import { typed } from '../../manifest/api/typed';
import type { EnvFromSource, EnvVarSource, PodSpec, Volume } from '../../manifest/api/types';
import { isObject, type Json } from '../../manifest/json';
import { allContainers } from '../../manifest/workloads';

type Path = readonly (string | number)[];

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
  /** The place in the spec of the pod, such as `volumes`, 0, `secret`. */
  readonly path: Path;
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
  const references = referencesIn(pod, []);
  for (const [index, volume] of volumes.entries()) {
    const subPaths = mounts.filter(({ name }) => name === volume.name).map(({ subPath = '' }) => subPath);
    // The kubelet skips volumes that no container mounts.
    if (subPaths.length === 0) continue;
    for (const reference of referencesIn(volume, ['volumes', index])) {
      references.push(subPaths.includes('') ? reference : onlyPaths(reference, volume, subPaths));
    }
  }
  return references;
}

/** Undefined if the field is no reference. */
function readReference(field: string, value: Json | undefined, parent: Path): Reference | undefined {
  const usage = FIELDS.get(field);
  if (usage === undefined) return undefined;
  // Between them, these two structs have the fields of all references.
  const { secretName, items, optional = false } = typed(value, 'SecretVolumeSource');
  const { name = secretName, key } = typed(value, 'SecretKeySelector');
  if (name === undefined) return undefined;
  const keys = key === '' ? items?.map((item) => item.key) : [key];
  return { ...usage, name, isOptional: optional, keys, required: keys, path: [...parent, field] };
}

/** Searches at any depth, because many kinds of volumes have a `secretRef`. */
function referencesIn(value: Json | undefined, path: Path): Reference[] {
  if (Array.isArray(value)) return value.flatMap((item, index) => referencesIn(item, [...path, index]));
  if (!isObject(value)) return [];
  return Object.entries(value).flatMap(
    ([field, inner]) => readReference(field, inner, path) ?? referencesIn(inner, [...path, field]),
  );
}

/** A mount with a `subPath` reads only the key behind it, and only when the pod starts. */
function onlyPaths(reference: Reference, { configMap, secret }: Volume, subPaths: readonly string[]): Reference {
  if (reference.as !== 'files') return reference;
  const items = configMap?.items ?? secret?.items ?? [];
  const keys = subPaths.map((subPath) => items.find(({ path }) => path === subPath)?.key || subPath);
  return { ...reference, as: 'variables', keys };
}

export const isKeyRead = (key: string, references: readonly Reference[]): boolean =>
  references.some(({ keys }) => keys?.includes(key) ?? true);
