/** The C library of an image, as far as its tag shows it. It decides the order of text in PostgreSQL's indexes. */
import { repositoryOf, tagOf } from './reference';

/** The releases of glibc: https://wiki.postgresql.org/wiki/Locale_data_changes, and https://tracker.debian.org/glibc */
const GLIBC: readonly (readonly [tag: RegExp, release: string])[] = [
  [/(?:^|-)(?:stretch|debian-9)\b/, '2.24'],
  [/(?:^|-)(?:buster|debian-10)\b/, '2.28'],
  [/(?:^|-)(?:bullseye|debian-11)\b/, '2.31'],
  [/(?:^|-)(?:bookworm|debian-12)\b/, '2.36'],
  [/(?:^|-)(?:trixie|debian-13)\b/, '2.41'],
];

/** Repositories whose tags are of Debian unless they say `alpine`. */
const OF_DEBIAN = ['library/postgres', 'postgis/postgis', 'pgvector/pgvector'];

/** `glibc 2.36`, `musl`, or `glibc` of an unknown release. Undefined if the image does not show it. */
export function cLibraryOf(image: string): string | undefined {
  const tag = tagOf(image);
  if (/(?:^|-)alpine/.test(tag)) return 'musl';
  const [, release] = GLIBC.find(([pattern]) => pattern.test(tag)) ?? [];
  if (release !== undefined) return `glibc ${release}`;
  return tag !== '' && OF_DEBIAN.includes(repositoryOf(image)) ? 'glibc' : undefined;
}

/** Whether both libraries are known, and known to differ. */
export function isOtherLibrary(from: string | undefined, to: string | undefined): boolean {
  return from !== undefined && to !== undefined && !from.startsWith(to) && !to.startsWith(from);
}
