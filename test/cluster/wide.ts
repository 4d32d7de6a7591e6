import { wideLayoutOf } from '../../conformance/wide-layout';
import { refreshPod, refreshSet } from '../../src/cluster/cache';
import {
  MAX_UID,
  NAMES_OTHER,
  NAMES_POD,
  NAMES_SET,
  namesOf,
  podOfReference,
  referenceOf,
  uidOf,
} from '../../src/cluster/claim-references';
import { podFaults } from '../../src/cluster/faults';
import * as f from '../../src/cluster/fields';
import { kubelet, time } from '../../src/cluster/kubelet';
import { CACHE, COLLECTOR, CONTROLLER, FAULT_INTERRUPTED, RESYNC, SHOWS_CLAIM, label } from '../../src/cluster/label';
import type { Layout } from '../../src/cluster/layout';
import { useSwitches } from '../../src/cluster/model';
import {
  AFTERWARDS,
  BY_HAND,
  creationOrder,
  isMember,
  isRegular,
  listed,
  meaningOf,
  ordinalOf,
  placeOfPod,
  problem,
  revisionNamed,
  world,
} from '../../src/cluster/module-state';
import type { Problem } from '../../src/cluster/problem';
import type { Profile } from '../../src/cluster/profile';
import {
  begin,
  clear,
  end,
  fieldOf,
  get,
  now,
  put,
  read,
  select,
  successorLabels,
  successorRows,
  successors,
  unchanged,
  use,
  write,
  writes,
} from '../../src/cluster/row';
import { schedule } from '../../src/cluster/scheduler';
import { showClaim, showPod, showRevision, showSet } from '../../src/cluster/show';
import { sync } from '../../src/cluster/statefulset';
import { freeEdits, scriptedEdit } from '../../src/cluster/user';
import { bindClaim, protectClaim } from '../../src/cluster/volumes';
import {
  ADOPT_REVISION,
  ANY,
  type Answer,
  EVERY_WRITE,
  FAILED,
  type PlannedError,
  kindOf,
  objectOfWrite,
  withErrors,
} from '../../src/cluster/write';

/**
 * Explorations of the wide model, for tests: the step functions of narrow explorations on wide rows, which also have
 * versions, UIDs, lists of owner references, revisions, the whole status and a cache of every object.
 *
 * Most actors do not update versions and caches. `settle` does that after each step: a changed object gets a new
 * version, a new one gets its own UID, and caches that cannot lag show both.
 */
export interface Wide {
  readonly problem: Problem;
  readonly profile: Profile;
  readonly layout: Layout;
}

export interface WideStep {
  readonly label: number;
  readonly row: Int32Array;
}

const SET_UID = 1;

export function wideOf(chosen: Problem, profile: Profile): Wide {
  return {
    problem: chosen,
    profile,
    layout: wideLayoutOf(chosen.slots, chosen.slots * chosen.claims, chosen.templates),
  };
}

/** Makes this the model in use. The pod at each place has the number of the place. */
export function useWide(wide: Wide): void {
  const { slots, claims, templates, staleCaches, minReady } = wide.problem;
  use(wide);
  problem.wide = 1;
  problem.revisions = 1;
  useSwitches(wide.profile);
  Object.assign(world, {
    pods: slots,
    revisions: templates,
    follows: staleCaches ? BY_HAND : AFTERWARDS,
    minReadySeconds: Number(minReady),
    recorderRules: 0,
  });
  for (let p = 0; p < slots; p++) {
    placeOfPod[p] = ordinalOf[p] = listed[p] = p;
    isMember[p] = isRegular[p] = 1;
  }
  for (let j = 0; j < claims; j++) creationOrder[j] = j;
  for (let t = 0; t < templates; t++) meaningOf[t] = t;
}

/**
 * The initial state: a new set, or one whose pods are all ready. With several templates, the first one already has a
 * revision.
 */
export function wideStart(wide: Wide): Int32Array {
  const { problem: chosen, layout } = wide;
  useWide(wide);
  read(wide, new Int32Array(layout.words), 0);
  clear();
  begin();
  put(f.REPLICAS, chosen.replicas);
  put(f.PARTITION, chosen.partition);
  put(f.ON_DELETE, Number(chosen.onDelete));
  put(f.NO_ROLLING_UPDATE_BLOCK, Number(chosen.noRollingUpdateBlock));
  put(f.FAULTS, Math.abs(chosen.faults));
  put(f.QUEUED, Number(!chosen.settled));
  [f.SET_UID, f.SET_VERSION, f.GENERATION].forEach((field) => put(field, 1));
  put(f.CURRENT_REVISION, f.NO_REVISION);
  put(f.STATUS_UPDATE_REVISION, f.NO_REVISION);
  if (chosen.settled || chosen.templates > 1) startStatus(chosen.settled ? chosen.replicas : 0);
  for (let i = 0; i < chosen.replicas && chosen.settled; i++) startOrdinal(chosen, i);
  showEverything();
  const row = successorRows().slice(0, layout.words);
  clear();
  return row;
}

