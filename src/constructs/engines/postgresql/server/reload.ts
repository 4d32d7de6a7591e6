/** Chooses the user's parameters that running servers reload. All others are in the pod template. */
import { parametersOf } from '../../../../images/parameters/table';
import { formatParameters, ParameterLine, PARAMETERS_KEY } from '../../../../manifest/parameters-file';
import { hasPlaceholder } from '../../../validation/placeholders';
import { PostgresqlOptions } from '../options';
import { CONFIGURATION } from '../paths';

/** The values of accept-parameters.sh. */
export const PARAMETER_FILES = {
  declared_file: `${CONFIGURATION}/${PARAMETERS_KEY}`,
  accepted_file: '/dev/shm/parameters.conf',
  rejection_file: '/dev/shm/parameters.refusal',
};

const NEWEST_RELEASE = 18;

/** The names with the context `postmaster` in pg_settings, up to NEWEST_RELEASE. */
const READ_AT_START = `
  archive_mode autovacuum_freeze_max_age autovacuum_multixact_freeze_max_age autovacuum_worker_slots bonjour
  bonjour_name cluster_name commit_timestamp_buffers config_file data_directory data_sync_retry debug_io_direct
  dynamic_shared_memory_type event_source external_pid_file hba_file hot_standby huge_page_size huge_pages
  ident_file ignore_invalid_pages io_max_combine_limit io_max_concurrency io_method jit_provider listen_addresses
  logging_collector max_active_replication_origins max_connections max_files_per_process max_locks_per_transaction
  max_logical_replication_workers max_notify_queue_pages max_pred_locks_per_transaction max_prepared_transactions
  max_replication_slots max_wal_senders max_worker_processes min_dynamic_shared_memory multixact_member_buffers
  multixact_offset_buffers notify_buffers old_snapshot_threshold port reserved_connections serializable_buffers
  shared_buffers shared_memory_type shared_preload_libraries subtransaction_buffers superuser_reserved_connections
  trace_connection_negotiation track_activity_query_size track_commit_timestamp transaction_buffers
  unix_socket_directories unix_socket_group unix_socket_permissions wal_buffers wal_decode_buffer_size wal_level
  wal_log_hints`.split(/\s+/);

/**
 * PostgreSQL could reload these. But they steer replication or recovery, or `postgres -C` takes a value that then locks
 * clients out or prevents a start. A rollout stops at the first such server, where a reload would reach all.
 */
const ROLLED_OUT = [
  /^(?:ssl|include|primary_|recovery_target|promote_)/,
  /_(?:command|library|libraries|directory)$/,
  /^(?:synchronous_standby_names|synchronized_standby_slots|sync_replication_slots|dynamic_library_path|log_filename)$/,
];

/** The kubelet and Flux expand these, and a line of the file has no control characters. */
const UNFIT_VALUE = /^$|\$[$({]|[\p{Cc}\p{Zl}\p{Zp}]/u;

/** An extension defines its parameters when it is loaded, so a name with a dot counts as read at the start. */
export function isReloadable(name: string, release: number): boolean {
  if (!/^[a-z_]\w*$/.test(name) || READ_AT_START.includes(name)) return false;
  if (ROLLED_OUT.some((pattern) => pattern.test(name))) return false;
  if (name === 'autovacuum_max_workers') return release >= 18;
  // In a known release, an unknown name is a mistake, which the pod reports. A later one may read it at its start.
  return release <= NEWEST_RELEASE || parametersOf('postgresql', `postgres:${NEWEST_RELEASE}`)!.has(name);
}

export interface SplitParameters {
  /** The user's parameters for the pod template. */
  readonly atStart: { readonly [name: string]: string };
  /** The text of the file with the others. */
  readonly file: string;
}

/** @param fixed further names that stay in the pod template */
export function splitParameters(
  { parameters = {}, version }: PostgresqlOptions,
  fixed: readonly string[],
): SplitParameters {
  const atStart: { [name: string]: string } = {};
  const lines: ParameterLine[] = [];
  for (const [name, value] of Object.entries(parameters)) {
    const key = name.toLowerCase();
    if (fitsFile(value) && isReloadable(key, parseInt(version)) && !fixed.includes(key)) {
      lines.push([name, String(value)]);
    } else {
      atStart[name] = value;
    }
  }
  return { atStart, file: formatParameters(lines) };
}

/** Programs in JavaScript may pass numbers, booleans and `undefined`. */
function fitsFile(value: unknown): boolean {
  if (typeof value !== 'string') return typeof value === 'number' || typeof value === 'boolean';
  // `"$user"` belongs to search_path.
  return !UNFIT_VALUE.test(value) && !hasPlaceholder(value.replace('"$user"', ''));
}
