import type { Placement } from './placement';
import type { StepSwitches } from './profile';

// The numbers below are published in certificates and replay tokens, so they never change.

/** A pod is ready once its own process is. */
export const READY_SELF = 0;
/** Ordinal 0 must be ready first, such as a standby that copies the primary. */
export const READY_ORDINAL_0 = 1;
/** The ordinal below must be ready first. */
export const READY_PREDECESSOR = 2;
/** A majority of the configured replicas must be running, such as an engine whose probe asks for a quorum. */
export const READY_MAJORITY = 3;
/** The peers that ran when this member stopped must be running again before it becomes ready. */
export const READY_PEERS = 4;
/** The pod never becomes ready, such as one whose init container waits for the DNS name of its own pod. */
export const READY_NEVER = 5;
/** A member with the latest writes must be running: one that kept running, has rejoined, or was the last to stop. */
export const READY_PRIMARY = 6;
/** The condition, beyond its own process, under which a pod becomes ready. */
export type ReadinessModel =
  | typeof READY_SELF
  | typeof READY_ORDINAL_0
  | typeof READY_PREDECESSOR
  | typeof READY_MAJORITY
  | typeof READY_PEERS
  | typeof READY_NEVER
  | typeof READY_PRIMARY;

/** Whether a member's volume records that others ran when it stopped. */
export const remembersPeers = (model: ReadinessModel): boolean => model === READY_PEERS || model === READY_PRIMARY;

/** Names of all pods with an address resolve: the governing Service publishes addresses that are not ready. */
export const NAMES_PUBLISHED = 0;
/** Only names of ready pods resolve. */
export const NAMES_WHEN_READY = 1;
/** No name resolves: no Service governs the pods. */
export const NAMES_NEVER = 2;
/** Which DNS names of pods resolve (endpointslice, utils.go:podToEndpoint; DNS-based service discovery, 2.4). */
export type Names = typeof NAMES_PUBLISHED | typeof NAMES_WHEN_READY | typeof NAMES_NEVER;

export const NO_BUDGET = 0;
/** `budgetAmount` pods must stay healthy. */
export const MIN_AVAILABLE = 1;
/** `budgetAmount` of the wanted replicas may be unhealthy. */
export const MAX_UNAVAILABLE = 2;
export const MIN_AVAILABLE_PERCENT = 3;
export const MAX_UNAVAILABLE_PERCENT = 4;
/** Several budgets select the pods, so the eviction API answers every eviction with an error. */
export const SEVERAL_BUDGETS = 5;
/** The kind of PodDisruptionBudget. */
export type Budget =
  | typeof NO_BUDGET
  | typeof MIN_AVAILABLE
  | typeof MAX_UNAVAILABLE
  | typeof MIN_AVAILABLE_PERCENT
  | typeof MAX_UNAVAILABLE_PERCENT
  | typeof SEVERAL_BUDGETS;

