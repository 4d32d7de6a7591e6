import { receive } from './apiserver';
import * as f from './fields';
import {
  adoptionOrder,
  claimed,
  found,
  meaningOf,
  problem,
  revisionList,
  revisionNamed,
  revisionNumbers,
  syncing,
  world,
} from './module-state';
import { answer, detail, get, now, put } from './row';
import { followsAtOnce, showRevision } from './show';
import {
  ADOPT_REVISION,
  ALREADY_EXISTS,
  type Answer,
  CONFLICT,
  CREATE_REVISION,
  DELETE_REVISION,
  DONE,
  ERROR,
  GO,
  NOT_FOUND,
  type Outcome,
  PANIC,
  UPDATE_REVISION,
} from './write';

/**
 * ControllerRevisions, which store the templates of a set (stateful_set_control.go: getStatefulSetRevisions,
 * truncateHistory; ../history/controller_history.go). For its pods a sync only needs to know which revision is the
 * current one and which the wanted one, so only replays and wide rows have these objects; elsewhere both come from the
 * status and the spec.
 */

const wantedBytes = (): number => (problem.wide ? world.wantedBytes : get(f.VIEW_TEMPLATE));
const revisions = (): number => (problem.wide ? world.revisions : problem.templates);

/** Whether the cache shows a revision, the selector matches it, and no other owner has it (ListControllerRevisions). */
function isListed(r: number): boolean {
  const owner = now(f.viewRevisionOwner(r));
  return (
    now(f.viewRevisionNumber(r)) !== 0 &&
    now(f.viewRevisionHidden(r)) === 0 &&
    (owner === 0 || owner === now(f.VIEW_SET_UID))
  );
}

const isLater = (a: number, b: number): boolean =>
  now(f.viewRevisionNumber(a)) > now(f.viewRevisionNumber(b)) ||
  (now(f.viewRevisionNumber(a)) === now(f.viewRevisionNumber(b)) &&
    now(f.viewRevisionAge(a)) > now(f.viewRevisionAge(b)));

function listRevisions(): void {
  let count = 0;
  for (let r = 0; r < revisions(); r++) {
    if (!isListed(r)) continue;
    let at = count++;
    for (; at > 0 && isLater(revisionList[at - 1], r); at--) revisionList[at] = revisionList[at - 1];
    revisionList[at] = r;
  }
  for (let k = 0; k < count; k++) revisionNumbers[k] = now(f.viewRevisionNumber(revisionList[k]));
  found.listed = count;
}

function revisionChanged(r: number): void {
  put(f.revisionVersion(r), now(f.revisionVersion(r)) + 1);
  if (followsAtOnce()) showRevision(r);
}

/**
 * Whether the set in the API server, not in the cache, is still the controller's and not being deleted
 * (RecheckDeletionTimestamp, canAdoptFunc).
 */
export const setMayAdopt = (): boolean =>
  now(f.SET_GONE) === 0 && now(f.SET_UID) === now(f.VIEW_SET_UID) && now(f.SET_DELETING) === 0;

/** Adopts revisions without an owner (stateful_set.go:adoptOrphanRevisions). */
export function adoptOrphanRevisions(): Outcome {
  for (let k = 0; k < revisions(); k++) {
    const r = adoptionOrder[k];
    if (!isListed(r) || now(f.viewRevisionOwner(r)) !== 0) continue;
    if (!setMayAdopt()) return ERROR;
    receive(ADOPT_REVISION, r);
    if (now(f.revisionNumber(r)) === 0) return answer(NOT_FOUND) && ERROR;
    if (now(f.revisionUid(r)) !== now(f.viewRevisionUid(r))) return answer(CONFLICT) && ERROR;
    put(f.revisionOwner(r), now(f.VIEW_SET_UID));
    revisionChanged(r);
  }
  return GO;
}

/** How often a new number is sent (retry.DefaultBackoff). */
const TRIES = 4;

/** Gives an older revision the next number: after a rollback it is the latest (UpdateControllerRevision). */
function renumber(r: number, held: number, next: number): Outcome {
  let number = held;
  let version = now(f.viewRevisionVersion(r));
  for (let tried = 0; tried < TRIES && number !== next; tried++) {
    number = next;
    const planned = receive(UPDATE_REVISION, r);
    detail(0, next);
    let answered: Answer = planned;
    if (planned === DONE && now(f.revisionNumber(r)) === 0) answered = answer(NOT_FOUND);
    else if (planned === DONE && version !== now(f.revisionVersion(r))) answered = answer(CONFLICT);
    if (answered === DONE) {
      put(f.revisionNumber(r), next);
      revisionChanged(r);
      return GO;
    }
    if (answered !== CONFLICT) return ERROR;
    // The retry uses what the cache shows at this moment.
    if (now(f.viewRevisionNumber(r)) !== 0) {
      number = now(f.viewRevisionNumber(r));
      version = now(f.viewRevisionVersion(r));
    }
    if (tried === TRIES - 1) return ERROR;
  }
  return GO;
}

const MAX_COLLISIONS = 64;

/**
 * Stores the wanted template. If a revision of that name exists and has the same bytes, it is used, whoever owns it;
 * otherwise the next name is tried (CreateControllerRevision).
 */
