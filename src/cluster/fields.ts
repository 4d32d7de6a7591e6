/**
 * The state of the modelled cluster, field by field.
 *
 * A state is a short row of 32-bit words. A field is an index into the tables of the layout (layout.ts), which give its
 * word, shift and mask, and its value if the problem gives it no bits. The step functions are written against these
 * fields, and nothing else in `cluster` depends on where a field is stored.
 *
 * There are three groups: objects in the API server, the same objects in the controller's cache (`view...`, which are
 * the same bits if caches are fresh), and fields that only the prover has (faults left, the next edit, processes that
 * outlive their pod, data on a volume).
 */

/** Fields of one kind are numbered `kind * STRIDE + index`, so that the number of slots can differ between problems. */
export const STRIDE = 256;

/** The most ordinals of a problem. More could not be explored anyway. */
export const MAX_SLOTS = 64;

// The set, as the API server stores it.
// oxlint-disable-next-line oxc/erasing-op
export const REPLICAS = 0 * STRIDE;
export const PARTITION = 1 * STRIDE;
/** The index of the template in the spec. Each template is one revision. */
export const TEMPLATE = 2 * STRIDE;
/** 1 if updateStrategy is OnDelete. */
export const ON_DELETE = 3 * STRIDE;
/** 1 if updateStrategy.type is RollingUpdate without a rollingUpdate block: upstream treats that unlike partition 0. */
export const NO_ROLLING_UPDATE_BLOCK = 4 * STRIDE;
/** status.currentRevision, as the index of its template. */
export const CURRENT_REVISION = 5 * STRIDE;
/** status.currentReplicas: the controller reads it only if there is no rollingUpdate block. */
export const CURRENT_REPLICAS = 6 * STRIDE;
const REVISION_NUMBER = 7 * STRIDE;

// One pod per ordinal, as the API server stores it.
const PHASE = 8 * STRIDE;
const READY = 9 * STRIDE;
const AVAILABLE = 10 * STRIDE;
const DELETING = 11 * STRIDE;
const REVISION = 12 * STRIDE;

// One claim per ordinal and claim template.
const CLAIM = 13 * STRIDE;
const CLAIM_DELETING = 14 * STRIDE;
const CLAIM_OWNER = 15 * STRIDE;

// The controller's cache.
export const VIEW_REPLICAS = 16 * STRIDE;
export const VIEW_PARTITION = 17 * STRIDE;
export const VIEW_TEMPLATE = 18 * STRIDE;
export const VIEW_ON_DELETE = 19 * STRIDE;
export const VIEW_NO_ROLLING_UPDATE_BLOCK = 20 * STRIDE;
export const VIEW_CURRENT_REVISION = 21 * STRIDE;
export const VIEW_CURRENT_REPLICAS = 22 * STRIDE;
const VIEW_PHASE = 23 * STRIDE;
const VIEW_READY = 24 * STRIDE;
const VIEW_AVAILABLE = 25 * STRIDE;
const VIEW_DELETING = 26 * STRIDE;
const VIEW_REVISION = 27 * STRIDE;

/** 1 while the set is in the controller's work queue. */
export const QUEUED = 28 * STRIDE;

// Fields that only the prover has.
/** How many faults may still happen. */
export const FAULTS = 29 * STRIDE;
/** The next edit of the scenario's script. */
export const EDIT = 30 * STRIDE;
const LEFTOVER = 31 * STRIDE;
const CLAIM_DATA = 32 * STRIDE;

// Own writes that the controller's cache does not show yet: only if it waits for them (from 1.36).
const UNSEEN_POD = 33 * STRIDE;
export const UNSEEN_SET = 34 * STRIDE;
export const UNSEEN_CLAIMS = 35 * STRIDE;

