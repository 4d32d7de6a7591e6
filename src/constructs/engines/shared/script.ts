import { SCRIPT_CODE } from './script-code';

/** The path of a script in the folder of the engines. */
export type ScriptPath = keyof typeof SCRIPT_CODE;

/** Constants that a script shares with its engine, such as ports. Input of users belongs in the environment. */
export type ScriptValues = { readonly [name: string]: string | number };

/**
 * The text of a script for a manifest: a line with its origin, its values as variables, and its code without comments.
 * The origin names no version, or each release would restart all servers.
 */
export function script(path: ScriptPath, values: ScriptValues = {}): string {
  const comment = { js: '//', sql: '--' }[path.split('.')[1]] ?? '#';
  const origin = `${comment} From cdk8s-stateful, src/constructs/engines/${path}`;
  const assignments = Object.entries(values).map(([name, value]) =>
    path.endsWith('.sh') ? `${name}=${shellWord(String(value))}` : `${name} = ${JSON.stringify(value)}`);
  return [origin, ...assignments, SCRIPT_CODE[path], ''].join('\n');
}

const shellWord = (text: string): string => (/^\d+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);
