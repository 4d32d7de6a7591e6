import { removeClaim } from './apiserver';
import { scheduleAtOnce } from './chains';
import * as f from './fields';
import { FORCE_DETACH, PROTECTION, VOLUMES, label } from './label';
import { nodesOfPlace, problem } from './module-state';
import { BINDS_WITH_POD } from './placement';
import { begin, end, get, put } from './row';
import { canBindAt } from './scheduler';

/**
 * Binds a claim or provisions its volume (volume/persistentvolume/pv_controller.go). If the class says
 * WaitForFirstConsumer, the scheduler binds it.
 */
export function bindClaim(k: number): void {
  if (get(f.claim(k)) !== f.CLAIM_PENDING || get(f.claimDeleting(k)) === 1) return;
  if (problem.nodes === 0) {
    begin();
    put(f.claim(k), f.CLAIM_BOUND);
    scheduleAtOnce();
    end(label(VOLUMES, k, 0));
    return;
  }
  if (problem.binding === BINDS_WITH_POD) return;
  for (let place = 0; place < problem.places; place++) {
    if (!canBindAt(place) || hasTwinBefore(place)) continue;
    begin();
    put(f.claim(k), f.CLAIM_BOUND);
    put(f.volume(k), place + 1);
    end(label(VOLUMES, k, place + 1));
  }
}

/** Whether an earlier free place reaches the same nodes: the first one stands for all of them. */
function hasTwinBefore(place: number): boolean {
  for (let other = 0; other < place; other++) {
    if (nodesOfPlace[other] === nodesOfPlace[place] && canBindAt(other)) return true;
  }
  return false;
}

/**
 * Removes a claim that is being deleted once no pod with a node uses it (volume/pvcprotection). Wakes no controller.
 */
export function protectClaim(i: number, k: number): void {
  if (get(f.claim(k)) === f.CLAIM_ABSENT || get(f.claimDeleting(k)) === 0 || get(f.phase(i)) > f.PENDING) return;
  begin();
  removeClaim(k);
  end(label(PROTECTION, k, 0));
}

const runsOn = (i: number, n: number): boolean => get(f.node(i)) === n + 1 && get(f.phase(i)) === f.RUNNING;

/** Whether the volume is mounted on a node: a process of the ordinal's present pod or of an earlier one runs there. */
const isMountedOn = (i: number, n: number): boolean => runsOn(i, n) || ((get(f.leftover(i)) >>> n) & 1) === 1;

/**
 * Whether a node can mount the volume: it is attached there or nowhere, or the kubelet of the other node has unmounted
 * it. Detaching and attaching are part of the step that starts the process. They would only delay it, as no other pod
 * can get the volume in between.
 */
export function canAttach(i: number, n: number): boolean {
  const at = get(f.attached(i));
  if (at === 0 || at === n + 1) return true;
  return get(f.nodeState(at - 1)) === f.NODE_READY && !isMountedOn(i, at - 1);
}

/**
 * Detaches a volume by force from a node that does not answer, if no pod there wants it: after the node has not been
 * ready for six minutes, or at once with the out-of-service taint (attachdetach/reconciler/reconciler.go:
 * ReconcilerMaxWaitForUnmountDuration).
 */
export function forceDetach(i: number): void {
  const at = get(f.attached(i));
  if (at === 0 || get(f.node(i)) === at || get(f.nodeState(at - 1)) < f.NODE_UNREACHABLE) return;
  begin();
  put(f.attached(i), 0);
  end(label(FORCE_DETACH, i, at));
}
