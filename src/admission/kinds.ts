/** The API server's defaults, checks and warnings for each kind. */
import { budgetErrors, budgetUpdateErrors } from './budget';
import { claimErrors, claimUpdateErrors } from './claim';
import { daemonSetErrors, daemonSetUpdateErrors } from './daemon-set';
import { deploymentErrors, deploymentUpdateErrors, replicaSetErrors, replicaSetUpdateErrors } from './deployment';
import { withAllocated, withoutFormerFields } from './external-access';
import type { FieldError } from './field';
import { filledClaim, filledPod, filledService, filledStatefulSet, withSources } from './fill';
import {
  filledCronJob,
  filledDaemonSet,
  filledDeployment,
  filledJob,
  filledNamespace,
  filledPersistentVolume,
  filledReplicaSet,
  filledStorageClass,
} from './fill-workloads';
import { cronJobErrors, cronJobUpdateErrors, jobErrors, jobUpdateErrors } from './job';
import { coreMetadataUpdateErrors, finalizersErrors, metadataErrors } from './meta';
import { dnsLabel } from './names';
import { volumeErrors, volumeUpdateErrors } from './persistent-volume';
import { podErrors } from './pod';
import { qualityOf } from './pod-quality';
import { podUpdateErrors } from './pod-update';
import type { Profile } from './profile';
import { serviceErrors, serviceUpdateErrors, withClusterIps, withFamilies, withoutDisabledTraffic } from './service';
import { statefulSetErrors, statefulSetUpdateErrors } from './statefulset';
import { storageClassErrors, storageClassUpdateErrors } from './storage-class';
import { type Warning, claimWarnings, podWarnings, serviceWarnings, statefulSetWarnings } from './warnings';
import { cronJobWarnings, daemonSetWarnings, volumeWarnings, workloadWarnings } from './warnings-workloads';
import type { Gates } from '../kubernetes/gates';
import type { JsonObject } from '../manifest/json';
import { fieldOf, list, object, texts } from './values';

export type AdmittedKind =
  | 'StatefulSet'
  | 'Deployment'
  | 'ReplicaSet'
  | 'DaemonSet'
  | 'Job'
  | 'CronJob'
  | 'Pod'
  | 'Service'
  | 'PersistentVolumeClaim'
  | 'PersistentVolume'
  | 'StorageClass'
  | 'Namespace'
  | 'PodDisruptionBudget';

/** The settings of the API server that affect a verdict. */
export interface Surroundings {
  /** The class that the admission plugin DefaultStorageClass sets in claims without one. */
  readonly defaultStorageClass?: string;
  /** The feature gates of the API server. @default - the gates of the last patch release of the version */
  readonly gates?: Gates;
}

export interface Rules {
  readonly apiVersion: string;
  /** The kind with its group, as in error messages. */
  readonly qualifiedKind: string;
  /** The object belongs to no namespace. */
  readonly isClusterScoped?: true;
  readonly fill: (of: JsonObject, profile: Profile, old?: JsonObject) => JsonObject;
  readonly errors: (of: JsonObject, profile: Profile) => FieldError[];
  readonly updateErrors: (of: JsonObject, old: JsonObject, profile: Profile) => FieldError[];
  readonly warnings: (of: JsonObject, profile: Profile, old?: JsonObject) => Warning[];
  /** Sets the fields that only the server may set, in a valid new object. */
  readonly finish: (of: JsonObject, surroundings: Surroundings, profile: Profile) => JsonObject;
  readonly countsGenerations: (profile: Profile) => boolean;
}

const asItIs = (of: JsonObject): JsonObject => of;

