import { brotliCompressSync, brotliDecompressSync } from 'zlib';
import { sha256 } from './entries';
import { MODEL, RESULTS } from './known-results';
import { once } from '../manifest/once';
import { EXPLORER, type Explorer, type Recall } from '../prove/question/explorer';
import { shapeText } from '../prove/question/shape';
import type { Outcome } from '../prove/search';
import { outcomeIn } from '../prove/search/outcome';

/**
 * The digest of the model, which projenrc/bundle.js writes into the package. Absent if the program runs from source.
 */
declare const MODEL_DIGEST: string | undefined;

/** Results by the digest of their key, which is the key of the cache (outcomes.ts). */
export type Results = ReadonlyMap<string, string>;

/** Hexadecimal digits. With 64 bits, no two of some thousand keys have the same digest. */
const DIGEST_LENGTH = 16;
const DIGESTS = new RegExp(`.{${DIGEST_LENGTH}}`, 'g');

export const digestOf = (key: string): string => sha256(key).slice(0, DIGEST_LENGTH);

/** One line for each text, compressed: the digests of all keys that have it, a space, and the text, which is JSON. */
export function packed(results: Results): string {
  const digests = new Map<string, string>();
  // Sorted, so that the order in which sets are proved does not change the package.
  for (const digest of [...results.keys()].sort()) {
    const text = results.get(digest)!;
    digests.set(text, (digests.get(text) ?? '') + digest);
  }
  const lines = [...digests.keys()].sort().map((text) => `${digests.get(text)} ${text}`);
  return brotliCompressSync(lines.join('\n')).toString('base64');
}

export function unpacked(packing: string): Results {
  const results = new Map<string, string>();
  for (const line of brotliDecompressSync(Buffer.from(packing, 'base64')).toString('utf8').split('\n')) {
    const end = line.indexOf(' ');
    const text = line.slice(end + 1);
    for (const digest of line.slice(0, end).match(DIGESTS)!) results.set(digest, text);
  }
  return results;
}

/** The results of ordinary sets, which come with the package. None if another model than this one made them. */
const results = once((): Results =>
  typeof MODEL_DIGEST === 'string' && MODEL_DIGEST === MODEL ? unpacked(RESULTS) : new Map(),
);

const resultOf = (key: string): string | undefined => results().get(digestOf(key));

/** The outcome of a shape, if it comes with the package. */
export function knownOutcome(shape: string): Outcome | undefined {
  const text = resultOf(shape);
  return text === undefined ? undefined : outcomeIn(text);
}

/** The same for other results. Those that are not known are recalled in this way. */
export const recallKnown =
  (recall: Recall = (_, make) => make()): Recall =>
  (key, make) =>
    resultOf(key) ?? recall(key, make);

/** Explores what does not come with the package. For proofs within a synthesis, which write no cache. */
export const KNOWING: Explorer = {
  recall: recallKnown(EXPLORER.recall),
  explore: (shape, stop, onProgress) => knownOutcome(shapeText(shape)) ?? EXPLORER.explore(shape, stop, onProgress),
};
