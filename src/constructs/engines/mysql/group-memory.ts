/** The settings with which a member of a group fits its memory limit. */
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { clamp, mebibytes, plannedMemory } from '../../toolkit/sizing/sizes';
import { refuse } from '../../validation/refuse';
import { StatefulWorkload } from '../../workload/stateful-workload';

/** Memory of a group member without data, in MiB: measured with MySQL 9.7. */
const IDLE_MEMORY = 640;

/** The minimum of group_replication_message_cache_size, in MiB. It holds messages that members may have missed. */
const MIN_CACHE = 128;

/** In MiB. Below this limit, the default buffers leave too little room for transactions. */
const ROOMY_LIMIT = 2048;

/** In bytes: the most that the server takes. */
const MAX_TRANSACTION = 2 ** 31 - 1;

/** Cache sizes for a memory limit. By default, the message cache of the group alone may use a gibibyte. */
export function caches(workload: StatefulWorkload, request: DatabaseRequest): { [name: string]: string } {
  const memory = plannedMemory(request);
  if (memory === undefined) return {};
  const rest = memory - IDLE_MEMORY;
  if (rest < MIN_CACHE) {
    refuse(
      workload,
      'the memory limit of MySQL is less than 1 GiB',
      `a server without data already needs ${IDLE_MEMORY} MiB, and would be killed`,
      'Write a limit of 1 GiB or more',
    );
  }
  const size = (part: number): string => `${Math.max(MIN_CACHE, Math.floor(rest * part))}M`;
  return { innodb_buffer_pool_size: size(2 / 3), group_replication_message_cache_size: size(1 / 16) };
}

/** With their defaults, these take 64 MiB, up to 128 MiB on a secondary that lags, and 34 MiB for a table that is off. */
export function smallBuffers({ resources }: DatabaseRequest): { [name: string]: string } {
  const limit = resources?.memory?.limit;
  if (!limit || mebibytes(limit) >= ROOMY_LIMIT) return {};
  return {
    innodb_log_buffer_size: '16M',
    replica_pending_jobs_size_max: '32M',
    performance_schema_events_statements_history_long_size: '1000',
  };
}

/** Each member needs twice the size of a transaction in memory. The group rejects one beyond a sixteenth of the limit. */
export function transactionLimit(request: DatabaseRequest): { [name: string]: string } {
  const limit = request.resources?.memory?.limit;
  const fitting = limit ? (mebibytes(limit) * 2 ** 20) / 16 : MAX_TRANSACTION;
  return { group_replication_transaction_size_limit: String(clamp(fitting, 0, MAX_TRANSACTION)) };
}
