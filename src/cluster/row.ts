import { maskOf, shiftOf } from './layout';
import type { Layout } from './layout';
import { setConstants } from './model';
import type { Model } from './model';
import * as state from './module-state';
import { CAPACITY, DETAILS, OUTPUT_WORDS, inUse } from './module-state';

/**
 * The accessors between fields and bits: of the state that is being expanded (`get`), and of the successor that is
 * being written (`now`, `put`). Step functions are written field by field with them; module-state.ts has the buffers.
 */

// As constants of this module they are inlined. Read through the import, they make steps a third slower.
const { answered, base, bundle, cursor, details, firstSteps, labels, learning, mask, output, recorded } = state;
const { readBits, readSpans, setBits, shift, word, written } = state;

/**
 * Makes this the model that accessors and step functions work on, if it is not the one in use already. Functions that
 * are given a model call this first, so calls about different models can come in any order.
 */
export function use(model: Model): void {
  if (model.problem !== inUse.problem || model.layout !== inUse.layout) change(model);
}

function change({ problem, layout }: Model): void {
  // Successors that still wait have the old layout.
  cursor.count = 0;
  if (layout !== inUse.layout) copyLayout(layout);
  // If this throws, neither the old nor the new problem is in use.
  inUse.problem = undefined;
  setConstants(problem);
  inUse.problem = problem;
}

function copyLayout(layout: Layout): void {
  if (layout.words > OUTPUT_WORDS) {
    throw new RangeError(`a row of ${layout.words} words is longer than the ${OUTPUT_WORDS} that there is room for`);
  }
  inUse.layout = layout;
  word.set(layout.word);
  shift.set(layout.shift);
  mask.set(layout.mask);
  base.set(layout.base);
  bundle.set(layout.bundle);
  cursor.words = layout.words;
  cursor.room = Math.min(CAPACITY, Math.floor(OUTPUT_WORDS / layout.words));
}

/** Makes the row at this offset the state that steps start from. */
export function read(model: Model, rows: Int32Array, offset: number): void {
  use(model);
  cursor.source = rows;
  cursor.sourceOffset = offset;
}

/** A field of the state that the step starts from. */
export function get(field: number): number {
  if (learning.isOn) noteRead(field);
  return ((cursor.source[cursor.sourceOffset + word[field]] >>> shift[field]) & mask[field]) | base[field];
}

/** A field of the successor that is being written: the present content of the API server. */
export function now(field: number): number {
  if (learning.isOn && !isSet(field)) noteRead(field);
  return ((output[cursor.outputOffset + word[field]] >>> shift[field]) & mask[field]) | base[field];
}

/** Writes a field of the successor. A field without bits keeps its value. */
export function put(field: number, value: number): void {
  const at = cursor.outputOffset + word[field];
  const bits = mask[field];
  const by = shift[field];
  if (learning.isOn) noteSet(field);
  output[at] = (output[at] & ~(bits << by)) | ((value & bits) << by);
}

/** Begins a successor as a copy of the state. */
export function begin(): void {
  const { words, source, sourceOffset } = cursor;
  const to = cursor.count * words;
  for (let k = 0; k < words; k++) output[to + k] = source[sourceOffset + k];
  cursor.outputOffset = to;
  cursor.writes = 0;
  cursor.events = 0;
  if (learning.isOn) setBits.fill(0);
}

/** Keeps the successor. */
export function end(label: number): void {
  labels[cursor.count++] = label;
}

/** Whether the successor that is being written equals the state: a step that does nothing. */
export function unchanged(): boolean {
  const { words, source, sourceOffset, outputOffset } = cursor;
  for (let k = 0; k < words; k++) if (output[outputOffset + k] !== source[sourceOffset + k]) return false;
  return true;
}

/** Reading one field of an object counts as reading its whole bundle: fewer reads, with few more values. */
function noteRead(field: number): void {
  const bits = mask[field] << shift[field];
  if (bits === 0 || (readBits[word[field]] & bits) !== 0) return;
  const span = bundle[field];
  if (span === 0) {
    learning.isPossible = false;
    return;
  }
  readBits[word[field]] |= maskOf(span) << shiftOf(span);
  readSpans[learning.count++] = span;
}

const isSet = (field: number): boolean => (setBits[word[field]] & (mask[field] << shift[field])) !== 0;

function noteSet(field: number): void {
  noteRead(field);
  setBits[word[field]] |= mask[field] << shift[field];
}

/** Divides the steps of a group: all further ones are faults. */
export function beginFaults(): void {
  if (!learning.isOn) return;
  firstSteps.count = cursor.count;
  firstSteps.read.set(readBits);
}

/**
 * Takes steps, and notes which spans of the row decide them: `spanRead` lists them.
 *
 * @returns how many there are, or -1 if the steps cannot be learned
 */
export function spansReadBy(steps: () => void): number {
  learning.isOn = learning.isPossible = true;
  learning.count = 0;
  readBits.fill(0);
  setBits.fill(0);
  firstSteps.count = -1;
  try {
    steps();
    if (firstSteps.count < 0) beginFaults();
  } finally {
    learning.isOn = false;
  }
  return learning.isPossible ? learning.count : -1;
}

export const spanRead = (index: number): number => readSpans[index];

/** Sets the number of successors, after further ones have been written into the output directly. */
export function keep(total: number): void {
  cursor.count = total;
}

/** Makes a kept successor the one that `now` reads, for properties that compare it with the state. */
export function select(index: number): void {
  cursor.outputOffset = index * cursor.words;
  if (learning.isOn) setBits.fill(0);
}

/**
 * Whether the selected successor differs from the state in this field. Unlike `get` and `now`, this does not count as
 * reading the field: learned steps always change the same bits.
 */
export function changes(field: number): boolean {
  const { source, sourceOffset, outputOffset } = cursor;
  const difference = source[sourceOffset + word[field]] ^ output[outputOffset + word[field]];
  return ((difference >>> shift[field]) & mask[field]) !== 0;
}

/** Records one write to the API server. */
export function note(write: number): void {
  answered[cursor.writes] = 0;
  written[cursor.writes++] = write;
}

/** Records the answer to the last write. */
export function answer<Code extends number>(code: Code): Code {
  answered[cursor.writes - 1] = code;
  return code;
}

/**
 * Records a detail of the last write beyond its kind and object: the template of a pod, one of the references of a
 * claim, one of the counts of a status.
 */
export function detail(number: number, value: number): void {
  details[(cursor.writes - 1) * DETAILS + number] = value;
}

/** Records an event of the controller. */
export function recordEvent(event: number): void {
  recorded[cursor.events++] = event;
}

export const detailOf = (index: number, number: number): number => details[index * DETAILS + number];
export const answerTo = (index: number): number => answered[index];
export const events = (): number => cursor.events;
export const event = (index: number): number => recorded[index];

export const writes = (): number => cursor.writes;
export const write = (index: number): number => written[index];

/** How many successors of this layout there is room for: `CAPACITY`, unless rows are very wide. */
export const capacity = (): number => cursor.room;
/** The length of a row in words. */
export const rowWords = (): number => cursor.words;
export const successors = (): number => cursor.count;
export const successorRows = (): Int32Array => output;
export const successorLabels = (): Int32Array => labels;
export const clear = (): void => {
  cursor.count = 0;
};

/** A field of any row of a layout: for properties, tests and decoding, which look at rows from outside a step. */
export function fieldOf(layout: Layout, rows: Int32Array, offset: number, field: number): number {
  return ((rows[offset + layout.word[field]] >>> layout.shift[field]) & layout.mask[field]) | layout.base[field];
}
