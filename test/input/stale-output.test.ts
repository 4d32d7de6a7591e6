import { execFileSync } from 'child_process';
import { mkdirSync, mkdtempSync, rmSync, utimesSync, writeFileSync } from 'fs';
import { tmpdir } from 'os';
import { dirname, join } from 'path';
import { staleOutputs } from '../../src/input/cdk8s/stale';

const MANIFEST = 'dist/db.k8s.yaml';
let folder: string;

function write(name: string, second: number, text = ''): void {
  const path = join(folder, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  utimesSync(path, second, second);
}

const found = (): string[] => staleOutputs([join(folder, MANIFEST)]).map(({ message }) => message);

beforeEach(() => {
  folder = mkdtempSync(join(tmpdir(), 'stale-'));
  write('cdk8s.yaml', 100, 'language: typescript\napp: npx ts-node main.ts\n');
  write('main.ts', 100);
  write(MANIFEST, 200);
});
afterEach(() => rmSync(folder, { recursive: true }));

test.each(['main.ts', 'src/charts/db.ts', 'main.py'])('names %s if it is newer than the manifests', (name) => {
  write(name, 300);
  expect(found()).toEqual([expect.stringContaining(`are older than ${join(folder, name)}`)]);
});

test.each(['README.md', 'main.js', 'main.d.ts', 'main.test.ts', 'node_modules/a/index.js', '.git/a.js'])(
  'ignores a newer %s',
  (name) => {
    write(name, 300);
    expect(found()).toEqual([]);
  },
);

test('ignores the moments of a checkout, and a folder without an app', () => {
  write('main.ts', 200.1);
  expect(found()).toEqual([]);
  write('main.ts', 300);
  rmSync(join(folder, 'cdk8s.yaml'));
  expect(found()).toEqual([]);
});

test('ignores a slow checkout of committed manifests, until a source changes', () => {
  const git = (...args: string[]) =>
    execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.invalid', ...args], { cwd: folder });
  git('init', '--quiet');
  git('add', '--force', '.');
  git('commit', '--quiet', '--no-gpg-sign', '--message=Synthesize');
  write('main.ts', 300);
  expect(found()).toEqual([]);
  write('main.ts', 300, 'edited');
  expect(found()).toHaveLength(1);
  git('commit', '--quiet', '--no-gpg-sign', '--all', '--message=Forget to synthesize');
  expect(found()).toHaveLength(1);
});
