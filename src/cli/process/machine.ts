import { totalmem } from 'os';
import type { OutcomeCache } from '../../cache/outcomes';
import type { Helpers, HelpersTask } from '../threads/helpers';

/** The clock, memory and threads of the machine: a parameter, so that tests can replace them. */
export interface Machine {
  /** Milliseconds of a monotonic clock. */
  readonly now: () => number;
  /** Bytes that this process uses. */
  readonly memoryUsed: () => number;
  /** Bytes that this process may use. */
  readonly memory: number;
  /** Whether the user has interrupted the run. */
  readonly interrupted: () => boolean;
  readonly processors: number;
  /** The default folder of the cache. Absent in CI, where a runner begins empty. */
  readonly cacheFolder?: string;
  readonly openCache: (folder: string) => OutcomeCache;
  /** Starts threads that explore. Absent in a single-threaded run. */
  readonly startHelpers?: (task: HelpersTask) => Helpers;
}

/** The memory limit of the container, where there is one (process.constrainedMemory reads control groups). */
export function availableMemory(): number {
  const constrained = process.constrainedMemory();
  return constrained > 0 ? Math.min(constrained, totalmem()) : totalmem();
}

/** Milliseconds, on a clock that all threads share. */
export const now = (): number => Number(process.hrtime.bigint() / 1_000_000n);
