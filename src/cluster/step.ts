import { refreshClaim, refreshPod, refreshSet } from './cache';
import { scheduleAtOnce } from './chains';
import { collectClaim, collectPod, collectSet } from './collector';
import { drain } from './disruption';
import { interruptedSyncs, podFaults, refusedWrites } from './faults';
import * as f from './fields';
import { kubelet, time } from './kubelet';
import { CONTROLLER, FAULT_DELETED, MISSES_REVISION, POD_HAS_CHANGED, RESYNC, STATUS_CONFLICTS, label } from './label';
import {
  AUTOSCALE,
  CLAIMS_AND_PLACE,
  CONTROLLER_STEPS,
  DRAIN,
  FREE_EDITS,
  type Model,
  NODE_STEPS,
  ORDINAL,
  PLACING,
  POD_STEPS,
  REFRESH_SET,
  SCRIPTED_EDIT,
  SET_COLLECTION,
} from './model';
import { groupKind, groupObject, problem } from './module-state';
import { nodeSteps } from './nodes';
import { BINDS_AT_ONCE } from './placement';
import type { Problem } from './problem';
import {
  begin,
  beginFaults,
  capacity,
  clear,
  end,
  get,
  now,
  put,
  read,
  successorRows,
  successors,
  unchanged,
  write,
  writes,
} from './row';
import { assign, isFeasible, isFirstOfItsKind, schedule } from './scheduler';
import { sync } from './statefulset';
import { autoscale, freeEdits, scriptedEdit } from './user';
import { bindClaim, forceDetach, protectClaim } from './volumes';
import { ANY, CONFLICT, EVERY_WRITE, UPDATE_CLAIM, UPDATE_STATUS, kindOf, withErrors, writeOf } from './write';

/**
 * The controller takes the set from its queue, or a resync triggers a sync without an event. A sync that changes
 * nothing is not a step.
 */
function controller(): void {
  const queued = get(f.QUEUED) === 1;
  begin();
  sync(EVERY_WRITE);
  const total = writes();
  // If the work queue is not part of the state, every sync starts and ends queued.
  if (problem.workQueue === 0 ? !unchanged() : queued || !unchanged()) {
    scheduleAtOnce();
    end(label(queued ? CONTROLLER : RESYNC, 0, 0));
  }
  if (problem.staleCaches && total > 0 && write(total - 1) === writeOf(UPDATE_STATUS, 0)) conflictingStatus(queued);
  if (problem.staleClaims) behindOtherCaches(total, queued);
  if (problem.faults === 0) return;
  interruptedSyncs(total);
  refusedWrites(total);
}

/**
 * If caches lag, a status conflicts with any version of the set that the cache does not show, even if only its counts
 * differ or an edit was undone. Such versions are not part of the state, so every status may conflict.
 */
function conflictingStatus(queued: boolean): void {
  begin();
  withErrors([{ kinds: 1 << UPDATE_STATUS, object: ANY, answer: CONFLICT, times: 1 }], () => sync(EVERY_WRITE));
  if (unchanged()) return;
  scheduleAtOnce();
  end(label(queued ? CONTROLLER : RESYNC, 0, STATUS_CONFLICTS));
}

/**
 * Further outcomes of a sync if the caches of claims and revisions lag: the cache does not show the current revision
 * yet, or the sync ends after the update of a claim, because the pod that it updates next has changed meanwhile
 * (stateful_pod_control.go:UpdateStatefulPod).
 */
function behindOtherCaches(total: number, queued: boolean): void {
  const actor = queued ? CONTROLLER : RESYNC;
  for (let made = 1; made < total; made++) {
    if (kindOf(write(made - 1)) !== UPDATE_CLAIM) continue;
    begin();
    sync(made);
    put(f.QUEUED, 1);
    end(label(actor, 0, POD_HAS_CHANGED + made));
  }
  if (get(f.VIEW_CURRENT_REVISION) === get(f.VIEW_TEMPLATE)) return;
  begin();
  sync(EVERY_WRITE, true);
  if (!unchanged()) end(label(actor, 0, MISSES_REVISION));
}

