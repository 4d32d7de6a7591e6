/** Goal: every property of every engine has its rows, and the page has the answers of `plan` to them. */
import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import * as ts from 'typescript';
import { answersOf, answersOn, namesOf } from './page';
import { OPTIONS, PROPERTIES } from './rows';
import { sampled } from '../breadth';
import { ENGINES } from '../engines';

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
  expect(['engine', ...Object.keys(PROPERTIES)].sort()).toEqual(membersOf('StatefulDatabaseProps'));
});

test.each(ENGINES)('each option of $name has a row', ({ name }) => {
  const [type, rows] = OPTIONS[name]!;
  expect(Object.keys(rows).sort()).toEqual(membersOf(type));
});

const postgresqlFirst = [...ENGINES].sort((a, b) => Number(b.name === 'postgresql') - Number(a.name === 'postgresql'));

test.each(sampled(1, postgresqlFirst))(
  'the page has the answers for $name',
  (engine) => {
    const names = namesOf(engine);
    expect(names.map((name) => [name, answersOn(engine, name)])).toEqual(
      names.map((name) => [name, answersOf(engine, name)]),
    );
  },
  120_000,
);
