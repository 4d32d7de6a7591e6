import * as kplus from '../../kplus';

/** Environment variables with literal values. */
export function values(texts: { [name: string]: string }): { [name: string]: kplus.EnvValue } {
  return Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, kplus.EnvValue.fromValue(text)]));
}

/**
 * Escapes a user's text for a command, an argument or the value of a variable, in which the kubelet expands `$(NAME)`
 * and turns `$$` into `$` (third_party/forked/golang/expansion). Any other `$` stays, so that no pod restarts for it.
 */
export function literal(text: string): string {
  return text.replace(/\$(?=[$(])/g, '$$$$');
}