// Edits of a scenario's script. The comment names the argument, if it is used.
/** The number of replicas. */
export const EDIT_REPLICAS = 0 as const;
/** The index of the template. */
export const EDIT_TEMPLATE = 1 as const;
export const EDIT_PARTITION = 2 as const;
/** 1 for OnDelete, 0 for RollingUpdate. */
export const EDIT_ON_DELETE = 3 as const;
/** The ordinal's slot. */
export const EDIT_DELETE_POD = 4 as const;
/** Deletes any one pod: every choice is explored. */
export const EDIT_DELETE_ANY_POD = 5 as const;
export const EDIT_DELETE_ALL_PODS = 6 as const;
/** Not a user's edit: status.currentRevision becomes the update revision (see `freeCompletion`). */
export const EDIT_COMPLETE = 7 as const;
/** Deletes the set: CASCADE_BACKGROUND, CASCADE_ORPHAN or CASCADE_FOREGROUND. */
export const EDIT_DELETE_SET = 8 as const;
export const CASCADE_BACKGROUND = 0 as const;
export const CASCADE_ORPHAN = 1 as const;
export const CASCADE_FOREGROUND = 2 as const;
/** Creates the set again once it is gone. */
export const EDIT_CREATE_SET = 9 as const;
/** Cordons any one node, and evicts its pods. It is uncordoned when it is empty. */
export const EDIT_DRAIN_ANY_NODE = 10 as const;
/** Removes any one pod of a node that does not answer, without waiting for its kubelet (`--grace-period=0 --force`). */
export const EDIT_FORCE_DELETE_ANY_POD = 11 as const;
/** Deletes the Node object of any one unreachable node. */
export const EDIT_DELETE_LOST_NODE = 12 as const;
/** Gives any one unreachable node the taint node.kubernetes.io/out-of-service. */
export const EDIT_TAINT_LOST_NODE = 13 as const;
/** Deletes the claims of any one ordinal. */
export const EDIT_DELETE_ANY_CLAIM = 14 as const;
/** Changes persistentVolumeClaimRetentionPolicy.whenScaled: 1 for Delete, 0 for Retain. */
export const EDIT_WHEN_SCALED = 15 as const;
/** Changes persistentVolumeClaimRetentionPolicy.whenDeleted: 1 for Delete, 0 for Retain. */
export const EDIT_WHEN_DELETED = 16 as const;
/** Not a user's edit: any one node stops answering. */
export const EDIT_LOSE_ANY_NODE = 17 as const;
/** Removes the claimRef of all Released volumes by hand: they are available again, with their data. */
export const EDIT_REUSE_VOLUMES = 18 as const;
/** Makes the following edits in one write, as `kubectl apply` does: how many. */
export const EDIT_TOGETHER = 19 as const;
export type EditKind =
  | typeof EDIT_REPLICAS
  | typeof EDIT_TEMPLATE
  | typeof EDIT_PARTITION
  | typeof EDIT_ON_DELETE
  | typeof EDIT_DELETE_POD
  | typeof EDIT_DELETE_ANY_POD
  | typeof EDIT_DELETE_ALL_PODS
  | typeof EDIT_COMPLETE
  | typeof EDIT_DELETE_SET
  | typeof EDIT_CREATE_SET
  | typeof EDIT_DRAIN_ANY_NODE
  | typeof EDIT_FORCE_DELETE_ANY_POD
  | typeof EDIT_DELETE_LOST_NODE
  | typeof EDIT_TAINT_LOST_NODE
  | typeof EDIT_DELETE_ANY_CLAIM
  | typeof EDIT_WHEN_SCALED
  | typeof EDIT_WHEN_DELETED
  | typeof EDIT_LOSE_ANY_NODE
  | typeof EDIT_REUSE_VOLUMES
  | typeof EDIT_TOGETHER;

export interface Edit {
  readonly kind: EditKind;
  readonly argument: number;
}

/**
 * One problem to explore: everything in the manifest and the scenario that affects behaviour, as small integers. Names,
 * images and sizes are left out. The switches of the Kubernetes version are fields too (profile.ts).
 */
