/** The names of the files of `addSqlMigration`, which synthesis and `plan` both read. */

/** The key of the ConfigMap that has a line `NAME CHECKSUM` for each file, in the order in which they run. */
export const SQL_INDEX = '.index';

/** Down migrations of golang-migrate and Prisma, undo migrations of Flyway, and the other files of such a folder. */
const NOT_RUN = /[./\\]down\.sql$|^U\d[\d._]*__.*\.sql$|(?:^|[/\\])\.\w+$|\.(?:md|toml|sum|sql\.conf)$/i;

export const isUpMigration = (name: string): boolean => !NOT_RUN.test(name);

/** Flyway also separates the parts of a version by single underscores. */
const VERSION = /^[VB]\d+(?:[._]\d+)*(?=__|\.sql$)|^[Vv]?\d+(?:\.\d+)*/;

/** The beginning of a name, such as `V1.1` or `0002`. Empty if the name has no version. */
export const versionPrefix = (name: string): string => VERSION.exec(name)?.[0] ?? '';
