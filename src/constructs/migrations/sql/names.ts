/** The names under which SQL files are recorded, and the order in which they run. */
import { versionPrefix } from '../../../manifest/sql-files';

/** Prisma has a directory for each migration. */
const OF_PRISMA = /^([^/\\]+)[/\\]migration\.sql$/;

export const prismaDirectory = (path: string): string | undefined => OF_PRISMA.exec(path)?.[1];
export const recordedName = (path: string): string => path.replace(OF_PRISMA, '$1.sql');

/** Prisma's manual says that the order is lexicographic. Its release 6.19 compares by the locale, with `_` before digits. */
export const prismaMayRunBefore = (a: string, b: string): boolean => a < b || a.localeCompare(b, 'en') < 0;

export const isVersioned = (name: string): boolean => /^V\d[\d._]*__.*\.sql$/.test(name);
export const isBaseline = (name: string): boolean => /^B\d[\d._]*__.*\.sql$/.test(name);
export const isRepeatable = (name: string): boolean => /^R__.*\.sql$/.test(name);

const padded = (text: string): string => text.replace(/\d+/g, (digits) => digits.padStart(20, '0'));

/** Equal for `V1_01` and `V1.1`, and ordered as the versions are. */
export const versionKey = (name: string): string => padded(versionPrefix(name).replace(/^B/, 'V').replaceAll('_', '.'));

/** Sorts 2 before 10, and 1 before 1.1, without regard to the locale. Flyway's repeatable files come last. */
function sortKey(name: string): string {
  if (isRepeatable(name)) return `~${name.replace(/\.sql$/, '').replaceAll('_', ' ')}`;
  const { length } = versionPrefix(name);
  return [versionKey(name), padded(name.slice(length)), name].filter(Boolean).join(' ');
}

export const byRunOrder = (a: string, b: string): number => (sortKey(a) < sortKey(b) ? -1 : 1);