/** The rules by kind. */
export const RULES: { readonly [kind in AdmittedKind]: Rules } = {
  StatefulSet: {
    apiVersion: 'apps/v1',
    qualifiedKind: 'StatefulSet.apps',
    fill: filledStatefulSet,
    errors: statefulSetErrors,
    updateErrors: statefulSetUpdateErrors,
    warnings: statefulSetWarnings,
    finish: asItIs,
    countsGenerations: () => true,
  },
  Pod: {
    apiVersion: 'v1',
    qualifiedKind: 'Pod',
    fill: filledPod,
    errors: podErrors,
    updateErrors: podUpdateErrors,
    warnings: podWarnings,
    finish: pendingPod,
    countsGenerations: ({ countsPodGenerations }) => countsPodGenerations,
  },
  Service: {
    apiVersion: 'v1',
    qualifiedKind: 'Service',
    fill: (service, profile, old) =>
      withoutFormerFields(
        withClusterIps(withAllocated(withoutDisabledTraffic(filledService(service, profile), profile), old), old),
        old,
      ),
    errors: serviceErrors,
    updateErrors: serviceUpdateErrors,
    warnings: serviceWarnings,
    finish: withFamilies,
    countsGenerations: () => false,
  },
  PersistentVolumeClaim: {
    apiVersion: 'v1',
    qualifiedKind: 'PersistentVolumeClaim',
    fill: (claim, profile) => withSources(filledClaim(claim), profile),
    errors: claimErrors,
    updateErrors: claimUpdateErrors,
    warnings: (claim) => claimWarnings(object(claim, 'spec'), 'spec'),
    finish: protectedClaim,
    countsGenerations: () => false,
  },
  PodDisruptionBudget: {
    apiVersion: 'policy/v1',
    qualifiedKind: 'PodDisruptionBudget.policy',
    fill: (budget) => budget,
    errors: budgetErrors,
    updateErrors: budgetUpdateErrors,
    warnings: () => [],
    finish: asItIs,
    countsGenerations: () => true,
  },
  Deployment: {
    apiVersion: 'apps/v1',
    qualifiedKind: 'Deployment.apps',
    fill: filledDeployment,
    errors: deploymentErrors,
    updateErrors: deploymentUpdateErrors,
    warnings: workloadWarnings,
    finish: asItIs,
    countsGenerations: () => true,
  },
  ReplicaSet: {
    apiVersion: 'apps/v1',
    qualifiedKind: 'ReplicaSet.apps',
    fill: filledReplicaSet,
    errors: replicaSetErrors,
    updateErrors: replicaSetUpdateErrors,
    warnings: workloadWarnings,
    finish: asItIs,
    countsGenerations: () => true,
  },
  DaemonSet: {
    apiVersion: 'apps/v1',
    qualifiedKind: 'DaemonSet.apps',
    fill: filledDaemonSet,
    errors: daemonSetErrors,
    updateErrors: daemonSetUpdateErrors,
    warnings: daemonSetWarnings,
    finish: asItIs,
    countsGenerations: () => true,
  },
  Job: {
    apiVersion: 'batch/v1',
    qualifiedKind: 'Job.batch',
    fill: filledJob,
    errors: jobErrors,
    updateErrors: jobUpdateErrors,
    warnings: workloadWarnings,
    finish: asItIs,
    countsGenerations: () => true,
  },
  CronJob: {
    apiVersion: 'batch/v1',
    qualifiedKind: 'CronJob.batch',
    fill: filledCronJob,
    errors: cronJobErrors,
    updateErrors: cronJobUpdateErrors,
    warnings: cronJobWarnings,
    finish: asItIs,
    countsGenerations: () => true,
  },
  PersistentVolume: {
    apiVersion: 'v1',
    qualifiedKind: 'PersistentVolume',
    isClusterScoped: true,
    fill: filledPersistentVolume,
    errors: volumeErrors,
    updateErrors: volumeUpdateErrors,
    warnings: volumeWarnings,
    finish: (volume) => protectedBy(volume, 'kubernetes.io/pv-protection'),
    countsGenerations: () => false,
  },
  StorageClass: {
    apiVersion: 'storage.k8s.io/v1',
    qualifiedKind: 'StorageClass.storage.k8s.io',
    isClusterScoped: true,
    fill: filledStorageClass,
    errors: storageClassErrors,
    updateErrors: storageClassUpdateErrors,
    warnings: () => [],
    finish: asItIs,
    countsGenerations: () => false,
  },
  Namespace: {
    apiVersion: 'v1',
    qualifiedKind: 'Namespace',
    isClusterScoped: true,
    fill: filledNamespace,
    errors: namespaceErrors,
    updateErrors: (namespace, old, profile) =>
      coreMetadataUpdateErrors(object(namespace, 'metadata'), object(old, 'metadata'), profile),
    warnings: () => [],
    finish: (namespace) => ({ ...namespace, status: { phase: 'Active' } }),
    countsGenerations: () => false,
  },
};

function namespaceErrors(namespace: JsonObject, profile: Profile): FieldError[] {
  const metadata = object(namespace, 'metadata');
  return [...metadataErrors(metadata, dnsLabel, profile), ...finalizersErrors(metadata)];
}

/**
 * registry/core/pod/strategy.go:PrepareForCreate, without the affinity terms that 1.29 and later derive from
 * matchLabelKeys (mutatePodAffinity).
 */
function pendingPod(pod: JsonObject): JsonObject {
  const spec = object(pod, 'spec');
  const gated = {
    type: 'PodScheduled',
    status: 'False',
    reason: 'SchedulingGated',
    message: 'Scheduling is blocked due to non-empty scheduling gates',
  };
  const conditions = list(spec, 'schedulingGates').length > 0 ? [gated] : [];
  return { ...pod, status: { phase: 'Pending', conditions, qosClass: qualityOf(spec) } };
}

/** The admission plugin DefaultStorageClass. */
function protectedClaim(claim: JsonObject, { defaultStorageClass }: Surroundings): JsonObject {
  const spec = object(claim, 'spec');
  const storageClassName = fieldOf(spec, 'storageClassName') ?? defaultStorageClass;
  return protectedBy({ ...claim, spec: { ...spec, storageClassName } } as JsonObject, 'kubernetes.io/pvc-protection');
}

/** The admission plugin StorageObjectInUseProtection. */
function protectedBy(of: JsonObject, finalizer: string): JsonObject {
  const metadata = object(of, 'metadata');
  return { ...of, metadata: { ...metadata, finalizers: [...new Set([...texts(metadata, 'finalizers'), finalizer])] } };
}
