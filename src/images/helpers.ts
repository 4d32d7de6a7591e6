/** The releases of a server with which the programs in the images of its helpers work. */
import { lastPartOf, tagOf, versionOf } from './reference';
import { compared } from './versions';

export interface HelperSupport {
  /** The newest release of the server that the program is known to support. */
  readonly newest: readonly number[];
  /** Set if it is known to fail with the releases after that one: the program and its release. */
  readonly failsBeyond?: string;
}

const PERCONA = 'percona/percona-distribution-postgresql';

/**
 * Patroni 4.1.5 and pgBackRest 2.59.0: https://github.com/percona/postgres-packaging/blob/17.11/versions.sh. Release 3.1.0
 * of Percona's operator names this tag, with a digest for each architecture and none for all of them.
 */
const PATRONI_IMAGE = `${PERCONA}:17.11.1-1`;

/** Patroni 4.1.5 and pgBackRest 2.60.1, by the notes of release 3.1.1 of that operator, which supports PostgreSQL 19. */
export const NEWEST_PATRONI_IMAGE = `${PERCONA}:17.12.1-2`;
const NEWEST_POSTGRESQL = 19;

/**
 * Earlier releases of PostgreSQL keep the earlier image. pgBackRest 2.60 lacks the command `repo-put`, with which the
 * primary replaces a lost info file (pgbackrest/pgbackrest, f26bfb32).
 */
export const patroniImageFor = (release: number): string =>
  release >= NEWEST_POSTGRESQL ? NEWEST_PATRONI_IMAGE : PATRONI_IMAGE;

/** For each major release of Percona's image, the first minor release with pgBackRest 2.60. */
const FIRST_WITH_2_60: { readonly [major: number]: number | undefined } = { 14: 25, 15: 20, 16: 16, 17: 12, 18: 7 };

/**
 * pgBackRest accepts only WAL with a magic number that it knows. PostgreSQL 19 has changed its number after pgBackRest
 * 2.59.0 (pgbackrest/pgbackrest, 7ba17b76). A later build of Percona's last tag before 2.60 can have 2.59.1.
 *
 * @param image the one from which it is copied. An image that is not known counts as the newest
 */
export function pgbackrestSupport(image: string): HelperSupport {
  const [major, minor] = versionOf(image) ?? [];
  const first = FIRST_WITH_2_60[major];
  const isEarlier = lastPartOf(image) === lastPartOf(PERCONA) && first !== undefined && minor < first;
  if (!isEarlier) return { newest: [NEWEST_POSTGRESQL] };
  const isRebuilt = minor === first - 1 && !/-1(?:-|$)/.test(tagOf(image));
  return { newest: [18], ...(isRebuilt ? {} : { failsBeyond: 'pgBackRest 2.59.0 or earlier' }) };
}

/** Percona ships its Patroni with this release. */
export const PATRONI_SUPPORT: HelperSupport = { newest: [NEWEST_POSTGRESQL] };

/** The newest server against which the client in natsio/nats-box:0.19.2 has taken and restored a backup. */
export const NATS_BOX_SUPPORT: HelperSupport = { newest: [2, 14] };

export const supports = ({ newest }: HelperSupport, server: readonly number[]): boolean =>
  compared(server, newest) <= 0;
