import { copyFileSync, existsSync, readFileSync, writeFileSync } from 'fs';
import { basename, join } from 'path';
import { emptyFolder, pack, ROOT } from './packed';
import { run } from './shell';
import { snippet } from '../docs/manual';

/** One step of a tutorial. */
type Step =
  | { readonly kind: 'write'; readonly file: string; readonly text: string }
  | { readonly kind: 'edit'; readonly diff: string }
  | { readonly kind: 'run'; readonly command: string; readonly shown: readonly string[] };

const BLOCK = /(?:^`([\w.]+)`:\n\n)?^```(console|diff|json|typescript)\n([^]*?)^```$/gm;

/** Reads the steps of a tutorial: files with their name above them, diffs, and commands with their output. */
function steps(document: string): Step[] {
  const text = readFileSync(join(ROOT, document), 'utf8');
  return [...text.matchAll(BLOCK)].flatMap(([, file, language, code]): Step[] => {
    if (language === 'diff') return [{ kind: 'edit', diff: code }];
    if (language !== 'console') return [{ kind: 'write', file, text: code }];
    return code
      .split(/^\$ /m)
      .slice(1)
      .filter((each) => !each.startsWith('kubectl'))
      .map((each) => {
        const [command, ...shown] = each.trimEnd().split('\n');
        return { kind: 'run', command, shown };
      });
  });
}

/** Performs a step in a folder. */
function perform(step: Step, folder: string, packed: string): void {
  if (step.kind === 'write') return writeFileSync(join(folder, step.file), step.text);
  if (step.kind === 'edit')
    return writeFileSync(join(folder, 'main.ts'), applied(step.diff, readFileSync(join(folder, 'main.ts'), 'utf8')));
  if (step.command.startsWith('mkdir')) {
    // test/platforms/readme.suite.ts types this line in a fresh clone.
    expect(step.command).toBe(snippet('README', 'mkdir'));
    return copyFileSync(packed, join(folder, basename(packed)));
  }
  const { stdout, stderr } = run('bash', ['-c', step.command], folder);
  // Ignore the warnings of npm about its own settings.
  expectShown(step, `${stdout}${stderr}`.replace(/^npm warn .*\n/gm, ''));
}

/** Applies a diff without line numbers. Its context and removed lines must occur in the text together. */
function applied(diff: string, text: string): string {
  const lines = diff.trimEnd().split('\n');
  const side = (marks: string) =>
    lines
      .filter((line) => marks.includes(line[0]))
      .map((line) => `${line.slice(1)}\n`)
      .join('');
  expect(text).toContain(side(' -'));
  return text.replace(side(' -'), () => side(' +'));
}

/**
 * Checks that the output has the shown lines in this order. `...` stands for omitted text. If no output is shown, only
 * npm may print any.
 */
function expectShown({ command, shown }: Extract<Step, { kind: 'run' }>, printed: string): void {
  if (shown.length === 0) {
    if (!command.startsWith('npm ')) expect({ command, printed }).toEqual({ command, printed: '' });
    return;
  }
  const pattern = shown.map((line) =>
    line === '...'
      ? '[^]*?'
      : line
          .split('...')
          .map((part) => part.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&'))
          .join('.*'),
  );
  expect(printed).toMatch(new RegExp(pattern.join('\n?')));
}

// Follows the tutorial in an empty folder. test/docs/first-database.suite.ts types its commands for a cluster.
test('the tutorial works with the packed library', () => {
  const [folder, file] = [emptyFolder(), pack()];
  for (const step of steps('docs/tutorials/first-database.md')) perform(step, folder, file);
  expect(existsSync(join(folder, 'dist/shop.k8s.yaml'))).toBe(true);
});
