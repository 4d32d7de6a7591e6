import { adoptOrphans, claimPods } from './adoption';
import { createPod, deletePod } from './apiserver';
import {
  NO_UID,
  claimsMatchPolicy,
  createMissingClaims,
  hasStaleClaim,
  repeatClaimOwners,
  updateClaimOwners,
  updateClaimOwnersOrFail,
} from './claims';
import * as f from './fields';
import { isInOrder, updateStatefulPod } from './identity';
import { found, podAt, problem, syncing, world } from './module-state';
import { isHeldByGuard, refuseDeletion } from './order-guard';
import { adoptOrphanRevisions, findRevisions, truncateHistory } from './revisions';
import { get, put, recordEvent } from './row';
import { isReady, isSteady, recreates, secondsUntilCheck, writeStatus } from './status';
import {
  ALREADY_EXISTS,
  type Answer,
  CUT,
  DONE,
  ERROR,
  EXIT,
  GO,
  NOT_FOUND,
  type Outcome,
  PANIC,
  POD_CREATED,
  POD_DELETED,
  POD_NOT_CREATED,
  POD_NOT_DELETED,
  RETRY,
  eventOf,
  mayWrite,
} from './write';

/**
 * The StatefulSet controller: one sync, from the state that its cache shows to the writes that it makes.
 *
 * Modelled on pkg/controller/statefulset of Kubernetes 1.34 (profile.ts lists the differences of other versions):
 * stateful_set_control.go (updateStatefulSet, processReplica, processCondemned) and stateful_pod_control.go
 * (CreateStatefulPod, DeleteStatefulPod). adoption.ts decides which pods belong to the set; claims are in claims.ts, a
 * pod's identity in identity.ts, templates in revisions.ts, the status in status.ts. The controller reads only the view
 * (`get(view...)`) and writes only through the API server.
 *
 * The same functions work on narrow rows, which are explored, and on wide ones, which hold recordings of the real
 * controller. Code that only wide rows need is guarded by `problem.wide`.
 *
 * Guards are quantifiers over the other ordinals: "all below are available", "none above exists", "the lowest
 * unhealthy". No slot looks at its neighbour or counts (test/cluster/projection.thorough.ts), which makes proofs for
 * every replica count exact. Four guards are different, as their comments state: status.currentReplicas, the completion
 * of an update and the budget of maxUnavailable count, and a Parallel set stops after an error at the end of a batch.
 */

/**
 * Whether a pod is healthy: available and not terminating (isUnavailable); up to 1.33, running, ready and not
 * terminating (isHealthy).
 */
const healthy = (p: number): boolean =>
  get(f.viewDeleting(p)) === 0 && (problem.healthIsAvailability === 1 ? get(f.viewAvailable(p)) === 1 : isReady(p));

/** The revision of a new pod (newVersionedStatefulSetPod). Under OnDelete it is always the update revision. */
function revisionForNewPod(i: number): number {
  if (get(f.VIEW_ON_DELETE)) return found.update;
  // This guard compares with a count, so sets without a rollingUpdate block get no proof for every replica count.
  if (get(f.VIEW_NO_ROLLING_UPDATE_BLOCK)) return i < get(f.VIEW_CURRENT_REPLICAS) ? found.current : found.update;
  return i < get(f.VIEW_PARTITION) ? found.current : found.update;
}

/** The revision of the pod at a place. If there is none, the one that a new pod gets: this sync has just created it. */
const revisionAt = (i: number): number =>
  get(f.viewPhase(podAt[i])) === f.ABSENT ? revisionForNewPod(i) : get(f.viewRevision(podAt[i]));

/** Creates the claims, then the pod, then updates the owners of claims that existed before (CreateStatefulPod). */
function createStatefulPod(i: number): Outcome {
  const claimsMade = createMissingClaims(i);
  if (claimsMade === ERROR) recordEvent(eventOf(POD_NOT_CREATED, i));
  if (claimsMade !== GO) return claimsMade;
  if (!mayWrite()) return CUT;
  const answered = createPod(i, revisionForNewPod(i));
  // If the name is taken, upstream records no event.
  if (answered === ALREADY_EXISTS) return ERROR;
  const owned = updateClaimOwnersOrFail(i, i, NO_UID);
  if (owned !== GO) return owned;
  recordEvent(eventOf(answered === DONE ? POD_CREATED : POD_NOT_CREATED, i));
  return answered === DONE ? GO : ERROR;
}

