import { SqlDialect } from '../../../model/contract/account-support';

export const SQL_DIALECT: SqlDialect = {
  lineComment: /--[^\r\n]*/y,
  quoted: /[eE]'(?:[^'\\]+|\\.|'')*'?|'[^']*'?|"[^"]*"?|(\$(?:[\p{L}_][\p{L}\d_]*)?\$).*?(?:\1|$)/suy,
  nestsComments: true,
  hasBackslashCommands: true,
  hasTransactionalDdl: true,
  hasUnquotedBodies: false,
};
