import { addDependences, dependOnAll, forgetDependences } from './independence';
import { type Kernel, kernel, numbers } from './kernel';
import {
  ASKS,
  DONE,
  ENDS,
  HEAP,
  LABELS,
  LEAVES,
  LEAVES_ROOM,
  MOST_GROUPS,
  MOST_PLACES,
  ROOTS,
  SHORTCUTS,
  SHORTCUTS_OF,
  SHORTCUTS_ROOM,
  SHOWS,
  STOPPED,
  SUCCESSORS,
  TREES,
  TREES_ROOM,
} from './kernel-code';
import { actorOf } from './label';
import { maskOf, shiftOf, wordOf } from './layout';
import type { Model } from './model';
import { LEARNABLE_WORDS, cursor, firstSteps, problem } from './module-state';
import {
  capacity,
  clear,
  keep,
  read,
  rowWords,
  select,
  spanRead,
  spansReadBy,
  successorLabels,
  successorRows,
  successors,
  use,
} from './row';
import { initialStates, stepsOfGroup } from './step';

/**
 * Steps are learned once, and looked up from then on.
 *
 * The step functions are written to be read. For millions of states they are too slow: each field is found through
 * tables, each quantifier is a loop. But the few fields that a group of steps (step.ts) reads decide its result. So
 * each group is run once for each combination of their values, while `get` and `now` note the fields. A field that
 * `put` writes counts as read, so that the difference between state and successor is always the same.
 *
 * The next field that a deterministic function reads depends only on those before, so the notes of all runs make one
 * decision tree: read the first field, go to the child of its value, and so on, down to a leaf that lists the
 * successors as the bits in which they differ from the state. The tree is built only from runs of the step functions,
 * so walking it is exact for every problem (test/cluster/learned.test.ts compares both, successor by successor). The
 * kernel walks the trees (kernel/assembly/steps.ts), and stops at a combination that is not learned yet.
 *
 * The idea of remembering transitions by the part of the state that they depend on is LTSmin's (Blom, van de Pol,
 * Weber: LTSmin: Distributed and Symbolic Reachability, 2010); there the parts are declared, here they are observed.
 */

/** The most numbers that one run adds to a tree: a node for each bundle of a long row. */
const MOST_OF_A_RUN = 1 << 16;

// Addresses in the kernel's memory, as indices of numbers.
const LABEL = LABELS >> 2;
const SUCCESSOR = SUCCESSORS >> 2;
const ROOT = ROOTS >> 2;
const TREE = TREES >> 2;
const LEAF = LEAVES >> 2;
const STOP = STOPPED >> 2;

let treeEnd = 1;
let leavesEnd = 1;

/** A mask of actors. */
export const ALL_ACTORS = -1;

/** How many states were expanded, and how many runs of each group were learned. */
let statesExpanded = 0;
const learnedRuns = new Int32Array(MOST_GROUPS);
/** After this many runs, a group is learned further only while that saves time. */
const TRIAL = 4096;
/** Learning a run takes as long as this many runs without learning. */
const COST = 4;
/** The run count of a group that is no longer learned: more than there can be states. */
const NEVER = 0x3fffffff;

/** The number of successors in the kernel's memory that the caller has not taken yet. */
let waitingCount = 0;
export const waiting = (): number => waitingCount;
/** For successors that the caller has written there itself. */
export const setWaiting = (count: number): void => {
  waitingCount = count;
};
/** The number of steps of the states that were expanded last, with the skipped ones. */
let stepCount = 0;
export const stepsTaken = (): number => stepCount;

/** The model whose steps the trees contain, and the kernel in whose memory they are. */
let learned: Model | undefined;
let kernelInUse: Kernel | undefined;

/**
 * Looks at a step: `get` reads the state, and `now` the successor. It must depend on nothing else, because it is not
 * called again when a learned step is looked up.
 *
 * @param state the number of the first state with this step
 * @param isTaken false if the step is learned, but not taken from this state
 */
