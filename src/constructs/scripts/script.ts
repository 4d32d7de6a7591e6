import { expandPythonRefusals, expandShellRefusals } from './expand-refusals';
import { SCRIPT_CODE } from './script-code';

/** The name of a script: its `# Name:` line, or else its path in engines/. Another name restarts its pods. */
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
    path.endsWith('.sh') ? `${name}=${shellWord(String(value))}` : `${name} = ${JSON.stringify(value)}`,
  );
  return [origin, ...assignments, renderCode(path), ''].join('\n');
}

const ORIGIN = /^(?:#|\/\/|--) From cdk8s-stateful, src\/constructs\/engines\/(\S+)\n/;

/** The path in the first line of a script. Undefined for any other text. */
export function originOf(text: string): string | undefined {
  return ORIGIN.exec(text)?.[1];
}

function renderCode(path: ScriptPath): string {
  const code = SCRIPT_CODE[path];
  if (path.endsWith('.sh')) return hideFromFlux(expandShellRefusals(code));
  if (path.endsWith('.py')) return expandPythonRefusals(code);
  return code;
}

/**
 * Splits each `${` and `$$` of a shell script with a line continuation, which the shell removes before it reads words
 * (POSIX, Shell Command Language, 2.2.1). Flux replaces both in every object of a Kustomization that has variables. Its
 * escape `$${` would break the script under all other tools, and its annotation `substitute: disabled` would also keep
 * the user's variables, such as one in the namespace. From `Defaults.V1_4` on, `joinLines` undoes it where there are none.
 *
 * @see https://fluxcd.io/flux/components/kustomize/kustomizations/#post-build-variable-substitution
 */
export function hideFromFlux(code: string): string {
  return code.replace(/\$(?=[{$])/g, '$&\\\n');
}

const shellWord = (text: string): string => (/^\d+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);
