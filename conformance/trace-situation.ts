/** The input of one recorded sync. */
import type { Pod, SetObject, Revision, Step, Trace } from './trace-format';
import type { Plan } from './trace-injections';
import type { ClusterState } from './trace-state';
import type { Templates } from './trace-templates';
import type { Uids } from './trace-uids';
import type { Profile } from '../src/cluster/profile';

export interface Situation {
  readonly trace: Pick<Trace, 'cache'>;
  readonly step: Step;
  readonly state: ClusterState;
  /** The state in the controller's cache. The same object as `state` if the cache is up to date. */
  readonly cached: ClusterState;
  /** The controller's own writes that its cache does not show yet: names of pods, and kinds of other objects. */
  readonly unseen: ReadonlySet<string>;
  readonly profile: Profile;
  /** The set as the controller sees it. */
  readonly set: SetObject;
  readonly templates: Templates;
  readonly uids: Uids;
  readonly ages: Ages;
  readonly readinessOf: (pod: Pod) => Readiness;
  /** Errors that the API server will answer. */
  readonly plans: readonly Plan[];
}

export interface Readiness {
  readonly ready: boolean;
  /** Seconds until a ready pod is available. */
  readonly wait: number;
}

/** The order of revisions by creation time, then by name. */
export class Ages {
  private readonly order: readonly Revision[];

  public constructor(templates: Templates, ...states: readonly ClusterState[]) {
    const revisions = [...new Set(states.flatMap((state) => [...state.revisions.values()]))];
    const { origins } = states[0];
    const born = (revision: Revision) => origins.of(revision).born;
    this.order = revisions.sort(
      (a, b) => born(a) - born(b) || (templates.nameOf(a.n) < templates.nameOf(b.n) ? -1 : 1),
    );
  }

  public of(revision: Revision): number {
    return this.order.indexOf(revision);
  }
}

/**
 * The time since which each cached pod is ready.
 *
 * Before each sync, the recorder sets the time of a cached Ready condition to that of the same pod in the API server, if that is
 * ready. Otherwise the cached time stays as it was, and a pod without one counts as ready since just now.
 */
export class ReadyTimes {
  private readonly ages = new Map<Pod, number>();

  /** Updates the times. Call this before each sync. */
  public moveTo(state: ClusterState, cached: ClusterState, set: SetObject): void {
    if (!state.set?.spec.minReady && !set.spec.minReady) return;
    for (const pod of cached.pods.values()) {
      const stored = state.pods.get(pod.n);
      if (stored?.uid === pod.uid && stored.rt !== undefined) this.ages.set(pod, state.now - stored.rt);
    }
  }

  /** A restarted controller reads all pods again, with the times of the API server. */
  public forget(): void {
    this.ages.clear();
  }

  public readinessOf(pod: Pod, set: SetObject): Readiness {
    return { ready: pod.rdy ?? false, wait: (set.spec.minReady ?? 0) - (this.ages.get(pod) ?? 0) };
  }
}
