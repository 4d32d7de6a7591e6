/** Refuses SQL files that cannot work, and warns of files that do something else than their author may expect. */
import { IConstruct } from 'constructs';
import { asVersioned, isBaseline, isOfFlyway, isRepeatable, prismaMayRunBefore, versionKey } from './names';
import { hasSeveralTransactions, isRollback, PreparedSql } from './prepare';
import { asksForVariables, isOfDbmate, Sections } from './sections';
import { isUpOfPair, isVersioned, versionPrefix } from '../../../manifest/sql-files';
import { SqlDialect } from '../../model/contract/account-support';
import { hasToken } from '../../render/resolvers';
import { refuse, warn } from '../../validation/refuse';

export interface SqlFile extends PreparedSql, Sections {
  readonly name: string;
  /** As the program gave it. */
  readonly text: string;
  /** The directory that has the file as migration.sql, in a folder of Prisma. */
  readonly directory?: string;
}

/** toolkit/logins/run-files.sh writes such a name into SQL as it is. */
const FILE_NAME = /^\w[\w.-]{0,199}$/;

export const WRITE_FILES = "Write files: { 'seed.sql': readFileSync('seed.sql', 'utf8') }";

/** @throws unless the text is SQL, and the name can be recorded */
export function requireSqlFile(where: IConstruct, name: string, text: unknown): void {
  const fail = (why: string, instead: string): never =>
    refuse(where, `a migration has the file '${name}'`, why, instead);
  if (!FILE_NAME.test(name)) {
    fail(
      'its name is a key of a ConfigMap',
      "Write at most 200 letters, digits, '_', '-' and '.', without a folder; or NAME/migration.sql for Prisma",
    );
  }
  if (/\.(?:go|java|class)$/.test(name)) {
    fail('it is a program, and the Job runs only SQL', 'Run the migration tool itself, with addMigration({ image })');
  }
  if (typeof text !== 'string' || /^\S+\.sql$/.test(text))
    return fail('its value is not the text of SQL statements', WRITE_FILES);
  if (text.includes('\0')) {
    fail(
      'it has NUL characters, as a file in UTF-16 has when it is read as UTF-8',
      "Save the file as UTF-8, or read it with readFileSync(path, 'utf16le')",
    );
  }
  if (hasToken(text)) {
    fail(
      'it has a token of the CDK, which is not resolved in SQL, so the database would store the token itself',
      'Write the value, or pass the token in args of addMigration',
    );
  }
}

const IF_NEW = 'Unless the file has run already,';

export function warnOfContent(where: IConstruct, { name, sql, statements }: SqlFile, dialect: SqlDialect): void {
  const say = (wrong: string, why: string, instead: string): void =>
    warn(where, `the SQL file '${name}' ${wrong}`, why, instead);
  const commandOf = (pattern: RegExp): string | undefined => statements.find(({ words }) => pattern.test(words))?.words;
  if (/\.(?:[cm]?[jt]s|json|py|rb|sh|ya?ml|xml)$/i.test(name)) {
    say(
      'does not seem to be SQL',
      'the Job gives its text to the server, and fails',
      'Leave it out. If it is a migration, run its tool with addMigration({ image })',
    );
  }
  if (statements.length === 0) {
    say(
      'is empty',
      'it is recorded as done, so statements that you add to it later never run',
      'Leave it out until it has statements',
    );
  }
  if (statements.some(({ isGarbled }) => isGarbled)) {
    say(
      'has the character U+FFFD, so its encoding is probably not UTF-8',
      'the database stores that character in place of each accented letter',
      `${IF_NEW} save it as UTF-8, or read it with readFileSync(path, 'latin1')`,
    );
  }
  const placeholder = /\$\{[\w:.-]+\}/.exec(sql)?.[0];
  if ((placeholder && (isVersioned(name) || isRepeatable(name))) || asksForVariables(sql)) {
    say(
      placeholder ? `has the placeholder ${placeholder}` : 'has ENVSUB ON',
      'unlike Flyway and goose, the Job replaces no placeholder',
      `${IF_NEW} replace the placeholders in your program`,
    );
  }
  const quit = commandOf(/^\\q(?:uit)?$/);
  if (quit) say(`has ${quit}`, 'the rest does not run, and the file is recorded as done', `${IF_NEW} remove that line`);
  const connect = commandOf(/^\\c(?:onnect)?$/);
  if (connect) {
    say(
      `has ${connect}`,
      'a new connection discards the open transaction, and another database cannot record the file',
      'Call addSqlMigration for each database, with its own statements',
    );
  }
  // In MySQL, the handlers of a procedure have such statements too.
  if (dialect.hasUnquotedBodies && statements.some(({ words }) => /^(?:CREATE|DELIMITER) .*\bBEGIN\b/.test(words)))
    return;
  if (statements.some(isRollback)) {
    say(
      'has a ROLLBACK',
      'the statements before it are undone, and the file is recorded as done',
      `${IF_NEW} remove the ROLLBACK`,
    );
  } else if (!connect && hasSeveralTransactions(statements)) {
    say(
      'has a COMMIT between its statements',
      'if a later transaction fails, the earlier transactions stay, and the Job does not try the file again',
      `${IF_NEW} give each transaction a file of its own`,
    );
  }
}

