import * as f from './fields';
import {
  EDIT_DELETE_ANY_CLAIM,
  EDIT_DELETE_SET,
  EDIT_DRAIN_ANY_NODE,
  EDIT_ON_DELETE,
  EDIT_PARTITION,
  EDIT_REPLICAS,
  EDIT_REUSE_VOLUMES,
  EDIT_WHEN_DELETED,
  EDIT_WHEN_SCALED,
  READY_PEERS,
  remembersPeers,
} from './problem';
import type { Problem } from './problem';
import { mergesBudgets } from './reductions';

/** The word and bits of every field of a problem in a row. Each table is indexed by the field (fields.ts). */
export interface Layout {
  /** The length of a row in 32-bit words. */
  readonly words: number;
  readonly word: Int32Array;
  readonly shift: Int32Array;
  readonly mask: Int32Array;
  /** The value of a field that has no bits. */
  readonly base: Int32Array;
  /**
   * The span of a field together with its neighbours of the same object; 0 if they have too many bits to be looked up.
   */
  readonly bundle: Int32Array;
}

/** The most adjacent bits that are looked up as one (learned.ts). */
const BUNDLE_BITS = 9;

/** A span is a run of bits in a row, packed into one number. */
export const spanOf = (word: number, shift: number, mask: number): number => word | (shift << 8) | (mask << 13);
export const wordOf = (span: number): number => span & 0xff;
export const shiftOf = (span: number): number => (span >>> 8) & 0x1f;
export const maskOf = (span: number): number => span >>> 13;

/** The highest number that a revision can have in a replay. */
const MAX_REVISION_NUMBER = 255;

/** Assigns fields to bits of a row, one after another. */
interface Allocator {
  /** Begins another object: only fields of the same object are looked up together. */
  readonly newBundle: () => void;
  readonly variable: (field: number, largest: number) => void;
  readonly constant: (field: number, value: number) => void;
  /** A variable with values up to `largest`, or a constant. */
  readonly field: (id: number, varies: boolean, largest: number, value: number) => void;
  /** Like `field`, for a field that is looked up alone. */
  readonly single: (id: number, varies: boolean, largest: number, value: number) => void;
  /** Gives a field the bits of another. */
  readonly alias: (id: number, of: number) => void;
  /** The largest value that fits into the field. */
  readonly largestOf: (id: number) => number;
  readonly layout: () => Layout;
}

function allocator(): Allocator {
  const [words, shift, mask, base, bundle] = Array.from({ length: 5 }, () => new Int32Array(f.FIELDS));
  const table = { word: words, shift, mask, base, bundle };
  let word = 0;
  let bit = 0;
  // The fields of the present object that are looked up together.
  let bundled: number[] = [];
  let bundleBegins = 0;
  const newBundle = (): void => {
    bundled = [];
  };
  const variable = (field: number, largest: number): void => {
    const width = 32 - Math.clz32(largest);
    if (bit + width > 32) {
      word++;
      bit = 0;
      newBundle();
    }
    if (bundled.length === 0 || bit + width - bundleBegins > BUNDLE_BITS) {
      bundled = [];
      bundleBegins = bit;
    }
    if (width > BUNDLE_BITS) newBundle();
    else bundled.push(field);
    for (const each of bundled) table.bundle[each] = spanOf(word, bundleBegins, 2 ** (bit + width - bundleBegins) - 1);
    table.word[field] = word;
    table.shift[field] = bit;
    table.mask[field] = (1 << width) - 1;
    bit += width;
  };
  const constant = (field: number, value: number): void => {
    table.base[field] = value;
  };
  const field: Allocator['field'] = (id, varies, largest, value) => {
    if (varies) variable(id, largest);
    else constant(id, value);
  };
  const single: Allocator['single'] = (id, varies, largest, value) => {
    newBundle();
    field(id, varies, largest, value);
  };
  const alias = (id: number, of: number): void => {
    for (const column of Object.values(table)) column[id] = column[of];
    if (bundled.includes(of)) bundled.push(id);
  };
  const layout = (): Layout => ({ words: word + 1, ...table });
  return { newBundle, variable, constant, field, single, alias, largestOf: (id) => mask[id], layout };
}

/** The changes that are possible in a problem: only fields that can change get bits. */
interface Changes {
  readonly scripted: (kind: number) => boolean;
  readonly rolls: boolean;
  readonly scales: boolean;
  readonly partitions: boolean;
  readonly deletesSet: boolean;
  readonly policyDeletes: boolean;
  readonly deletesClaims: boolean;
  /** The number of nodes in the state. */
  readonly nodes: number;
}

