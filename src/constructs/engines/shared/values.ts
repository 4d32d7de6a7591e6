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

const LATER = new WeakSet<kplus.EnvValue>();

/** Marks a variable that its container did not have in release 1.3.0: see pods/later-variables.ts. */
export function addedLater(value: kplus.EnvValue): kplus.EnvValue {
  LATER.add(value);
  return value;
}

export const isAddedLater = (value: kplus.EnvValue | undefined): boolean => value !== undefined && LATER.has(value);
