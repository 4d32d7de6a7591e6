/**
 * Finds a sequence of syncs of the model that makes exactly the recorded writes of the real controller.
 *
 * The recording does not show when a sync began or what the controller's caches showed then. So the search tries every view
 * that real caches can have:
 * - from sync to sync, each cache only moves forward;
 * - it shows no change after the first write of the sync;
 * - it is at most `LAG` seconds behind that write.
 * During a sync, the caches stay as they are, follow its writes at once, or catch up after a conflict.
 *
 * With its view, a sync must make all of the next recorded writes in order and no others (rollout-stages.ts has the writes
 * whose order is open). If an event reports an error, the API server may have refused a write (rollout-refusals.ts). Syncs
 * without writes are checked by rollout-quiet.ts.
 */
import type { Cuts, History } from './rollout-history';
import { cutAt } from './rollout-history';
import { refusalsBetween } from './rollout-refusals';
import { inOrder } from './rollout-stages';
import type { Circumstances, Sync } from './rollout-sync';
import { shortened, syncAt } from './rollout-sync';
import { missingEvents } from './rollout-texts';
import type { Change } from './trace-format';
import { claimTemplatesOf } from './trace-state';
import type { NameTables } from './trace-writes';
import { theirWrites } from './trace-writes';

/** The most seconds that a cache may be behind. */
export const LAG = 0.5;
/** The most seconds between the first write of a sync and its warnings. */
const AROUND = 1;

/** A sync of the model, and the recorded writes that it makes. */
export interface Explained {
  /** The moments of these writes. */
  readonly moments: readonly number[];
  readonly cuts: Cuts;
  readonly sync: Sync;
}

/** A recorded write that no sync of the model makes. */
export interface Unexplained {
  readonly moment: number;
  readonly theirs: string;
  readonly ours: string;
}

export interface Explanation {
  readonly syncs: readonly Explained[];
  readonly unexplained: readonly Unexplained[];
}

export function explain(history: History): Explanation {
  const search = new Search(history);
  const syncs: Explained[] = [];
  const unexplained: Unexplained[] = [];
  let low = cutAt(0);
  for (let next = 0; next < search.own.length;) {
    const found = search.longest(next, low);
    syncs.push(...found);
    low = found.at(-1)?.cuts ?? low;
    next += count(found);
    if (next < search.own.length) unexplained.push(search.whyNot(next++));
  }
  return { syncs, unexplained };
}

const KINDS: readonly Change['k'][] = ['set', 'pod', 'pvc', 'cr'];

class Search {
  /** The moments of the controller's writes. */
  public readonly own: readonly number[];
  /** For each kind: how many of the first N moments are changes of this kind, by N. */
  private readonly shown: ReadonlyMap<Change['k'], readonly number[]>;
  private readonly failed = new Set<string>();
  private best: readonly Explained[] = [];

  public constructor(private readonly history: History) {
    const { moments } = history;
    this.own = moments.flatMap(({ write }, moment) => (write === undefined ? [] : [moment]));
    this.shown = new Map(
      KINDS.map((kind) => {
        const counts = [0];
        for (const { change } of moments) counts.push(counts[counts.length - 1] + Number(change?.k === kind));
        return [kind, counts];
      }),
    );
  }

  /** The sequence of syncs that explains the most writes, starting with this one. */
  public longest(from: number, low: Cuts): readonly Explained[] {
    this.best = [];
    this.failed.clear();
    this.extend(from, low, []);
    return this.best;
  }

  /** @returns whether all writes are explained */
  private extend(from: number, low: Cuts, found: readonly Explained[]): boolean {
    if (count(found) > count(this.best)) this.best = found;
    if (from === this.own.length) return true;
    const key = `${from} ${this.keyOf(low)}`;
    if (this.failed.has(key)) return false;
    this.failed.add(key);
    for (const sync of this.candidates(from, low))
      if (this.extend(from + sync.moments.length, sync.cuts, [...found, sync])) return true;
    return false;
  }

  /** The syncs that explain this write as their first, from the freshest view to the oldest. */
  private *candidates(from: number, low: Cuts): Generator<Explained> {
    for (const cuts of this.views(this.own[from], low)) yield* this.syncsOf(from, cuts);
  }