function startStatus(replicas: number): void {
  put(f.revisionNumber(0), 1);
  put(f.revisionOwner(0), SET_UID);
  put(f.revisionVersion(0), 1);
  [f.CURRENT_REPLICAS, f.STATUS_REPLICAS, f.STATUS_READY, f.STATUS_AVAILABLE, f.STATUS_UPDATED].forEach((field) =>
    put(field, replicas),
  );
  put(f.CURRENT_REVISION, 0);
  put(f.STATUS_UPDATE_REVISION, 0);
  put(f.OBSERVED_GENERATION, 1);
}

function startOrdinal(chosen: Problem, i: number): void {
  put(f.phase(i), f.RUNNING);
  put(f.ready(i), 1);
  put(f.available(i), 1);
  put(f.podOwner(i), SET_UID);
  put(f.podUid(i), SET_UID + 1 + i);
  put(f.podVersion(i), 1);
  for (let k = i * chosen.claims; k < (i + 1) * chosen.claims; k++) {
    put(f.claim(k), f.CLAIM_BOUND);
    put(f.claimData(k), 1);
    put(f.claimVersion(k), 1);
    if (chosen.whenDeletedDelete) put(f.claimReference(k, 0), referenceOf(NAMES_SET, 0, SET_UID, 1, 1));
  }
}

/**
 * The steps that this code takes from a row, settled. The code writes successors with `begin` and `end`. Call `useWide`
 * first.
 */
export function stepsOf(wide: Wide, row: Int32Array, actor: () => void): WideStep[] {
  clear();
  read(wide, row, 0);
  actor();
  for (let index = 0; index < successors(); index++) {
    select(index);
    settle(wide);
  }
  const { words } = wide.layout;
  const stepAt = (index: number): WideStep => ({
    label: successorLabels()[index],
    row: successorRows().slice(index * words, (index + 1) * words),
  });
  const steps = Array.from({ length: successors() }, (_, index) => stepAt(index));
  clear();
  return steps;
}

/** Every possible step, including a sync while the set is not queued. */
export function wideStepsOf(wide: Wide, row: Int32Array): WideStep[] {
  useWide(wide);
  return stepsOf(wide, row, () => {
    wholeSync();
    environment(wide);
  });
}

function environment({ problem: chosen }: Wide): void {
  for (let i = 0; i < chosen.slots; i++) {
    if (chosen.staleCaches) refreshPod(i);
    for (let k = i * chosen.claims; k < (i + 1) * chosen.claims; k++) {
      if (chosen.staleClaims) refreshClaim(k);
      bindClaim(k);
      collectByUid(k);
      protectClaim(i, k);
    }
    schedule(i);
    kubelet(i);
    if (chosen.minReady) time(i);
    if (chosen.faults !== 0) podFaults(i);
  }
  if (chosen.staleCaches) refreshSet();
  if (chosen.staleClaims) for (let r = 0; r < chosen.templates; r++) refreshRevision(r);
  if (chosen.edits.length > 0) scriptedEdit();
  if (chosen.freeEdits) freeEdits();
}

/** Sets the wanted template to the one in the cache. A revision and its bytes have the number of their template. */
function prepareSync(): void {
  world.wantedBytes = get(f.VIEW_TEMPLATE);
  revisionNamed.fill(get(f.VIEW_TEMPLATE));
}

/** The controller takes the set from its queue, or a resync triggers a sync without an event. */
export function wholeSync(): void {
  prepareSync();
  const queued = get(f.QUEUED) === 1;
  begin();
  sync(EVERY_WRITE);
  noteOwnStatus();
  if (queued || !unchanged()) end(label(queued ? CONTROLLER : RESYNC, 0, 0));
}

/** The consistency store of 1.36: the next sync waits until the cache shows the status that this one wrote. */
function noteOwnStatus(): void {
  if (now(f.SET_VERSION) !== get(f.SET_VERSION)) put(f.UNSEEN_SET, 1);
}

/**
 * Syncs in which one write and all later ones fail, because the controller dies or the API server stops answering. The
 * label's choice is the number of the first failed write.
 */