export interface Problem extends StepSwitches {
  /** How many ordinals the state holds: the largest number of replicas in the scenario. */
  readonly slots: number;
  /** How many claim templates the state holds. */
  readonly claims: number;
  readonly parallel: boolean;
  readonly onDelete: boolean;
  /** updateStrategy is Recreate, from 1.37 behind a gate. */
  readonly recreates: boolean;
  readonly noRollingUpdateBlock: boolean;
  readonly replicas: number;
  readonly partition: number;
  /** minReadySeconds is above 0. The number does not matter: that time passes is one step. */
  readonly minReady: boolean;
  readonly whenScaledDelete: boolean;
  readonly whenDeletedDelete: boolean;
  /**
   * terminationGracePeriodSeconds is 0: every delete is a force delete
   * (registry/core/pod/strategy.go:CheckGracefulDelete).
   */
  readonly noGracePeriod: boolean;
  readonly readiness: ReadinessModel;
  /** The number of members of which a majority is needed: those in the engine's configuration. */
  readonly peers: number;
  /**
   * How many ordinals vote, from the first one on; 0 if all do. Readiness needs a majority of all members in either
   * case: once all run, both majorities exist.
   */
  readonly voters: number;
  /** How many templates the scenario uses. */
  readonly templates: number;
  /** Bit t is set if pods of template t never run. */
  readonly brokenTemplates: number;
  readonly edits: readonly Edit[];
  /** Any scaling, partition and template at any time, any number of times, instead of a script. */
  readonly freeEdits: boolean;
  /**
   * The status may say at any time that the update is complete. The controller's own guard counts pods, also condemned
   * ones (completeRollingUpdate), so a window of a few ordinals cannot show when it holds. Allowing it at any time
   * covers every case.
   */
  readonly freeCompletion: boolean;
  /** How many faults may happen, or -1 for any number. */
  readonly faults: number;
  /** Losing a node is one of the faults. */
  readonly nodeFaults: boolean;
  /** The controller's caches of the set and its pods may lag behind the API server, object by object. */
  readonly staleCaches: boolean;
  /** Its caches of claims and revisions may lag too. Otherwise they are fresh whenever a sync begins. */
  readonly staleClaims: boolean;
  /** In the initial state all pods are ready at template 0; if false, nothing exists yet. */
  readonly settled: boolean;
  /** These pods are ready, but not yet for minReadySeconds. */
  readonly young: boolean;
  /** The initial states have every number of replicas and every partition. */
  readonly everyStart: boolean;
  /**
   * The work queue is part of the state. If claims are never deleted, every change that a sync reads wakes the set, so
   * a set that is not queued has nothing to do, and the bit would be redundant. If claims may be deleted, leaving it
   * out means to rely on the slow resync (12 to 24 hours).
   */
  readonly workQueue: boolean;
  /** Processes that outlive their pod are part of the state. */
  readonly leftovers: boolean;
  /**
   * updateStrategy.rollingUpdate.maxUnavailable, or 0 if its feature gate is off, which selects the older update loop.
   */
  readonly maxUnavailable: number;
  /** maxUnavailable is a percentage of the replicas. */
  readonly maxUnavailableIsPercent: boolean;
  /** spec.revisionHistoryLimit. If negative, all revisions are kept. */
  readonly revisionHistoryLimit: number;
  /**
   * Nodes are part of the state, with the places of pods, processes and volumes. Otherwise every pod finds a node, and
   * no node is lost.
   */
  readonly nodes: boolean;
  readonly placement: Placement;
  /** Only the scheduler and the volume binder act (step.ts:placingSteps). */
  readonly onlyPlacing: boolean;
  readonly names: Names;
  /** The PodDisruptionBudget, with its number in `budgetAmount`. */
  readonly budget: Budget;
  readonly budgetAmount: number;
  /** unhealthyPodEvictionPolicy is AlwaysAllow. */
  readonly evictsUnhealthy: boolean;
  /** The range in which an autoscaler may set the replicas at any time. Both are 0 without one. */
  readonly autoscalesFrom: number;
  readonly autoscalesTo: number;
  /** For replays: the state also has the numbers of revisions, on which no step depends. */
  readonly revisions: boolean;
  /** The API server enforces the order guard (order-guard.ts). Absent otherwise, as in certificates of 1.5.0. */
  readonly orderGuard?: boolean;
  /** The order guard lets a scale-down pass while a pod is down. Absent otherwise, as in certificates of 1.6.0. */
  readonly orderGuardYields?: boolean;
  /** The number of pods in a stated guarantee. Only its monitor reads it. */
  readonly statedPods?: number;
  /** The active reductions, as bits of reductions.ts. */
  readonly reductions: number;
}

/** How many of the ordinals vote, from the first one on. */
export const votingSlots = ({ slots, voters }: Problem): number => (voters === 0 ? slots : Math.min(voters, slots));