export type Observer = (label: number, state: number, isTaken: boolean) => void;

/** Makes this the model whose steps are learned and looked up. */
function useSteps(model: Model): void {
  use(model);
  const isLearned = model.problem === learned?.problem && model.layout === learned.layout && kernel() === kernelInUse;
  if (!isLearned) forgetSteps(model);
}

/** Begins to learn the steps of this model. */
export function forgetSteps(model: Model): void {
  kernelInUse = kernel();
  // Not the model itself: it may be a search, and would keep all of its states in memory.
  learned = { problem: model.problem, layout: model.layout };
  const memory = numbers();
  memory.fill(0, TREE, TREE + treeEnd);
  memory.fill(0, ROOT, ROOT + MOST_GROUPS);
  treeEnd = leavesEnd = 1;
  waitingCount = stepCount = 0;
  forgetShortcuts();
  forgetDependences();
  statesExpanded = 0;
  learnedRuns.fill(0);
}

/**
 * Begins with a model: its initial states wait, and no steps are learned yet.
 *
 * @returns false if there is no room for all initial states
 */
export function takeStarts(model: Model): boolean {
  forgetSteps(model);
  clear();
  const isComplete = initialStates(model);
  appendSuccessors();
  return isComplete;
}

export interface StepOptions {
  /** Sees every step that has not been taken since `takeStarts`. */
  readonly observe?: Observer;
  /**
   * Whether to leave out steps that lead to states found before (kernel/assembly/steps.ts), and all labels. All states
   * since `takeStarts` must be expanded like this, in their order. @default false
   */
  readonly skips?: boolean;
  /** The actors whose steps are taken, as bits. @default - all */
  readonly only?: number;
}

/**
 * Makes the kernel write the successors of the states from `first` on into its memory, where they wait: the same as
 * `successorsOf` writes, in the same order, as long as there is room.
 *
 * @param rows the address of the states in the kernel's memory, in bytes
 * @returns the first state that was not expanded
 */
export function takeSteps(
  model: Model,
  rows: number,
  first: number,
  last: number,
  { observe, skips = false, only = ALL_ACTORS }: StepOptions = {},
): number {
  useSteps(model);
  const words = rowWords();
  const enough = capacity() >> 1;
  const { step } = kernel();
  const memory = numbers();
  memory[STOP + 2] = memory[STOP + 3] = 0;
  let result = step(words, skips, only, rows, first, first, last, 0, problem.groups, enough);
  while (result === ASKS || result === SHOWS) {
    const state = memory[STOP];
    const group = memory[STOP + 1];
    waitingCount = memory[STOP + 2];
    stepCount = memory[STOP + 3];
    read(model, memory, (rows >>> 2) + state * words);
    clear();
    const steps = (): void => {
      stepsOfGroup(group);
      if (observe !== undefined) showSteps(state, only, observe);
    };
    const isLearned = result === SHOWS || takeUnlearned(group, only, steps);
    if (result === SHOWS) {
      steps();
      clear();
      memory[(memory[STOP + 4] >> 2) + 2] &= ~only;
    }
    // Nothing sleeps after the steps of this state so far, because those that were unknown may depend on them.
    const begun = state === first ? 0 : memory[(ENDS >> 2) + state - first - 1];
    if (skips) memory.fill(0, LABEL + begun, LABEL + waitingCount);
    memory[STOP + 2] = waitingCount;
    memory[STOP + 3] = stepCount;
    const next = isLearned ? group : group + 1;
    result = step(words, skips, only, rows, first, state, last, next, problem.groups, enough);
  }
  if (result !== DONE) throw tooMany();
  waitingCount = memory[STOP + 2];
  stepCount = memory[STOP + 3];
  statesExpanded += memory[STOP] - first;
  return memory[STOP];
}

/** Whether an actor is among these. */
const isAmong = (actorBits: number, label: number): boolean => ((actorBits >>> actorOf(label)) & 1) === 1;

