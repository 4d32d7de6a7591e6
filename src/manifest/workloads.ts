/** The pods of workloads of every kind. A bare Pod is its own template. */
import { typed } from './api/typed';
import type {
  Container,
  DeploymentStrategy,
  NumberOrString,
  PersistentVolumeClaim,
  PodSpec,
  PodTemplateSpec,
  StatefulSetSpec,
  StringMap,
} from './api/types';
import { fieldAt, isObject, type Json, type JsonObject } from './json';
import { labelsOf } from './metadata';
import { isOwn, type Type } from './registered';

export const WORKLOAD_KINDS: readonly string[] = [
  'Deployment',
  'StatefulSet',
  'DaemonSet',
  'ReplicaSet',
  'ReplicationController',
  'Job',
  'CronJob',
  'Pod',
];

/** Whether it is one of Kubernetes' own workloads, and no custom resource with the same kind. */
export const isWorkload = (type: Type): boolean => WORKLOAD_KINDS.includes(type.kind) && isOwn(type);

/** Custom resources, such as the Rollout of Argo, have their pod template where a Deployment has it. */
export function podTemplatePath(kind: Json | undefined): readonly string[] {
  if (kind === 'Pod') return [];
  return kind === 'CronJob' ? ['spec', 'jobTemplate', 'spec', 'template'] : ['spec', 'template'];
}

/** The template as it is written, for code that edits it or sends it to admission. */
export function rawPodTemplate(workload: JsonObject | undefined): JsonObject | undefined {
  const template = fieldAt(workload, podTemplatePath(workload?.kind));
  return isObject(template) ? template : undefined;
}

/** Empty for an object without pods. */
export const podTemplate = (workload: JsonObject | undefined): PodTemplateSpec =>
  typed(rawPodTemplate(workload), 'PodTemplateSpec');

/** Has no containers for an object without pods. */
export const podSpec = (workload: JsonObject | undefined): PodSpec => typed(rawPodTemplate(workload)?.spec, 'PodSpec');

export const podLabels = (workload: JsonObject | undefined): StringMap => labelsOf(rawPodTemplate(workload));

/** The containers, and then the init containers. */
export const allContainers = ({ containers, initContainers = [] }: PodSpec): Container[] => [
  ...containers,
  ...initContainers,
];

/** The claims that the volumes of a pod name, without the claims of claim templates. */
export const claimNames = ({ volumes = [] }: PodSpec): string[] =>
  volumes.flatMap(({ persistentVolumeClaim }) => persistentVolumeClaim?.claimName || []);

/** Undefined if the manifest has no count. */
export const declaredReplicas = (workload: JsonObject | undefined): number | undefined =>
  typed(workload, 'Workload').spec?.replicas;

export const claimTemplates = (set: JsonObject | undefined): readonly PersistentVolumeClaim[] =>
  typed(set, 'StatefulSet').spec?.volumeClaimTemplates ?? [];

/** Whether the manifest has the field at all, even as null. Otherwise it leaves the count to an autoscaler. */
export const hasReplicasField = ({ spec }: JsonObject): boolean => isObject(spec) && spec.replicas !== undefined;

/** Also fits a Deployment, for the fields that both kinds have. */
export const setSpec = (set: JsonObject | undefined): StatefulSetSpec => typed(set?.spec, 'StatefulSetSpec');

/** The init containers, and then the containers. */
export const containersInStartOrder = ({ initContainers = [], containers }: PodSpec): Container[] => [
  ...initContainers,
  ...containers,
];

/**
 * Whether a rolling update keeps an old pod until a new one is ready
 * (deployment/util/deployment_util.go:ResolveFenceposts).
 */
export function startsFirst({ rollingUpdate = {} }: DeploymentStrategy, replicas: number): boolean {
  const inPods = (amount: NumberOrString = 0) =>
    typeof amount === 'number' ? amount : (Number.parseInt(amount, 10) * replicas) / 100;
  const unavailable = Math.floor(inPods(rollingUpdate.maxUnavailable));
  const surge = Math.ceil(inPods(rollingUpdate.maxSurge));
  return (unavailable === 0 && surge === 0 ? 1 : unavailable) < replicas;
}

/** cdk8s-plus writes these defaults out, which people and charts do not. */
export const isFromConstruct = ({ setHostnameAsFQDN, securityContext }: PodSpec): boolean =>
  setHostnameAsFQDN === false && securityContext?.fsGroupChangePolicy !== undefined;
