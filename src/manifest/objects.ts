import type * as api from './api/types';
import type { Diagnostic, Location } from './diagnostic';
import type { JsonObject } from './json';

/** A piece of YAML. Two objects with the same are equal. */
export interface Source {
  readonly bytes: Uint8Array;
  /** The columns before it in its first line, such as in an item of a list. */
  readonly column: number;
}

/** One Kubernetes object as it is written, with the location of each field. */
export interface WrittenObject {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  /** The object's namespace, `default` where the manifest names none. */
  readonly namespace: string;
  /** The object as written. An object of a kind that is not modelled is read on first access. */
  readonly raw: JsonObject;
  /** Present if the object has no `spec.template`, and was not parsed to see that. */
  readonly hasTemplate?: false;
  /** The text of an object that was not parsed. */
  readonly source?: Source;
  /** Present if Flux substitutes variables in the object, and takes a part of a script for one. */
  readonly scriptDamage?: ScriptDamage;
  /**
   * The location of a field, such as `at('spec', 'template', 'spec', 'containers', 0)`. A field that is not written has
   * the location of its nearest parent.
   */
  at(...path: (string | number)[]): Location;
}

export interface ScriptDamage {
  /** Such as `${HOSTNAME##*-}`. */
  readonly expression: string;
  readonly isUnparsable: boolean;
  /** Whether the constructs wrote the script. */
  readonly isOfLibrary: boolean;
  /** The ConfigMap that has the expression in its metadata, if Flux skips it and so leaves the expression as text. */
  readonly skippedConfigMap?: string;
}

/** One Kubernetes object as the API server keeps it. */
export interface ManifestObject<T> extends WrittenObject {
  /** The object with the API server's defaults filled in. */
  readonly object: T;
  /** The API server's warnings. */
  readonly warnings: readonly Diagnostic[];
}

/** A struct in which admission has filled in these fields. */
type With<T, Filled extends keyof T> = T & Required<Pick<T, Filled>>;

/** An admitted object always has metadata and a spec. */
type WithSpec<T, Spec> = Omit<T, 'metadata' | 'spec'> & { readonly metadata: api.ObjectMeta; readonly spec: Spec };

type DefaultedSetSpec = With<
  api.StatefulSetSpec,
  'replicas' | 'selector' | 'podManagementPolicy' | 'revisionHistoryLimit'
>;

/** This type and those below are the structs of api/types.ts with the API server's defaults. */
export type StatefulSet = WithSpec<
  api.StatefulSet,
  Omit<DefaultedSetSpec, 'volumeClaimTemplates'> & {
    readonly template: With<api.PodTemplateSpec, 'spec'>;
    readonly volumeClaimTemplates?: PersistentVolumeClaim[];
    readonly updateStrategy: With<api.StatefulSetUpdateStrategy, 'type'>;
    /** Absent where its feature gate is off. */
    readonly persistentVolumeClaimRetentionPolicy?: { readonly whenDeleted: string; readonly whenScaled: string };
  }
>;

export type Service = WithSpec<api.Service, api.ServiceSpec>;

export type PersistentVolumeClaim = WithSpec<api.PersistentVolumeClaim, api.PersistentVolumeClaimSpec>;

export type StorageClass = With<api.StorageClass, 'metadata' | 'reclaimPolicy' | 'volumeBindingMode'>;

export type PodDisruptionBudget = WithSpec<api.PodDisruptionBudget, api.PodDisruptionBudgetSpec>;

export type HorizontalPodAutoscaler = WithSpec<
  api.HorizontalPodAutoscaler,
  With<api.HorizontalPodAutoscalerSpec, 'minReplicas'>
>;

/** The objects in some files, in the order of the paths and of the documents in a file. */
export interface Manifests {
  readonly statefulSets: readonly ManifestObject<StatefulSet>[];
  readonly services: readonly ManifestObject<Service>[];
  readonly claims: readonly ManifestObject<PersistentVolumeClaim>[];
  readonly storageClasses: readonly ManifestObject<StorageClass>[];
  readonly disruptionBudgets: readonly ManifestObject<PodDisruptionBudget>[];
  readonly autoscalers: readonly ManifestObject<HorizontalPodAutoscaler>[];
  /** Objects of every other kind: kept, so that reports can name them as not modelled. */
  readonly others: readonly WrittenObject[];
}

/** The same before admission. */
export type WrittenManifests = { readonly [List in keyof Manifests]: readonly WrittenObject[] };

/** Replaces each list of objects. */
export const mapLists = (
  manifests: WrittenManifests,
  change: (objects: readonly WrittenObject[], list: keyof Manifests) => readonly WrittenObject[],
): WrittenManifests => ({
  statefulSets: change(manifests.statefulSets, 'statefulSets'),
  services: change(manifests.services, 'services'),
  claims: change(manifests.claims, 'claims'),
  storageClasses: change(manifests.storageClasses, 'storageClasses'),
  disruptionBudgets: change(manifests.disruptionBudgets, 'disruptionBudgets'),
  autoscalers: change(manifests.autoscalers, 'autoscalers'),
  others: change(manifests.others, 'others'),
});

/** Empty lists to fill. */
export const emptyLists = (): { [List in keyof Manifests]: never[] } => ({
  statefulSets: [],
  services: [],
  claims: [],
  storageClasses: [],
  disruptionBudgets: [],
  autoscalers: [],
  others: [],
});

export const allObjects = (manifests: WrittenManifests): WrittenObject[] => Object.values(manifests).flat();

/** Such as `Deployment web`. */
export const kindAndName = ({ kind, name }: Pick<WrittenObject, 'kind' | 'name'>): string => `${kind} ${name}`;

/** False if the text of an object lacks the pattern. Most objects are never parsed. */
export const mayMention = ({ source }: WrittenObject, pattern: RegExp): boolean =>
  source === undefined || pattern.test(new TextDecoder().decode(source.bytes));
