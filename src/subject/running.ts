/** Where the pods of a running StatefulSet are. `diagnose` knows that, and `prove` and `plan` know only the rules. */
import type { Place } from '../environment/outages/ground';

export interface PlacedPod {
  readonly name: string;
  readonly node: string;
  /** Absent if the zone of its node is not known. */
  readonly zone?: string;
}

/** Only pods that are ready. */
export interface Running {
  readonly servers: readonly PlacedPod[];
  readonly pooler: readonly PlacedPod[];
}

/** The pods of each node or zone, the fullest first. Pods of unknown zones count as one zone. */
export const podsByPlace = (pods: readonly PlacedPod[], place: Place): [name: string, pods: readonly PlacedPod[]][] =>
  [...Map.groupBy(pods, (pod) => pod[place] ?? '')].sort(([, a], [, b]) => b.length - a.length);

export const mostInOnePlace = (pods: readonly PlacedPod[], place: Place): number =>
  podsByPlace(pods, place).at(0)?.[1].length ?? 0;
