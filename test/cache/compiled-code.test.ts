import { spawnSync } from 'child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, statSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { join } from 'path';
import { compiledInto } from '../cli/compiled';

// Each run is a process of its own, whose cache folder is in this folder.
const folder = mkdtempSync(join(tmpdir(), 'cdk8s-stateful-'));
const command = compiledInto(folder);
const code = join(folder, 'cache', 'cdk8s-stateful', 'code');
afterAll(() => rmSync(folder, { recursive: true, force: true }));
beforeEach(() => rmSync(join(folder, 'cache'), { recursive: true, force: true }));

function explain(environment: Record<string, string> = {}, ...options: string[]) {
  const env = { XDG_CACHE_HOME: join(folder, 'cache'), ...environment };
  const { status, stdout, stderr } = spawnSync(process.execPath, [...options, command, 'explain'], {
    encoding: 'utf8',
    env,
  });
  return { status, stdout, stderr };
}

/** The entries with the number of their file, which changes when an entry is written again. */
const entries = () =>
  readdirSync(code)
    .sort()
    .map((name) => `${name} ${statSync(join(code, name)).ino}`);

test('the second run takes the compiled code of the first, and answers the same', () => {
  const first = explain();
  expect(first).toMatchObject({ status: 0, stderr: '' });
  const written = entries();
  expect(written.map((entry) => entry.split('-')[0])).toEqual(['command', 'prover.js']);
  expect(explain()).toEqual(first);
  expect(entries()).toEqual(written);
});

test.each<[string, (entry: Buffer) => Buffer]>([
  ['cut off', (entry) => entry.subarray(0, entry.length / 2)],
  ['empty', () => Buffer.alloc(0)],
  [
    'changed in one byte',
    (entry) => {
      const changed = Buffer.from(entry);
      const middle = Math.floor(entry.length / 2);
      changed[middle] = 255 - changed[middle];
      return changed;
    },
  ],
])('an entry that is %s is compiled anew', (_, damage) => {
  const first = explain();
  for (const name of readdirSync(code)) writeFileSync(join(code, name), damage(readFileSync(join(code, name))));
  const damaged = entries();
  expect(explain()).toEqual(first);
  expect(entries().filter((entry) => damaged.includes(entry))).toEqual([]);
});

test('code that was compiled with other options of V8 is compiled anew', () => {
  const first = explain();
  const written = entries();
  // This option changes the bytecode. V8 ignores many options that do not.
  expect(explain({}, '--no-ignition-reo')).toEqual(first);
  expect(entries().filter((entry) => written.includes(entry))).toEqual([]);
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