function deleteStatefulPod(p: number): Answer {
  const answered = problem.orderGuard === 1 && isHeldByGuard(p) ? refuseDeletion(p) : deletePod(p);
  const done = answered === DONE || (answered === NOT_FOUND && problem.deleteOfMissingPodIsDone === 1);
  recordEvent(eventOf(done ? POD_DELETED : POD_NOT_DELETED, p));
  return done ? DONE : answered;
}

/**
 * Repairs identity, volumes and claims of a pod (processReplica, "Enforce the StatefulSet invariants"). In explorations
 * only the owners of claims can be wrong.
 */
function enforceInvariants(i: number, p: number): Outcome {
  if (problem.wide === 1) return isInOrder(i, p) ? GO : updateStatefulPod(i, p);
  const owned = updateClaimOwners(i, p, NO_UID, false);
  return owned === RETRY ? ERROR : owned;
}

function processReplica(i: number, monotonic: boolean): Outcome {
  const p = podAt[i];
  const at = get(f.viewPhase(p));
  if (at === f.FAILED) {
    if (get(f.viewDeleting(p)) === 0) {
      if (!mayWrite()) return CUT;
      if (deleteStatefulPod(p) !== DONE) return ERROR;
    }
    return EXIT;
  }
  if (at === f.ABSENT) {
    if (hasStaleClaim(i)) return EXIT;
    const created = createStatefulPod(i);
    if (created !== GO || monotonic) return created === GO ? EXIT : created;
    return problem.wide ? enforceInvariants(i, f.NOBODY) : repeatClaimOwners(i);
  }
  if (at === f.PENDING || at === f.SCHEDULED) {
    const claimsMade = createMissingClaims(i);
    if (claimsMade !== GO) return claimsMade;
    const owned = updateClaimOwnersOrFail(i, p, get(f.viewPodUid(p)));
    if (owned !== GO || monotonic) return owned === GO ? EXIT : owned;
    return problem.wide ? enforceInvariants(i, p) : repeatClaimOwners(i);
  }
  // In every version this walk requires running, ready and available, even if `healthy` asks for less.
  if (monotonic && (at === f.UNKNOWN || (problem.healthIsAvailability === 0 && get(f.viewAvailable(p)) === 0))) {
    return EXIT;
  }
  if (monotonic && !healthy(p)) return EXIT;
  return enforceInvariants(i, p);
}

/**
 * The last index of the batch that index i is started in: Parallel sets start 1, then 2, then 4 ... pods at a time
 * (slowStartBatch).
 */
const lastOfBatch = (i: number): number => (2 << (31 - Math.clz32(i + 1))) - 2;

/**
 * Replicas from the lowest up: one at a time under OrderedReady, otherwise in batches. After an error no further batch
 * starts.
 */
function walkReplicas(monotonic: boolean): Outcome {
  const replicas = get(f.VIEW_REPLICAS);
  let outcome: Outcome = GO;
  let end = replicas - 1;
  for (let i = 0; i <= end; i++) {
    const result = processReplica(i, monotonic);
    if (result === CUT || (monotonic && result !== GO)) return result;
    if (result === ERROR) {
      outcome = ERROR;
      end = Math.min(end, lastOfBatch(i));
    }
  }
  return outcome;
}

/** The place of the lowest unhealthy replica, else of the lowest unhealthy condemned pod, else -1. */
function firstUnhealthy(): number {
  const replicas = get(f.VIEW_REPLICAS);
  for (let i = 0; i < problem.slots; i++) {
    const p = podAt[i];
    if ((i < replicas || get(f.viewPhase(p)) !== f.ABSENT) && !healthy(p)) return i;
  }
  return -1;
}

/** Updates the claims of a condemned pod before it is deleted. */
function fixClaimsOfCondemned(i: number): Outcome {
  const p = podAt[i];
  const uid = get(f.viewPodUid(p));
  if (claimsMatchPolicy(i, p, uid, true)) return GO;
  const updated = updateClaimOwners(i, p, uid, true);
  return updated === GO || updated === CUT ? updated : ERROR;
}

function processCondemned(i: number, monotonic: boolean, unhealthy: number): Outcome {
  const p = podAt[i];
  if (get(f.viewDeleting(p)) === 1) return monotonic ? EXIT : GO;
  if (monotonic && !isSteady(p) && unhealthy !== i) return EXIT;
  if (!mayWrite()) return CUT;
  return deleteStatefulPod(p) === DONE ? EXIT : ERROR;
}

