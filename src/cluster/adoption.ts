import { podChanged, receive } from './apiserver';
import * as f from './fields';
import { claimed, isMember, isRegular, listed, placeOfPod, podAt, problem, world } from './module-state';
import { setMayAdopt } from './revisions';
import { answer, get, now, put } from './row';
import {
  ADOPT_POD,
  type Answer,
  CONFLICT,
  DONE,
  ERROR,
  GO,
  INVALID,
  NOT_FOUND,
  type Outcome,
  RELEASE_POD,
} from './write';

/**
 * The set claims its pods: it adopts matching ones without an owner, and releases those that its selector no longer
 * matches (stateful_set.go:getPodsForStatefulSet; pkg/controller/controller_ref_manager.go:ClaimObject). Explorations
 * that never delete the set leave this out: every pod belongs to it.
 */

const OURS = 1;
const NOT_OURS = 0;
const FAILED_TO_CLAIM = -1;

/** Changes the owner of the pod that the cache shows. A conflict if the API server has another pod of that name. */
function changeOwner(kind: number, p: number, owner: number): Answer {
  const planned = receive(kind, p);
  if (planned !== DONE) return planned;
  if (now(f.phase(p)) === f.ABSENT) return answer(NOT_FOUND);
  if (now(f.podUid(p)) !== get(f.viewPodUid(p))) return answer(CONFLICT);
  put(f.podOwner(p), owner);
  podChanged(p);
  return DONE;
}

function release(p: number): number {
  const answered = changeOwner(RELEASE_POD, p, 0);
  // Upstream is content if the pod is gone or has no such owner any more (ReleasePod).
  return answered === DONE || answered === NOT_FOUND || answered === INVALID ? NOT_OURS : FAILED_TO_CLAIM;
}

function adopt(p: number): number {
  if (!setMayAdopt()) return FAILED_TO_CLAIM;
  const answered = changeOwner(ADOPT_POD, p, get(f.VIEW_SET_UID));
  if (answered === DONE) {
    put(f.unseenPod(p), 1);
    return OURS;
  }
  return answered === NOT_FOUND ? NOT_OURS : FAILED_TO_CLAIM;
}

function claimPod(p: number): number {
  const owner = get(f.viewPodOwner(p));
  const hasName = (problem.needsRegularNames === 1 ? isRegular[p] : isMember[p]) === 1;
  const fits = hasName && get(f.viewPodOutside(p)) === 0;
  const setIsDeleting = get(f.VIEW_SET_DELETING) === 1;
  if (owner !== 0) {
    if (owner !== get(f.VIEW_SET_UID)) return NOT_OURS;
    if (fits) return OURS;
    return setIsDeleting ? NOT_OURS : release(p);
  }
  if (setIsDeleting || !fits || get(f.viewDeleting(p)) === 1) return NOT_OURS;
  return adopt(p);
}

/** Claims one pod after another, in the order in which the cache lists them. */
function claimListed(wanted: (p: number) => boolean): Outcome {
  let outcome: Outcome = GO;
  for (let k = 0; k < world.pods; k++) {
    const p = listed[k];
    if (get(f.viewPhase(p)) === f.ABSENT || !wanted(p)) continue;
    const result = claimPod(p);
    if (result === FAILED_TO_CLAIM) outcome = ERROR;
    if (result !== OURS) continue;
    claimed[p] = 1;
    if (placeOfPod[p] >= 0) podAt[placeOfPod[p]] = p;
  }
  return outcome;
}

const everyPod = (): boolean => true;
const ownedPod = (p: number): boolean => get(f.viewPodOwner(p)) !== 0;
const orphan = (p: number): boolean => get(f.viewPodOwner(p)) === 0;

/**
 * Claims the set's pods, and assigns them to places. Of two pods for one place, the one listed last gets it: upstream's
 * list has no order within its owned pods and its orphans, so either is correct.
 *
 * @returns ERROR if one could not be claimed, which ends the sync
 */
export function claimPods(): Outcome {
  podAt.fill(f.NOBODY);
  claimed.fill(0);
  if (problem.listsOwnPodsFirst === 0) return claimListed(everyPod);
  const claimedOwn = claimListed(ownedPod);
  const adopted = claimListed(orphan);
  return claimedOwn === GO ? adopted : claimedOwn;
}

/**
 * For explorations that delete the set: the recreated set adopts the pods that its predecessor left as orphans. It does
 * not adopt pods that are deleted with the predecessor; their names are taken until they are gone.
 */
export function adoptOrphans(): void {
  for (let i = 0; i < problem.slots; i++) {
    const owner = get(f.podOwner(i));
    const isAdopted =
      owner === f.ORPHAN && get(f.phase(i)) !== f.ABSENT && get(f.deleting(i)) === 0 && get(f.SET_DELETING) === 0;
    if (isAdopted) changeOwner(ADOPT_POD, i, f.OF_THE_SET);
    podAt[i] = isAdopted || owner === f.OF_THE_SET || get(f.phase(i)) === f.ABSENT ? i : f.NOBODY;
  }
}
