/** Plays out the ticks of one case, and notes each event that contradicts the words of a tick. It knows no report. */
import { BROKEN, ordinalOf, Stage } from './stage';
import { CANARIES, LEAST_READY } from './traits';
import { isReady } from '../../test/cluster-bench/bench';

export interface Violation {
  /** At least one of these guarantees is false. */
  readonly guarantees: readonly string[];
  /** A word of the tick, if a guarantee has several ticks. */
  readonly word?: string;
  /** Words of an exception that covers the event. */
  readonly exception?: string;
  readonly event: string;
}

type Operation = 'update' | 'scale-down' | 'drain';

/** Seconds for which Kubernetes can do harm beside a pod that is down. */
const HOLD = 4;

export class Play {
  private readonly violations: Violation[] = [];

  constructor(private readonly stage: Stage) {}

  /** Each act begins with a settled StatefulSet, so the play ends with the first act that gets stuck. */
  public async run(): Promise<Violation[]> {
    const { stage } = this;
    const hasAutoscaler = stage.draft.others.some(({ kind }) => kind === 'HorizontalPodAutoscaler');
    const acts = [
      () => this.start(),
      () => this.drainOnce('a drain'),
      () => this.drainTwice(),
      () => this.update('an update beside a failed pod', () => this.besideFailedPod(() => stage.setImage('2'))),
      () => this.stopEverything(),
      () => this.scaleDown(),
      async () => !hasAutoscaler || this.drainOnce("a drain at the autoscaler's minimum"),
      () => this.updateFewerPods(),
      () => this.scaleUp(),
      () => this.breakAndUninstall(),
      () => this.installBroken(),
    ];
    for (const act of acts) {
      const canGoOn = await act();
      stage.onCreation = stage.onStop = undefined;
      if (!canGoOn) break;
    }
    return this.violations;
  }

  private note(event: string, guarantees: readonly string[], more: Partial<Violation> = {}): void {
    this.violations.push(...guarantees.map((guarantee) => ({ event, guarantees: [guarantee], ...more })));
  }

  private async finishes(what: string, guarantees: readonly string[], more: Partial<Violation> = {}): Promise<boolean> {
    if (await this.stage.settles()) return true;
    const cause = this.stage.pods.some(({ spec }) => !spec.nodeName) ? ', with a pod that gets no node' : '';
    this.note(`${what} does not finish${cause}`, guarantees, more);
    return false;
  }

  private watchCreations(): void {
    this.stage.onCreation = (pod) => {
      const below = this.stage.pods.filter((each) => ordinalOf(each) < ordinalOf(pod) && isReady(each));
      if (below.length < ordinalOf(pod))
        this.note('a pod is created above a pod that is not ready', ['order/create', 'stated/starts-in-order']);
    };
  }

  private watchStops(word: Operation, checkOrder?: (above: any[]) => void): void {
    const { stage } = this;
    stage.onStop = (pod) => {
      const ready = stage.pods.filter(isReady).length;
      const event = `too few pods stay ready in the ${word}`;
      if (ready < stage.draft.majority) this.note(event, ['availability/quorum'], { word });
      if (ready < LEAST_READY) this.note(event, ['stated/at-least-ready'], { word });
      checkOrder?.(stage.pods.filter((each) => ordinalOf(each) > ordinalOf(pod)));
    };
  }

  private async start(): Promise<boolean> {
    const { stage } = this;
    this.watchCreations();
    await stage.install('1');
    if (await stage.settles()) return true;
    const hasNodes = stage.pods.every(({ spec }) => spec.nodeName);
    const event = hasNodes ? 'the first start does not finish' : 'a pod gets no node at the first start';
    this.note(event, ['boot/completes', 'stated/starts-from-nothing']);
    if (!hasNodes) this.violations.push({ event, guarantees: ['placement/schedulable', 'storage/binds'] });
    return false;
  }

  /** Evicts as `kubectl drain` does, until the pods that were on the nodes are gone. */
  private async drain(nodes: readonly string[], seconds?: number): Promise<boolean> {
    const { stage } = this;
    for (const node of nodes) await stage.cordon(node, true);
    const uids = stage.pods.filter(({ spec }) => nodes.includes(spec.nodeName)).map(({ metadata }) => metadata.uid);
    return stage.reaches(async () => {
      const left = stage.pods.filter(({ metadata }) => uids.includes(metadata.uid));
      for (const pod of left.filter(({ metadata }) => !metadata.deletionTimestamp)) await stage.evict(pod);
      return left.length === 0;
    }, seconds);
  }