// Only in wide rows: further fields in recordings of the real controller (conformance/wide-layout.ts).
/** 1 if the set has a deletionTimestamp. */
export const SET_DELETING = 36 * STRIDE;
export const VIEW_SET_DELETING = 37 * STRIDE;
/** 1 if the API server, or the cache, has no set. */
export const SET_GONE = 38 * STRIDE;
export const VIEW_SET_GONE = 39 * STRIDE;
/** UIDs are small numbers; 0 is none. */
export const SET_UID = 40 * STRIDE;
export const VIEW_SET_UID = 41 * STRIDE;
/** Grows with every change of an object, as its resourceVersion does. */
export const SET_VERSION = 42 * STRIDE;
export const VIEW_SET_VERSION = 43 * STRIDE;
export const GENERATION = 44 * STRIDE;
export const VIEW_GENERATION = 45 * STRIDE;
// The rest of the status. CURRENT_REVISION and STATUS_UPDATE_REVISION are the index of a revision, or NO_REVISION.
export const STATUS_REPLICAS = 46 * STRIDE;
export const VIEW_STATUS_REPLICAS = 47 * STRIDE;
export const STATUS_READY = 48 * STRIDE;
export const VIEW_STATUS_READY = 49 * STRIDE;
export const STATUS_AVAILABLE = 50 * STRIDE;
export const VIEW_STATUS_AVAILABLE = 51 * STRIDE;
export const STATUS_UPDATED = 52 * STRIDE;
export const VIEW_STATUS_UPDATED = 53 * STRIDE;
export const STATUS_UPDATE_REVISION = 54 * STRIDE;
export const VIEW_STATUS_UPDATE_REVISION = 55 * STRIDE;
export const OBSERVED_GENERATION = 56 * STRIDE;
export const VIEW_OBSERVED_GENERATION = 57 * STRIDE;
export const COLLISIONS = 58 * STRIDE;
export const VIEW_COLLISIONS = 59 * STRIDE;

const POD_OWNER = 60 * STRIDE;
const VIEW_POD_OWNER = 61 * STRIDE;
const POD_OUTSIDE = 62 * STRIDE;
const VIEW_POD_OUTSIDE = 63 * STRIDE;
const POD_UNNAMED = 64 * STRIDE;
const VIEW_POD_UNNAMED = 65 * STRIDE;
const POD_MISSES_CLAIM = 66 * STRIDE;
const VIEW_POD_MISSES_CLAIM = 67 * STRIDE;
const POD_UID = 68 * STRIDE;
const VIEW_POD_UID = 69 * STRIDE;
const POD_VERSION = 70 * STRIDE;
const VIEW_POD_VERSION = 71 * STRIDE;
const VIEW_POD_WAIT = 72 * STRIDE;

const VIEW_CLAIM = 73 * STRIDE;
const VIEW_CLAIM_DELETING = 74 * STRIDE;
const CLAIM_VERSION = 75 * STRIDE;
const VIEW_CLAIM_VERSION = 76 * STRIDE;
/** The most owner references of a claim. */
export const MAX_REFERENCES = 6;
const CLAIM_REFERENCE = 77 * STRIDE;
const VIEW_CLAIM_REFERENCE = CLAIM_REFERENCE + MAX_REFERENCES * STRIDE;

const VIEW_REVISION_NUMBER = 89 * STRIDE;
/** Of revisions with the same number, a later one has a higher age. */
const REVISION_AGE = 90 * STRIDE;
const VIEW_REVISION_AGE = 91 * STRIDE;
const REVISION_OWNER = 92 * STRIDE;
const VIEW_REVISION_OWNER = 93 * STRIDE;
const REVISION_HIDDEN = 94 * STRIDE;
const VIEW_REVISION_HIDDEN = 95 * STRIDE;
const REVISION_BYTES = 96 * STRIDE;
const VIEW_REVISION_BYTES = 97 * STRIDE;
const REVISION_UID = 98 * STRIDE;
const VIEW_REVISION_UID = 99 * STRIDE;
const REVISION_VERSION = 100 * STRIDE;
const VIEW_REVISION_VERSION = 101 * STRIDE;

// The places of pods and volumes: only if nodes are part of the state.
const NODE = 102 * STRIDE;
const ATTACHED = 103 * STRIDE;
const VOLUME = 104 * STRIDE;
const NODE_STATE = 105 * STRIDE;
/** The node that is being drained, plus one, or 0. It is cordoned. */
export const DRAINING = 106 * STRIDE;
const RELEASED = 107 * STRIDE;
const PEERS = 108 * STRIDE;
const COLLECTING = 109 * STRIDE;
/** persistentVolumeClaimRetentionPolicy: 1 for Delete. */
export const WHEN_SCALED = 110 * STRIDE;
export const WHEN_DELETED = 111 * STRIDE;

const HOLDS = 112 * STRIDE;

/** The progress of an update under Recreate in status.conditions: DELETING_OLD ... or 0. Only in wide rows. */
export const PROGRESSING = 113 * STRIDE;
export const VIEW_PROGRESSING = 114 * STRIDE;

