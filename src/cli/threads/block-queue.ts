import { BROKEN, CLOSED, OPEN, type QueueMemory, STATE } from './queue-state';
import { type Model, modelOf } from '../../cluster/model';
import { monitorsFor } from '../../prove/question/guarantees';
import { BLOCK_NUMBERS, blockIn, expandBlock } from '../../prove/search/block';
import type { Monitor } from '../../prove/search/monitor';
import type { BlockQueue, SharedSearch } from '../../prove/search/shared-steps';

const BLOCKS = 32;

// The counters after `STATE`.
const APPENDED = 1;
/** The number of blocks that a thread has begun to expand. */
const TAKEN = 2;
/** Counts the searches. */
const SEARCH = 3;
const TEXT_LENGTH = 4;
/** For each place in the ring, the number of the last block that was expanded there, plus one. */
const EXPANDED = 5;
const TEXT = EXPANDED + BLOCKS;
const RING = 4096;

/** Smaller searches end before another thread has learned their steps. */
const LARGE_SEARCH = 250_000;
/** Milliseconds after which a waiting thread looks whether it still has a reason to wait. */
const PATIENCE = 10;

export const newQueueMemory = (): QueueMemory =>
  new Int32Array(new SharedArrayBuffer(4 * (RING + BLOCKS * BLOCK_NUMBERS)));

export const isLarge = (states: number): boolean => states >= LARGE_SEARCH;

const blockAt = (memory: QueueMemory, block: number): Int32Array =>
  memory.subarray(RING + (block % BLOCKS) * BLOCK_NUMBERS, RING + ((block % BLOCKS) + 1) * BLOCK_NUMBERS);

const textIn = (memory: QueueMemory): Uint8Array => new Uint8Array(memory.buffer, 4 * TEXT, 4 * (RING - TEXT));

/** Expands the first block that no thread has taken. Returns false if there is none. */
function expandNext(memory: QueueMemory, expand: (block: Int32Array) => void): boolean {
  for (;;) {
    const block = Atomics.load(memory, TAKEN);
    if (block >= Atomics.load(memory, APPENDED)) return false;
    if (Atomics.compareExchange(memory, TAKEN, block, block + 1) !== block) continue;
    try {
      expand(blockAt(memory, block));
    } catch {
      // The block is not whole, so the search goes on alone, and reports the error if it recurs.
    }
    Atomics.store(memory, EXPANDED + (block % BLOCKS), block + 1);
    Atomics.notify(memory, EXPANDED + (block % BLOCKS));
    return true;
  }
}

/** Undefined if another search has the queue. */
export function openQueue(memory: QueueMemory, search: SharedSearch): BlockQueue | undefined {
  if (Atomics.load(memory, STATE) !== CLOSED) return undefined;
  const text = Buffer.from(JSON.stringify(search));
  if (text.length > textIn(memory).length) return undefined;
  if (Atomics.compareExchange(memory, STATE, CLOSED, OPEN) !== CLOSED) return undefined;
  textIn(memory).set(text);
  memory[TEXT_LENGTH] = text.length;
  Atomics.add(memory, SEARCH, 1);
  let first = Atomics.load(memory, APPENDED);

  const waitFor: BlockQueue['waitFor'] = (position, expand) => {
    const at = EXPANDED + ((first + position) % BLOCKS);
    for (let last = Atomics.load(memory, at); last !== first + position + 1; last = Atomics.load(memory, at)) {
      if (Atomics.load(memory, STATE) === BROKEN) return false;
      if (!expandNext(memory, expand)) Atomics.wait(memory, at, last, PATIENCE);
    }
    return true;
  };
  return {
    waitFor,
    append: (write) => {
      const block = Atomics.load(memory, APPENDED);
      if (block - first === BLOCKS) return false;
      write(blockAt(memory, block));
      Atomics.store(memory, APPENDED, block + 1);
      Atomics.notify(memory, APPENDED, 1);
      return true;
    },
    shift: () => {
      first++;
    },
    close: () => {
      // No thread may still read this search when the next one is written.
      for (let position = 0; first + position < Atomics.load(memory, APPENDED); position++) waitFor(position, () => {});
      Atomics.compareExchange(memory, STATE, OPEN, CLOSED);
    },
  };
}

/** Expands the blocks of other threads' searches. This thread must not be within a search of its own. */
export function helpWhile(memory: QueueMemory, isIdle: () => boolean): void {
  let known: { readonly number: number; readonly model: Model; readonly monitors: readonly Monitor[] } | undefined;
  const expand = (block: Int32Array): void => {
    const number = Atomics.load(memory, SEARCH);
    if (known?.number !== number) {
      const text = Buffer.from(textIn(memory).subarray(0, memory[TEXT_LENGTH])).toString();
      const search = JSON.parse(text) as SharedSearch;
      known = { number, model: modelOf(search.problem), monitors: monitorsFor(search.guarantees) };
    }
    expandBlock(blockIn(block, known.model, known.monitors), known.model, known.monitors);
  };
  while (isIdle()) {
    const appended = Atomics.load(memory, APPENDED);
    if (!expandNext(memory, expand)) Atomics.wait(memory, APPENDED, appended, PATIENCE);
  }
}
