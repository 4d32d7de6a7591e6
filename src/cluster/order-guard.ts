import { receive } from './apiserver';
import * as f from './fields';
import { problem } from './module-state';
import { answer, get } from './row';
import type { Problem } from './problem';
import { type Answer, DELETE_POD, DONE, GUARDED } from './write';

/**
 * The order guard: the policies of manifest/guards/policies.ts, as the API server evaluates them for the controller.
 *
 * They judge by the status of the StatefulSet, which shows the pods as they were before the sync. So does this model.
 * The real status is a moment older. That delay is not explored, and each tick that rests on the guard states it.
 */
export function isHeldByGuard(p: number): boolean {
  if (get(f.ready(p)) === 0 || get(f.REPLICAS) === 0) return false;
  if (problem.orderGuardYields === 1 && p >= get(f.REPLICAS)) return waitsForHigherPod(p);
  const counted = Math.max(get(f.REPLICAS), p + 1);
  for (let i = 0; i < problem.slots; i++) {
    // A terminating pod is not available (apiserver.ts:deletePod).
    if (i < counted ? get(f.available(i)) === 0 : get(f.phase(i)) !== f.ABSENT) return true;
  }
  return false;
}

/** The status counts more pods than those up to p, and as many available pods as those. */
function waitsForHigherPod(p: number): boolean {
  let existing = 0;
  let available = 0;
  for (let i = 0; i < problem.slots; i++) {
    if (get(f.phase(i)) !== f.ABSENT) existing++;
    available += get(f.available(i));
  }
  return existing > p + 1 && available > p;
}

export function refuseDeletion(p: number): Answer {
  const planned = receive(DELETE_POD, p);
  return planned === DONE ? answer(GUARDED) : planned;
}

/** The fields of a problem for the present policies. They yield where a refusal would hold up a replacement. */
export const orderGuardIn = ({
  parallel,
  scalesDownFirst,
}: Problem): Pick<Problem, 'orderGuard' | 'orderGuardYields'> => ({
  orderGuard: true,
  ...(parallel && scalesDownFirst && { orderGuardYields: true }),
});
