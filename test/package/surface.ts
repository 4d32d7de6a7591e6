import { readFileSync } from 'fs';
import { dirname, join, resolve } from 'path';
import * as ts from 'typescript';

const ROOT = resolve(__dirname, '../..');

/** Source files of the package's entry points, by the name that users import. */
export const ENTRIES = new Map([
  ['cdk8s-stateful', join(ROOT, 'src/index.ts')],
  ['cdk8s-stateful/jest', join(ROOT, 'src/jest/index.ts')],
  ['cdk8s-stateful/plugin', join(ROOT, 'src/plugin/index.ts')],
]);

/** Replaces the text of one source file, to see how the public API would change. */
export interface Replacement {
  readonly file: string;
  readonly text: string;
}

/**
 * The public API with one line for each exported name, and one for each member under the name of its type. Inherited members are listed only with
 * the type that declares them. Private and `@internal` members are left out.
 */
export function surface(replacement?: Replacement): string[] {
  const program = programOf(replacement);
  const checker = program.getTypeChecker();
  return [...ENTRIES].flatMap(([entry, file]) => {
    const module = checker.getSymbolAtLocation(program.getSourceFile(file)!)!;
    return checker
      .getExportsOfModule(module)
      .sort(byName)
      .flatMap((symbol) => linesOf(symbol, checker))
      .map((line) => `${entry}: ${line}`);
  });
}

function programOf(replacement: Replacement | undefined): ts.Program {
  const path = join(ROOT, 'tsconfig.json');
  const { options } = ts.parseJsonConfigFileContent(
    ts.readConfigFile(path, ts.sys.readFile).config,
    ts.sys,
    dirname(path),
  );
  const host = ts.createCompilerHost(options);
  const parse = host.getSourceFile;
  host.getSourceFile = (file, language) => {
    if (replacement !== undefined && resolve(file) === replacement.file)
      return ts.createSourceFile(file, replacement.text, language);
    if (!parsed.has(file)) parsed.set(file, parse(file, language));
    return parsed.get(file);
  };
  return ts.createProgram([...ENTRIES.values()], options, host);
}

/** Parsed source files. They are kept between calls because the declarations of cdk8s-plus alone have megabytes. */
const parsed = new Map<string, ts.SourceFile | undefined>();

function linesOf(exported: ts.Symbol, checker: ts.TypeChecker): string[] {
  const symbol = exported.flags & ts.SymbolFlags.Alias ? checker.getAliasedSymbol(exported) : exported;
  const declaration = symbol.declarations![0];
  const head = headOf(exported.name, declaration, checker);
  if (
    !ts.isClassDeclaration(declaration) &&
    !ts.isInterfaceDeclaration(declaration) &&
    !ts.isEnumDeclaration(declaration)
  )
    return [head];
  return [
    head,
    ...declaration.members
      .filter(isPublished)
      .map((member) => `${exported.name} ${memberText(member, checker)}`)
      .sort(),
  ];
}

function byName(one: ts.Symbol, other: ts.Symbol): number {
  return one.name < other.name ? -1 : 1;
}

function headOf(name: string, declaration: ts.Declaration, checker: ts.TypeChecker): string {
  if (ts.isClassDeclaration(declaration) || ts.isInterfaceDeclaration(declaration)) {
    const parents = (declaration.heritageClauses ?? []).map((clause) => ` ${clause.getText()}`).join('');
    return `${modifiersOf(declaration)}${ts.isClassDeclaration(declaration) ? 'class' : 'interface'} ${name}${parents}`;
  }
  if (ts.isEnumDeclaration(declaration)) return `enum ${name}`;
  if (ts.isTypeAliasDeclaration(declaration)) return `type ${name} = ${declaration.type.getText()}`;
  if (ts.isFunctionDeclaration(declaration)) return `function ${name}${signatureText(declaration, checker)}`;
  return `const ${name}: ${typeText(declaration, checker)}`;
}

type Member = ts.ClassElement | ts.TypeElement | ts.EnumMember;

function isPublished(member: Member): boolean {
  const hidden = ts.getCombinedModifierFlags(member as ts.Declaration) & ts.ModifierFlags.Private;
  return hidden === 0 && !ts.getJSDocTags(member).some((tag) => tag.tagName.text === 'internal');
}

