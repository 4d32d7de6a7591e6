/** Chooses the files of a folder that run. */
import { IConstruct } from 'constructs';
import { downMigrations, isVersioned } from '../../../manifest/sql-files';
import { warn } from '../../validation/refuse';

type Texts = { readonly [path: string]: string };

/** Hidden files, notes, lock files and settings. goose ignores Go without a number, such as `embed.go`, and its tests. */
const NO_MIGRATION = /(?:^|[/\\])\.\w+$|\.(?:md|toml|sum|sql\.conf)$|^\D.*\.go$|_test\.go$/i;

/** Flyway reads this from the `.conf` of a file. An expression can have placeholders, which only Flyway knows. */
const shouldExecute = (texts: Texts, path: string): string | undefined =>
  /^[ \t\ufeff]*shouldExecute[ \t]*=(.*)/m.exec(texts[`${path}.conf`] ?? '')?.[1].trim();

/** Warns of each file that it leaves out, unless the file undoes another file or is no migration. */
export function selectFiles(where: IConstruct, texts: Texts): string[] {
  const paths = Object.keys(texts).filter((path) => !NO_MIGRATION.test(path));
  const downs = downMigrations(paths);
  const isOfFlyway = paths.some(isVersioned);
  return paths.filter((path) => {
    const say = (wrong: string, why: string, instead: string): void =>
      warn(where, `the SQL file '${path}' ${wrong}`, why, instead);
    if (downs.get(path) === false) {
      say(
        'is named like a down migration, and the folder lacks its up migration',
        'the file does not run',
        'To run it, give it another name. Otherwise leave it out',
      );
    }
    if (downs.has(path)) return false;
    const condition = isOfFlyway ? shouldExecute(texts, path) : undefined;
    if (condition === undefined || /^true$/i.test(condition)) return true;
    const isOff = /^false$/i.test(condition);
    say(
      `has shouldExecute=${condition} in its .conf`,
      isOff ? 'the file does not run' : 'unlike Flyway, the Job evaluates no expression, and runs the file',
      'Decide in your program whether to pass the file, and leave that line out',
    );
    return !isOff;
  });
}