/** Shows the successors of row.ts to an observer. */
function showSteps(state: number, only: number, observe: Observer): void {
  for (let i = 0; i < successors(); i++) {
    const label = successorLabels()[i];
    select(i);
    observe(label, state, isAmong(only, label));
  }
}

const tooMany = () => new RangeError(`a state has more than ${capacity()} successors, and there is no room for more`);

/** Writes the successors of one state of any array, as `successorsOf` does, but learns and looks them up. */
export function learnedSuccessorsOf(model: Model, rows: Int32Array, offset: number): void {
  const { words } = model.layout;
  kernel();
  numbers().set(rows.subarray(offset, offset + words), HEAP >> 2);
  takeSteps(model, HEAP, 0, 1);
  showWaiting();
}

/** Makes the waiting successors available through `successors` of row.ts. */
export function showWaiting(): void {
  use(learned!);
  const memory = numbers();
  successorRows().set(memory.subarray(SUCCESSOR, SUCCESSOR + waitingCount * rowWords()));
  successorLabels().set(memory.subarray(LABEL, LABEL + waitingCount));
  keep(waitingCount);
}

/** Appends the successors of row.ts to the waiting ones, if their actors are among these. */
function appendSuccessors(only = ALL_ACTORS): void {
  const memory = numbers();
  const words = rowWords();
  const rows = successorRows();
  const labels = successorLabels();
  const count = successors();
  if (stepCount + count > capacity()) throw tooMany();
  // Usually there are few successors, so creating a view would take longer than copying them.
  for (let i = 0; i < count; i++) {
    if (!isAmong(only, labels[i])) continue;
    const to = SUCCESSOR + waitingCount * words;
    for (let k = 0; k < words; k++) memory[to + k] = rows[i * words + k];
    memory[LABEL + waitingCount++] = labels[i];
  }
  stepCount += count;
  clear();
}

/**
 * Takes the steps of a group that has no leaf for the state that is being read, and learns them if that saves time.
 *
 * @returns whether they were learned; if not, the successors wait
 */
function takeUnlearned(group: number, only: number, steps: () => void): boolean {
  if (isWorthLearning(group) && learn(group, only, steps)) {
    clear();
    return true;
  }
  steps();
  appendSuccessors(only);
  dependOnAll(group);
  return false;
}

const isWorthLearning = (group: number): boolean =>
  rowWords() <= LEARNABLE_WORDS &&
  treeEnd < TREES_ROOM - MOST_OF_A_RUN &&
  (learnedRuns[group] < TRIAL || learnedRuns[group] * COST < statesExpanded);

/** Runs the group's steps, and adds this run to its tree. Returns false if that is not possible. */
function learn(group: number, only: number, steps: () => void): boolean {
  const { source: rows, sourceOffset: offset } = cursor;
  const spanCount = spansReadBy(steps);
  const leaf = spanCount < 0 ? 0 : writeLeaf(rows, offset, only);
  learnedRuns[group] = leaf === 0 ? NEVER : learnedRuns[group] + 1;
  if (leaf === 0) {
    clear();
    return false;
  }
  addDependences(group, rows, offset);
  const memory = numbers();
  let parent = ROOT + group;
  for (let n = 0; n < spanCount; n++) {
    const span = spanRead(n);
    addToShortcut(group, span);
    if (memory[parent] === 0) {
      memory[parent] = treeEnd;
      memory[TREE + treeEnd] = span;
      treeEnd += 2 + maskOf(span);
    }
    parent = TREE + memory[parent] + 1 + ((rows[offset + wordOf(span)] >>> shiftOf(span)) & maskOf(span));
  }
  memory[parent] = -leaf;
  if (spanCount === 0 && successors() === 0) memory[(SHORTCUTS_OF >> 2) + group * ENTRY] = NO_STEPS;
  return true;
}

