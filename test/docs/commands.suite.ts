/** Goal: the commands of the pages work in a shell, with the program as CI builds it, and with the other checkers. */
import { spawnSync } from 'child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { ROOT, snippet, snippets } from './manual';
import { shows } from './page';
import { sampleRepository } from './repository';
import { CORE } from '../../src/cli/core';
import { renderedText } from '../adopt/releases';
import { runCli, temporaryFolder } from '../cli/fake';
import { pattern, SAME_IN_ALL_VERSIONS, WRITES_STOP } from '../messages';

const built = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-'));
const folder = temporaryFolder();

function type(command: string, cwd: string): { status: number | null; stdout: string } {
  const line = command.replace(/npx (?:--no )?cdk8s-stateful/, `node ${built}/lib/cli/index.js`);
  const { status, stdout } = spawnSync('bash', ['-c', `exec 2>&1; ${line}`], { cwd, encoding: 'utf8' });
  return { status, stdout };
}

beforeAll(() => {
  const build = snippet('how-to/review-a-change', 'node integrations/build.mjs', { FOLDER: built });
  expect(type(build, ROOT)).toMatchObject({ status: 0 });
});
afterAll(() => rmSync(built, { recursive: true }));

test('a proof is checked by `verify`, TLC, SPIN, z3 and cvc5', () => {
  symlinkSync(join(ROOT, 'examples'), join(folder(), 'examples'));
  for (const { text, output } of snippets('how-to/check-a-proof', 'console')) {
    const { status, stdout } = type(text, folder());
    if (output === '' || output === '...\n') expect({ text, status, stdout }).toMatchObject({ text, status: 0 });
    else if (!shows(output, stdout)) expect({ text, stdout }).toEqual({ text, stdout: output });
  }
});

test('the reports of two shards are merged', () => {
  symlinkSync(join(ROOT, 'examples'), join(folder(), 'examples'));
  const shards = snippets('how-to/prove-a-repository', 'console', 'npx --no cdk8s-stateful prove examples');
  for (const { text } of shards) expect(type(text, folder()).status).toBeLessThan(2);
  expect(type(snippet('how-to/prove-a-repository', 'npx --no cdk8s-stateful merge'), folder()).status).toBeLessThan(2);
  const count = (name: string): number => JSON.parse(readFileSync(join(folder(), `${name}.json`), 'utf8')).sets.length;
  expect(count('report')).toBe(count('shard-1') + count('shard-2'));
});

test.each([
  ...new Set([
    ...snippets('', 'inline', 'prove ').map(({ text }) => `npx cdk8s-stateful ${text}`),
    snippet('how-to/prove-a-repository', 'npx cdk8s-stateful prove .'),
  ]),
])('%s passes', (command) => {
  const { status, stdout } = type(command, sampleRepository(folder()));
  expect({ status, stdout }).toEqual({
    status: 0,
    stdout: expect.stringMatching(pattern`^PASSED: db|${SAME_IN_ALL_VERSIONS} 5`),
  });
});

test('pre-commit runs the hook of the last commit', () => {
  const repository = sampleRepository(folder());
  const main = type('git rev-parse HEAD', ROOT).stdout.trim();
  writeFileSync(
    join(repository, '.pre-commit-config.yaml'),
    snippet('how-to/review-a-change', '.pre-commit-config.yaml', { main }).replace(/https:\S+/, ROOT),
  );
  expect(type('python3 -m venv ../python && ../python/bin/pip install --quiet pre-commit', repository)).toMatchObject({
    status: 0,
  });
  expect(
    type('PRE_COMMIT_HOME=../hooks ../python/bin/pre-commit run --all-files --verbose', repository).stdout,
  ).toMatch(/^PASSED: db/m);
});

// The bench of `adopt` takes its input from a cluster, and types the steps.
test.each([
  snippet('how-to/adopt-a-set', 'helm get manifest shop |').trim(),
  snippet('how-to/adopt-a-set', 'helm get manifest shop -n'),
  snippet('how-to/adopt-a-set', 'kubectl get'),
  snippet('how-to/adopt-a-set', 'npx cdk8s-stateful adopt'),
])('%s writes the steps for a rendered release', (command) => {
  const release = renderedText('postgresql-default');
  const files = {
    'postgresql/Chart.yaml': 'apiVersion: v2\nname: postgresql\nversion: 1.0.0',
    'postgresql/release.txt': release,
    'postgresql/templates/all.yaml': '{{ .Files.Get "release.txt" }}',
    'values.yaml': '{}',
  };
  mkdirSync(join(folder(), 'postgresql/templates'), { recursive: true });
  for (const [path, text] of Object.entries(files)) writeFileSync(join(folder(), path), text);
  process.chdir(folder());
  try {
    const args = command.split(' cdk8s-stateful ')[1].split(' ');
    expect(runCli(args, CORE, { stdin: () => Buffer.from(release) })).toMatchObject({
      error: '',
      exitCode: 0,
      out: expect.stringContaining(WRITES_STOP),
    });
  } finally {
    process.chdir(ROOT);
  }
});