const flywayVersion = (name: string): string => versionKey(asVersioned(name));

/** @param files in the order in which they run */
export function warnOfFolder(where: IConstruct, files: readonly SqlFile[]): void {
  const names = files.map(({ name }) => name);
  const hasFlyway = isOfFlyway(names);
  // golang-migrate, dbmate and goose take only the files that begin with a number.
  const hasNumberingTool = files.some(({ name, hasUp }) => isUpOfPair(name) || (hasUp && /^\d/.test(name)));
  const isOfPrisma = files.some(({ directory }) => directory !== undefined);
  for (const [index, { name, text, directory }] of files.entries()) {
    const say = (wrong: string, why: string, instead: string): void =>
      warn(where, `the SQL file '${name}' ${wrong}`, why, instead);
    const previous = names[index - 1] ?? '';
    if (hasFlyway && isRepeatable(name)) {
      say(
        'is a repeatable migration of Flyway',
        'the Job runs it only once, and fails if it changes',
        'Add each later change as a versioned file',
      );
    } else if (hasFlyway && isBaseline(name)) {
      const covered = names.find(
        (other) => other !== name && flywayVersion(other) && flywayVersion(other) <= flywayVersion(name),
      );
      if (covered)
        say('is a baseline of Flyway', `unlike Flyway, the Job also runs '${covered}'`, 'Leave out the baseline');
    } else if (hasFlyway && versionKey(name) === '') {
      say(
        'has no version, unlike the files of Flyway beside it',
        'Flyway ignores such a file or runs it as a callback, while the Job runs it once, in the order of the names',
        'Leave it out, or give a new file a name such as V9__seed.sql',
      );
    } else if (hasFlyway && !isBaseline(previous) && versionKey(name) === versionKey(previous)) {
      say(
        `has the version of '${previous}'`,
        'Flyway refuses that, and the Job runs both',
        'Give the newer file the next version',
      );
    } else if (hasNumberingTool && versionPrefix(name) === '') {
      say(
        'has no number, unlike the migrations beside it',
        'their tool ignores such a file, while the Job runs it once, after the numbered files',
        'Leave it out, or give a new file the next number',
      );
    } else if (isOfDbmate(text) && name < previous) {
      say(
        `runs after '${previous}'`,
        'dbmate compares names as text, and has the other order',
        'Give the numbers of new files the same length',
      );
    } else if (isOfPrisma && directory === undefined) {
      say(
        'is not in a directory, unlike the migrations of Prisma beside it',
        'Prisma ignores such a file, while the Job runs it once, in the order of the names',
        'Leave it out, or give it a migration of its own',
      );
    } else if (directory !== undefined && prismaMayRunBefore(directory, files[index - 1]?.directory ?? '')) {
      say(
        `runs after '${previous}'`,
        'Prisma compares names as text, and can have the other order',
        'Give the numbers of new directories the same length',
      );
    }
  }
}
