import { spawnSync } from 'child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, truncateSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { compiledInto } from '../cli/compiled';

// Each run is a process of its own, whose cache folder is in this folder.
const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-'));
const command = compiledInto(folder);
const code = join(folder, 'cache', 'cdk8s-stateful', 'code');
afterAll(() => rmSync(folder, { recursive: true, force: true }));
beforeEach(() => rmSync(join(folder, 'cache'), { recursive: true, force: true }));

function explain(environment: Record<string, string> = {}) {
  const env = { XDG_CACHE_HOME: join(folder, 'cache'), ...environment };
  const { status, stdout, stderr } = spawnSync(process.execPath, [command, 'explain'], {
    encoding: 'utf8',
    env,
  });
  return { status, stdout, stderr };
}

/** The entries with the number of their file, which changes when an entry is written again. */
const entries = () =>
  readdirSync(code, { recursive: true, encoding: 'utf8' })
    .filter((name) => statSync(join(code, name)).isFile())
    .sort()
    .map((name) => `${name} ${statSync(join(code, name)).ino}`);

test('the second run takes the compiled code of the first, and answers the same', () => {
  const first = explain();
  expect(first).toMatchObject({ status: 0, stderr: '' });
  const written = entries();
  expect(written).toHaveLength(2);
  expect(explain()).toEqual(first);
  expect(entries()).toEqual(written);
});

test('a damaged entry is compiled anew', () => {
  const first = explain();
  for (const entry of entries()) truncateSync(join(code, entry.split(' ')[0]), 1000);
  const damaged = entries();
  expect(explain()).toEqual(first);
  expect(entries().filter((entry) => damaged.includes(entry))).toEqual([]);
});

test('a changed program is not taken for the old one, even if its length is the same', () => {
  expect(explain().stdout).toContain('order/create');
  const program = join(folder, 'lib', 'prover.js');
  const text = readFileSync(program, 'utf8');
  writeFileSync(program, text.replaceAll('"order/create"', '"order/CREATE"'));
  try {
    expect(explain().stdout).toContain('order/CREATE');
  } finally {
    writeFileSync(program, text);
  }
});

test('nothing is written in CI, or if the folder cannot be written', () => {
  expect(explain({ CI: 'true' })).toMatchObject({ status: 0, stderr: '' });
  expect(existsSync(join(folder, 'cache'))).toBe(false);
  expect(explain({ XDG_CACHE_HOME: '/dev/null' })).toMatchObject({ status: 0, stderr: '' });
});
