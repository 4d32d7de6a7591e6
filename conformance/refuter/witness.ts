/** Checks each event against the words of the guarantees. It knows the manifests and the user's edits, and no report. */
import { hasNode, isTerminating, Stage } from './stage';
import { CANARIES, LEAST_READY } from './traits';
import type { Change } from '../../test/cluster-bench/api';
import { isReady } from '../../test/cluster-bench/bench';

/** A moment in which a guarantee could break. */
export interface Check {
  /** If it is broken, at least one of these guarantees is false. */
  readonly guarantees: readonly string[];
  /** Words of the tick, if a guarantee has several ticks. */
  readonly words?: readonly string[];
  /** Words of an exception that covers the event. */
  readonly exception?: string;
  /** What has happened if it is broken. */
  readonly event: string;
  readonly isBroken: boolean;
}

export type Operation = 'start' | 'update' | 'scale-down' | 'drain' | 'deletion';

/** A primary and a standby. */
const PAIR = 2;

const claimsOf = ({ spec }: any): string[] =>
  (spec.volumes ?? []).flatMap(({ persistentVolumeClaim }: any) => persistentVolumeClaim?.claimName ?? []);

export class Witness {
  public readonly checks: Check[] = [];
  /** What the user does. Without one, nothing is checked. */
  public operation?: Operation;
  /** A second operation. Only `at least N ready` speaks of the pods that two operations stop. */
  public beside?: Operation;
  /** Whether an autoscaler has changed the replicas. No user has then asked for the deletion of a PVC. */
  public isAutoscaled = false;
  /** By name, the last pod that was removed, and whether its kubelet still ran it then. */
  private readonly removed = new Map<string, { readonly pod: any; readonly runs: boolean }>();

  constructor(private readonly stage: Stage) {
    stage.watchers.push((change, before) => this.see(change, before));
  }

  /** The event would contradict each of these guarantees. */
  public check(isBroken: boolean, event: string, guarantees: readonly string[], more: Partial<Check> = {}): void {
    this.checks.push(...guarantees.map((guarantee) => ({ isBroken, event, guarantees: [guarantee], ...more })));
  }

  /** @param isStuck whether the StatefulSet has come to rest without meeting its spec */
  public checkEnd(isStuck: boolean, what: string, guarantees: readonly string[], more: Partial<Check> = {}): void {
    const cause = this.stage.pods.every(hasNode) ? '' : ', with a pod that gets no node';
    this.check(isStuck, `${what} does not finish${cause}`, guarantees, more);
  }

  public checkPending(event: string): void {
    const isBroken = !this.stage.pods.every(hasNode);
    this.checks.push({ isBroken, event, guarantees: ['placement/schedulable', 'storage/binds'] });
  }

  /** For an operation that has ended. */
  public checkClaims(operation: Operation): void {
    if (this.stage.all('PersistentVolumeClaim').length === 0) return;
    // A deletion is noted when it happens.
    this.check(false, `the ${operation} deletes a PVC`, ['stated/keeps-volumes']);
    this.check(false, `the ${operation} deletes a PVC`, ['storage/kept'], { words: [operation] });
  }

  private see({ type, object }: Change, before: any): void {
    const { operation } = this;
    if (!this.stage.isOwn(object)) return;
    if (object.kind === 'Pod' && type === 'DELETED')
      this.removed.set(object.metadata.name, { pod: object, runs: this.stage.kubelets.runs(object) });
    if (operation === undefined) return;
    const isDeleted = before !== undefined && !isTerminating(before) && (isTerminating(object) || type === 'DELETED');
    if (object.kind === 'PersistentVolumeClaim' && isDeleted) this.seeLostClaim(object, operation);
    if (object.kind !== 'Pod' || operation === 'deletion') return;
    if (type === 'ADDED') this.seeCreation(object, operation);
    else if (isDeleted && isReady(before)) this.seeStop(object, operation);
    else if (isDeleted && operation === 'scale-down' && this.beside === undefined)
      this.check(
        this.podsAbove(object).length > 0,
        'an unready pod stops out of order',
        ['stated/scales-down-in-order'],
        {
          exception: 'unready pods',
        },
      );
  }

  private podsAbove(pod: any): any[] {
    return this.stage.pods.filter((each) => this.stage.slotOf(each) > this.stage.slotOf(pod));
  }

  private seeCreation(pod: any, operation: Operation): void {
    const { stage } = this;
    this.seeSuccessor(pod);
    const slot = stage.slotOf(pod);
    const below = stage.pods.filter((each) => stage.slotOf(each) < slot && isReady(each));
    if (operation === 'start' && slot > 0)
      this.check(below.length < slot, 'a pod is created above a pod that is not ready', [
        'order/create',
        'stated/starts-in-order',
      ]);
    const image = stage.draft.container.image;
    const updated = stage.pods.filter(({ spec }) => spec.containers[0].image !== image);
    if (operation === 'update' && this.beside === undefined)
      this.check(updated.length > CANARIES, 'an update reaches more pods than the canary', ['stated/updates-at-most']);
  }

  private seeSuccessor(pod: any): void {
    const earlier = this.removed.get(pod.metadata.name);
    if (earlier === undefined) return;
    const { hostname, subdomain } = earlier.pod.spec;
    const isRenamed = pod.spec.hostname !== hostname || pod.spec.subdomain !== subdomain;
    this.check(isRenamed, 'a pod returns with another host name', ['identity/stable']);
    this.check(earlier.runs, 'a pod is created while its predecessor runs', ['identity/at-most-one']);
    const claims = claimsOf(earlier.pod).sort();
    if (claims.length === 0) return;
    this.check(`${claimsOf(pod).sort()}` !== `${claims}`, 'a pod returns with other PVCs', ['storage/sticky']);
    this.check(earlier.runs, 'a pod can get another node while its predecessor has the volume', [
      'storage/single-writer',
    ]);
  }

  private seeStop(pod: any, operation: Operation): void {
    const { stage, beside } = this;
    const ready = stage.pods.filter(isReady).length;
    const words = beside === undefined ? [operation] : [operation, beside];
    const event = `too few pods stay ready in the ${words.join(' beside the ')}`;
    this.check(ready < LEAST_READY, event, ['stated/at-least-ready'], { words });
    if (beside !== undefined) return;
    this.check(ready < stage.draft.majority, event, ['availability/quorum'], { words });
    this.check(ready < PAIR, event, ['availability/standby'], { words });
    const above = this.podsAbove(pod);
    if (operation === 'scale-down')
      this.check(above.length > 0, 'a pod stops before the pods above it are gone', [
        'order/terminate',
        'stated/scales-down-in-order',
      ]);
    if (operation === 'update')
      this.check(
        !above.every((each) => isReady(each) && stage.isUpdated(each)),
        'a pod is replaced before the pods above it',
        ['order/update', 'stated/updates-in-order'],
      );
  }

  private seeLostClaim(claim: any, operation: Operation): void {
    const { replicas, persistentVolumeClaimRetentionPolicy: policy } = this.stage.set.spec;
    const event = `the ${operation} deletes a PVC`;
    this.check(true, event, ['stated/keeps-volumes']);
    // The tick names the operations that keep PVCs. The guarantee has the exceptions that the policy asks for.
    const isAsked = policy.whenScaled === 'Delete' && this.stage.slotOf(claim) >= replicas && !this.isAutoscaled;
    if (!isAsked) this.check(true, event, ['storage/kept'], { words: [operation] });
  }
}
