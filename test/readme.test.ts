import { readFileSync, renameSync } from 'fs';
import { join } from 'path';
import { runCli, temporaryFolder } from './cli/fake';
import { runProgram } from './docs/program';
import { CORE } from '../src/cli/core';

/** Runs the commands in the README and expects the output shown there. A line `...` stands for omitted lines. */
const ROOT = join(__dirname, '..');
const README = readFileSync(join(ROOT, 'README.md'), 'utf8');
const blocks = (language: string): string[] => [...README.matchAll(new RegExp(`\`\`\`${language}\n([^]*?)\`\`\``, 'g'))].map(([, text]) => text);

/** Commands with their expected output: `$ npx cdk8s-stateful ...` and the lines below it. */
const commands = blocks('console').flatMap((block) => block.split(/^\$ /m).slice(1)).map((text) => {
  const [command, ...shown] = text.trimEnd().split('\n');
  return { command, shown };
}).filter(({ shown }) => shown.length > 0);

const folder = temporaryFolder();

/** Synthesizes the program before and after the edit that the README describes. Their folders stand for the commits. */
function planOfPullRequest(): string[] {
  const [program] = blocks('typescript');
  const [, before, after] = /changes `(.+?)` to `(.+?)`/.exec(README.replace(/\s+/g, ' '))!;
  process.chdir(folder());
  runProgram(program);
  renameSync('dist', 'main');
  runProgram(program.replace(before, after));
  return ['plan', 'main', 'dist'];
}

test.each(commands)('the README shows the output of: $command', ({ command, shown }) => {
  const before = process.cwd();
  process.chdir(ROOT);
  try {
    const args = command.endsWith(' plan main') ? planOfPullRequest() : command.split(' ').slice(2);
    const printed = runCli(args, CORE).out.split('\n');
    let at = 0;
    for (const line of shown.filter((each) => each !== '...')) {
      const found = printed.indexOf(line, at);
      expect({ line, found: found >= 0 }).toEqual({ line, found: true });
      at = found + 1;
    }
  } finally {
    process.chdir(before);
  }
});

test('the README shows the output of at least two commands', () => expect(commands.length).toBeGreaterThanOrEqual(2));

test('the picture in the README shows a present finding: after a change of its words, run `npm run generate -- pictures`', () => {
  const [, finding] = /alt="A report: ([^.]+)\./.exec(README)!;
  expect(runCli(['prove', join(ROOT, 'examples/refuted/rescale-deletes/broken.yaml')], CORE).out).toContain(`! ${finding}\n`);
});
