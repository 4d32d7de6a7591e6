import { some } from './converged';
import type { Search } from './explore';
import * as f from '../../cluster/fields';
import { canBeReady } from '../../cluster/kubelet';
import type { Model } from '../../cluster/model';
import { problem } from '../../cluster/module-state';
import { isHeldByGuard } from '../../cluster/order-guard';
import { BINDS_WITH_POD } from '../../cluster/placement';
import { get, read } from '../../cluster/row';
import { isVolumeLeft } from '../../cluster/scheduler';

// The causes of a stuck run, derived from its last state.

/** It waits for readiness, or for an event that never comes. */
export const WAITS = 0;
/** A pod on an unreachable node is never removed. */
export const LOST_NODE = 1;
/** A claim gets no volume. */
export const UNBOUND = 2;
/** A pod gets no node. */
export const UNSCHEDULABLE = 3;
/** A drain does not end. */
export const UNDRAINED = 4;
/** A pod waits for a peer whose name does not resolve. */
export const UNRESOLVED = 5;
/** The set is gone, and a claim remains although its policy says Delete. */
export const LEFT_BEHIND = 6;
/** A pod waits for a deleted claim that is not created again. */
export const CLAIM_GONE = 7;
/** The order guard keeps the controller from the deletion that would remove or repair a broken pod. */
export const HELD = 8;

export const CAUSES = [
  WAITS,
  LOST_NODE,
  UNBOUND,
  UNSCHEDULABLE,
  UNDRAINED,
  UNRESOLVED,
  LEFT_BEHIND,
  CLAIM_GONE,
  HELD,
] as const;
export type Cause = (typeof CAUSES)[number];

const isSilent = (state: number): boolean => state === f.NODE_SILENT || state === f.NODE_UNREACHABLE;
/** Not a deleted or out-of-service node: its pods are removed, so the set waits for something else. */
const isOnLostNode = (i: number): boolean =>
  get(f.phase(i)) !== f.ABSENT && get(f.node(i)) > 0 && isSilent(get(f.nodeState(get(f.node(i)) - 1)));
const isPending = (i: number): boolean => get(f.phase(i)) === f.PENDING;
const isUnbound = (k: number): boolean => get(f.claim(k)) === f.CLAIM_PENDING && get(f.claimDeleting(k)) === 0;
const waitsForNames = (i: number): boolean =>
  get(f.phase(i)) === f.RUNNING && get(f.ready(i)) === 0 && !canBeReady(i, true) && canBeReady(i, false);

const lacksClaim = (i: number): boolean =>
  isPending(i) && some(problem.claims, (j) => get(f.claim(i * problem.claims + j)) === f.CLAIM_ABSENT);
/**
 * If a volume is available, or no node suits the pods, a claim with WaitForFirstConsumer waits for its pod to be
 * scheduled, and not the pod for the claim.
 */
const lacksVolume = (i: number): boolean =>
  isPending(i) && some(problem.claims, (j) => isUnbound(i * problem.claims + j)) && !isVolumeLeft() && !lacksNodes();
const lacksNodes = (): boolean => problem.eligible === 0 && problem.binding === BINDS_WITH_POD;

/** The cause of a stuck state, the most specific first. */
export const causeOf = (search: Search, state: number): Cause =>
  causeIn(search, search.rows, state * search.layout.words);

/** The same for the row at this offset. */
export function causeIn(model: Model, rows: Int32Array, offset: number): Cause {
  read(model, rows, offset);
  const { slots } = problem;
  if (get(f.SET_GONE) === 1) return LEFT_BEHIND;
  if (some(slots, isOnLostNode)) return LOST_NODE;
  if (get(f.DRAINING) > 0) return UNDRAINED;
  if (some(slots, lacksClaim)) return CLAIM_GONE;
  if (some(slots, lacksVolume)) return UNBOUND;
  if (problem.nodes > 0 && some(slots, isPending)) return UNSCHEDULABLE;
  if (some(slots, waitsForNames)) return UNRESOLVED;
  return problem.orderGuard === 1 && waitsForGuard() ? HELD : WAITS;
}

/** Whether the next pod of the controller is held, and no running pod waits for its peers, which is another cause. */
function waitsForGuard(): boolean {
  const { slots, parallel } = problem;
  if (some(slots, (i) => get(f.phase(i)) === f.RUNNING && get(f.ready(i)) === 0)) return false;
  const replicas = get(f.REPLICAS);
  // Under OrderedReady, the controller itself waits for the wanted pods.
  if (parallel === 0 && some(replicas, (i) => get(f.available(i)) === 0)) return false;
  for (let i = slots - 1; i >= 0; i--) {
    const isOutdated = get(f.ON_DELETE) === 0 && i >= get(f.PARTITION) && get(f.revision(i)) !== get(f.TEMPLATE);
    if (get(f.phase(i)) !== f.ABSENT && (i >= replicas || isOutdated)) return isHeldByGuard(i);
  }
  return false;
}
