import { readdirSync, readFileSync } from 'fs';
import { join } from 'path';
import { Size, Testing } from 'cdk8s';
import * as ts from 'typescript';
import { runProgram } from './program';
import { Credentials, Engine, StatefulDatabase } from '../../src';
import { Pods } from '../../src/constructs/kplus';

/** Goal: the pages on databases describe every property and engine, and their examples work. */
const ROOT = join(__dirname, '../..');
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const ENGINES = readdirSync(join(ROOT, 'docs/reference/engines')).map((name) => `docs/reference/engines/${name}`);
const reference = read('docs/reference/stateful-database.md');

function properties(path: string, name: string): string[] {
  const source = ts.createSourceFile(path, read(path), ts.ScriptTarget.Latest);
  const found = source.statements.find((each): each is ts.InterfaceDeclaration => ts.isInterfaceDeclaration(each) && each.name.text === name)!;
  return found.members.map((member) => (member.name as ts.Identifier).text);
}

test.each(properties('src/constructs/stateful-database-props.ts', 'StatefulDatabaseProps')
  .filter((name) => !['engine', 'name', 'labels', 'kubernetes'].includes(name)))('the reference describes %s', (name) => {
  expect(reference).toMatch(new RegExp(`\`${name}[.:\`]`));
});

test.each(ENGINES)('%s follows the template', (page) => {
  expect([...read(page).matchAll(/^## (.*)$/gm)].map(([, heading]) => heading))
    .toEqual(['Connect', 'Failures', 'Defaults', 'Operate', 'Back up and restore', 'Limits']);
});

test('every engine is in the table, and every page of an engine too', () => {
  const names = [...read('src/constructs/engines/engine.ts').matchAll(/^ {2}public static (\w+)\(/gm)].map(([, name]) => name);
  expect(names.filter((name) => !read('docs/reference/engines.md').includes(`\`Engine.${name}\``))).toEqual([]);
  expect(ENGINES.filter((page) => !read('docs/reference/engines.md').includes(page.slice('docs/reference/'.length)))).toEqual([]);
});

test.each(ENGINES)('the example of %s synthesizes a StatefulSet that only its clients can reach', (page) => {
  const [, text] = /```typescript\n(new StatefulDatabase[^]*?)```/.exec(read(page))!;
  const chart = Testing.chart();
  runProgram(text, { chart, Credentials, Engine, Pods, Size, StatefulDatabase });
  const objects = Testing.synth(chart);
  expect(objects.map(({ kind }) => kind)).toContain('StatefulSet');
  expect(objects.find(({ kind }) => kind === 'NetworkPolicy').spec.ingress.filter(({ from }: any) => !from)).toEqual([]);
});
