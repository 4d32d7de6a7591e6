/** Warns of SQL that looks like a down migration and runs, because the folder shows no tool that would skip it. */
import { IConstruct } from 'constructs';
import type { SqlFile } from './checks';
import { linesOutsideQuotes, Statement } from './statements';
import { hasDownWord, isUndo, mentionsDown } from '../../../manifest/sql-files';
import { SqlDialect } from '../../model/contract/account-support';
import { warn } from '../../validation/refuse';

const DOWN_WORD = /(?<![a-z])(?:downs?|undo|roll ?back|revert|downgrade|teardown)(?![a-z])/i;

/** A longer comment with such a word is a remark, unless a statement after it removes something. */
const MAX_WORDS_OF_HEADING = 3;

const removes = ({ words }: Statement): boolean => /^(?:DROP|DELETE|TRUNCATE|ALTER .* DROP)\b/.test(words);

/** The number of the first line with a comment that seems to begin a down section. */
function findHeading({ sql, statements }: SqlFile, dialect: SqlDialect): number | undefined {
  // Liquibase keeps the statements of a rollback within its comments.
  if (/^\s*--\s*liquibase formatted sql/i.test(sql)) return undefined;
  const outside = linesOutsideQuotes(sql, dialect);
  const lastLine = statements.at(-1)?.firstLine ?? 0;
  const lastRemoval = statements.filter(removes).at(-1)?.firstLine ?? 0;
  const index = sql.split('\n').findIndex((line, at) => {
    if (!outside[at] || !/^\s*(?:--|#|\/\*)/.test(line) || !DOWN_WORD.test(line)) return false;
    const isHeading = line.match(/[a-z]+/gi)!.length <= MAX_WORDS_OF_HEADING || /\w:down\b/i.test(line);
    return at < (isHeading ? lastLine : lastRemoval);
  });
  return index < 0 ? undefined : index + 1;
}

export function warnOfRollbacks(where: IConstruct, file: SqlFile, dialect: SqlDialect): void {
  const { name, statements, loneDown } = file;
  const say = (wrong: string, why: string, instead: string): void =>
    warn(where, `the SQL file '${name}' ${wrong}`, why, instead);
  if (hasDownWord(name) || ((mentionsDown(name) || isUndo(name)) && statements.some(removes))) {
    say(
      'is named like a down migration',
      'the folder has no up migration for it, so it runs',
      'If it must not run, leave it out',
    );
  }
  if (loneDown !== undefined) {
    say(
      `has a down section from line ${loneDown} on, and no up section`,
      'that section does not run',
      'Unless the file has run already, mark its up section as the other files do',
    );
  }
  const heading = findHeading(file, dialect);
  if (heading !== undefined) {
    say(
      `has a comment in line ${heading} that looks like the start of a down section`,
      'it matches no marker of an up section, so the statements after it run',
      "Unless the file has run already, begin the sections with '-- migrate:up' and '-- migrate:down', or reword the comment",
    );
  }
}
