/** The settings of MongoDB that follow the memory and the storage. */
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { UnmetNeed } from '../../model/contract/account-support';
import { mebibytes } from '../../toolkit/sizing/sizes';

/** In GiB. MongoDB accepts no less. */
const MIN_CACHE = 0.25;

export function cacheSize(request: DatabaseRequest): { [name: string]: string } {
  const size = cacheMebibytes(request);
  if (size === undefined) return {};
  return { 'storage.wiredTiger.engineConfig.cacheSizeGB': String(Math.max(MIN_CACHE, size / 1024)) };
}

function cacheMebibytes(request: DatabaseRequest): number | undefined {
  // The server's own formula, which without a limit it would apply to the memory of the node.
  const memory = request.resources?.memory?.limit ?? request.resources?.memory?.request;
  return memory && (mebibytes(memory) - 1024) / 2;
}

/**
 * A tenth of the storage, on a new volume. The default of 990 MB or more fills a small volume, and the default of at
 * most 50 GB may not last for the dump of a large volume: https://www.mongodb.com/docs/manual/core/replica-set-oplog/
 */
export function oplogSize(request: DatabaseRequest): { [name: string]: string } {
  return { 'replication.oplogSizeMB': String(Math.ceil(mebibytes(request.storage) / 10)) };
}

/**
 * The journal, the oplog and replaced pages are freed only at a checkpoint, so each holds the writes since the last one.
 * From 10 GiB on, the server's own minute stays.
 */
export function checkpointPeriod(request: DatabaseRequest): { [name: string]: string } {
  const gibibytes = mebibytes(request.storage) / 1024;
  if (gibibytes >= 10) return {};
  return { 'storage.syncPeriodSecs': String(5 * Math.ceil(gibibytes)) };
}

export function needsStorage({ storage }: DatabaseRequest): UnmetNeed[] {
  if (mebibytes(storage) >= 1024) return [];
  const why =
    'its journal and diagnostic data alone grow to about 500 MB, and the server crashes when its volume is full';
  return [['MongoDB has less than 1 GiB of storage', why, 'Write storage: Size.gibibytes(2) or more']];
}
