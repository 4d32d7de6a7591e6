/** Goal: our commands print what the pages show. commands.suite.ts has the slow ones, and those of other programs. */
import { execSync } from 'child_process';
import { cpSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { join } from 'path';
import { ROOT, snippet, snippets } from './manual';
import { shows } from './page';
import { sampleRepository, wordsOf } from './repository';
import { CORE } from '../../src/cli/core';
import { parseLogins } from '../../src/input/fetch/credentials';
import { runCli, temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();
const before = process.cwd();
afterEach(() => process.chdir(before));

test('the small cluster of the page refutes an example', () => {
  process.chdir(folder());
  symlinkSync(join(ROOT, 'examples'), 'examples');
  writeFileSync('cluster.yaml', snippet('reference/cluster-profile', 'cluster.yaml'));
  for (const { text, output } of snippets('reference/cluster-profile', 'console')) {
    const { out } = runCli(wordsOf(text).slice(2), CORE);
    if (!shows(output, out)) expect(out).toBe(output);
  }
});

test('each `plan` and `explain` in a sentence succeeds, with the settings that allow downloads', () => {
  process.chdir(sampleRepository(folder()));
  writeFileSync('cdk8s-stateful.yaml', snippet('reference/tools', 'cdk8s-stateful.yaml'));
  writeFileSync('cluster.yaml', snippet('reference/cluster-profile', 'profile'));
  for (const { text } of [...snippets('', 'inline', 'plan '), ...snippets('', 'inline', 'explain ')]) {
    // Only for the commands that name them: the others would find the set twice.
    if (text.includes('live.yaml')) cpSync('apps/db.yaml', 'live.yaml');
    if (text.includes(' dist')) cpSync('apps', 'dist', { recursive: true });
    expect({ text, ...runCli(wordsOf(text), CORE) }).toMatchObject({ text, error: '', exitCode: 0 });
    for (const path of ['live.yaml', 'dist']) rmSync(path, { recursive: true, force: true });
  }
});

test('the variable for logins has one for each host', () => {
  const value = execSync(`${snippet('reference/tools', 'export ')}node -p process.env.CDK8S_STATEFUL_CREDENTIALS`, {
    encoding: 'utf8',
  });
  expect(parseLogins(value)).toHaveLength(2);
});
