#!/usr/bin/env node
// The hook of .pre-commit-hooks.yaml. pre-commit has a clone for each revision, in which the first run builds the program.
// It is not a hook of `language: node`: pre-commit installs those with npm in ways that differ between its versions, and
// that do not work for a package which has to be built.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, renameSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const here = fileURLToPath(new URL('.', import.meta.url));
const folder = join(here, '..', '.cache', 'pre-commit');
if (!existsSync(folder)) {
  // An interrupted build must not pass for a whole one.
  const unfinished = `${folder}-${process.pid}`;
  execFileSync(process.execPath, [join(here, 'build.mjs'), unfinished], { stdio: 'inherit' });
  if (!existsSync(folder)) renameSync(unfinished, folder);
}
const { status } = spawnSync(
  process.execPath,
  [join(folder, 'lib', 'cli', 'index.js'), 'prove', ...process.argv.slice(2)],
  { stdio: 'inherit' },
);
process.exitCode = status ?? 1;
