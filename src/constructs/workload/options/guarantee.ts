import { Duration } from 'cdk8s';
import {
  MOST_STATED_PODS,
  MOST_STATED_SECONDS,
  OUTAGES,
  OPERATIONS,
  type Stated,
  statedText,
} from '../../../manifest/stated';

/** Something that stops pods on purpose. */
export enum Operation {
  /** A change of the pod template, also a broken change, its fix and a rollback. */
  UPDATE = 'update',

  /** A lower `replicas`, down to the stated number of pods, or to the minimum of an autoscaler. */
  SCALE_DOWN = 'scale-down',

  /** Drains of nodes, one node after the other. */
  DRAIN = 'drain',
}

/** Something that is lost at once, and does not come back. */
export enum Outage {
  /** The volume of one pod. */
  VOLUME = 'volume',

  /** One node, with the volumes that only this node reaches. */
  NODE = 'node',

  /** One zone, with its nodes and volumes. */
  ZONE = 'zone',

  /** All nodes and all volumes. Only a bucket is left. */
  CLUSTER = 'cluster',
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

  /**
   * This many pods stay ready when one node or zone stops, wherever the required rules let the pods run.
   *
   * @param pods the least number of ready pods
   * @param outage `Outage.NODE` or `Outage.ZONE`
   */
  public static atLeastReadyAfter(pods: number, outage: Outage): Guarantee {
    return new Guarantee({
      id: 'stated/ready-after-loss',
      pods: checkedPods('atLeastReadyAfter', pods),
      outage: checkedOutage('atLeastReadyAfter', outage, PLACES),
    });
  }

  /**
   * When one node or zone stops, writes go on without a person, and no acknowledged write is lost. For a server that
   * the checker does not know, also call `declareFailover`.
   *
   * @param outage `Outage.NODE` or `Outage.ZONE`
   */
  public static survives(outage: Outage): Guarantee {
    return new Guarantee({ id: 'stated/survives', outage: checkedOutage('survives', outage, PLACES) });
  }

  /**
   * A recovery point objective for a `StatefulDatabase`: only the writes of this last time before the outage can be
   * lost. It follows from the settings and the backups, and not from a search.
   *
   * @param time whole seconds, up to a year. With zero, no acknowledged write may be lost
   * @param outage what is lost
   */
  public static losesAtMost(time: Duration, outage: Outage): Guarantee {
    const seconds = typeof time?.toSeconds === 'function' ? time.toSeconds({ integral: false }) : NaN;
    if (!Number.isInteger(seconds) || seconds > MOST_STATED_SECONDS)
      throw new Error(
        'Guarantee.losesAtMost has a time that cannot be checked. Write whole seconds up to a year, such as Duration.minutes(5).',
      );
    return new Guarantee({
      id: 'stated/loses-at-most',
      seconds,
      outage: checkedOutage('losesAtMost', outage, OUTAGES),
    });
  }

  /** An upgrade that replaces each node, as in a managed cluster, drains all old nodes and leaves all pods ready. */
  public static nodeUpgradesFinish(): Guarantee {
    return new Guarantee({ id: 'stated/node-upgrades-finish' });
  }

  /** The line in the annotation `cdk8s-stateful/guarantees`, and in reports. */
  public readonly text: string;

  private constructor(stated: Stated) {
    this.text = statedText(stated);
  }
}

const PLACES = [Outage.NODE, Outage.ZONE];

function checkedOutage(method: string, outage: Outage, allowed: readonly string[]): Outage {
  if (allowed.includes(outage)) return outage;
  const names = allowed.map((each) => `Outage.${each.toUpperCase()}`).join(' or ');
  const other = allowed === PLACES ? ' For the data after another outage, write Guarantee.losesAtMost.' : '';
  throw new Error(`Guarantee.${method} has the outage ${outage}, which cannot be checked. Write ${names}.${other}`);
}

function checkedPods(method: string, pods: number): number {
  if (Number.isInteger(pods) && pods >= 1 && pods <= MOST_STATED_PODS) return pods;
  throw new Error(
    `Guarantee.${method} has ${pods} pods, which cannot be checked. Write a whole number from 1 to ${MOST_STATED_PODS}.`,
  );
}
