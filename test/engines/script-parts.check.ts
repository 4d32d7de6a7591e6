/** Goal: an included shell file can be read alone, because its first comment names what it takes from other files. */
import { checkShell } from './shared/checkers';
import { shellParts, sourceOf } from '../../projenrc/scripts';
import { unique } from '../../src/manifest/grouped';

type Part = ReturnType<typeof shellParts>[number];

const hasWord = (text: string, word: string): boolean => new RegExp(`\\b${word}\\b`).test(text);
const functionsIn = (code: string): string[] => code.match(/(?<=^ *)\w+(?=\(\) *[{(])/gm) ?? [];
/** Programs that some script wraps in a function of the same name. */
const WRAPPED_PROGRAMS = ['psql', 'sync'];
const COMMAND_START = String.raw`(?:^|[;&|!)]|\$\(|\{ |\b(?:if|elif|then|else|do|while|until) ) *`;

/** ShellCheck overlooks a variable that has a default, so the default becomes a suffix to remove. */
const forShellcheck = ({ code }: Part): string =>
  `#!/bin/bash\n# shellcheck enable=check-unassigned-uppercase\n${code.replace(/(\$\{[a-z]\w*):?[-+?]/gi, '$1%')}\n`;

function unnamedNeeds({ path, source, code, scripts }: Part, findings: readonly string[]): string[] {
  const ownCode = source.replace(/^ *#.*/gm, '');
  const variables = findings.flatMap((each) => /^SC215[34] (?:Possible misspelling: )?(\w+)/.exec(each)?.[1] ?? []);
  // Valkey's scripts read their library when they run.
  const library = path.includes('valkey/') ? [sourceOf('valkey/library.sh')] : [];
  const functions = [...scripts, ...library]
    .flatMap(functionsIn)
    .filter((name) => ![...functionsIn(code), ...WRAPPED_PROGRAMS].includes(name))
    .filter((name) => new RegExp(`${COMMAND_START}${name}(?:[ ;)]|$)`, 'm').test(ownCode));
  const [header] = /^(?:#(?!include).*\n)*/.exec(source)!;
  return unique([
    ...variables.filter((name) => hasWord(ownCode, name) && !hasWord(header, name)).map((name) => `$${name}`),
    ...functions.filter((name) => !hasWord(header, name)),
  ]);
}

function problemsOf(parts: readonly Part[]): string[] {
  const findings = checkShell(parts.map(forShellcheck));
  return parts.flatMap((part, index) => {
    const needs = unnamedNeeds(part, findings[index]);
    return needs.length === 0 ? [] : [`${part.path} also needs ${needs.join(' ')}`];
  });
}

test('each included file names the variables and functions that it needs', () => {
  expect(problemsOf(shellParts())).toEqual([]);
});

test('a variable or function that the comment lacks is found', () => {
  const code = 'own=1; say "$named" "$own" "$DATA"';
  const part = { path: 'part.sh', source: `# Needs named.\n${code}`, code, scripts: ['say() { :; }'] };
  expect(problemsOf([part])).toEqual(['part.sh also needs $DATA say']);
});
