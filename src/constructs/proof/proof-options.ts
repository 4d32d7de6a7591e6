import { KubernetesVersion } from '../workload/options/kubernetes-version';

/**
 * The findings that fail a proof. Each value includes those before it.
 */
export enum FailOn {
  /** Problems that a change of the manifest avoids. */
  AVOIDABLE = 'avoidable',

  /** Also errors that the author can correct without giving up a feature. */
  ERROR = 'error',

  /** Also guarantees that Kubernetes does not give to any set of this kind. */
  LIMIT = 'limit',

  /** Also questions that the given manifests leave open. */
  QUESTION = 'question',

  /** Also bad practice. */
  WARNING = 'warning',
}

/**
 * Options of a proof, the same as those of `cdk8s-stateful prove`.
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
   * The most faults in one run. At least 0.
   *
   * @default 1
   */
  readonly faults?: number;

  /**
   * The most states to explore for a scenario. A scenario with more is inconclusive, which fails. At least 1.
   *
   * @default - 1,000,000, which takes a few seconds for each scenario
   */
  readonly maxStates?: number;
}
