import { receive, updateStatus, wake } from './apiserver';
import * as f from './fields';
import { claimed, found, podAt, problem, status, syncing, world } from './module-state';
import { answer, detail, get, now, put } from './row';
import { followsAtOnce } from './show';
import {
  type Answer,
  CONFLICT,
  CUT,
  DONE,
  ERROR,
  GO,
  INVALID,
  NOT_FOUND,
  type Outcome,
  UPDATE_STATUS,
  mayWrite,
} from './write';

/**
 * The status of the set: counts of the pods as the sync found them, and the two revisions (stateful_set_control.go:
 * computeReplicaStatus, completeUpdate, updateStatefulSetStatus; stateful_set_status_updater.go). Pods that the sync
 * creates or deletes are counted by the next one.
 */

/**
 * Running, and ready for minReadySeconds. 1.34 and later still count a pod as available when its node does not
 * answer.
 */
export const isSteady = (p: number): boolean => get(f.viewAvailable(p)) === 1 && get(f.viewPhase(p)) === f.RUNNING;
export const isReady = (p: number): boolean => get(f.viewReady(p)) === 1 && get(f.viewPhase(p)) === f.RUNNING;

function count(p: number): void {
  if (get(f.viewPhase(p)) === f.ABSENT) return;
  status.replicas++;
  if (isReady(p)) status.ready++;
  if (isSteady(p)) status.available++;
  if (get(f.viewDeleting(p)) === 1) return;
  if (get(f.viewRevision(p)) === found.current) status.current++;
  if (get(f.viewRevision(p)) === found.update) status.updated++;
}

/** Whether the update strategy is Recreate. */
export const recreates = (): boolean => problem.recreates === 1 && get(f.VIEW_ON_DELETE) === 0;

function computeStatus(): void {
  status.replicas = status.ready = status.available = status.current = status.updated = 0;
  status.currentRevision = found.current;
  // If the set is being deleted, all claimed pods count; otherwise those that have a place.
  if (problem.wide === 1 && get(f.VIEW_SET_DELETING) === 1) {
    for (let p = 0; p < world.pods; p++) if (claimed[p] === 1) count(p);
  } else {
    for (let i = 0; i < problem.slots; i++) count(podAt[i]);
  }
  status.current -= syncing.deletions;
  completeUpdate();
}

/**
 * The update is complete if exactly the wanted number of pods exists, and all are updated and ready (completeUpdate; up
 * to 1.36 completeRollingUpdate, which never completes one under OnDelete). Readiness is enough, without availability,
 * and condemned pods count too: one of them can stand in for a replica that is missing. So this guard is a count, not a
 * quantifier.
 */
function completeUpdate(): void {
  const { replicas, ready, updated } = status;
  const wanted = get(f.VIEW_REPLICAS);
  if (get(f.VIEW_ON_DELETE) === 1 && problem.completesEveryUpdate === 0) return;
  if (updated !== wanted || ready !== wanted || replicas !== wanted) return;
  status.currentRevision = found.update;
  status.current = updated;
  if (syncing.progress !== 0 && recreates()) syncing.progress = f.RECREATED;
}

/**
 * Later syncs depend on status.currentRevision, and on currentReplicas if there is no rollingUpdate block. So in an
 * exploration only these two are state, and pods are only counted if that can change them.
 */
export function writeStatus(): Outcome {
  if (problem.wide === 1) return writeWholeStatus();
  const replicasMatter = get(f.VIEW_NO_ROLLING_UPDATE_BLOCK) === 1;
  if (syncing.deletions === 0 && !replicasMatter && found.update === get(f.VIEW_CURRENT_REVISION)) return GO;
  computeStatus();
  const { current, currentRevision } = status;
  const same =
    currentRevision === get(f.VIEW_CURRENT_REVISION) && (!replicasMatter || current === get(f.VIEW_CURRENT_REPLICAS));
  if (current >= 0 && same) return GO;
  if (!mayWrite()) return CUT;
  return updateStatus(currentRevision, current) === DONE ? GO : ERROR;
}

