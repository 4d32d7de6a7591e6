import { intOrString } from './percent-or-absolute';
import * as kplus from '../../kplus';
import { madeBy } from '../../validation/factory-call';

/**
 * Options of a rolling update.
 */
export interface RollingUpdateOptions {
  /**
   * The lowest ordinal that is updated. Pods below it keep the old revision, even when they are recreated. At least 0.
   *
   * @default 0
   */
  readonly partition?: number;

  /**
   * The maximum number of pods that may be unavailable at a time. At least 1.
   *
   * Needs the feature gate MaxUnavailableStatefulSet, which is on by default in 1.35.0 to 1.35.3 and from 1.37; without
   * it, pods are updated one at a time. If the workload has the property `kubernetes`, a version that would drop this
   * field is refused.
   *
   * @default - left to the API server: 1
   * @see https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/
   */
  readonly maxUnavailable?: kplus.PercentOrAbsolute;
}

/**
 * The order and pace in which pods are replaced when the pod template changes.
 *
 * Only a rolling update can have a partition: the API server rejects one with another strategy.
 */
export class UpdateStrategy {
  /** Replaces pods from the highest ordinal down. Each waits until the one before it is available. */
  public static rollingUpdate(options: RollingUpdateOptions = {}): UpdateStrategy {
    return madeBy('rollingUpdate', options, new UpdateStrategy('RollingUpdate', options));
  }

  /** Updates a pod only when somebody deletes it. */
  public static onDelete(): UpdateStrategy {
    return madeBy('onDelete', {}, new UpdateStrategy('OnDelete', {}));
  }

  /**
   * Deletes all pods at once, and creates new pods when the last old pod is gone, so that two versions never run
   * together.
   *
   * Each update is an outage, whatever the PodDisruptionBudget says. Needs Kubernetes 1.38, or 1.37 with the feature
   * gate StatefulSetRecreateStrategy. If the workload has the property `kubernetes`, another version is refused.
   */
  public static recreate(): UpdateStrategy {
    return madeBy('recreate', {}, new UpdateStrategy('Recreate', {}));
  }

  private constructor(
    /** The name in the API: `RollingUpdate`, `OnDelete` or `Recreate`. */
    public readonly type: string,
    /** Options of a rolling update. Empty for the other strategies. */
    public readonly options: RollingUpdateOptions,
  ) {}

  /** @internal */
  public _toKube(): kplus.k8s.StatefulSetUpdateStrategy {
    if (this.type !== 'RollingUpdate') return { type: this.type };
    return {
      type: this.type,
      // Always write the block: without it, the controller creates pods at the old revision, and with Parallel may do
      // so forever.
      rollingUpdate: {
        partition: this.options.partition ?? 0,
        maxUnavailable: intOrString(this.options.maxUnavailable),
      },
    };
  }
}
