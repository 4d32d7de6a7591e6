import { deletePod, forceDeletePod, wake } from './apiserver';
import * as f from './fields';
import { FAULT_NODE_LOST, NODE_LIFECYCLE, NODE_RETURNED, POD_COLLECTOR, TAINT_EVICTION, label } from './label';
import { problem } from './module-state';
import { begin, end, get, put } from './row';
import { isFirstOfItsKind } from './scheduler';

/** Nodes that stop answering, and their pods: pkg/controller/nodelifecycle, tainteviction and podgc. */

const podIsOn = (i: number, n: number): boolean => get(f.node(i)) === n + 1 && get(f.phase(i)) !== f.ABSENT;

/**
 * The kubelet stops answering: the machine or its network is down. Its processes may keep running, which is the worse
 * case.
 */
function loseNode(n: number): void {
  const left = get(f.FAULTS);
  if (left === 0 || get(f.nodeState(n)) !== f.NODE_READY || !isFirstOfItsKind(n)) return;
  begin();
  put(f.nodeState(n), f.NODE_SILENT);
  put(f.FAULTS, left - 1);
  end(label(FAULT_NODE_LOST, n, 0));
}

/**
 * A lost node may answer again, or never. A deleted one does not return: it would register as a new one, without pods.
 */
function returnNode(n: number): void {
  const state = get(f.nodeState(n));
  if (state === f.NODE_READY || state === f.NODE_GONE) return;
  begin();
  put(f.nodeState(n), f.NODE_READY);
  end(label(NODE_RETURNED, n, 0));
}

/**
 * After 40 s, from 1.32 after 50 s, Ready becomes Unknown: the node is tainted, and its pods are not ready
 * (markPodsNotReady).
 */
function noticeSilence(n: number): void {
  if (get(f.nodeState(n)) !== f.NODE_SILENT) return;
  begin();
  put(f.nodeState(n), f.NODE_UNREACHABLE);
  for (let i = 0; i < problem.slots; i++) {
    if (!podIsOn(i, n)) continue;
    put(f.ready(i), 0);
    put(f.available(i), 0);
  }
  wake();
  end(label(NODE_LIFECYCLE, n, 0));
}

/**
 * Five minutes later, pods that do not tolerate the taint are deleted. As the kubelet does not answer, the deletion
 * does not complete.
 */
function evictTainted(n: number): void {
  const state = get(f.nodeState(n));
  if (state !== f.NODE_UNREACHABLE && state !== f.NODE_OUT_OF_SERVICE) return;
  if (state === f.NODE_UNREACHABLE && problem.toleratesUnreachable) return;
  for (let i = 0; i < problem.slots; i++) {
    if (!podIsOn(i, n) || get(f.deleting(i)) === 1) continue;
    begin();
    deletePod(i);
    end(label(TAINT_EVICTION, i, n));
  }
}

/**
 * The pod garbage collector removes pods of a deleted node, and terminating pods of a node that is out of service, by
 * force (podgc: gcOrphaned, gcTerminating).
 */
function collectPods(n: number): void {
  const state = get(f.nodeState(n));
  if (state !== f.NODE_GONE && state !== f.NODE_OUT_OF_SERVICE) return;
  for (let i = 0; i < problem.slots; i++) {
    if (!podIsOn(i, n) || (state === f.NODE_OUT_OF_SERVICE && get(f.deleting(i)) === 0)) continue;
    begin();
    forceDeletePod(i);
    end(label(POD_COLLECTOR, i, n));
  }
}

export function nodeSteps(n: number): void {
  loseNode(n);
  returnNode(n);
  noticeSilence(n);
  evictTainted(n);
  collectPods(n);
}