/**
 * The steps of problems in which only scheduling is modelled (`onlyPlacing`): all pods start Pending; once all are
 * scheduled, each may be deleted and rescheduled to its volume. Pods that have no volume yet are alike, so they are
 * scheduled in the order of their ordinals. The ready bit marks pods that have had a node before.
 */
function placingSteps(): void {
  for (let i = 0; i < problem.slots; i++) {
    if (get(f.phase(i)) !== f.PENDING) continue;
    for (let k = i * problem.claims; k < (i + 1) * problem.claims; k++) bindClaim(k);
    schedule(i);
    if (get(f.ready(i)) === 0) return;
  }
  for (let i = 0; i < problem.slots; i++) if (get(f.phase(i)) === f.SCHEDULED) reschedule(i);
}

/** Deletes a pod, and replaces it at once by a pending one. Its claims stay. */
function reschedule(i: number): void {
  const left = get(f.FAULTS);
  if (left === 0) return;
  begin();
  put(f.phase(i), f.PENDING);
  put(f.node(i), 0);
  put(f.FAULTS, left - 1);
  end(label(FAULT_DELETED, i, 0));
}

/** Writes the successors to which the steps of one group lead. */
export function stepsOfGroup(group: number): void {
  const object = groupObject[group];
  switch (groupKind[group]) {
    case PLACING:
      placingSteps();
      break;
    case CONTROLLER_STEPS:
      controller();
      break;
    case REFRESH_SET:
      refreshSet();
      break;
    case ORDINAL:
      claimsAndPlace(object);
      podSteps(object);
      break;
    case CLAIMS_AND_PLACE:
      claimsAndPlace(object);
      break;
    case POD_STEPS:
      podSteps(object);
      break;
    case NODE_STEPS:
      nodeSteps(object);
      break;
    case DRAIN:
      drain();
      break;
    case SET_COLLECTION:
      collectSet();
      break;
    case SCRIPTED_EDIT:
      scriptedEdit();
      break;
    case FREE_EDITS:
      freeEdits();
      break;
    case AUTOSCALE:
      autoscale();
      break;
  }
}

function claimsAndPlace(i: number): void {
  if (problem.staleCaches) refreshPod(i);
  for (let k = i * problem.claims; k < (i + 1) * problem.claims; k++) {
    if (problem.staleClaims) refreshClaim(k);
    bindClaim(k);
    collectClaim(k);
    protectClaim(i, k);
  }
  collectPod(i);
  schedule(i);
}

function podSteps(i: number): void {
  kubelet(i);
  if (problem.minReady) time(i);
  if (problem.faults !== 0) {
    beginFaults();
    podFaults(i);
  }
  if (problem.nodeFaults) forceDetach(i);
}

/** Writes every successor of the row at this offset: every possible next step of an actor, a user or a fault. */
export function successorsOf(model: Model, rows: Int32Array, offset: number): void {
  read(model, rows, offset);
  for (let group = 0; group < problem.groups; group++) stepsOfGroup(group);
}

/** A row of zeros, as long as any row. */
const NOTHING = new Int32Array(4096);

/**
 * Writes the initial states of a problem, as successors.
 *
 * @returns false if there is no room for all of them
 */
export function initialStates(model: Model): boolean {
  const { problem: chosen } = model;
  read(model, NOTHING, 0);
  const counts = chosen.everyStart ? Array.from({ length: chosen.slots + 1 }, (_, r) => r) : [chosen.replicas];
  const partitions = chosen.everyStart ? counts : [chosen.partition];
  for (const replicas of counts) for (const partition of partitions) initialState(chosen, replicas, partition);
  if (!chosen.settled || problem.nodes === 0) return true;
  let complete = true;
  for (let i = 0; i < chosen.replicas; i++) {
    for (let k = i * chosen.claims; k < (i + 1) * chosen.claims; k++) {
      complete = replaceEach(model, () => placeVolume(k)) && complete;
    }
    complete = replaceEach(model, () => placeOrdinal(chosen, i)) && complete;
  }
  return complete;
}

/**
 * Replaces each of the states written so far by the successors that `steps` writes.
 *
 * @returns false if there is no room for all of them
 */
