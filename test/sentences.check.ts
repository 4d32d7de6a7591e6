/** Messages are written for people. Code that searches them for words would break when somebody rewords a message. */
import { join, relative, resolve, sep } from 'path';
import * as ts from 'typescript';

const ROOT = resolve(__dirname, '..');
const SRC = join(ROOT, 'src');
/** Marks the type `Sentence` (src/manifest/diagnostic.ts). */
const MARK = 'forPeople';
/** String methods whose first argument is searched for. */
const SEARCHES = [
  'includes',
  'startsWith',
  'endsWith',
  'indexOf',
  'lastIndexOf',
  'search',
  'match',
  'matchAll',
  'split',
  'replace',
  'replaceAll',
];
const EQUALITY = [ts.SyntaxKind.EqualsEqualsEqualsToken, ts.SyntaxKind.ExclamationEqualsEqualsToken];

/** The expressions in a file that search a message for words. */
function searches(file: ts.SourceFile, types: ts.TypeChecker): string[] {
  const found: string[] = [];
  const visit = (node: ts.Node): void => {
    const [text, pattern] = searched(node) ?? [];
    if (text !== undefined && hasWords(pattern, types) && isSentence(text, types)) {
      const { line } = file.getLineAndCharacterOfPosition(node.getStart());
      found.push(`${relative(ROOT, file.fileName).split(sep).join('/')}:${line + 1} ${node.getText()}`);
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return found;
}

/** The text that an expression searches, and the pattern that it searches for. */
function searched(node: ts.Node): readonly [text: ts.Expression, pattern: ts.Expression | undefined] | undefined {
  if (ts.isBinaryExpression(node) && EQUALITY.includes(node.operatorToken.kind)) {
    return ts.isStringLiteralLike(node.left)
      ? [node.right, node.left]
      : ts.isStringLiteralLike(node.right)
        ? [node.left, node.right]
        : undefined;
  }
  if (!ts.isCallExpression(node) || !ts.isPropertyAccessExpression(node.expression)) return undefined;
  const { name, expression } = node.expression;
  if (SEARCHES.includes(name.text)) return [expression, node.arguments[0]];
  return ['test', 'exec'].includes(name.text) && node.arguments.length === 1
    ? [node.arguments[0], expression]
    : undefined;
}

/** Whether an expression is a `Sentence`, or a text that contains one. */
function isSentence(node: ts.Expression, types: ts.TypeChecker): boolean {
  const type = types.getNonNullableType(types.getTypeAtLocation(node));
  return type.getProperty(MARK) !== undefined || partsOf(valueOf(node, types)).some((part) => isSentence(part, types));
}

function partsOf(node: ts.Expression): ts.Expression[] {
  if (ts.isTemplateExpression(node)) return node.templateSpans.map(({ expression }) => expression);
  return ts.isBinaryExpression(node) && node.operatorToken.kind === ts.SyntaxKind.PlusToken
    ? [node.left, node.right]
    : [];
}

/** The initial value of a constant, or the expression itself. */
function valueOf(node: ts.Expression, types: ts.TypeChecker): ts.Expression {
  const declaration = ts.isIdentifier(node) ? types.getSymbolAtLocation(node)?.valueDeclaration : undefined;
  return declaration !== undefined && ts.isVariableDeclaration(declaration) ? (declaration.initializer ?? node) : node;
}

/**
 * Whether a pattern contains letters. Code may search messages for punctuation, digits and white space, which are
 * layout.
 */
function hasWords(pattern: ts.Expression | undefined, types: ts.TypeChecker): boolean {
  const value = pattern && valueOf(pattern, types);
  if (value === undefined) return false;
  if (ts.isStringLiteralLike(value)) return /[a-z]/i.test(value.text);
  return !ts.isRegularExpressionLiteral(value) || /[a-z]/i.test(value.text.replace(/\\[pPu]\{[^}]*\}|\\.|\/\w*$/g, ''));
}

/** A source file that exists only in this test. It contains the mistakes that the check has to find. */
const SAMPLE = join(SRC, 'sample.ts');
const SAMPLE_TEXT = `import type { Diagnostic } from './manifest/diagnostic';
const END = ' is gone';
export const wrong = ({ message, reason }: Diagnostic, all: Diagnostic[]) => {
  const both = \`\${message} \${reason}\`;
  return [
    message.includes('gone'), message.split(END), both.startsWith('it '), reason === 'old', /gone/.test(message),
    all.map((each) => each.message).find((each) => each.endsWith(\`\${all.length} gone\`)),
  ];
};
export const right = ({ message, rule, reason }: Diagnostic, line: string) =>
  [message.split('\\n'), message.replace(/\\d+/g, '0'), message === reason, rule === 'a', line.includes('gone')];
`;

function programOf(options: ts.CompilerOptions, files: readonly string[]): ts.Program {
  const host = ts.createCompilerHost(options);
  host.jsDocParsingMode = ts.JSDocParsingMode.ParseNone;
  const read = host.getSourceFile;
  host.getSourceFile = (name, language, ...others) =>
    resolve(name) === SAMPLE ? ts.createSourceFile(name, SAMPLE_TEXT, language, true) : read(name, language, ...others);
  return ts.createProgram([...files, SAMPLE], options, host);
}

test('no code searches messages for words', () => {
  const { options, fileNames } = ts.getParsedCommandLineOfConfigFile(
    join(ROOT, 'tsconfig.json'),
    {},
    { ...ts.sys, onUnRecoverableConfigFileDiagnostic: () => undefined },
  )!;
  const program = programOf(options, fileNames);
  const files = program.getSourceFiles().filter(({ fileName }) => !relative(SRC, fileName).startsWith('..'));
  expect(files.length).toBeGreaterThan(500);
  const found = files.flatMap((file) => searches(file, program.getTypeChecker()));
  expect(found.filter((each) => !each.startsWith('src/sample.ts'))).toEqual([]);
  expect(found.map((each) => each.replace(/^\S+ /, ''))).toEqual([
    "message.includes('gone')",
    'message.split(END)',
    "both.startsWith('it ')",
    "reason === 'old'",
    '/gone/.test(message)',
    'each.endsWith(`${all.length} gone`)',
  ]);
});
