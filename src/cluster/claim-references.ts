import * as f from './fields';
import { problem, references } from './module-state';
import { get, now } from './row';

/**
 * The list of owner references of a claim in wide rows: to the present set or an earlier one, to pods, to other
 * objects, as controller or not. Modelled on stateful_set_utils.go (isClaimOwnerUpToDate,
 * updateClaimOwnerRefForSetAndPod), and read from the cache at the moment of use. Explorations have one owner instead
 * (`claimOwner`).
 */

/** The kind and name of a reference's owner, which may match although the UID does not. */
export const NAMES_SET = 1;
export const NAMES_POD = 2;
export const NAMES_OTHER = 3;

const UID_BITS = 16;
export const MAX_UID = (1 << UID_BITS) - 1;

/**
 * A reference as a number, which is never 0.
 *
 * @param pod the number of the pod, if it names one
 */
export const referenceOf = (names: number, pod: number, uid: number, controller: number, blocks: number): number =>
  names | (controller << 2) | (blocks << 3) | (pod << 4) | (uid << 12);
export const namesOf = (reference: number): number => reference & 3;
export const isController = (reference: number): boolean => ((reference >>> 2) & 1) === 1;
export const blocksDeletion = (reference: number): boolean => ((reference >>> 3) & 1) === 1;
export const podOfReference = (reference: number): number => (reference >>> 4) & 0xff;
export const uidOf = (reference: number): number => reference >>> 12;

const namesSet = (reference: number): boolean => namesOf(reference) === NAMES_SET;
const namesPod = (reference: number, p: number): boolean =>
  namesOf(reference) === NAMES_POD && podOfReference(reference) === p;
const seen = (k: number, j: number): number => now(f.viewClaimReference(k, j));
const setUid = (): number => now(f.VIEW_SET_UID);

/** Whether the first reference to the set has the UID of an earlier set of that name (hasStaleOwnerRef). */
function hasStaleSet(k: number): boolean {
  for (let j = 0; j < f.MAX_REFERENCES; j++) if (namesSet(seen(k, j))) return uidOf(seen(k, j)) !== setUid();
  return false;
}

/**
 * Whether the first reference to the pod has the UID of another pod of that name (hasStaleOwnerRef). A pod that is not
 * created yet has UID 0.
 */
export function hasStalePod(k: number, p: number, uid: number): boolean {
  for (let j = 0; j < f.MAX_REFERENCES; j++) if (namesPod(seen(k, j), p)) return uidOf(seen(k, j)) !== uid;
  return false;
}

function hasOwner(k: number, uid: number): boolean {
  for (let j = 0; j < f.MAX_REFERENCES; j++) if (seen(k, j) !== 0 && uidOf(seen(k, j)) === uid) return true;
  return false;
}

/** Whether another controller manages the claim (hasUnexpectedController). Without Delete in the policy it may. */
export function hasUnexpectedController(k: number, p: number, uid: number): boolean {
  if (problem.whenScaledDelete === 0 && problem.whenDeletedDelete === 0) return false;
  for (let j = 0; j < f.MAX_REFERENCES; j++) {
    const reference = seen(k, j);
    if (reference === 0) continue;
    if (namesSet(reference)) {
      if (uidOf(reference) !== setUid()) return true;
    } else if (namesPod(reference, p)) {
      if (uidOf(reference) !== uid) return true;
    } else if (isController(reference)) {
      return true;
    }
  }
  return false;
}

/** Whether the set or the pod owns the claim without being its controller (hasNonControllerOwner). */
function hasNonControllerOwner(k: number, uid: number): boolean {
  for (let j = 0; j < f.MAX_REFERENCES; j++) {
    const reference = seen(k, j);
    if (reference !== 0 && (uidOf(reference) === setUid() || uidOf(reference) === uid) && !isController(reference)) {
      return true;
    }
  }
  return false;
}

export const deletesWhenScaled = (): boolean => (problem.wide ? problem.whenScaledDelete : get(f.WHEN_SCALED)) === 1;
const deletesWhenDeleted = (): boolean => (problem.wide ? problem.whenDeletedDelete : get(f.WHEN_DELETED)) === 1;

/** The owner that the policy requires: OWNER_SET, OWNER_POD or OWNER_NONE. */
export function wantedOwner(condemned: boolean): number {
  if (condemned && deletesWhenScaled()) return f.OWNER_POD;
  return deletesWhenDeleted() ? f.OWNER_SET : f.OWNER_NONE;
}

/** Whether the references need no update. Stale ones are never updated (isClaimOwnerUpToDate). */
export function referencesAreUpToDate(k: number, p: number, uid: number, condemned: boolean): boolean {
  if (hasStaleSet(k) || hasStalePod(k, p, uid)) return true;
  const ownedBySet = hasOwner(k, setUid());
  const ownedByPod = hasOwner(k, uid);
  if (hasUnexpectedController(k, p, uid)) return !ownedBySet && !ownedByPod;
  if (hasNonControllerOwner(k, uid)) return false;
  const owner = wantedOwner(condemned);
  return ownedBySet === (owner === f.OWNER_SET) && ownedByPod === (owner === f.OWNER_POD);
}

/** Puts the references that the controller writes into `references` (updateClaimOwnerRefForSetAndPod). */
export function wantReferences(k: number, p: number, uid: number, condemned: boolean): void {
  references.fill(0);
  let kept = 0;
  for (let j = 0; j < f.MAX_REFERENCES; j++) {
    const reference = seen(k, j);
    if (reference !== 0 && !namesSet(reference) && !namesPod(reference, p)) references[kept++] = reference;
  }
  const owner = hasUnexpectedController(k, p, uid) ? f.OWNER_NONE : wantedOwner(condemned);
  if (owner === f.OWNER_NONE) return;
  const wanted =
    owner === f.OWNER_SET ? referenceOf(NAMES_SET, 0, setUid(), 1, 1) : referenceOf(NAMES_POD, p, uid, 1, 1);
  for (let j = 0; j < kept; j++) if (uidOf(references[j]) === uidOf(wanted)) return;
  references[kept] = wanted;
}
