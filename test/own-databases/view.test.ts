/** Goal: the checker has one view of a database, so no rule reads the annotations of the construct for itself. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const SOURCES = join(__dirname, '../../src');
const textOf = (path: string): string => readFileSync(join(SOURCES, path), 'utf8');

test('only the view reads the facts of a database', () => {
  const facts = [...textOf('subject/database/index.ts').matchAll(/keys\.(\w+_ANNOTATION)/g)].map(([, name]) => name);
  const readers = readdirSync(SOURCES, { recursive: true, encoding: 'utf8' })
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith('.ts') && !/^(constructs|manifest)\//.test(path))
    .filter((path) => new RegExp(`\\b(${facts.join('|')})\\b`).test(textOf(path)));
  // The first two only leave annotations out of a comparison.
  expect(readers.sort()).toEqual([
    'library/same-behaviour.ts',
    'plan/changes/difference-words.ts',
    'subject/database/index.ts',
  ]);
});
