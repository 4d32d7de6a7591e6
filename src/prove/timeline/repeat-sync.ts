import {
  FAULT_INTERRUPTED,
  FAULT_REFUSED,
  MISSES_REVISION,
  POD_HAS_CHANGED,
  STATUS_CONFLICTS,
  actorOf,
  choiceOf,
} from '../../cluster/label';
import type { Model } from '../../cluster/model';
import { answerTo, begin, read, write, writes } from '../../cluster/row';
import { sync } from '../../cluster/statefulset';
import {
  ANY,
  CONFLICT,
  DELETE_POD,
  EVERY_WRITE,
  FAILED,
  GUARDED,
  GUARDED_DELETION,
  UPDATE_STATUS,
  kindOf,
  objectOfWrite,
  withErrors,
  writeOf,
} from '../../cluster/write';

interface Sync {
  /** Its writes, including refused ones. */
  readonly made: readonly number[];
  /** Whether it was completed, with its status. */
  readonly whole: boolean;
}

/** Repeats a sync according to its label, to find its writes and the status that it computes. */
export function repeatSync(model: Model, before: Int32Array, label: number): Sync {
  const choice = choiceOf(label);
  read(model, before, 0);
  begin();
  const whole = syncOf(actorOf(label), choice);
  return { made: Array.from({ length: writes() }, (_, w) => shownWrite(w)), whole };
}

const shownWrite = (index: number): number =>
  answerTo(index) === GUARDED && kindOf(write(index)) === DELETE_POD
    ? writeOf(GUARDED_DELETION, objectOfWrite(write(index)))
    : write(index);

/** @returns whether the sync was completed */
function syncOf(actor: number, choice: number): boolean {
  if (actor === FAULT_INTERRUPTED) return sync(choice);
  if (actor === FAULT_REFUSED) return syncRefusing(choice);
  if (choice === STATUS_CONFLICTS) {
    const conflict = { kinds: 1 << UPDATE_STATUS, object: ANY, answer: CONFLICT, times: 1 };
    return withErrors([conflict], () => sync(EVERY_WRITE));
  }
  if (choice === MISSES_REVISION) return sync(EVERY_WRITE, true);
  return sync(choice >= POD_HAS_CHANGED ? choice - POD_HAS_CHANGED : EVERY_WRITE);
}

/** A sync without the error shows which write is refused. */
function syncRefusing(choice: number): boolean {
  sync(EVERY_WRITE);
  const refused = write(choice);
  begin();
  const error = { kinds: 1 << kindOf(refused), object: objectOfWrite(refused), answer: FAILED, times: 1 };
  return withErrors([error], () => sync(EVERY_WRITE));
}
