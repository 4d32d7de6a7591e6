/** The steps that take the data of Bitnami's Redis or Valkey to the official image, and back. */
import type { ChartWorkload } from '../../release/chart-workload';
import { inlineScript, scriptFile } from '../../steps/script';
import type { EngineSteps } from '../adopter';
import { fileOwner } from '../shared/bitnami';

/** The old servers, as scripts in their containers see them. */
export interface OldServers {
  /** `REDIS` or `VALKEY`. */
  readonly prefix: string;
  /** The version of the new image, such as `7.2` or `7.2.4`. */
  readonly version: string;
  readonly port: string;
  readonly data: string;
  readonly isAppendOnly: boolean;
  /** Present if Sentinels watch the servers. */
  readonly sentinel?: { readonly name: string; readonly port: string };
}

/** The user and group of both official images. */
const NEW_OWNER = '999:999';

/**
 * @param settings the lines that decide which files a server loads, and how
 * @param host the host name of the first new server
 */
export function redisSteps(
  primary: ChartWorkload,
  old: OldServers,
  settings: readonly string[],
  host: string,
): EngineSteps {
  const owner = fileOwner(primary);
  return {
    forth: {
      checks: [
        {
          words: 'Check that the official image can take the data: version, password, files, modules, users.',
          commands: ['sh check.sh'],
        },
      ],
      beforeStop: ['sh stop-writes.sh'],
      whileStopping: old.sentinel && ['sh shut-down.sh'],
      move: {
        words:
          'Prove that the new server loads as many keys as the old one had, and give the files to the user of ' +
          'the official image.',
        script: inlineScript('engines/redis/move.sh', {
          settings,
          primary_host: host,
          has_sentinel: old.sentinel !== undefined,
          owner: NEW_OWNER,
        }),
        owner: NEW_OWNER,
      },
    },
    back: {
      beforeStop: ['sh stop-writes.sh --even-if-down'],
      move: {
        words: 'Give the files to their old user.',
        script: inlineScript('engines/redis/move-back.sh', { owner }),
        owner,
      },
    },
    files: scriptFiles(primary, old, settings),
  };
}

function scriptFiles(
  { namespace, pods }: ChartWorkload,
  old: OldServers,
  settings: readonly string[],
): EngineSteps['files'] {
  const { prefix, port, sentinel } = old;
  const client = inlineScript('engines/redis/client.sh', { prefix });
  const servers = { namespace, product: prefix.toLowerCase(), port, client };
  // A set without replicas is refused later.
  const [first = ''] = pods;
  const aofEnabled = old.isAppendOnly ? 1 : 0;
  const files: Record<string, string> = {
    'check.sh': scriptFile('engines/redis/check.sh', {
      ...servers,
      pod: first,
      version: old.version,
      aof_enabled: aofEnabled,
      loads_modules: settings.some((line) => line.startsWith('loadmodule ')),
    }),
    'stop-writes.sh': scriptFile('engines/redis/stop-writes.sh', {
      ...servers,
      pods,
      first,
      data: old.data,
      aof_enabled: aofEnabled,
      sentinel_port: sentinel?.port ?? '',
      primary_name: sentinel?.name ?? '',
    }),
  };
  if (sentinel) {
    files['shut-down.sh'] = scriptFile('engines/redis/shut-down.sh', {
      ...servers,
      pods,
      sentinel_port: sentinel.port,
    });
  }
  return files;
}
