import { SqlDialect } from '../../model/contract/account-support';

export const SQL_DIALECT: SqlDialect = {
  // The server runs the text of a comment that begins with `/*!`, so only its marks are skipped.
  lineComment: /(?:--(?=\s|$)|#)[^\n]*|\/\*M?!\d*|\*\//y,
  quoted: /'(?:[^'\\]+|\\.)*'?|"(?:[^"\\]+|\\.)*"?|`[^`]*`?/sy,
  nestsComments: false,
  hasBackslashCommands: false,
  hasTransactionalDdl: false,
  hasUnquotedBodies: true,
};
