import type { Readiness } from './readiness';
import type { Problem } from '../cluster/problem';
import type { Kubernetes } from '../environment/kubernetes';
import type { Placed } from '../environment/placement';
import { perObject } from '../manifest/per-object';

/**
 * The properties of a set that decide its explorations and verdicts. They include no name, image or label, so many sets
 * of a repository have equal traits: they are of one kind, and share proofs and counterexamples. Only the texts differ.
 */
export interface Traits extends Pick<Placed, 'placement' | 'capacity' | 'hasKnownNodes' | 'clusterText'> {
  /** The same for all sets of a run. */
  readonly kubernetes: Kubernetes;
  readonly replicas: number;
  readonly parallel: boolean;
  readonly onDelete: boolean;
  readonly partition: number;
  readonly readiness: Pick<Readiness, 'model' | 'peersByName'>;
  /** The number of members of which a majority must stay ready, where they are known to vote. */
  readonly quorum?: number;
  /** Whether a budget of its pods also counts pods of another workload. */
  readonly sharesBudget: boolean;
  /** For tokens of releases up to 1.3.0, in which no fewer ordinals stood for members that wait for their peers. */
  readonly exploresAllPeers?: true;
  /** The range of its autoscaler. */
  readonly autoscales?: { readonly minReplicas: number; readonly maxReplicas: number };
  /** The common part of all problems of this set. */
  readonly problem: Problem;
}

/** Copies only the traits, so that a function with access to them cannot read anything else. */
export const traitsOf = (set: Traits): Traits => ({
  kubernetes: set.kubernetes,
  replicas: set.replicas,
  parallel: set.parallel,
  onDelete: set.onDelete,
  partition: set.partition,
  readiness: { model: set.readiness.model, peersByName: set.readiness.peersByName },
  quorum: set.quorum,
  sharesBudget: set.sharesBudget,
  autoscales: set.autoscales && { minReplicas: set.autoscales.minReplicas, maxReplicas: set.autoscales.maxReplicas },
  placement: set.placement,
  capacity: set.capacity,
  hasKnownNodes: set.hasKnownNodes,
  clusterText: set.clusterText,
  problem: set.problem,
});

/** Equal for sets of one kind. All traits are names, integers and booleans. */
const kindOf = perObject((set: Traits): string => JSON.stringify(traitsOf(set)));

/**
 * The same function with a cache by the kind of a set.
 *
 * @param isOwn whether a result applies to one set only, and is not cached
 */
export function perKind<S extends Traits, V>(
  make: (set: S) => V,
  isOwn: (answer: V) => boolean = () => false,
): (set: S) => V {
  const made = new Map<string, { readonly value: V }>();
  return (set) => {
    const key = kindOf(set);
    const known = made.get(key);
    if (known !== undefined) return known.value;
    const value = make(set);
    if (!isOwn(value)) made.set(key, { value });
    return value;
  };
}