/** The owner of a claim in the cache: the values of CLAIM_OWNER, but relative to the pod in the cache. */
const VIEW_CLAIM_OWNER = 115 * STRIDE;

export const FIELDS = 116 * STRIDE;

/** Stands for a missing revision: in a status that was never written, or for a pod without the revision label. */
export const NO_REVISION = STRIDE - 1;
/** The number of a pod that does not exist. */
export const NOBODY = STRIDE - 1;

/** ABSENT, PENDING, SCHEDULED, RUNNING or FAILED. */
export const phase = (slot: number) => PHASE + slot;
/** The Ready condition. */
export const ready = (slot: number) => READY + slot;
/** 1 if it has been ready for minReadySeconds. The same bit as `ready` if minReadySeconds is 0. */
export const available = (slot: number) => AVAILABLE + slot;
/** 1 when metadata.deletionTimestamp is set. */
export const deleting = (slot: number) => DELETING + slot;
/** The index of the pod's template. */
export const revision = (slot: number) => REVISION + slot;
/** CLAIM_ABSENT, CLAIM_PENDING or CLAIM_BOUND. The index is `slot * claims + template`. */
export const claim = (index: number) => CLAIM + index;
export const claimDeleting = (index: number) => CLAIM_DELETING + index;
/** The object that the claim's owner reference names: OWNER_NONE, OWNER_SET ... */
export const claimOwner = (index: number) => CLAIM_OWNER + index;
/** 1 once the ordinal's process has written to the volume. */
export const claimData = (index: number) => CLAIM_DATA + index;
export const viewPhase = (slot: number) => VIEW_PHASE + slot;
export const viewReady = (slot: number) => VIEW_READY + slot;
export const viewAvailable = (slot: number) => VIEW_AVAILABLE + slot;
export const viewDeleting = (slot: number) => VIEW_DELETING + slot;
export const viewRevision = (slot: number) => VIEW_REVISION + slot;
/** 1 while the cache does not show the last write of the controller to this pod. Deletions do not count. */
export const unseenPod = (slot: number) => UNSEEN_POD + slot;
/**
 * The nodes on which processes of earlier pods of this ordinal still run: bit n for node n, or a single bit if nodes
 * are not part of the state.
 */
export const leftover = (slot: number) => LEFTOVER + slot;
/** The pod's node, plus one, or 0 while it has none. */
export const node = (slot: number) => NODE + slot;
/**
 * The node to which the ordinal's volume is attached, plus one, or 0. Only for volumes that one node at a time can
 * have.
 */
export const attached = (slot: number) => ATTACHED + slot;
/** The place of the claim's volume (placement.ts), plus one, or 0 before it is bound. */
export const volume = (index: number) => VOLUME + index;
/** NODE_READY, NODE_SILENT, NODE_UNREACHABLE, NODE_OUT_OF_SERVICE or NODE_GONE. */
export const nodeState = (index: number) => NODE_STATE + index;
/** 1 if the claim of a static volume was removed: the volume is released, and cannot be bound again. */
export const released = (place: number) => RELEASED + place;
/** The ordinal whose data a static volume has, plus one, or 0. */
export const holds = (place: number) => HOLDS + place;
/**
 * The ordinals whose processes ran when this one's stopped, as bits. Under READY_PRIMARY it is 1 if any of them had the
 * latest writes. Stored on its volume.
 */
export const peersOfLastRun = (slot: number) => PEERS + slot;
/** 1 if the garbage collector has seen that the claim's owner is gone, and will delete the claim. */
export const collecting = (index: number) => COLLECTING + index;

/**
 * The revision number of a ControllerRevision, or 0 if it does not exist. In narrow rows its index is its template's.
 */
export const revisionNumber = (index: number) => REVISION_NUMBER + index;
export const viewRevisionNumber = (index: number) => VIEW_REVISION_NUMBER + index;
export const revisionAge = (index: number) => REVISION_AGE + index;
export const viewRevisionAge = (index: number) => VIEW_REVISION_AGE + index;
/** The UID of the controller that owns it, or 0. */
export const revisionOwner = (index: number) => REVISION_OWNER + index;
export const viewRevisionOwner = (index: number) => VIEW_REVISION_OWNER + index;
/** 1 if the set's selector does not match it. */
export const revisionHidden = (index: number) => REVISION_HIDDEN + index;
export const viewRevisionHidden = (index: number) => VIEW_REVISION_HIDDEN + index;
/** The stored bytes: equal numbers are equal bytes. */
export const revisionBytes = (index: number) => REVISION_BYTES + index;
export const viewRevisionBytes = (index: number) => VIEW_REVISION_BYTES + index;
export const revisionUid = (index: number) => REVISION_UID + index;
export const viewRevisionUid = (index: number) => VIEW_REVISION_UID + index;
export const revisionVersion = (index: number) => REVISION_VERSION + index;
export const viewRevisionVersion = (index: number) => VIEW_REVISION_VERSION + index;

