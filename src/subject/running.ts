/** Where the pods of a running StatefulSet are. `diagnose` knows that, and `prove` and `plan` know only the rules. */
import type { Volume } from '../environment';
import type { Labels } from '../environment/profile';
import type { Place } from '../environment/outages/ground';

export interface PlacedPod {
  readonly name: string;
  readonly node: string;
  /** Absent if the zone of its node is not known. */
  readonly zone?: string;
  /** Whether a volume keeps it in that zone. */
  readonly staysInZone?: boolean;
}

/** Only pods that are ready. */
export interface Running {
  readonly servers: readonly PlacedPod[];
  /** The other pods of the namespace that have these labels. */
  readonly podsWith: (labels: Labels) => readonly PlacedPod[];
  /** The PersistentVolumes behind one volume of the pods. Undefined unless the input has all of them. */
  readonly volumesOf: (volume: string) => readonly Volume[] | undefined;
}

/** The pods of each node or zone, the fullest first. Pods of unknown zones count as one zone. */
export const podsByPlace = (pods: readonly PlacedPod[], place: Place): [name: string, pods: readonly PlacedPod[]][] =>
  [...Map.groupBy(pods, (pod) => pod[place] ?? '')].sort(([, a], [, b]) => b.length - a.length);

export const mostInOnePlace = (pods: readonly PlacedPod[], place: Place): number =>
  podsByPlace(pods, place).at(0)?.[1].length ?? 0;