function memberText(member: Member, checker: ts.TypeChecker): string {
  if (ts.isEnumMember(member)) return `${member.name.getText()} = ${JSON.stringify(checker.getConstantValue(member))}`;
  if (ts.isConstructorDeclaration(member)) return `${modifiersOf(member)}constructor${signatureText(member, checker)}`;
  if (ts.isIndexSignatureDeclaration(member)) return member.getText();
  const optional = (member as ts.PropertyDeclaration).questionToken ? '?' : '';
  const name = `${modifiersOf(member)}${member.name!.getText()}${optional}`;
  if (ts.isMethodDeclaration(member) || ts.isMethodSignature(member)) return `${name}${signatureText(member, checker)}`;
  return `${ts.isGetAccessor(member) ? 'readonly ' : ''}${name}: ${typeText(member as ts.Declaration, checker)}`;
}

/**
 * The modifiers of a declaration. `public` is left out: private members are not listed, and protected ones have their
 * modifier.
 */
function modifiersOf(declaration: ts.Declaration): string {
  const listed = [
    ts.SyntaxKind.ProtectedKeyword,
    ts.SyntaxKind.StaticKeyword,
    ts.SyntaxKind.AbstractKeyword,
    ts.SyntaxKind.ReadonlyKeyword,
  ];
  const modifiers = ts.canHaveModifiers(declaration) ? (ts.getModifiers(declaration) ?? []) : [];
  return modifiers
    .filter(({ kind }) => listed.includes(kind))
    .map((modifier) => `${modifier.getText()} `)
    .join('');
}

/** The signature as the compiler would declare it, but without default values, which are not part of the type. */
function signatureText(declaration: ts.SignatureDeclaration, checker: ts.TypeChecker): string {
  const signature = checker.getSignatureFromDeclaration(declaration)!;
  const text = checker.signatureToString(signature, declaration, ts.TypeFormatFlags.NoTruncation);
  return ts.isConstructorDeclaration(declaration) ? text.slice(0, text.lastIndexOf(': ')) : text;
}

/**
 * The type of a member. A literal type is widened, so that `readonly port = 80` gives `number` and the value may
 * change.
 */
function typeText(declaration: ts.Declaration, checker: ts.TypeChecker): string {
  const declared = checker.getBaseTypeOfLiteralType(checker.getTypeAtLocation(declaration));
  const type = (declaration as ts.PropertyDeclaration).questionToken ? checker.getNonNullableType(declared) : declared;
  return checker.typeToString(type, declaration, ts.TypeFormatFlags.NoTruncation);
}

/** The recorded public API. `npm run generate -- surface` writes it. */
export const RECORDED = join(__dirname, 'surface.txt');

export function recordedSurface(): string[] {
  return readFileSync(RECORDED, 'utf8').trimEnd().split('\n');
}

/** Differences between two versions of the public API: changes that break users, and additions. */
export interface SurfaceChange {
  readonly breaking: readonly string[];
  readonly added: readonly string[];
}

export function compareSurfaces(recorded: readonly string[], now: readonly string[]): SurfaceChange {
  const known = new Set(recorded);
  const present = new Set(now);
  const gone = recorded.filter((line) => !present.has(line)).map((line) => `gone or changed: ${line}`);
  const added = now.filter((line) => !known.has(line));
  const types = new Map(
    recorded.flatMap((line) =>
      [...line.matchAll(/^(\S+: )(abstract class|interface) (\w+)/g)].map(([, entry, kind, name]) => [
        entry + name,
        kind,
      ]),
    ),
  );
  const demanded = added.filter((line) => demands(line, types)).map((line) => `newly demanded: ${line}`);
  return { breaking: [...gone, ...demanded], added: added.filter((line) => !demands(line, types)) };
}

/**
 * Whether a new line breaks users: a required property of an interface, which callers must now give, or an abstract
 * member, which subclasses must implement.
 */
function demands(line: string, types: ReadonlyMap<string, string>): boolean {
  const [, owner, member] = /^(\S+: \w+) (.*)$/.exec(line) ?? [];
  const kind = types.get(owner);
  return kind === 'interface'
    ? !/^(readonly )?\w+\?/.test(member)
    : kind === 'abstract class' && member.startsWith('abstract ');
}
