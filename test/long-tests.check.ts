/** Goal: no long test quotes a message of src, because a rewording would fail that test only days later. */
import { posix } from 'path';
import * as ts from 'typescript';
import { sourceTexts } from './source-text';
import { read, repositoryFiles } from '../projenrc/files';
import { COMMIT } from '../projenrc/suites/commit';
import { wholeFilesOf } from '../projenrc/suites/part';

const ADVICE =
  'Match the id of the refusal or the rule, the exit code, or a field of the JSON. If the message has none, use a ' +
  'constant of test/messages.ts. If another program prints these words, add them to FOREIGN in long-tests.check.ts.';

const LONG_TEST = /^test\/.*\.(suite|thorough)\.ts$/;
const RUNS_WITH_EACH_COMMIT = wholeFilesOf(COMMIT.parts).map((file) => `test/${file}`);

/** Helpers whose patterns a quick test also applies. */
const COMPARED_WITH_EACH_COMMIT = [
  'test/cluster-bench/diagnose/containers.ts',
  'test/cluster-bench/diagnose/controllers.ts',
  'test/cluster-bench/diagnose/storage.ts',
  'test/diagnose/incidents.ts',
  'test/docs/page.ts',
  'test/docs/upgrade-table.ts',
];

/** Words that src has too, although they come from another program or from the test itself. */
const FOREIGN = [
  'as it was',
  'Error from server',
  'failed to reach primary view',
  'field is immutable',
  'invalid ownership metadata',
  'is not available',
  'No space left on device',
  'out of memory',
  'output buffer limits',
  'password authentication failed',
  'remaining connection slots',
  'too many clients',
  'Unable to connect',
  'updates to statefulset spec',
];

/** Commands and SQL statements are no sentences. */
const COMMAND = /^(kubectl|npm|delete pvc|[A-Z]{2,}) /;

const MATCHERS = [
  'toBe',
  'toEqual',
  'toMatchObject',
  'toContain',
  'toMatch',
  'toThrow',
  'stringContaining',
  'stringMatching',
  'includes',
  'startsWith',
  'endsWith',
  'untilLogged',
  'RegExp',
];

/** The long tests, and all files of test that they import. */
function longTestsAndHelpers(): string[] {
  const all = new Set(repositoryFiles().filter((path) => path.startsWith('test/')));
  const isLong = (path: string) => LONG_TEST.test(path) && !RUNS_WITH_EACH_COMMIT.includes(path);
  const found = new Set([...all].filter(isLong));
  // The loop also visits the files that it adds.
  for (const path of found) {
    for (const { fileName } of ts.preProcessFile(read(path)).importedFiles) {
      const base = posix.join(posix.dirname(path), fileName);
      const imported = [`${base}.ts`, `${base}/index.ts`].find((each) => all.has(each));
      if (fileName.startsWith('.') && imported !== undefined) found.add(imported);
    }
  }
  return [...found];
}

/** The strings of an argument, also within its arrays and objects. */
function stringsIn(node: ts.Node): ts.Node[] {
  if (ts.isStringLiteralLike(node) || ts.isTemplateExpression(node)) return [node];
  if (ts.isArrayLiteralExpression(node)) return node.elements.flatMap(stringsIn);
  if (ts.isObjectLiteralExpression(node)) return node.properties.flatMap(stringsIn);
  return ts.isPropertyAssignment(node) ? stringsIn(node.initializer) : [];
}

/** The literals that this node compares with some output. */
function matchedBy(node: ts.Node): ts.Node[] {
  if (ts.isRegularExpressionLiteral(node)) return [node];
  if (ts.isTaggedTemplateExpression(node)) return node.tag.getText() === 'pattern' ? [node.template] : [];
  if (!ts.isCallExpression(node) && !ts.isNewExpression(node)) return [];
  const callee = ts.isPropertyAccessExpression(node.expression) ? node.expression.name : node.expression;
  return MATCHERS.includes(callee.getText()) ? (node.arguments?.flatMap(stringsIn) ?? []) : [];
}

/** Three or more words, with only spaces between them. */
const phrasesOf = (text: string): string[] => text.match(/[A-Za-z]+(?: [A-Za-z]+){2,}/g) ?? [];

/** Each part of a phrase that has this many words. A shorter phrase is its own only part. */
function partsOf(phrase: string, length: number): string[] {
  const words = phrase.split(' ');
  const count = Math.max(1, words.length - length + 1);
  return Array.from({ length: count }, (_, start) => words.slice(start, start + length).join(' '));
}

const OWN_WORDS = new Set(
  [...sourceTexts().values()].flatMap(phrasesOf).flatMap((phrase) => [...partsOf(phrase, 3), ...partsOf(phrase, 4)]),
);

/** Four words of a longer phrase suffice, because its other words can be values that the message fills in. */
function isOwn(phrase: string): boolean {
  if (COMMAND.test(phrase) || FOREIGN.some((words) => phrase.includes(words))) return false;
  return partsOf(phrase, 4).some((part) => OWN_WORDS.has(part));
}

function quotesIn(path: string, text: string): string[] {
  const file = ts.createSourceFile(path, text, ts.ScriptTarget.Latest, true);
  const quotes: string[] = [];
  const visit = (node: ts.Node): void => {
    for (const literal of matchedBy(node)) {
      const { line } = file.getLineAndCharacterOfPosition(literal.getStart());
      const phrases = phrasesOf(literal.getText().replace(/\\.|\$\{[^}]*\}/g, '|'));
      quotes.push(...phrases.filter(isOwn).map((phrase) => `${path}:${line + 1} ${phrase}`));
    }
    ts.forEachChild(node, visit);
  };
  visit(file);
  return quotes;
}

test('no long test quotes a message of src', () => {
  const files = longTestsAndHelpers().filter((path) => !COMPARED_WITH_EACH_COMMIT.includes(path));
  expect(files).toContain('test/fixture/fixture.ts');
  const quotes = files.flatMap((path) => quotesIn(path, read(path)));
  if (quotes.length > 0) throw new Error(`Long tests quote messages of src:\n${quotes.join('\n')}\n${ADVICE}`);
});

test('the check finds quotes in each kind of matcher, and nothing else', () => {
  const own = [...OWN_WORDS].find((words) => words.split(' ').length === 4 && isOwn(words))!;
  const sample = [
    `expect(log).toContain('shop ${own}');`,
    `expect(log).toMatch(/^0: .*${own}/s);`,
    `expect(result).toEqual({ lines: [\`\${name} ${own}\`] });`,
    `pattern\`\\d ${own}\`.test(log);`,
    `test('${own}', () => expect(log).toContain('password authentication failed'));`,
    'expect(log).toMatch(/Refused \\(backup-missing\\)/);',
  ];
  const places = quotesIn('sample.ts', sample.join('\n')).map((quote) => quote.split(' ')[0]);
  expect(places).toEqual(['sample.ts:1', 'sample.ts:2', 'sample.ts:3', 'sample.ts:4']);
});
