/** Plays out the ticks of one case: what a user does in the life of a StatefulSet. It knows no report. */
import { Draft, imageOf } from './draft';
import { loseEachKind } from './outages';
import { BROKEN, hasNode, isTerminating, Stage } from './stage';
import { LEAST_READY } from './traits';
import { Check, Operation, Witness } from './witness';
import type { ManifestChange } from './changes';
import { isReady } from '../../test/cluster-bench/bench';

const CONVERGES = ['rollout/converges'];
/** The tick for scale-ups covers so many new pods. */
const ADDED_PODS = 2;

export class Play {
  private readonly witness: Witness;

  constructor(private readonly stage: Stage) {
    this.witness = new Witness(stage);
  }

  /** Each act begins with a settled StatefulSet, so the play ends with the first act that gets stuck. */
  public async run(): Promise<Check[]> {
    const { stage } = this;
    return this.perform([
      () => this.start(),
      () => this.drainOnce(),
      () => this.drainTwice(),
      () => this.updateBesideFailedPod(),
      () => this.updateTwice(),
      () => this.drainBesideUpdate(),
      () => this.stopEverything(),
      () => this.drainBesideScaleDown(),
      () => this.scaleDown(),
      async () => !stage.draft.autoscales || this.drainAtMinimum(),
      () => this.updateFewerPods(),
      () => this.scaleUp(stage.draft.replicas),
      async () => stage.draft.votes || this.addPodsForAWhile(),
      () => this.breakAndUninstall(),
      () => this.installBroken(),
    ]);
  }

  /** Applies other manifests to a running StatefulSet. Only the checks of that change count. */
  public async runChange(change: ManifestChange, next: Draft): Promise<Check[]> {
    const { stage, witness } = this;
    const install = async (): Promise<boolean> => {
      await stage.install();
      return stage.settles();
    };
    const apply = async (): Promise<boolean> => {
      [witness.operation, witness.beside] = change.operations;
      if (witness.beside === 'drain')
        await this.whileNewPodsStart(
          () => stage.apply(next),
          () => this.drainAll(),
        );
      // Every change keeps the second pod.
      else await this.besideFailedPod(() => stage.apply(next), 1);
      await stage.rests();
      witness.operation = witness.beside = undefined;
      if (stage.draft.statesOutages && stage.isSettled()) await loseEachKind(stage, witness, 'after the change');
      return true;
    };
    return this.perform([install, apply]);
  }

  private async perform(acts: readonly (() => Promise<boolean>)[]): Promise<Check[]> {
    const { stage, witness } = this;
    for (const act of acts) {
      const canGoOn = await act();
      witness.operation = witness.beside = undefined;
      if (!canGoOn) break;
    }
    // The scheduler would try a pending pod again after each change of another case.
    if (!stage.pods.every(hasNode)) await stage.uninstall();
    return witness.checks;
  }

  private async finishes(what: string, guarantees: readonly string[], more: Partial<Check> = {}): Promise<boolean> {
    const isSettled = await this.stage.settles();
    this.witness.checkEnd(!isSettled, what, guarantees, more);
    return isSettled;
  }

  /** Tells the present pods from their successors. */
  private presentPods(): (pod: any) => boolean {
    const uids = this.stage.pods.map(({ metadata }) => metadata.uid);
    return ({ metadata }) => uids.includes(metadata.uid);
  }

  private async start(): Promise<boolean> {
    this.witness.operation = 'start';
    await this.stage.install();
    const isFinished = await this.finishes('the first start', ['boot/completes', 'stated/starts-from-nothing']);
    this.witness.checkPending('a pod gets no node at the first start');
    return isFinished;
  }

  private async drain(what: string): Promise<boolean> {
    const { stage, witness } = this;
    const node = stage.pods[0].spec.nodeName;
    const isDrained = await stage.drains(node);
    witness.check(!isDrained, `${what} does not finish`, ['availability/drainable']);
    if (isDrained) {
      await stage.reaches(() => stage.isSettled());
      const hasReturned = stage.pods.some(({ spec }) => spec.nodeName === node);
      witness.check(hasReturned, 'a pod returns to the drained node', ['availability/drainable']);
    }
    await stage.cordon(node, false);
    return stage.settles();
  }

  private drainOnce(): Promise<boolean> {
    this.witness.operation = 'drain';
    return this.drain('a drain');
  }

  private async drainAtMinimum(): Promise<boolean> {
    await this.stage.rests();
    return this.drain("a drain at the autoscaler's minimum");
  }

  /** The evicted pods are slow to start. A budget may hold a drain up meanwhile, so only the ready pods count. */
  private async drainTwice(): Promise<boolean> {
    const { stage } = this;
    const nodes = [stage.pods.at(-1).spec.nodeName];
    this.witness.operation = 'drain';
    await this.stage.withOnly(this.presentPods(), async () => {
      const next = (await stage.drains(nodes[0])) && stage.pods.find(isReady)?.spec.nodeName;
      if (!next) return;
      nodes.push(next);
      await stage.drains(next);
    });
    for (const node of nodes) await stage.cordon(node, false);
    return stage.settles();
  }

  /** Each step comes to rest before the next, and no new pod gets ready meanwhile. */
  private whileNewPodsStart(...steps: readonly (() => Promise<unknown>)[]): Promise<void> {
    return this.stage.withOnly(this.presentPods(), async () => {
      for (const step of steps) {
        await step();
        await this.stage.rests();
      }
    });
  }

  /** Tries to evict each ready pod once, from the lowest up. */
  private async drainAll(): Promise<void> {
    for (const { metadata } of this.stage.pods.filter(isReady)) await this.stage.evict(metadata.name);
  }