function replaceEach(model: Model, steps: () => void): boolean {
  const { words } = model.layout;
  const rows = successorRows().slice(0, successors() * words);
  clear();
  for (let at = 0; at < rows.length; at += words) {
    if (successors() > capacity() / 2) return false;
    read(model, rows, at);
    steps();
  }
  return true;
}

/** Writes a successor for each volume to which the claim can be bound before its pod has a node. */
function placeVolume(k: number): void {
  if (problem.binding === BINDS_AT_ONCE) {
    bindClaim(k);
  } else {
    begin();
    end(0);
  }
}

/** Writes a successor for each node on which the ordinal can run. */
function placeOrdinal(chosen: Problem, i: number): void {
  for (let n = 0; n < problem.nodes; n++) {
    if (!isFeasible(i, n) || !isFirstOfItsKind(n)) continue;
    begin();
    assign(i, n);
    settleOrdinal(chosen, i);
    put(f.QUEUED, 0);
    end(0);
  }
}

function initialState(chosen: Problem, replicas: number, partition: number): void {
  begin();
  put(f.REPLICAS, replicas);
  put(f.PARTITION, partition);
  put(f.ON_DELETE, Number(chosen.onDelete));
  put(f.NO_ROLLING_UPDATE_BLOCK, Number(chosen.noRollingUpdateBlock));
  put(f.WHEN_SCALED, Number(chosen.whenScaledDelete));
  put(f.WHEN_DELETED, Number(chosen.whenDeletedDelete));
  put(f.FAULTS, Math.max(0, chosen.faults));
  put(f.QUEUED, chosen.settled ? 0 : 1);
  if (chosen.settled) put(f.revisionNumber(0), 1);
  if (chosen.settled) {
    put(f.CURRENT_REPLICAS, replicas);
    // With nodes, `placeOrdinal` settles each ordinal later: until then its claims wait for a volume.
    for (let i = 0; i < replicas; i++) {
      if (problem.nodes === 0) settleOrdinal(chosen, i);
      else requestVolumes(chosen, i);
    }
  }
  if (chosen.onlyPlacing) requestPlaces();
  putViews(chosen, replicas, partition);
  end(0);
}

/** With `onlyPlacing`, all pods start Pending, and so do their claims. */
function requestPlaces(): void {
  for (let i = 0; i < problem.slots; i++) put(f.phase(i), f.PENDING);
  for (let k = 0; k < problem.slots * problem.claims; k++) put(f.claim(k), f.CLAIM_PENDING);
}

function requestVolumes(chosen: Problem, i: number): void {
  for (let k = i * chosen.claims; k < (i + 1) * chosen.claims; k++) put(f.claim(k), f.CLAIM_PENDING);
}

/** Without minReadySeconds a ready pod is available: both fields are one bit. */
const isAvailable = ({ young, minReady }: Problem): number => Number(!young || !minReady);

function settleOrdinal(chosen: Problem, i: number): void {
  put(f.phase(i), f.RUNNING);
  put(f.ready(i), 1);
  put(f.available(i), isAvailable(chosen));
  put(f.podOwner(i), get(f.SET_UID));
  for (let k = i * chosen.claims; k < (i + 1) * chosen.claims; k++) {
    put(f.claim(k), f.CLAIM_BOUND);
    put(f.claimData(k), 1);
    put(f.holds(now(f.volume(k)) - 1), i + 1);
    put(f.attached(i), now(f.node(i)));
    put(f.claimOwner(k), chosen.whenDeletedDelete ? f.OWNER_SET : f.OWNER_NONE);
  }
}

/** In an initial state the cache is fresh. */
function putViews(chosen: Problem, replicas: number, partition: number): void {
  if (!chosen.staleCaches) return;
  put(f.VIEW_REPLICAS, replicas);
  put(f.VIEW_PARTITION, partition);
  put(f.VIEW_ON_DELETE, Number(chosen.onDelete));
  put(f.VIEW_NO_ROLLING_UPDATE_BLOCK, Number(chosen.noRollingUpdateBlock));
  put(f.VIEW_CURRENT_REPLICAS, chosen.settled ? replicas : 0);
  for (let i = 0; i < replicas && chosen.settled; i++) {
    put(f.viewPhase(i), f.RUNNING);
    put(f.viewReady(i), 1);
    put(f.viewAvailable(i), isAvailable(chosen));
  }
}
