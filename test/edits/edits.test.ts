/** Goal: every property of every engine has its rows, and `plan` gives the answers of expected.ts. */
import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import * as ts from 'typescript';
import { EXPECTATIONS, findExpectation } from './expected';

import { planRow, versionsOf } from './outcome';
import { OPTIONS, PROPERTIES, rowNames } from './rows';
import { planText } from '../../src/report/plan/text';
import { IS_THOROUGH } from '../breadth';
import { ENGINES } from '../engines';
import { planOf } from '../plan/manifests';

const ROOT = join(__dirname, '../..');
const FOLDER = join(ROOT, 'src/constructs');
const SOURCES = readdirSync(FOLDER, { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('.ts'))
  .map((path) => readFileSync(join(FOLDER, path), 'utf8'));

function membersOf(type: string): string[] {
  const { statements } = ts.createSourceFile(
    '',
    SOURCES.find((text) => text.includes(`export interface ${type} `))!,
    ts.ScriptTarget.Latest,
  );
  const { members, heritageClauses } = statements
    .filter(ts.isInterfaceDeclaration)
    .find(({ name }) => name.text === type)!;
  expect(heritageClauses).toBeUndefined();
  return members.map(({ name }) => (name as ts.Identifier).text).sort();
}

test('each property of a database has a row', () => {
  // An edit of the last two concerns a second database, so test/followers/checker.test.ts has their plans.
  expect(['engine', ...Object.keys(PROPERTIES), 'follows', 'takeover'].sort()).toEqual(
    membersOf('StatefulDatabaseProps'),
  );
});

test.each(ENGINES)('each option of $name has a row', ({ name }) => {
  const [type, rows] = OPTIONS[name]!;
  expect(Object.keys(rows).sort()).toEqual(membersOf(type));
});

test('each row has an expectation, and each expectation a row', () => {
  const used = new Set(ENGINES.flatMap((engine) => rowNames(engine).map((name) => findExpectation(engine, name))));
  expect(EXPECTATIONS.filter((expectation) => !used.has(expectation))).toEqual([]);
});

describe.each(ENGINES)('plan gives the expected answers for $name', (engine) => {
  // The engines differ most in how they take and lose members.
  const names = engine.name === 'postgresql' || IS_THOROUGH ? rowNames(engine) : ['replicas'];

  test.each(names)('%s', (name) => expect(planRow(engine, name)).toEqual(findExpectation(engine, name).answers));
});

test('the steps that give a standalone server failover do not wait for themselves', () => {
  const [, , [before, after]] = versionsOf(
    ENGINES.find(({ name }) => name === 'postgresql')!,
    'standalone',
  );
  expect(planText(planOf(before!, after!))).toMatch(
    /instead +1\. pause[^]*delete pod db-0[^]*all servers have to stop/,
  );
});