export function cutSyncs(wide: Wide, row: Int32Array): WideStep[] {
  useWide(wide);
  const total = writesOfSync(wide, row);
  return total.flatMap((_, made) =>
    stepsOf(wide, row, () => {
      if (get(f.FAULTS) === 0) return;
      withErrors(allBut(total.slice(0, made)), () => faultySync(made));
    }),
  );
}

/** Syncs in which the API server answers one write with an error. The label's choice is the number of that write. */
export function refusedSyncs(wide: Wide, row: Int32Array, answer: Answer = FAILED): WideStep[] {
  useWide(wide);
  const total = writesOfSync(wide, row);
  return total.flatMap((each, index) =>
    total.indexOf(each) < index
      ? []
      : stepsOf(wide, row, () => {
          if (get(f.FAULTS) === 0) return;
          withErrors([{ kinds: 1 << kindOf(each), object: objectOfWrite(each), answer, times: 1 }], () =>
            faultySync(index),
          );
        }),
  );
}

/** The writes of an uninterrupted sync. */
function writesOfSync(wide: Wide, row: Int32Array): number[] {
  clear();
  read(wide, row, 0);
  prepareSync();
  begin();
  sync(EVERY_WRITE);
  return Array.from({ length: writes() }, (_, index) => write(index));
}

function faultySync(made: number): void {
  prepareSync();
  begin();
  sync(EVERY_WRITE);
  noteOwnStatus();
  put(f.QUEUED, 1);
  put(f.FAULTS, get(f.FAULTS) - 1);
  end(label(FAULT_INTERRUPTED, 0, made));
}

/** Planned errors for all writes except these. */
function allBut(done: readonly number[]): PlannedError[] {
  const kinds = Array.from({ length: ADOPT_REVISION }, (_, k) => k + 1);
  const mixed = kinds.filter((kind) => done.some((each) => kindOf(each) === kind));
  const bits = kinds.filter((kind) => !mixed.includes(kind)).reduce((all, kind) => all | (1 << kind), 0);
  const refused = { answer: FAILED, times: EVERY_WRITE };
  const objects = [...Array(Math.max(problem.slots, problem.slots * problem.claims, problem.templates)).keys()];
  const isDone = (kind: number, object: number) =>
    done.some((each) => kindOf(each) === kind && objectOfWrite(each) === object);
  return [
    { kinds: bits, object: ANY, ...refused },
    ...mixed.flatMap((kind) =>
      objects.filter((object) => !isDone(kind, object)).map((object) => ({ kinds: 1 << kind, object, ...refused })),
    ),
  ];
}

/** The cache catches up with one claim, which does not queue the set. */
export function refreshClaim(k: number): void {
  if (get(f.viewClaimVersion(k)) === get(f.claimVersion(k))) return;
  begin();
  showClaim(k);
  put(f.UNSEEN_CLAIMS, 0);
  end(label(CACHE, k, SHOWS_CLAIM));
}

export function refreshRevision(r: number): void {
  if (get(f.viewRevisionVersion(r)) === get(f.revisionVersion(r))) return;
  begin();
  showRevision(r);
  end(label(CACHE, problem.slots + 2, r));
}

/** Whether an object with the UID of this reference exists (garbagecollector.go:isDangling). */
const exists = (reference: number): boolean => {
  switch (namesOf(reference)) {
    case NAMES_SET:
      return uidOf(reference) === get(f.SET_UID);
    case NAMES_POD:
      return (
        get(f.phase(podOfReference(reference))) !== f.ABSENT &&
        get(f.podUid(podOfReference(reference))) === uidOf(reference)
      );
    case NAMES_OTHER:
      return true;
    default:
      return false;
  }
};

/**
 * The garbage collector deletes a claim that has owners, all of which are gone
 * (garbagecollector.go:attemptToDeleteItem).
 */
export function collectByUid(k: number): void {
  if (get(f.claim(k)) === f.CLAIM_ABSENT || get(f.claimDeleting(k)) === 1) return;
  const owners = referencesOf(k);
  if (owners.length === 0 || owners.some(exists)) return;
  begin();
  put(f.claimDeleting(k), 1);
  end(label(COLLECTOR, k, 0));
}

const referencesOf = (k: number): number[] =>
  Array.from({ length: f.MAX_REFERENCES }, (_, j) => get(f.claimReference(k, j))).filter(
    (reference) => reference !== 0,
  );

