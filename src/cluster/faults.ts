import { deletePod, wake } from './apiserver';
import { scheduleAtOnce } from './chains';
import * as f from './fields';
import { isReachable, rememberPeers } from './kubelet';
import {
  FAULT_CRASHED,
  FAULT_DELETED,
  FAULT_FAILED,
  FAULT_INTERRUPTED,
  FAULT_REFUSED,
  FAULT_UNREADY,
  label,
} from './label';
import { problem } from './module-state';
import { begin, end, get, put, write } from './row';
import { sync } from './statefulset';
import { CLAIM_IS_BEING_DELETED, EVERY_WRITE, FAILED, kindOf, objectOfWrite, withErrors } from './write';

const spend = (left: number): void => put(f.FAULTS, left - 1);

function notReady(i: number): void {
  put(f.ready(i), 0);
  put(f.available(i), 0);
  wake();
}

/** Faults of pods: a container crashes, a probe fails, a pod fails or is evicted, a pod is deleted. */
export function podFaults(i: number): void {
  const left = get(f.FAULTS);
  if (left === 0 || get(f.phase(i)) === f.ABSENT || get(f.deleting(i)) === 1) return;
  if (isReachable(i)) kubeletFaults(i, left);
  begin();
  deletePod(i);
  spend(left);
  end(label(FAULT_DELETED, i, 0));
}

function kubeletFaults(i: number, left: number): void {
  const at = get(f.phase(i));
  if (get(f.ready(i)) === 1) {
    begin();
    notReady(i);
    spend(left);
    end(label(FAULT_UNREADY, i, 0));
    // A crash restarts the container in the same pod. The API shows the same as after a failed probe, but a member may
    // need its peers to start again.
    begin();
    rememberPeers(i);
    notReady(i);
    spend(left);
    end(label(FAULT_CRASHED, i, 0));
  }
  if (at === f.RUNNING || at === f.SCHEDULED) {
    begin();
    rememberPeers(i);
    put(f.phase(i), f.FAILED);
    notReady(i);
    spend(left);
    end(label(FAULT_FAILED, i, 0));
  }
}

/**
 * Syncs that end after some of their writes, because the controller restarts or the API server does not answer. The
 * next controller begins with every set in its queue.
 */
export function interruptedSyncs(total: number): void {
  const left = get(f.FAULTS);
  if (left === 0) return;
  for (let made = 1; made < total; made++) {
    begin();
    sync(made);
    put(f.QUEUED, 1);
    spend(left);
    scheduleAtOnce();
    end(label(FAULT_INTERRUPTED, 0, made));
  }
}

/**
 * Syncs in which the API server refuses one write: an error, a conflict, a quota, a webhook. Under OrderedReady that
 * ends the walk over the pods; a Parallel set goes on with the rest of the batch, and both still write their status.
 * The end of a batch depends on the number of pods, so windows for every replica count leave this fault out.
 */
export function refusedWrites(total: number): void {
  const left = get(f.FAULTS);
  if (left === 0 || problem.faults < 0) return;
  const made = Array.from({ length: total }, (_, w) => write(w));
  for (let w = 0; w < total; w++) {
    if (kindOf(made[w]) === CLAIM_IS_BEING_DELETED) continue;
    begin();
    const refused = { kinds: 1 << kindOf(made[w]), object: objectOfWrite(made[w]), answer: FAILED, times: 1 };
    withErrors([refused], () => sync(EVERY_WRITE));
    spend(left);
    scheduleAtOnce();
    end(label(FAULT_REFUSED, 0, w));
  }
}
