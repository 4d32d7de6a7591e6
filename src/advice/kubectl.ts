/** The `kubectl` commands that reports advise. */

/** A set, or any other object in a namespace. */
export interface InNamespace {
  readonly namespace: string;
}

/** For nodes, volumes and other objects without a namespace. */
export const CLUSTER: InNamespace = { namespace: 'default' };

/**
 * The arguments of a command. Each word of a list is quoted, so use a list for names that nobody has validated. A
 * string is shell code and stays as it is.
 */
type Arguments = string | readonly string[];

/** Quotes an argument for a POSIX shell (Shell Command Language, 2.2 Quoting). */
export const shellWord = (word: string): string =>
  /^[\w@%+=:,./-]+$/.test(word) ? word : `'${word.replace(/'/g, "'\\''")}'`;

const shellCode = (args: Arguments): string => (typeof args === 'string' ? args : args.map(shellWord).join(' '));

/** The namespace option of a command; empty for the default namespace. */
export const namespaceOption = ({ namespace }: InNamespace): string =>
  namespace === 'default' ? '' : ` -n ${shellWord(namespace)}`;

/** `kubectl delete pod db-2 -n shop`; without `-n` in the namespace `default`. */
export const kubectl = (place: InNamespace, args: Arguments): string =>
  `kubectl ${shellCode(args)}${namespaceOption(place)}`;

/**
 * `kubectl -n shop exec db-0 -- sync`, for scripts. It names even the namespace `default`, and does so first, where
 * `--` or a pipe cannot separate it from kubectl.
 */
export const kubectlIn = ({ namespace }: InNamespace, args: Arguments): string =>
  `kubectl -n ${shellWord(namespace)} ${shellCode(args)}`;

/** A merge patch, which works for every kind. */
export const patched = (place: InNamespace, resource: string, name: string, patch: object): string =>
  kubectl(place, ['patch', resource, name, '--type=merge', '-p', JSON.stringify(patch)]);
