/** Goal: the command in the README of each example works, and prints what the README shows. */
import { readdirSync } from 'fs';
import { basename, dirname, join } from 'path';
import { file } from './files';
import { DEMOS, runDemo } from '../../examples/demos';
import { Transcript } from '../../examples/transcript';
import { type Terminal, terminalOn } from '../../src/cli/output/terminal';
import { commandsOf, shows } from '../docs/page';

const PAGES = readdirSync(join(__dirname, '../../examples'), { recursive: true, encoding: 'utf8' })
  .filter((path) => path.endsWith('/README.md') && !path.includes('node_modules'))
  .map((path) => ({ path, name: basename(dirname(path)) }));

let printed: string;
const print = (text: string): void => {
  printed += text;
};
const terminal: Terminal = { ...terminalOn({ colours: false }), environment: {}, out: print, error: print };

beforeEach(() => {
  printed = '';
});

test('each example has a README', () => {
  expect(PAGES.map(({ name }) => name).sort()).toEqual(DEMOS.map(({ name }) => name).sort());
});

test.each(PAGES)('npm start -- $name', ({ path, name }) => {
  const commands = commandsOf(file(path).text);
  expect(commands.map(({ command }) => command.replace(/ +#.*/, ''))).toEqual([`npm start -- ${name}`]);
  const exitCode = runDemo(name, terminal);
  if (exitCode !== 0) throw new Error(printed);
  const [{ output }] = commands;
  if (output !== '' && !shows(`${output}...\n`, printed)) expect(printed).toBe(output);
});

test('an unknown name gets the list of examples', () => {
  expect(runDemo('fluxx', terminal)).toBe(2);
  expect(printed).toContain('shop, flux');
});

test('an unexpected exit code fails the example', () => {
  const transcript = new Transcript(terminal);
  transcript.passes('diagnose examples/stuck-rollout/live.yaml');
  expect(transcript.isAsExpected).toBe(false);
});
