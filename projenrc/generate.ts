/**
 * `npm run generate -- [--check] [NAME [ARGUMENTS]]` writes the files of generators.ts. `--check` writes nothing, and
 * fails if a file is out of date.
 */
import { existsSync, mkdirSync, rmSync, statSync, writeFileSync } from 'fs';
import { dirname, join } from 'path';
import { read, ROOT } from './files';
import { GENERATORS } from './generators';
import { Failure, runMain } from './shell';

/** Replaces a file, and keeps its mode: projen makes its files read-only. */
function write(path: string, text: string): void {
  const file = join(ROOT, path);
  const mode = statSync(file, { throwIfNoEntry: false })?.mode;
  rmSync(file, { force: true });
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text, { mode });
  console.log(`wrote ${path}`);
}

function main(given: readonly string[]): void {
  const isCheck = given[0] === '--check';
  const [name, ...args] = given.slice(isCheck ? 1 : 0);
  const usable = GENERATORS.filter((each) => 'files' in each || !isCheck);
  const isDefault = (each: object): boolean => !('isOnRequest' in each) && !(isCheck && 'isSlow' in each);
  const chosen = usable.filter((each) => (name === undefined ? isDefault(each) : each.name === name));
  if (chosen.length === 0)
    throw new Failure(`Name one of these, or none for all: ${usable.map((each) => each.name).join(', ')}.`);
  if (args.length > 0 && !('takesArguments' in chosen[0]))
    throw new Failure(`Nothing ran, because ${name} takes no arguments. Run the command once for each name.`);
  const stale: string[] = [];
  for (const generator of chosen) {
    if ('rewrite' in generator) {
      generator.rewrite(args);
      continue;
    }
    for (const [path, text] of Object.entries(generator.files())) {
      if (existsSync(join(ROOT, path)) && read(path) === text) continue;
      if (isCheck) stale.push(`${path} is out of date: npm run generate -- ${generator.name}`);
      else write(path, text);
    }
  }
  if (stale.length > 0) throw new Failure(stale.join('\n'));
  if (isCheck) console.log(`Up to date: ${chosen.map((each) => each.name).join(', ')}.`);
}

// Generators synthesize many programs that get a warning, such as those without a client.
process.removeAllListeners('warning');
runMain(main);
