/** Reads pods and their containers. A pod may be a mere row of a table, so every field can be missing. */
import { createdAt, isTerminating, REVISION_LABEL } from './metadata';
import { conditionOf, podStatus } from './status';
import { secondsIn } from './time';
import { requestsOf } from '../../environment/placement/room';
import type { Container, ContainerStateTerminated, PodSpec } from '../../manifest/api/types';
import { same } from '../../manifest/compare';
import type { JsonObject } from '../../manifest/json';
import { labelsOf } from '../../manifest/metadata';
import { containersInStartOrder, podSpec } from '../../manifest/workloads';

export interface LiveContainer {
  /** Empty if the input does not name it. */
  readonly name: string;
  readonly image: string;
  readonly spec: Container;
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
  readonly ended?: ContainerStateTerminated;
  /** Whether the container has ended and is not waiting for a restart yet. */
  readonly isOver: boolean;
}

/** In the order of the spec, which has the server before its helpers. The kubelet sorts their statuses by name. */
export function liveContainers(pod: JsonObject): LiveContainer[] {
  const inits = podStatus(pod).initContainerStatuses ?? [];
  const names = podSpec(pod).containers.map(({ name }) => name);
  const others = [...(podStatus(pod).containerStatuses ?? [])];
  others.sort((a, b) => names.indexOf(a.name) - names.indexOf(b.name));
  return [...inits, ...others].map((status, index) => {
    const name = status.name;
    const spec = findContainer(podSpec(pod), name) ?? { name };
    const state = status.state ?? {};
    const { waiting, running } = state;
    const ended = state.terminated ?? status.lastState?.terminated;
    return {
      name,
      image: spec.image || (status.image ?? ''),
      spec,
      isInit: index < inits.length && spec.restartPolicy !== 'Always',
      isReady: status.ready ?? false,
      hasStarted: status.started ?? false,
      restarts: status.restartCount ?? 0,
      reason: waiting?.reason ?? '',
      message: waiting?.message ?? '',
      runsSince: running && secondsIn(running.startedAt),
      ended,
      isOver: state.terminated !== undefined,
    };
  });
}

export const findContainer = (spec: PodSpec | undefined, name: string): Container | undefined =>
  spec && containersInStartOrder(spec).find((container) => container.name === name);

/** For questions to `src/images`, which need only the image. */
export const ofImage = (image: string): Container => ({ name: '', image });

/** `container server`, or `container` if the input does not name it. */
export const containerText = ({ name, isInit }: LiveContainer): string =>
  `${isInit ? 'init ' : ''}container ${name}`.trimEnd();

/**
 * Whether a template would give a container the same program and settings. Variables that only the pod has were added
 * by a webhook. A container that the template lacks was injected, and would be again.
 */
export function runsAlike({ name, spec: own }: LiveContainer, template: PodSpec): boolean {
  const other = findContainer(template, name);
  return other === undefined || (other.image === own.image && isConfiguredAlike(own, other));
}

export function isConfiguredAlike(own: Container, other: Container): boolean {
  if (!same(own.command, other.command) || !same(own.args, other.args) || !same(own.envFrom, other.envFrom)) {
    return false;
  }
  return (other.env ?? []).every((wanted) => own.env?.some((variable) => same(variable, wanted)));
}

export const isReady = (pod: JsonObject): boolean =>
  conditionOf(pod, 'Ready')?.status === 'True' && !isTerminating(pod);
export const nodeNameOf = (pod: JsonObject): string => podSpec(pod).nodeName ?? '';
export const podPhase = (pod: JsonObject): string => podStatus(pod).phase ?? '';
export const hasEnded = (pod: JsonObject): boolean => ['Succeeded', 'Failed'].includes(podPhase(pod));

/** The state of a pod that is not ready, much as in the column STATUS of kubectl. */
export function podState(pod: JsonObject): string {
  if (isTerminating(pod)) return 'Terminating';
  const { reason, phase = 'Unknown' } = podStatus(pod);
  if (reason) return reason;
  for (const container of liveContainers(pod)) {
    if (container.isInit && container.runsSince !== undefined) return 'Init';
    const state = container.isOver ? container.ended?.reason : container.reason;
    if (state && !(container.isInit && state === 'Completed')) return state;
  }
  return phase === 'Running' ? 'NotReady' : phase;
}

/** The label that pods of one template share. */
export const revisionOfPod = (pod: JsonObject): string =>
  labelsOf(pod)[REVISION_LABEL] ?? labelsOf(pod)['pod-template-hash'] ?? '';

/** When the kubelet took the pod, or else when it was created. NaN if neither is known. */
export const startOf = (pod: JsonObject): number => secondsIn(podStatus(pod).startTime) || createdAt(pod);

/** Templates do not have the requests that the API server copies from the limits of a pod. */
export function requestIn(spec: PodSpec, resource: string): bigint {
  const withRequests = ({ resources, ...container }: Container): Container => ({
    ...container,
    resources: { requests: { ...resources?.limits, ...resources?.requests } },
  });
  const containers = spec.containers.map(withRequests);
  const initContainers = spec.initContainers?.map(withRequests);
  return requestsOf({ ...spec, containers, initContainers }).get(resource) ?? 0n;
}

/** Stands for a pod template that the input lacks. */
export const NO_TEMPLATE: PodSpec = { containers: [] };

/** The first container that is neither an init container nor a sidecar. */
export const serverContainer = (pod: JsonObject): LiveContainer | undefined =>
  liveContainers(pod).find(({ isInit, spec }) => !isInit && spec.restartPolicy !== 'Always');
