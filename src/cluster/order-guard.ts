import { receive } from './apiserver';
import * as f from './fields';
import { problem } from './module-state';
import { answer, get } from './row';
import { type Answer, DELETE_POD, DONE, GUARDED } from './write';

/**
 * The order guard: the policies of manifest/guards/policies.ts, as the API server evaluates them for the controller.
 *
 * They judge by the status of the StatefulSet, which shows the pods as they were before the sync. So does this model.
 * The real status is a moment older. That delay is not explored, and each tick that rests on the guard states it.
 */
export function isHeldByGuard(p: number): boolean {
  if (get(f.ready(p)) === 0 || get(f.REPLICAS) === 0) return false;
  const counted = Math.max(get(f.REPLICAS), p + 1);
  for (let i = 0; i < problem.slots; i++) {
    // A terminating pod is not available (apiserver.ts:deletePod).
    if (i < counted ? get(f.available(i)) === 0 : get(f.phase(i)) !== f.ABSENT) return true;
  }
  return false;
}

export function refuseDeletion(p: number): Answer {
  const planned = receive(DELETE_POD, p);
  return planned === DONE ? answer(GUARDED) : planned;
}