/** Gives changed objects a version and new ones a UID, and updates the caches that cannot lag. */
function settle({ problem: { slots, claims, templates, staleCaches, staleClaims, faults } }: Wide): void {
  settleSet();
  for (let p = 0; p < slots; p++) settlePod(p);
  for (let k = 0; k < slots * claims; k++) settleClaim(k);
  for (let r = 0; r < templates; r++) settleRevision(r, templates);
  if (faults < 0) put(f.FAULTS, 1);
  if (!staleCaches) {
    showEverything();
  } else if (!staleClaims) {
    for (let k = 0; k < slots * claims; k++) showClaim(k);
    for (let r = 0; r < templates; r++) showRevision(r);
  }
}

const changed = (...fields: number[]): boolean => fields.some((field) => get(field) !== now(field));

function settleSet(): void {
  const spec = changed(f.REPLICAS, f.PARTITION, f.TEMPLATE, f.ON_DELETE, f.NO_ROLLING_UPDATE_BLOCK);
  if (spec) put(f.GENERATION, now(f.GENERATION) + 1);
  if ((spec || changed(f.CURRENT_REVISION)) && !changed(f.SET_VERSION)) put(f.SET_VERSION, now(f.SET_VERSION) + 1);
}

function settlePod(p: number): void {
  if (problem.minReady === 0) put(f.available(p), now(f.ready(p)));
  // A pod becomes available when time passes, without a new version.
  const altered = changed(f.phase(p), f.ready(p), f.deleting(p), f.revision(p));
  if (altered && !changed(f.podVersion(p))) put(f.podVersion(p), now(f.podVersion(p)) + 1);
  if (now(f.phase(p)) !== f.ABSENT && now(f.podUid(p)) >= FIRST_NEW_UID) giveUid(p);
  if (now(f.phase(p)) === f.ABSENT) [f.podOwner(p), f.podUid(p)].forEach((field) => put(field, 0));
  // The cached pod has the time at which it became ready, so the controller sees without an update that it is
  // available.
  const passed = changed(f.available(p)) && now(f.available(p)) === 1;
  if (passed && now(f.viewReady(p)) === 1 && now(f.viewPodUid(p)) === now(f.podUid(p))) put(f.viewAvailable(p), 1);
}

/** A sync gives new pods temporary UIDs from MAX_UID down (apiserver.ts:createPod). */
const FIRST_NEW_UID = MAX_UID - f.STRIDE;

/** Replaces a temporary UID by the lowest one above all that pods and references still have. */
function giveUid(p: number): void {
  const made = now(f.podUid(p));
  let largest = SET_UID;
  const remember = (uid: number) => {
    if (uid < FIRST_NEW_UID && uid > largest) largest = uid;
  };
  for (let q = 0; q < problem.slots; q++) [f.podUid(q), f.viewPodUid(q)].forEach((field) => remember(now(field)));
  for (let k = 0; k < problem.slots * problem.claims; k++) {
    for (let j = 0; j < f.MAX_REFERENCES; j++)
      [f.claimReference(k, j), f.viewClaimReference(k, j)].forEach((field) => remember(uidOf(now(field))));
  }
  put(f.podUid(p), largest + 1);
  if (now(f.viewPodUid(p)) === made) put(f.viewPodUid(p), largest + 1);
}

function settleClaim(k: number): void {
  if (now(f.claim(k)) === f.CLAIM_ABSENT) for (let j = 0; j < f.MAX_REFERENCES; j++) put(f.claimReference(k, j), 0);
  if (changed(f.claim(k), f.claimDeleting(k)) && !changed(f.claimVersion(k)))
    put(f.claimVersion(k), now(f.claimVersion(k)) + 1);
}

/** A revision that was just made is the youngest. */
function settleRevision(r: number, templates: number): void {
  if (get(f.revisionNumber(r)) !== 0 || now(f.revisionNumber(r)) === 0) return;
  const ages = Array.from({ length: templates }, (_, other) =>
    Math.max(now(f.revisionAge(other)), now(f.viewRevisionAge(other))),
  );
  put(f.revisionAge(r), 1 + Math.max(...ages));
}

function showEverything(): void {
  showSet();
  put(f.UNSEEN_SET, 0);
  for (let p = 0; p < problem.slots; p++) {
    showPod(p);
    put(f.unseenPod(p), 0);
  }
  for (let k = 0; k < problem.slots * problem.claims; k++) showClaim(k);
  for (let r = 0; r < problem.templates; r++) showRevision(r);
}

/** A field of a wide row, from outside a step. */
export const valueIn = ({ layout }: Wide, row: Int32Array, field: number): number => fieldOf(layout, row, 0, field);
