import { createHash } from 'crypto';
import { TOOL_VERSION } from '../../base/version';
import { UsageError } from '../../input/usage-error';
import type { RunOptions } from '../../prove';
import type { Shard } from '../../prove/report';
import type { CommandInput } from '../input';

export const MOST_SHARDS = 1000;

/** Parses `2/3`: the second of three. */
export function parseShard(value: string): Pick<Shard, 'number' | 'of'> {
  const [, number, of] = (/^(\d{1,4})\/(\d{1,4})$/.exec(value) ?? []).map(Number);
  if (number === undefined || number < 1 || number > of || of > MOST_SHARDS) {
    throw new UsageError(
      `--shard takes the number of this shard and how many there are, such as 1/3, up to ${MOST_SHARDS}, not ${value}`,
    );
  }
  return { number, of };
}

/** A digest of everything that the shards of one run must have in common: the files and all options. */
export function runDigest({ paths, source, chosen }: CommandInput, { cluster, ...options }: RunOptions): string {
  const hash = createHash('sha256');
  hash.update(JSON.stringify([TOOL_VERSION, options, cluster?.path, chosen.map(({ argument }) => argument)]));
  for (const path of paths) hash.update(JSON.stringify([path, source(path)]));
  return hash.digest('hex');
}
