/** Fetches charts, git repositories and files for `--fetch`. No other code of the checker asks the network. */
import type { Allowance } from './allowed';
import type { Login } from './credentials';
import { cloneRepository } from './clone-repository';
import type { DownloadContext, Downloaded } from './download';
import { loadManifest } from './load-manifest';
import { pullChart } from './pull-chart';
import { explainFailure } from './failure';
import { addressOf, type Content, NOT_ASKED, type NotFetched, type Source, sourceName } from './source';
import { writeStored, readStored, type Store } from './stored';
import { SETTINGS_FILE } from '../files';
import type { Progress } from '../progress';
import { inScratchFolder } from '../render/copy';
import type { Programs } from '../render/program';

export type Fetched = (Content & { readonly failure?: undefined }) | { readonly failure: NotFetched };
export type Fetch = (source: Source) => Fetched;

export const NO_FETCH: Fetch = () => ({ failure: NOT_ASKED });

export interface FetchOptions extends Pick<Progress, 'progress'> {
  readonly logins: readonly Login[];
  /** @default - nothing is kept between runs */
  readonly store?: Store;
}

function download(source: Source, context: DownloadContext): Downloaded {
  if (source.kind === 'chart') return pullChart(source, context);
  if (source.kind === 'git') return cloneRepository(source, context);
  return loadManifest(context);
}

/** Fetches each source once. */
export function createFetcher(programs: Programs, { logins, store, progress }: FetchOptions): Fetch {
  const known = new Map<string, Fetched>();
  const indexes: DownloadContext['indexes'] = new Map();
  const fetch = (source: Source): Fetched => {
    const address = addressOf(source);
    if (address === undefined) {
      const url = source.kind === 'file' ? source.url : source.repository;
      const reason = `${url.replace(/\/\/[^/]*@/, '//')} is not an address of HTTP or of a registry`;
      return { failure: { cause: 'not allowed', reason, advice: 'render it yourself, and name the output' } };
    }
    const stored = store && readStored(source, store);
    if (stored !== undefined) return stored;
    progress?.(`fetching ${sourceName(source)}`);
    const downloaded: Downloaded = inScratchFolder((folder) =>
      download(source, { address, folder, programs, logins, indexes }),
    );
    progress?.('');
    if (downloaded.reason !== undefined)
      return { failure: explainFailure(source, downloaded.address ?? address, downloaded) };
    if (store !== undefined) writeStored(source, downloaded, store);
    return downloaded;
  };
  return (source) => {
    const key = JSON.stringify(source);
    if (!known.has(key)) known.set(key, fetch(source));
    return known.get(key)!;
  };
}

/** The fetchers of both versions of a change. The new one may contact only what the allowance covers. */
export function guardFetcher(fetch: Fetch, { trust, allows }: Allowance): Record<'before' | 'after', Fetch> {
  return {
    before: (source) => {
      trust(source);
      return fetch(source);
    },
    after: (source) => {
      const address = addressOf(source);
      if (address === undefined || allows(source)) return fetch(source);
      return {
        failure: {
          cause: 'not allowed',
          reason: `the old version does not name ${address}`,
          advice: `allow it first, with a merge that adds it to fetchFrom in ${SETTINGS_FILE}`,
        },
      };
    },
  };
}
