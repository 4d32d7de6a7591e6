/** Content that lies outside of the repository, and the addresses that fetching it contacts. */
import type { Sentence } from '../../manifest/diagnostic';
import { maskText } from '../../manifest/secrets/free-text';
import { linear } from '../../manifest/linear';

export type Source = ChartSource | GitSource | FileSource;

export interface ChartSource {
  readonly kind: 'chart';
  /** The URL of a chart repository, or `oci://` and the folder of a registry. */
  readonly repository: string;
  readonly name: string;
  /** A version, a range or a tag. Empty for the newest version. */
  readonly version: string;
  /** The digest of an OCI manifest. It wins over the version. */
  readonly digest?: string;
  /** Whether `version` is a tag of a registry, which need not be a version. */
  readonly isTag?: boolean;
  /** Whether the registry has no TLS. */
  readonly isInsecure?: boolean;
}

export interface GitSource {
  readonly kind: 'git';
  readonly repository: string;
  /** A branch, a tag or a commit. Empty for the default branch. */
  readonly revision: string;
}

/** A manifest that kustomize loads from a URL. */
export interface FileSource {
  readonly kind: 'file';
  readonly url: string;
}

/** Files by their paths in a chart or a repository. */
export type Files = ReadonlyMap<string, Uint8Array>;

export interface Content {
  readonly files: Files;
  /** The digest of the OCI manifest of a chart. */
  readonly digest?: string;
}

export interface NotFetched {
  /** Only `failed` makes a run inconclusive: the other two are the user's choice. */
  readonly cause: 'not asked' | 'not allowed' | 'failed';
  /** Completes "because". */
  readonly reason: Sentence;
  readonly advice: Sentence;
}

export const NOT_ASKED: NotFetched = {
  cause: 'not asked',
  reason: 'nothing is fetched without --fetch',
  advice: 'add --fetch',
};

/** Schemes of URLs, with the scheme that is used for them. Public repositories answer without a key over HTTPS. */
const SCHEMES: { readonly [kind in Source['kind']]: { readonly [scheme: string]: string | undefined } } = {
  chart: { 'http:': 'http:', 'https:': 'https:', 'oci:': 'oci:' },
  git: { 'http:': 'http:', 'https:': 'https:', 'ssh:': 'https:' },
  file: { 'http:': 'http:', 'https:': 'https:' },
};

/**
 * The URL that is contacted for a source, in one spelling, without a user, a query or a slash at its end. Undefined for
 * other schemes, such as `file:`, and for characters that servers and helm could read differently.
 */
export function addressOf(source: Source): string | undefined {
  const url = sourceUrl(source).trim();
  if (!URL.canParse(url) || /[\\\s]|%2f|%5c/i.test(url)) return undefined;
  const { protocol, host, hostname, pathname } = new URL(url);
  const scheme = Object.hasOwn(SCHEMES[source.kind], protocol) ? SCHEMES[source.kind][protocol] : undefined;
  if (scheme === undefined || host === '') return undefined;
  // The port of SSH is not the port of HTTPS.
  const server = protocol === 'ssh:' ? hostname : host;
  return `${scheme}//${server.toLowerCase()}${pathname.replace(linear(/\/+$/), '')}`;
}

function sourceUrl(source: Source): string {
  if (source.kind === 'file') return source.url;
  if (source.kind === 'git') return gitUrl(source.repository);
  if (!source.repository.startsWith('oci://')) return source.repository;
  return `${source.repository.replace(linear(/\/+$/), '')}/${source.name}`;
}

/** git also takes `git@host:path`, and kustomize `github.com/owner/name`. */
function gitUrl(repository: string): string {
  if (repository.includes('://')) return repository.replace(/^git::/, '');
  return `https://${repository.replace(/^[\w.-]+@/, '').replace(/^([^/:]+):/, '$1/')}`;
}

/** The source in a message, such as `oci://ghcr.io/org/charts/db 1.2.0`. */
export function sourceName(source: Source): string {
  if (source.kind === 'file') return addressOf(source) ?? maskText(source.url);
  if (source.kind === 'git') return `${addressOf(source) ?? maskText(source.repository)} ${source.revision}`.trim();
  return `${source.name} ${source.version || source.digest || ''}`.trim();
}

/** Whether the content of a source stays the same. A branch, a range and a tag such as `latest` move. */
export function isPinned(source: Source): boolean {
  if (source.kind === 'chart') return source.digest !== undefined || isVersion(source.version);
  if (source.kind === 'git') return isPinnedRevision(source.revision);
  return source.url.split('/').some(isPinnedRevision);
}

export const isVersion = (text: string): boolean => /^v?\d+\.\d+\.\d+(?:[-+][\w.+-]+)?$/.test(text);

export const isPinnedRevision = (revision: string): boolean =>
  /^[0-9a-f]{40}$/.test(revision) || isVersion(revision.replace(/^refs\/tags\//, ''));

/** The chart at an address such as `oci://ghcr.io/org/charts/db`. */
export function chartInRegistry(url: string, version: string): ChartSource {
  const whole = url.replace(linear(/\/+$/), '');
  const at = whole.lastIndexOf('/');
  return { kind: 'chart', repository: whole.slice(0, at), name: whole.slice(at + 1), version };
}
