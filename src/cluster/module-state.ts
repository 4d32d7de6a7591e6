import { FIELDS, MAX_REFERENCES, MAX_SLOTS, STRIDE } from './fields';
import type { Layout } from './layout';
import { MAX_NODES, MAX_PLACES, MAX_SPREADS } from './placement';
import {
  NAMES_PUBLISHED,
  NO_BUDGET,
  READY_SELF,
  type Budget,
  type Names,
  type Problem,
  type ReadinessModel,
} from './problem';
import { SYNC_SWITCHES, type SyncSwitches } from './profile';

/**
 * Everything that the step functions write beside the return of a call, in one place. It is module state because the
 * engine inlines constant arrays and objects of one shape, so that step functions written field by field run at the
 * speed of hand-packed ones, and allocate nothing while exploring.
 *
 * - `layout`, `problem`, and the tables of nodes, edits and groups: `use` (row.ts) writes them when a call is about
 *   another model than the last one.
 * - `cursor`, `output` and the writes of a step: the accessors of row.ts, in every step.
 * - `learning`: `spansReadBy` (row.ts), while steps are learned.
 * - `syncing`, `found`, `status`, `copy`, `references`: the controller, `sync` (statefulset.ts) and its callees. A sync
 *   does not use their values from the last one.
 * - `errors`: `withErrors` (write.ts), for the time of one call.
 * - `world` and its tables: recordings, before a sync on a wide row; `use` and adoption.ts write `podAt` and `claimed`
 *   too.
 *
 * Not here are caches, which outlive problems and can be dropped at any time: the WebAssembly memory (kernel.ts), the
 * steps learned in it (learned.ts), and the last layout (model.ts).
 */

/** The value that a field of a problem has as an integer: 1 for true, 0 for false. */
type AsInteger<Value> = Value extends boolean ? number : Value;
type Integers<Fields> = { -readonly [Name in keyof Fields]: AsInteger<Fields[Name]> };

const switches = Object.fromEntries(SYNC_SWITCHES.map((name) => [name, 0])) as Integers<SyncSwitches>;

/**
 * The constants of the problem in use, as the step functions read them. Those called like a field of `Problem` or like
 * a switch of profile.ts have its value; `setConstants` (model.ts) derives the others.
 */
export const problem = {
  slots: 0,
  claims: 0,
  parallel: 0,
  whenScaledDelete: 0,
  whenDeletedDelete: 0,
  noGracePeriod: 0,
  readiness: READY_SELF as ReadinessModel,
  peers: 0,
  /** How many ordinals vote: never 0, unless there are none. */
  voters: 0,
  templates: 1,
  brokenTemplates: 0,
  freeEdits: 0,
  freeCompletion: 0,
  faults: 0,
  staleCaches: 0,
  staleClaims: 0,
  workQueue: 0,
  recreates: 0,
  minReady: 0,
  maxUnavailable: 0,
  maxUnavailableIsPercent: 0,
  revisionHistoryLimit: 10,
  revisions: 0,
  onlyPlacing: 0,
  nodeFaults: 0,
  names: NAMES_PUBLISHED as Names,
  budget: NO_BUDGET as Budget,
  budgetAmount: 0,
  evictsUnhealthy: 0,
  autoscalesFrom: 0,
  autoscalesTo: 0,
  orderGuard: 0,
  orderGuardYields: 0,
  statedPods: 0,
  /** How many edits the script has: `editKind` and `editArgument`. */
  edits: 0,
  /** How many groups of steps there are: `groupKind` and `groupObject`. */
  groups: 0,
  /** How many nodes the state has. */
  nodes: 0,
  // The placement (placement.ts), with the tables below.
  eligible: 0,
  apart: 0,
  spreads: 0,
  binding: 0,
  places: 0,
  staticVolumes: 0,
  singleNode: 0,
  toleratesUnreachable: 0,
  // The reductions that apply (reductions.ts).
  mergesViews: 0,
  mergesNodes: 1,
  schedulesAtOnce: 0,
  startsAtOnce: 0,
  /** 1 for rows that recordings are laid into (conformance/wide-layout.ts). */
  wide: 0,
  ...switches,
};

/** Pods of a broken template never run. */
export const isBroken = (template: number): boolean => ((problem.brokenTemplates >>> template) & 1) === 1;

