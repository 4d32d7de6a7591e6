/** What is known of the releases of the helpers: the servers that they work with, and their faults. */
import { lastPartOf, tagOf, versionOf } from './reference';
import { compared } from './versions';

export interface HelperSupport {
  /** The newest release of the server that the program is known to support. */
  readonly newest: readonly number[];
  /** Set if it is known to fail with the releases after that one: the program and its release. */
  readonly failsBeyond?: string;
}

const NEWEST_POSTGRESQL = 19;

/** For each major release of Percona's image, the first minor release with pgBackRest 2.60. */
const FIRST_WITH_2_60: { readonly [major: number]: number | undefined } = { 14: 25, 15: 20, 16: 16, 17: 12, 18: 7 };

/** The number of minor releases by which Percona's image precedes pgBackRest 2.60. It is 0 for each other image. */
function releasesBefore2_60(image: string): number {
  const [major, minor] = versionOf(image) ?? [];
  const first = lastPartOf(image) === 'percona-distribution-postgresql' ? FIRST_WITH_2_60[major] : undefined;
  return first !== undefined && minor < first ? first - minor : 0;
}

/**
 * pgBackRest accepts only WAL with a magic number that it knows. PostgreSQL 19 has changed its number after pgBackRest
 * 2.59.0 (pgbackrest/pgbackrest, 7ba17b76). A later build of Percona's last tag before 2.60 can have 2.59.1.
 *
 * @param image the one from which it is copied. An image that is not known counts as the newest
 */
export function pgbackrestSupport(image: string): HelperSupport {
  const before = releasesBefore2_60(image);
  if (before === 0) return { newest: [NEWEST_POSTGRESQL] };
  const isRebuilt = before === 1 && !/-1(?:-|$)/.test(tagOf(image));
  return { newest: [18], ...(isRebuilt ? {} : { failsBeyond: 'pgBackRest 2.59.0 or earlier' }) };
}

/** Percona ships its Patroni with this release. */
export const PATRONI_SUPPORT: HelperSupport = { newest: [NEWEST_POSTGRESQL] };

/** The newest server against which the default client has taken and restored a backup. */
export const NATS_BOX_SUPPORT: HelperSupport = { newest: [2, 14] };

export const supports = ({ newest }: HelperSupport, server: readonly number[]): boolean =>
  compared(server, newest) <= 0;

/** Mended in 2.59.2: pgbackrest/pgbackrest, 572d16310. */
export const pgbackrestFault = (image: string): string | undefined =>
  releasesBefore2_60(image) > 0
    ? 'before pgBackRest 2.59.2, a table that is vacuumed to nothing during a backup fails the next incremental backup'
    : undefined;

/** NEWS.md of PgBouncer 1.26.2. The tags of its images begin with its release. */
export function pgbouncerFault(image: string): string | undefined {
  const release = lastPartOf(image) === 'pgbouncer' ? versionOf(image) : undefined;
  return release !== undefined && compared(release, [1, 26, 2]) < 0
    ? 'before PgBouncer 1.26.2, a client with one login can run SQL as another (CVE-2026-145683)'
    : undefined;
}
