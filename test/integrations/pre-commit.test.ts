/** Goal: the hook ends as the checker does. test/docs/commands.suite.ts runs it with pre-commit. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { temporaryFolder } from '../cli/fake';

const folder = temporaryFolder();

test.each([0, 1, 3])('exit code %d', (code) => {
  const [hook, built] = ['integrations/pre-commit.mjs', '.cache/pre-commit/lib/cli'].map((path) =>
    join(folder(), path),
  );
  cpSync(join(__dirname, '../../integrations/pre-commit.mjs'), hook);
  mkdirSync(built, { recursive: true });
  writeFileSync(join(built, 'index.js'), `process.exit(${code});`);
  expect(spawnSync(process.execPath, [hook, '.']).status).toBe(code);
});
