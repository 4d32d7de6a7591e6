import { MAX_ERRORS, errorAnswer, errorKinds, errorObject, errors, errorsLeft, syncing } from './module-state';

/**
 * The numbers that describe a sync: its writes, the answers of the API server to them, its events, and the results of
 * its parts. Replays turn them into words, and conformance runs compare them with recordings.
 */

// The kinds of writes.
export const CREATE_POD = 1;
export const DELETE_POD = 2;
export const CREATE_CLAIM = 3;
export const UPDATE_CLAIM = 4;
export const UPDATE_STATUS = 5;
/** Not a write: a claim that a new pod needs is still being deleted, so the sync fails and is retried. */
export const CLAIM_IS_BEING_DELETED = 6;
/** The ControllerRevision that stores a template. It gets a new number if an older template is wanted again. */
export const CREATE_REVISION = 7;
export const UPDATE_REVISION = 8;
export const DELETE_REVISION = 9;
// Only in wide rows.
export const ADOPT_POD = 10;
export const RELEASE_POD = 11;
/** Repairs a pod's identity or volumes. */
export const UPDATE_POD = 12;
export const ADOPT_REVISION = 13;
/** Only in replays: a DELETE_POD that the order guard has refused. */
export const GUARDED_DELETION = 14;

/** @param object the number of the pod, claim or revision; 0 for the status */
export const writeOf = (kind: number, object: number): number => (kind << 8) | object;
export const kindOf = (write: number): number => write >>> 8;
export const objectOfWrite = (write: number): number => write & 0xff;

/** More writes than any sync can make. */
export const EVERY_WRITE = 1 << 20;

/** Counts one write against those that this sync may still make. */
export function mayWrite(): boolean {
  return syncing.writesLeft-- > 0;
}

// The answers to a write.
export const DONE = 0 as const;
export const ALREADY_EXISTS = 1 as const;
/** 422: validation refuses it. */
export const INVALID = 2 as const;
export const NOT_FOUND = 3 as const;
/** 409: the object has changed since it was read, or is another one of the same name. */
export const CONFLICT = 4 as const;
/** Anything else: forbidden, timed out, an internal error. */
export const FAILED = 5 as const;
/** 403: the order guard refuses the deletion of a pod. */
export const GUARDED = 6 as const;

export type Answer =
  | typeof DONE
  | typeof ALREADY_EXISTS
  | typeof INVALID
  | typeof NOT_FOUND
  | typeof CONFLICT
  | typeof FAILED
  | typeof GUARDED;

/** An error that the API server returns regardless of the state. */
export interface PlannedError {
  /** Bit k is set for writes of kind k. */
  readonly kinds: number;
  /** The number of one object, or ANY. */
  readonly object: number;
  readonly answer: Answer;
  /** How many of the next writes get it. */
  readonly times: number;
}

export const ANY = -1;

/**
 * Runs a sync or other steps while the API server answers writes with these errors: the first that fits a write and is
 * not used up. They are forgotten afterwards, also after an exception.
 *
 * @throws RangeError if there are more than MAX_ERRORS
 */
export function withErrors<Result>(planned: readonly PlannedError[], run: () => Result): Result {
  const before = errors.count;
  if (before + planned.length > MAX_ERRORS) throw new RangeError(`more than ${MAX_ERRORS} planned errors`);
  for (const { kinds, object, answer, times } of planned) {
    errorKinds[errors.count] = kinds;
    errorObject[errors.count] = object;
    errorAnswer[errors.count] = answer;
    errorsLeft[errors.count++] = times;
  }
  try {
    return run();
  } finally {
    errors.count = before;
  }
}

/** The error planned for this write, which uses it up, or DONE. */
export function plannedAnswer(write: number, object: number): Answer {
  for (let k = 0; k < errors.count; k++) {
    if (
      errorsLeft[k] > 0 &&
      ((errorKinds[k] >>> kindOf(write)) & 1) === 1 &&
      (errorObject[k] === ANY || errorObject[k] === object)
    ) {
      errorsLeft[k]--;
      return errorAnswer[k] as Answer;
    }
  }
  return DONE;
}

// The kinds of events that the controller records (stateful_pod_control.go: recordPodEvent, recordClaimEvent).
export const POD_CREATED = 0;
export const POD_NOT_CREATED = 1;
export const POD_DELETED = 2;
export const POD_NOT_DELETED = 3;
export const POD_UPDATED = 4;
export const POD_NOT_UPDATED = 5;
export const CLAIM_CREATED = 6;
export const CLAIM_NOT_CREATED = 7;
/** Another controller manages the claim (UpdatePodClaimForRetentionPolicy). */
export const CONFLICTING_CONTROLLER = 8;

/** @param object the number of the pod or claim */
export const eventOf = (kind: number, object: number): number => (kind << 8) | object;
export const kindOfEvent = (event: number): number => event >>> 8;
export const objectOfEvent = (event: number): number => event & 0xff;

// The results of the parts of a sync.
/** The sync goes on. */
export const GO = 0 as const;
/** The sync ends here, without an error. */
export const EXIT = 1 as const;
/** The sync fails and is put back into the queue. */
export const ERROR = 2 as const;
/** The controller dies before this write: the fault that ends a sync after any number of its writes. */
export const CUT = 3 as const;
/** A conflict: the write is tried again. */
export const RETRY = 4 as const;
/** The controller panics. */
export const PANIC = 5 as const;
export type Outcome = typeof GO | typeof EXIT | typeof ERROR | typeof CUT | typeof RETRY | typeof PANIC;
