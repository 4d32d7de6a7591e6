/**
 * Reads the fields of live objects that the StatefulSet controller looks at. Recordings of real clusters are read by
 * the same functions (conformance/rollout-objects.ts), so they test them too.
 */
import { secondsIn } from './time';
import * as f from '../../cluster/fields';
import type { JsonObject } from '../../manifest/objects';
import { flag, list, number, object, pairs, text, textIf } from '../../manifest/values';

export const REVISION_LABEL = 'controller-revision-hash';
const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';
const POD_INDEX_LABEL = 'apps.kubernetes.io/pod-index';

export const metadataOf = (whole: JsonObject): JsonObject => object(whole, 'metadata');
export const nameOf = (whole: JsonObject): string => text(metadataOf(whole), 'name');
export const labelsOf = (whole: JsonObject): Record<string, string> =>
  Object.fromEntries(pairs(metadataOf(whole), 'labels'));
export const annotationsOf = (whole: JsonObject): JsonObject => object(metadataOf(whole), 'annotations');
/** Empty for objects that were described, or pasted without it. */
export const uidOf = (whole: JsonObject): string => text(metadataOf(whole), 'uid');
export const specOf = (whole: JsonObject): JsonObject => object(whole, 'spec');
export const statusOf = (whole: JsonObject): JsonObject => object(whole, 'status');
export const isTerminating = (whole: JsonObject): boolean => metadataOf(whole).deletionTimestamp !== undefined;
export const conditionOf = (whole: JsonObject, kind: string): JsonObject | undefined =>
  list(object(whole, 'status'), 'conditions').find(({ type }) => type === kind);
/** Seconds since the epoch, or NaN. */
export const seconds = (whole: JsonObject, field: string): number => secondsIn(text(whole, field));

export const createdAt = (whole: JsonObject): number => seconds(metadataOf(whole), 'creationTimestamp');

export interface Owner {
  readonly apiVersion: string;
  readonly kind: string;
  readonly name: string;
  readonly uid: string;
  readonly isController: boolean;
  readonly blocksDeletion: boolean;
}

export const ownersOf = (whole: JsonObject): Owner[] =>
  list(metadataOf(whole), 'ownerReferences').map((reference) => ({
    apiVersion: text(reference, 'apiVersion'),
    kind: text(reference, 'kind'),
    name: text(reference, 'name'),
    uid: text(reference, 'uid'),
    isController: flag(reference, 'controller'),
    blocksDeletion: flag(reference, 'blockOwnerDeletion'),
  }));

/** The owner that manages the object. */
export const controllerIn = (owners: readonly Owner[]): Owner | undefined =>
  owners.find(({ isController }) => isController);

/** Whether a reference means this object. Uids are compared only if both have one. */
export const refersTo = ({ kind, name, uid }: Owner, whole: JsonObject): boolean =>
  uid !== '' && uidOf(whole) !== '' ? uid === uidOf(whole) : kind === whole.kind && name === nameOf(whole);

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

export function livePod(whole: JsonObject): LivePod {
  const {
    [REVISION_LABEL]: revision,
    [POD_NAME_LABEL]: podName,
    [POD_INDEX_LABEL]: _index,
    ...labels
  } = labelsOf(whole);
  const ready = conditionOf(whole, 'Ready');
  const spec = object(whole, 'spec');
  const node = text(spec, 'nodeName');
  const claims = list(spec, 'volumes').flatMap(
    (volume) => textIf(object(volume, 'persistentVolumeClaim'), 'claimName') ?? [],
  );
  return {
    name: nameOf(whole),
    uid: uidOf(whole),
    phase: text(object(whole, 'status'), 'phase'),
    isReady: ready?.status === 'True',
    ...(ready && { readySince: seconds(ready, 'lastTransitionTime') }),
    isTerminating: isTerminating(whole),
    ...(node !== '' && { node }),
    ...(revision !== undefined && { revision }),
    ...(podName !== undefined && { podName }),
    claims: claims.sort(),
    labels,
    owners: ownersOf(whole),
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
  ...new Set(list(object(set, 'spec'), 'volumeClaimTemplates').map((template) => nameOf(template))),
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
  const status = object(set, 'status');
  return {
    replicas: number(status, 'replicas'),
    ready: number(status, 'readyReplicas'),
    available: number(status, 'availableReplicas'),
    current: number(status, 'currentReplicas'),
    updated: number(status, 'updatedReplicas'),
    currentRevision: text(status, 'currentRevision'),
    updateRevision: text(status, 'updateRevision'),
    ...(status.collisionCount !== undefined && { collisions: number(status, 'collisionCount') }),
    observedGeneration: number(status, 'observedGeneration'),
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
