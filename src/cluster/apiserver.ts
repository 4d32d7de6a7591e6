import { wantReferences } from './claim-references';
import * as f from './fields';
import { problem, references, world } from './module-state';
import { answer, detail, get, note, now, put } from './row';
import { catchUp, followsAtOnce, showClaim, showPod, shownOwner } from './show';
import {
  ALREADY_EXISTS,
  type Answer,
  CONFLICT,
  CREATE_CLAIM,
  CREATE_POD,
  DELETE_POD,
  DONE,
  INVALID,
  NOT_FOUND,
  UPDATE_CLAIM,
  UPDATE_STATUS,
  plannedAnswer,
  writeOf,
} from './write';

/**
 * The API server: a write changes the successor that is being written, and wakes the controller if it watches the
 * object. The controller watches pods and the set, not claims (statefulset/stateful_set.go:NewStatefulSetController
 * registers no handler for claims).
 *
 * Versions and UIDs have bits in wide rows only. In narrow rows, writing them does nothing.
 */

export function wake(): void {
  put(f.QUEUED, 1);
}

/** Records the write. Returns the error that is planned for it, or DONE. */
export function receive(kind: number, object: number): Answer {
  const write = writeOf(kind, object);
  note(write);
  return answer(plannedAnswer(write, object));
}

/** Gives a changed pod a new version, which the cache may show at once. */
export function podChanged(p: number): void {
  if (problem.wide) {
    put(f.podVersion(p), now(f.podVersion(p)) + 1);
    if (followsAtOnce()) showPod(p);
  }
  wake();
}

export function createPod(p: number, template: number): Answer {
  const planned = receive(CREATE_POD, p);
  if (problem.wide) detail(0, template);
  if (planned !== DONE) return planned;
  if (now(f.phase(p)) !== f.ABSENT) return answer(ALREADY_EXISTS);
  put(f.phase(p), f.PENDING);
  put(f.revision(p), template);
  put(f.unseenPod(p), 1);
  // Narrow rows have owners too, if the set can be deleted.
  put(f.podOwner(p), get(f.VIEW_SET_UID));
  if (problem.wide) put(f.podUid(p), NEW_UID - p);
  podChanged(p);
  return DONE;
}

/** Pods created within a sync get UIDs from here down. */
const NEW_UID = 0xffff;

/** The owner of a claim whose pod is removed now: a cache that lags still shows the pod. */
const justGone = (): number => (problem.staleCaches === 1 ? f.OWNER_UNSEEN : f.OWNER_GONE);

/** Lets the process of a pod run on after its object is deleted. */
function leaveProcess(p: number): void {
  put(f.leftover(p), problem.nodes === 0 ? 1 : now(f.leftover(p)) | (1 << (now(f.node(p)) - 1)));
}

/** Removes the pod object. References to it become references to a pod that is gone. */
export function removePod(p: number): void {
  put(f.phase(p), f.ABSENT);
  put(f.ready(p), 0);
  put(f.available(p), 0);
  put(f.deleting(p), 0);
  put(f.revision(p), 0);
  put(f.node(p), 0);
  if (problem.wide === 0) put(f.podOwner(p), 0);
  // In wide rows, references hold UIDs and need not age.
  for (let k = p * problem.claims; k < (p + 1) * problem.claims && problem.wide === 0; k++) {
    if (now(f.claimOwner(k)) === f.OWNER_POD) put(f.claimOwner(k), justGone());
  }
  podChanged(p);
}

/**
 * A plain delete, by name and without a precondition. It removes a pod at once that has no node or is in a final phase,
 * and any pod whose grace period is 0, while its process still runs
 * (registry/core/pod/strategy.go:CheckGracefulDelete). Other pods get a deletionTimestamp.
 *
 * A terminating pod counts as unready everywhere: for the controller it is unhealthy, for a PodDisruptionBudget and DNS
 * it is gone. So readiness is cleared here and not one step later, which makes no difference to any guarantee.
 */
export function deletePod(p: number): Answer {
  const planned = receive(DELETE_POD, p);
  if (planned !== DONE) return planned;
  const at = now(f.phase(p));
  if (at === f.ABSENT) return answer(NOT_FOUND);
  if (now(f.deleting(p)) === 1 && !(world.recorderRules && problem.wide && at === f.FAILED)) return DONE;
  if (at === f.PENDING || at === f.FAILED) {
    removePod(p);
  } else if (problem.noGracePeriod) {
    if (at === f.RUNNING) leaveProcess(p);
    removePod(p);
  } else {
    put(f.deleting(p), 1);
    put(f.ready(p), 0);
    put(f.available(p), 0);
    podChanged(p);
  }
  return DONE;
}

/** Removes the object without waiting for the kubelet (`--grace-period=0 --force`, and the pod garbage collector). */
export function forceDeletePod(p: number): void {
  if (now(f.phase(p)) === f.RUNNING) leaveProcess(p);
  removePod(p);
}

