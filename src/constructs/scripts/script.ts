import { expandPythonRefusals, expandShellRefusals } from './expand-refusals';
import { SCRIPT_CODE } from './script-code';
import { SCRIPTS_ANNOTATION } from '../../manifest/annotations';
import * as kplus from '../kplus';
import { checksumOfFiles } from './checksum';

/** The name of a script: its `# Name:` line, or else its path in engines/. It is also its key in `NAME-scripts`. */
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
 * the user's variables, such as one in the namespace. `joinLines` undoes it where there are none.
 *
 * @see https://fluxcd.io/flux/components/kustomize/kustomizations/#post-build-variable-substitution
 */
export function hideFromFlux(code: string): string {
  return code.replace(/\$(?=[{$])/g, '$&\\\n');
}

const shellWord = (text: string): string => (/^\d+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`);

/** The folder from which servers run their scripts. Its files stay as they were when the container started. */
export const PINNED = '/pinned-scripts';

/** The usual mount path of the whole ConfigMap, whose files change in running pods. */
export const SCRIPTS = '/scripts';

/** The file with the number of servers. In the pod template, a new number would restart every server. */
export const REPLICAS_FILE = `${SCRIPTS}/replicas`;

/**
 * Lets a changed script reach the servers one by one. The kubelet never updates a file that is mounted with `subPath`,
 * and the checksum in the pod template starts a rollout.
 *
 * The ConfigMap keeps its name: one with a hash in its name would be pruned while old pods still need it. It also has
 * to keep its keys, because a container of the last release mounts them again if it restarts before its turn.
 *
 * @param volume a ConfigMap that has these scripts
 */
export function pinScripts(
  workload: kplus.Workload,
  containers: readonly kplus.Container[],
  volume: kplus.Volume,
  scripts: { readonly [name: string]: string },
): void {
  workload.podMetadata.addAnnotation(SCRIPTS_ANNOTATION, checksumOfFiles(scripts));
  for (const container of containers) {
    for (const name of Object.keys(scripts)) {
      container.mount(`${PINNED}/${name}`, volume, { subPath: name, readOnly: true });
    }
  }
}
