import { type Kubernetes, kubernetesOf, kubernetesText } from '../../../environment/kubernetes';
import { madeBy } from '../../validation/factory-call';

/**
 * Cluster settings that differ from the defaults of its version.
 */
export interface KubernetesVersionOptions {
  /**
   * Feature gates that are set on API server and controller manager, such as `{ MaxUnavailableStatefulSet: true }`.
   *
   * @default - the defaults of the version
   * @see https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/
   */
  readonly featureGates?: { [gate: string]: boolean };
}

/**
 * The version of a cluster. With it, a construct can refuse fields that this version would silently drop.
 */
export class KubernetesVersion {
  /**
   * A version of Kubernetes, with the feature gates of the cluster.
   *
   * @param version such as `1.35.2`, or `1.35` for its last known patch release
   * @param options settings that differ from the defaults of the version
   * @throws if the version is unknown, or does not have such a gate
   */
  public static of(version: string, options: KubernetesVersionOptions = {}): KubernetesVersion {
    return madeBy(
      'of',
      { version, ...options },
      new KubernetesVersion(kubernetesOf({ kubernetes: version, featureGates: options.featureGates })),
    );
  }

  /** The version with its patch release, such as `1.35.4`. */
  public readonly version: string;

  /** The feature gates that differ from the defaults of the version. */
  public readonly featureGates: { [gate: string]: boolean };

  private constructor(private readonly kubernetes: Kubernetes) {
    this.version = kubernetes.version;
    this.featureGates = kubernetes.changed;
  }

  /** The version and the feature gates that differ from its defaults, as in reports. */
  public toString(): string {
    return kubernetesText(this.version, this.featureGates);
  }

  /** @internal */
  public _isBefore(minor: number): boolean {
    return Number(this.version.split('.')[1]) < minor;
  }

  /**
   * Whether a gate is off. A gate that was removed after it was locked on counts as on.
   *
   * @internal
   */
  public _isOff(gate: string): boolean {
    return this.kubernetes.gates[gate] === false;
  }
}
