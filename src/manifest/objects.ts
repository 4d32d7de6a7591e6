import type { Diagnostic, Location } from './diagnostic';

/** A plain JSON value, as Kubernetes reads YAML. Maps are made by emptyObject. */
export type Json = null | boolean | number | string | Json[] | JsonObject;
export interface JsonObject {
  readonly [key: string]: Json | undefined;
}

const NO_FIELDS = Object.freeze(Object.create(null) as object);

/**
 * Inherits no fields, so `constructor` and `__proto__` are keys like any other. Its prototype is an object without one:
 * V8 stores objects that have no prototype themselves as hash tables, in four times the memory.
 */
export const emptyObject = (): { [key: string]: Json | undefined } =>
  Object.create(NO_FIELDS) as { [key: string]: Json | undefined };

/** The same object as JSON, for functions that also read fields without a type here. */
export const asJson = (object: object): JsonObject => object as JsonObject;

export function isObject(value: Json | undefined): value is JsonObject {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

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
   * that of its nearest parent.
   */
  at(...path: (string | number)[]): Location;
}

export interface ScriptDamage {
  /** Such as `${HOSTNAME##*-}`. */
  readonly expression: string;
  readonly isUnparsable: boolean;
  /** Whether the constructs wrote the script. */
  readonly isOfLibrary: boolean;
}

/** One Kubernetes object as the API server keeps it. */
export interface ManifestObject<T> extends WrittenObject {
  /** The object with the API server's defaults filled in. */
  readonly object: T;
  /** The API server's warnings. */
  readonly warnings: readonly Diagnostic[];
}

export interface ObjectMeta {
  readonly name?: string;
  readonly namespace?: string;
  readonly labels?: { readonly [key: string]: string };
  readonly annotations?: { readonly [key: string]: string };
}

export interface LabelSelector {
  readonly matchLabels?: { readonly [key: string]: string };
  readonly matchExpressions?: readonly {
    readonly key: string;
    readonly operator: string;
    readonly values?: readonly string[];
  }[];
}

export interface Probe {
  readonly exec?: { readonly command?: readonly string[] };
  readonly httpGet?: { readonly path?: string; readonly port: number | string };
  readonly tcpSocket?: { readonly port: number | string };
  readonly grpc?: { readonly port: number; readonly service?: string };
  readonly initialDelaySeconds?: number;
  readonly periodSeconds?: number;
  readonly timeoutSeconds?: number;
  readonly failureThreshold?: number;
}

export interface Container {
  readonly name: string;
  readonly image?: string;
  readonly command?: readonly string[];
  readonly args?: readonly string[];
  readonly workingDir?: string;
  readonly env?: readonly { readonly name: string; readonly value?: string; readonly valueFrom?: JsonObject }[];
  readonly ports?: readonly { readonly name?: string; readonly containerPort: number; readonly protocol?: string }[];
  readonly readinessProbe?: Probe;
  readonly livenessProbe?: Probe;
  readonly startupProbe?: Probe;
  readonly lifecycle?: { readonly preStop?: JsonObject; readonly postStart?: JsonObject };
  readonly resources?: {
    readonly requests?: { readonly [name: string]: string | number };
    readonly limits?: { readonly [name: string]: string | number };
  };
  readonly volumeMounts?: readonly { readonly name: string; readonly mountPath: string; readonly subPath?: string }[];
  readonly volumeDevices?: readonly { readonly name: string; readonly devicePath: string }[];
  readonly restartPolicy?: string;
  readonly securityContext?: SecurityContext;
}

interface SecurityContext {
  readonly runAsNonRoot?: boolean;
  readonly runAsUser?: number;
  readonly runAsGroup?: number;
}

export interface PodSpec {
  readonly securityContext?: SecurityContext & { readonly fsGroup?: number };
  readonly containers: readonly Container[];
  readonly initContainers?: readonly Container[];
  readonly volumes?: readonly ({ readonly name: string } & JsonObject)[];
  readonly terminationGracePeriodSeconds?: number;
  readonly affinity?: JsonObject;
  readonly topologySpreadConstraints?: readonly JsonObject[];
  readonly restartPolicy?: string;
}

export interface PersistentVolumeClaimSpec {
  readonly accessModes?: readonly string[];
  readonly storageClassName?: string;
  readonly volumeMode?: string;
  readonly resources?: { readonly requests?: { readonly [name: string]: string | number } };
}

export interface StatefulSet {
  readonly metadata: ObjectMeta;
  readonly spec: {
    readonly replicas: number;
    readonly serviceName?: string;
    readonly selector: LabelSelector;
    readonly template: { readonly metadata?: ObjectMeta; readonly spec: PodSpec };
    readonly volumeClaimTemplates?: readonly {
      readonly metadata: ObjectMeta;
      readonly spec: PersistentVolumeClaimSpec;
    }[];
    readonly podManagementPolicy: string;
    readonly updateStrategy: {
      readonly type: string;
      readonly rollingUpdate?: { readonly partition?: number; readonly maxUnavailable?: number | string };
    };
    /** Left out where it is 0. */
    readonly minReadySeconds?: number;
    readonly revisionHistoryLimit: number;
    readonly ordinals?: { readonly start?: number };
    /** Absent where its feature gate is off. */
    readonly persistentVolumeClaimRetentionPolicy?: { readonly whenDeleted: string; readonly whenScaled: string };
  };
}

export interface Service {
  readonly metadata: ObjectMeta;
  readonly spec: {
    readonly type?: string;
    readonly clusterIP?: string;
    readonly selector?: { readonly [key: string]: string };
    readonly publishNotReadyAddresses?: boolean;
    readonly ports?: readonly {
      readonly name?: string;
      readonly port: number;
      readonly targetPort?: number | string;
      readonly protocol?: string;
    }[];
  };
}

export interface PersistentVolumeClaim {
  readonly metadata: ObjectMeta;
  readonly spec: PersistentVolumeClaimSpec;
}

export interface StorageClass {
  readonly metadata: ObjectMeta;
  readonly provisioner: string;
  readonly reclaimPolicy: string;
  readonly volumeBindingMode: string;
}

export interface PodDisruptionBudget {
  readonly metadata: ObjectMeta;
  readonly spec: {
    readonly minAvailable?: number | string;
    readonly maxUnavailable?: number | string;
    readonly selector?: LabelSelector;
    readonly unhealthyPodEvictionPolicy?: string;
  };
}

export interface HorizontalPodAutoscaler {
  readonly metadata: ObjectMeta;
  readonly spec: {
    readonly scaleTargetRef: { readonly apiVersion?: string; readonly kind: string; readonly name: string };
    readonly minReplicas: number;
    readonly maxReplicas: number;
  };
}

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
