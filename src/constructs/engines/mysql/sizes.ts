/** The settings of MySQL and MariaDB that follow the storage, and the reserve of connections. */
import { DatabaseRequest } from '../../model/contract/request-and-tasks';
import { clamp, mebibytes } from '../../toolkit/sizing/sizes';

type Settings = { readonly [name: string]: string };

/** The value of a setting in any of the spellings that the servers accept. */
export function findSetting(configuration: Settings | undefined, ...names: readonly string[]): string | undefined {
  const normalize = (name: string): string => name.replaceAll('-', '_').replace(/^loose_/, '');
  return Object.entries(configuration ?? {}).find(([name]) => names.includes(normalize(name)))?.[1];
}

/** The space for binary logs: a fifth of the storage. binary-logs.sh deletes the oldest logs beyond it. */
export const logBytes = ({ storage }: DatabaseRequest): number => Math.floor(mebibytes(storage) / 5) * 2 ** 20;

/** Only whole files can be deleted. 1 GiB is the maximum. */
export const logFileSize = (request: DatabaseRequest): Settings => ({
  max_binlog_size: String(Math.min(logBytes(request) / 8, 2 ** 30)),
});

/** A fiftieth of the storage, for a log that is reused in a circle. The servers' defaults are about 100 MiB. */
export const ringSize = ({ storage }: DatabaseRequest): string => `${clamp(mebibytes(storage) / 50, 128, 8192)}M`;

/** With the default size of the redo log, bulk writes wait for checkpoints. */
export function redoLog(request: DatabaseRequest, product: string, configuration?: Settings): Settings {
  const own = findSetting(configuration, 'innodb_log_file_size', 'innodb_dedicated_server');
  if (own !== undefined) return {};
  // MySQL has this setting since 8.0.30.
  return { [product === 'mysql' ? 'loose_innodb_redo_log_capacity' : 'innodb_log_file_size']: ringSize(request) };
}

const DEFAULT_CONNECTIONS = 151;
const RESERVED_CONNECTIONS = 20;

/**
 * The servers reserve one connection for administrators, and probes, replication and backups need several. So no single
 * account gets all the others.
 */
export function connectionReserve(configuration?: Settings): Settings {
  const total = Number(findSetting(configuration, 'max_connections') ?? DEFAULT_CONNECTIONS + RESERVED_CONNECTIONS);
  if (!(total >= 2 * RESERVED_CONNECTIONS)) return {};
  return { max_connections: String(total), max_user_connections: String(total - RESERVED_CONNECTIONS) };
}
