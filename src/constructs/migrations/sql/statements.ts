/** Splits a SQL file as psql and mysql do, far enough to know the kind of each statement. */
import { SqlDialect } from '../../model/contract/account-support';

export interface Statement {
  /** In capitals, with single spaces, without comments, and with `?` for each quoted text. `\q` for a command of psql. */
  readonly words: string;
  /** Whether it has U+FFFD outside of its comments, which a decoder writes for bytes that are not UTF-8. */
  readonly isGarbled: boolean;
  /** The offset of its first word, and the offset after its semicolon or its last word. */
  readonly start: number;
  readonly end: number;
  /** The lines of these offsets, counted from 1. */
  readonly firstLine: number;
  readonly lastLine: number;
}

interface Scan {
  readonly statements: Statement[];
  /** For each line, counted from 0, whether it begins outside of quotes, block comments and the data of COPY. */
  readonly outside: boolean[];
}

const SPACE = /\s+/y;
const WORD = /\w[\w$]*|./sy;
const CLIENT_COMMAND = /\\[^\r\n]*/y;
const DELIMITER_COMMAND = /DELIMITER[ \t]+\S+[^\r\n]*/iy;
const COPY_DATA = /.*?(?:\n\\\.(?=\s|$)|$)/sy;

export const statementsOf = (text: string, dialect: SqlDialect): Statement[] => scan(text, dialect).statements;

export const linesOutsideQuotes = (text: string, dialect: SqlDialect): boolean[] => scan(text, dialect).outside;

/** The texts that the client sends, which differ from the statements after MySQL's DELIMITER. That command is `\d`. */
export const requestsOf = (text: string, dialect: SqlDialect): Statement[] =>
  scan(text, dialect, dialect.hasUnquotedBodies).statements;

function scan(text: string, dialect: SqlDialect, followsDelimiter = false): Scan {
  const { lineComment, quoted, nestsComments, hasBackslashCommands } = dialect;
  const statements: Statement[] = [];
  const outside = [true];
  let words: string[] = [];
  let isGarbled = false;
  let at = 0;
  let delimiter = ';';
  let word = WORD;
  let [start, end, firstLine, lastLine] = [0, 0, 0, 0];

  function advance(token: string, isSpace: boolean): void {
    at += token.length;
    for (const character of token) if (character === '\n') outside.push(isSpace);
  }

  function skip(pattern: RegExp): string | undefined {
    pattern.lastIndex = at;
    const token = pattern.exec(text)?.[0];
    advance(token ?? '', pattern === SPACE);
    return token;
  }

  function take(pattern: RegExp): string | undefined {
    if (words.length === 0) [start, firstLine] = [at, outside.length];
    const token = skip(pattern);
    if (token === undefined) return undefined;
    isGarbled ||= token.includes('\ufffd');
    [end, lastLine] = [at, outside.length];
    return token;
  }

  function endStatement(): void {
    if (words[0] === 'COPY' && words.includes('STDIN')) take(COPY_DATA);
    if (words.length > 0) statements.push({ words: words.join(' '), isGarbled, start, end, firstLine, lastLine });
    words = [];
    isGarbled = false;
  }

  while (at < text.length) {
    if (skip(SPACE) ?? skip(lineComment)) continue;
    if (text.startsWith('/*', at)) {
      advance(text.slice(at, endOfComment(text, at, nestsComments)), false);
    } else if (take(quoted)) {
      words.push('?');
    } else if (hasBackslashCommands && text[at] === '\\') {
      endStatement();
      words.push(take(CLIENT_COMMAND)!.split(/\s/)[0]);
      endStatement();
    } else if (followsDelimiter && words.length === 0 && take(DELIMITER_COMMAND)) {
      [, delimiter] = text.slice(start, end).split(/\s+/);
      word = wordOr(delimiter);
      words.push('\\d');
      endStatement();
    } else {
      const token = take(word)!;
      if (token === delimiter && !isInAtomicBody(words)) endStatement();
      else words.push(token.toUpperCase());
    }
  }
  endStatement();
  return { statements, outside };
}

/** Matches the delimiter, or a word up to it, as in `END$$`. */
function wordOr(delimiter: string): RegExp {
  const escaped = delimiter.replace(/\W/g, '\\$&');
  return new RegExp(`${escaped}|\\w(?:(?!${escaped})[\\w$])*|.`, 'sy');
}

/** The body of a function in standard SQL, `BEGIN ATOMIC ...; END`, has semicolons outside of quotes. */
function isInAtomicBody(words: readonly string[]): boolean {
  const hasBody = words[0] === 'CREATE' && words[words.indexOf('ATOMIC') - 1] === 'BEGIN';
  return hasBody && !(words.at(-1) === 'END' && [';', 'ATOMIC'].includes(words.at(-2)!));
}

function endOfComment(text: string, start: number, isNested: boolean): number {
  const marks = isNested ? /\/\*|\*\//g : /\*\//g;
  marks.lastIndex = start + 2;
  for (let depth = 1; depth > 0;) {
    const mark = marks.exec(text);
    if (mark === null) return text.length;
    depth += mark[0] === '/*' ? 1 : -1;
  }
  return marks.lastIndex;
}
