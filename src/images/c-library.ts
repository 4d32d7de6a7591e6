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

/** Tags without a name of Debian: the README of github.com/pgvector/pgvector, and postgis/docker-postgis's Dockerfiles. */
const BUILT_ON: readonly (readonly [image: RegExp, debian: string])[] = [
  [/(?:^|\/)pgvector\/pgvector:(?:0\.8\.\d+-)?pg1[3-8]$/, 'bookworm'],
  [/(?:^|\/)postgis\/postgis:1[4-7]-3\.5$/, 'bullseye'],
  [/(?:^|\/)postgis\/postgis:18-3\.6$/, 'trixie'],
];

/** `glibc 2.36`, `musl`, or `glibc` of an unknown release. Undefined if the image does not show it. */
export function cLibraryOf(image: string): string | undefined {
  const tag = tagOf(image);
  if (/(?:^|-)alpine/.test(tag)) return 'musl';
  const [, system = tag] = BUILT_ON.find(([pattern]) => pattern.test(`${repositoryOf(image)}:${tag}`)) ?? [];
  const [, release] = GLIBC.find(([pattern]) => pattern.test(system)) ?? [];
  if (release !== undefined) return `glibc ${release}`;
  return tag !== '' && OF_DEBIAN.includes(repositoryOf(image)) ? 'glibc' : undefined;
}

export const isExactLibrary = (library: string | undefined): boolean => library !== undefined && library !== 'glibc';

/** Whether both libraries are known, and known to differ. */
export function isOtherLibrary(from: string | undefined, to: string | undefined): boolean {
  return from !== undefined && to !== undefined && !from.startsWith(to) && !to.startsWith(from);
}
