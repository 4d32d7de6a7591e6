/** The domains of anti-affinity and spread: kubernetes.io/hostname and topology.kubernetes.io/zone. */
export const BY_NODE = 0;
export const BY_ZONE = 1;

// The volume binding mode.
/** A claim is bound at once, to any volume that the binder finds or provisions (Immediate). */
export const BINDS_AT_ONCE = 0;
/** A claim is bound when the scheduler has chosen a node (WaitForFirstConsumer). */
export const BINDS_WITH_POD = 1;
/** A claim is never bound: no such class, no provisioner and no volume, or no volume of that access mode or size. */
export const BINDS_NEVER = 2;

/** A set of nodes is one bit mask, and a pod's node a few bits. */
export const MAX_NODES = 15;
/** Further volumes or zones are left out (environment/placement). */
export const MAX_PLACES = 31;
/** No pod has more topology spread constraints. */
export const MAX_SPREADS = 8;

/** A topology spread constraint with whenUnsatisfiable: DoNotSchedule that counts the set's own pods. */
export interface Spread {
  readonly domain: number;
  readonly maxSkew: number;
  /** If there are fewer domains, the least count of pods in a domain is taken to be 0. */
  readonly minDomains: number;
  /**
   * Bit n: the domain of node n counts, even if a taint makes the node not eligible
   * (podtopologyspread/common.go:matchNodeInclusionPolicies).
   */
  readonly counted: number;
  /** With nodeTaintsPolicy: Honor, a cordoned node and its pods do not count. Absent otherwise, as in older certificates. */
  readonly skipsCordoned?: boolean;
}

/**
 * The inputs of the scheduler and the volume binder from cluster and manifest, as small integers. Nodes are numbered
 * from 0; in a state, 0 means no node and n + 1 is node n.
 */
export interface Placement {
  /** The zone of each node, as a small number. Its length is the number of nodes. */
  readonly zones: readonly number[];
  /** Bit n: selectors, required node affinity and taints of the healthy cluster allow these pods on node n. */
  readonly eligible: number;
  /** For each node, how many pods of the set it has room for. */
  readonly room: readonly number[];
  /** Required anti-affinity of the pods against each other: bit BY_NODE, bit BY_ZONE. */
  readonly apart: number;
  readonly spread: readonly Spread[];
  /** BINDS_AT_ONCE, BINDS_WITH_POD or BINDS_NEVER. */
  readonly binding: number;
  /**
   * The places of volumes, each as the bit mask of the nodes that reach it. A class with a provisioner has one place
   * for each zone, or a single one for all nodes; static volumes have one place each.
   */
  readonly places: readonly number[];
  /** Each place is one existing volume, for one claim. */
  readonly staticVolumes: boolean;
  /**
   * persistentVolumeReclaimPolicy is Delete: the volume is deleted with its claim. With Retain it stays Released, and
   * no other claim gets it.
   */
  readonly reclaimDeletes: boolean;
  /** Only one node at a time can attach the volume: ReadWriteOnce or ReadWriteOncePod. */
  readonly singleNode: boolean;
  /** The pods tolerate the taints of an unreachable node for ever: nothing is evicted from it. */
  readonly toleratesUnreachable: boolean;
}

/** The placement of problems without nodes: every pod finds a node, and every claim a volume. */
export const ANYWHERE: Placement = {
  zones: [],
  eligible: 0,
  room: [],
  apart: 0,
  spread: [],
  binding: BINDS_WITH_POD,
  places: [0],
  staticVolumes: false,
  reclaimDeletes: true,
  singleNode: false,
  toleratesUnreachable: false,
};