/** Whether the status differs from the one in the cache (inconsistentStatus). collisionCount alone does not count. */
function differs(): boolean {
  const { replicas, ready, available, current, updated, currentRevision } = status;
  return (
    get(f.VIEW_GENERATION) > get(f.VIEW_OBSERVED_GENERATION) ||
    replicas !== get(f.VIEW_STATUS_REPLICAS) ||
    current !== get(f.VIEW_CURRENT_REPLICAS) ||
    ready !== get(f.VIEW_STATUS_READY) ||
    updated !== get(f.VIEW_STATUS_UPDATED) ||
    available !== get(f.VIEW_STATUS_AVAILABLE) ||
    currentRevision !== get(f.VIEW_CURRENT_REVISION) ||
    found.update !== get(f.VIEW_STATUS_UPDATE_REVISION) ||
    syncing.progress !== get(f.VIEW_PROGRESSING)
  );
}

/**
 * How often the status is sent (retry.DefaultRetry). After a conflict the set is read from the cache again, but the
 * status is not computed again.
 */
const TRIES = 5;

/** In recordings the whole status is state. */
function writeWholeStatus(): Outcome {
  computeStatus();
  if (!differs()) return GO;
  let answered: Answer = CONFLICT;
  for (let tried = 0; tried < TRIES && answered === CONFLICT; tried++) answered = sendStatus();
  return answered === DONE ? GO : ERROR;
}

/** A count below zero, or above the replicas, is refused (apps/validation ValidateStatefulSetStatus). */
function isValid(): boolean {
  const { replicas, ready, available, current, updated } = status;
  return (
    current >= 0 &&
    ready <= replicas &&
    current <= replicas &&
    updated <= replicas &&
    available <= replicas &&
    available <= ready
  );
}

function sendStatus(): Answer {
  const { replicas, ready, available, current, updated, currentRevision } = status;
  const planned = receive(UPDATE_STATUS, 0);
  [
    replicas,
    ready,
    available,
    current,
    updated,
    currentRevision,
    found.update,
    found.collisions,
    get(f.VIEW_GENERATION),
    syncing.progress,
  ].forEach((value, number) => detail(number, value));
  if (planned !== DONE) return planned;
  if (now(f.SET_GONE) === 1) return answer(NOT_FOUND);
  if (now(f.SET_UID) !== now(f.VIEW_SET_UID) || now(f.SET_VERSION) !== now(f.VIEW_SET_VERSION)) return answer(CONFLICT);
  if (!isValid()) return answer(INVALID);
  put(f.STATUS_REPLICAS, replicas);
  put(f.STATUS_READY, ready);
  put(f.STATUS_AVAILABLE, available);
  put(f.CURRENT_REPLICAS, current);
  put(f.STATUS_UPDATED, updated);
  put(f.CURRENT_REVISION, currentRevision);
  put(f.STATUS_UPDATE_REVISION, found.update);
  put(f.COLLISIONS, found.collisions);
  put(f.PROGRESSING, syncing.progress);
  put(f.OBSERVED_GENERATION, get(f.VIEW_GENERATION));
  put(f.SET_VERSION, now(f.SET_VERSION) + 1);
  if (followsAtOnce()) put(f.VIEW_SET_VERSION, now(f.SET_VERSION));
  wake();
  return DONE;
}

/**
 * When the set is synced again because a pod becomes available, in seconds; 0 is never
 * (stateful_set.go:syncStatefulSet).
 */
export function secondsUntilCheck(): number {
  const { ready, available } = status;
  if (world.minReadySeconds === 0) return 0;
  if (problem.looksAgainWhenAvailable === 0) return available !== get(f.VIEW_REPLICAS) ? world.minReadySeconds : 0;
  if (ready === available) return 0;
  let soonest = 0;
  for (let p = 0; p < world.pods; p++) {
    const wait =
      claimed[p] === 1 && get(f.viewPhase(p)) !== f.ABSENT && get(f.viewReady(p)) === 1 ? get(f.viewPodWait(p)) : 0;
    if (wait > 0 && (soonest === 0 || wait < soonest)) soonest = wait;
  }
  return soonest === 0 ? world.minReadySeconds : soonest;
}

/**
 * The status as the last sync counted it, for replays. The state that the sync started from must still be the one read.
 */
export function statusOfSync() {
  computeStatus();
  const { replicas, ready, available, current, updated, currentRevision } = status;
  return {
    replicas,
    readyReplicas: ready,
    availableReplicas: available,
    currentReplicas: current,
    updatedReplicas: updated,
    currentRevision,
  };
}
