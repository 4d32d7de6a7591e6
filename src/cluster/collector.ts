import { deletePod, wake } from './apiserver';
import * as f from './fields';
import { COLLECTOR, COLLECTS_CLAIM, COLLECTS_POD, COLLECTS_SET, LOOKS_AT_CLAIM, label } from './label';
import { problem } from './module-state';
import { begin, end, get, put } from './row';

/** The garbage collector (pkg/controller/garbagecollector) deletes objects whose owner is gone. */

/** Whether the owner of a claim is gone, or is deleted in the foreground together with its dependents. */
function isOwnerGone(k: number): boolean {
  const owner = get(f.claimOwner(k));
  return owner >= f.OWNER_GONE || (owner === f.OWNER_SET && get(f.SET_DELETING) === 1);
}

function deleteClaim(k: number): void {
  begin();
  put(f.claimDeleting(k), 1);
  put(f.collecting(k), 0);
  end(label(COLLECTOR, k, COLLECTS_CLAIM));
}

/**
 * The collector checks a claim and its owner, and deletes the claim some time later: from 1.34 only if the claim has
 * not changed; before, also if its reference was removed in between (operations.go:deleteObject, attemptToDeleteItem).
 * Only a controller whose cache still shows the pod removes a reference in between, so with fresh caches both are one
 * step.
 */
export function collectClaim(k: number): void {
  if (get(f.claim(k)) === f.CLAIM_ABSENT || get(f.claimDeleting(k)) === 1) return;
  if (problem.staleCaches === 0) {
    if (isOwnerGone(k)) deleteClaim(k);
    return;
  }
  if (get(f.collecting(k)) === 0) {
    if (!isOwnerGone(k)) return;
    begin();
    put(f.collecting(k), 1);
    end(label(COLLECTOR, k, LOOKS_AT_CLAIM));
  } else if (isOwnerGone(k) || problem.collectorChecksVersion === 0) {
    deleteClaim(k);
  } else {
    begin();
    put(f.collecting(k), 0);
    end(label(COLLECTOR, k, LOOKS_AT_CLAIM));
  }
}

/** Deletes pods of a set that is gone or is deleted in the foreground, in any order, as there are many workers. */
export function collectPod(i: number): void {
  if (get(f.phase(i)) === f.ABSENT || get(f.deleting(i)) === 1) return;
  const owner = get(f.podOwner(i));
  if (owner !== f.OF_AN_EARLIER_SET && !(owner === f.OF_THE_SET && get(f.SET_DELETING) === 1)) return;
  begin();
  deletePod(i);
  end(label(COLLECTOR, i, COLLECTS_POD));
}

/** Removes a set that is deleted in the foreground once it owns nothing any more (processDeletingDependentsItem). */
export function collectSet(): void {
  if (get(f.SET_DELETING) === 0) return;
  for (let i = 0; i < problem.slots; i++) {
    if (get(f.podOwner(i)) === f.OF_THE_SET && get(f.phase(i)) !== f.ABSENT) return;
  }
  for (let k = 0; k < problem.slots * problem.claims; k++) {
    if (get(f.claimOwner(k)) === f.OWNER_SET && get(f.claim(k)) !== f.CLAIM_ABSENT) return;
  }
  begin();
  put(f.SET_DELETING, 0);
  put(f.SET_GONE, 1);
  wake();
  end(label(COLLECTOR, 0, COLLECTS_SET));
}
