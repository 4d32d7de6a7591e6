/** The supported versions of Kubernetes. */

/** A version 1.minor.patch. */
export interface Version {
  readonly minor: number;
  readonly patch: number;
}

/** The last patch release of each minor version whose sources were read. */
const LAST_PATCH: ReadonlyMap<number, number> = new Map([
  [28, 15],
  [29, 14],
  [30, 14],
  [31, 14],
  [32, 13],
  [33, 13],
  [34, 4],
  [35, 12],
  [36, 8],
  [37, 3],
  [38, 0],
]);

/** The versions that were read and recorded from a release candidate, with its name. */
export const CANDIDATES: ReadonlyMap<string, string> = new Map([['1.38.0', '1.38.0-rc.0']]);

/** Such as `1.34.0 to 1.34.4`, oldest first. */
export const KNOWN_VERSIONS: readonly string[] = [...LAST_PATCH].map(([minor, patch]) =>
  patch === 0 ? `1.${minor}.0` : `1.${minor}.0 to 1.${minor}.${patch}`,
);

/**
 * The last minor version without further patch releases, so that no later patch than the last known exists
 * (https://kubernetes.io/releases/patch-releases/).
 */
const LAST_ENDED = 32;
const [EARLIEST] = LAST_PATCH.keys();
const NEWEST = [...LAST_PATCH.keys()].at(-1)!;
/** The first version with StatefulSets in apps/v1. */
const FIRST_OF_SETS = 9;

/** A parsed version. */
export interface Release {
  /** The supported version that models it: the same, or the nearest. */
  readonly known: Version;
  /** Why it is modelled by another version. */
  readonly takenFor?: 'patch' | 'newer' | 'older';
}

/** Including the suffixes of distributions: `v1.34.4+k3s1`, `v1.35.4-eks-ae9a62a`, `v1.36.3-gke.1100`. */
const RELEASE = /^v?1\.(0|[1-9][0-9]?)(?:\.(0|[1-9][0-9]?)(?:[-+][0-9A-Za-z][0-9A-Za-z.+-]*)?)?$/;

/** Undefined for anything that is not a released version. */
export function releaseIn(text: string): Release | undefined {
  const match = RELEASE.exec(text);
  if (match === null) return undefined;
  const minor = Number(match[1]);
  if (minor < FIRST_OF_SETS) return undefined;
  if (minor < EARLIEST) return { known: latestOf(EARLIEST), takenFor: 'older' };
  if (minor > NEWEST) return { known: latestOf(NEWEST), takenFor: 'newer' };
  const latest = latestOf(minor);
  const patch = match[2] === undefined ? latest.patch : Number(match[2]);
  if (patch <= latest.patch) return { known: { minor, patch } };
  return minor > LAST_ENDED ? { known: latest, takenFor: 'patch' } : undefined;
}

const latestOf = (minor: number): Version => ({ minor, patch: LAST_PATCH.get(minor)! });

/**
 * Parses `1.34.4`, `v1.34.4` and `1.34`, which means its last known patch. An unsupported version is replaced by the
 * nearest supported one.
 */
export const versionIn = (text: string): Version | undefined => releaseIn(text)?.known;

export const versionText = ({ minor, patch }: Version): string => `1.${minor}.${patch}`;

/** Later patches of these minor versions have the same model as the one named here. */
const SAME_FROM: ReadonlyMap<number, number> = new Map([
  [35, 4],
  [36, 3],
]);

/** The version as snapshots name it: a newly known patch release with the same model must not change them. */
export function snapshotVersion(text: string): string {
  const version = versionIn(text);
  if (version === undefined) return text;
  const { minor, patch } = version;
  const first = SAME_FROM.get(minor) ?? patch;
  return patch > first ? versionText({ minor, patch: first }) : text;
}

/** Whether a version is 1.minor.patch or later. */
export const isSince = (version: Version, minor: number, patch = 0): boolean =>
  version.minor > minor || (version.minor === minor && version.patch >= patch);
