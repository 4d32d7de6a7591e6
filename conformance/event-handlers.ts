/**
 * The events that put the set into the controller's queue: changes of pods and of the set in its caches
 * (stateful_set.go: NewStatefulSetController, addPod, updatePod, deletePod). It has no handler for claims, revisions or
 * volumes, so a sync that waits for one of those waits until something else happens.
 */

/** The fields of a pod that the handlers read. */
export interface WatchedPod {
  /** The UID of its controller, or 0. */
  readonly owner: number;
  /** Equal numbers are equal references to the controller. */
  readonly reference: number;
  /** Equal numbers are equal labels. */
  readonly labels: number;
  /** Whether the selector of the set in the cache matches them. */
  readonly selected: boolean;
  readonly deleting: boolean;
  readonly ready: boolean;
}

/** The set in the cache at that moment. */
export interface WatchedSet {
  readonly uid: number;
  readonly minReadySeconds: number;
}

/** `now`: how often the set is queued at once. `after`: the seconds until it is queued once more; 0 is never. */
export interface Wakes {
  readonly now: number;
  readonly after: number;
}

const NO_WAKES: Wakes = { now: 0, after: 0 };
const once = (wakes: boolean): Wakes => (wakes ? { now: 1, after: 0 } : NO_WAKES);

/**
 * Whether the owner's UID is that of the set in the cache, not of an earlier set of that name (resolveControllerRef).
 */
const isOwner = (owner: number, set: WatchedSet): boolean => owner !== 0 && owner === set.uid;

/** A new pod wakes its owner. An orphan wakes every set whose selector matches it. */
export function podAppears(pod: WatchedPod, set: WatchedSet | undefined): Wakes {
  if (set === undefined) return NO_WAKES;
  if (pod.deleting) return podVanishes(pod, set);
  return once(pod.owner === 0 ? pod.selected : isOwner(pod.owner, set));
}

/**
 * A changed pod always wakes its controller, and its former controller if that lost the pod.
 *
 * @param secondMore true up to 1.34, which checks for availability a second later than minReadySeconds says
 */
export function podChanges(
  before: WatchedPod,
  after: WatchedPod,
  set: WatchedSet | undefined,
  secondMore: boolean,
): Wakes {
  if (set === undefined) return NO_WAKES;
  const moved = before.reference !== after.reference;
  const lost = Number(moved && isOwner(before.owner, set));
  if (after.owner === 0) {
    return { now: lost + Number((moved || before.labels !== after.labels) && after.selected), after: 0 };
  }
  if (!isOwner(after.owner, set)) return { now: lost, after: 0 };
  const becomesReady = !before.ready && after.ready && set.minReadySeconds > 0;
  return { now: lost + 1, after: becomesReady ? set.minReadySeconds + Number(secondMore) : 0 };
}

/** A removed pod wakes its owner. An orphan wakes no set. */
export function podVanishes(pod: WatchedPod, set: WatchedSet | undefined): Wakes {
  return once(set !== undefined && isOwner(pod.owner, set));
}

/** Every event of the set wakes it, also a resync without a change. */
export const setHappens = (): Wakes => once(true);
