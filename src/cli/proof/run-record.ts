import { sha256 } from '../../cache/entries';
import type { CachedRun, RunCache } from '../../cache/runs';
import { isRepository, pathsFromRoot } from '../../input/repository';
import { presentWidth } from '../../report/format/layout';
import type { Palette } from '../../report/format/palette';
import type { ProveFlags } from '../flags/prove-flags';
import type { Files } from '../input';
import type { Output } from '../output/outputs';

/** The request of a run, and how it is printed. */
export interface RunRequest {
  readonly paths: readonly string[];
  readonly flags: ProveFlags;
  readonly outputs: readonly Output[];
  readonly palette: Palette;
}

/**
 * Everything that decides the output of a run, as text. Leaves out the number of threads, and bounds: only runs that no
 * bound has stopped are cached.
 */
export function runKeyOf({ paths, flags, outputs, palette }: RunRequest, { files, metadata, profile }: Files): string {
  const { workers, cache, timeout, maxMemory, output, ...others } = flags;
  const all = [...files, ...metadata, ...(profile === undefined ? [] : [profile])];
  const read = all.map(({ path, bytes }) => [path, sha256(bytes)]);
  const colours = [palette.strong, palette.faint, palette.good, palette.bad, palette.doubtful].map((paint) =>
    paint(''),
  );
  const formats = outputs.map(({ format, file }) => [format, file === undefined]);
  const places = [paths, paths.map(isRepository), paths.map(pathsFromRoot())];
  return JSON.stringify([places, others, formats, colours, presentWidth(), files.length, metadata.length, read]);
}

/** Characters. Longer outputs are not cached: writing the JSON of a thousand sets is as fast as reading it. */
const MAX_KEPT = 32 * 2 ** 20;

/**
 * Records the pieces of the outputs up to a total length.
 *
 * @param most a parameter so that a test can lower it
 */
export function recorderOf(outputs: readonly Output[], most = MAX_KEPT) {
  const pieces = new Map<Output, string[]>(outputs.map((output) => [output, []]));
  let length = 0;
  return {
    record: function* (output: Output, text: string | Iterable<string>): Generator<string> {
      for (const piece of typeof text === 'string' ? [text] : text) {
        length += piece.length;
        if (length <= most) pieces.get(output)!.push(piece);
        yield piece;
      }
    },
    keep: (runs: RunCache, key: string, { exitCode, shapes, hits }: Omit<CachedRun, 'texts'>) => {
      if (length <= most)
        runs.write(key, { exitCode, shapes, hits, texts: [...pieces.values()].map((each) => each.join('')) });
    },
  };
}
