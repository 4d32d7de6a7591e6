import { createClaim, updateClaimOwner, updateClaimReferences } from './apiserver';
import {
  deletesWhenScaled,
  hasStalePod,
  hasUnexpectedController,
  referencesAreUpToDate,
  wantedOwner,
} from './claim-references';
import * as f from './fields';
import { creationOrder, ordinalOf, problem } from './module-state';
import { get, note, now, recordEvent } from './row';
import {
  ALREADY_EXISTS,
  CLAIM_CREATED,
  CLAIM_IS_BEING_DELETED,
  CLAIM_NOT_CREATED,
  CONFLICT,
  CONFLICTING_CONTROLLER,
  CUT,
  DONE,
  ERROR,
  GO,
  type Outcome,
  POD_NOT_UPDATED,
  RETRY,
  eventOf,
  mayWrite,
  writeOf,
} from './write';

/**
 * The claims of one ordinal: the controller creates them and sets their owners (stateful_pod_control.go).
 *
 * Claims are read from the cache at the moment they are needed. Explorations read the cache as it was at the beginning
 * of the sync: fresh, unless it may lag (`staleClaims`).
 */

/** The UID of a pod that is not created yet. */
export const NO_UID = 0;

const first = (i: number): number => (problem.wide ? ordinalOf[i] : i) * problem.claims;
const seen = (field: number): number => (problem.wide ? now(field) : get(field));
const isSeen = (k: number): boolean => seen(f.viewClaim(k)) !== f.CLAIM_ABSENT;
const isSeenDeleting = (k: number): boolean => seen(f.viewClaimDeleting(k)) === 1;

/**
 * Whether a claim's owner needs no update (isClaimOwnerUpToDate). That includes a missing claim, and one whose owner is
 * stale (hasStaleOwnerRef).
 */
function ownerIsUpToDate(k: number, p: number, uid: number, condemned: boolean): boolean {
  if (!isSeen(k)) return true;
  if (problem.wide) return referencesAreUpToDate(k, p, uid, condemned);
  const owner = get(f.viewClaimOwner(k));
  return (
    owner === f.OWNER_GONE ||
    // The cache of claims is ahead of the cache of pods: the owner is a pod that the controller does not see yet.
    (problem.staleClaims === 1 && owner === f.OWNER_POD && get(f.viewPhase(p)) === f.ABSENT) ||
    owner === f.OWNER_EARLIER_SET ||
    (owner === f.OWNER_UNSEEN ? f.OWNER_POD : owner) === wantedOwner(condemned)
  );
}

/** If the gate StatefulSetAutoDeletePVC is off (before 1.32), owners of claims are ignored. */
const looksAtOwners = (): boolean => problem.honorsRetentionPolicy === 1;

/** Whether the owners of all claims of a place match the retention policy (ClaimsMatchRetentionPolicy). */
export function claimsMatchPolicy(i: number, p: number, uid: number, condemned: boolean): boolean {
  if (!looksAtOwners()) return true;
  for (let k = first(i); k < first(i) + problem.claims; k++) if (!ownerIsUpToDate(k, p, uid, condemned)) return false;
  return true;
}

/**
 * Updates the owners of one ordinal's claims to match the retention policy (UpdatePodClaimForRetentionPolicy).
 *
 * @returns RETRY after a conflict
 */
export function updateClaimOwners(i: number, p: number, uid: number, condemned: boolean): Outcome {
  if (!looksAtOwners()) return GO;
  for (let k = first(i); k < first(i) + problem.claims; k++) {
    if (problem.wide && isSeen(k) && hasUnexpectedController(k, p, uid)) {
      recordEvent(eventOf(CONFLICTING_CONTROLLER, k));
    }
    if (ownerIsUpToDate(k, p, uid, condemned)) continue;
    if (!mayWrite()) return CUT;
    const answered = problem.wide
      ? updateClaimReferences(i, k, p, uid, condemned)
      : updateClaimOwner(i, k, wantedOwner(condemned));
    if (answered !== DONE) return answered === CONFLICT ? RETRY : ERROR;
  }
  return GO;
}

/** Like `updateClaimOwners`, but a failure records an event and fails the sync. */
export function updateClaimOwnersOrFail(i: number, p: number, uid: number): Outcome {
  const updated = updateClaimOwners(i, p, uid, false);
  if (updated === GO || updated === CUT) return updated;
  recordEvent(eventOf(POD_NOT_UPDATED, p === f.NOBODY ? i : p));
  return ERROR;
}

/**
 * A Parallel set checks the claims of a new or pending pod a second time in the same sync. Its cache does not show the
 * first update yet, so the second one conflicts, and the retry finds nothing to do. In an exploration this is one write
 * without effect.
 */
export function repeatClaimOwners(i: number): Outcome {
  for (let k = first(i); k < first(i) + problem.claims; k++) {
    if (ownerIsUpToDate(k, i, NO_UID, false)) continue;
    if (!mayWrite()) return CUT;
    updateClaimOwner(i, k, wantedOwner(false));
    return GO;
  }
  return GO;
}

/**
 * Creates missing claims. A claim that is being deleted fails the sync (createPersistentVolumeClaims: `pvc %s is being
 * deleted`).
 */
export function createMissingClaims(i: number): Outcome {
  let outcome: Outcome = GO;
  for (let j = 0; j < problem.claims; j++) {
    const k = first(i) + (problem.wide ? creationOrder[j] : j);
    if (!isSeen(k)) {
      if (!mayWrite()) return CUT;
      const answered = createClaim(k);
      if (answered !== DONE) outcome = ERROR;
      if (answered !== ALREADY_EXISTS) recordEvent(eventOf(answered === DONE ? CLAIM_CREATED : CLAIM_NOT_CREATED, k));
    } else if (isSeenDeleting(k)) {
      note(writeOf(CLAIM_IS_BEING_DELETED, k));
      outcome = ERROR;
    }
  }
  return outcome;
}

const namesAPod = (owner: number): boolean => owner >= f.OWNER_POD && owner <= f.OWNER_UNSEEN;

/**
 * Whether a claim is owned by an earlier pod of this name, so that the garbage collector is about to delete it
 * (PodClaimIsStale). The sync then waits, without an event.
 */
export function hasStaleClaim(i: number): boolean {
  if (!deletesWhenScaled() || !looksAtOwners()) return false;
  for (let k = first(i); k < first(i) + problem.claims; k++) {
    if (!isSeen(k)) continue;
    if (problem.wide ? hasStalePod(k, i, NO_UID) : namesAPod(get(f.viewClaimOwner(k)))) return true;
  }
  return false;
}