  private async drainOnce(what: string): Promise<boolean> {
    const { stage } = this;
    const node = stage.pods[0].spec.nodeName;
    if (stage.pods.length === stage.draft.replicas) this.watchStops('drain');
    if (await this.drain([node])) {
      await stage.settles(HOLD);
      if (stage.pods.some(({ spec }) => spec.nodeName === node))
        this.note('a pod returns to the drained node', ['availability/drainable']);
    } else this.note(`${what} does not finish`, ['availability/drainable']);
    await stage.cordon(node, false);
    return stage.settles();
  }

  /** A budget may hold the second drain up for good, so only the ready pods count. */
  private async drainTwice(): Promise<boolean> {
    const nodes = [...new Set<string>(this.stage.pods.map(({ spec }) => spec.nodeName))].slice(-2);
    this.watchStops('drain');
    await this.drain(nodes, HOLD);
    for (const node of nodes) await this.stage.cordon(node, false);
    return this.stage.settles();
  }

  private async besideFailedPod(edit: () => Promise<void>): Promise<void> {
    const { stage } = this;
    stage.failed = stage.pods[0].metadata.uid;
    await stage.reaches(() => stage.counts(stage.pods.length - 1));
    await edit();
    await stage.settles(HOLD);
    stage.failed = undefined;
  }

  private async update(what: string, edit: () => Promise<void>): Promise<boolean> {
    const { stage } = this;
    this.watchStops('update', (above) => {
      if (!above.every((pod) => isReady(pod) && stage.isUpdated(pod)))
        this.note('a pod is replaced before the pods above it', ['order/update', 'stated/updates-in-order']);
    });
    await edit();
    const isFinished = await this.finishes(what, ['rollout/converges'], { word: 'update' });
    if (stage.pods.filter((pod) => stage.isUpdated(pod)).length > CANARIES)
      this.note('an update reaches more pods than the canary', ['stated/updates-at-most']);
    return isFinished;
  }

  private async stopEverything(): Promise<boolean> {
    await this.stage.stopAll();
    return this.finishes('the start after a full stop', ['boot/restarts', 'stated/starts-from-nothing']);
  }

  private async checkClaims(before: readonly string[], operation: string): Promise<void> {
    if (!(await this.stage.reaches(() => before.some((uid) => !this.stage.claims.includes(uid)), HOLD))) return;
    this.note(`the ${operation} deletes a PVC`, ['storage/kept'], { word: operation });
    this.note(`the ${operation} deletes a PVC`, ['stated/keeps-volumes']);
  }

  private async scaleDown(): Promise<boolean> {
    const { stage } = this;
    const { claims } = stage;
    this.watchStops('scale-down', (above) => {
      if (above.length > 0)
        this.note('a pod stops before the pods above it are gone', ['order/terminate', 'stated/scales-down-in-order']);
    });
    await this.besideFailedPod(() => stage.scale(stage.draft.majority));
    const isFinished = await this.finishes('a scale-down', ['rollout/converges'], { word: 'scale-down' });
    await this.checkClaims(claims, 'scale-down');
    return isFinished;
  }

  private async updateFewerPods(): Promise<boolean> {
    await this.stage.setImage('3');
    return this.finishes('an update after a scale-down', ['rollout/converges'], { word: 'update' });
  }

  private async scaleUp(): Promise<boolean> {
    this.watchCreations();
    await this.stage.scale(this.stage.draft.replicas);
    return this.finishes('a scale-up', ['placement/schedulable']);
  }

  private async correctImage(what: string, exception?: string): Promise<boolean> {
    await this.stage.settles(HOLD);
    await this.stage.setImage('4');
    return this.finishes(what, ['rollout/recovers'], { exception });
  }

  /** The deletion also ends an update that is stuck. */
  private async breakAndUninstall(): Promise<boolean> {
    const { stage } = this;
    await stage.setImage(BROKEN);
    const recovers = await this.correctImage('the correction of a broken update');
    const { claims } = stage;
    await stage.uninstall();
    const isGone = await stage.reaches(() => stage.pods.length === 0);
    await this.checkClaims(claims, 'deletion');
    return recovers && isGone;
  }

  private async installBroken(): Promise<boolean> {
    await this.stage.install(BROKEN);
    return this.correctImage('the correction of a broken first install', 'first install');
  }
}
