/** Goal: the walk through a pull request prints what the page shows. `npm run generate -- answers` updates it. */
import { execSync } from 'child_process';
import { mkdirSync, writeFileSync } from 'fs';
import { pathOf, snippet, snippets, textOf } from './manual';
import { changed, shows } from './page';
import { initGit, wordsOf } from './repository';
import { CORE } from '../../src/cli/core';
import { runCli, temporaryFolder } from '../cli/fake';

const PAGE = 'how-to/review-a-change';
const folder = temporaryFolder();
const before = process.cwd();
afterEach(() => process.chdir(before));

beforeEach(() => {
  process.chdir(folder());
  initGit('.');
  mkdirSync('apps');
  const manifest = snippet('how-to/review-a-change', 'apps/db.yaml');
  writeFileSync('apps/db.yaml', manifest);
  for (const { text } of snippets('how-to/review-a-change', 'console', 'git ')) execSync(text, { stdio: 'ignore' });
  writeFileSync('apps/db.yaml', changed(manifest, snippet('how-to/review-a-change', '-        image')));
});

test('the comment is that of the picture: after a change of its words, run `npm run generate -- pictures`', () => {
  const { out } = runCli(['plan', 'main', '--output', 'markdown'], CORE);
  const [, heading] = /alt="A comment: ([^.]+)\./.exec(textOf(PAGE))!;
  expect(out).toContain(heading);
});

test('every command of the guide prints what the guide shows', () => {
  for (const { text, output } of snippets('how-to/review-a-change', 'console', 'npx cdk8s-stateful ')) {
    const { out } = runCli(wordsOf(text).slice(2), CORE);
    if (shows(output, out)) continue;
    if (!process.env.REWRITE) expect(out).toBe(output);
    writeFileSync(
      pathOf(PAGE),
      textOf(PAGE).replace(`${text}\n${output}`, () => `${text}\n${out}`),
    );
  }
});
