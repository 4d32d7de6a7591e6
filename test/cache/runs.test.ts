import { existsSync, readFileSync } from 'fs';
import { dirname, join, relative, resolve, sep } from 'path';
import { CODE } from '../../src/cache/runs';

const SRC = resolve(__dirname, '../../src');

/** The files that a file loads, directly or through others. Types are not loaded. */
function loadedBy(file: string, known = new Set<string>()): ReadonlySet<string> {
  if (known.has(file)) return known;
  known.add(file);
  for (const [, path] of readFileSync(file, 'utf8').matchAll(
    /^(?:import (?!type )|export )[^;]*?from '(\.[^']*)';/gm,
  )) {
    const target = resolve(dirname(file), path);
    loadedBy([`${target}.ts`, join(target, 'index.ts')].find(existsSync)!, known);
  }
  return known;
}

test('a change of any code that prove loads makes the cached output of a run invalid', () => {
  const folders = [...loadedBy(join(SRC, 'cli/commands/prove-command.ts'))].map(
    (file) => relative(SRC, file).split(sep)[0],
  );
  expect([...new Set(folders)].sort()).toEqual(CODE);
});
