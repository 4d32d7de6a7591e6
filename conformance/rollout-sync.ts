/** Runs a sync of the model at a moment of a story. */
import { cutAt, stateAt, type Cuts, type History } from './rollout-history';
import { runSync } from './trace-compare';
import type { Pod, SetObject } from './trace-format';
import type { Plan } from './trace-injections';
import type { Readiness, Situation } from './trace-situation';
import { Ages } from './trace-situation';
import type { ClusterState } from './trace-state';
import { NO_SET } from './trace-state';
import type { NameTables } from './trace-writes';
import { ourEvents, ourWrites } from './trace-writes';

/** Everything that affects a sync and is not in the recording. */
export interface Circumstances {
  /** The state of the caches when the sync begins. */
  readonly cuts: Cuts;
  /** The state of the API server when the sync begins. */
  readonly at: number;
  /** Caches show the sync's own writes at once, or (manual) those of an ordinal after a conflict. @default - neither */
  readonly follows?: 'manual' | 'immediate';
  /** The writes that the API server refuses. */
  readonly plans: readonly Plan[];
  /** Seconds since the recording began. */
  readonly now: number;
}

export interface Sync {
  /** The writes that change something. */
  readonly seen: readonly string[];
  readonly events: readonly string[];
  readonly names: NameTables;
  readonly view: ClusterState;
}

export function syncAt(history: History, { cuts, at, follows, plans, now }: Circumstances): Sync {
  const view = stateAt(history, cuts);
  const state = stateAt(history, cutAt(at));
  const set = view.set ?? NO_SET;
  const { profile, templates, uids } = history;
  const situation: Situation = {
    trace: follows === undefined ? {} : { cache: follows },
    step: { a: 'sync' },
    state,
    cached: view,
    unseen: unseenAt(history, cuts, at),
    profile,
    set,
    templates,
    uids,
    ages: new Ages(templates, state, view),
    readinessOf: (pod) => readinessOf(pod, set, history.began + now),
    plans: plans.map((plan) => ({ ...plan })),
  };
  const names = runSync(situation, false);
  const seen = ourWrites(names)
    .filter((write) => isRecorded(write, state))
    .map(shortened);
  return { seen, events: ourEvents(names), names, view };
}

function readinessOf({ rdy = false, rt = 0 }: Pod, { spec: { minReady = 0 } }: SetObject, now: number): Readiness {
  return { ready: rdy, wait: minReady === 0 ? 0 : Math.ceil(minReady - (now - rt)) };
}

/** The controller's writes, except deletions, that its caches do not show yet. */
function unseenAt({ moments }: History, cuts: Cuts, at: number): Set<string> {
  return new Set(
    moments.slice(0, at).flatMap(({ change, write }, index) => {
      if (change === undefined || write === undefined || write.v === 'delete' || index < cuts[change.k]) return [];
      return [change.k === 'pod' ? change.n : change.k];
    }),
  );
}

/** A write without the fields of created objects, which rollout-made.ts compares. */
export const shortened = (write: string): string =>
  write.replace(/^(create pod \S+ of [^,]*|create claim \S+|create revision .* with number [0-9]+)(,| with) .*$/, '$1');

/**
 * Whether a write changes something, so that the recording shows it. Refused writes do not, nor does deleting a terminating
 * pod or updating a pod that needs no update.
 */
function isRecorded(write: string, state: ClusterState): boolean {
  const [, verb, pod] = /^(delete|update) pod (\S+)$/.exec(write) ?? [];
  if (verb === 'delete') return state.pods.get(pod)?.del === false;
  if (verb === 'update') return state.pods.get(pod)?.pn !== undefined;
  return !ANSWER.test(write);
}

/** Refused writes end with the answer of the API server. */
const ANSWER = /: (exists already|invalid|not found|conflict|failed)$/;