export const zoneOf = new Int32Array(MAX_NODES);
export const roomOn = new Int32Array(MAX_NODES);
/** Nodes of one kind have the same properties in this problem. */
export const kindOfNode = new Int32Array(MAX_NODES);
export const nodesOfPlace = new Int32Array(MAX_PLACES);
export const spreadDomain = new Int32Array(MAX_SPREADS);
export const spreadSkew = new Int32Array(MAX_SPREADS);
export const spreadMinDomains = new Int32Array(MAX_SPREADS);
export const spreadSkipsCordoned = new Int32Array(MAX_SPREADS);
export const spreadCounted = new Int32Array(MAX_SPREADS);

/** The most edits that a script may have. */
const MAX_EDITS = 255;
export const editKind = new Int32Array(MAX_EDITS);
export const editArgument = new Int32Array(MAX_EDITS);

export const groupKind = new Int32Array(4 * MAX_SLOTS + MAX_NODES);
export const groupObject = new Int32Array(groupKind.length);

/** The model in use: its layout is in the arrays below, its problem in the constants above. */
export const inUse: { layout?: Layout; problem?: Problem } = {};

// The layout by field: see layout.ts.
export const word = new Int32Array(FIELDS);
export const shift = new Int32Array(FIELDS);
export const mask = new Int32Array(FIELDS);
/** The value of a field without bits. */
export const base = new Int32Array(FIELDS);
export const bundle = new Int32Array(FIELDS);

/** The most successors that may wait before the caller takes them away with `clear`. */
export const CAPACITY = 1 << 14;
export const OUTPUT_WORDS = 1 << 20;
/** The most writes or events of one step. */
const MOST_WRITES = 4096;
/** The most details of one write beyond its kind and object. */
export const DETAILS = 10;

/** The state that steps start from, and the successors that are being written. */
export const cursor = {
  /** The length of a row in words. */
  words: 0,
  /** How many successors there is room for. */
  room: CAPACITY,
  /** The state is in this array, from this index on. */
  source: new Int32Array(0) as Int32Array,
  sourceOffset: 0,
  /** How many successors are complete, and where in `output` the one begins that is being written. */
  count: 0,
  outputOffset: 0,
  /** How many writes and events the successor that is being written has so far. */
  writes: 0,
  events: 0,
};
export const output = new Int32Array(OUTPUT_WORDS);
export const labels = new Int32Array(CAPACITY);
/** Writes of the step (write.ts), with their answers and details. */
export const written = new Int32Array(MOST_WRITES);
export const answered = new Int32Array(MOST_WRITES);
export const details = new Int32Array(MOST_WRITES * DETAILS);
/** Events that the controller recorded in the step (write.ts). */
export const recorded = new Int32Array(MOST_WRITES);

/** Steps on longer rows are not learned: they are never explored. */
export const LEARNABLE_WORDS = 32;

/**
 * While steps are learned (learned.ts): the spans of the row (layout.ts) that decide them, in the order in which they
 * are read. A written span counts as read, so that its difference is always the same; reading it afterwards adds
 * nothing.
 */
export const learning = {
  isOn: false,
  /** False once a step read a field that is too long to be looked up. */
  isPossible: false,
  count: 0,
};
export const readBits = new Int32Array(LEARNABLE_WORDS);
export const readSpans = new Int32Array(32 * LEARNABLE_WORDS);
export const setBits = new Int32Array(LEARNABLE_WORDS);
/** The number of successors before the faults of the group, and the bits that were read for them: `beginFaults`. */
export const firstSteps = { count: 0, read: new Int32Array(LEARNABLE_WORDS) };

/** The sync that is running, or the last one. */
export const syncing = {
  /** How many more writes reach the API server (write.ts:mayWrite). */
  writesLeft: 0,
  /** The cache of revisions does not show the current one: see `sync` (statefulset.ts). */
  hidesCurrentRevision: false,
  /** How many pods the update loop deleted: each takes one from currentReplicas, whatever its revision was. */
  deletions: 0,
  /** How far the conditions of the status say that an update under Recreate is (fields.ts:PROGRESSING). */
  progress: 0,
  // How it ended.
  failed: false,
  panicked: false,
  /** When the set is synced again, in seconds; 0 is never. */
  secondsUntilCheck: 0,
};

