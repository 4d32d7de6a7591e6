import { readFileSync, writeFileSync } from 'fs';
import { join } from 'path';
import { build, QUIET } from './languages';
import { emptyFolder } from './packed';
import { block, expectedManifest, SYNTHESIZED, TRANSLATED } from './programs';
import { run, succeed } from './shell';

const MODULE = 'github.com/example/cdk8s-stateful-go/cdk8sstateful';
const CORE = 'github.com/cdk8s-team/cdk8s-core-go/cdk8s/v2';
const CONSTRUCTS = 'github.com/aws/constructs-go/constructs/v10';

test('the Go program in the documentation synthesizes the same manifest as the TypeScript program', () => {
  const expected = expectedManifest(TRANSLATED);
  const module = join(build('go'), 'cdk8sstateful');
  const folder = emptyFolder();
  writeFileSync(join(folder, 'main.go'), block('docs/how-to/install.md', 'go', 'NewStatefulDatabase('));
  succeed('go', ['mod', 'init', 'example.com/shop'], folder);
  // Not every module proxy has every release, so use two releases near the lowest versions that go.mod requires. The
  // compiler needs `constructs` before 10.5.
  const replaced = [[MODULE, module], [CORE, `${CORE}@v2.69.10`], [CONSTRUCTS, `${CONSTRUCTS}@v10.4.2`]];
  succeed('go', ['mod', 'edit', ...replaced.map(([from, to]) => `-replace=${from}=${to}`)], folder);
  succeed('go', ['mod', 'tidy'], folder);
  succeed('go', ['build', '-o', 'shop', '.'], folder);
  expect(run('./shop', [], folder, QUIET)).toEqual({ status: 0, stdout: '', stderr: '' });
  expect(readFileSync(join(folder, SYNTHESIZED), 'utf8')).toBe(expected);
});
