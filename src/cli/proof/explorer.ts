import { cacheFolderIn } from '../../cache/folder';
import { knownOutcome, recallKnown } from '../../cache/known';
import type { RunCache } from '../../cache/runs';
import type { Explorer, Stop } from '../../prove/question/explorer';
import { shapeText } from '../../prove/question/shape';
import type { Outcome } from '../../prove/search';
import { type BoundFlags, boundsIn, stopAt } from '../flags/bounds';
import { wholeNumber } from '../flags/whole-number';
import type { Machine } from '../process/machine';
import { sharedWork } from '../threads/shared-work';

/** The flags as commander parses them. */
export interface ExplorerFlags extends BoundFlags {
  readonly workers?: string;
  /** A folder, or false for --no-cache. */
  readonly cache?: string | false;
}

/** The explorer of one run, and its statistics afterwards. */
export interface RunExplorer extends Explorer {
  readonly stop: Stop;
  /** The outputs of earlier runs, if there is a cache. */
  readonly runs?: RunCache;
  /** The number of outcomes that came from the cache, and the seconds since the run began. */
  readonly statistics: () => { readonly cached: number; readonly seconds: number };
  /** Whether every exploration ended by itself or at the limit of states, not by the clock, the memory or the user. */
  readonly isWhole: () => boolean;
  readonly close: () => void;
}

/** Takes each outcome from the cache if it is there; otherwise explores, and caches the outcome if it is final. */
export function explorerFor(flags: ExplorerFlags, machine: Machine): RunExplorer {
  const begun = machine.now();
  const bounds = boundsIn(flags, machine);
  const workers = flags.workers === undefined ? undefined : wholeNumber('--workers', flags.workers, 1);
  const folder = cacheFolderIn(flags.cache, machine.cacheFolder);
  const cache = folder === undefined ? undefined : machine.openCache(folder);
  const work = sharedWork(bounds, workers, machine);
  const isFresh = flags.cache === false;
  const read = (key: string): Outcome | undefined => (isFresh ? undefined : (knownOutcome(key) ?? cache?.read(key)));
  let cached = 0;
  let isWhole = true;
  return {
    recall: isFresh ? undefined : recallKnown(cache?.recall),
    ...(cache === undefined ? {} : { runs: cache.runs }),
    expect: (expected) => {
      const shapes = new Map(expected.map((shape) => [shapeText(shape), shape]));
      work.share(new Map([...shapes].filter(([key]) => read(key) === undefined)));
    },
    explore: (shape, stop, onProgress) => {
      const key = shapeText(shape);
      const known = read(key);
      if (known !== undefined) {
        cached++;
        return known;
      }
      const { outcome, whole } = work.explore(key, shape, stop, onProgress);
      if (whole) cache?.write(key, outcome);
      else isWhole = false;
      return outcome;
    },
    stop: stopAt(bounds, machine),
    statistics: () => ({ cached, seconds: (machine.now() - begun) / 1000 }),
    isWhole: () => isWhole,
    close: () => cache?.close(),
  };
}
