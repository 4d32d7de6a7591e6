/** Goal: the page shows the output of `diagnose` for live objects of each situation. `npm run generate -- answers` updates it. */
import { mkdirSync, readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { snippets } from './manual';
import { CORE } from '../../src/cli/core';
import { LIVE_KINDS } from '../../src/diagnose/live/kinds';
import { runCli, temporaryFolder } from '../cli/fake';
import { listOf } from '../diagnose/live';
import { recordingOf } from '../diagnose/recordings';
import { SITUATIONS } from '../diagnose/situations';

const PAGE = join(__dirname, '../../docs/how-to/unstick-a-rollout.md');
const page = readFileSync(PAGE, 'utf8');
const PIPED = 'npx --no cdk8s-stateful diagnose';
const shown = snippets('how-to/unstick-a-rollout', 'console').map(({ name, text: command, output }) => ({
  name,
  text: `${command}\n${output}`,
  command,
}));

const folder = temporaryFolder();
const before = process.cwd();
beforeEach(() => {
  process.chdir(folder());
  const [{ status: _status, metadata: _metadata, ...set }] = SITUATIONS['all-ready'];
  writeFileSync('fixed.yaml', JSON.stringify({ ...set, metadata: { name: 'db' } }));
  writeFileSync('live.yaml', listOf(SITUATIONS['all-ready']));
  mkdirSync('must-gather');
  writeFileSync('must-gather/all.yaml', listOf(SITUATIONS['all-ready']));
});
afterEach(() => process.chdir(before));

/** A situation of testdata; or `NAME:described`, for the pod `db-1` of a recorded one, moved to the namespace `shop`. */
function inputOf(block: string): string {
  const [name, form] = block.split(':');
  if (form === undefined) return listOf(SITUATIONS[name]);
  return recordingOf(name)
    .described.split(/^(?=Name: )/m)
    .find((each) => /^Name: +db-1/.test(each))!
    .replaceAll(name, 'shop');
}

let written = page;

test.each(shown)('$name: $command', ({ name, text, command }) => {
  const args = command
    .slice(command.indexOf(PIPED) + PIPED.length)
    .split(' ')
    .filter((word) => word !== '');
  const { out } = runCli(['diagnose', ...args], CORE, { stdin: () => Buffer.from(inputOf(name)) });
  const printed = `${command}\n${out}`;
  written = written.replace(`\`\`\`console ${name}\n${text}`, () => `\`\`\`console ${name}\n${printed}`);
  if (!process.env.REWRITE) expect(text).toBe(printed);
});

test('the commands with files work', () => {
  const commands = snippets('', 'inline', 'diagnose ').map(({ text }) => text.split(' '));
  expect(commands.map((command) => runCli(command, CORE).exitCode)).toEqual(commands.map(() => 0));
});

test('the page has the command that gets the objects', () => {
  expect(page).toContain(`kubectl get ${LIVE_KINDS.join(',')} -o yaml 2>&1 | ${PIPED}`);
  expect(shown.length).toBeGreaterThan(2);
});

afterAll(() => {
  if (process.env.REWRITE) writeFileSync(PAGE, written);
});
