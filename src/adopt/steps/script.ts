/** Gives the scripts of `adopt` their values. The code of a script never depends on the input. */
import { SCRIPT_CODE } from './script-code';
import { shellWord } from '../../advice/kubectl';

/** The path of a script in src/adopt. */
type ScriptPath = keyof typeof SCRIPT_CODE;

/** The variables that the comments of a script list under "Values". A list has one item in each line. */
export type ScriptValues = { readonly [name: string]: string | number | boolean | readonly string[] };

/** A script as a file for the user: its first comment, its values as variables, and its code. */
export function scriptFile(path: ScriptPath, values: ScriptValues = {}): string {
  const lines = SCRIPT_CODE[path].split('\n');
  const start = lines.findIndex((line) => !line.startsWith('#'));
  return [...lines.slice(0, start), ...assignments(values), ...lines.slice(start), ''].join('\n');
}

/** A script as an argument of `sh -c` or `bash -c`, without comments. Directives for ShellCheck stay. */
export function inlineScript(path: ScriptPath, values: ScriptValues = {}): string {
  const code = SCRIPT_CODE[path].split('\n').filter((line) => !/^\s*#(?! shellcheck )/.test(line));
  return [...assignments(values), ...code].join('\n');
}

function assignments(values: ScriptValues): string[] {
  return Object.entries(values).map(([name, value]) => {
    const text = typeof value === 'object' ? value.join('\n') : String(value);
    return `${name}=${shellWord(text)}`;
  });
}
