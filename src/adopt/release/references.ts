/** The objects that an object cannot work without, and their names in commands. */
import { shellWord } from '../../advice/kubectl';
import { typed } from '../../manifest/api/typed';
import type { Json, JsonObject, WrittenObject } from '../../manifest/objects';
import { list, object, text, textIf } from '../../manifest/values';
import { configReferences } from '../../plan/changes/configs';
import { nameOf } from '../translate/workload';

export interface Reference extends Pick<WrittenObject, 'apiVersion' | 'kind' | 'name' | 'namespace'> {
  /** Whether pods also start without the object. */
  readonly isOptional?: boolean;
}

export const isSameObject = (a: Reference, b: Reference): boolean =>
  a.kind === b.kind && a.name === b.name && a.namespace === b.namespace;

export const isAmong = (reference: Reference, all: readonly Reference[]): boolean =>
  all.some((each) => isSameObject(each, reference));

/** Each object once. It is optional only if all references to it are. */
export function distinct(references: readonly Reference[]): Reference[] {
  const found = new Map<string, Reference>();
  for (const each of references) {
    const key = `${each.kind} ${each.namespace}/${each.name}`;
    if (found.get(key)?.isOptional ?? !found.has(key)) found.set(key, each);
  }
  return [...found.values()];
}

export const referenceTo = (raw: JsonObject, namespace: string): Reference => ({
  apiVersion: text(raw, 'apiVersion'),
  kind: text(raw, 'kind'),
  name: nameOf(raw),
  namespace,
});

/** Such as `networkpolicy/db` or `servicemonitor.monitoring.coreos.com/db`. */
export function resourceName({ apiVersion, kind, name }: Reference): string {
  const [group, version] = apiVersion.split('/');
  const isKnown =
    version === undefined || ['apps', 'autoscaling', 'batch', 'policy'].includes(group) || group.endsWith('.k8s.io');
  return `${kind.toLowerCase()}${isKnown ? '' : `.${group}`}/${name}`;
}

/** The same as a word of a shell command. */
export const resourceOf = (reference: Reference): string => shellWord(resourceName(reference));

/** The spec of the pods of any workload. Empty for other objects. */
export function podSpecOf(raw: JsonObject): JsonObject {
  const spec = object(raw, 'spec');
  return raw.kind === 'CronJob' ? podSpecOf(object(spec, 'jobTemplate')) : object(object(spec, 'template'), 'spec');
}

/** The Secrets, ConfigMaps, claims and service account that the pods of a workload name, and the Role of a binding. */
export function namedBy(raw: JsonObject, namespace: string): Reference[] {
  const pod = podSpecOf(raw);
  const core = (kind: string, name: Json | undefined, isOptional = false): Reference[] =>
    typeof name === 'string' && name !== '' ? [{ apiVersion: 'v1', kind, name, namespace, isOptional }] : [];
  const account = textIf(pod, 'serviceAccountName');
  const role = object(raw, 'roleRef');
  return [
    ...configReferences(typed(pod, 'PodSpec')).flatMap(({ kind, name, isOptional }) => core(kind, name, isOptional)),
    ...list(pod, 'imagePullSecrets').flatMap(({ name }) => core('Secret', name, true)),
    ...list(pod, 'volumes').flatMap((each) => [
      ...core('PersistentVolumeClaim', object(each, 'persistentVolumeClaim').claimName),
      ...core('Secret', object(object(each, 'csi'), 'nodePublishSecretRef').name),
      ...core('Secret', object(each, 'azureFile').secretName),
    ]),
    ...(account === 'default' ? [] : core('ServiceAccount', account)),
    ...(role.kind === 'Role'
      ? [{ apiVersion: text(raw, 'apiVersion'), kind: 'Role', name: text(role, 'name'), namespace }]
      : []),
  ];
}
