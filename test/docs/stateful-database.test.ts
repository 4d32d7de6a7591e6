import { existsSync, readdirSync, readFileSync } from 'fs';
import { dirname, join } from 'path';
import { Size, Testing } from 'cdk8s';
import * as ts from 'typescript';
import { Engine, StatefulDatabase } from '../../src';
import { Pods } from '../../src/constructs/kplus';

/** Goal: the pages on databases describe every property and engine, and their links and examples work. */
const ROOT = join(__dirname, '../..');
const read = (path: string): string => readFileSync(join(ROOT, path), 'utf8');
const ENGINES = readdirSync(join(ROOT, 'docs/reference/engines')).map((name) => `docs/reference/engines/${name}`);
const PAGES = ['docs/reference/stateful-database.md', 'docs/how-to/run-a-database.md', 'docs/tutorials/first-database.md', 'docs/reference/engines.md', ...ENGINES,
  'docs/how-to/recover-a-database.md', 'docs/how-to/free-a-full-volume.md', 'docs/how-to/watch-a-database.md',
  'docs/how-to/declare-databases-and-roles.md'];
const reference = read(PAGES[0]);

function properties(path: string, name: string): string[] {
  const source = ts.createSourceFile(path, read(path), ts.ScriptTarget.Latest);
  const found = source.statements.find((each): each is ts.InterfaceDeclaration => ts.isInterfaceDeclaration(each) && each.name.text === name)!;
  return found.members.map((member) => (member.name as ts.Identifier).text);
}

test.each(properties('src/constructs/stateful-database-props.ts', 'StatefulDatabaseProps')
  .filter((name) => !['engine', 'name', 'labels', 'kubernetes'].includes(name)))('the reference describes %s', (name) => {
  expect(reference).toMatch(new RegExp(`\`${name}[.:\`]`));
});

test('the list of sources has exactly those that the text cites', () => {
  const [text, list] = reference.split('## Sources');
  const cited = new Set([...text.matchAll(/\[((?:S\d+ ?)+)\]/g)].flatMap(([, keys]) => keys.trim().split(' ')));
  expect([...cited].sort()).toEqual([...list.matchAll(/^\| (S\d+) \|/gm)].map(([, key]) => key).sort());
});

test.each(PAGES)('the links of %s lead to existing files', (page) => {
  const links = [...read(page).matchAll(/\]\(([^)#]+)[^)]*\)/g)].map(([, link]) => link).filter((link) => !link.startsWith('http'));
  expect(links.filter((link) => !existsSync(join(ROOT, dirname(page), link)))).toEqual([]);
});

test('every engine is in the table, and every page of an engine too', () => {
  const names = [...read('src/constructs/engines/engine.ts').matchAll(/^ {2}public static (\w+)\(/gm)].map(([, name]) => name);
  expect([...read('docs/reference/engines.md').matchAll(/^\| `Engine\.(\w+)`/gm)].map(([, name]) => name).sort()).toEqual(names.sort());
  expect(ENGINES.filter((page) => !read('docs/reference/engines.md').includes(page.slice('docs/reference/'.length)))).toEqual([]);
});

test.each(ENGINES)('the example of %s synthesizes a StatefulSet that only its clients can reach', (page) => {
  const [, text] = /```typescript\n(new StatefulDatabase[^]*?)```/.exec(read(page))!;
  const chart = Testing.chart();
  new Function('chart', 'Engine', 'Size', 'StatefulDatabase', 'Pods', text)(chart, Engine, Size, StatefulDatabase, Pods);
  const objects = Testing.synth(chart);
  expect(objects.map(({ kind }) => kind)).toContain('StatefulSet');
  expect(objects.find(({ kind }) => kind === 'NetworkPolicy').spec.ingress.filter(({ from }: any) => !from)).toEqual([]);
});
