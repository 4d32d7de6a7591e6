/** The names under which SQL files are recorded, and the order in which they run. */
import { isVersioned, versionPrefix } from '../../../manifest/sql-files';
import { linear } from '../../../manifest/linear';

/** Prisma has a directory for each migration. */
const OF_PRISMA = /^([^/\\]+)[/\\]migration\.sql$/;

export const prismaDirectory = (path: string): string | undefined => OF_PRISMA.exec(path)?.[1];
export const recordedName = (path: string): string => path.replace(OF_PRISMA, '$1.sql');

/** Prisma's manual says that the order is lexicographic. Its release 6.19 compares by the locale, with `_` before digits. */
export const prismaMayRunBefore = (a: string, b: string): boolean => a < b || a.localeCompare(b, 'en') < 0;

export const isBaseline = (name: string): boolean => linear(/^B\d[\d._]*__.*\.sql$/).test(name);
export const isRepeatable = (name: string): boolean => /^R__.*\.sql$/.test(name);

/** A baseline or a repeatable file beside plain files is a plain file too. */
export const isOfFlyway = (names: readonly string[]): boolean =>
  names.some(isVersioned) || names.every((name) => isBaseline(name) || isRepeatable(name));

const padded = (text: string): string => text.replace(/\d+/g, (digits) => digits.padStart(20, '0'));

/** Equal for `V1_01` and `V1.1`, and ordered as the versions are. */
export const versionKey = (name: string): string => padded(versionPrefix(name).replaceAll('_', '.'));

/** The name of the versioned file whose place a baseline takes. */
export const asVersioned = (name: string): string => (isBaseline(name) ? `V${name.slice(1)}` : name);

/** Sorts 2 before 10, and 1 before 1.1, without regard to the locale. */
function sortKey(name: string): string {
  const { length } = versionPrefix(name);
  return [versionKey(name), padded(name.slice(length)), name].filter(Boolean).join(' ');
}

/** Flyway's repeatable files come last. */
const flywayKey = (name: string): string =>
  isRepeatable(name) ? `~${name.replace(/\.sql$/, '').replaceAll('_', ' ')}` : `${sortKey(asVersioned(name))} ${name}`;

export function inRunOrder<File extends { readonly name: string }>(files: readonly File[]): File[] {
  const keyOf = isOfFlyway(files.map(({ name }) => name)) ? flywayKey : sortKey;
  const keyed = files.map((file) => ({ file, key: keyOf(file.name) }));
  return keyed.sort((a, b) => (a.key < b.key ? -1 : 1)).map(({ file }) => file);
}
