/** Turns the live objects of a set into a state of the reconciler, from which the explorer continues. */
import * as f from '../../cluster/fields';
import { type Model as ClusterModel, modelOf as clusterModelOf } from '../../cluster/model';
import {
  EDIT_DELETE_ANY_CLAIM,
  EDIT_DELETE_SET,
  EDIT_ON_DELETE,
  EDIT_PARTITION,
  EDIT_REPLICAS,
  EDIT_WHEN_DELETED,
  EDIT_WHEN_SCALED,
  READY_PEERS,
  READY_SELF,
} from '../../cluster/problem';
import type { Edit, Problem } from '../../cluster/problem';
import { put } from '../../cluster/row';
import type { JsonObject } from '../../manifest/json';
import { rowAfter } from '../../prove/search/walk';
import type { LivePod, Owner } from '../live/metadata';
import { isTerminating, ordinalIn, ownersOf, phaseOf, refersTo } from '../live/metadata';
import type { LiveSet } from '../live/set';
import { claimNameOf, isOurs, isSet } from '../live/set';
import { commonStatus } from '../live/status';

/** The model of a live set, with the pod and revision names behind its indices. */
export interface Model extends ClusterModel {
  /** The wanted pods, then those that the controller has to delete. */
  readonly pods: readonly string[];
  /** The ControllerRevision of each template. */
  readonly revisions: readonly string[];
}

/** Stands for the revision of a corrected template that the user still has to write. */
export const NEW_TEMPLATE = '(new template)';

/**
 * These edits make the fields that users can change part of the state. `rowOf` marks all of them as done, so the
 * explorer makes none.
 */
const EDITABLE: readonly Edit[] = [
  EDIT_REPLICAS,
  EDIT_PARTITION,
  EDIT_ON_DELETE,
  EDIT_WHEN_SCALED,
  EDIT_WHEN_DELETED,
  EDIT_DELETE_ANY_CLAIM,
  EDIT_DELETE_SET,
].map((kind) => ({ kind, argument: 0 }));

/** READY_PEERS keeps one bit for each peer, which limits it to 30 pods. */
const MAX_PEERS = 30;

/** The names for `Model.pods`, in the order of statefulset/stateful_set_control.go, where the last are `condemned`. */
function podsOf(set: LiveSet): string[] {
  const { name, start, replicas } = set.subject;
  const wanted = Array.from({ length: replicas }, (_, index) => `${name}-${start + index}`);
  const condemned = set.pods.filter((pod) => isOurs(set, pod) && !wanted.includes(pod.name)).map((pod) => pod.name);
  return [...wanted, ...condemned.sort((a, b) => ordinalIn(a)! - ordinalIn(b)!)];
}

/** @returns undefined if the set has more pods than the model holds */
export function modelOf(set: LiveSet): Model | undefined {
  if (set.subject.replicas > f.MAX_SLOTS) return undefined;
  const pods = podsOf(set);
  if (pods.length > f.MAX_SLOTS) return undefined;
  const { problem: posed } = set.subject;
  const { currentRevision } = set.status;
  const labelled = set.pods.map(({ revision }) => revision ?? '');
  const known = set.revisions.map(({ name }) => name);
  const revisions = [...new Set([set.wantedRevision, currentRevision, ...known, ...labelled, NEW_TEMPLATE, ''])];
  const problem: Problem = {
    ...posed,
    slots: pods.length,
    partition: Math.min(posed.partition, pods.length),
    readiness: posed.readiness === READY_PEERS && pods.length > MAX_PEERS ? READY_SELF : posed.readiness,
    templates: revisions.length,
    edits: EDITABLE,
    settled: false,
    workQueue: true,
    leftovers: false,
  };
  return { ...clusterModelOf(problem), pods, revisions };
}

/** All other fields of the row are 0. */
const rowWith = (model: ClusterModel, fields: readonly Field[]): Int32Array =>
  rowAfter(model, new Int32Array(model.layout.words), () => {
    for (const [field, value] of fields) put(field, value);
  });

type Field = readonly [field: number, value: number];

