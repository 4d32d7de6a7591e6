import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { scratchOptions } from '../../toolkit/dumps/backup-task';
import { mebibytes, plannedMemory } from '../../toolkit/sizing/sizes';

/**
 * Default of PostgreSQL: https://www.postgresql.org/docs/current/runtime-config-replication.html#GUC-MAX-WAL-SENDERS
 */
export const MAX_WAL_SENDERS = '10';

/** In MB: https://www.postgresql.org/docs/current/runtime-config-wal.html#GUC-MAX-WAL-SIZE */
const MIN_WAL = 32;
/** More would only make a crash recovery longer. */
const MAX_WAL = 16_384;

/**
 * Packets to a deleted pod are dropped, and Linux tries to connect for two minutes. A standby's receiver ignores
 * `connect_timeout`. CloudNativePG sets the same value: https://cloudnative-pg.io/docs/devel/postgresql_conf
 */
export const PEER_TIMEOUT = 'tcp_user_timeout=5000';

type Parameters = { [name: string]: string };

/**
 * Limits the write-ahead log (WAL) for small claims, because the server stops when the disk is full. A tenth of the
 * storage is kept for standbys, and at most another tenth is written between two checkpoints.
 */
export function logSizes(request: DatabaseRequest): Parameters {
  const tenth = Math.max(MIN_WAL, Math.floor(mebibytes(request.storage) / 10));
  return { wal_keep_size: `${tenth}MB`, max_wal_size: `${Math.min(tenth, MAX_WAL)}MB` };
}

/**
 * Sizes that follow the memory limit, which the server does not see. The quarter is the manual's advice:
 * https://www.postgresql.org/docs/current/runtime-config-resource.html#GUC-SHARED-BUFFERS
 */
export function memorySizes(request: DatabaseRequest): Parameters {
  const planned = plannedMemory(request);
  return planned ? { shared_buffers: `${Math.ceil(planned / 3)}MB`, effective_cache_size: `${planned}MB` } : {};
}

const RESERVE_SINCE = 16;
/** With fewer connections, a larger reserve would leave the application too few. */
const MIN_CONNECTIONS = 50;

interface ReserveOptions {
  readonly version: string;
  readonly parameters?: Parameters;
}

function mayReserve({ image }: DatabaseRequest, { version, parameters = {} }: ReserveOptions): boolean {
  if ('reserved_connections' in parameters || 'superuser_reserved_connections' in parameters) return false;
  // An image of an earlier version than the engine names would not start with the setting.
  const major = parseInt(version);
  return major >= RESERVE_SINCE && image.includes(String(major));
}

/** Connections for the roles of this library, when the application has all others. */
export function reservedConnections(request: DatabaseRequest, options: ReserveOptions): Parameters {
  if (!mayReserve(request, options)) return {};
  // The backup then shares the three of the superuser, so that the application loses none.
  const hasFew = Number(options.parameters?.max_connections) < MIN_CONNECTIONS;
  return hasFew ? { superuser_reserved_connections: '1', reserved_connections: '2' } : { reserved_connections: '6' };
}

/**
 * The slot of a member that is away, or one that nobody reads, may keep a third of the volume. member.py lowers the limit
 * while the volume is still smaller.
 */
export function slotSize({ storage, grownStorage = storage }: DatabaseRequest): Parameters {
  const third = Math.floor(mebibytes(grownStorage) / 3);
  return { max_slot_wal_keep_size: `${third}MB` };
}

/** Arguments of the server for these parameters. */
export function settings(parameters: Parameters): string[] {
  return Object.entries(parameters).flatMap(([name, value]) => ['-c', `${name}=${value}`]);
}

/** Arguments of a scratch server: the parameters of the user that a dump or a log may depend on. */
export function scratchSettings(parameters?: Parameters): string[] {
  const needed = /^(shared_preload_libraries|max_(connections|locks_per_transaction|prepared_transactions))$|\./;
  return scratchOptions(parameters, needed);
}

/** The text of a configuration file with these parameters, except those that the user sets. */
export function settingsFile(parameters: Parameters, own: Parameters = {}): string {
  return Object.entries(parameters)
    .map(([name, value]) => (name in own ? '' : `${name} = ${value}\n`))
    .join('');
}
