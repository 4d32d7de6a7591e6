/** Notes each event that contradicts the words of a guarantee. It knows the manifests and the user's edits, and no report. */
import { hasNode, isTerminating, Stage } from './stage';
import { CANARIES, LEAST_READY } from './traits';
import type { Change } from '../../test/cluster-bench/api';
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

export type Operation = 'start' | 'update' | 'scale-down' | 'drain' | 'deletion';

export class Witness {
  public readonly violations: Violation[] = [];
  /** What the user does. Without one, nothing is noted. */
  public operation?: Operation;
  /** Whether an autoscaler has changed the replicas. No user has then asked for the deletion of a PVC. */
  public isAutoscaled = false;

  constructor(private readonly stage: Stage) {
    stage.watchers.push((change, before) => this.see(change, before));
  }

  /** The event contradicts each of these guarantees. */
  public note(event: string, guarantees: readonly string[], more: Partial<Violation> = {}): void {
    this.violations.push(...guarantees.map((guarantee) => ({ event, guarantees: [guarantee], ...more })));
  }

  /** For a StatefulSet that has come to rest without meeting its spec. */
  public noteStuck(what: string, guarantees: readonly string[], more: Partial<Violation> = {}): void {
    const cause = this.stage.pods.every(hasNode) ? '' : ', with a pod that gets no node';
    this.note(`${what} does not finish${cause}`, guarantees, more);
  }

  public notePending(event: string): void {
    if (this.stage.pods.every(hasNode)) return;
    this.violations.push({ event, guarantees: ['placement/schedulable', 'storage/binds'] });
  }

  private see({ type, object }: Change, before: any): void {
    const { operation } = this;
    if (operation === undefined || !this.stage.isOwn(object)) return;
    const isDeleted = before !== undefined && !isTerminating(before) && (isTerminating(object) || type === 'DELETED');
    if (object.kind === 'PersistentVolumeClaim' && isDeleted) this.seeLostClaim(object, operation);
    if (object.kind !== 'Pod' || operation === 'deletion') return;
    if (type === 'ADDED') this.seeCreation(object, operation);
    else if (isDeleted && isReady(before)) this.seeStop(object, operation);
    else if (isDeleted && operation === 'scale-down' && this.podsAbove(object).length > 0)
      this.note('an unready pod stops out of order', ['stated/scales-down-in-order'], { exception: 'unready pods' });
  }

  private podsAbove(pod: any): any[] {
    return this.stage.pods.filter((each) => this.stage.slotOf(each) > this.stage.slotOf(pod));
  }

  private seeCreation(pod: any, operation: Operation): void {
    const { stage } = this;
    const below = stage.pods.filter((each) => stage.slotOf(each) < stage.slotOf(pod) && isReady(each));
    if (operation === 'start' && below.length < stage.slotOf(pod))
      this.note('a pod is created above a pod that is not ready', ['order/create', 'stated/starts-in-order']);
    const image = stage.draft.container.image;
    const updated = stage.pods.filter(({ spec }) => spec.containers[0].image !== image);
    if (operation === 'update' && updated.length > CANARIES)
      this.note('an update reaches more pods than the canary', ['stated/updates-at-most']);
  }

  private seeStop(pod: any, word: Operation): void {
    const { stage } = this;
    const ready = stage.pods.filter(isReady).length;
    const event = `too few pods stay ready in the ${word}`;
    if (ready < stage.draft.majority) this.note(event, ['availability/quorum'], { word });
    if (ready < LEAST_READY) this.note(event, ['stated/at-least-ready'], { word });
    const above = this.podsAbove(pod);
    if (word === 'scale-down' && above.length > 0)
      this.note('a pod stops before the pods above it are gone', ['order/terminate', 'stated/scales-down-in-order']);
    if (word === 'update' && !above.every((each) => isReady(each) && stage.isUpdated(each)))
      this.note('a pod is replaced before the pods above it', ['order/update', 'stated/updates-in-order']);
  }

  private seeLostClaim(claim: any, word: Operation): void {
    const { replicas, persistentVolumeClaimRetentionPolicy: policy } = this.stage.set.spec;
    const event = `the ${word} deletes a PVC`;
    this.note(event, ['stated/keeps-volumes']);
    // The tick names the operations that keep PVCs. The guarantee has the exceptions that the policy asks for.
    const isAsked = policy.whenScaled === 'Delete' && this.stage.slotOf(claim) >= replicas && !this.isAutoscaled;
    if (!isAsked) this.note(event, ['storage/kept'], { word });
  }
}
