/**
 * Goal: a test runs each code block and command of the manual. Method: read what the tests take
 * from the pages through manual.ts. suites/order.test.ts checks that each file of tests is part of a suite.
 */
import { isCalled, pageNames, type Snippet, snippetsOf, textOf } from './manual';
import { blocksOf } from './page';
import { read, repositoryFiles } from '../../projenrc/files';
import { chooseSteps, PARTS } from '../../projenrc/suites/choose';

/** The commands that nothing runs: the page, the beginning of the command, and the reason. */
const NOT_RUN = [
  ['README', 'npm run -s conformance -- live', 'it takes hours; `npm test` replays recordings of it'],
  ...['SYSTEM DROP', 'SYSTEM RESTORE', 'kubectl exec', 'SYSTEM DROP'].map((start) => [
    'reference/engines/clickhouse',
    start,
    'no suite has a server of ClickHouse',
  ]),
];

const ALL = pageNames().flatMap(snippetsOf);

const LITERAL = /'([^'\n]*)'|"([^"\n]*)"/g;
const CALL = new RegExp(`\\b(snippets?|wholePage)\\(\\s*(${LITERAL.source})(,\\s*(${LITERAL.source})){0,2}`, 'g');

/** The snippets that a call in a test takes. */
function takenBy(call: string): Snippet[] {
  const [page, second, third = ''] = [...call.matchAll(LITERAL)].map(([, single, double]) => single ?? double);
  if (call.startsWith('wholePage')) return ALL.filter((each) => each.page === page && each.kind !== 'inline');
  if (call.startsWith('snippet(')) return ALL.filter((each) => each.page === page && isCalled(each, second));
  return ALL.filter((each) => each.page.startsWith(page) && each.kind === second && each.text.startsWith(third));
}

const CALLS = repositoryFiles()
  .filter((path) => /^test\/.*\.ts$/.test(path))
  .flatMap((path) => read(path).match(CALL) ?? []);

/** `.ci/run` begins with the first two. */
const OF_SUITES = [
  'npm ci',
  'npm run compile',
  ...PARTS.flatMap(({ commands = [] }) => commands.flatMap((command) => command.split(' && '))),
];

/** Whether a command names tests of the gate or the pool. */
function namesSteps({ text }: Snippet): boolean {
  const name = /^npm run suite -- (\S+)$/.exec(text.trim())?.[1];
  return name !== undefined && chooseSteps([name]).length > 0;
}

const withoutComment = ({ kind, text }: Snippet): string =>
  kind === 'console' ? text.replace(/ +#.*/, '') : text.trimEnd();
const RUN = new Set([...CALLS.flatMap(takenBy).map(withoutComment), ...OF_SUITES]);
const isRun = (each: Snippet): boolean =>
  namesSteps(each) ||
  RUN.has(withoutComment(each)) ||
  withoutComment(each)
    .split(' && ')
    .every((part) => RUN.has(part));

test('a test runs each code block and command, apart from those that NOT_RUN lists', () => {
  const left = ALL.filter((each) => !isRun(each)).map(({ page, text }) => `${page}: ${text}`);
  expect(left).toEqual(NOT_RUN.map(([page, start]) => expect.stringContaining(`${page}: ${start}`)));
});

test('each test finds its snippet, also those of the suites', () => {
  expect(
    CALLS.filter((call) => {
      const texts = new Set(takenBy(call).map(({ text }) => text));
      return call.startsWith('snippet(') ? texts.size !== 1 : texts.size === 0;
    }),
  ).toEqual([]);
});

test('each fence belongs to a block that these tests see', () => {
  const countFences = (text: string): number => text.match(/```/g)?.length ?? 0;
  const hidesBlock = (text: string): boolean => countFences(text) !== 2 * blocksOf(text).length;
  expect(pageNames().filter((page) => hidesBlock(textOf(page)))).toEqual([]);
});
