/** The controller's caches. They show the API server's state, unless a trace delivers the watch events step by step. */
import type { Change, Step, Trace } from './trace-format';
import { ClusterState } from './trace-state';
import type { Watch } from './trace-wakes';

export class Cache {
  private readonly manual: boolean;
  private readonly behind: ClusterState;
  private pending: WatchEvent[] = [];
  /** The last version of each object in the API server. */
  private readonly last = new Map<string, Change>();
  /** For each kind: the latest sync with a write of this kind that the cache shows. */
  private readonly seen = new Map<string, Step>();

  public constructor(
    trace: Pick<Trace, 'cache'>,
    private readonly server: ClusterState,
    private readonly watch: Watch,
  ) {
    this.manual = trace.cache === 'manual';
    this.behind = new ClusterState(server.origins);
  }

  public get state(): ClusterState {
    return this.manual ? this.behind : this.server;
  }

  /**
   * The names of pods, and the kinds of other objects, for which the cache does not show the controller's own writes yet.
   * Deletions do not count.
   *
   * The controller waits for the latest resource version of each kind. The writes of a batch, and the claims of one pod, have a
   * random order, which the recorder sorted. If only some of them were delivered, the next recorded step tells whether the
   * latest one was among them.
   */
  public unseen(next: Step): ReadonlySet<string> {
    const went = next.err !== 'StaleCache';
    const isInAnyOrder = (kind: string) => kind === 'pvc' || this.behind.set?.spec.pmp === 'Parallel';
    const own = this.pending.filter(
      (event) =>
        isOwnWrite(event) && !(went && isInAnyOrder(event.change.k) && this.seen.get(event.change.k) === event.step),
    );
    return new Set(own.map(({ change: { k, n } }) => (k === 'pod' ? n : k)));
  }

  /** Queues the changes of a step. `deliver` delivers the oldest ones of a kind, and a restarted controller lists everything. */
  public apply(step: Step): void {
    for (const change of step.d ?? []) {
      this.pending.push({ change, step, last: this.last.get(`${change.k}/${change.n}`) });
      this.last.set(`${change.k}/${change.n}`, change);
    }
    if (this.manual) this.behind.now = step.t ?? this.behind.now;
    if (step.a === 'restart') {
      this.deliver('', Infinity);
      this.watch.restart(this.server.set, [...this.server.pods.values()]);
    }
    if (!this.manual) this.deliver('', Infinity);
    if (step.a === 'deliver') this.deliver(step.kind ?? '', step.n ?? Infinity);
  }

  private deliver(kind: string, most: number): void {
    let left = most;
    this.pending = this.pending.filter((event) => {
      const { change, step, last } = event;
      if ((kind !== '' && change.k !== kind) || left === 0) return true;
      left--;
      this.watch.deliver(change, last);
      if (this.manual) this.behind.keep(change);
      if (isOwnWrite(event)) this.seen.set(change.k, step);
      return false;
    });
  }
}

interface WatchEvent {
  readonly change: Change;
  readonly step: Step;
  /** The version of the object before the change. */
  readonly last: Change | undefined;
}

/**
 * The controller does not wait for a pod that it released: it finds the set by the pod's owner, and a released pod has none
 * (stateful_set.go:podWriteCallback).
 */
const isReleased = (change: Change, { w = [] }: Step) =>
  w.some(
    ({ v, k, n, patch, err }) =>
      v === 'patch' && k === change.k && n === change.n && err === undefined && patch?.startsWith('release'),
  );
/** Nor for one that it deleted. A pod that was terminating before can still be adopted, and then it waits. */
const isDeleted = (change: Change, last: Change | undefined) =>
  change.k === 'pod' && change.del === true && !(last?.k === 'pod' && last.del === true);
const isOwnWrite = ({ change, step, last }: WatchEvent) =>
  step.a === 'sync' && !change.gone && !isDeleted(change, last) && !(change.k === 'pod' && isReleased(change, step));
