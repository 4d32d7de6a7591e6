import { openFetched } from '../../cache/fetched';
import { cacheFolder, cacheFolderIn } from '../../cache/folder';
import type { FetchOptions } from '../../input/fetch';
import { CREDENTIALS, parseLogins } from '../../input/fetch/credentials';
import type { Terminal } from '../output/terminal';

/**
 * The logins and the cache of `--fetch`. Charts are also kept in CI: the commands of one job share them.
 *
 * @param cache the value of --cache; false for --no-cache
 */
export function fetchOptions({ environment = {}, progress }: Terminal, cache?: string | false): FetchOptions {
  const folder = cacheFolderIn(cache, cacheFolder({ ...environment, CI: undefined }));
  return {
    logins: parseLogins(environment[CREDENTIALS]),
    progress,
    ...(folder !== undefined && { store: openFetched(folder) }),
  };
}
