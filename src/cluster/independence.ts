import { numbers } from './kernel';
import { INDEPENDENT, MOST_SLEEPING_GROUPS } from './kernel-code';
import { LEARNABLE_WORDS, firstSteps, readBits } from './module-state';
import { rowWords, successorRows, successors } from './row';

/**
 * Which steps are independent: neither changes what the other reads. They can be taken in any order, so the kernel need
 * not look all of them up (kernel/assembly/steps.ts). A group has two parts, the second of which are its faults. What a
 * part reads and changes is known from the steps that are learned so far.
 */

const TABLE = INDEPENDENT >> 2;
const PARTS = 2 * MOST_SLEEPING_GROUPS;
const reads = new Int32Array(PARTS * LEARNABLE_WORDS);
const writes = new Int32Array(reads.length);

export function forgetDependences(): void {
  reads.fill(0);
  writes.fill(0);
  // As long as nothing is known of a part, no state has taken its steps.
  numbers().fill(-1, TABLE, TABLE + PARTS);
}

/** Notes what the last run of a group read and changed, from the row at this offset. */
export function addDependences(group: number, rows: Int32Array, offset: number): void {
  if (group >= MOST_SLEEPING_GROUPS) return;
  const { count, read } = firstSteps;
  const isNew = addPart(2 * group, read, rows, offset, 0, count);
  if (addPart(2 * group + 1, readBits, rows, offset, count, successors()) || isNew) compareParts();
}

/** The same for some of its successors, and what decided them. Returns whether any of it is new. */
function addPart(part: number, read: Int32Array, rows: Int32Array, offset: number, from: number, to: number): boolean {
  const words = rowWords();
  const output = successorRows();
  let isNew = false;
  for (let k = 0, at = part * LEARNABLE_WORDS; k < words; k++, at++) {
    let changed = 0;
    for (let s = from; s < to; s++) changed |= rows[offset + k] ^ output[s * words + k];
    if ((read[k] & ~reads[at]) !== 0 || (changed & ~writes[at]) !== 0) isNew = true;
    reads[at] |= read[k];
    writes[at] |= changed;
  }
  return isNew;
}

/** Notes that the steps of a group are not learned: they may depend on everything. */
export function dependOnAll(group: number): void {
  const first = 2 * group * LEARNABLE_WORDS;
  if (group >= MOST_SLEEPING_GROUPS || reads[first] === -1) return;
  reads.fill(-1, first, first + 2 * LEARNABLE_WORDS);
  writes.fill(-1, first, first + 2 * LEARNABLE_WORDS);
  compareParts();
}

function compareParts(): void {
  const table = numbers();
  for (let a = 0; a < PARTS; a++) {
    let independent = 0;
    for (let b = 0; b < PARTS; b++) if (!disturbs(a, b) && !disturbs(b, a)) independent |= 1 << b;
    table[TABLE + a] = independent;
  }
}

/** Whether a step of one part can change what the other reads. */
function disturbs(part: number, other: number): boolean {
  const words = Math.min(rowWords(), LEARNABLE_WORDS);
  for (let k = 0; k < words; k++) {
    if ((writes[part * LEARNABLE_WORDS + k] & reads[other * LEARNABLE_WORDS + k]) !== 0) return true;
  }
  return false;
}