function changesIn(problem: Problem): Changes {
  const scripted = (kind: number): boolean => problem.edits.some((edit) => edit.kind === kind);
  const edits = (kind: number): boolean => problem.freeEdits || scripted(kind);
  const policyDeletes =
    problem.whenScaledDelete || problem.whenDeletedDelete || scripted(EDIT_WHEN_SCALED) || scripted(EDIT_WHEN_DELETED);
  return {
    scripted,
    rolls: problem.templates > 1,
    scales: edits(EDIT_REPLICAS) || problem.everyStart || problem.autoscalesTo > 0,
    partitions: edits(EDIT_PARTITION) || problem.everyStart,
    deletesSet: scripted(EDIT_DELETE_SET),
    policyDeletes,
    deletesClaims: policyDeletes || scripted(EDIT_DELETE_ANY_CLAIM),
    nodes: problem.nodes ? problem.placement.zones.length : 0,
  };
}

/** The spec and status of the set, its revisions, and the progress of faults and edits. */
function allocateSet({ single, constant, alias }: Allocator, problem: Problem, changes: Changes): void {
  const { slots, templates } = problem;
  const { scripted, rolls, scales, partitions, deletesSet } = changes;
  const noBlock = problem.noRollingUpdateBlock;
  single(f.REPLICAS, scales, slots, problem.replicas);
  single(f.PARTITION, partitions, slots, problem.partition);
  single(f.TEMPLATE, rolls, templates - 1, 0);
  single(f.ON_DELETE, scripted(EDIT_ON_DELETE), 1, Number(problem.onDelete));
  single(f.NO_ROLLING_UPDATE_BLOCK, noBlock && partitions, 1, Number(noBlock));
  single(f.CURRENT_REVISION, rolls, templates - 1, 0);
  single(f.CURRENT_REPLICAS, noBlock, slots, 0);
  single(f.WHEN_SCALED, scripted(EDIT_WHEN_SCALED), 1, Number(problem.whenScaledDelete));
  single(f.WHEN_DELETED, scripted(EDIT_WHEN_DELETED), 1, Number(problem.whenDeletedDelete));
  single(f.SET_GONE, deletesSet, 1, 0);
  single(f.SET_DELETING, deletesSet, 1, 0);
  // Pods need the UID of their owner only if the set can be deleted.
  constant(f.SET_UID, deletesSet ? f.OF_THE_SET : 0);
  alias(f.VIEW_SET_GONE, f.SET_GONE);
  alias(f.VIEW_SET_DELETING, f.SET_DELETING);
  alias(f.VIEW_SET_UID, f.SET_UID);
  for (let t = 0; t < templates; t++) {
    single(f.revisionNumber(t), problem.revisions, MAX_REVISION_NUMBER, 0);
    single(f.revisionAge(t), problem.revisions, MAX_REVISION_NUMBER, 0);
    constant(f.revisionBytes(t), t);
    alias(f.viewRevisionNumber(t), f.revisionNumber(t));
    alias(f.viewRevisionAge(t), f.revisionAge(t));
    alias(f.viewRevisionBytes(t), f.revisionBytes(t));
  }
  single(f.QUEUED, problem.workQueue, 1, 1);
  // If fault budgets are merged, the explorer counts the faults, and every step sees one left.
  const countsFaults = problem.faults > 0 && !mergesBudgets(problem);
  single(f.FAULTS, countsFaults, problem.faults, Math.min(1, Math.abs(problem.faults)));
  single(f.EDIT, problem.edits.length > 0, problem.edits.length, 0);
}

/** The pods with their claims. */
function allocatePods({ newBundle, variable, field, alias }: Allocator, problem: Problem, changes: Changes): void {
  const {
    slots,
    claims,
    staleCaches,
    placement: { places, singleNode },
  } = problem;
  const { rolls, deletesSet, policyDeletes, deletesClaims, nodes } = changes;
  const largestOwner = deletesSet ? f.OWNER_EARLIER_SET : staleCaches ? f.OWNER_UNSEEN : f.OWNER_GONE;
  for (let i = 0; i < slots; i++) {
    newBundle();
    variable(f.phase(i), f.UNKNOWN);
    variable(f.ready(i), 1);
    if (problem.minReady) variable(f.available(i), 1);
    else alias(f.available(i), f.ready(i));
    variable(f.deleting(i), 1);
    field(f.revision(i), rolls, problem.templates - 1, 0);
    field(f.leftover(i), problem.leftovers, nodes > 0 ? (1 << nodes) - 1 : 1, 0);
    field(f.node(i), nodes > 0, nodes, 0);
    field(f.attached(i), nodes > 0 && claims > 0 && singleNode, nodes, 0);
    field(f.podOwner(i), deletesSet, f.OF_AN_EARLIER_SET, 0);
    field(
      f.peersOfLastRun(i),
      remembersPeers(problem.readiness),
      problem.readiness === READY_PEERS ? 2 ** slots - 1 : 1,
      0,
    );
    for (let k = i * claims; k < (i + 1) * claims; k++) {
      newBundle();
      variable(f.claim(k), f.CLAIM_BOUND);
      field(f.claimDeleting(k), deletesClaims, 1, 0);
      field(f.claimOwner(k), policyDeletes, largestOwner, f.OWNER_NONE);
      field(f.collecting(k), policyDeletes && staleCaches, 1, 0);
      field(f.volume(k), nodes > 0 && places.length > 1, places.length, 1);
      variable(f.claimData(k), 1);
    }
  }
}

