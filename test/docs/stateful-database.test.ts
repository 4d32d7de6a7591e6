import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import * as ts from 'typescript';

/** Goal: the pages on databases describe every property and engine. */
const ROOT = join(__dirname, '../..');
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const ENGINES = readdirSync(join(ROOT, 'docs/reference/engines')).map((name) => `docs/reference/engines/${name}`);
const reference = read('docs/reference/stateful-database.md');

function properties(path: string, name: string): string[] {
  const source = ts.createSourceFile(path, read(path), ts.ScriptTarget.Latest);
  const found = source.statements.find(
    (each): each is ts.InterfaceDeclaration => ts.isInterfaceDeclaration(each) && each.name.text === name,
  )!;
  const current = found.members.filter((member) => !member.getFullText(source).includes('@deprecated'));
  return current.map((member) => (member.name as ts.Identifier).text);
}

test.each(
  properties('src/constructs/model/stateful-database-props.ts', 'StatefulDatabaseProps').filter(
    (name) => !['defaults', 'engine', 'name', 'labels', 'kubernetes'].includes(name),
  ),
)('the reference describes %s', (name) => {
  expect(reference).toMatch(new RegExp(`\`${name}[.:\`]`));
});

test('every engine is in the table, and every page of an engine too', () => {
  const names = [...read('src/constructs/engines/engine.ts').matchAll(/^ {2}public static (\w+)\(/gm)].map(
    ([, name]) => name,
  );
  expect(names.filter((name) => !read('docs/reference/engines.md').includes(`\`Engine.${name}\``))).toEqual([]);
  expect(
    ENGINES.filter((page) => !read('docs/reference/engines.md').includes(page.slice('docs/reference/'.length))),
  ).toEqual([]);
});
