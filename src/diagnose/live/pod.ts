/** Reads pods and their containers. A pod may be a mere row of a table, so every field can be missing. */
import { conditionOf, createdAt, isTerminating, labelsOf, REVISION_LABEL, seconds, specOf, statusOf } from './metadata';
import { requestsOf } from '../../environment/placement/room';
import { typed } from '../../manifest/api/typed';
import type { Container, JsonObject } from '../../manifest/objects';
import { flag, list, number, object, objectIf, same, text } from '../../manifest/values';

export interface LiveContainer {
  /** Empty if the input does not name it. */
  readonly name: string;
  readonly image: string;
  readonly spec: JsonObject;
  /** An init container that has to end. A sidecar is none. */
  readonly isInit: boolean;
  readonly isReady: boolean;
  /** Whether its startupProbe has succeeded. */
  readonly hasStarted: boolean;
  readonly restarts: number;
  /** Such as `ImagePullBackOff`. Empty if the container does not wait. */
  readonly reason: string;
  readonly message: string;
  /** Present while it runs. NaN if the time is not known. */
  readonly runsSince?: number;
  /** Its last end: `state.terminated`, or else `lastState.terminated`. */
  readonly ended?: JsonObject;
  /** Whether the container has ended and is not waiting for a restart yet. */
  readonly isOver: boolean;
}

/** Init containers first, in the order in which the kubelet starts them. */
export function liveContainers(pod: JsonObject): LiveContainer[] {
  const inits = list(statusOf(pod), 'initContainerStatuses');
  return [...inits, ...list(statusOf(pod), 'containerStatuses')].map((status, index) => {
    const name = text(status, 'name');
    const spec = containerIn(specOf(pod), name) ?? {};
    const state = object(status, 'state');
    const [waiting, running] = [object(state, 'waiting'), objectIf(state, 'running')];
    const ended = objectIf(state, 'terminated') ?? objectIf(object(status, 'lastState'), 'terminated');
    return {
      name,
      image: text(spec, 'image') || text(status, 'image'),
      spec,
      isInit: index < inits.length && spec.restartPolicy !== 'Always',
      isReady: flag(status, 'ready'),
      hasStarted: flag(status, 'started'),
      restarts: number(status, 'restartCount'),
      reason: text(waiting, 'reason'),
      message: text(waiting, 'message'),
      ...(running && { runsSince: seconds(running, 'startedAt') }),
      ...(ended && { ended }),
      isOver: state.terminated !== undefined,
    };
  });
}

export const allContainersIn = (spec: JsonObject): JsonObject[] => [
  ...list(spec, 'initContainers'),
  ...list(spec, 'containers'),
];

export const containerIn = (spec: JsonObject, name: string): JsonObject | undefined =>
  allContainersIn(spec).find((container) => container.name === name);

/** For questions to `src/images`, which need only the image. */
export const ofImage = (image: string): Container => ({ name: '', image });

/** `container server`, or `container` if the input does not name it. */
export const containerText = ({ name, isInit }: LiveContainer): string =>
  `${isInit ? 'init ' : ''}container ${name}`.trimEnd();

/**
 * Whether a template would give a container the same program and settings. Variables that only the pod has were added
 * by a webhook. A container that the template lacks was injected, and would be again.
 */
export function runsAlike({ name, spec: own }: LiveContainer, template: JsonObject): boolean {
  const other = containerIn(template, name);
  return other === undefined || (other.image === own.image && isConfiguredAlike(own, other));
}

export const isConfiguredAlike = (own: JsonObject, other: JsonObject): boolean =>
  ['command', 'args', 'envFrom'].every((field) => same(own[field], other[field])) &&
  list(other, 'env').every((variable) => list(own, 'env').some((each) => same(each, variable)));

export const isReady = (pod: JsonObject): boolean =>
  conditionOf(pod, 'Ready')?.status === 'True' && !isTerminating(pod);
export const nodeNameOf = (pod: JsonObject): string => text(specOf(pod), 'nodeName');
export const podPhase = (pod: JsonObject): string => text(statusOf(pod), 'phase');
export const hasEnded = (pod: JsonObject): boolean => ['Succeeded', 'Failed'].includes(podPhase(pod));

/** The label that pods of one template share. */
export const revisionOfPod = (pod: JsonObject): string =>
  labelsOf(pod)[REVISION_LABEL] ?? labelsOf(pod)['pod-template-hash'] ?? '';

/** When the kubelet took the pod, or else when it was created. NaN if neither is known. */
export const startOf = (pod: JsonObject): number => seconds(statusOf(pod), 'startTime') || createdAt(pod);

export const claimNamesIn = (spec: JsonObject): string[] =>
  list(spec, 'volumes')
    .map((volume) => text(object(volume, 'persistentVolumeClaim'), 'claimName'))
    .filter((name) => name !== '');

/** Templates do not have the requests that the API server copies from the limits of a pod. */
export function requestIn(spec: JsonObject, resource: string): bigint {
  const filled = (container: JsonObject): JsonObject => {
    const resources = object(container, 'resources');
    return {
      ...container,
      resources: { requests: { ...object(resources, 'limits'), ...object(resources, 'requests') } },
    };
  };
  const [containers, initContainers] = ['containers', 'initContainers'].map((field) => list(spec, field).map(filled));
  return requestsOf(typed({ ...spec, containers, initContainers }, 'PodSpec')).get(resource) ?? 0n;
}
