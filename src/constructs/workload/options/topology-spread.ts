import * as kplus from '../../kplus';

/**
 * Whether a replica may run where it makes the spread more uneven than `maxSkew`.
 */
export enum WhenUnsatisfiable {
  /** The replica stays Pending. */
  DO_NOT_SCHEDULE = 'DoNotSchedule',

  /** The replica runs anyway, where the spread stays most even. */
  SCHEDULE_ANYWAY = 'ScheduleAnyway',
}

/**
 * Whether nodes where a replica cannot run count as part of the topology.
 */
export enum NodeInclusionPolicy {
  /** Only nodes where the replica can run count. */
  HONOR = 'Honor',

  /** All nodes count. */
  IGNORE = 'Ignore',
}

/**
 * Spreads the replicas evenly over zones, nodes or other topology domains.
 *
 * @see https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
 */
export interface TopologySpreadConstraint {
  /** The topology, such as `Topology.ZONE`. */
  readonly topology: kplus.Topology;

  /**
   * The maximum difference between the numbers of replicas in two topology domains. At least 1.
   *
   * @default 1
   */
  readonly maxSkew?: number;

  /**
   * Whether a replica may run where it exceeds `maxSkew`.
   *
   * @default WhenUnsatisfiable.DO_NOT_SCHEDULE
   */
  readonly whenUnsatisfiable?: WhenUnsatisfiable;

  /**
   * The minimum number of topology domains, such as zones. While there are fewer, each gets at most `maxSkew` replicas,
   * and the others stay Pending. At least 1, and only with `DO_NOT_SCHEDULE`.
   *
   * @default - left to the API server: 1
   */
  readonly minDomains?: number;

  /**
   * Whether the skew counts nodes that the replica's node affinity or node selector excludes.
   *
   * @default - left to the API server: Honor
   */
  readonly nodeAffinityPolicy?: NodeInclusionPolicy;

  /**
   * Whether the skew counts nodes with a taint that the replica does not tolerate.
   *
   * @default - left to the API server: Ignore
   */
  readonly nodeTaintsPolicy?: NodeInclusionPolicy;
}
