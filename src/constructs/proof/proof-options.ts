import { KubernetesVersion } from '../workload/options/kubernetes-version';

/** The findings that fail a proof. From `ERROR` to `WARNING`, each value includes those before it. */
export enum FailOn {
  /** Errors, and other findings that a change of the manifest avoids. */
  AVOIDABLE = 'avoidable',

  /** Only errors: findings that the author can correct without giving up a feature. */
  ERROR = 'error',

  /** Also guarantees that Kubernetes does not give to any StatefulSet of this kind. */
  LIMIT = 'limit',

  /** Also questions that the given manifests leave open. */
  QUESTION = 'question',

  /** Also bad practice. */
  WARNING = 'warning',
}

/**
 * Options of a proof, the same as the options of `cdk8s-stateful prove`.
 */
export interface ProofOptions {
  /**
   * The version of the cluster.
   *
   * @default - the default of the command line: `cdk8s-stateful --help` names it
   */
  readonly kubernetes?: KubernetesVersion;

  /**
   * The path of a cluster profile: the nodes, storage classes and volumes of the cluster.
   *
   * @default - enough nodes for every replica, and every storage class that is named
   * @see https://github.com/cdk8s-stateful/cdk8s-stateful/blob/main/docs/reference/cluster-profile.md
   */
  readonly cluster?: string;

  /**
   * The findings that fail the proof.
   *
   * @default FailOn.AVOIDABLE
   */
  readonly failOn?: FailOn;

  /**
   * The scenarios to check, such as `roll-image`.
   *
   * @default - all that apply
   */
  readonly scenarios?: string[];

  /**
   * The guarantees to check, such as `boot/completes`.
   *
   * @default - all
   */
  readonly guarantees?: string[];

  /**
   * The maximum number of faults in one run, from 0 to 100.
   *
   * @default 1
   */
  readonly faults?: number;

  /**
   * The maximum number of states to explore for a scenario, at least 1. A scenario with more is inconclusive, which
   * fails the proof.
   *
   * @default - 1,000,000, which takes a few seconds for each scenario
   */
  readonly maxStates?: number;
}
