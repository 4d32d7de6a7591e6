import { join } from 'path';
import { codeDigest, readEntry, sha256, writeEntry } from './entries';
import { keepWithin, namesIn } from './keep-within';
import { type RunCache, openRuns } from './runs';
import { TOOL_VERSION } from '../base/version';
import type { Recall } from '../prove/question/explorer';
import type { Outcome } from '../prove/search';
import { outcomeIn, outcomeText } from '../prove/search/outcome';

/**
 * Outcomes of explorations, kept between runs. The key covers everything that an outcome depends on, so an entry is
 * never stale.
 */
export interface OutcomeCache {
  readonly read: (shape: string) => Outcome | undefined;
  readonly write: (shape: string, outcome: Outcome) => void;
  readonly recall: Recall;
  /** The outputs of whole runs. */
  readonly runs: RunCache;
  /** Deletes old entries beyond the size limit. */
  readonly close: () => void;
}

/** Increase it when the format of outcomes changes. */
const FORMAT = 1;
/** The size limit, which holds some ten thousand shapes; the oldest entries are deleted first. */
const MAX_CACHE_BYTES = 128 * 2 ** 20;
/** The folders of code that decide an outcome. */
const CODE = ['cluster', 'prove'];
const ENTRY = /^[0-9a-f]{62}(\.[0-9a-f-]{36}\.tmp)?$/;

/**
 * An entry's name is the digest of the shape, the tool's version and its code. An unreadable entry is explored again.
 */
export function openCache(folder: string, maxBytes = MAX_CACHE_BYTES): OutcomeCache {
  let code: string | undefined;
  const fileOf = (shape: string): string => {
    code ??= codeDigest(CODE);
    const name = sha256(JSON.stringify([FORMAT, TOOL_VERSION, code, shape]));
    return join(folder, name.slice(0, 2), name.slice(2));
  };
  let written = false;
  const write = (key: string, text: string): void => {
    written = true;
    writeEntry(fileOf(key), text);
  };
  return {
    recall: (key, make) => {
      const found = readEntry(fileOf(key));
      if (found !== undefined) return found;
      const text = make();
      write(key, text);
      return text;
    },
    read: (shape) => outcomeOf(readEntry(fileOf(shape))),
    write: (shape, outcome) => write(shape, outcomeText(outcome)),
    runs: openRuns(join(folder, 'runs'), maxBytes / 4),
    close: () => {
      if (!written) return;
      written = false;
      keepWithin(
        namesIn(folder)
          .filter((name) => /^[0-9a-f]{2}$/.test(name))
          .map((name) => join(folder, name)),
        ENTRY,
        maxBytes,
      );
    },
  };
}

function outcomeOf(text: string | undefined): Outcome | undefined {
  try {
    return text === undefined ? undefined : outcomeIn(text);
  } catch {
    return undefined;
  }
}
