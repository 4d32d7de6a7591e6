/**
 * The reason why a script of a pod does not go on, with the way out. The log, `diagnose` and the manual all show this
 * text. It may name variables of the script, as `$name` or `${name}`; any other dollar stays as it is.
 */
export interface Refusal {
  /** Lower-case words with dashes. Pods of earlier releases print it, so it never changes. */
  readonly id: string;
  readonly problem: string;
  /** The step that keeps the data comes first. */
  readonly steps: readonly RefusalStep[];
  /** Set if the script is repairing the problem, so that nothing is stuck. */
  readonly endsByItself?: true;
  /** Set if a server also says this in a healthy start, while the other servers are slow to come up. */
  readonly awaitsPeers?: true;
  /** Set if the server goes on, so that this explains no other symptom. */
  readonly keepsServing?: true;
  /** With `keepsServing`, the words after the name of the pod. By default, it "leaves a change out". */
  readonly summary?: string;
}

export interface RefusalStep {
  readonly text: string;
  /** One line. The script adds the pod's namespace to each `kubectl`. */
  readonly command?: string;
}

/** The lines that a script prints, with the names of its variables. */
export function formatRefusal({ id, problem, steps }: Refusal): string {
  const lines = [`Refused (${id}): ${problem}`];
  for (const { text, command } of steps) {
    lines.push(`- ${text}`);
    if (command !== undefined) lines.push(`    ${command}`);
  }
  return lines.join('\n');
}

/** A variable in the text of a refusal. */
export const VARIABLE = /\$(?:[A-Za-z_]\w*|\{[^{}]*\})/g;

/** `SILENT` for `$silent`, where the value is not known. */
export const placeholderFor = (variable: string): string => /\w+/.exec(variable)![0].toUpperCase();