/** The nodes, and the volumes that exist before the set. */
function allocateNodes({ single }: Allocator, problem: Problem, { scripted, deletesClaims, nodes }: Changes): void {
  const {
    slots,
    placement: { places, staticVolumes },
  } = problem;
  for (let n = 0; n < nodes; n++) single(f.nodeState(n), problem.nodeFaults, f.NODE_GONE, f.NODE_READY);
  single(f.DRAINING, scripted(EDIT_DRAIN_ANY_NODE), nodes, 0);
  for (let p = 0; p < places.length; p++) {
    single(f.released(p), nodes > 0 && staticVolumes && deletesClaims, 1, 0);
    single(f.holds(p), nodes > 0 && staticVolumes && scripted(EDIT_REUSE_VOLUMES), slots, 0);
  }
}

const VIEWS_OF_SET: readonly (readonly [view: number, of: number])[] = [
  [f.VIEW_REPLICAS, f.REPLICAS],
  [f.VIEW_PARTITION, f.PARTITION],
  [f.VIEW_TEMPLATE, f.TEMPLATE],
  [f.VIEW_ON_DELETE, f.ON_DELETE],
  [f.VIEW_NO_ROLLING_UPDATE_BLOCK, f.NO_ROLLING_UPDATE_BLOCK],
  [f.VIEW_CURRENT_REVISION, f.CURRENT_REVISION],
  [f.VIEW_CURRENT_REPLICAS, f.CURRENT_REPLICAS],
];

/** A view gets the bits of the field that it shows, unless it can lag and the field can vary. */
function allocateView({ alias, variable, largestOf }: Allocator, lags: boolean, id: number, of: number): void {
  if (!lags || largestOf(of) === 0) alias(id, of);
  else variable(id, largestOf(of));
}

/** The controller's cache. */
function allocateViews(allocated: Allocator, problem: Problem): void {
  const { newBundle, field, single, alias } = allocated;
  const { slots, staleCaches, minReady } = problem;
  const waits = staleCaches && problem.waitsForOwnWrites;
  const view = (id: number, of: number): void => allocateView(allocated, staleCaches, id, of);
  for (const [id, of] of VIEWS_OF_SET) {
    newBundle();
    view(id, of);
  }
  for (let i = 0; i < slots; i++) {
    newBundle();
    view(f.viewPhase(i), f.phase(i));
    view(f.viewReady(i), f.ready(i));
    if (minReady) view(f.viewAvailable(i), f.available(i));
    else alias(f.viewAvailable(i), f.viewReady(i));
    view(f.viewDeleting(i), f.deleting(i));
    view(f.viewRevision(i), f.revision(i));
    field(f.unseenPod(i), waits, 1, 0);
  }
  single(f.UNSEEN_SET, waits, 1, 0);
  allocateViewsOfClaims(allocated, problem);
}

function allocateViewsOfClaims(allocated: Allocator, { slots, claims, staleClaims, waitsForOwnWrites }: Problem): void {
  for (let k = 0; k < slots * claims; k++) {
    allocated.newBundle();
    allocateView(allocated, staleClaims, f.viewClaim(k), f.claim(k));
    allocateView(allocated, staleClaims, f.viewClaimDeleting(k), f.claimDeleting(k));
    allocateView(allocated, staleClaims, f.viewClaimOwner(k), f.claimOwner(k));
  }
  allocated.single(f.UNSEEN_CLAIMS, staleClaims && waitsForOwnWrites, 1, 0);
}

/** Derives the layout from the range of each field in this problem. A field that cannot vary takes no bits. */
export function layoutOf(problem: Problem): Layout {
  const { slots, claims } = problem;
  if (slots > f.MAX_SLOTS || slots * claims > f.STRIDE) {
    throw new RangeError(
      `a problem of ${slots} ordinals with ${claims} PVCs each is larger than the ${f.MAX_SLOTS} ` +
        `ordinals and ${f.STRIDE} PVCs that a row can hold`,
    );
  }
  const allocated = allocator();
  const changes = changesIn(problem);
  allocateSet(allocated, problem, changes);
  allocatePods(allocated, problem, changes);
  allocateNodes(allocated, problem, changes);
  allocateViews(allocated, problem);
  return allocated.layout();
}
