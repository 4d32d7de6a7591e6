import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { build } from './languages';
import { emptyFolder } from './packed';
import { expectedManifest, SYNTHESIZED, TRANSLATED } from './programs';
import { run, succeed } from './shell';
import { snippet, snippets } from '../docs/manual';

const CORE = 'github.com/cdk8s-team/cdk8s-core-go/cdk8s/v2';

test('the Go program in the documentation synthesizes the same manifest as the TypeScript program', () => {
  const expected = expectedManifest(TRANSLATED);
  const built = build('go');
  const folder = emptyFolder();
  writeFileSync(join(folder, 'main.go'), snippet('how-to/install', 'package main'));
  succeed('go', ['mod', 'init', 'example.com/shop'], folder);
  // Not every module proxy has every release, so use one near the lowest version that go.mod requires.
  succeed('go', ['mod', 'edit', `-replace=${CORE}=${CORE}@v2.69.10`], folder);
  for (const { text } of snippets('how-to/install', 'console', 'go ')) {
    succeed('bash', ['-c', text.replace('CLONE/dist/go', built)], folder);
  }
  succeed('go', ['build', '-o', 'shop', '.'], folder);
  expect(run('./shop', [], folder)).toEqual({ status: 0, stdout: '', stderr: '' });
  expect(readFileSync(join(folder, SYNTHESIZED), 'utf8')).toBe(expected);
});
