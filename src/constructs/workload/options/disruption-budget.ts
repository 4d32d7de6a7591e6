import { intOrString } from './percent-or-absolute';
import * as kplus from '../../kplus';
import { madeBy } from '../../validation/factory-call';

/** Whether a pod that is not ready may be evicted while too few pods are healthy. */
export enum UnhealthyPodEvictionPolicy {
  /**
   * Only while as many pods are healthy as the PodDisruptionBudget requires. A StatefulSet that cannot become healthy
   * blocks the drain of its nodes.
   */
  IF_HEALTHY_BUDGET = 'IfHealthyBudget',

  /** Always, since the pod serves nobody. A member that is recovering may be evicted again and again. */
  ALWAYS_ALLOW = 'AlwaysAllow',
}

/**
 * Options of a PodDisruptionBudget.
 */
export interface DisruptionBudgetOptions {
  /**
   * The name of the PodDisruptionBudget. If you adopt an existing StatefulSet that has one, give its name: it is then
   * replaced. With two PodDisruptionBudgets for the same pods, no eviction is possible.
   *
   * @default - the name of the StatefulSet followed by `-disruption-budget`
   */
  readonly name?: string;

  /**
   * Whether a pod that is not ready may be evicted while too few pods are healthy.
   *
   * @default - left to the API server: IfHealthyBudget
   * @see https://kubernetes.io/docs/tasks/run-application/configure-pdb/#unhealthy-pod-eviction-policy
   */
  readonly unhealthyPodEvictionPolicy?: UnhealthyPodEvictionPolicy;
}

/**
 * The number of replicas that may be unavailable during a drain or another voluntary disruption.
 *
 * @see https://kubernetes.io/docs/tasks/run-application/configure-pdb/
 */
export class DisruptionBudget {
  /** At most this many replicas may be unavailable. With zero, no node with a replica can be drained. */
  public static maxUnavailable(
    value: kplus.PercentOrAbsolute,
    options: DisruptionBudgetOptions = {},
  ): DisruptionBudget {
    return madeBy('maxUnavailable', { value, ...options }, new DisruptionBudget('maxUnavailable', value, options));
  }

  /**
   * At least this many replicas must stay available. If that is all of them, no node with a replica can be drained.
   */
  public static minAvailable(value: kplus.PercentOrAbsolute, options: DisruptionBudgetOptions = {}): DisruptionBudget {
    return madeBy('minAvailable', { value, ...options }, new DisruptionBudget('minAvailable', value, options));
  }

  /** No PodDisruptionBudget. A drain may evict all replicas at once. */
  public static none(): DisruptionBudget {
    return madeBy('none', {}, new DisruptionBudget());
  }

  private constructor(
    /** `maxUnavailable` or `minAvailable`. Undefined for `none()`. */
    public readonly limit?: string,
    /** The number or percentage of replicas. Undefined for `none()`. */
    public readonly value?: kplus.PercentOrAbsolute,
    private readonly options: DisruptionBudgetOptions = {},
  ) {}

  /** The name of the PodDisruptionBudget, unless it is the default. */
  public get name(): string | undefined {
    return this.options.name;
  }

  /**
   * The spec of the PodDisruptionBudget without its selector. Undefined for `none()`.
   *
   * @internal
   */
  public _toKube(): kplus.k8s.PodDisruptionBudgetSpec | undefined {
    if (this.limit === undefined) return undefined;
    return {
      [this.limit]: intOrString(this.value),
      unhealthyPodEvictionPolicy: this.options.unhealthyPodEvictionPolicy,
    };
  }

  /**
   * Whether the budget allows no eviction even if all replicas are healthy. Percentages are rounded up:
   * disruption/disruption.go:getExpectedPodCount.
   *
   * @internal
   */
  public _blocks(replicas: number | undefined): boolean {
    if (this.value === undefined || replicas === 0) return false;
    if (this.limit === 'maxUnavailable') return this.value.isZero();
    const { value } = this.value;
    if (value === '100%') return true;
    if (replicas === undefined) return false;
    return (typeof value === 'number' ? value : Math.ceil((Number.parseInt(value, 10) * replicas) / 100)) >= replicas;
  }
}
