/**
 * The Debian release for tags that name none. Such tags move to the next release, which sorts text differently, and
 * breaks existing indexes.
 */
const DEBIAN = 'trixie';

/**
 * By major version, the first minor version whose plain tag has always been that Debian release. The data of an earlier
 * minor version were sorted by another: https://github.com/docker-library/official-images/pull/19695
 */
const FIRST_MINOR: { readonly [major: string]: number | undefined } = { 14: 19, 15: 14, 16: 10, 17: 6 };

/** The tag of the official image for the option `version`. */
export function officialTag(version: string): string {
  const [, major, minor = Infinity] = /^(\d+)(?:\.(\d+))?$/.exec(version) ?? [];
  return major !== undefined && Number(minor) >= (FIRST_MINOR[major] ?? 0) ? `${version}-${DEBIAN}` : version;
}
