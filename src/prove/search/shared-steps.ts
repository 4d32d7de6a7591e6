import { BLOCK_STATES, type Block, COUNT, FIRST, IS_WHOLE, ONLY, blockIn, expandBlock } from './block';
import type { FirstStates, Monitor } from './monitor';
import { type StateTable, rowsAt } from './state-table';
import { numbers } from '../../cluster/kernel';
import { ENDS, LABELS, SUCCESSORS } from '../../cluster/kernel-code';
import { forgetSteps, setWaiting } from '../../cluster/learned';
import type { Model } from '../../cluster/model';
import type { Problem } from '../../cluster/problem';
import { capacity } from '../../cluster/row';

/**
 * Several threads for one search. Most of its time goes into the steps of states, which depend on nothing but their
 * rows. So any thread may expand a block of states ahead of time. Only the searching thread inserts successors, in the
 * order and in the batches of a search that it runs alone. So no result depends on the number of threads.
 */

/** A queue of blocks that other threads help to expand. */
export interface BlockQueue {
  /** Appends a block, which `write` fills. Returns false if the queue is full. */
  append(write: (memory: Int32Array) => void): boolean;
  /**
   * Waits until the block at this position is expanded, and expands free ones meanwhile.
   *
   * @returns false if a thread has died
   */
  waitFor(position: number, expand: (memory: Int32Array) => void): boolean;
  /** Removes the first block. */
  shift(): void;
  /** Leaves the queue to another search. */
  close(): void;
}

/** All that another thread has to know of a search. */
export interface SharedSearch {
  readonly problem: Problem;
  readonly guarantees: readonly string[];
}

/** Called once a batch, until it returns a queue. */
export type OpenQueue = (search: SharedSearch, states: number) => BlockQueue | undefined;

export interface SharedSteps {
  /**
   * Does what `takeSteps` does, if other threads help. Otherwise it returns undefined.
   *
   * @param limit the end of the states that will be expanded next, by the same actors
   */
  take(first: number, last: number, limit: number, only: number): number | undefined;
  close(): void;
}

/** Longer rows leave too little room for their successors in a block. */
const MOST_WORDS = 64;

export function sharedSteps(
  model: Model,
  monitors: readonly Monitor[],
  found: StateTable,
  firstStates: FirstStates,
  open: OpenQueue,
): SharedSteps {
  const { words } = model.layout;
  const search = { problem: model.problem, guarantees: monitors.map(({ guarantee }) => guarantee) };
  const blocks: Block[] = [];
  let queue: BlockQueue | undefined;
  let isAlone = words > MOST_WORDS;

  const addressOf = (state: number): number => rowsAt(found) + 4 * words * state;
  const expand = (memory: Int32Array): void => {
    const block = blockIn(memory, model, monitors);
    expandBlock(block, model, monitors, addressOf(block.header[FIRST]));
  };
  const append = (first: number, count: number, only: number): boolean =>
    queue!.append((memory) => {
      const block = blockIn(memory, model, monitors);
      block.header[FIRST] = first;
      block.header[COUNT] = count;
      block.header[ONLY] = only;
      block.header[IS_WHOLE] = 0;
      block.rows.set(numbers().subarray(addressOf(first) >> 2, addressOf(first + count) >> 2));
      blocks.push(block);
    });
  const close = (): void => {
    queue?.close();
    queue = undefined;
    isAlone = true;
  };

  return {
    close,
    take: (first, last, limit, only) => {
      if (!isAlone) queue ??= open(search, found.states);
      if (queue === undefined) return undefined;
      // A block that is not full is appended only when it is needed: more states may be found before.
      let next = blocks.length === 0 ? first : endOf(blocks.at(-1)!);
      while (next < last || next + BLOCK_STATES <= limit) {
        if (!append(next, Math.min(BLOCK_STATES, limit - next), only)) break;
        next = endOf(blocks.at(-1)!);
      }
      const needed = blocks.filter(({ header }) => header[FIRST] < last);
      if (!needed.every(({ header }, position) => queue!.waitFor(position, expand) && header[IS_WHOLE] === 1)) {
        close();
        // The monitors have to see the steps of the blocks that are dropped again.
        forgetSteps(model);
        return undefined;
      }
      const end = copyBatch(needed, first, last, words, firstStates);
      for (; blocks.length > 0 && endOf(blocks[0]) <= end; blocks.shift()) queue.shift();
      return end;
    },
  };
}

const endOf = ({ header }: Block): number => header[FIRST] + header[COUNT];

/**
 * Writes the successors of a batch into the kernel's memory, and ends the batch where the kernel would.
 *
 * @returns the first state after the batch
 */
function copyBatch(blocks: readonly Block[], first: number, last: number, words: number, seen: FirstStates): number {
  const memory = numbers();
  const enough = capacity() >> 1;
  let state = first;
  let steps = 0;
  let written = 0;
  for (const block of blocks) {
    const offset = block.header[FIRST];
    const begun = state;
    const from = state > offset ? block.ends[state - offset - 1] : 0;
    for (const end = Math.min(last, endOf(block)); state < end && steps < enough; state++) {
      memory[(ENDS >> 2) + state - first] = written + block.ends[state - offset] - from;
      steps += block.steps[state - offset];
    }
    if (state === begun) break;
    const to = block.ends[state - offset - 1];
    memory.set(block.labels.subarray(from, to), (LABELS >> 2) + written);
    memory.set(block.successors.subarray(from * words, to * words), (SUCCESSORS >> 2) + written * words);
    written += to - from;
    for (let n = 0; n < seen.length; n++) {
      if (seen[n] < 0 && block.firstStates[n] < state) seen[n] = block.firstStates[n];
    }
  }
  setWaiting(written);
  return state;
}