/** The revisions that the sync works with (revisions.ts:findRevisions). */
export const found = { current: 0, update: 0, collisions: 0, listed: 0 };
/**
 * The revisions that the sync found, `found.listed` of them: by number, then by age (controller_history.go:byRevision).
 */
export const revisionList = new Int32Array(STRIDE);
export const revisionNumbers = new Int32Array(STRIDE);

/** The status as the sync counts it (status.ts:computeStatus), from the objects that its cache showed at the start. */
export const status = { replicas: 0, ready: 0, available: 0, current: 0, updated: 0, currentRevision: 0 };

/** The copy of a pod that the controller repairs and sends (identity.ts): from its cache, or of one just created. */
export const copy = { pod: 0, version: 0, uid: 0, unnamed: 0, missesClaim: 0 };
/** Whether the last attempt found nothing to repair. */
export const attempt = { consistent: true };
/** The owner references that the controller writes to a claim (claim-references.ts:wantReferences). */
export const references = new Int32Array(MAX_REFERENCES);

/** Errors that the API server returns regardless of the state (write.ts:withErrors). */
export const MAX_ERRORS = 64;
export const errors = { count: 0 };
export const errorKinds = new Int32Array(MAX_ERRORS);
export const errorObject = new Int32Array(MAX_ERRORS);
export const errorAnswer = new Int32Array(MAX_ERRORS);
export const errorsLeft = new Int32Array(MAX_ERRORS);

/**
 * Constants of wide rows beyond the problem, which recordings need and explorations do not.
 *
 * A *place* is where a pod of the set can be: place i below `replicas` is ordinal start + i, and the places above are
 * the condemned pods, in the order in which upstream takes them from the last. In an exploration the pod at place i has
 * the number i, and that is all. In a recording a place can have two pods (`web-1` and `web-01`) and there are pods
 * without any place, so pods have numbers of their own: the pod with the regular name of a place has the place's
 * number, further ones have those above.
 */
export const world = {
  /** How many pods there are numbers for. */
  pods: 0,
  /** How many revisions there are numbers for. */
  revisions: 0,
  /** When the controller's caches show what it writes: one of the three below. */
  follows: 0,
  /** The bytes of the revision that the set's template makes. */
  wantedBytes: 0,
  minReadySeconds: 0,
  /**
   * 1 where the API server is the recorder's: it lets a pod's volumes change, and removes a failed, terminating pod at
   * once when it is deleted again. A real one refuses the first (validation.go:ValidatePodUpdate) and does nothing on
   * the second (registry/rest/delete.go:BeforeDelete).
   */
  recorderRules: 0,
};

/** After the sync; after a conflict, the objects of that ordinal already before the retry. */
export const AFTERWARDS = 0;
/** With the write. */
export const AT_ONCE = 1;
/** When the test or replay updates the cache explicitly. */
export const BY_HAND = 2;

/** The place of a pod, or -1 if its name has no ordinal that counts. */
export const placeOfPod = new Int32Array(STRIDE);
/** Whether the pod's name is one that the set gives, leading zeros included (isMemberOf). */
export const isMember = new Int32Array(STRIDE);
/** Whether the name is the regular one of its ordinal. */
export const isRegular = new Int32Array(STRIDE);
/** The first place of the same ordinal. Its claims are the claims of the pod, and their caches are updated together. */
export const ordinalOf = new Int32Array(STRIDE);
/** Pods in the order in which the cache lists them: by ordinal, then by name. */
export const listed = new Int32Array(STRIDE);
/** The order in which orphaned revisions are adopted: by name in recordings. Upstream iterates over a map. */
export const adoptionOrder = new Int32Array(STRIDE).map((_, r) => r);
/** The order in which missing claims are created: by name of the template. Upstream iterates over a map. */
export const creationOrder = new Int32Array(STRIDE);
/** The template that the bytes of a revision mean: equal numbers are equal templates. */
export const meaningOf = new Int32Array(STRIDE);
/** The revision whose name the wanted template gets after this many collisions. */
export const revisionNamed = new Int32Array(STRIDE);

/**
 * The pod at each place as the controller sees it, or NOBODY. In an exploration, the pod of that number, unless it
 * belongs to an earlier set (adoption.ts).
 */
export const podAt = new Int32Array(MAX_SLOTS);
/** 1 for the pods that the set has claimed (adoption.ts). */
export const claimed = new Int32Array(STRIDE);