/** The UID of the controller that owns the pod, or 0. */
export const podOwner = (pod: number) => POD_OWNER + pod;
export const viewPodOwner = (pod: number) => VIEW_POD_OWNER + pod;
/** 1 if the set's selector does not match its labels. */
export const podOutside = (pod: number) => POD_OUTSIDE + pod;
export const viewPodOutside = (pod: number) => VIEW_POD_OUTSIDE + pod;
/** 1 if the pod-name label is not its name. */
export const podUnnamed = (pod: number) => POD_UNNAMED + pod;
export const viewPodUnnamed = (pod: number) => VIEW_POD_UNNAMED + pod;
/** 1 if it lacks the volume of one of the set's claims. */
export const podMissesClaim = (pod: number) => POD_MISSES_CLAIM + pod;
export const viewPodMissesClaim = (pod: number) => VIEW_POD_MISSES_CLAIM + pod;
export const podUid = (pod: number) => POD_UID + pod;
export const viewPodUid = (pod: number) => VIEW_POD_UID + pod;
export const podVersion = (pod: number) => POD_VERSION + pod;
export const viewPodVersion = (pod: number) => VIEW_POD_VERSION + pod;
/** Seconds until a ready pod is available, according to the cache. */
export const viewPodWait = (pod: number) => VIEW_POD_WAIT + pod;

export const viewClaim = (index: number) => VIEW_CLAIM + index;
export const viewClaimDeleting = (index: number) => VIEW_CLAIM_DELETING + index;
/** Only in explorations; recordings have references. */
export const viewClaimOwner = (index: number) => VIEW_CLAIM_OWNER + index;
export const claimVersion = (index: number) => CLAIM_VERSION + index;
export const viewClaimVersion = (index: number) => VIEW_CLAIM_VERSION + index;
/** One owner reference of a claim, or 0 (claim-references.ts). */
export const claimReference = (index: number, place: number) => CLAIM_REFERENCE + place * STRIDE + index;
export const viewClaimReference = (index: number, place: number) => VIEW_CLAIM_REFERENCE + place * STRIDE + index;

export const DELETING_OLD = 1;
export const CREATING_NEW = 2;
export const RECREATED = 3;

export const ABSENT = 0;
/** Phase Pending, without a node. */
export const PENDING = 1;
/** Phase Pending, with a node: containers are being created. */
export const SCHEDULED = 2;
export const RUNNING = 3;
/** Phase Failed (or Succeeded, which the controller treats alike). */
export const FAILED = 4;
/** The node does not answer: only in recordings. */
export const UNKNOWN = 5;

export const NODE_READY = 0;
/** The kubelet has stopped answering, and the API server has not noticed yet: pods still look ready. */
export const NODE_SILENT = 1;
/** Ready is Unknown: tainted, and its pods are not ready. */
export const NODE_UNREACHABLE = 2;
/** A user has declared that nothing runs there (node.kubernetes.io/out-of-service). */
export const NODE_OUT_OF_SERVICE = 3;
/** The Node object is deleted. The machine may still run. */
export const NODE_GONE = 4;

export const CLAIM_ABSENT = 0;
export const CLAIM_PENDING = 1;
export const CLAIM_BOUND = 2;

export const OWNER_NONE = 0;
export const OWNER_SET = 1;
/** The existing pod of this ordinal. */
export const OWNER_POD = 2;
/**
 * An earlier pod of this name, with another UID. Only "existing" and "earlier" are distinguished, so the state space
 * stays finite.
 */
export const OWNER_GONE = 3;
/** An earlier pod that the controller's cache still shows, so that the owner exists for the controller. */
export const OWNER_UNSEEN = 4;
/** An earlier set of this name. */
export const OWNER_EARLIER_SET = 5;

// The owner of a pod, in explorations that delete the set.
export const ORPHAN = 0;
export const OF_THE_SET = 1;
export const OF_AN_EARLIER_SET = 2;
