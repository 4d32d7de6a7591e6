import { readFileSync, symlinkSync, writeFileSync } from 'fs';
import { join } from 'path';
import { blocksOf, commandsOf, shows } from './page';
import { CORE } from '../../src/cli/core';
import { runCli, temporaryFolder } from '../cli/fake';

/**
 * Goal: our commands on these pages run beside the examples of a clone, and print what the page shows. The suites
 * `tla`, `spin` and `smt` run the other checkers.
 */
const ROOT = join(__dirname, '../..');
const folder = temporaryFolder();
const before = process.cwd();
afterEach(() => process.chdir(before));

test.each([
  ['how-to/check-a-proof.md', '## Keep a certificate', 5],
  ['how-to/prove-a-repository.md', '### Several machines', 3],
  ['reference/cluster-profile.md', '# Describe your cluster', 1],
])('%s, from "%s" on', (path, heading, count) => {
  const [, text] = readFileSync(join(ROOT, 'docs', path), 'utf8').split(heading);
  process.chdir(folder());
  symlinkSync(join(ROOT, 'examples'), 'examples');
  for (const block of blocksOf(text).filter(({ name }) => name.endsWith('.yaml'))) writeFileSync(block.name, block.text);
  const commands = commandsOf(text).filter(({ command }) => command.startsWith('npx cdk8s-stateful '));
  for (const { command, output } of commands) {
    const { out, error, exitCode } = runCli(command.split(' ').slice(2), CORE);
    expect({ command, error, isJudged: exitCode < 2 }).toEqual({ command, error: '', isJudged: true });
    if (output !== '' && !shows(output, out)) expect(out).toBe(output);
  }
  expect(commands).toHaveLength(count);
});
