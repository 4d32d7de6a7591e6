/** The objects that an object cannot work without, and their names in commands. */
import { PUBLISHED } from '../../plan/references/needs';
import { shellWord } from '../../advice/kubectl';
import { typed } from '../../manifest/api/typed';
import type { JsonObject } from '../../manifest/json';
import { objectName } from '../../manifest/metadata';
import type { WrittenObject } from '../../manifest/objects';
import { podSpec } from '../../manifest/workloads';
import { configReferences } from '../../subject/names/references';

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
  for (const reference of references) {
    const key = `${reference.kind} ${reference.namespace}/${reference.name}`;
    if (found.get(key)?.isOptional ?? !found.has(key)) found.set(key, reference);
  }
  return [...found.values()];
}

export function referenceTo(raw: JsonObject, namespace: string): Reference {
  const { apiVersion = '', kind = '' } = typed(raw, 'KubernetesObject');
  return { apiVersion, kind, name: objectName(raw), namespace };
}

/** Such as `networkpolicy/db` or `servicemonitor.monitoring.coreos.com/db`. */
export function resourceName({ apiVersion, kind, name }: Reference): string {
  const [group, version] = apiVersion.split('/');
  const isKnown =
    version === undefined || ['apps', 'autoscaling', 'batch', 'policy'].includes(group) || group.endsWith('.k8s.io');
  return `${kind.toLowerCase()}${isKnown ? '' : `.${group}`}/${name}`;
}

/** The same as a word of a shell command. */
export const resourceOf = (reference: Reference): string => shellWord(resourceName(reference));

/** The Secrets, ConfigMaps, claims and service account that the pods of a workload name, and the Role of a binding. */
export function namedBy(raw: JsonObject, namespace: string): Reference[] {
  const pod = podSpec(raw);
  const references: Reference[] = [];
  const add = (kind: string, name: string | undefined, isOptional = false): void => {
    if (name && !(kind === 'ConfigMap' && PUBLISHED.includes(name)))
      references.push({ apiVersion: 'v1', kind, name, namespace, isOptional });
  };
  for (const { kind, name, isOptional } of configReferences(pod)) add(kind, name, isOptional);
  for (const { name } of pod.imagePullSecrets ?? []) add('Secret', name, true);
  for (const volume of pod.volumes ?? []) {
    add('PersistentVolumeClaim', volume.persistentVolumeClaim?.claimName);
    add('Secret', volume.csi?.nodePublishSecretRef?.name);
    add('Secret', volume.azureFile?.secretName);
  }
  if (pod.serviceAccountName !== 'default') add('ServiceAccount', pod.serviceAccountName);
  const { apiVersion = '', roleRef } = typed(raw, 'RoleBinding');
  if (roleRef.kind === 'Role') references.push({ apiVersion, kind: 'Role', name: roleRef.name, namespace });
  return references;
}