/** Whether the controller's copy of the set is current: compared field by field, as narrow rows have no versions. */
export const setIsFresh = (): boolean =>
  get(f.VIEW_REPLICAS) === get(f.REPLICAS) &&
  get(f.VIEW_PARTITION) === get(f.PARTITION) &&
  get(f.VIEW_TEMPLATE) === get(f.TEMPLATE) &&
  get(f.VIEW_ON_DELETE) === get(f.ON_DELETE) &&
  get(f.VIEW_NO_ROLLING_UPDATE_BLOCK) === get(f.NO_ROLLING_UPDATE_BLOCK) &&
  get(f.VIEW_CURRENT_REVISION) === get(f.CURRENT_REVISION) &&
  get(f.VIEW_CURRENT_REPLICAS) === get(f.CURRENT_REPLICAS);

/** Whether the cache shows a claim as it is, if the cache of claims may lag. */
export const claimIsFresh = (k: number): boolean =>
  now(f.viewClaim(k)) === now(f.claim(k)) &&
  now(f.viewClaimDeleting(k)) === now(f.claimDeleting(k)) &&
  now(f.viewClaimOwner(k)) === shownOwner(k);

function claimChanged(k: number): void {
  if (problem.staleClaims) put(f.UNSEEN_CLAIMS, 1);
  if (problem.wide === 0) return;
  put(f.claimVersion(k), now(f.claimVersion(k)) + 1);
  if (followsAtOnce()) showClaim(k);
}

export function createClaim(k: number): Answer {
  const planned = receive(CREATE_CLAIM, k);
  if (planned !== DONE) return planned;
  if (now(f.claim(k)) !== f.CLAIM_ABSENT) return answer(ALREADY_EXISTS);
  put(f.claim(k), f.CLAIM_PENDING);
  claimChanged(k);
  return DONE;
}

export function removeClaim(k: number): void {
  // The volume of a removed claim is deleted or released; a new claim gets another one.
  if (problem.nodes > 0) {
    put(f.released(now(f.volume(k)) - 1), 1);
    put(f.attached(Math.trunc(k / problem.claims)), 0);
    put(f.volume(k), 0);
  }
  put(f.peersOfLastRun(Math.trunc(k / problem.claims)), 0);
  put(f.collecting(k), 0);
  put(f.claim(k), f.CLAIM_ABSENT);
  put(f.claimDeleting(k), 0);
  put(f.claimOwner(k), f.OWNER_NONE);
  put(f.claimData(k), 0);
}

/** Sets the owner of a claim in an exploration. If the owner is a pod that is gone by now, it is stale at once. */
export function updateClaimOwner(p: number, k: number, owner: number): Answer {
  const planned = receive(UPDATE_CLAIM, k);
  if (planned !== DONE) return planned;
  if (now(f.claim(k)) === f.CLAIM_ABSENT) return NOT_FOUND;
  if (problem.staleClaims && !claimIsFresh(k)) return CONFLICT;
  put(f.claimOwner(k), owner === f.OWNER_POD && now(f.phase(p)) === f.ABSENT ? justGone() : owner);
  claimChanged(k);
  return DONE;
}

/** Sets the owner references of a claim in a wide row: the controller sends the copy from its cache with other ones. */
export function updateClaimReferences(place: number, k: number, p: number, uid: number, condemned: boolean): Answer {
  const planned = receive(UPDATE_CLAIM, k);
  wantReferences(k, p, uid, condemned);
  for (let j = 0; j < f.MAX_REFERENCES; j++) detail(j, references[j]);
  if (planned !== DONE) return planned;
  if (now(f.claim(k)) === f.CLAIM_ABSENT) return answer(NOT_FOUND);
  if (now(f.viewClaimVersion(k)) !== now(f.claimVersion(k))) {
    catchUp(place);
    return answer(CONFLICT);
  }
  for (let j = 0; j < f.MAX_REFERENCES; j++) put(f.claimReference(k, j), references[j]);
  claimChanged(k);
  return DONE;
}

/**
 * Writes the status in an exploration. Validation refuses a negative count (apps/validation ValidateStatefulSetStatus),
 * and a status that was computed from an old set conflicts: either way the sync fails and is retried. Upstream reads
 * its cache again between tries, so a cache that catches up in these milliseconds would let the old status through;
 * that is not explored.
 */
export function updateStatus(currentRevision: number, currentReplicas: number): Answer {
  const planned = receive(UPDATE_STATUS, 0);
  if (planned !== DONE) return planned;
  if (currentReplicas < 0) return INVALID;
  if (!setIsFresh()) return CONFLICT;
  put(f.CURRENT_REVISION, currentRevision);
  put(f.CURRENT_REPLICAS, currentReplicas);
  put(f.UNSEEN_SET, 1);
  wake();
  return DONE;
}
