import { Outcome, check } from '../search';
import { monitorsFor } from './guarantees';
import type { Stopped } from '../report';
import type { Shape } from './shape';
import { NoAddressSpace } from '../../cluster/webassembly';
import { UNEXPLORED } from '../search/outcome';
import type { OpenQueue } from '../search/shared-steps';

/** Called now and then with the number of states. */
export type OnProgress = (states: number) => void;
/** Called once a batch: the reason to stop, if there is one. */
export type Stop = () => Stopped | undefined;

/**
 * An outcome, and whether it is final: one that ended by itself or at its number of states can be cached; one stopped
 * by the clock cannot.
 */
export interface ShapeOutcome {
  readonly outcome: Outcome;
  readonly whole: boolean;
}

/** Stands between the prover and each exploration, so that an outcome can come from a cache or another thread. */
export interface Explorer {
  /** Announces the shapes that will be explored, as far as they are known. @default - is not called */
  readonly expect?: (shapes: readonly Shape[]) => void;
  readonly explore: (shape: Shape, stop: Stop, onProgress?: OnProgress) => Outcome;
  /** Keeps the text of another result that depends on the key alone. @default - it is made again */
  readonly recall?: Recall;
}

export type Recall = (key: string, make: () => string) => string;

/** Explores in this thread. */
export const EXPLORER: Explorer = {
  explore: (shape, stop, onProgress) => exploreShape(shape, stop, onProgress).outcome,
};

/** The outcome of a shape without an explored state. */
const emptyOutcome = (stopped: Stopped): ShapeOutcome => ({
  outcome: { ...UNEXPLORED, exploration: { ...UNEXPLORED.exploration, stopped } },
  whole: false,
});

export function exploreShape(
  { problem, guarantees, maxStates, reduces }: Shape,
  stop: Stop,
  onProgress?: OnProgress,
  openQueue?: OpenQueue,
): ShapeOutcome {
  let stopped: Stopped | undefined;
  const isOver = (): boolean => {
    stopped = stop();
    return stopped !== undefined;
  };
  // Memory may have been freed meanwhile; the other reasons remain.
  const before = stop();
  if (before !== undefined && before !== 'out of memory') return emptyOutcome(before);
  try {
    const outcome = check(problem, monitorsFor(guarantees), {
      maxStates,
      reduces,
      stop: isOver,
      ...(onProgress === undefined ? {} : { onProgress }),
      ...(openQueue === undefined ? {} : { openQueue }),
    });
    if (stopped === undefined) return { outcome, whole: outcome.exploration.stopped === undefined };
    // All states may be explored, and only the check for a sleeping controller missing.
    if (outcome.exploration.frontier === 0) return { outcome, whole: false };
    return { outcome: { ...outcome, exploration: { ...outcome.exploration, stopped } }, whole: false };
  } catch (error) {
    // A failed allocation is neither an error of the manifest nor of the tool.
    if (
      error instanceof NoAddressSpace ||
      (error instanceof RangeError && /allocation failed|array length/i.test(error.message))
    ) {
      return emptyOutcome('out of memory');
    }
    throw error;
  }
}