function createRevision(next: number): Outcome {
  for (; found.collisions < MAX_COLLISIONS; found.collisions++) {
    const r = problem.wide ? revisionNamed[found.collisions] : get(f.VIEW_TEMPLATE);
    let answered: Answer = receive(CREATE_REVISION, r);
    detail(0, next);
    if (answered === DONE && now(f.revisionNumber(r)) !== 0) answered = answer(ALREADY_EXISTS);
    if (answered === DONE) {
      put(f.revisionNumber(r), next);
      put(f.revisionOwner(r), now(f.VIEW_SET_UID));
      put(f.revisionHidden(r), 0);
      put(f.revisionBytes(r), wantedBytes());
      revisionChanged(r);
    }
    if (answered !== DONE && answered !== ALREADY_EXISTS) return ERROR;
    if (answered === ALREADY_EXISTS && now(f.revisionNumber(r)) === 0) return ERROR;
    found.update = r;
    if (answered === DONE || now(f.revisionBytes(r)) === wantedBytes()) return GO;
  }
  return ERROR;
}

const bytesOf = (r: number): number => now(f.viewRevisionBytes(r));

/**
 * Makes the revision of the wanted template the latest, by renumbering an older one or by creating one if necessary
 * (getStatefulSetRevisions).
 */
function findUpdateRevision(): Outcome {
  const { listed: count } = found;
  const latest = count === 0 ? -1 : revisionList[count - 1];
  const next = count === 0 ? 1 : revisionNumbers[count - 1] + 1;
  let equal = count - 1;
  while (equal >= 0 && bytesOf(revisionList[equal]) !== wantedBytes()) equal--;
  found.update = equal >= 0 ? revisionList[equal] : latest;
  if (equal >= 0) {
    return bytesOf(latest) === bytesOf(revisionList[equal])
      ? useRevision(latest)
      : renumber(revisionList[equal], revisionNumbers[equal], next);
  }
  // Only the latest is compared by meaning (setMatchesLatestExistingRevision).
  const sameMeaning =
    latest >= 0 &&
    problem.wide === 1 &&
    problem.comparesRevisionsByMeaning === 1 &&
    meaningOf[bytesOf(latest)] === meaningOf[wantedBytes()];
  return sameMeaning ? GO : createRevision(next);
}

function useRevision(r: number): Outcome {
  found.update = r;
  return GO;
}

/**
 * Finds the revisions that the sync works with. If the object of the current one is gone, the wanted one replaces it.
 *
 * @returns ERROR if a write failed; then `found` has no revisions
 */
export function findRevisions(): Outcome {
  if (problem.wide === 0 && problem.revisions === 0) {
    found.current = get(syncing.hidesCurrentRevision ? f.VIEW_TEMPLATE : f.VIEW_CURRENT_REVISION);
    found.update = get(f.VIEW_TEMPLATE);
    return GO;
  }
  found.current = found.update = f.NO_REVISION;
  found.collisions = get(f.VIEW_COLLISIONS);
  listRevisions();
  if (findUpdateRevision() !== GO) {
    found.update = f.NO_REVISION;
    return ERROR;
  }
  found.current = found.update;
  for (let k = 0; k < found.listed; k++) {
    if (revisionList[k] === get(f.VIEW_CURRENT_REVISION)) found.current = revisionList[k];
  }
  return GO;
}

/** Whether neither the pods nor the status nor the spec use a revision. */
function isHistory(r: number): boolean {
  if (r === found.current || r === found.update) return false;
  if (problem.wide === 1) return !isRevisionOfPod(r, world.pods);
  return !isRevisionOfPod(r, problem.slots);
}

function isRevisionOfPod(r: number, pods: number): boolean {
  for (let p = 0; p < pods; p++) {
    if (claimed[p] === 1 && get(f.viewPhase(p)) !== f.ABSENT && get(f.viewRevision(p)) === r) return true;
  }
  return false;
}

/**
 * Deletes the oldest unused revisions beyond the limit, of those that the sync found at its start.
 *
 * @returns ERROR if a deletion failed, which leaves the rest for later; PANIC as 1.28 does with a negative limit
 */
export function truncateHistory(): Outcome {
  const { listed: count } = found;
  const limit = problem.revisionHistoryLimit;
  if (limit < 0 && problem.negativeHistoryLimitPanics === 0) return GO;
  let surplus = -limit;
  for (let k = 0; k < count; k++) if (isHistory(revisionList[k])) surplus++;
  // With a negative limit, 1.28 takes more revisions than it has. It panics at once if its list has no room for them,
  // otherwise after the deletions.
  if (limit < 0 && surplus > count) return PANIC;
  for (let k = 0; k < count && surplus > 0; k++) {
    if (!isHistory(revisionList[k])) continue;
    surplus--;
    const r = revisionList[k];
    let answered: Answer = receive(DELETE_REVISION, r);
    if (answered === DONE && now(f.revisionNumber(r)) === 0) answered = answer(NOT_FOUND);
    if (answered !== DONE) return ERROR;
    put(f.revisionNumber(r), 0);
    revisionChanged(r);
  }
  return limit < 0 ? PANIC : GO;
}
