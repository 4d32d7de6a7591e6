/** The objects in the API server, or in a cache, at one moment of a trace. The recorded changes build it up. */
import type { Change, Claim, Pod, Revision, SetObject, Step } from './trace-format';

export class ClusterState {
  public set: SetObject | undefined;
  public readonly pods = new Map<string, Pod>();
  public readonly claims = new Map<string, Claim>();
  public readonly revisions = new Map<string, Revision>();
  public now = 0;
  private readonly versions = new Map<string, number>();

  /** @param origins shared by all states of a trace */
  public constructor(public readonly origins = new Origins()) {}

  public apply(step: Step): void {
    this.now = step.t ?? this.now;
    this.origins.note(step, this.now);
    for (const change of step.d ?? []) this.keep(change);
  }

  public versionOf(kind: Change['k'], name: string): number {
    return this.versions.get(`${kind}/${name}`) ?? 0;
  }

  /** Applies one change. */
  public keep(change: Change): void {
    this.versions.set(`${change.k}/${change.n}`, this.versionOf(change.k, change.n) + 1);
    switch (change.k) {
      case 'set':
        this.set = change.gone ? undefined : change;
        break;
      case 'pod':
        keep(this.pods, change);
        break;
      case 'pvc':
        keep(this.claims, change);
        break;
      case 'cr':
        keep(this.revisions, change);
        break;
    }
  }
}

function keep<T extends { readonly n: string; readonly gone?: boolean }>(objects: Map<string, T>, change: T): void {
  if (change.gone) objects.delete(change.n);
  else objects.set(change.n, change);
}

interface Origin {
  readonly born: number;
  /** Stands for the UID, which a recording does not have. */
  readonly identity: object;
  /** The number of other revisions that had this name before. */
  readonly incarnation: number;
  /** The action `collide` created it: without an owner, with other data and labels, to occupy the name. */
  readonly collides: boolean;
}

const POD_NAME_LABEL = 'statefulset.kubernetes.io/pod-name';

/** Facts about revisions and pods that a recording has only at the step that causes them. */
export class Origins {
  private readonly unnamed = new Map<string, boolean>();
  private readonly unnamedByChange = new Map<Pod, boolean>();

  private readonly byChange = new Map<Revision, Origin>();
  private readonly living = new Map<string, Origin>();
  private readonly identities = new Map<string, object[]>();

  public note(step: Step, now: number): void {
    this.notePods(step);
    // `rewriterevs` stores each revision again under another name, with the same age and UID.
    let moved: Origin | undefined;
    for (const change of step.d ?? []) {
      if (change.k !== 'cr') continue;
      if (change.gone) {
        moved = this.living.get(change.n);
        this.living.delete(change.n);
        continue;
      }
      const origin =
        this.living.get(change.n) ??
        this.origin(
          change.n,
          (step.a === 'rewriterevs' ? moved : undefined) ?? { born: now, identity: {} },
          step.a === 'collide',
        );
      this.living.set(change.n, origin);
      this.byChange.set(change, origin);
    }
  }

  /**
   * Whether the pod-name label is wrong or missing. A recording shows a missing label only by the steps that removed it and put
   * it back.
   */
  public hasLostName(pod: Pod): boolean {
    return pod.pn !== undefined || this.unnamedByChange.get(pod) === true;
  }

  private notePods(step: Step): void {
    const repaired = new Set(
      (step.w ?? [])
        .filter(({ v, k, err, res }) => v === 'update' && k === 'pod' && err === undefined && res !== 'noop')
        .map(({ n }) => n),
    );
    for (const change of step.d ?? []) {
      if (change.k !== 'pod') continue;
      const before = this.unnamed.get(change.uid) ?? false;
      // Pods created by a scenario (`orphanpod`) never had the label.
      const after =
        step.a === 'orphanpod' ||
        (step.a === 'podlabel' && step.arg === POD_NAME_LABEL) ||
        (before && !repaired.has(change.n));
      this.unnamed.set(change.uid, after && !(step.a === 'podlabel' && step.arg?.startsWith(`${POD_NAME_LABEL}=`)));
      this.unnamedByChange.set(change, this.unnamed.get(change.uid) === true);
    }
  }

  public of(revision: Revision): Origin {
    const origin = this.byChange.get(revision);
    if (origin === undefined) throw new Error(`the trace does not contain the creation of revision ${revision.n}`);
    return origin;
  }

  private origin(name: string, { born, identity }: Pick<Origin, 'born' | 'identity'>, collides: boolean): Origin {
    const known = [...new Set([...(this.identities.get(name) ?? []), identity])];
    this.identities.set(name, known);
    return { born, identity, incarnation: known.indexOf(identity), collides };
  }
}

/** Stands for the set if the controller does not find it. */
export const NO_SET: SetObject = {
  k: 'set',
  n: 'web',
  uid: '',
  spec: { replicas: 0, pmp: '', strategy: '', ru: false, img: '' },
  st: { replicas: 0, ready: 0, avail: 0, cur: 0, upd: 0, curRev: '', updRev: '', og: 0 },
};

/** Whether a sync handles several pods at once in goroutines, so that their order is random. */
export const worksInBatches = ({ spec }: SetObject): boolean => spec.pmp === 'Parallel' || spec.strategy === 'Recreate';

export const startOf = (set: SetObject): number => set.spec.start ?? 0;
export const claimTemplatesOf = (set: SetObject): readonly string[] => set.spec.claims ?? [];
