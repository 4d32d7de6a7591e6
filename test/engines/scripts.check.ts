/** Goal: each script is valid as it is synthesized. A stray `fi` shows that each linter can fail. */
import { checkJavaScript, checkPython, checkShell } from './shared/checkers';
import { joinLines, Script } from './shared/scripts';
import { SCRIPTS, shellOf } from './synthesized-scripts';

const inLanguage = (ending: string) => SCRIPTS.filter(({ origin = '.sh' }) => origin.endsWith(ending));

/** Adds the `#!` line. library.sh is checked once; for it and its users, its variables count as exported. */
function forShellcheck(each: Script): string {
  const usesLibrary = each.text.includes('library.sh'); // Its own first line has that, too.
  const names = usesLibrary ? each.siblings['library.sh'].match(/^\w+(?==)/gm)! : [];
  // POSIX has had this option since 2024, and ShellCheck does not know that.
  const text = joinLines(each.text).replace('ulimit -d ', 'ulimit ');
  return `#!/bin/${shellOf(each)}\n${names.map((name) => `export ${name}\n`).join('')}${text.replace(/^\. .*\/library\.sh"$/m, '')}`;
}

test('ShellCheck finds nothing', () => {
  const scripts = inLanguage('.sh');
  const [control, ...findings] = checkShell(['#!/bin/sh\ntrue\nfi\n', ...scripts.map(forShellcheck)]);
  expect(control.join()).toContain('SC1089');
  expect(scripts.flatMap(({ name }, index) => findings[index].map((finding) => `${name}: ${finding}`))).toEqual([]);
});

test.each(inLanguage('.py'))('Ruff finds nothing in $name', ({ text }) => {
  expect(checkPython(text)).toEqual([]);
  expect(checkPython(`${text}fi\n`)).toHaveLength(1);
});

test.each([
  ...inLanguage('.js'),
  ...inLanguage('.sh').flatMap(({ name, text }) =>
    [...text.matchAll(/\.js << 'END'\n(.*?\n)END\n/gs)].map(([, code]) => ({ name, text: code })),
  ),
])('oxlint finds nothing in the JavaScript of $name', ({ text }) => {
  expect(checkJavaScript(text)).toEqual([]);
  expect(checkJavaScript(`${text}fi\n`)).toHaveLength(1);
});
