/**
 * Checks that the model has nothing left to write whenever a story is at rest: while nothing changes, the real controller has
 * made all of its writes.
 *
 * Only a change of the set or of a pod starts a sync; claims have no event handler. So the state at the last such change
 * counts, and the caches of claims and revisions may have shown any state since then. Refused writes may still be pending, but
 * then the controller must have emitted a warning.
 */
import { timesAt } from './rollout-explain';
import type { History } from './rollout-history';
import { cutAt } from './rollout-history';
import { complaintsBetween, refusalsBetween } from './rollout-refusals';
import type { Sync } from './rollout-sync';
import { syncAt } from './rollout-sync';
import { eventText } from './rollout-texts';
import { claimTemplatesOf } from './trace-state';

/** A story is at rest after this many seconds without any change. */
const STILL = 0.5;

export interface PendingWrites {
  /** The number of moments so far. */
  readonly at: number;
  readonly ours: string;
}

/** The numbers of moments after which the story is at rest and the set exists. */
export function quietPoints({ moments }: History): number[] {
  let exists = false;
  let latest = 0;
  return moments.flatMap(({ row, change }, index) => {
    if (change?.k === 'set') exists = !change.gone;
    // Rows are sorted by resource version, and the times of neighbours may be swapped.
    latest = Math.max(latest, row.t);
    const next = moments[index + 1]?.row;
    return exists && (next === undefined || next.t - latest >= STILL) ? [index + 1] : [];
  });
}

/**
 * The writes that the model would still make after this many moments, or undefined if there are none. The deletion of a pod
 * without an owner queues no set (stateful_set.go:deletePod), and a sync that failed because of that pod is retried only after
 * its back-off. So it is enough if nothing was pending before such a deletion.
 */
export function pendingWritesAt(history: History, at: number): PendingWrites | undefined {
  const pending = pendingSinceWakeUp(history, at);
  const isOfSetOrPod = history.moments.slice(0, at).map(({ change }) => change?.k === 'set' || change?.k === 'pod');
  const last = isOfSetOrPod.lastIndexOf(true);
  const change = history.moments[last]?.change;
  const isUnwatched = change?.k === 'pod' && change.gone === true && (change.own ?? []).length === 0;
  return pending === undefined || !isUnwatched || pendingWritesAt(history, last) !== undefined ? pending : undefined;
}

function pendingSinceWakeUp(history: History, at: number): PendingWrites | undefined {
  const { moments } = history;
  const woken =
    moments
      .slice(0, at)
      .flatMap(({ change }, index) => (change?.k === 'set' || change?.k === 'pod' ? [index] : []))
      .at(-1) ?? 0;
  const [from, to] = [moments[woken].row.t - 1, moments[at - 1].row.t];
  const refusals = refusalsBetween(history, from, to);
  const reported = complaintsBetween(history, from, to);
  const cuts = seenSince(history, woken, at).map((seen) => ({ ...cutAt(at), pvc: seen, cr: seen }));
  const syncs = cuts.flatMap((cut) =>
    refusals.flatMap((plans) => timesAt(history, at - 1).map((now) => syncAt(history, { cuts: cut, at, plans, now }))),
  );
  const pending = syncs.map((sync) => [...sync.seen, ...unreportedComplaints(history, sync, reported)]);
  return pending.some((writes) => writes.length === 0) ? undefined : { at, ours: pending[0].join('; ') };
}

/** The warnings of a sync of the model that the recording does not have. */
function unreportedComplaints(history: History, { events, view }: Sync, reported: readonly string[]): string[] {
  const templates = view.set === undefined ? [] : claimTemplatesOf(view.set);
  const complaints = events
    .filter((event) => !event.startsWith('Successful'))
    .map((event) => eventText(event, history, templates).message);
  return complaints.filter((complaint) => !reported.some((message) => message.includes(complaint)));
}

/** The possible states of the caches of claims and revisions since the controller was last woken. */
function seenSince({ moments }: History, woken: number, at: number): number[] {
  const changes = moments.flatMap(({ change }, index) =>
    index > woken && index < at && change !== undefined ? [index] : [],
  );
  return [at, ...changes.reverse()];
}