/**
 * Condemned pods, those above the wanted number, from the highest down.
 *
 * @param claims whether to update their claims; the pods are deleted in a second walk
 */
function walkCondemned(monotonic: boolean, claims: boolean): Outcome {
  const replicas = get(f.VIEW_REPLICAS);
  const unhealthy = monotonic && !claims ? firstUnhealthy() : -1;
  let outcome: Outcome = GO;
  let end = problem.slots;
  for (let i = problem.slots - 1, position = -1; i >= replicas && position < end; i--) {
    if (get(f.viewPhase(podAt[i])) === f.ABSENT) continue;
    position++;
    const result = claims ? fixClaimsOfCondemned(i) : processCondemned(i, monotonic, unhealthy);
    if (result === CUT || (monotonic && result !== GO)) return result;
    if (result === ERROR) {
      outcome = ERROR;
      end = Math.min(end, lastOfBatch(position));
    }
  }
  return outcome;
}

/** Deletes an outdated pod. If it is already gone, that counts as deleted. */
function deleteOutdated(i: number): Outcome {
  if (!mayWrite()) return CUT;
  const answered = deleteStatefulPod(podAt[i] === f.NOBODY ? i : podAt[i]);
  if (answered !== DONE && answered !== NOT_FOUND) return ERROR;
  syncing.deletions++;
  return GO;
}

/**
 * From the highest ordinal down to the partition: replaces the first outdated pod, or waits for the first unhealthy
 * one.
 */
function rollingUpdate(): Outcome {
  const partition = get(f.VIEW_PARTITION);
  for (let i = get(f.VIEW_REPLICAS) - 1; i >= partition; i--) {
    const p = podAt[i];
    if (revisionAt(i) !== found.update && get(f.viewDeleting(p)) === 0) return deleteOutdated(i);
    if (!healthy(p)) return GO;
  }
  return GO;
}

/** The lowest ordinal that counts for maxUnavailable. */
const firstBudgeted = (): number => (problem.budgetsFromPartition === 1 ? get(f.VIEW_PARTITION) : 0);

/** How many replicas may be unavailable (getStatefulSetMaxUnavailable): percentages are rounded down, to at least 1. */
function budget(): number {
  if (get(f.VIEW_NO_ROLLING_UPDATE_BLOCK)) return 1;
  return problem.maxUnavailableIsPercent === 0
    ? problem.maxUnavailable
    : Math.max(1, Math.floor((problem.maxUnavailable * (get(f.VIEW_REPLICAS) - firstBudgeted())) / 100));
}

/**
 * The update loop behind the gate MaxUnavailableStatefulSet (updateStatefulSetAfterInvariantEstablished): deletes
 * outdated pods from the highest ordinal down to the partition until the budget is used up. Every unavailable replica
 * uses it, up to 1.37 also one below the partition. This guard counts.
 *
 * From 1.37, a Parallel set first replaces outdated pods that are unavailable themselves, regardless of the budget.
 * That includes ready pods that are younger than minReadySeconds.
 */
function rollingUpdateWithinBudget(): Outcome {
  const replicas = get(f.VIEW_REPLICAS);
  let left = budget();
  for (let i = firstBudgeted(); i < replicas; i++) if (!healthy(podAt[i])) left--;
  const unavailableFirst = problem.replacesUnavailableFirst === 1 && problem.parallel === 1;
  if (unavailableFirst) {
    const replaced = replaceUnavailable();
    if (replaced !== GO) return replaced;
  }
  const lowest = get(f.VIEW_PARTITION);
  for (let i = replicas - 1; i >= lowest && left > 0; i--) {
    if (revisionAt(i) === found.update || get(f.viewDeleting(podAt[i])) === 1) continue;
    if (unavailableFirst && !healthy(podAt[i])) continue;
    const deleted = deleteOutdated(i);
    if (deleted !== GO) return deleted;
    left--;
  }
  return GO;
}

/** Deletes all outdated pods that are unavailable, from the highest ordinal down to the partition. */
function replaceUnavailable(): Outcome {
  const lowest = get(f.VIEW_PARTITION);
  for (let i = get(f.VIEW_REPLICAS) - 1; i >= lowest; i--) {
    if (revisionAt(i) === found.update || get(f.viewDeleting(podAt[i])) === 1 || healthy(podAt[i])) continue;
    const deleted = deleteOutdated(i);
    if (deleted !== GO) return deleted;
  }
  return GO;
}

/**
 * The strategy Recreate: deletes all pods of other revisions at once, also under OrderedReady, and creates none until
 * all of these are gone (recreateDeleteAndWait).
 */
