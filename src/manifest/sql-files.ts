/**
 * The names of the files of `addSqlMigration`, which synthesis and `plan` both read. A convention of a migration tool
 * applies only if the folder shows that tool, because a plain file can have any name.
 */
import { linear } from './linear';

/** The key of the ConfigMap that has a line `NAME CHECKSUM` for each file, in the order in which they run. */
export const SQL_INDEX = '.index';

/** Flyway also separates the parts of a version by single underscores. */
const VERSION = /^V\d+(?:[._]\d+)*(?=__|\.sql$)|^[Vv]?\d+(?:\.\d+)*/;

/** The beginning of a name, such as `V1.1` or `0002`. Empty if the name has no version. */
export const versionPrefix = (name: string): string => VERSION.exec(name)?.[0] ?? '';

/** Whether it is a versioned migration of Flyway. */
export const isVersioned = (name: string): boolean => linear(/^V\d[\d._]*__.*\.sql$/).test(name);

/** Whether it is an undo migration of Flyway, if the folder is one of Flyway. */
export const isUndo = (name: string): boolean => linear(/^U\d[\d._]*__.*\.sql$/).test(name);

const DOWN_WORD = /(?<![a-z])(?:down|undo|rollback|revert|downgrade)(?![a-z])/gi;
const UP_WORD = /(?<![a-z])(?:up|do|upgrade|deploy|migration)(?![a-z])/gi;

/** A name around a word for the direction, such as `down` in `1_tags.down.sql`. */
interface Directed {
  readonly path: string;
  /** The place of the word, and the character that separates it from the rest. Equal for all files of a tool. */
  readonly form: string;
  /** The name without that word. */
  readonly migration: string;
}

const withoutExtension = (path: string): string => path.replace(/\.\w+$/, '');
const wordsOf = (text: string): string =>
  text
    .toLowerCase()
    .match(/[^._/\\-]+/g)
    ?.join(' ') ?? '';

/** Tools write the direction last, first, or directly after the version. Anywhere else, it is a part of the title. */
function directed(path: string, word: RegExp): Directed[] {
  const stem = withoutExtension(path);
  return [...stem.matchAll(word)].flatMap(({ index, 0: { length } }) => {
    const [before, after] = [stem.slice(0, index), stem.slice(index + length)];
    const migration = wordsOf(`${before}.${after}`);
    if (after === '') return { path, form: `last ${before.slice(-1).replace('\\', '/')}`, migration };
    if (before === '') return { path, form: `first ${after[0]}`, migration };
    return before.slice(0, -1) === versionPrefix(stem) ? { path, form: `second ${before.at(-1)}`, migration } : [];
  });
}

/** No title has a word behind a dot or a slash at its end, so these forms show their tool without a second file. */
const isUnmistakable = (form: string): boolean => ['last .', 'last /'].includes(form);

/** Whether the name has a word such as `down` where a tool would write it. */
export const hasDownWord = (path: string): boolean => directed(path, DOWN_WORD).length > 0;

/** Whether the name has such a word anywhere. */
export const mentionsDown = (path: string): boolean => withoutExtension(path).search(DOWN_WORD) >= 0;

/** Whether the name ends as golang-migrate writes an up migration. */
export const isUpOfPair = (path: string): boolean => /^\d+_.*\.up\.\w+$/.test(path);

function undoFiles(paths: readonly string[]): [string, boolean][] {
  const versionOf = (path: string): string => versionPrefix(`V${path.slice(1)}`).replaceAll('_', '.');
  const versions = new Set(paths.filter(isVersioned).map(versionOf));
  return versions.size === 0 ? [] : paths.filter(isUndo).map((path) => [path, versions.has(versionOf(path))]);
}

/**
 * The down migrations of a folder, each with whether the folder has its up migration. A folder that has only down
 * migrations is a deliberate step back, so none of its files is listed.
 */
export function downMigrations(paths: readonly string[]): Map<string, boolean> {
  const downs = paths.flatMap((path) => directed(path, DOWN_WORD));
  const ups = paths.flatMap((path) => directed(path, UP_WORD));
  const migrations = new Set([
    ...paths.map((path) => wordsOf(withoutExtension(path))),
    ...ups.map((up) => up.migration),
  ]);
  // The two files of a migration may have different titles.
  const versionOf = ({ path, form }: Directed): string => versionPrefix(path) && `${form} ${versionPrefix(path)}`;
  const versions = new Set(ups.map(versionOf).filter(Boolean));
  const hasUp = (down: Directed): boolean => migrations.has(down.migration) || versions.has(versionOf(down));
  const forms = new Set(downs.filter(hasUp).map(({ form }) => form));
  const skipped = downs.filter(({ form }) => forms.has(form) || isUnmistakable(form));
  const paired = new Set(skipped.filter(hasUp).map(({ path }) => path));
  const found = new Map([...skipped.map(({ path }) => [path, paired.has(path)] as const), ...undoFiles(paths)]);
  return found.size === paths.length ? new Map() : found;
}
