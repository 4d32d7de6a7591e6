import { MOST_STATED_PODS, OPERATIONS, type Stated, statedText } from '../../../manifest/stated';

/** Something that stops pods on purpose. */
export enum Operation {
  /** A change of the pod template, also a broken change, its fix and a rollback. */
  UPDATE = 'update',

  /** A lower `replicas`, down to the stated number of pods, or to the minimum of an autoscaler. */
  SCALE_DOWN = 'scale-down',

  /** Drains of nodes, one node after the other. */
  DRAIN = 'drain',
}

/** Options of `Guarantee.atLeastReady`. */
export interface AtLeastReadyOptions {
  /**
   * The operations during which the pods stay ready.
   *
   * @default - all operations
   */
  readonly during?: Operation[];
}

/**
 * A guarantee for `require`. Unless it is proved, `prove`, `toBeProved` and `Proof.inSynth` fail.
 *
 * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/guarantees/stated.md
 */
export class Guarantee {
  /** A pod is created only while all pods with lower ordinals are ready. */
  public static startsInOrder(): Guarantee {
    return new Guarantee({ id: 'stated/starts-in-order' });
  }

  /** An update replaces a pod only when all pods with higher ordinals are updated and available. */
  public static updatesInOrder(): Guarantee {
    return new Guarantee({ id: 'stated/updates-in-order' });
  }

  /** A scale-down deletes a pod only when all pods with higher ordinals are gone. */
  public static scalesDownInOrder(): Guarantee {
    return new Guarantee({ id: 'stated/scales-down-in-order' });
  }

  /**
   * Kubernetes stops a ready pod only if this many other pods stay ready. A pod can still fail by itself.
   *
   * @param pods the least number of ready pods
   * @param options the operations to which the guarantee applies
   */
  public static atLeastReady(pods: number, options: AtLeastReadyOptions = {}): Guarantee {
    const given: readonly string[] = options.during ?? OPERATIONS;
    const during = OPERATIONS.filter((operation) => given.includes(operation));
    if (during.length === 0 || during.length < new Set(given).size) {
      throw new Error(
        `Guarantee.atLeastReady has during: ${JSON.stringify(given)}, which cannot be checked. Write during: [Operation.UPDATE], or leave it out.`,
      );
    }
    return new Guarantee({ id: 'stated/at-least-ready', pods: checkedPods('atLeastReady', pods), during });
  }

  /**
   * No update, scale-down or deletion of the StatefulSet deletes a PVC. To stop people and tools from deleting a PVC,
   * also write `guards: { deletionProtection: true }`.
   */
  public static keepsVolumes(): Guarantee {
    return new Guarantee({ id: 'stated/keeps-volumes' });
  }

  /**
   * A canary: an update reaches at most this many pods, even if other pods restart.
   *
   * @param pods the most pods that get the update
   */
  public static updatesAtMost(pods: number): Guarantee {
    return new Guarantee({ id: 'stated/updates-at-most', pods: checkedPods('updatesAtMost', pods) });
  }

  /** All pods get a node and become ready, at the first start and after all pods have stopped. */
  public static startsFromNothing(): Guarantee {
    return new Guarantee({ id: 'stated/starts-from-nothing' });
  }

  /** The line in the annotation `cdk8s-stateful/guarantees`, and in reports. */
  public readonly text: string;

  private constructor(stated: Stated) {
    this.text = statedText(stated);
  }
}

function checkedPods(method: string, pods: number): number {
  if (Number.isInteger(pods) && pods >= 1 && pods <= MOST_STATED_PODS) return pods;
  throw new Error(
    `Guarantee.${method} has ${pods} pods, which cannot be checked. Write a whole number from 1 to ${MOST_STATED_PODS}.`,
  );
}
