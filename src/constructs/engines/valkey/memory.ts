/** The settings of Valkey that follow the memory of its container. All sizes are in MiB. */
import { CacheOptions, neverForks } from './cache';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { mebibytes } from '../../toolkit/sizing/sizes';

/**
 * Each rewrite of the append-only file, full copy and backup forks the server, and writes then duplicate up to all of
 * its pages: https://valkey.io/topics/admin/. So the data counts twice, beside the replication buffer. A cache
 * that never forks needs the same room when the size of its values changes: see fit-memory.sh.
 */
const DATA_SHARE = 0.4;
const BUFFER_SHARE = 1 / 8;

const BUFFER_WITHOUT_LIMIT = 1024;
const DEFAULT_BACKLOG = 10;

/** At `maxmemory` the server evicts keys or refuses writes. Otherwise it would be killed at the memory limit. */
export function memorySettings(request: DatabaseRequest, options: CacheOptions): { [name: string]: string } {
  const limit = request.resources?.memory?.limit;
  if (!limit) return {};
  const settings: { [name: string]: string } = { maxmemory: `${Math.floor(mebibytes(limit) * DATA_SHARE)}mb` };
  if (neverForks(options, request)) return settings;
  // The backlog spares a replica the full copy after a short interruption. It counts towards `maxmemory`.
  const backlog = Math.floor(mebibytes(limit) / 64);
  if (backlog > DEFAULT_BACKLOG) settings['repl-backlog-size'] = `${backlog}mb`;
  return settings;
}

/**
 * The size of the buffer that holds the writes during a full copy. By default, a copy begins anew when that has had
 * 64 MiB for a minute, so a large one never ends.
 */
export function replicationBuffer(request: DatabaseRequest): number {
  const { limit, request: requested } = request.resources?.memory ?? {};
  if (!limit) return Math.max(BUFFER_WITHOUT_LIMIT, requested ? mebibytes(requested) * BUFFER_SHARE : 0);
  return mebibytes(limit) * BUFFER_SHARE;
}
