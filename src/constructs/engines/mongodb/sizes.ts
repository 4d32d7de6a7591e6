/** The settings of MongoDB that follow the memory and the storage. */
import { isOn } from '../../../defaults/features';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { mebibytes, plannedMemory } from '../../toolkit/sizing/sizes';

/** In GiB. MongoDB accepts no less. */
const MIN_CACHE = 0.25;

export function cacheSize(request: DatabaseRequest): { [name: string]: string } {
  const size = cacheMebibytes(request);
  if (size === undefined) return {};
  return { 'storage.wiredTiger.engineConfig.cacheSizeGB': String(Math.max(MIN_CACHE, size / 1024)) };
}

function cacheMebibytes(request: DatabaseRequest): number | undefined {
  if (!isOn(request, 'mongodbCache')) {
    const planned = plannedMemory(request);
    return planned && (planned * 2) / 3;
  }
  // The server's own formula, which without a limit it would apply to the memory of the node.
  const memory = request.resources?.memory?.limit ?? request.resources?.memory?.request;
  return memory && (mebibytes(memory) - 1024) / 2;
}

/**
 * A tenth of the storage, on a new volume. The default of 990 MB or more fills a small volume, and that of at most
 * 50 GB may not last for the dump of a large one: https://www.mongodb.com/docs/manual/core/replica-set-oplog/
 */
export function oplogSize(request: DatabaseRequest): { [name: string]: string } {
  if (!isOn(request, 'logsFollowStorage')) return {};
  return { 'replication.oplogSizeMB': String(Math.ceil(mebibytes(request.storage) / 10)) };
}