  /** The syncs from one view that explain this write. */
  private syncsOf(from: number, cuts: Cuts): Explained[] {
    const at = this.own[from];
    const { t } = this.history.moments[at].row;
    const found = new Map<string, Explained>();
    for (const circumstances of this.circumstancesOf(cuts, at, t)) {
      const sync = syncAt(this.history, circumstances);
      for (const seen of [sync.seen, this.withoutEarlyOwners(from, sync)]) {
        const moments = this.own.slice(from, from + seen.length);
        const theirs = this.textsOf(moments, sync.names);
        const agrees =
          moments.length > 0 && inOrder(theirs, sync.view).join('; ') === inOrder(seen, sync.view).join('; ');
        if (agrees) found.set(`${moments.length} ${sync.events.join()}`, { moments, cuts, sync });
      }
    }
    // If syncs with different events make the same writes, prefer the one whose events were recorded.
    const missing = ({ sync: { events, view } }: Explained) =>
      missingEvents(this.history, at, events, view.set === undefined ? [] : claimTemplatesOf(view.set));
    return [...found.values()].sort((a, b) => missing(a) - missing(b));
  }

  /**
   * The writes without owner updates that are not in the recording. A sync updates the owners of a claim that it has just
   * created only if its cache already shows the claim, which may be so for some claims and not for others.
   */
  private withoutEarlyOwners(from: number, { seen, names }: Sync): readonly string[] {
    const theirs = this.textsOf(this.own.slice(from, from + seen.length), names);
    const made = new Set(
      seen.map((write) => /^create claim (\S+)/.exec(write)?.[1]).filter((claim) => claim !== undefined),
    );
    return seen.filter((write) => theirs.includes(write) || !made.has(/^claim (\S+) is owned/.exec(write)?.[1] ?? ''));
  }

  private circumstancesOf(cuts: Cuts, at: number, t: number): Circumstances[] {
    const refusals = refusalsBetween(this.history, t - AROUND, t + AROUND);
    const cacheModes = [undefined, 'immediate', 'manual'] as const;
    return timesAt(this.history, at).flatMap((now) =>
      refusals.flatMap((plans) => cacheModes.map((follows) => ({ cuts, at, follows, plans, now }))),
    );
  }

  /** All possible views, the freshest first. */
  private views(at: number, low: Cuts): Cuts[] {
    const [sets, pods, claims, revisions] = KINDS.map((kind) => this.cutsOf(kind, at, low[kind]));
    const all = sets.flatMap((set) =>
      pods.flatMap((pod) => claims.flatMap((pvc) => revisions.map((cr) => ({ set, pod, pvc, cr })))),
    );
    const age = (cuts: Cuts) => KINDS.reduce((sum, kind) => sum - this.shownBy(cuts, kind), 0);
    return all
      .map((cuts) => ({ cuts, age: age(cuts) }))
      .sort((a, b) => a.age - b.age)
      .map(({ cuts }) => cuts);
  }

  /** The possible states of the cache of one kind, the latest first. */
  private cutsOf(kind: Change['k'], at: number, low: number): number[] {
    const { moments } = this.history;
    const cuts = [at];
    for (let cut = at - 1; cut >= low && moments[at].row.t - moments[cut].row.t <= LAG; cut--)
      if (moments[cut].change?.k === kind) cuts.push(cut);
    return cuts;
  }

  private shownBy(cuts: Cuts, kind: Change['k']): number {
    return this.shown.get(kind)![cuts[kind]];
  }

  /** Equal for cuts that show the same number of changes of each kind. */
  private keyOf(cuts: Cuts): string {
    return KINDS.map((kind) => this.shownBy(cuts, kind)).join();
  }

  public whyNot(from: number): Unexplained {
    const moment = this.own[from];
    const { seen, names } = syncAt(this.history, {
      cuts: cutAt(moment),
      at: moment,
      plans: [],
      now: this.history.moments[moment].row.t,
    });
    return { moment, theirs: this.textsOf(this.own.slice(from, from + 3), names).join('; '), ours: seen.join('; ') };
  }

  private textsOf(moments: readonly number[], names: NameTables): string[] {
    return theirWrites(
      moments.map((moment) => this.history.moments[moment].write!),
      names,
    ).map(shortened);
  }
}

const count = (syncs: readonly Explained[]) => syncs.reduce((sum, { moments }) => sum + moments.length, 0);

/**
 * The possible times of a sync, to the second. With minReadySeconds, the availability of pods depends on the time, which is
 * known only from the writes of the sync.
 */
export function timesAt({ moments }: History, at: number): number[] {
  const { t } = moments[at].row;
  const asks = moments.some(({ change }) => change?.k === 'set' && (change.spec.minReady ?? 0) > 0);
  return asks ? [t, t - 1, t + 1] : [t];
}
