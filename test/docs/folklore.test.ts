import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { wholePage } from './manual';
import { blocksOf, commandsOf, shows } from './page';
import { CORE } from '../../src/cli/core';
import { runCli } from '../cli/fake';

/**
 * Goal: each claim on the page has a command that settles it, and the page shows the output of the command.
 * `npm run generate -- answers test/docs/folklore` updates numbers if nothing else has changed: steps, addresses, hashes. Read
 * the diff.
 */
const ROOT = join(__dirname, '../..');
const PAGE = join(ROOT, 'docs/explanation/folklore.md');
const page = wholePage('explanation/folklore');

function printed(command: string): string {
  const folder = process.cwd();
  process.chdir(ROOT);
  try {
    return runCli(command.replace(/^npx cdk8s-stateful /, '').split(' '), CORE).out;
  } finally {
    process.chdir(folder);
  }
}

/** Outputs can contain lines that begin with `$` too, so only `npx` begins a command of the page. */
const shown = commandsOf(page).reduce<{ command: string; output: string }[]>((all, { command, output }) => {
  if (command.startsWith('npx ')) return [...all, { command, output }];
  const last = all[all.length - 1];
  return [...all.slice(0, -1), { command: last.command, output: `${last.output}$ ${command}\n${output}` }];
}, []);

const shape = (line: string): string =>
  line
    .replace(/^  \d+ /, '  N ')
    .replace(/10\.244\.0\.\d+/g, 'IP')
    .replace(/-[0-9a-f]{8,10}\b/g, '-HASH')
    .replace(/ +/g, ' ');

/** Updates the numbers in the lines of the page. A line that is not in the output stays as it is. */
function upToDate(output: string, lines: readonly string[]): string {
  let at = 0;
  return output
    .split('\n')
    .map((line) => {
      const found =
        line === '...' || line === ''
          ? -1
          : lines.findIndex((each, index) => index >= at && shape(each) === shape(line));
      at = found < 0 ? at : found + 1;
      return found < 0 ? line : lines[found];
    })
    .join('\n');
}

test.each(shown)('$command', ({ command, output }) => {
  const out = printed(command);
  if (process.env.REWRITE)
    writeFileSync(
      PAGE,
      readFileSync(PAGE, 'utf8').replace(output, () => upToDate(output, out.split('\n'))),
    );
  else if (!shows(output, out)) expect(out).toBe(output);
});

test('each claim has a command', () => {
  const sections = page.split(/^## /m).slice(1);
  expect(sections.filter((section) => blocksOf(section).length === 0)).toEqual([]);
});