/** @param isQueued whether the set is in the controller's work queue */
export function rowOf(set: LiveSet, model: Model, isQueued: boolean): Int32Array {
  const { problem, revisions, pods } = model;
  const { status } = set;
  const { replicas } = set.subject;
  return rowWith(model, [
    [f.REPLICAS, replicas],
    [f.PARTITION, problem.partition],
    [f.ON_DELETE, Number(problem.onDelete)],
    [f.NO_ROLLING_UPDATE_BLOCK, Number(problem.noRollingUpdateBlock)],
    [f.WHEN_SCALED, Number(problem.whenScaledDelete)],
    [f.WHEN_DELETED, Number(problem.whenDeletedDelete)],
    [f.TEMPLATE, 0],
    // If the status was never written, the current revision is the first one.
    [f.CURRENT_REVISION, Math.max(0, status.currentRevision === '' ? 0 : revisions.indexOf(status.currentRevision))],
    [f.CURRENT_REPLICAS, status.current],
    [f.SET_DELETING, Number(isTerminating(set.object))],
    [f.QUEUED, Number(isQueued)],
    [f.EDIT, problem.edits.length],
    ...pods.flatMap((name, slot) => [
      ...podFields(
        set,
        model,
        set.pods.find((pod) => pod.name === name),
        slot,
      ),
      ...(problem.claims === 0 ? [] : claimFields(set, name, slot)),
    ]),
  ]);
}

function podFields(set: LiveSet, { revisions }: Model, pod: LivePod | undefined, slot: number): Field[] {
  if (pod === undefined) return [[f.phase(slot), f.ABSENT]];
  // A terminating pod counts as unready everywhere (cluster/apiserver.ts:deletePod).
  const isReady = pod.isReady && !pod.isTerminating;
  return [
    [f.phase(slot), phaseOf(pod.phase, pod.node !== undefined) ?? f.PENDING],
    [f.ready(slot), Number(isReady)],
    [f.available(slot), Number(isReady && set.isAvailable(pod))],
    [f.deleting(slot), Number(pod.isTerminating)],
    [f.revision(slot), revisions.indexOf(pod.revision ?? '')],
    [f.podOwner(slot), ownerOfPod(set, pod)],
  ];
}

/** A pod that does not belong to the set occupies the name, like a pod of an earlier set. */
function ownerOfPod(set: LiveSet, pod: LivePod): number {
  if (!isOurs(set, pod)) return f.OF_AN_EARLIER_SET;
  return pod.owners.some(({ isController }) => isController) ? f.OF_THE_SET : f.ORPHAN;
}

/** The model has one claim for each ordinal: the claim that delays the pod most stands for all. */
function claimFields(set: LiveSet, pod: string, slot: number): Field[] {
  const states = set.subject.claims.map(({ name }) =>
    claimState(set, pod, set.live.find('PersistentVolumeClaim', claimNameOf(name, pod), set.subject.namespace)),
  );
  const slowest = states.reduce((worst, state) => (delayOf(state) > delayOf(worst) ? state : worst));
  return [
    [f.claim(slot), slowest.phase],
    [f.claimDeleting(slot), Number(slowest.isDeleting)],
    [f.claimOwner(slot), slowest.owner],
    [f.claimData(slot), Number(slowest.phase === f.CLAIM_BOUND)],
  ];
}

interface ClaimState {
  readonly phase: number;
  readonly isDeleting: boolean;
  readonly owner: number;
}

function claimState(set: LiveSet, pod: string, claim: JsonObject | undefined): ClaimState {
  // A claim is assumed to be bound if the input has no claims at all, or if its pod has found a node.
  const isScheduled = set.pods.some(({ name, node }) => name === pod && node !== undefined);
  const absent = isScheduled || set.live.ofKind('PersistentVolumeClaim').length === 0 ? f.CLAIM_BOUND : f.CLAIM_ABSENT;
  if (claim === undefined) return { phase: absent, isDeleting: false, owner: f.OWNER_NONE };
  const isBound = commonStatus(claim).phase === 'Bound';
  // Other owners, such as the resource of an operator, are not known to be gone.
  const owner = ownersOf(claim).find(({ kind }) => kind === 'StatefulSet' || kind === 'Pod');
  return {
    phase: isBound ? f.CLAIM_BOUND : f.CLAIM_PENDING,
    isDeleting: isTerminating(claim),
    owner: owner === undefined ? f.OWNER_NONE : ownerOfClaim(set, pod, owner),
  };
}

function ownerOfClaim(set: LiveSet, pod: string, owner: Owner): number {
  if (owner.kind === 'StatefulSet') return isSet(set, owner) ? f.OWNER_SET : f.OWNER_EARLIER_SET;
  const object = set.podObjects.get(pod);
  return object !== undefined && refersTo(owner, object) ? f.OWNER_POD : f.OWNER_GONE;
}

/** Ranks claims by how long they delay their pod: one that has to be deleted and created again is the worst. */
function delayOf({ phase, isDeleting, owner }: ClaimState): number {
  if (phase === f.CLAIM_ABSENT) return 2;
  const pending = Number(phase === f.CLAIM_PENDING);
  if (isDeleting) return 3 + pending;
  return owner === f.OWNER_GONE ? 5 + pending : pending;
}
