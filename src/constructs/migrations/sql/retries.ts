/**
 * Prepares a file for a Job that gives up a wait for a lock, and tries again. A file that commits in parts must not
 * repeat them, so toolkit/logins/retry-file.sh blanks the lines that have committed. The other lines run again, which
 * restores the settings and the transaction of the session.
 */
import {
  changesNothing,
  endsTransaction,
  matches,
  PreparedSql,
  refusesTransaction,
  staysInTransaction,
} from './prepare';
import { Statement, requestsOf } from './statements';
import { SqlDialect } from '../../model/contract/account-support';

export interface RetriedSql {
  readonly sql: string;
  /** For a file that commits in parts: lines of `FIRST LAST COMMIT`, which retry-file.sh describes. */
  readonly commits?: string;
}

/** A new session would lack what these statements leave behind, or give them another result. */
const dependsOnSession = matches(
  new RegExp(
    [
      /^(?:PREPARE|EXECUTE|DECLARE|LOCK TABLES?|SAVEPOINT)\b|^\\(?!d$)/,
      /^SET .*[(]|\bINTO @|: =|\bTEMP(?:ORARY)?\b|\bAND CHAIN\b/,
      /\b(?:LAST_INSERT_ID|ROW_COUNT|FOUND_ROWS|CURRVAL|LASTVAL|SET_CONFIG|GET_LOCK|PG_\w*ADVISORY\w*)\b/,
    ]
      .map(({ source }) => source)
      .join('|'),
  ),
);

const mayCommit = matches(/^(?:CALL|DO \?|SET .*\bAUTOCOMMIT|\\ir?$|\\include|\\gexec)/);
const isOneDefinition = matches(/^CREATE (?!.* ; (?:CREATE|ALTER|DROP|CALL) ).* END(?: ;)?$/);

/** Whether it can have committed something when it fails. With another delimiter, it can be several statements. */
const hidesCommits = (request: Statement): boolean =>
  mayCommit(request) || (request.words.includes(' ; ') && !isOneDefinition(request));

/** It waits for older transactions without blocking a query, and a timeout would leave an invalid index. */
const isConcurrent = (statement: Statement): boolean =>
  refusesTransaction(statement) && /\bCONCURRENTLY\b/.test(statement.words);

/** Replaces the text of statements, which keep their order. */
function rewritten(sql: string, statements: readonly Statement[], edit: (each: Statement) => string): string {
  const parts = statements.map((each, index) => sql.slice(statements[index - 1]?.end ?? 0, each.start) + edit(each));
  return parts.join('') + sql.slice(statements.at(-1)?.end ?? 0);
}

/** The statements up to the first whose failure a new session could not take up. */
function resumable(statements: readonly Statement[]): Statement[] {
  const firstChange = statements.findIndex((each) => !changesNothing(each));
  const end = statements.findIndex(
    (each, index) => hidesCommits(each) || (index > firstChange && dependsOnSession(each)),
  );
  const hasEarlyState = statements.slice(0, firstChange + 1).some(dependsOnSession);
  // If the first change fails, nothing has committed.
  return statements.slice(0, Math.min(end < 0 ? Infinity : end, hasEarlyState ? firstChange + 1 : Infinity));
}

interface Part {
  readonly first: number;
  last: number;
  commit?: number;
}

function partsOf(statements: readonly Statement[], { hasTransactionalDdl }: SqlDialect): Part[] {
  const parts: Part[] = [];
  let open: Part[] = [];
  // The Job begins a transaction.
  let isInTransaction = true;
  const commitAt = (line: number): void => {
    for (const part of open) part.commit = line;
    open = [];
  };
  for (const [index, statement] of statements.entries()) {
    const previous: Statement | undefined = statements[index - 1];
    const begins = /^(?:BEGIN|START)\b/.test(statement.words);
    const isChange = !changesNothing(statement);
    // MySQL commits before it waits for the locks of a change of the schema, and before a new transaction.
    const commitsImplicitly = !hasTransactionalDdl && (begins || (isChange && !staysInTransaction(statement)));
    if (commitsImplicitly) commitAt(previous?.lastLine ?? 0);
    if (isChange && open.length > 0 && !changesNothing(previous!)) {
      open.at(-1)!.last = statement.lastLine;
    } else if (isChange) {
      // The comments before a statement go with it, because a block comment can end in its line.
      open.push({ first: (previous?.lastLine ?? 0) + 1, last: statement.lastLine });
      parts.push(open.at(-1)!);
    }
    if (hasTransactionalDdl) isInTransaction = begins || (isInTransaction && !endsTransaction(statement));
    if (commitsImplicitly || endsTransaction(statement) || !isInTransaction) commitAt(statement.lastLine);
  }
  return parts;
}

/** Ends a line after each statement, unless only a line comment follows. So each line belongs to one statement. */
function onOwnLines(sql: string, statements: readonly Statement[]): string {
  const restOfLine = /[ \t\r]*(?:\n|$|--\s)/y;
  return rewritten(sql, statements, ({ start, end }) => {
    restOfLine.lastIndex = end;
    return sql.slice(start, end) + (restOfLine.test(sql) ? '' : '\n');
  });
}

export function withRetries({ sql: written, commitsInParts }: PreparedSql, dialect: SqlDialect): RetriedSql {
  let sql = written;
  let commits: string | undefined;
  if (commitsInParts) {
    sql = onOwnLines(sql, resumable(requestsOf(sql, dialect)));
    const parts = partsOf(resumable(requestsOf(sql, dialect)), dialect);
    commits = parts.map(({ first, last, commit = '' }) => `${first} ${last} ${commit}`.trimEnd() + '\n').join('');
  }
  const statements = requestsOf(sql, dialect);
  // A file with a timeout of its own keeps it.
  if (statements.some(matches(/\bLOCK_TIMEOUT\b/))) return { sql, commits };
  const withoutTimeout = (each: Statement): string => {
    const text = sql.slice(each.start, each.end);
    if (!dialect.hasTransactionalDdl || !isConcurrent(each)) return text;
    return `SET lock_timeout = 0; ${text.replace(/;?$/, ';')} RESET lock_timeout;`;
  };
  return { sql: rewritten(sql, statements, withoutTimeout), commits };
}