  private async drainBeside(operation: Operation, ...steps: readonly (() => Promise<unknown>)[]): Promise<boolean> {
    [this.witness.operation, this.witness.beside] = [operation, 'drain'];
    await this.whileNewPodsStart(...steps);
    return this.stage.settles();
  }

  private async drainBesideUpdate(): Promise<boolean> {
    const { stage } = this;
    const drain = (): Promise<void> => this.drainAll();
    return (
      !stage.draft.states ||
      ((await this.drainBeside('update', drain, () => stage.setImage(imageOf('6')))) &&
        this.drainBeside('update', () => stage.setImage(imageOf('7')), drain))
    );
  }

  /** A scale-down that leaves no spare pod is an exception of the tick. */
  private async drainBesideScaleDown(): Promise<boolean> {
    const { stage } = this;
    const replicas = Math.max(stage.draft.majority, LEAST_READY + 1);
    if (!stage.draft.states || replicas >= stage.draft.replicas) return true;
    const steps = [() => this.drainAll(), () => stage.edit({ replicas }), () => this.drainAll()];
    if (!(await this.drainBeside('scale-down', ...steps))) return false;
    this.witness.operation = undefined;
    await stage.rests();
    await stage.edit({ replicas: stage.draft.replicas });
    return stage.settles();
  }

  private besideFailedPod(edit: () => Promise<void>, slot = 0): Promise<void> {
    const { stage } = this;
    const failed = stage.pods[slot].metadata.uid;
    return this.stage.withOnly(
      ({ metadata }) => metadata.uid !== failed,
      async () => {
        await stage.reaches(() => stage.counts(stage.pods.length - 1));
        await edit();
        await stage.rests();
      },
    );
  }

  private async updateBesideFailedPod(): Promise<boolean> {
    this.witness.operation = 'update';
    await this.besideFailedPod(() => this.stage.setImage(imageOf('2')));
    return this.finishes('an update beside a failed pod', CONVERGES, { words: ['update'] });
  }

  /** The image is taken back after the highest pod has got it, while the pod below it is slow to start. */
  private async updateTwice(): Promise<boolean> {
    const { stage } = this;
    const isOld = this.presentPods();
    this.witness.operation = 'update';
    await this.stage.withOnly(
      (pod) => isOld(pod) || stage.slotOf(pod) === stage.draft.replicas - 1,
      async () => {
        for (const tag of ['3', '2']) {
          await stage.setImage(imageOf(tag));
          await stage.rests();
        }
      },
    );
    return this.finishes('a second update', CONVERGES, { words: ['update'] });
  }

  private async stopEverything(): Promise<boolean> {
    const { stage } = this;
    const isOld = this.presentPods();
    await Promise.all(stage.pods.map(({ metadata }) => stage.deletePod(metadata.name)));
    await stage.reaches(() => stage.pods.filter(isOld).every(isTerminating));
    return this.finishes('the start after a full stop', ['boot/restarts', 'stated/starts-from-nothing']);
  }

  private async scaleDown(): Promise<boolean> {
    const { stage } = this;
    this.witness.operation = 'scale-down';
    await this.besideFailedPod(() => stage.edit({ replicas: stage.draft.majority }));
    const isFinished = await this.finishes('a scale-down', CONVERGES, { words: ['scale-down'] });
    // For the garbage collector.
    await stage.rests();
    if (stage.draft.majority < stage.draft.replicas) this.witness.checkClaims('scale-down');
    return isFinished;
  }

  private async updateFewerPods(): Promise<boolean> {
    await this.stage.setImage(imageOf('4'));
    return this.finishes('an update after a scale-down', CONVERGES, { words: ['update'] });
  }

  private async scaleUp(replicas: number): Promise<boolean> {
    const isWritten = replicas === this.stage.draft.replicas;
    this.witness.operation = 'start';
    await this.stage.edit({ replicas });
    const what = isWritten ? 'a scale-up to the written replicas' : 'a scale-up beyond the written replicas';
    const isFinished = await this.finishes(what, CONVERGES, { words: ['scale-up'] });
    if (isWritten) this.witness.checkPending('a pod gets no node at a scale-up');
    return isFinished;
  }

  private async addPodsForAWhile(): Promise<boolean> {
    const { replicas } = this.stage.draft;
    await this.scaleUp(replicas + ADDED_PODS);
    this.witness.operation = undefined;
    await this.stage.edit({ replicas });
    return this.stage.settles();
  }

  private async correctImage(what: string, exception?: string): Promise<boolean> {
    await this.stage.setImage(imageOf('5'));
    return this.finishes(what, ['rollout/recovers'], { exception });
  }

  /** The deletion also ends an update that is stuck. */
  private async breakAndUninstall(): Promise<boolean> {
    const { stage } = this;
    await stage.setImage(imageOf(BROKEN));
    await stage.rests();
    const recovers = await this.correctImage('the correction of a broken update');
    this.witness.operation = 'deletion';
    await stage.uninstall();
    await stage.rests();
    this.witness.checkClaims('deletion');
    return recovers && stage.pods.length === 0;
  }

  private async installBroken(): Promise<boolean> {
    const { stage } = this;
    await stage.install(({ template }) => (template.spec.containers[0].image = imageOf(BROKEN)));
    await stage.rests();
    // A first install has unused volumes. Here the deletion may have released the hand-made volumes.
    if (stage.set.spec.persistentVolumeClaimRetentionPolicy.whenDeleted === 'Delete' && !stage.pods.every(hasNode)) {
      this.witness.checkPending('a pod gets no node when the StatefulSet is created again');
      return false;
    }
    return this.correctImage('the correction of a broken first install', 'first install');
  }
}