/** Writes the successors into a leaf. Returns 0 if there is no room for them. */
function writeLeaf(rows: Int32Array, offset: number, only: number): number {
  const words = rowWords();
  const memory = numbers();
  const output = successorRows();
  const leaf = leavesEnd;
  if (leaf + 3 + successors() * (1 + words) > LEAVES_ROOM) return 0;
  memory[LEAF + leavesEnd++] = successors();
  memory[LEAF + leavesEnd++] = firstSteps.count;
  const notShown = leavesEnd++;
  memory[LEAF + notShown] = 0;
  for (let s = 0; s < successors(); s++) {
    if (!isAmong(only, successorLabels()[s])) memory[LEAF + notShown] |= 1 << actorOf(successorLabels()[s]);
    memory[LEAF + leavesEnd++] = successorLabels()[s];
    for (let k = 0; k < words; k++) memory[LEAF + leavesEnd++] = rows[offset + k] ^ output[s * words + k];
  }
  return leaf;
}

/*
 * Shortcuts past the trees, in which each read depends on the one before. If all spans that a group of steps has read
 * so far have few bits together, these bits are the index of the leaf in a second table. The kernel fills it when it
 * finds a leaf in the tree. When a group reads a further span, it gets a new, empty table.
 */
const MOST_SHORTCUT_BITS = 12;

const shortcutSpans = new Int32Array(MOST_GROUPS * MOST_PLACES);
/** How many spans a group reads, or one more than there is room for. */
const shortcutSpanCounts = new Int32Array(MOST_GROUPS);
/** The index at which the next table begins. */
let shortcutsEnd = 0;

// The entry of each group, in numbers: see SHORTCUTS_OF in kernel/assembly/memory.ts.
const ENTRY = 16;
/** In place of the address of a table: the group never has steps. */
const NO_STEPS = 1;
const MASKS = 1;
const WORDS = MASKS + MOST_PLACES;
const ROTATIONS = WORDS + MOST_PLACES;

function forgetShortcuts(): void {
  const memory = numbers();
  memory.fill(0, SHORTCUTS >> 2, (SHORTCUTS >> 2) + shortcutsEnd);
  memory.fill(0, SHORTCUTS_OF >> 2, (SHORTCUTS_OF >> 2) + MOST_GROUPS * ENTRY);
  shortcutSpanCounts.fill(0);
  shortcutsEnd = 0;
}

/** Gives the group a table of leaves for all spans that it reads, including this one. */
function addToShortcut(group: number, span: number): void {
  const first = group * MOST_PLACES;
  const count = shortcutSpanCounts[group];
  if (count > MOST_PLACES || shortcutSpans.subarray(first, first + count).includes(span)) return;
  shortcutSpanCounts[group]++;
  const entry = (SHORTCUTS_OF >> 2) + group * ENTRY;
  numbers().fill(0, entry, entry + ENTRY);
  if (count === MOST_PLACES) return;
  shortcutSpans[first + count] = span;
  let bits = 0;
  for (let n = 0; n <= count; n++) bits += widthOf(shortcutSpans[first + n]);
  if (bits > MOST_SHORTCUT_BITS || shortcutsEnd + (1 << bits) > SHORTCUTS_ROOM) return;
  writeEntry(entry, first, count + 1);
  shortcutsEnd += 1 << bits;
}

function writeEntry(entry: number, first: number, count: number): void {
  const memory = numbers();
  memory[entry] = SHORTCUTS + 4 * shortcutsEnd;
  for (let n = 0, bit = 0; n < count; n++) {
    const span = shortcutSpans[first + n];
    memory[entry + MASKS + n] = maskOf(span) << bit;
    memory[entry + WORDS + n] = 4 * wordOf(span);
    memory[entry + ROTATIONS + n] = (shiftOf(span) + (rowWords() === 2 ? 32 * wordOf(span) : 0) - bit) & 63;
    bit += widthOf(span);
  }
}

/** A mask is a run of ones. */
const widthOf = (span: number): number => 32 - Math.clz32(maskOf(span));
