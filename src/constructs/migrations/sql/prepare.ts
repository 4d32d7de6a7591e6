/** Turns the text of a SQL file into the input of psql or mysql. */
import { Statement, statementsOf } from './statements';
import { SqlDialect } from '../../model/contract/account-support';

export interface PreparedSql {
  readonly sql: string;
  /** The statements of the up sections. */
  readonly statements: readonly Statement[];
  /** Whether a failure can leave some statements committed, so that a retry would repeat them. */
  readonly commitsInParts: boolean;
}

/** Without a BOM, and with line feeds in place of the carriage returns of old Macs. */
export function plainText(text: string): string {
  const withoutBom = text.replace(/^\ufeff/, '');
  return text.includes('\n') ? withoutBom : withoutBom.replaceAll('\r', '\n');
}

/**
 * @param sql the up sections
 * @param isWithoutTransaction whether the file asks its tool for no transaction
 */
export function prepareSql(sql: string, dialect: SqlDialect, isWithoutTransaction: boolean): PreparedSql {
  const statements = statementsOf(sql, dialect);
  if (!dialect.hasTransactionalDdl) return withImplicitCommits(sql, statements);
  return withTransactionalDdl(sql, statements, isWithoutTransaction);
}

export const matches =
  (pattern: RegExp) =>
  ({ words }: Statement): boolean =>
    pattern.test(words);

export const isRollback = matches(/^(?:ROLLBACK|ABORT)\b(?!.* TO )/);
export const endsTransaction = (statement: Statement): boolean =>
  isRollback(statement) || /^(?:COMMIT|END|\\c|\\connect)\b/.test(statement.words);
export const changesNothing = matches(/^(?:(?:BEGIN|START|COMMIT|END|ROLLBACK|ABORT|SET|RESET|USE)\b|\\)/);
const countChanges = (statements: readonly Statement[]): number =>
  statements.filter((statement) => !changesNothing(statement)).length;

/** The callers of PreventInTransactionBlock in PostgreSQL that the owner of a database can reach. */
export const refusesTransaction = matches(
  /^(?:(?:CREATE|CREATE UNIQUE|DROP) INDEX CONCURRENTLY|REINDEX .*\b(?:CONCURRENTLY|SCHEMA|DATABASE)|VACUUM|DISCARD ALL|ALTER TABLE .* CONCURRENTLY|(?:CREATE|DROP) (?:DATABASE|SUBSCRIPTION))\b/,
);

/** Whether the file itself ends a transaction between two changes. */
export function hasSeveralTransactions(statements: readonly Statement[]): boolean {
  const changes = statements.map((statement) => !changesNothing(statement));
  return (
    changes.includes(true) && statements.slice(changes.indexOf(true), changes.lastIndexOf(true)).some(endsTransaction)
  );
}

/** The Job begins a transaction, so a first COMMIT lets each later statement commit by itself. */
function withTransactionalDdl(sql: string, statements: readonly Statement[], isAsked: boolean): PreparedSql {
  const end = statements.findIndex(endsTransaction);
  const inTransaction = end < 0 ? statements : statements.slice(0, end);
  const needsCommit = isAsked || inTransaction.some(refusesTransaction);
  const changes = countChanges(statements);
  return {
    sql: needsCommit ? `COMMIT; ${sql}` : sql,
    statements,
    commitsInParts: changes > 1 && (needsCommit || countChanges(inTransaction) < changes),
  };
}

/** Most other statements commit implicitly (MySQL manual, "Statements That Cause an Implicit Commit"). */
export const staysInTransaction = matches(/^(?:INSERT|UPDATE|DELETE|REPLACE|SELECT|WITH|DO|SET|USE)\b/);
const beginsCompound = matches(/^CREATE\b.{0,100}?\b(?:PROCEDURE|FUNCTION|TRIGGER|EVENT)\b.*\b(?:BEGIN|THEN|LOOP)\b/);
const WHOLE_FILE = '@@end-of-file@@';

/** Tools without DELIMITER send a file as a whole, and the server finds the end of a compound statement. */
function withImplicitCommits(sql: string, statements: readonly Statement[]): PreparedSql {
  const isWhole = statements.some(beginsCompound) && !/^[ \t]*DELIMITER\s/im.test(sql);
  const changes = statements.filter((statement) => !changesNothing(statement));
  return {
    sql: isWhole ? `DELIMITER ${WHOLE_FILE}\n${sql}\n${WHOLE_FILE}\nDELIMITER ;\n` : sql,
    statements,
    commitsInParts: changes.length > 1 && (!changes.every(staysInTransaction) || hasSeveralTransactions(statements)),
  };
}
