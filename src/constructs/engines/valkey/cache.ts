/** The settings that `ValkeyOptions.cacheMemory` stands for. */
import { Size } from 'cdk8s';
import { DatabaseRequest } from '../../model/contract/request-and-tasks';

export interface CacheOptions {
  readonly cacheMemory?: Size;
  readonly standalone?: boolean;
  readonly sentinel?: boolean;
  readonly configuration?: { [name: string]: string };
  readonly configurationLines?: string[];
}

const CACHE_SETTINGS = { 'maxmemory-policy': 'allkeys-lru', 'appendonly': 'no', 'save': '' };

export function withCacheOptions<Options extends CacheOptions>(options: Options): Options {
  if (options.cacheMemory === undefined) return options;
  return {
    ...options,
    standalone: options.standalone ?? options.sentinel === undefined,
    configuration: { ...CACHE_SETTINGS, ...options.configuration },
  };
}

/** A server forks to write a file, for a replica, and for a backup. */
export function neverForks(options: CacheOptions, request: DatabaseRequest): boolean {
  const { cacheMemory, standalone, configuration = {}, configurationLines = [] } = options;
  if (cacheMemory === undefined || !standalone || (request.backupClaim ?? request.backups) !== undefined) return false;
  const maySave = configurationLines.some((line) => /^\s*(appendonly|save)\b/i.test(line));
  return configuration.appendonly === 'no' && configuration.save === '' && !maySave;
}