function recreate(): Outcome {
  const replicas = get(f.VIEW_REPLICAS);
  let outcome: Outcome = GO;
  let end = problem.slots;
  // The replicas from the lowest up, then the condemned pods from the highest down.
  for (let n = 0, position = -1; n < problem.slots && position < end; n++) {
    const i = n < replicas ? n : problem.slots - 1 - (n - replicas);
    const p = podAt[i];
    const exists = get(f.viewPhase(p)) !== f.ABSENT;
    if (exists || i < replicas) position++;
    if (!exists || get(f.viewRevision(p)) === found.update) continue;
    if (outcome === GO) outcome = EXIT;
    if (get(f.viewDeleting(p)) === 1) continue;
    if (!mayWrite()) return CUT;
    const answered = deleteStatefulPod(p);
    if (answered === DONE || answered === NOT_FOUND) continue;
    outcome = ERROR;
    end = Math.min(end, lastOfBatch(position));
  }
  if (outcome === EXIT) syncing.progress = f.DELETING_OLD;
  if (outcome === GO && found.current !== found.update) syncing.progress = f.CREATING_NEW;
  return outcome;
}

/**
 * Whether a cache does not show yet what this controller wrote: from 1.36 the set is only requeued (sync, EnsureReady).
 */
function isBehindOwnWrites(): boolean {
  const pods = problem.wide === 1 ? world.pods : problem.slots;
  for (let p = 0; p < pods; p++) if (get(f.unseenPod(p)) === 1) return true;
  return get(f.UNSEEN_SET) === 1 || get(f.UNSEEN_CLAIMS) === 1;
}

/** Puts the set back into the queue. */
function fail(): boolean {
  syncing.failed = true;
  put(f.QUEUED, 1);
  return true;
}

/** Pods and claims (updateStatefulSet). If the set is being deleted, only revisions and the status are updated. */
function updatePods(): Outcome {
  const monotonic = problem.parallel === 0;
  let outcome: Outcome = get(f.VIEW_SET_DELETING) === 1 ? EXIT : recreates() ? recreate() : GO;
  const condemnedFirst = !monotonic && problem.scalesDownFirst === 1;
  if (outcome === GO && !condemnedFirst) outcome = walkReplicas(monotonic);
  if (outcome === GO) outcome = walkCondemned(monotonic, true);
  if (outcome === GO) outcome = walkCondemned(monotonic, false);
  if (outcome === GO && condemnedFirst) outcome = walkReplicas(monotonic);
  if (outcome === GO && get(f.VIEW_ON_DELETE) === 0 && !recreates()) {
    outcome = problem.maxUnavailable > 0 ? rollingUpdateWithinBudget() : rollingUpdate();
  }
  return outcome;
}

/**
 * One sync.
 *
 * @param limit how many of its writes reach the API server
 * @param hidesCurrentRevision true if the cache of revisions lags and does not show the current one. The wanted one is
 * found by its name even then (revisions.ts:createRevision), and is taken for both.
 * @returns false if the limit cut it short
 */
export function sync(limit: number, hidesCurrentRevision = false): boolean {
  syncing.writesLeft = limit;
  syncing.hidesCurrentRevision = hidesCurrentRevision;
  syncing.deletions = 0;
  syncing.progress = get(f.VIEW_PROGRESSING);
  syncing.failed = syncing.panicked = false;
  syncing.secondsUntilCheck = 0;
  put(f.QUEUED, 0);
  if (problem.waitsForOwnWrites === 1 && isBehindOwnWrites()) return fail();
  if (get(f.VIEW_SET_GONE) === 1) return true;
  if (problem.wide && (adoptOrphanRevisions() === ERROR || claimPods() === ERROR)) return fail();
  if (problem.wide === 0 && get(f.SET_UID) !== 0) adoptOrphans();
  const revisions = findRevisions();
  const outcome = revisions === ERROR ? ERROR : updatePods();
  if (outcome === CUT) return false;
  const written = revisions === GO ? writeStatus() : ERROR;
  if (written === CUT) return false;
  const truncated = problem.wide || problem.revisions ? truncateHistory() : GO;
  if (truncated === PANIC) syncing.panicked = true;
  if (outcome === ERROR || written === ERROR || truncated !== GO) return fail();
  if (problem.wide) syncing.secondsUntilCheck = secondsUntilCheck();
  return true;
}

/** How the last sync ended. */
export const lastSync = (): Readonly<typeof syncing> => syncing;
