import * as ts from 'typescript';

/** A token of TypeScript code. Equal tokens have equal texts, whatever the white space, comments and kind of quotes. */
interface Token {
  readonly text: string;
  readonly isName: boolean;
  /** A comma before a closing bracket. Formatters add and remove it. */
  readonly isSpare: boolean;
  readonly start: number;
  readonly end: number;
}

/** The position of a piece of code in a program, and the program's new names for renamed ones. */
interface Match {
  readonly start: number;
  readonly end: number;
  readonly renamed: ReadonlyMap<string, string>;
}

const { SyntaxKind } = ts;
const CLOSING: readonly string[] = [')', ']', '}'];

/** The tokens of a program, or of a part that consists of whole tokens. */
export function tokensOf(code: string): readonly Token[] {
  const tokens: Token[] = [];
  const scanner = ts.createScanner(ts.ScriptTarget.Latest, true, ts.LanguageVariant.Standard, code, ({ message }) => {
    throw new Error(`${message} This code does not consist of whole tokens: ${code}`);
  });
  /** For each template literal that is open, how many braces are open in its expression. */
  const templates: number[] = [];
  let previous = SyntaxKind.Unknown;
  for (let kind = scanner.scan(); kind !== SyntaxKind.EndOfFileToken; kind = scanner.scan()) {
    const isSlash = kind === SyntaxKind.SlashToken || kind === SyntaxKind.SlashEqualsToken;
    if (isSlash && !endsExpression(previous)) kind = scanner.reScanSlashToken();
    if (kind === SyntaxKind.CloseBraceToken && templates.at(-1) === 0) kind = scanner.reScanTemplateToken(true);
    if (kind === SyntaxKind.TemplateHead) templates.push(0);
    if (kind === SyntaxKind.TemplateTail) templates.pop();
    if (kind === SyntaxKind.OpenBraceToken && templates.length > 0) templates[templates.length - 1]++;
    if (kind === SyntaxKind.CloseBraceToken && templates.length > 0) templates[templates.length - 1]--;
    const isText = kind === SyntaxKind.StringLiteral || kind === SyntaxKind.NoSubstitutionTemplateLiteral;
    const text = isText ? JSON.stringify(scanner.getTokenValue()) : scanner.getTokenText();
    const [start, end] = [scanner.getTokenStart(), scanner.getTokenEnd()];
    tokens.push({ text, isName: isName(kind), isSpare: false, start, end });
    previous = kind;
  }
  const isBeforeClosing = (at: number): boolean => CLOSING.includes(tokens[at + 1]?.text);
  return tokens.map((token, at) => ({ ...token, isSpare: token.text === ',' && isBeforeClosing(at) }));
}

/** Words such as `get` and `type` are reserved only in some places. */
const isName = (kind: ts.SyntaxKind): boolean =>
  kind === SyntaxKind.Identifier || (kind > SyntaxKind.LastFutureReservedWord && kind <= SyntaxKind.LastKeyword);

const ENDS: readonly ts.SyntaxKind[] = [
  SyntaxKind.CloseParenToken,
  SyntaxKind.CloseBracketToken,
  SyntaxKind.CloseBraceToken,
  SyntaxKind.TemplateTail,
  SyntaxKind.ThisKeyword,
];

/** After these tokens a slash is a division. Otherwise it starts a regular expression. */
const endsExpression = (kind: ts.SyntaxKind): boolean =>
  isName(kind) || (kind >= SyntaxKind.FirstLiteralToken && kind <= SyntaxKind.LastLiteralToken) || ENDS.includes(kind);

/** A program whose code can be replaced by comparing tokens. */
export class Program {
  private readonly tokens: readonly Token[];
  /** The names in each statement of the file. */
  private readonly statements: readonly { readonly end: number; readonly names: ReadonlySet<string> }[];

  constructor(private readonly code: string) {
    this.tokens = tokensOf(code);
    const names = this.tokens.filter((token) => token.isName);
    this.statements = ts.createSourceFile('program.ts', code, ts.ScriptTarget.Latest).statements.map(({ pos, end }) => {
      const own = names.filter((name) => name.start >= pos && name.end <= end);
      return { end, names: new Set(own.map(({ text }) => text)) };
    });
  }

  /**
   * Replaces the code `right` by `wrong`. Names may have changed since `right` was written: the match with the fewest renamed
   * names counts, and `wrong` gets the new names.
   */
  replace(right: string, wrong: string): string {
    const all = this.find(right);
    const fewest = Math.min(...all.map(({ renamed }) => renamed.size));
    const places = all.filter(({ renamed }) => renamed.size === fewest);
    if (places.length !== 1) throw new Error(`stands in ${places.length} places, not in one: ${right}`);
    const [{ start, end, renamed }] = places;
    return `${this.code.slice(0, start)} ${withNames(wrong, renamed)} ${this.code.slice(end)}`;
  }

  private find(right: string): Match[] {
    const wanted = tokensOf(right).filter(({ isSpare }) => !isSpare);
    return this.tokens.flatMap((_, at) => this.matchAt(at, wanted) ?? []);
  }

  private matchAt(from: number, wanted: readonly Token[]): Match | undefined {
    const found: Token[] = [];
    let at = from;
    for (const { text, isName: isAnyName } of wanted) {
      if (found.length > 0 && this.tokens[at]?.isSpare && text !== ',') at++;
      const token = this.tokens[at++];
      if (token === undefined || (token.text !== text && !(isAnyName && token.isName))) return undefined;
      found.push(token);
    }
    const [{ start }, { end }] = [found[0], found[found.length - 1]];
    const renamed = changedNames(wanted, found);
    const around = this.statements.find((statement) => statement.end >= start);
    // A name that the statement still uses was not renamed.
    if (renamed === undefined || [...renamed.keys()].some((name) => around?.names.has(name))) return undefined;
    return { start, end, renamed };
  }
}

/** The renamed names with their new ones, or undefined if the two pieces of code use names differently. */
function changedNames(before: readonly Token[], now: readonly Token[]): Map<string, string> | undefined {
  const names = new Map(before.flatMap(({ text, isName: isAnyName }, n) => (isAnyName ? [[text, now[n].text]] : [])));
  if (new Set(names.values()).size < names.size) return undefined;
  if (before.some(({ text }, n) => (names.get(text) ?? text) !== now[n].text)) return undefined;
  return new Map([...names].filter(([name, found]) => name !== found));
}

function withNames(code: string, renamed: ReadonlyMap<string, string>): string {
  if (renamed.size === 0) return code;
  return tokensOf(code)
    .filter(({ text }) => renamed.has(text))
    .reduceRight((done, { text, start, end }) => done.slice(0, start) + renamed.get(text) + done.slice(end), code);
}
