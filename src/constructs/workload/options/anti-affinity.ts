import * as kplus from '../../kplus';

/** A part of a topology that two replicas avoid sharing. Without a weight the rule is required. */
interface AntiAffinityTerm {
  readonly topology: kplus.Topology;
  readonly weight?: number;
}

/**
 * Whether two replicas may run on the same node, in the same zone or in another topology domain.
 *
 * @see https://kubernetes.io/docs/concepts/scheduling-eviction/assign-pod-node/#inter-pod-affinity-and-anti-affinity
 */
export class AntiAffinity {
  /** Two replicas never share a node (`kubernetes.io/hostname`). A replica without a free node stays Pending. */
  public static readonly REQUIRED = AntiAffinity.requiredBy(kplus.Topology.HOSTNAME);

  /** Replicas share a node only if the scheduler has no better one. */
  public static readonly PREFERRED = AntiAffinity.preferredBy(kplus.Topology.HOSTNAME);

  /** Replicas may share a node. */
  public static readonly NONE = new AntiAffinity([]);

  /**
   * Two replicas never run in the same topology domain. With `Topology.ZONE`, replicas beyond the number of zones stay
   * Pending: to spread them evenly instead, use `topologySpreadConstraints`.
   *
   * @param topology such as `Topology.ZONE`
   */
  public static requiredBy(topology: kplus.Topology): AntiAffinity {
    return new AntiAffinity([{ topology }]);
  }

  /**
   * Two replicas run in the same topology domain only if the scheduler has no better node.
   *
   * @param topology such as `Topology.ZONE`
   * @param weight the weight relative to other preferences, a whole number from 1 to 100; by default 100
   * @throws if the weight is not such a number
   */
  public static preferredBy(topology: kplus.Topology, weight: number = 100): AntiAffinity {
    // core/validation/validation.go:validatePreferredSchedulingTerms and validateWeightedPodAffinityTerms, 1.28 to
    // 1.36.
    if (!Number.isInteger(weight) || weight < 1 || weight > 100) {
      throw new Error(
        `the weight of a preferred anti-affinity is ${weight}: the API server accepts whole numbers from 1 to 100. Leave it out for 100.`,
      );
    }
    return new AntiAffinity([{ topology, weight }]);
  }

  private constructor(private readonly terms: AntiAffinityTerm[]) {}

  /**
   * Combines two rules. For example, never on one node, and preferably not in one zone:
   * `AntiAffinity.REQUIRED.also(AntiAffinity.preferredBy(Topology.ZONE))`.
   */
  public also(other: AntiAffinity): AntiAffinity {
    return new AntiAffinity([...this.terms, ...other.terms]);
  }

  /** @internal */
  public _applyTo(scheduling: kplus.WorkloadScheduling): void {
    for (const term of this.terms) scheduling.spread(term);
  }
}
