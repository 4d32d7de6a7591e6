/**
 * Reads the fields of live objects that the StatefulSet controller looks at. Recordings of real clusters are read by
 * the same functions (conformance/rollout-objects.ts), so they test them too.
 */
import { conditionOf, podStatus, setStatus } from './status';
import { secondsIn } from './time';
import * as f from '../../cluster/fields';
import { typed } from '../../manifest/api/typed';
import type { JsonObject } from '../../manifest/json';
import { labelsOf, metadataOf, objectName, sortedEntries } from '../../manifest/metadata';
import { claimNames, claimTemplates } from '../../manifest/workloads';

export const REVISION_LABEL = 'controller-revision-hash';
export const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';
const POD_INDEX_LABEL = 'apps.kubernetes.io/pod-index';

/** Empty for objects that were described, or pasted without it. */
export const uidOf = (object: JsonObject): string => metadataOf(object).uid ?? '';

export const isTerminating = (object: JsonObject): boolean => metadataOf(object).deletionTimestamp !== undefined;

export const createdAt = (object: JsonObject): number => secondsIn(metadataOf(object).creationTimestamp);

export interface Owner {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly isController: boolean;
  readonly blocksDeletion: boolean;
}

export const ownersOf = (object: JsonObject): Owner[] =>
  (metadataOf(object).ownerReferences ?? []).map((reference) => ({
    apiVersion: reference.apiVersion,
    kind: reference.kind,
    name: reference.name,
    uid: reference.uid,
    isController: reference.controller ?? false,
    blocksDeletion: reference.blockOwnerDeletion ?? false,
  }));

/** The owner that manages the object. */
export const controllerIn = (owners: readonly Owner[]): Owner | undefined =>
  owners.find(({ isController }) => isController);

/** Whether a reference means this object. Uids are compared only if both have one. */
export const refersTo = ({ kind, name, uid }: Owner, object: JsonObject): boolean =>
  uid !== '' && uidOf(object) !== '' ? uid === uidOf(object) : kind === object.kind && name === objectName(object);

export interface LivePod {
  readonly name: string;
  readonly uid: string;
  readonly phase: string;
  readonly isReady: boolean;
  /** When `isReady` last changed, in seconds since the epoch. */
  readonly readySince?: number;
  readonly isTerminating: boolean;
  readonly node?: string;
  readonly revision?: string;
  /** The pod-name label. */
  readonly podName?: string;
  /** The names of its claims, sorted. */
  readonly claims: readonly string[];
  /** Without the labels that the controller gives to each pod. */
  readonly labels: Readonly<Record<string, string>>;
  readonly owners: readonly Owner[];
}

export function livePod(pod: JsonObject): LivePod {
  const {
    [REVISION_LABEL]: revision,
    [POD_NAME_LABEL]: podName,
    [POD_INDEX_LABEL]: _index,
    ...labels
  } = Object.fromEntries(sortedEntries(labelsOf(pod)));
  const ready = conditionOf(pod, 'Ready');
  const spec = typed(pod.spec, 'PodSpec');
  const node = spec.nodeName ?? '';
  const claims = claimNames(spec);
  return {
    name: objectName(pod),
    uid: uidOf(pod),
    phase: podStatus(pod).phase ?? '',
    isReady: ready?.status === 'True',
    ...(ready && { readySince: secondsIn(ready.lastTransitionTime) }),
    isTerminating: isTerminating(pod),
    ...(node !== '' && { node }),
    ...(revision !== undefined && { revision }),
    ...(podName !== undefined && { podName }),
    claims: claims.sort(),
    labels,
    owners: ownersOf(pod),
  };
}

const PHASES: { readonly [phase: string]: number } = {
  Pending: f.PENDING,
  Running: f.RUNNING,
  Failed: f.FAILED,
  // The controller treats Succeeded like Failed.
  Succeeded: f.FAILED,
  Unknown: f.UNKNOWN,
};

/** The phase in the model, which has one more: a Pending pod with a node is SCHEDULED. */
export const phaseOf = (phase: string, hasNode: boolean): number =>
  phase === 'Pending' && hasNode ? f.SCHEDULED : PHASES[phase];

/** The names of the claim templates, without repetitions. */
export const claimTemplatesOf = (set: JsonObject): string[] => [
  ...new Set(claimTemplates(set).map((template) => objectName(template))),
];

/** The status of a set, which its controller writes. */
export interface LiveStatus {
  readonly replicas: number;
  readonly ready: number;
  readonly available: number;
  readonly current: number;
  readonly updated: number;
  readonly currentRevision: string;
  readonly updateRevision: string;
  readonly collisions?: number;
  readonly observedGeneration: number;
}

export function liveStatus(set: JsonObject): LiveStatus {
  const status = setStatus(set);
  return {
    replicas: status.replicas ?? 0,
    ready: status.readyReplicas ?? 0,
    available: status.availableReplicas ?? 0,
    current: status.currentReplicas ?? 0,
    updated: status.updatedReplicas ?? 0,
    currentRevision: status.currentRevision ?? '',
    updateRevision: status.updateRevision ?? '',
    ...(status.collisionCount !== undefined && { collisions: status.collisionCount }),
    observedGeneration: status.observedGeneration ?? 0,
  };
}

const POD_NAME = /^(.*)-([0-9]+)$/;
const MAX_ORDINAL = 2 ** 31 - 1;

/**
 * Whether a pod of this name can be the set's (stateful_set_utils.go:isMemberOf): `web-01` and
 * `web-99999999999` can.
 */
export const isMemberName = (set: string, pod: string): boolean => POD_NAME.exec(pod)?.[1] === set;

/** The ordinal in a member's name. Undefined if it is larger than the controller can parse. */
export function ordinalIn(pod: string): number | undefined {
  const ordinal = Number(POD_NAME.exec(pod)?.[2] ?? NaN);
  return ordinal <= MAX_ORDINAL ? ordinal : undefined;
}
