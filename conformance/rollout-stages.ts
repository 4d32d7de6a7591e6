/**
 * Sorts writes of one sync whose order is random upstream, so that two syncs can be compared.
 *
 * The claims of one pod are created in the order of a Go map. A Parallel set handles its pods in batches of 1, 2, 4 ...
 * goroutines (stateful_set_control.go:slowStartBatch), and so does the strategy Recreate with outdated pods. Each batch waits
 * for the one before. So each write has a stage: stages come in order, the pods of one stage in any order, and the writes of
 * one pod in order.
 */
import type { SetObject } from './trace-format';
import { startOf } from './trace-state';
import type { ClusterState } from './trace-state';
import { isMemberName, ordinalIn } from '../src/diagnose/live/metadata';

/** The number of the batch that contains this index. */
const batchOf = (index: number): number => 31 - Math.clz32(index + 1);
const MAX_BATCHES = 32;

// The parts of a sync, in their order.
const REVISION = 0;
const RECREATION = 1;
const REPLICAS = 2;
const CONDEMNED_CLAIMS = 3;
const CONDEMNED = 4;
const UPDATE = 5;
const STATUS = 6;
const HISTORY = 7;

/** The pod that a write is about. */
export function podIn(write: string, { set }: ClusterState): string | undefined {
  const [, pod] = /^(?:create|delete|update|adopt|release) pod (\S+)/.exec(write) ?? [];
  if (pod !== undefined) return pod;
  const [, claim] = /^(?:create claim|claim) (\S+)/.exec(write) ?? [];
  const template = set?.spec.claims?.find((name) => claim?.startsWith(`${name}-${set.n}-`));
  return template === undefined ? undefined : claim?.slice(template.length + 1);
}

/** @returns undefined if the order of the write is fixed */
export function stageOf(write: string, view: ClusterState): number | undefined {
  const { set } = view;
  const pod = set?.spec.strategy === 'Recreate' && write.startsWith('delete pod') ? podIn(write, view) : undefined;
  if (set !== undefined && pod !== undefined)
    return RECREATION * MAX_BATCHES + batchOf(recreationIndex(set, pod, view));
  if (set?.spec.pmp !== 'Parallel') return undefined;
  if (/^(create|update|adopt) revision/.test(write) || isAdoption(write)) return REVISION * MAX_BATCHES;
  if (write.startsWith('delete revision')) return HISTORY * MAX_BATCHES;
  if (write.startsWith('status')) return STATUS * MAX_BATCHES;
  const ordinal = ordinalOf(set, podIn(write, view) ?? '') ?? -1;
  const index = ordinal - startOf(set);
  if (index < 0 || index >= set.spec.replicas) {
    const part = write.startsWith('claim') ? CONDEMNED_CLAIMS : CONDEMNED;
    return part * MAX_BATCHES + batchOf(condemnedIn(view).indexOf(ordinal));
  }
  const isFailed = /^(Failed|Succeeded)$/.test(view.pods.get(podIn(write, view) ?? '')?.ph ?? '');
  return write.startsWith('delete') && !isFailed ? UPDATE * MAX_BATCHES : REPLICAS * MAX_BATCHES + batchOf(index);
}

/** The index of a pod in the batches of Recreate: replicas first, then condemned pods. */
function recreationIndex(set: SetObject, pod: string, view: ClusterState): number {
  const ordinal = ordinalOf(set, pod) ?? -1;
  const index = ordinal - startOf(set);
  return index >= 0 && index < set.spec.replicas ? index : set.spec.replicas + condemnedIn(view).indexOf(ordinal);
}

/** The ordinals of pods that scaling down removes, the highest first. */
function condemnedIn({ set, pods }: ClusterState): number[] {
  const ordinals = [...pods.keys()].map((pod) => ordinalOf(set!, pod) ?? -1);
  return ordinals
    .filter((ordinal) => ordinal >= 0 && (ordinal < startOf(set!) || ordinal >= startOf(set!) + set!.spec.replicas))
    .sort((a, b) => b - a);
}

/** Returns the same result for all equivalent orders of the writes of one sync. */
export function inOrder(writes: readonly string[], view: ClusterState): string[] {
  const stages = writes.map((write) => stageOf(write, view));
  const isUpdate = (stage: number) => Math.floor(stage / MAX_BATCHES) === UPDATE;
  const isFree = (a: number, b: number) => {
    if (podIn(writes[a], view) === podIn(writes[b], view))
      return writes[a].startsWith('create claim') && writes[b].startsWith('create claim');
    if (isAdoption(writes[a]) && isAdoption(writes[b])) return true;
    return stages[a] !== undefined && stages[a] === stages[b] && !isUpdate(stages[a]);
  };
  const indices = writes.map((_, index) => index);
  // Bubble sort that only swaps neighbours whose order is random, so the writes of one pod keep their order.
  for (let end = indices.length; end > 0; end--) {
    for (let i = 0; i + 1 < end; i++) {
      const [a, b] = [indices[i], indices[i + 1]];
      if (isFree(a, b) && keyOf(writes[a], view) > keyOf(writes[b], view)) [indices[i], indices[i + 1]] = [b, a];
    }
  }
  return indices.map((index) => writes[index]);
}

/** Pods are adopted and released in random order, that of an index (stateful_set.go:getPodsForStatefulSet). */
const isAdoption = (write: string) => /^(adopt|release) pod/.test(write);

function ordinalOf(set: SetObject, pod: string): number | undefined {
  return isMemberName(set.n, pod) ? ordinalIn(pod) : undefined;
}

/** Sorts by pod, so that the writes of one pod stay together, and created claims also by name. */
const keyOf = (write: string, view: ClusterState) =>
  `${podIn(write, view) ?? ''} ${write.startsWith('create claim') ? write : '~'}`;
