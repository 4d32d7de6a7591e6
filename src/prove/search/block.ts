import { type FirstStates, type Monitor, firstStatesLength, observerOf } from './monitor';
import { kernel, numbers } from '../../cluster/kernel';
import { ENDS, HEAP, LABELS, MOST_STATES_OF_A_BATCH, STEP_ENDS, SUCCESSORS } from '../../cluster/kernel-code';
import { takeSteps, waiting } from '../../cluster/learned';
import type { Model } from '../../cluster/model';
import { capacity } from '../../cluster/row';

/** The most states of a block. */
export const BLOCK_STATES = MOST_STATES_OF_A_BATCH;
/** The size of a block in numbers: room for 128 successors of each state, if rows have three words. */
export const BLOCK_NUMBERS = 1 << 17;

/** The numbers at the start of a block. */
export const FIRST = 0;
export const COUNT = 1;
/** The actors whose steps are taken, as bits. */
export const ONLY = 2;
/** 1 once the block has all successors. */
export const IS_WHOLE = 3;
const HEADER = 4;

/** Consecutive states of a search and their successors, in memory that threads can share. */
export interface Block {
  readonly header: Int32Array;
  readonly rows: Int32Array;
  readonly firstStates: FirstStates;
  /** For each state, the end of its successors. */
  readonly ends: Int32Array;
  /** For each state, the number of its steps, with those that are not taken. */
  readonly steps: Int32Array;
  readonly labels: Int32Array;
  readonly successors: Int32Array;
}

/** The parts of a block in this memory. */
export function blockIn(memory: Int32Array, { layout: { words } }: Model, monitors: readonly Monitor[]): Block {
  let used = 0;
  const next = (length: number): Int32Array => memory.subarray(used, (used += length));
  const header = next(HEADER);
  const rows = next(BLOCK_STATES * words);
  const firstStates = next(firstStatesLength(monitors));
  const [ends, steps] = [next(BLOCK_STATES), next(BLOCK_STATES)];
  const labels = next(Math.floor((memory.length - used) / (words + 1)));
  return { header, rows, firstStates, ends, steps, labels, successors: next(labels.length * words) };
}

/**
 * Writes the successors of a block, if there is room. A thread shows each learned step to the monitors only once, so it
 * has to expand the blocks of a search in their order.
 *
 * @param address where the kernel has the rows of the block. By default they are copied to a kernel without a search
 */
export function expandBlock(block: Block, model: Model, monitors: readonly Monitor[], address?: number): void {
  const { header } = block;
  const { words } = model.layout;
  kernel();
  if (address === undefined) numbers().set(block.rows, HEAP >> 2);
  const observe = observerOf(monitors, block.firstStates.fill(-1), header[FIRST]);
  for (let from = 0, written = 0; from < header[COUNT];) {
    const end = takeSteps(model, address ?? HEAP, from, header[COUNT], { observe, only: header[ONLY] });
    const memory = numbers();
    if (written + waiting() > block.labels.length) return;
    for (let n = 0, before = 0; from + n < end; n++) {
      block.ends[from + n] = written + memory[(ENDS >> 2) + n];
      block.steps[from + n] = memory[(STEP_ENDS >> 2) + n] - before;
      before = memory[(STEP_ENDS >> 2) + n];
      // This state might not fit into a batch that begins elsewhere.
      if (block.steps[from + n] > capacity() >> 1) return;
    }
    block.labels.set(memory.subarray(LABELS >> 2, (LABELS >> 2) + waiting()), written);
    block.successors.set(memory.subarray(SUCCESSORS >> 2, (SUCCESSORS >> 2) + waiting() * words), written * words);
    written += waiting();
    from = end;
  }
  header[IS_WHOLE] = 1;
}
